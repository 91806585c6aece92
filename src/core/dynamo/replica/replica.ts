/**
 * This node's local store of keys, and the rules by which they change. Each key has an *entry*: the writes that the node has seen (the
 * paper's vector clock, P§4.4), and the versions that are still live. The replica merges arriving states into the entries, drops keys that
 * were handed over, forgets old deletions, and records lost values. It ties together the index, the pending disk writes and the Merkle trees.
 * The invariant: a node has one state of a key, and never claims to have seen a write that it has not.
 * Forgotten writes leave fingerprints in the *reaped set* (reaped-set.ts). A "write" that is a number is a disk transaction, not a client's put.
 */

import { type Dot, dotName, type NodeId, type Partition, sameDot } from '../../ids.ts';
import type { Limits } from '../../limits.ts';
import type { Outbox } from '../../step/outbox.ts';
import type { SlicedWork } from '../../step/slices.ts';
import type { Entry, OpenedEntry } from '../../storage.ts';
import type { StoredChange } from '../capabilities/events.ts';
import { noUnownedKeys, type UnownedKeys } from '../extensions/copies.ts';
import type { Reaped } from '../extensions/forgetting.ts';
import { without } from '../version/seen.ts';
import {
  compacted,
  type KeyState,
  metadataOf,
  nothing,
  type Version,
  type VersionMetadata,
  versionAt,
} from '../version/state.ts';
import { mergeDated, remembered } from '../version/writer-limit.ts';
import { type IndexedKey, KeyIndex, type Place } from './key-index.ts';
import { KeyWrites } from './key-writes.ts';
import { Losses } from './losses.ts';
import { Refusals, refusalMs } from './refusals.ts';
import { noJump, Retention } from './retention.ts';
import { hasRole, type KeptFor, onlyHeld, roleAfter } from './role.ts';
import { StoredPartitions } from './stored-partitions.ts';

/** How a state is merged. The entrance derives this from the state's origin. */
export interface Terms {
  readonly keptFor: KeptFor;
  /** The state must survive a power cut, even if a *relaxed* (not strict) write has stored it already ([STO-10]). */
  readonly strict: boolean;
  /** The sender may drop its copy after the ack. So the entry is written again even if memory says that the disk has it. */
  readonly confirm?: boolean;
  /** The sender's count of the room's running time is behind, so it may have dated new writes too early ([DEL-11]). */
  readonly hasEarlyDates?: boolean;
  /** Set if the state has a write of this device that has yet to reach another. The sync state tracks the entry by this number ([SYNC-2]). */
  readonly serial?: number | undefined;
}

const withSerial = (entry: Entry, serial: number | undefined): Entry => (serial ? { ...entry, serial } : entry);

/**
 * The serial marks an entry that has a write of this device. It stays after that write is synced, and goes only when
 * other devices have replaced all of the entry's versions ([SEC-22]).
 */
function serialAfter(before: Entry | undefined, { live }: KeyState): number | undefined {
  if (before?.serial === undefined) return undefined;
  const staysDeleted = before.live.length === 0 && live.length === 0;
  const keepsVersion = before.live.some((old) => live.some(({ dot }) => sameDot(dot, old.dot)));
  return staysDeleted || keepsVersion ? before.serial : undefined;
}

/** Saved Merkle roots and a count of keys, from which a node answers until its entries are loaded ([WAKE-1]). */
export interface Summary {
  readonly roots: readonly string[];
  readonly size: number;
  /** The partitions of the keys that requests have needed since the opening. */
  readonly used: Set<Partition>;
  stored(partition: Partition, change: StoredChange): void;
}

interface ReplicaExtensions<R> {
  readonly reaped: R;
  /** How long the room has run, in seconds. */
  readonly second?: () => number;
  readonly unowned?: UnownedKeys;
}

export class Replica<R extends Reaped = Reaped> {
  readonly index: KeyIndex;
  readonly writes: KeyWrites;
  readonly partitions: StoredPartitions;
  readonly retention: Retention;
  readonly losses = new Losses();
  readonly reaped: R;
  /** Whether the disk has refused the last write. */
  isRefusing = false;
  /** The last write that the disk has taken. */
  lastWritten = 0;
  /** The last write that notes a lost value. */
  lastLoss = 0;
  readonly #refusals = new Refusals();
  readonly #out: Outbox;
  readonly #second: () => number;
  #open = false;
  /** Until all entries are loaded: the keys for which memory is up to date even without an entry. The disk lacks them, or they were written since. */
  readonly #settled = new Set<string>();
  /** Counts the openings of the storage. */
  epoch = 0;
  summary: Summary | undefined;

