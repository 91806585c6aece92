/**
 * The owner's side of rounds ([ROUND-2], [ROUND-3]). The puts of coordinators wait here for this node's next round, which stores them
 * in one write. Gets wait only behind puts of their keys. If a key needs an answer of its own, the coordinator sends a single request, which replica-answers.ts handles.
 * The invariants: the questions of a key are taken in the order in which they came. An ack counts only puts that are on disk.
 * Scenarios: sim/scenarios/rounds.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { Entrance } from '../dynamo/replica/entrance.ts';
import type { EntryLoader } from '../dynamo/replica/entry-loader.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { ReplicaAnswers } from '../dynamo/replica/replica-answers.ts';
import { hasTooManySiblings } from '../dynamo/replica/sibling-limit.ts';
import type { KeyState } from '../dynamo/version/state.ts';
import type { NodeId } from '../ids.ts';
import type { Told } from '../message.ts';
import { lengthOfState } from '../message-contents.ts';
import type { RoundMessage, RoundPart } from '../messages/round-message.ts';
import type { Mail } from './mail.ts';

/** How many short counts are remembered. A duplicate of a message comes within seconds, if at all. */
const COUNTS_KEPT = 256;

interface Parts {
  readonly env: Needs<'reach'>;
  readonly replica: Replica;
  readonly loader: Pick<EntryLoader, 'whenEachKnownInOrder'>;
  readonly answers: Pick<ReplicaAnswers, 'tellIfComplete'>;
  readonly entrance: Entrance;
  readonly mail: Mail;
}

/** An ack that waits for disk writes. They are several if some of its keys were being written already. */
interface WaitingAck extends RoundPart<'acks'> {
  readonly to: NodeId;
  readonly writes: Set<number>;
}

export class Inbox {
  readonly #parts: Parts;
  #questions: (readonly [from: NodeId, message: RoundMessage])[] = [];
  /** The keys of those questions. */
  readonly #keys = new Set<string>();
  readonly #acks = new Set<WaitingAck>();
  /** The last rounds of which only some puts were taken. A duplicate must not store more: a client may have heard that its put has failed ([VER-6]). */
  readonly #shortCounts = new Map<string, number>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  get isEmpty(): boolean {
    return this.#questions.length === 0;
  }

  add(from: NodeId, message: RoundMessage): void {
    const { puts, gets, mayWait } = message;
    if (puts) this.#queue(from, { type: 'round', puts });
    if (gets === undefined) return;
    const question = { type: 'round', gets, ...(mayWait && { mayWait }) } as const;
    if (gets.keys.some(([key]) => this.has(key))) this.#queue(from, question);
    else this.#take(from, question);
  }

  #queue(from: NodeId, message: RoundMessage): void {
    this.#questions.push([from, message]);
    for (const key of keysIn(message)) this.#keys.add(key);
  }

  has(key: string): boolean {
    return this.#keys.has(key);
  }

  /** Stores and answers all that waits. Returns the last disk write that an ack waits for. */
  take(): number | undefined {
    const questions = this.#questions;
    this.#questions = [];
    this.#keys.clear();
    return questions.reduce((last, [from, message]) => Math.max(last, this.#take(from, message)), 0) || undefined;
  }

  /** Returns the last disk write that the ack waits for, or 0. */
  #take(from: NodeId, message: RoundMessage): number {
    const { replica, loader } = this.#parts;
    let last = 0;
    const take = (): void => {
      if (message.puts) last = Math.max(0, ...this.#store(from, message.puts));
      if (message.gets) this.#fetch(from, message.gets, message.mayWait === true);
    };
    // A node that has opened with a summary loads entries on demand.
    if (replica.summary === undefined) take();
    else loader.whenEachKnownInOrder(keysIn(message), take);
    return last;
  }

  /** Stores the puts up to the first one that must be refused. Returns the writes that their ack waits for. */
  #store(from: NodeId, { id, states, strict }: RoundPart<'puts'>): ReadonlySet<number> {
    const { env, replica, entrance, mail } = this.#parts;
    const origin = { way: 'put', from, hintFor: [], strict } as const;
    const most = replica.hasRoots ? (this.#shortCounts.get(`${from} ${id}`) ?? states.length) : 0;
    const writes = new Set<number>();
    let count = 0;
    for (const { key, seen, live } of states) {
      const put = { seen, live };
      if (count === most || hasTooManySiblings(replica.state(key), put, env.limits)) break;
      const write = entrance.enter(key, put, origin);
      if (write !== undefined) writes.add(write);
      count += 1;
    }
    if (count < states.length) this.#remember(`${from} ${id}`, count);
    if (writes.size > 0) this.#acks.add({ to: from, id, count, writes });
    else mail.post(from, { type: 'round', acks: { id, count } });
    return writes;
  }

  #remember(round: string, count: number): void {
    this.#shortCounts.set(round, count);
    const [oldest = round] = this.#shortCounts.keys();
    if (this.#shortCounts.size > COUNTS_KEPT) this.#shortCounts.delete(oldest);
  }

  /** If a write has failed, the ack counts no put. The other writes may succeed, so each put then needs an answer of its own. */
  writeEnded(write: number, complete: boolean): void {
    for (const ack of this.#acks) {
      const { to, id, count, writes } = ack;
      if (!writes.delete(write) || (complete && writes.size > 0)) continue;
      this.#acks.delete(ack);
      this.#parts.mail.post(to, { type: 'round', acks: { id, count: complete ? count : 0 } });
    }
  }

  #fetch(from: NodeId, { id, keys, writers }: RoundPart<'gets'>, mayWait: boolean): void {
    const { replica, answers } = this.#parts;
    const states: (KeyState<Told> | false)[] = keys.map(() => false);
    let unread = keys.length;
    for (const [at, [key, withValues]] of keys.entries()) {
      const told = (state: KeyState<Told> | undefined): void => {
        if (state) states[at] = state;
        unread -= 1;
        if (unread === 0) this.#answer(from, id, states, mayWait);
      };
      // A key with reaped writes needs an answer of its own ([REAP-14]).
      const hasReaped = writers?.[at] && replica.reaped.obsoleteOf(key, writers[at], replica.state(key)).length > 0;
      if (hasReaped || !replica.hasRoots) told(undefined);
      else answers.tellIfComplete(key, !withValues, told);
    }
  }

  /** Sends the states in parts of `pageBytes`. A relay gets none, since the asker cannot see their progress on its other link. */
  #answer(to: NodeId, id: number, states: RoundPart<'answers'>['states'], mayWait: boolean): void {
    const { env, mail } = this.#parts;
    if (!env.reach.isDirect(to)) return;
    let [first, bytes] = [0, 0];
    for (const [at, state] of states.entries()) {
      bytes += state ? lengthOfState(state) : 0;
      if (bytes < env.limits.pageBytes && at < states.length - 1) continue;
      mail.post(to, { type: 'round', answers: { id, first, states: states.slice(first, at + 1) } }, mayWait);
      [first, bytes] = [at + 1, 0];
    }
  }
}

const keysIn = ({ puts, gets }: RoundMessage): string[] => [
  ...(puts?.states ?? []).map(({ key }) => key),
  ...(gets?.keys ?? []).map(([key]) => key),
];
