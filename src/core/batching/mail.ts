/**
 * Gathers the parts of rounds into one message for each peer. A second message is needed only if a part comes twice, or is long: a long message
 * may queue on a slow link, and must not take an ack along.
 * The invariant: the parts for a peer leave in the order in which they were posted.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { NodeId } from '../ids.ts';
import { answersInRound, asksInRound } from '../message.ts';
import { lengthOf } from '../message-contents.ts';
import type { RoundMessage } from '../messages/round-message.ts';

export class Mail {
  readonly #env: Needs<'out'>;
  /** Messages that have only acks and answers, and may still get further parts. */
  readonly #drafts = new Map<NodeId, RoundMessage>();
  /** The peers whose drafts must leave in this step. */
  readonly #due = new Set<NodeId>();

  constructor(env: Needs<'out'>) {
    this.#env = env;
  }

  get isEmpty(): boolean {
    return this.#drafts.size === 0;
  }

  /** A part with questions leaves at once, and takes the peer's draft along. */
  post(peer: NodeId, part: RoundMessage, mayWait = false): void {
    const draft = this.#drafts.get(peer);
    const joins = draft !== undefined && this.#joins(draft, part);
    if (!joins) this.#send(peer);
    this.#drafts.set(peer, joins ? { ...draft, ...part } : part);
    if (asksInRound(part)) this.#send(peer);
    else if (!mayWait || peer === this.#env.self) this.#due.add(peer);
  }

  #joins(draft: RoundMessage, part: RoundMessage): boolean {
    const isTaken = answersInRound(part) && (part.acks ? draft.acks : draft.answers) !== undefined;
    return !isTaken && lengthOf(draft) + lengthOf(part) <= this.#env.limits.frameBytes;
  }

  sendDue(): void {
    for (const peer of this.#due) this.#send(peer);
  }

  sendAll(): void {
    for (const peer of this.#drafts.keys()) this.#send(peer);
  }

  #send(peer: NodeId): void {
    const { out, self, limits } = this.#env;
    const message = this.#drafts.get(peer);
    if (message === undefined) return;
    this.#drafts.delete(peer);
    this.#due.delete(peer);
    // In the control lane of a slow connection, long puts would hold up the pings until their owner is suspected.
    if (message.puts && peer !== self && lengthOf(message) > limits.frameBytes) out.sendBehind(peer, message);
    else out.send(peer, message);
  }
}