  constructor(
    out: Outbox,
    limits: Limits,
    { reaped, second = () => 0, unowned = noUnownedKeys }: ReplicaExtensions<R>,
  ) {
    this.#out = out;
    this.#second = () => Math.floor(second());
    this.index = new KeyIndex(limits, unowned);
    this.partitions = new StoredPartitions(this.index, unowned);
    this.writes = new KeyWrites(out, this.index, this.partitions, limits.cacheBytes);
    this.reaped = reaped;
    this.retention = new Retention(this.reaped, limits.writersMax);
  }

  /** Storage was opened: writes on their way to the old one are void. The entries of the new one follow, see entry-loader.ts. */
  open(epoch: number, partitions: number): void {
    this.#open = false;
    this.summary = undefined;
    this.epoch = epoch;
    this.index.clear(partitions);
    for (const part of [this.writes, this.partitions, this.losses, this.#refusals, this.#settled]) part.clear();
  }

  /** Adds an entry of the storage that was opened, and returns it as it is kept. Only the entrance calls this. */
  load(key: string, { preloaded, ...entry }: OpenedEntry): Entry {
    this.index.set(key, Object.assign(entry, compacted(entry)));
    for (const { dot, size } of entry.live) {
      const value = preloaded?.get(dotName(dot));
      if (value?.length === size) this.writes.cache(key, dot, value);
    }
    return entry;
  }

  /** The disk has no entry of the key. */
  loadAbsent(key: string): void {
    this.#settled.add(key);
  }

  /** Whether memory has the key's present state. An entry that comes from the disk after that is outdated. */
  isLoaded(key: string): boolean {
    return this.#open || this.entryOf(key) !== undefined || this.#settled.has(key);
  }

  /** All entries are loaded. The replica is open once they are in their trees. */
  *complete(): SlicedWork {
    this.reaped.parse();
    for (const key of this.index.names()) {
      this.writes.plant(key);
      yield;
    }
    this.#open = true;
    this.summary = undefined;
    this.#settled.clear();
  }

  get isOpen(): boolean {
    return this.#open;
  }

  /** Whether `root` and `size` cover all entries, loaded or not. */
  get hasRoots(): boolean {
    return this.#open || this.summary !== undefined;
  }

  root(partition: Partition): string {
    return this.summary?.roots[partition] ?? this.forest.root(partition);
  }

  /** The partitions of keys that the forest does not have: hints, and keys on their way to the disk. */
  partitionsOutsideTrees(): ReadonlySet<Partition> {
    const underWay = [...this.writes.underWay()].filter((key) => !this.index.heldOnly.has(key));
    return new Set([...this.index.hints.partitions(), ...underWay.map((key) => this.place(key).partition)]);
  }

  /** The number of partitions changes at most once: when two rings that were founded with different numbers become one. */
  repartition(partitions: number): void {
    if (partitions === this.index.partitions) return;
    this.index.repartition(partitions);
    this.partitions.repartition(partitions);
    for (const key of new Set([...this.index.names(), ...this.writes.underWay()])) this.writes.plant(key);
    this.losses.repartition((key) => this.place(key).partition);
  }

  place(key: string): Place {
    return this.index.place(key);
  }

  entryOf(key: string): Entry | undefined {
    return this.index.entryOf(key);
  }

  state(key: string): KeyState {
    return this.entryOf(key) ?? nothing;
  }

  /** The entry, if this node has it as an owner or must deliver it to one. Undefined if it is only a local copy of a held prefix ([HOLD-4]). */
  ringEntry(key: string): Entry | undefined {
    return this.index.heldOnly.has(key) ? undefined : this.entryOf(key);
  }

  /** Merges a state into the entry. Returns the write that an ack must wait for, if any. Only the entrance calls this. */
  merge(key: string, { seen, live }: KeyState<Version>, terms: Terms): number | undefined {
    const { strict, confirm = false, hasEarlyDates = false } = terms;
    const role = roleAfter(this.entryOf(key), terms.keptFor);
    const before = this.entryOf(key);
    const arriving = {
      seen: this.retention.redated(key, this.state(key), { seen, live }, hasEarlyDates, this.#second()),
      live,
    };
    const united = mergeDated<VersionMetadata>(this.state(key), arriving, this.retention.writersMax);
    // If the key has `writersMax` writers, its stored versions are checked too: an overwritten one may be dropped now ([REAP-9]).
    const whole = this.withoutReaped(key, united, united.seen.length < this.retention.writersMax ? live : united.live);
    const merged = this.retention.bounded(key, before, whole);
    // The arriving state may have writes that are too old for the entry to keep: an expired deletion, or writers beyond
    // the limit. They go straight to the reaped set, and the ack waits until that is on disk.
    const reaping = this.#reap(key, whole, strict);
    if (merged.seen.length === 0) return before ? this.#apply(key, undefined, [], strict) : reaping;
    if (before && merged === before && hasRole(before, role)) {
      // The entry is unchanged, but an earlier write of it may be under way. The disk could refuse that one and take
      // the reaped set, so the ack waits for a new write with both.
      if (reaping !== undefined) return this.#apply(key, before, [], strict);
      return this.#committing(key, strict) ?? (confirm ? this.#apply(key, before, [], strict) : undefined);
    }
    const serial = terms.serial ?? serialAfter(before, merged);
    const own = before === undefined ? compacted(merged) : withOwnVersions(before, merged);
    this.retention.merged(before?.seen ?? [], own.seen);
    return this.#apply(key, withSerial({ seen: own.seen, live: own.live, ...role }, serial), live, strict);
  }

  /** Removes the `suspects` that were replaced or deleted so long ago that only the reaped set knows it ([REAP-2]). */
  withoutReaped<T extends VersionMetadata>(key: string, state: KeyState<T>, suspects = state.live): KeyState<T> {
    const rest = this.reaped.applyTo(key, state, suspects, this.#second());
    if (rest !== state) this.#out.mark('reaped-version');
    return rest;
  }

  /**
   * Adds to the reaped set the writes that the key's entry is about to forget, in the same transaction that removes them from the
   * entry ([REAP-1]). Returns the write after which the disk has them, or undefined if it has them already.
   */
  #reap(key: string, state: KeyState, strict: boolean): number | undefined {
    const kept = this.retention.kept(key, state);
    const records = this.retention.recordsOf(key, state, kept);
    if (kept === state.seen && records.length === 0) return undefined;
    this.reaped.add(records);
    return this.reaped.save(strict) ?? (strict ? this.flush() : undefined);
  }

  /**
   * Writes the key's new entry. If the key's previous write is under way and carries the reaped set, this one carries the set too.
   * Otherwise the disk could refuse the first and take the second, and have forgotten writes in neither the entry nor the set ([REAP-1]).
   */
  #apply(key: string, after: Entry | undefined, incoming: readonly Version[], strict: boolean): number {
    const earlier = this.writes.uncommitted(key);
    if (earlier !== undefined && this.reaped.isCarriedBy(earlier)) this.reaped.save(strict);
    if (!this.#open) this.#settled.add(key);
    return this.writes.apply(key, after, incoming, strict);
  }

  /** The write after which the disk has the key's entry, durably if `strict` ([STO-10]). Undefined if the disk has it already. */
  #committing(key: string, strict: boolean): number | undefined {
    if (!strict || this.partitions.isDurable(this.place(key).partition)) return this.writes.uncommitted(key);
    return this.#apply(key, this.entryOf(key), [], true);
  }

  /** Makes all earlier writes survive a power cut ([STO-10]). Returns the write. */
  flush(): number {
    return this.partitions.strictly(this.#out.write({ kind: 'epoch', epoch: this.epoch }, true));
  }

  /** Other nodes have taken the key over. If this node holds its prefix, the key stays on its disk ([HOLD-5]). */
  drop(key: string, isHeld = false): void {
    const before = this.entryOf(key);
    if (before) this.#apply(key, isHeld ? { ...before, ...onlyHeld } : undefined, [], false);
  }

  /** Sets the absent owners for which the key is kept. With none, a hint or a local copy becomes a plain replica. */
  setHintFor(key: string, hintFor: readonly NodeId[]): void {
    const before = this.entryOf(key);
    if (before)
      this.#apply(key, withSerial({ seen: before.seen, live: before.live, hintFor }, before.serial), [], true);
  }

  setSerial(key: string, serial: number): void {
    const before = this.entryOf(key);
    if (before && before.serial !== serial) this.#apply(key, { ...before, serial }, [], true);
  }

  /** Removes the versions of the key that are in the reaped set ([REAP-2]). Returns whether there were any. */
  purge(key: string): boolean {
    const before = this.entryOf(key);
    const after = before && this.withoutReaped(key, before);
    if (!before || !after || after === before) return false;
    this.#apply(key, this.#withinWriterLimit(key, { ...before, ...after }), [], false);
    return true;
  }

  /** Forgets a key that was deleted long ago ([DEL-2]), and the writers that its entry need not keep. */
  forget(key: string): void {
    const before = this.entryOf(key);
    const seen = before && this.retention.kept(key, before);
    if (before === undefined || (seen?.length && seen === before.seen)) return;
    this.#reap(key, before, false);
    this.#apply(key, seen?.length ? { ...before, seen } : undefined, [], false);
    this.#out.mark('forgotten');
  }

  /** Corrects the dates of the key's entry. Returns the write, if any. */
  date(key: string, now: number, jump = noJump): number | undefined {
    const before = this.entryOf(key);
    const seen = this.retention.dated(this.state(key), now, jump);
    if (!before || seen === before.seen) return undefined;
    return this.#apply(key, this.#withinWriterLimit(key, { ...before, seen }), [], false);
  }

  /** New dates change which writers are the latest. Those beyond the limit move to the reaped set ([VER-5]). */
  #withinWriterLimit(key: string, entry: Entry): Entry {
    const seen = remembered(entry.seen, entry.live, this.retention.writersMax);
    if (seen !== entry.seen) this.#reap(key, entry, false);
    return { ...entry, seen };
  }

  /** The versions of the key whose values are in memory. */
  atHand(key: string): Version[] {
    return this.state(key).live.flatMap((version) => {
      const value = this.writes.value(key, version);
      return value ? [{ ...version, value }] : [];
    });
  }

  /** Storage has lost these values. Their dots are removed from the key's clock, so that repair brings the versions back from other replicas. */
  lost(key: string, dots: readonly Dot[]): void {
    const before = this.entryOf(key);
    if (before === undefined || this.writes.uncommitted(key) !== undefined) return;
    const live = before.live.filter(({ dot }) => !dots.some((lost) => sameDot(lost, dot)));
    const seen = without(before.seen, dots);
    // An entry without a version would say that the key was deleted, and remove the older values of other nodes ([REAP-9]).
    this.#rewrite(key, live.length > 0 || before.live.length === 0 ? { ...before, seen, live } : undefined);
    this.lastLoss = this.writes.uncommitted(key) ?? 0;
    this.losses.add(key, this.place(key).partition);
    this.#out.mark('value-lost');
    // A writer is never dropped from the clock while it has a live version. Without that version it may be due to go. It must go
    // now: the other owners would drop it from each state that they merge, and the entries would keep differing.
    this.forget(key);
  }

  /** Storage has lost some of this key, and memory has all of it: writes it again, whole. */
  restore(key: string): void {
    this.#rewrite(key, this.entryOf(key));
  }

  /** Writes the entry with the values at hand. The disk is taken to have the other values. */
  #rewrite(key: string, after: Entry | undefined): void {
    const siblings = this.atHand(key);
    if (this.writes.distrust(key, siblings)) this.#apply(key, after, siblings, true);
  }

  /** A write is on disk, or the disk has refused it. */
  ended(write: number, complete: boolean, now: number): void {
    this.isRefusing = !complete;
    this.reaped.ended(write, complete);
    this.partitions.ended(write, complete);
    if (complete) this.lastWritten = write;
    if (complete && this.summary)
      for (const change of this.changesOf(write)) this.summary.stored(this.place(change.key).partition, change);
    if (complete) this.writes.written(write);
    else for (const [key, believed] of this.writes.failed(write)) this.#refused(key, believed, now);
  }

  /** Other nodes may have what this disk has refused ([STO-12]). */
  #refused(key: string, believed: Entry, now: number): void {
    this.#refusals.add(key, believed.seen, now);
    if (!this.entryOf(key)) this.losses.add(key, this.place(key).partition, now + refusalMs);
  }

