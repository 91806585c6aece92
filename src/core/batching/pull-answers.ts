/**
 * The sending side of a *pull*, by which a new owner copies whole partitions instead of comparing them key by key (pulls.ts, [AE-8]).
 * Each request gets one *page*, a message with many keys and their values. This side keeps no state: each `pull` says where its page
 * begins.
 * The invariant: a page has at most `pageKeys` keys and `pageBytes`. A key that would not fit into an empty page is left out.
 * Scenarios: sim/scenarios/pulls.test.ts.
 */

import { firstOf } from '../basics/sorted.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { DynamoParts } from '../dynamo/parts.ts';
import { pagedBytes } from '../dynamo/replica/message-bytes.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { ValueReader } from '../dynamo/replica/value-reader.ts';
import { foundPartOf } from '../dynamo/version/state.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf, PagedState } from '../message.ts';
import type { Handlers } from '../step/handlers.ts';

type Env = Needs<'out' | 'pacing' | 'reach'>;

/** The keys of one page, and where the next page begins. */
interface Selection extends Pick<MessageOf<'page'>, 'done' | 'after'> {
  readonly keys: readonly string[];
}

export class PullAnswers {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #values: ValueReader;
  /** Copies sent in pages. */
  sent = 0;

  constructor(env: Env, replica: Replica, values: ValueReader) {
    this.#env = env;
    this.#replica = replica;
    this.#values = values;
  }

  register(on: Handlers, { loader }: Pick<DynamoParts, 'loader'>): void {
    on.messages.handle('pull', (pull, from) => {
      if (this.#replica.summary) loader.whenAllKnown(() => this.receive(from, pull));
      else this.receive(from, pull);
    });
  }

  receive(from: NodeId, pull: MessageOf<'pull'>): void {
    const { keys, done, after } = this.#select(from, pull);
    this.#read(keys, (states) => {
      if (!this.#env.reach.isDirect(from)) return;
      this.#env.out.send(from, { type: 'page', id: pull.id, states, done, after });
      this.sent += states.length;
    });
  }

  /** Goes through the partitions in the asker's order, and through the sorted keys of each, until the page is full. */
  #select(to: NodeId, { partitions, after: start, except = [] }: MessageOf<'pull'>): Selection {
    const { pageKeys, pageBytes } = this.#env.limits;
    const isCarried = (key: string) =>
      this.#replica.state(key).live.some((version) => this.#env.pacing.carried.has(to, key, version));
    const isWanted = (key: string): boolean => !isCarried(key) && !except.some((prefix) => key.startsWith(prefix));
    const keys: string[] = [];
    let looked = 0;
    let bytes = 0;
    for (const [done, partition] of partitions.entries()) {
      const first = done === 0 ? start : '';
      const later = this.#replica.forest.allKeys(partition).filter((key) => key > first);
      let after = first;
      // One more than fits, to notice that the partition goes on.
      for (const key of firstOf(later, pageKeys - looked + 1)) {
        const size = pagedBytes(key, this.#replica.state(key));
        const isLeftOut = size > pageBytes || !isWanted(key);
        if (looked === pageKeys || (!isLeftOut && bytes + size > pageBytes)) return { keys, done, after };
        looked += 1;
        after = key;
        if (isLeftOut) continue;
        keys.push(key);
        bytes += size;
      }
    }
    return { keys, done: partitions.length, after: '' };
  }

  /** Calls `then` with the states of the keys and their values, at once or when storage has answered for all. */
  #read(keys: readonly string[], then: (states: readonly PagedState[]) => void): void {
    const states: PagedState[] = [];
    if (keys.length === 0) return then(states);
    for (const key of keys) {
      const state = this.#replica.state(key);
      this.#values.read(key, state.live, (versions) => {
        states.push({ key, ...foundPartOf(state, state.live, versions, this.#replica.state(key)) });
        if (states.length === keys.length) then(states);
      });
    }
  }
}
