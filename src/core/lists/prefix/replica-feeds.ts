/**
 * Lets a node serve the watchers of a prefix from its replica, which is organised by partition and not by prefix. For each watched prefix, it
 * keeps a *feed*: an index with checksums of the keys that this node has on disk in any role, as an owner, a holder, for a hint, or as a former
 * owner. It tells the feed's listeners of each committed change.
 * The invariant: a feed shows only states that are on disk ([PREFIX-2]).
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { StoredChange } from '../../dynamo/capabilities/events.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { ValueReader } from '../../dynamo/replica/value-reader.ts';
import { partitionsOf } from '../../dynamo/ring/preference.ts';
import type { Origin } from '../../dynamo/version/origin.ts';
import { dateOf } from '../../dynamo/version/seen.ts';
import { type KeyState, lacks, nothing, type Version } from '../../dynamo/version/state.ts';
import type { Partition } from '../../ids.ts';
import type { Told } from '../../message.ts';
import type { Completeness, SourceSummary } from '../../messages/prefix-messages.ts';
import type { PrefixSums } from '../../notes/keeper-note.ts';
import type { SlicedWork } from '../../step/slices.ts';
import type { Entry } from '../../storage.ts';
import { Buckets } from './buckets.ts';
import type { Feed, FeedListener, Feeds, UnreadKeys } from './feed.ts';
import { PrefixSummary, sumsOf } from './prefix-summary.ts';
import { allBuckets, ownedRanges } from './ranges.ts';
import { hasValue } from './sink.ts';

type Env = Needs<'slices' | 'holds' | 'storing' | 'keptNodes'>;

/** Long work is cut into slices of a number of keys. Indexing a key, and skipping a key of another prefix, count as these fractions of one. */
const INDEXED_COST = 1 / 4;
const SKIPPED_COST = 1 / 64;

/**
 * Whether this node got a state by watching or copying another node, from which other watchers get it too. If each node pushed such states on, each
 * change would pass between each pair of tabs ([HOLD-8]).
 */
const isFromSource = (way: Origin['way'] | undefined): boolean =>
  way === 'fetched' || way === 'pushed' || way === 'pull';

/**
 * Whether a key that was only held has become a hint. A holder stores its own write first, and takes the hint for absent owners later. The state is
 * the same then, but must be pushed, since no other node may have the write.
 */
const hasBecomeHint = ({ before, after }: StoredChange): boolean =>
  before?.heldOnly === true && after !== undefined && after.hintFor.length > 0;

interface Index {
  readonly prefix: string;
  readonly listeners: Set<FeedListener>;
  /** Whether the node held the prefix when the listeners were last told. */
  isHeld: boolean;
  buckets: Buckets;
  isReady: boolean;
}

function tell({ listeners }: Index, keys: readonly string[] = [], held: readonly string[] = []): void {
  for (const listener of listeners) listener.changed(keys, held);
}

export class ReplicaFeeds implements Feeds {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #values: ValueReader;
  readonly #loader: EntryLoader;
  readonly #isComplete: (partition: Partition) => boolean;
  readonly #indexes = new Map<string, Index>();
  /** By prefix, the checksums from the room's summary. They serve until the prefix is indexed ([WAKE-1]). */
  readonly #sums = new Map<string, PrefixSummary>();
  /** Where the entries on their way to the disk have come from, if that decides whether they are pushed. */
  readonly #origins = new WeakMap<Entry, Origin['way']>();
  /** Kept between two calls of `update`, since it is costly while partitions move. */
  #completeness: Extract<Completeness, { kind: 'replica' }> = { kind: 'replica', ring: '', partial: [] };

  /** `isComplete`: whether this node has got all keys of an owned partition that can still be had. The others are reported as `partial`. */
  constructor(
    env: Env,
    replica: Replica,
    values: ValueReader,
    loader: EntryLoader,
    isComplete: (partition: Partition) => boolean,
  ) {
    this.#env = env;
    this.#replica = replica;
    this.#values = values;
    this.#loader = loader;
    this.#isComplete = isComplete;
  }

