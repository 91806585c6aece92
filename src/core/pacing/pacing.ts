/**
 * On a slow connection, one large value can take seconds. It must not hold up pings and small requests, and fixed timeouts must
 * not take it for lost. So all messages pass here as they leave, and large ones are put into the link's *bulk lane*, a queue
 * that small ones overtake ([NET-7]). Each part of the node that waits for a peer asks here whether the answer is overdue.
 *
 * The invariant: time that a message spends on a link that still delivers counts towards no deadline, up to `LONGEST_DELAY_MS` ([NET-14]).
 * Scenarios: sim/scenarios/slow-links.test.ts. docs/design/network.md has the reasons.
 */

import type { Times } from '../config.ts';
import type { LongAnswer, Wait } from '../dynamo/extensions/pacing.ts';
import type { NodeId } from '../ids.ts';
import { limits, SLOWEST } from '../limits.ts';
import type { Message, MessageOf } from '../message.ts';
import { isShort, lengthOf } from '../message-contents.ts';
import type { Send } from '../ready.ts';
import type { Calls } from '../step/calls.ts';
import { AnswerQueue } from './answer-queue.ts';
import { CarriedValues } from './carried-values.ts';
import { LinkProgress } from './link-progress.ts';

/** In ms. No peer can hold a request up for longer. */
const LONGEST_DELAY_MS = 600_000;

interface Parts {
  readonly env: {
    readonly now: number;
    readonly times: Times;
    readonly calls: Pick<Calls, 'nextId'>;
    readonly reach: { isReadable(node: NodeId): boolean };
  };
  /** The linked node that gets the messages for this one: itself, or a gateway in a crowd. */
  nextHop(node: NodeId): NodeId | undefined;
  /** False behind a relay. This node is then not told how far long messages have got on the relay's other link. */
  isDirectPeer(peer: NodeId): boolean;
}

export class Pacing {
  readonly carried: CarriedValues;
  readonly #parts: Parts;
  readonly #links = new Map<NodeId, LinkProgress>();
  readonly #answers = new AnswerQueue();
  /** The peers that may be due for a marker at the end of this step. */
  readonly #toMark = new Set<NodeId>();

  constructor(parts: Parts) {
    this.#parts = parts;
    this.carried = new CarriedValues(parts.isDirectPeer);
  }

  /** Whether long messages are under way, in either direction. */
  isBusy(peer: NodeId): boolean {
    return this.#links.get(peer)?.isBusy === true;
  }

  /** Whether long messages are under way to the peer. */
  isSending(peer: NodeId): boolean {
    return this.#links.get(peer)?.isSending === true;
  }

  isOverdue(peer: NodeId, { id, dueAt, bytes = 0, isAck = false }: Wait): boolean {
    const { env, nextHop, isDirectPeer } = this.#parts;
    if (env.now < dueAt) return false;
    if (!env.reach.isReadable(peer) || env.now >= dueAt + LONGEST_DELAY_MS) return true;
    const link = this.#links.get(nextHop(peer) ?? peer);
    const unseenMs = isDirectPeer(peer) ? 0 : bytes / SLOWEST;
    const transitMs = id === undefined ? 0 : (link?.transitOf(id) ?? 0);
    const answeredBy = dueAt + transitMs + unseenMs;
    return env.now >= answeredBy && (isAck || !link?.isBringing(answeredBy));
  }

  /** Sends the answer when the link to the peer has room for it. Without a direct link the progress cannot be measured, so it leaves at once. */
  answerInTurn(peer: NodeId, answer: LongAnswer): void {
    if (this.#parts.nextHop(peer) === peer) this.#answers.add(peer, answer);
    else answer.send(() => undefined);
  }

  /**
   * Assigns each message of a step to its lane, and adds a *marker* behind long ones: a ping whose pong shows that they have arrived
   * (link-progress.ts).
   */
  dispatch(sends: readonly Send[]): readonly Send[] {
    const leaving = sends.map((send) => this.#withLane(send));
    const { now, times } = this.#parts.env;
    for (const to of this.#toMark) {
      const seq = this.#links.get(to)?.mark(now, times.gossip);
      if (seq === undefined) continue;
      leaving.push({ to, message: { type: 'ping', seq: 0, announces: seq } });
      leaving.push({ to, message: { type: 'ping', seq, isMarker: true }, isBulk: true });
    }
    this.#toMark.clear();
    return leaving;
  }

  #withLane(send: Send): Send {
    const { env, nextHop } = this.#parts;
    const { to, message } = send;
    const hop = nextHop(to);
    if (hop === undefined) return send;
    // A relayed marker takes the bulk lane here too, so that it does not overtake the long messages whose arrival it is to prove.
    if (message.type === 'relay' && 'isMarker' in message.message) return { ...send, isBulk: true };
    const bytes = lengthOf(message);
    if (!send.isBulk && (isShort(message, bytes) || this.#linkTo(hop).letsOvertake(bytes, env.now))) {
      if (hop === to) this.carried.note(to, message, { arrivedAt: env.now });
      return send;
    }
    const link = this.#linkTo(hop);
    const convoy = link.addBulk(message, bytes, env.now, env.calls.nextId());
    if (hop === to) this.carried.note(to, message, convoy);
    // The rounds of a busy node get their marker at the next tick, since its pong would take a frame of its own.
    const mayWait = message.type === 'round' && message.mayWait;
    if (!mayWait || link.unmarkedBytes > limits.pageBytes) this.#toMark.add(hop);
    return { ...send, isBulk: true };
  }

  #linkTo(peer: NodeId): LinkProgress {
    const link = this.#links.get(peer) ?? new LinkProgress();
    this.#links.set(peer, link);
    return link;
  }

  heard(from: NodeId, message: Message): void {
    const { env, nextHop } = this.#parts;
    if (nextHop(from) !== from) return;
    if (message.type === 'pong') this.#ponged(from, message);
    else if (message.type === 'ping') this.#linkTo(from).pinged(message, env.now);
    else this.carried.note(from, message, { arrivedAt: env.now });
  }

  #ponged(peer: NodeId, pong: MessageOf<'pong'>): void {
    const link = this.#links.get(peer);
    link?.ponged(pong, this.#parts.env.now);
    this.#answers.progressed(peer, (id) => link?.transitOf(id) !== Number.POSITIVE_INFINITY);
  }

  /** The link has closed, and its messages are gone. */
  lost(peer: NodeId): void {
    this.#links.delete(peer);
    this.#answers.lost(peer);
    this.carried.lost(peer);
  }

  tick(): void {
    const { now, times } = this.#parts.env;
    const longAgo = now - times.requestTimeout - times.suspectAfter;
    this.carried.forgetBefore(longAgo);
    for (const [peer, link] of this.#links) {
      link.forgetBefore(longAgo);
      if (link.isBusy) this.#toMark.add(peer);
    }
  }
}
