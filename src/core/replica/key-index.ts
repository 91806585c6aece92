/**
 * The keys that this node holds, in memory and on their way to the disk. The states of all keys are in memory, values
 * in a bounded cache ([STO-3]). The invariant: each write of a key carries all that is not on disk yet, so that no
 * write depends on an earlier one. If the disk refuses the last write, the key goes back to what is on disk ([STO-2]).
 *
 *   apply ──► index (states) ──► one write per change ──► failed: what the disk has
 *                                       └──► written: Merkle forest (keys that are no hints, and not only held)
 *
 * Reads see the index. The Merkle forest sees only what is on disk and stays there, because other nodes drop their copies if it
 * matches. So a key enters the forest when its write is complete, and leaves it when its removal begins ([XFER-9]).
 * Scenarios: sim/scenarios/storage.test.ts.
 */
import { assert } from '../assert.ts';
import { type Dot, dotName, type Partition, sameDot } from '../ids.ts';
import type { Limits } from '../limits.ts';
import type { Outbox } from '../outbox.ts';
import { bucketAt, leafOf, partitionOf, positionOf } from '../ring/position.ts';
import type { Entry } from '../storage.ts';
import { textOf, type Version, type VersionMetadata, versionAt } from '../version/state.ts';
import { HintIndex } from './hint-index.ts';
import { MerkleForest } from './merkle.ts';
import { ValueCache } from './values.ts';

/** The place of a key in the Merkle tree, and among the buckets of a prefix. */
interface Place {
  readonly partition: Partition;
  readonly leaf: number;
  readonly bucket: number;
}

export interface IndexedKey extends Place {
  readonly entry: Entry;
}

/** Keys with too many siblings or remembered writers, and how many they have. */
interface OversizedKeys {
  readonly siblings: Map<string, number>;
  readonly writers: Map<string, number>;
}

/** The key's entry on disk once this write is complete. Write 0 is complete. */
interface State {
  readonly write: number;
  readonly entry: Entry | undefined;
  /** The versions that the write adds, removes or exchanges. */
  readonly changed: readonly Dot[];
  /** The values that the write takes from the cache. Until it is complete, they are still those on disk. */
  readonly replaced?: readonly (readonly [Dot, Uint8Array | undefined])[];
}

/** What a complete write has changed on disk. */
export interface StoredChange {
  readonly key: string;
  readonly before: Entry | undefined;
  readonly after: Entry | undefined;
}

export class KeyIndex {
  readonly forest = new MerkleForest();
  /** Keys held only for absent owners ([HINT-1]). */
  readonly hints = new HintIndex();
  /** The keys whose entries are `heldOnly` ([HOLD-4]). */
  readonly heldOnly = new Set<string>();
  /** Keys that raise an alarm ([VER-5], [VER-16]). */
  readonly oversized: OversizedKeys = { siblings: new Map(), writers: new Map() };
  protected readonly out: Outbox;
  protected readonly limits: Limits;
  readonly #values: ValueCache;
  readonly #index = new Map<string, IndexedKey>();
  /** How many keys `size` leaves out. */
  #uncounted = 0;
  /** For each key with writes under way: what is surely on disk, then the result of each write. */
  readonly #pending = new Map<string, readonly State[]>();
  /** The keys of each write under way. */
  readonly #writes = new Map<number, Set<string>>();
  /** Counts the changes of each partition: if the count is the same, so is the partition. */
  readonly #revisions = new Map<Partition, number>();
  /** The last write of each partition that was not strict. */
  readonly #relaxed = new Map<Partition, number>();
  /** Strict writes under way, and the last complete one: it and all earlier writes are durable ([STO-10]). */
  readonly #strict = new Set<number>();
  #durableUpTo = 0;
  #partitions = 1;

  constructor(out: Outbox, limits: Limits) {
    this.out = out;
    this.limits = limits;
    this.#values = new ValueCache(limits.cacheBytes);
  }

