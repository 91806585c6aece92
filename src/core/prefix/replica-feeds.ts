/**
 * For each watched prefix, an index of the keys that this node has on disk, in any role: owned keys, hints and extras.
 * The invariant: a feed shows only what is on disk ([PREFIX-2]).
 */
import type { Environment } from '../environment.ts';
import type { Partition } from '../ids.ts';
import type { Told } from '../message.ts';
import type { Completeness } from '../prefix-messages.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import type { StoredChange } from '../replica/key-index.ts';
import type { Replica } from '../replica/replica.ts';
import type { ValueReader } from '../replica/value-reader.ts';
import { partitionsOf } from '../ring/preference.ts';
import type { SlicedWork } from '../slices.ts';
import { lacks, nothing, type Version } from '../version/state.ts';
import { Buckets } from './buckets.ts';
import type { Feed, FeedListener, Feeds } from './feed.ts';
import { ownedRanges } from './ranges.ts';

/** Indexing a key, and passing over a key of another prefix, cost this share of a key of other sliced work. */
const INDEXED_COST = 1 / 4;
const SKIPPED_COST = 1 / 64;

interface Index {
  readonly prefix: string;
  readonly listener: FeedListener;
  buckets: Buckets;
  isReady: boolean;
}

export class ReplicaFeeds implements Feeds {
  readonly #env: Environment;
  readonly #replica: Replica;
  readonly #values: ValueReader;
  readonly #loader: Pick<EntryLoader, 'whenAllKnown'>;
  readonly #isComplete: (partition: Partition) => boolean;
  readonly #indexes = new Set<Index>();
  /** Kept between two calls of `update`, since it is costly while partitions move. */
  #completeness: Extract<Completeness, { kind: 'replica' }> = { kind: 'replica', ring: '', partial: [] };

  /** `isComplete`: whether this node has all that is left of a partition that it owns. */
  constructor(
    env: Environment,
    replica: Replica,
    values: ValueReader,
    loader: Pick<EntryLoader, 'whenAllKnown'>,
    isComplete: (partition: Partition) => boolean,
  ) {
    this.#env = env;
    this.#replica = replica;
    this.#values = values;
    this.#loader = loader;
    this.#isComplete = isComplete;
  }

  open(prefix: string, listener: FeedListener): Feed {
    const index: Index = { prefix, listener, buckets: new Buckets(), isReady: false };
    this.#indexes.add(index);
    this.#fill(index);
    return {
      get buckets() {
        return index.buckets;
      },
      get isReady() {
        return index.isReady;
      },
      state: (key) => this.#replica.storedEntry(key) ?? nothing,
      read: (key, versions, then) => this.#read(key, versions, then),
      summary: () => ({
        checksum: index.buckets.checksum(ownedRanges(this.#env.ring, this.#env.self)),
        completeness: this.#completeness,
      }),
      close: () => this.#indexes.delete(index),
    };
  }

  /** Storage was opened again, and may have other keys. */
  reopened(): void {
    for (const index of this.#indexes) {
      index.buckets = new Buckets();
      index.isReady = false;
      index.listener.changed([]);
      this.#fill(index);
    }
  }

  #fill(index: Index): void {
    this.#loader.whenAllKnown(() => this.#env.slices.begin(`index ${index.prefix}`, this.#indexAll(index)));
  }

  *#indexAll(index: Index): SlicedWork {
    let cost = 0;
    for (const key of this.#replica.names()) {
      if (!this.#indexes.has(index)) return;
      const isOfPrefix = key.startsWith(index.prefix);
      if (isOfPrefix) index.buckets.set(key, this.#replica.storedEntry(key));
      cost += isOfPrefix ? INDEXED_COST : SKIPPED_COST;
      if (cost < 1) continue;
      cost = 0;
      yield;
    }
    index.isReady = true;
    this.update();
    index.listener.changed([]);
  }

  /** A write is on disk. Watchers do not hear of keys that it has only dated, forgotten or dropped. */
  stored(changes: readonly StoredChange[]): void {
    for (const { prefix, buckets, listener } of this.#indexes) {
      const own = changes.filter(({ key }) => key.startsWith(prefix));
      for (const { key, after } of own) buckets.set(key, after);
      const news = own.filter(({ before = nothing, after = nothing }) => lacks(before, after));
      if (news.length > 0) listener.changed(news.map(({ key }) => key));
    }
  }

  /** Tells the listeners if the ring, or what this node lacks of it, has changed. */
  update(): void {
    if (this.#indexes.size === 0 || !this.#replica.isOpen) return;
    const ring = this.#env.ring.hash;
    const partial = partitionsOf(this.#env.ring, this.#env.self).filter((each) => !this.#isComplete(each));
    if (ring === this.#completeness.ring && partial.join() === this.#completeness.partial.join()) return;
    this.#completeness = { kind: 'replica', ring, partial };
    for (const { listener } of this.#indexes) listener.changed([]);
  }

  #read(key: string, versions: readonly Told[], then: (found: readonly Version[]) => void): void {
    const atHand = versions.flatMap((version) => {
      const value = this.#replica.storedValue(key, version);
      return value ? [{ ...version, value }] : [];
    });
    if (atHand.length === versions.length) then(atHand);
    else this.#values.read(key, versions, then);
  }
}
