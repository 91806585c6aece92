/**
 * Keeps memory and disk consistent, although a commit takes time and may fail. A change of a key shows in memory at once, and this file tracks
 * it, with its values, until the disk has committed it. If the disk refuses the last write, the key goes back to what is on disk ([STO-2]).
 *
 *   apply ──► index ──► one write per change ──► failed: the index gets what the disk has
 *                                           └──► written: the key enters its Merkle tree
 *
 * The invariant: each write of a key carries all that is not on disk yet, so that no write depends on an earlier one.
 * In this file, a *write* is a numbered disk transaction, not a client's put.
 * Scenarios: sim/scenarios/storage.test.ts.
 */

import { assert } from '../../basics/assert.ts';
import { type Dot, dotName, sameDot } from '../../ids.ts';
import type { Outbox } from '../../step/outbox.ts';
import type { Entry } from '../../storage.ts';
import type { StoredChange } from '../capabilities/events.ts';
import { textOf, type Version, type VersionMetadata, versionAt } from '../version/state.ts';
import type { KeyIndex } from './key-index.ts';
import type { StoredPartitions } from './stored-partitions.ts';
import { ValueCache } from './values.ts';

/** The key's entry on disk once this write is complete. `write: 0` stands for a state that needs no pending write. */
interface State {
  readonly write: number;
  readonly entry: Entry | undefined;
  /** The versions that the write adds, removes or exchanges. */
  readonly changed: readonly Dot[];
  /** The values that the write removes from the cache. The disk still has them until the write is complete. */
  readonly replaced?: readonly (readonly [Dot, Uint8Array | undefined])[];
}

export class KeyWrites {
  readonly #out: Outbox;
  readonly #index: KeyIndex;
  readonly #partitions: StoredPartitions;
  readonly #values: ValueCache;
  /** For each key with writes under way: what is surely on disk, then the result of each write. */
  readonly #pending = new Map<string, readonly State[]>();
  /** The keys of each write under way. */
  readonly #writes = new Map<number, Set<string>>();

  constructor(out: Outbox, index: KeyIndex, partitions: StoredPartitions, cacheBytes: number) {
    this.#out = out;
    this.#index = index;
    this.#partitions = partitions;
    this.#values = new ValueCache(cacheBytes);
  }