  /**
   * Whether other nodes may have a state of the key that this disk has refused. If none of them has it, this ends after
   * `refusalMs`, or once the disk takes writes again and this node has caught up with the other owners (`settled`).
   */
  lacksRefused(key: string, settled: boolean, now: number): boolean {
    return this.#refusals.isLacking(key, this.state(key).seen, settled && !this.isRefusing, now);
  }

  // Shortcuts to the parts

  get forest(): StoredPartitions['forest'] {
    return this.partitions.forest;
  }

  get hints(): KeyIndex['hints'] {
    return this.index.hints;
  }

  get heldOnly(): ReadonlySet<string> {
    return this.index.heldOnly;
  }

  get oversized(): KeyIndex['oversized'] {
    return this.index.oversized;
  }

  get size(): number {
    return this.summary?.size ?? this.index.size;
  }

  get isEmpty(): boolean {
    return this.index.isEmpty;
  }

  keys() {
    return this.index.keys();
  }

  names() {
    return this.index.names();
  }

  revision(partition: Partition) {
    return this.partitions.revision(partition);
  }

  isDurable(partition: Partition) {
    return this.partitions.isDurable(partition);
  }

  uncommitted(key: string) {
    return this.writes.uncommitted(key);
  }

  storedEntry(key: string) {
    return this.writes.storedEntry(key);
  }

  changesOf(write: number) {
    return this.writes.changesOf(write);
  }

  underWay() {
    return this.writes.underWay();
  }

  stalled() {
    return this.retention.stalled();
  }

  indexed(key: string): IndexedKey | undefined {
    const entry = this.entryOf(key);
    return entry && { entry, ...this.place(key) };
  }
}

/** A known version stays the same object. A new one is kept without its value. */
function withOwnVersions(before: Entry, merged: KeyState): KeyState {
  if (before.live === merged.live) return merged;
  const own = (version: VersionMetadata) =>
    versionAt(before.live, version.dot) === version ? version : metadataOf(version);
  return { seen: merged.seen, live: merged.live.map(own) };
}