  open(prefix: string, listener: FeedListener): Feed {
    const index = this.#indexes.get(prefix) ?? this.#newIndex(prefix);
    const sums = this.#sums;
    const unread: UnreadKeys = {
      checksums: (ranges) => sums.get(prefix)?.checksums(ranges),
      logged: () => this.#env.keptNodes.recentKeys().filter((key) => key.startsWith(prefix)),
      load: (keys, then) => this.#loader.whenEachKnown(keys, then),
      loadAll: () => this.#loader.loadAll(),
    };
    index.listeners.add(listener);
    return {
      get unread() {
        return sums.has(prefix) ? unread : undefined;
      },
      get buckets() {
        return index.buckets;
      },
      get isReady() {
        return index.isReady;
      },
      state: (key) => this.#stateOf(key),
      read: (key, versions, then) => this.#read(key, versions, then),
      summary: () => this.#summaryOf(index),
      close: () => {
        if (index.listeners.delete(listener) && index.listeners.size === 0) this.#indexes.delete(prefix);
      },
    };
  }

  resume(prefixes: readonly PrefixSums[]): void {
    for (const sums of prefixes) this.#sums.set(sums.prefix, new PrefixSummary(sums));
    this.#loader.ifEverLoaded(() => {
      for (const prefix of this.#sums.keys()) if (!this.#indexes.has(prefix)) this.#sums.delete(prefix);
    });
  }

  /** The checksums to save. Once the entries are loaded, they replace the old summary, so that no error in it lasts. */
  toStore(): PrefixSums[] {
    const indexed = [...this.#indexes.values()]
      .filter(({ prefix, isReady }) => isReady && !this.#sums.has(prefix))
      .map(({ prefix, buckets }) => sumsOf(prefix, buckets));
    const unread = this.#replica.isOpen ? [] : [...this.#sums.values()].map((sums) => sums.toStore());
    return [...indexed, ...unread].slice(0, this.#env.limits.servedPrefixes);
  }

  /**
   * The state on disk, but with the dates in memory. This node may be just correcting the dates on disk, and a watcher would keep the wrong ones
   * ([DEL-2]).
   */
  #stateOf(key: string): KeyState {
    const stored = this.#replica.storedEntry(key) ?? nothing;
    const { seen } = this.#replica.state(key);
    if (seen === stored.seen) return stored;
    return {
      live: stored.live,
      seen: stored.seen.map(([writer, at, spans]) => [writer, dateOf(seen, writer) ?? at, spans]),
    };
  }

  #newIndex(prefix: string): Index {
    const isReady = this.#sums.has(prefix);
    const index: Index = { prefix, listeners: new Set(), isHeld: false, buckets: new Buckets(), isReady };
    this.#indexes.set(prefix, index);
    if (isReady) this.update();
    this.#fill(index);
    return index;
  }

  #summaryOf({ prefix, buckets }: Index): SourceSummary {
    const sums = this.#sums.get(prefix);
    if (sums) return { checksum: sums.plain, exact: sums.exact, completeness: this.#completeness };
    const owned = ownedRanges(this.#env.ring, this.#env.self);
    const isHeld = this.#env.holds.covers(prefix);
    return {
      checksum: buckets.checksum(owned),
      exact: buckets.checksum(isHeld ? allBuckets : owned, true),
      completeness: this.#completeness,
      ...(isHeld && { held: buckets.checksum(allBuckets) }),
    };
  }

  /** Storage was opened again, and may have other keys. */
  reopened(): void {
    this.#sums.clear();
    for (const index of this.#indexes.values()) {
      index.buckets = new Buckets();
      index.isReady = false;
      tell(index);
      this.#fill(index);
    }
  }

  #fill(index: Index): void {
    const fill = (): void => {
      if (index === this.#indexes.get(index.prefix))
        this.#env.slices.begin(`index ${index.prefix}`, this.#indexAll(index));
    };
    if (index.isReady) this.#loader.ifEverLoaded(fill);
    else this.#loader.whenPrefixKnown(index.prefix, fill);
  }

  *#indexAll(index: Index): SlicedWork {
    const { buckets } = index;
    let cost = 0;
    for (const key of this.#replica.names()) {
      const isOfPrefix = key.startsWith(index.prefix);
      if (isOfPrefix) index.buckets.set(key, this.#replica.storedEntry(key), this.#replica.place(key).bucket);
      cost += isOfPrefix ? INDEXED_COST : SKIPPED_COST;
      if (cost < 1) continue;
      cost = 0;
      yield;
      if (index !== this.#indexes.get(index.prefix)) return;
    }
    // Wait until this node has dropped its expired deletions. Otherwise a watcher would fetch them, and keep them as if they were new ([DEL-11]).
    while (this.#env.slices.isUnderWay('forget')) yield;
    // `reopened` has emptied the index meanwhile, and fills it again.
    if (index.buckets !== buckets) return;
    index.isReady = true;
    this.#sums.delete(index.prefix);
    this.update();
    tell(index);
  }

  /** Notes where a change of the key's entry came from. A fetched state is not pushed, unless the entry has other news as well. */
  entered(key: string, { way }: Origin, isOnlyNews: boolean): void {
    const entry = this.#replica.entryOf(key);
    if (entry && (way === 'heir' || (isOnlyNews && isFromSource(way)))) this.#origins.set(entry, way);
  }

  /** A key inherited from a closed tab may be at none of its owners. So this node pushes it even if it only holds it. */
  #isPushed(key: string, entry: Entry | undefined): boolean {
    if (entry && this.#env.storing.announces(key, entry)) return true;
    const way = entry && this.#origins.get(entry);
    return way === 'heir' || (!isFromSource(way) && !entry?.heldOnly);
  }

  /** A disk write has been committed. Watchers hear of new writes. They do not hear of changed dates, forgotten writes or dropped keys. */
  stored(changes: readonly StoredChange[]): void {
    for (const sums of this.#sums.values()) for (const change of changes) sums.stored(change);
    for (const index of this.#indexes.values()) {
      const keys: string[] = [];
      const held: string[] = [];
      for (const change of changes) {
        const { key, before = nothing, after } = change;
        if (!key.startsWith(index.prefix)) continue;
        index.buckets.set(key, after, this.#replica.place(key).bucket);
        const state = after ?? nothing;
        // The last branch is for a delete that arrives weeks late. It goes straight into the reaped set, so the entry loses a version without
        // gaining a write ([REAP-1]).
        if (lacks(before, state)) (this.#isPushed(key, after) ? keys : held).push(key);
        else if (hasBecomeHint(change)) keys.push(key);
        else if (state.live.length < before.live.length && this.#env.holds.covers(key)) held.push(key);
      }
      if (keys.length + held.length > 0) tell(index, keys, held);
    }
    for (const { after } of changes) if (after) this.#origins.delete(after);
  }

  /** Tells the listeners if the ring, this node's incomplete partitions, or its held prefixes have changed. */
  update(): void {
    if (this.#indexes.size === 0 || !this.#replica.hasRoots) return;
    const ring = this.#env.ring.hash;
    const partial = partitionsOf(this.#env.ring, this.#env.self).filter((each) => !this.#isComplete(each));
    const isSame = ring === this.#completeness.ring && partial.join() === this.#completeness.partial.join();
    if (!isSame) this.#completeness = { kind: 'replica', ring, partial };
    for (const index of this.#indexes.values()) {
      const wasHeld = index.isHeld;
      index.isHeld = this.#env.holds.covers(index.prefix);
      if (!isSame || index.isHeld !== wasHeld) tell(index);
    }
  }

  #read(key: string, versions: readonly Told[], then: (found: readonly Version[]) => void): void {
    const atHand = versions.map((version): Told => {
      const { dot, size, time } = version;
      const value = this.#replica.writes.storedValue(key, version);
      return value ? { dot, size, time, value } : { dot, size, time };
    });
    if (atHand.every(hasValue)) then(atHand);
    else this.#values.read(key, versions, then);
  }
}