  clear(): void {
    for (const all of [this.#pending, this.#writes, this.#values]) all.clear();
  }

  /** The write that must be complete before the key's present state is on disk. */
  uncommitted(key: string): number | undefined {
    return this.#pending.get(key)?.at(-1)?.write;
  }

  /** The key's entry as the disk has it. */
  storedEntry(key: string): Entry | undefined {
    const states = this.#pending.get(key);
    return states ? states[0]?.entry : this.#index.entryOf(key);
  }

  /** A value of the entry on disk, if it is in memory. On a busy key, a write under way has often replaced that value already. */
  storedValue(key: string, version: VersionMetadata): Uint8Array | undefined {
    const cached = this.value(key, version);
    if (cached) return cached;
    const replaced = this.#pending.get(key)?.flatMap((state) => state.replaced ?? []);
    const value = replaced?.find(([dot]) => sameDot(dot, version.dot))?.[1];
    return value?.length === version.size ? value : undefined;
  }

  /** Returns the changes that a write under way makes on disk, if it is the next one to complete. */
  changesOf(write: number): StoredChange[] {
    return [...(this.#writes.get(write) ?? [])].map((key) => {
      const after = this.#pending.get(key)?.findLast((state) => state.write === write)?.entry;
      return { key, before: this.storedEntry(key), after };
    });
  }

  /** The keys with writes under way. */
  underWay(): IterableIterator<string> {
    return this.#pending.keys();
  }

  /** The value, if it is in memory. One of another length belongs to a write to which a faulty member gave the same name ([VER-8]). */
  value(key: string, { dot, size }: VersionMetadata): Uint8Array | undefined {
    const value = size === 0 ? new Uint8Array(0) : this.#values.get(key, dot);
    return value?.length === size ? value : undefined;
  }

  /** Adds a value that was read. If it is in memory already, that one stays: a write that stores it may be under way. */
  cache(key: string, dot: Dot, value: Uint8Array): void {
    if (this.#values.get(key, dot) === undefined) this.#values.set(key, dot, value, 0);
  }

  /** Sets the key's entry to `after`, and adds the change to this step's batch. `incoming` has the new values. Returns the batch's number. */
  apply(key: string, after: Entry | undefined, incoming: readonly Version[], strict: boolean): number {
    const before = this.#index.entryOf(key);
    const states = this.#pending.get(key) ?? [{ write: 0, entry: before, changed: [] }];
    const live = after?.live ?? [];
    const changed = changedDots(states.at(-1)?.entry?.live ?? [], live);
    // Only the versions that a write under way has changed can differ from the disk. A key may have a thousand others.
    const unsure = states.length > 1 ? [...states.slice(1).flatMap((state) => state.changed), ...changed] : changed;
    const values: [Dot, Uint8Array][] = [];
    const drop: Dot[] = [];
    for (const dot of distinct(unsure)) {
      const version = versionAt(live, dot);
      if (version === undefined) drop.push(dot);
      else if (version.size > 0) values.push([dot, this.#valueToWrite(key, version, incoming)]);
    }
    const write = this.#out.write({ kind: 'key', key, entry: after, values, drop }, strict);
    if (strict) this.#partitions.strictly(write);
    // If a power cut undoes a removal, that does no harm.
    else if (after !== undefined) this.#partitions.relaxedly(write, key);
    for (const [dot, value] of values) this.#values.set(key, dot, value, write);
    const replaced = drop.map((dot) => [dot, this.#values.get(key, dot)] as const);
    for (const dot of drop) this.#values.delete(key, dot);
    this.#pending.set(key, [...states, { write, entry: after, changed, replaced }]);
    this.#index.set(key, after);
    this.#writes.set(write, (this.#writes.get(write) ?? new Set<string>()).add(key));
    if (isGivenUp(after)) this.#partitions.setInTree(key, undefined);
    if (after !== before) this.#out.notice({ kind: 'changed', key });
    return write;
  }

  #valueToWrite(key: string, version: VersionMetadata, incoming: readonly Version[]): Uint8Array {
    const came = versionAt(incoming, version.dot);
    const value = isCopy(came, version) ? came?.value : this.#values.get(key, version.dot);
    assert(value !== undefined, 'a value that is not on disk is in memory');
    return value;
  }

  /**
   * The disk may have lost these values: makes the key's next write carry them again. Returns false if the key has no
   * entry, or has a write under way.
   */
  distrust(key: string, siblings: readonly Version[]): boolean {
    const before = this.#index.entryOf(key);
    if (before === undefined || this.#pending.has(key)) return false;
    // The second state pretends that the disk lacks these versions, so `apply` sees them as new. The first is the one
    // to return to if that write fails.
    const live = before.live.filter(({ dot }) => !versionAt(siblings, dot));
    this.#pending.set(key, [
      { write: 0, entry: before, changed: [] },
      { write: 0, entry: { ...before, live }, changed: changedDots(before.live, live) },
    ]);
    return true;
  }

  /** A write is on disk. */
  written(write: number): void {
    this.#values.stored(write);
    for (const key of this.#writes.get(write) ?? []) {
      const all = this.#pending.get(key) ?? [];
      const states = all.slice(all.findLastIndex((state) => state.write === write));
      if (states.length > 1) this.#pending.set(key, states);
      else this.#pending.delete(key);
      this.plant(key);
    }
    this.#writes.delete(write);
  }

  /** The disk has refused a write. Returns the keys that went back to what is on disk, each with the entry that memory had until now. */
  failed(write: number): (readonly [key: string, believed: Entry])[] {
    const undone: (readonly [string, Entry])[] = [];
    for (const key of this.#writes.get(write) ?? []) {
      if (this.uncommitted(key) !== write) continue;
      const onDisk = this.#pending.get(key)?.[0]?.entry;
      this.#pending.delete(key);
      this.#partitions.setInTree(key, onDisk);
      const entry = this.#index.entryOf(key);
      if (entry) undone.push([key, entry]);
      for (const { dot } of entry?.live ?? []) this.#values.refused(key, dot);
      // If the entry differs from the disk's only in its dates, memory keeps its later dates. No ack depends on dates,
      // and with the earlier ones a deleted key would be forgotten too soon ([DEL-2]).
      const isSame =
        entry && onDisk?.live === entry.live && onDisk.hintFor === entry.hintFor && onDisk.heldOnly === entry.heldOnly;
      this.#index.set(key, isSame && textOf(entry) === textOf(onDisk) ? entry : onDisk);
    }
    this.#writes.delete(write);
    return undone;
  }

  /** Puts the key into its tree as the disk has it. */
  plant(key: string): void {
    const entry = this.storedEntry(key);
    const underWay = this.#pending.get(key)?.slice(1);
    const isBeingRemoved = underWay?.some((state) => isGivenUp(state.entry));
    this.#partitions.setInTree(key, isBeingRemoved ? undefined : entry);
    if (!entry?.heldOnly) this.#partitions.revise(key);
  }
}

/** A key that the node only holds counts as removed: it is no replica, and is in no Merkle tree. */
const isGivenUp = (entry: Entry | undefined): boolean => entry === undefined || entry.heldOnly === true;

/** Whether both are the same write. A faulty member can give one dot to two writes ([VER-8]). */
const isCopy = (a: VersionMetadata | undefined, b: VersionMetadata): boolean =>
  a !== undefined && a.size === b.size && a.time === b.time;

const distinct = (dots: readonly Dot[]): Iterable<Dot> =>
  dots.length < 2 ? dots : new Map(dots.map((dot) => [dotName(dot), dot])).values();

/** The dots of the versions that only one of the lists has. */
function changedDots(before: readonly VersionMetadata[], after: readonly VersionMetadata[]): Dot[] {
  if (before === after) return [];
  const removed = before.filter((version) => !isCopy(versionAt(after, version.dot), version));
  const added = after.filter((version) => !isCopy(versionAt(before, version.dot), version));
  return [...removed, ...added].map(({ dot }) => dot);
}
