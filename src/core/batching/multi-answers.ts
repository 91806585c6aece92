/**
 * The replica's side of multi-puts and multi-gets, which have many keys in one message ([PAGE-2], [PAGE-3]). The replica answers each with one
 * message. If a key needs an answer of its own, the replica refuses the multi-put, or leaves the key out of its answer to the multi-get. The
 * coordinator then sends single requests, which replica-answers.ts handles.
 * The invariant: a multi-put is acked only when all of it is on disk.
 * Scenarios: sim/scenarios/pages.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { DynamoParts } from '../dynamo/parts.ts';
import type { Entrance } from '../dynamo/replica/entrance.ts';
import { pagedBytes } from '../dynamo/replica/message-bytes.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { ReplicaAnswers } from '../dynamo/replica/replica-answers.ts';
import { hasTooManySiblings } from '../dynamo/replica/sibling-limit.ts';
import { sizeOf } from '../dynamo/version/state.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf, PagedState } from '../message.ts';
import type { KeyedState } from '../messages/prefix-messages.ts';
import type { Handlers } from '../step/handlers.ts';

/** How many refusals are remembered, so that a duplicate of the message is refused too. A duplicate comes within seconds, if at all. */
const refusalsKept = 256;

/**
 * The ack of a multi-put that waits for several disk writes. Some of its keys were being written already, as when this node
 * has saved its own puts before sending them (hold/held-puts.ts).
 */
interface WaitingAck {
  readonly to: NodeId;
  readonly id: number;
  readonly strict: boolean;
  readonly writes: Set<number>;
}

export class MultiAnswers {
  readonly #env: Needs<'out' | 'reach'>;
  readonly #replica: Replica;
  readonly #answers: ReplicaAnswers;
  readonly #entrance: Entrance;
  /** The last multi-puts that were refused. A duplicate of one must not be stored: a client may have been told since that its put has failed ([VER-6]). */
  #refused: readonly string[] = [];
  readonly #waiting = new Set<WaitingAck>();

  constructor(env: Needs<'out' | 'reach'>, replica: Replica, answers: ReplicaAnswers, entrance: Entrance) {
    this.#env = env;
    this.#replica = replica;
    this.#answers = answers;
    this.#entrance = entrance;
  }

  register(on: Handlers, { loader }: Pick<DynamoParts, 'loader'>): void {
    on.messages.handle(['store-page', 'fetch-page'], (message, from) => {
      const take = (): void => this.receive(from, message);
      if (this.#replica.summary === undefined) take();
      else loader.whenEachKnown('keys' in message ? message.keys : message.states.map(({ key }) => key), take);
    });
  }

  /** If this node has started without loading its entries (see entry-loader.ts), the caller must have loaded those of the message's keys. */
  receive(from: NodeId, message: MessageOf<'store-page' | 'fetch-page'>): void {
    if (message.type === 'store-page') this.#store(from, message);
    else this.#fetch(from, message);
  }

  #store(from: NodeId, { id, states, strict }: MessageOf<'store-page'>): void {
    const name = `${from} ${id}`;
    if (this.#refused.includes(name) || !this.#canStore(states)) {
      this.#refused = [name, ...this.#refused].slice(0, refusalsKept);
      return this.#env.out.send(from, { type: 'refused', id, why: 'page' });
    }
    const origin = { way: 'put', from, hintFor: [], strict } as const;
    const writes = new Set(
      states.flatMap(({ key, seen, live }) => this.#entrance.enter(key, { seen, live }, origin) ?? []),
    );
    if (writes.size > 1) this.#waiting.add({ to: from, id, strict, writes });
    else this.#answers.acknowledge(from, id, strict, [...writes][0]);
  }

  /** A disk write has ended. If it has failed, the multi-put is refused. Its other disk writes may succeed, so each put needs an answer of its own. */
  writeEnded(write: number, complete: boolean): void {
    for (const ack of this.#waiting) {
      const { to, id, strict, writes } = ack;
      if (!writes.delete(write) || (complete && writes.size > 0)) continue;
      this.#waiting.delete(ack);
      this.#env.out.send(to, complete ? { type: 'stored', id, strict } : { type: 'refused', id, why: 'page' });
    }
  }

  #canStore(states: readonly PagedState[]): boolean {
    const replica = this.#replica;
    if (!replica.hasRoots || new Set(states.map(({ key }) => key)).size < states.length) return false;
    const isFull = (put: PagedState): boolean => hasTooManySiblings(replica.state(put.key), put, this.#env.limits);
    return !states.some(isFull);
  }

  #fetch(from: NodeId, { id, keys, writers = [] }: MessageOf<'fetch-page'>): void {
    const replica = this.#replica;
    // A key with reaped writes needs an answer of its own ([REAP-14]).
    const isPlain = (key: string, at: number): boolean =>
      replica.reaped.obsoleteOf(key, writers[at] ?? [], replica.state(key)).length === 0;
    const chosen = replica.hasRoots ? this.#fitting(keys.filter(isPlain)) : [];
    const states: KeyedState[] = [];
    let unread = chosen.length;
    const answer = (): void => {
      if (this.#env.reach.isDirect(from)) this.#env.out.send(from, { type: 'fetched-page', id, states });
    };
    if (unread === 0) answer();
    for (const key of chosen) {
      this.#answers.tellIfComplete(key, (told) => {
        if (told) states.push({ key, seen: told.seen, live: told.live });
        unread -= 1;
        if (unread === 0) answer();
      });
    }
  }

  /** The keys whose values are short ([VER-14]), as many as fit into a message. */
  #fitting(keys: readonly string[]): string[] {
    const { pageBytes, answerBytes } = this.#env.limits;
    let left = pageBytes;
    return keys.filter((key) => {
      const state = this.#replica.state(key);
      const bytes = pagedBytes(key, state);
      if (bytes > left || sizeOf(state.live) > answerBytes) return false;
      left -= bytes;
      return true;
    });
  }
}
