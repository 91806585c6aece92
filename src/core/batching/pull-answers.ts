/**
 * The sending side of a *pull*, by which a new owner copies whole partitions instead of comparing them key by key (pulls.ts, [AE-8]).
 * Each request gets one *page*, a message with many keys and their values. This side keeps no state: each `pull` says where its page
 * begins. A kept node also sends a new tab the keys of a small room in such pages.
 * The invariant: a page has at most `pageKeys` keys and `pageBytes`. A key that would not fit into an empty page is left out.
 * Scenarios: sim/scenarios/pulls.test.ts.
 */

import { firstOf } from '../basics/sorted.ts';
import type { Needs } from '../capabilities/needs.ts';
import { pagedBytes } from '../dynamo/replica/message-bytes.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { ValueReader } from '../dynamo/replica/value-reader.ts';
import { foundPartOf, sizeOf } from '../dynamo/version/state.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf, PagedState } from '../message.ts';
import { SHORT_BYTES } from '../pacing/link-progress.ts';

type Env = Needs<'out' | 'pacing' | 'reach' | 'placement'>;

/**
 * In keys. The *first keys*, a small room's keys for a new tab, come in short pages, so the tab stores one while the
 * next is in transit. A page of typical items fits into TCP's initial window.
 */
const FIRST_PAGE_KEYS = 25;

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

  receive(from: NodeId, pull: MessageOf<'pull'>): void {
    const { keys, done, after } = this.#select(from, pull);
    this.#read(keys, (states) => {
      if (!this.#env.reach.isDirect(from)) return;
      this.#env.out.send(from, { type: 'page', id: pull.id, states, done, after });
      this.sent += states.length;
    });
  }

  /** Sends the first keys to the node of a newly opened tab ([HOLD-20]). This node must have loaded its entries. */
  sendFirstKeys(to: NodeId, id: number): void {
    this.#read(this.#firstKeys(), (all) => {
      if (!this.#env.reach.isDirect(to)) return;
      const pages = Math.max(1, Math.ceil(all.length / FIRST_PAGE_KEYS));
      for (let page = 0; page < pages; page++) {
        const states = all.slice(page * FIRST_PAGE_KEYS, (page + 1) * FIRST_PAGE_KEYS);
        this.#env.out.send(to, { type: 'page', id, states, done: pages, after: '' });
      }
      this.sent += all.length;
    });
  }

  /**
   * All keys with short values, or none if they exceed the limits. A tab that got only a part of a list would have to
   * compare to find the rest, which is slower than fetching the whole list.
   */
  #firstKeys(): string[] {
    const { self, limits, placement, ring } = this.#env;
    const replica = this.#replica;
    if (!placement.isKept(self) || replica.size > limits.firstKeys) return [];
    const keys = ring.owners
      .flatMap((_, partition) => replica.forest.allKeys(partition))
      .filter((key) => sizeOf(replica.state(key).live) <= SHORT_BYTES);
    const bytes = keys.reduce((sum, key) => sum + pagedBytes(key, replica.state(key)), 0);
    return bytes <= limits.firstKeysBytes ? keys.sort() : [];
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