  /** Storage was opened: writes on their way to the old one are void. The entries of the new one are loaded key by key. */
  protected empty(partitions: number): void {
    for (const all of [this.#index, this.#pending, this.#writes, this.#values, this.#relaxed, this.#strict])
      all.clear();
    for (const all of [this.hints, this.heldOnly, this.forest, this.oversized.siblings, this.oversized.writers])
      all.clear();
    this.#uncounted = 0;
    this.#partitions = partitions;
  }

  /** Adds an entry of the storage that was opened. */
  load(key: string, entry: Entry): void {
    this.#set(key, entry);
    const indexed = this.#index.get(key);
    if (indexed === undefined || entry.heldOnly) return;
    if (isInTree(entry)) this.forest.setLater(indexed.partition, key, indexed);
    this.#revise(indexed.partition);
  }

  /**
   * Places all keys again if the ring has another number of partitions. That happens at most once in the life
   * of a ring: when two rings, founded apart with different numbers, become one. Returns whether it has.
   */
  protected divide(partitions: number): boolean {
    if (partitions === this.#partitions) return false;
    this.#partitions = partitions;
    this.forest.clear();
    const relaxed = Math.max(0, ...this.#relaxed.values());
    for (let partition = 0; partition < partitions; partition++) this.#relaxed.set(partition, relaxed);
    const all = [...this.#index];
    this.#index.clear();
    this.#uncounted = 0;
    this.hints.clear();
    for (const [key, { entry }] of all) {
      this.#set(key, entry);
      if (!this.#pending.has(key)) this.#plant(key, entry);
    }
    for (const [key, [onDisk]] of this.#pending) this.#plant(key, onDisk?.entry);
    return true;
  }

  /** How many keys have a value. Deleted keys do not count, nor do those that the node only holds. */
  get size(): number {
    return this.#index.size - this.#uncounted;
  }

  /** Whether nothing is remembered of any key. */
  get isEmpty(): boolean {
    return this.#index.size === 0;
  }

  place(key: string): Place {
    const held = this.#index.get(key);
    if (held) return held;
    const position = positionOf(key);
    return { partition: partitionOf(position, this.#partitions), leaf: leafOf(position), bucket: bucketAt(position) };
  }

  held(key: string): IndexedKey | undefined {
    return this.#index.get(key);
  }

  entryOf(key: string): Entry | undefined {
    return this.#index.get(key)?.entry;
  }

  keys(): IterableIterator<[string, IndexedKey]> {
    return this.#index.entries();
  }

  names(): IterableIterator<string> {
    return this.#index.keys();
  }

  revision(partition: Partition): number {
    return this.#revisions.get(partition) ?? 0;
  }

  /** The write that must be complete before the key's present state is on disk. */
  uncommitted(key: string): number | undefined {
    return this.#pending.get(key)?.at(-1)?.write;
  }

  /** Whether the disk has the key's entry, even while it is written once more. */
  isStored(key: string): boolean {
    const now = this.entryOf(key);
    return this.#pending.get(key)?.every(({ entry }) => entry === now) ?? true;
  }

  /** The key's entry as the disk has it. */
  storedEntry(key: string): Entry | undefined {
    const states = this.#pending.get(key);
    return states ? states[0]?.entry : this.entryOf(key);
  }

  /** A value of that entry, if it is in memory. On a busy key, a write under way has often replaced it already. */
  storedValue(key: string, version: VersionMetadata): Uint8Array | undefined {
    const cached = this.value(key, version);
    if (cached) return cached;
    const replaced = this.#pending.get(key)?.flatMap((state) => state.replaced ?? []);
    const value = replaced?.find(([dot]) => sameDot(dot, version.dot))?.[1];
    return value?.length === version.size ? value : undefined;
  }

  /** What a write under way changes on disk if it is the next one to complete. */
  changesOf(write: number): StoredChange[] {
    return [...(this.#writes.get(write) ?? [])].map((key) => {
      const after = this.#pending.get(key)?.findLast((state) => state.write === write)?.entry;
      return { key, before: this.storedEntry(key), after };
    });
  }

  /** Whether all data of the partition survives a power cut. */
  isDurable(partition: Partition): boolean {
    return (this.#relaxed.get(partition) ?? 0) <= this.#durableUpTo;
  }

  /** Marks the write as strict: once it is complete, all earlier writes are durable. */
  protected strictly(write: number): number {
    this.#strict.add(write);
    return write;
  }

  /** The keys with writes under way. */
  underWay(): IterableIterator<string> {
    return this.#pending.keys();
  }

  /** The value, if it is in memory. One of another length belongs to a write to which a faulty member gave the same name ([VER-19]). */
  value(key: string, { dot, size }: VersionMetadata): Uint8Array | undefined {
    const value = size === 0 ? new Uint8Array(0) : this.#values.get(key, dot);
    return value?.length === size ? value : undefined;
  }

  /** Adds a value that was read. If it is in memory already, that one stays: a write that stores it may be under way. */
  cache(key: string, dot: Dot, value: Uint8Array): void {
    if (this.#values.get(key, dot) === undefined) this.#values.set(key, dot, value, 0);
  }

  /** Sets the key's entry to `after`, and adds the change to this step's batch. `incoming` has the new values. Returns the batch's number. */
  protected apply(key: string, after: Entry | undefined, incoming: readonly Version[], strict: boolean): number {
    const before = this.entryOf(key);
    const states = this.#pending.get(key) ?? [{ write: 0, entry: before, changed: [] }];
    const live = after?.live ?? [];
    const changed = changedDots(states.at(-1)?.entry?.live ?? [], live);
    // Only the versions that a write under way has changed can differ from the disk. A key may have a thousand others.
    const unsure = [...states.slice(1).flatMap((state) => state.changed), ...changed];
    const values: [Dot, Uint8Array][] = [];
    const drop: Dot[] = [];
    for (const dot of new Map(unsure.map((one) => [dotName(one), one])).values()) {
      const version = versionAt(live, dot);
      if (version === undefined) drop.push(dot);
      else if (version.size > 0) values.push([dot, this.#valueToWrite(key, version, incoming)]);
    }
    const write = this.out.write({ kind: 'key', key, entry: after, values, drop }, strict);
    if (strict) this.strictly(write);
    // If a power cut undoes a removal, that does no harm.
    else if (after !== undefined) this.#relaxed.set(this.place(key).partition, write);
    for (const [dot, value] of values) this.#values.set(key, dot, value, write);
    const replaced = drop.map((dot) => [dot, this.#values.get(key, dot)] as const);
    for (const dot of drop) this.#values.delete(key, dot);
    this.#pending.set(key, [...states, { write, entry: after, changed, replaced }]);
    this.#set(key, after);
    this.#writes.set(write, (this.#writes.get(write) ?? new Set<string>()).add(key));
    if (isGivenUp(after)) this.#updateForest(key, undefined);
    if (after !== before) this.out.notice({ kind: 'changed', key });
    return write;
  }

  #valueToWrite(key: string, version: VersionMetadata, incoming: readonly Version[]): Uint8Array {
    const came = versionAt(incoming, version.dot);
    const value = isCopy(came, version) ? came?.value : this.#values.get(key, version.dot);
    assert(value !== undefined, 'a value that is not on disk is in memory');
    return value;
  }

  /** Writes the entry again, with the values at hand. The disk is taken to have the other values. */
  protected rewrite(key: string, after: Entry | undefined, siblings: readonly Version[]): void {
    const before = this.entryOf(key);
    if (before === undefined || this.#pending.has(key)) return;
    // The values at hand count as not on disk. If the disk refuses the write, the key keeps its entry.
    const live = before.live.filter(({ dot }) => !versionAt(siblings, dot));
    this.#pending.set(key, [
      { write: 0, entry: before, changed: [] },
      { write: 0, entry: { ...before, live }, changed: changedDots(before.live, live) },
    ]);
    this.apply(key, after, siblings, true);
  }

  /** A write is on disk. */
  protected written(write: number): void {
    if (this.#strict.delete(write)) this.#durableUpTo = write;
    this.#values.stored(write);
    for (const key of this.#writes.get(write) ?? []) {
      const all = this.#pending.get(key) ?? [];
      const states = all.slice(all.findLastIndex((state) => state.write === write));
      if (states.length > 1) this.#pending.set(key, states);
      else this.#pending.delete(key);
      this.#plant(key, states[0]?.entry);
    }
    this.#writes.delete(write);
  }

  /** The disk has refused a write. Returns the keys that went back to what is on disk, each with the entry that it had. */
  protected failed(write: number): (readonly [key: string, believed: Entry])[] {
    this.#strict.delete(write);
    const undone: (readonly [string, Entry])[] = [];
    for (const key of this.#writes.get(write) ?? []) {
      if (this.uncommitted(key) !== write) continue;
      const onDisk = this.#pending.get(key)?.[0]?.entry;
      this.#pending.delete(key);
      this.#updateForest(key, onDisk);
      const entry = this.entryOf(key);
      if (entry) undone.push([key, entry]);
      for (const { dot } of entry?.live ?? []) this.#values.refused(key, dot);
      // If only dates differ, memory keeps the later ones. No answer relies on them, and with the earlier ones the key would be
      // forgotten too soon ([DEL-2]).
      const isSame =
        entry && onDisk?.live === entry.live && onDisk.hintFor === entry.hintFor && onDisk.heldOnly === entry.heldOnly;
      this.#set(key, isSame && textOf(entry) === textOf(onDisk) ? entry : onDisk);
    }
    this.#writes.delete(write);
    return undone;
  }

  #set(key: string, entry: Entry | undefined): void {
    const before = this.entryOf(key);
    const { partition, leaf, bucket } = this.place(key);
    this.#uncounted += Number(isUncounted(entry)) - Number(isUncounted(before));
    if (entry) this.#index.set(key, { entry, partition, leaf, bucket });
    else this.#index.delete(key);
    if (entry?.heldOnly) this.heldOnly.add(key);
    else this.heldOnly.delete(key);
    if (before?.hintFor.length || entry?.hintFor.length) this.hints.change(key, partition, before, entry);
    const [siblings, writers] = [entry?.live.length ?? 0, entry?.seen.length ?? 0];
    count(this.oversized.siblings, key, siblings, siblings >= this.limits.siblingsAlarm);
    count(this.oversized.writers, key, writers, writers >= this.limits.writersAlarm);
  }

  /** The disk has a new entry of the key. */
  #plant(key: string, entry: Entry | undefined): void {
    const underWay = this.#pending.get(key)?.slice(1);
    const isBeingRemoved = underWay?.some((state) => isGivenUp(state.entry));
    this.#updateForest(key, isBeingRemoved ? undefined : entry);
    if (!entry?.heldOnly) this.#revise(this.place(key).partition);
  }

  #revise(partition: Partition): void {
    this.#revisions.set(partition, this.revision(partition) + 1);
  }

  #updateForest(key: string, entry: Entry | undefined): void {
    const { partition, leaf } = this.place(key);
    this.forest.set(partition, leaf, key, entry && isInTree(entry) ? textOf(entry) : undefined);
  }
}

const isInTree = ({ hintFor, heldOnly }: Entry): boolean => hintFor.length === 0 && !heldOnly;

const isUncounted = (entry: Entry | undefined): boolean => entry?.live.length === 0 || entry?.heldOnly === true;

/** For the ring, a key that the node only holds is not there. */
const isGivenUp = (entry: Entry | undefined): boolean => entry === undefined || entry.heldOnly === true;

/** Whether both are the same write. A faulty member can give one dot to two writes ([VER-19]). */
const isCopy = (a: VersionMetadata | undefined, b: VersionMetadata): boolean =>
  a !== undefined && a.size === b.size && a.time === b.time;

/** The dots of the versions that only one of the lists has. */
function changedDots(before: readonly VersionMetadata[], after: readonly VersionMetadata[]): Dot[] {
  if (before === after) return [];
  const removed = before.filter((version) => !isCopy(versionAt(after, version.dot), version));
  const added = after.filter((version) => !isCopy(versionAt(before, version.dot), version));
  return [...removed, ...added].map(({ dot }) => dot);
}

function count(counts: Map<string, number>, key: string, value: number, is: boolean): void {
  if (is) counts.set(key, value);
  else counts.delete(key);
}
