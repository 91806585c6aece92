/**
 * The rules by which this node's entries change: merging, dropping, forgetting. The invariant:
 * a node has one state of a key, and never claims to have seen a write that it has not.
 */
import { type Dot, dotName, type NodeId, type Partition, sameDot } from '../ids.ts';
import { type Limits, limits } from '../limits.ts';
import type { Outbox } from '../outbox.ts';
import type { Entry, OpenedEntry } from '../storage.ts';
import { covers, includes, type Seen, type Sighting, UNDATED, without } from '../version/seen.ts';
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
import { KeyIndex } from './key-index.ts';
import { Losses } from './losses.ts';
import { ReapedSet } from './reaped-set.ts';

/** In ms. Longer than a holder pauses before it sends a refused state again. */
const refusalMs = 60_000;

/** Why a node has a key. */
type Role = Pick<Entry, 'hintFor' | 'heldOnly'>;

const onlyHeld: Role = { hintFor: [], heldOnly: true };

const hasRole = (entry: Entry, { hintFor, heldOnly }: Role): boolean =>
  entry.heldOnly ? heldOnly === true : entry.hintFor === hintFor;

/** How a state is merged. The entrance derives this from the state's origin. */
export interface Terms {
  /**
   * The absent owners of a hint, or none for a plain copy, which ends a hint. With `hold`, the node owes the state to no
   * owner, but a hint or a plain copy stays one until it is handed over.
   */
  readonly keptFor: readonly NodeId[] | 'hold';
  /** The state must survive a power cut, even if a relaxed write has stored it already ([STO-10]). */
  readonly strict: boolean;
  /** The sender may drop its copy, so the disk must confirm the state, not memory. */
  readonly confirm?: boolean;
  /** The sender has not heard yet how long the room has run ([DEL-11]). */
  readonly hasEarlyDates?: boolean;
  /** Set if the key is unsynced ([SYNC-2]). */
  readonly serial?: number | undefined;
}

const withSerial = (entry: Entry, serial: number | undefined): Entry => (serial ? { ...entry, serial } : entry);

export class Replica extends KeyIndex {
  readonly losses = new Losses();
  readonly reaped: ReapedSet;
  /** Whether the disk has refused the last write. */
  isRefusing = false;
  /** The last write that the disk has taken. */
  lastWritten = 0;
  /** The last write that notes a lost value. */
  lastLoss = 0;
  /** By key, writes that the disk has refused lately ([STO-12]), the oldest first: other nodes may have it. */
  readonly refused = new Map<string, { readonly seen: Seen; readonly at: number }>();
  /** Writes that were made or replaced before this second are forgotten ([DEL-2]). */
  oldest = Number.NEGATIVE_INFINITY;
  /** How many writers an entry has at present ([VER-5], [VER-27]). */
  writersMax: number;
  readonly #second: () => number;
  /** The sightings merged since the node started, or stood still for long. The absence before that has not aged them ([DEL-2]). */
  #heard = new WeakSet<Sighting>();
  #open = false;
  /** Counts the openings of the storage. */
  epoch = 0;

  /** `second`: how long the room has run, in seconds. */
  constructor(out: Outbox, limits: Limits, second: () => number = () => 0) {
    super(out, limits);
    this.#second = second;
    this.writersMax = limits.writersMax;
    this.reaped = new ReapedSet(out, limits.reapedMax);
  }

  /** Storage was opened: writes on their way to the old one are void. The entries of the new one follow, see entry-loader.ts. */
  open(epoch: number, partitions: number): void {
    this.#open = false;
    this.epoch = epoch;
    this.empty(partitions);
    this.losses.clear();
    this.refused.clear();
  }

  /** Adds an entry of the storage that was opened, and returns it as it is kept. Only the entrance calls this. */
  override load(key: string, { preloaded, ...entry }: OpenedEntry): Entry {
    super.load(key, Object.assign(entry, compacted(entry)));
    for (const { dot, size } of entry.live) {
      const value = preloaded?.get(dotName(dot));
      if (value?.length === size) this.cache(key, dot, value);
    }
    return entry;
  }

  /** All entries are loaded. */
  complete(): void {
    this.#open = true;
  }

  get isOpen(): boolean {
    return this.#open;
  }

  /** The partitions of keys that the forest does not have: hints, and keys on their way to the disk. */
  partitionsOutsideTrees(): ReadonlySet<Partition> {
    const underWay = [...this.underWay()].filter((key) => !this.heldOnly.has(key));
    return new Set([...this.hints.partitions(), ...underWay.map((key) => this.place(key).partition)]);
  }

  repartition(partitions: number): void {
    if (this.divide(partitions)) this.losses.repartition((key) => this.place(key).partition);
  }

  state(key: string): KeyState {
    return this.entryOf(key) ?? nothing;
  }

  /** The entry, if this node has it as an owner or owes it to one ([HOLD-4]). */
  ringEntry(key: string): Entry | undefined {
    return this.heldOnly.has(key) ? undefined : this.entryOf(key);
  }

  #roleAfter(key: string, keptFor: Terms['keptFor']): Role {
    const owed = this.ringEntry(key);
    if (keptFor !== 'hold') return { hintFor: hintForAfter(owed, keptFor) };
    return owed ? { hintFor: owed.hintFor } : onlyHeld;
  }

  /** Merges a state into the entry. Returns the write that an ack must wait for, if any. Only the entrance calls this. */
  merge(key: string, { seen, live }: KeyState<Version>, terms: Terms): number | undefined {
    const { strict, confirm = false, hasEarlyDates = false } = terms;
    const role = this.#roleAfter(key, terms.keptFor);
    const before = this.entryOf(key);
    const arriving = { seen: this.#redated(key, { seen, live }, hasEarlyDates), live };
    const united = mergeDated<VersionMetadata>(this.state(key), arriving, this.writersMax);
    const whole = this.withoutReaped(key, united, live);
    const merged = this.#bounded(before, whole);
    // A state that comes late may be forgotten at once. The sender then waits until the reaped set has it on disk.
    const reaping = this.#reap(key, whole, strict);
    if (merged.seen.length === 0) return before ? this.apply(key, undefined, [], strict) : reaping;
    if (before && merged === before && hasRole(before, role)) {
      // The disk may take the reaped set and refuse the entry's earlier write. So the sender waits for a write with both.
      if (reaping !== undefined) return this.apply(key, before, [], strict);
      return this.committing(key, strict) ?? (confirm ? this.apply(key, before, [], strict) : undefined);
    }
    const serial = terms.serial ?? before?.serial;
    const own = before === undefined ? compacted(merged) : withOwnVersions(before, merged);
    const known = new Set(before?.seen);
    for (const sighting of own.seen) if (!known.has(sighting)) this.#heard.add(sighting);
    return this.apply(key, withSerial({ seen: own.seen, live: own.live, ...role }, serial), live, strict);
  }

  /**
   * The sightings of an arriving state. News with an early date may be a moment old, and are dated now ([DEL-11]). A date is early
   * if its sender is behind, or if it has had its time: a node that is in step would have forgotten it.
   */
  #redated(key: string, { seen, live }: KeyState, hasEarlyDates: boolean): Seen {
    const { oldest } = this;
    if (!hasEarlyDates && remembered(seen, live, oldest, seen.length) === seen) return seen;
    const own = this.state(key);
    const replaced = own.live.filter(({ dot }) => covers(seen, dot) && !versionAt(live, dot));
    return seen.map((sighting) => {
      const [writer, at, spans] = sighting;
      if (!hasEarlyDates && at >= oldest) return sighting;
      const isNews = this.isUnknown(key, sighting) || replaced.some(({ dot }) => dot[0] === writer);
      return isNews ? [writer, Math.max(at, Math.floor(this.#second())), spans] : sighting;
    });
  }

  /** Whether neither the key's entry nor the reaped set has all these writes. */
  isUnknown(key: string, sighting: Sighting): boolean {
    if (includes(this.state(key).seen, [sighting])) return false;
    return this.reaped.isEmpty || this.reaped.lacking(key, [sighting], this.oldest).length > 0;
  }

  /** The node has stood still for long. If the room has run on meanwhile, all sightings have aged. */
  stalled(): void {
    this.#heard = new WeakSet();
  }

  /** Removes the `suspects` that were replaced or deleted so long ago that only the reaped set knows it ([REAP-2]). */
  withoutReaped<T extends VersionMetadata>(key: string, state: KeyState<T>, suspects = state.live): KeyState<T> {
    const rest = this.reaped.applyTo(key, state, suspects, Math.floor(this.#second()));
    if (rest !== state) this.out.mark('reaped-version');
    return rest;
  }

  /** The sightings of a state that have had their time ([DEL-2]), or that too many writers have followed ([VER-5]). */
  expired({ seen, live }: KeyState): Seen {
    const left = remembered(seen, live, this.oldest, this.writersMax);
    if (left === seen) return [];
    const staying = new Set(left);
    return seen.filter((sighting) => !staying.has(sighting));
  }

  /**
   * Moves the expired sightings of a state into the reaped set, in the same transaction that takes them from the entry ([REAP-1]).
   * Returns the write after which the disk has them; undefined if it has.
   */
  #reap(key: string, state: KeyState, strict: boolean): number | undefined {
    const expired = this.expired(state);
    if (expired.length === 0) return undefined;
    this.reaped.add(this.reaped.lacking(key, expired, Math.floor(this.oldest)));
    return this.reaped.save(strict) ?? (strict ? this.flush() : undefined);
  }

  /** The disk may refuse the write that reaps some of a key, and take the key's next one. So both carry the reaped set ([REAP-1]). */
  protected override apply(
    key: string,
    after: Entry | undefined,
    incoming: readonly Version[],
    strict: boolean,
  ): number {
    const earlier = this.uncommitted(key);
    if (earlier !== undefined && this.reaped.isCarriedBy(earlier)) this.reaped.save(strict);
    return super.apply(key, after, incoming, strict);
  }

  /**
   * Drops dots that have had their time, so that a peer that has not forgotten
   * them yet does not bring them back. Returns `before` itself if nothing changes.
   */
  #bounded(before: Entry | undefined, merged: KeyState): KeyState {
    const seen = remembered(merged.seen, merged.live, this.oldest, this.writersMax);
    if (seen === merged.seen) return merged;
    const isSame =
      before?.live === merged.live &&
      seen.length === before.seen.length &&
      seen.every((s, at) => s === before.seen[at]);
    return isSame ? before : { seen, live: merged.live };
  }

  /** The write after which the disk has the key's entry, durably if `strict` ([STO-10]). Undefined if it has. */
  committing(key: string, strict: boolean): number | undefined {
    const held = this.held(key);
    if (held === undefined || !strict || this.isDurable(held.partition)) return this.uncommitted(key);
    return this.apply(key, held.entry, [], true);
  }

  /** Makes all earlier writes survive a power cut ([STO-10]). Returns the write. */
  flush(): number {
    return this.strictly(this.out.write({ kind: 'epoch', epoch: this.epoch }, true));
  }

  /** Other nodes have taken the key over. If this node holds its prefix, the key stays on its disk ([HOLD-5]). */
  drop(key: string, isHeld = false): void {
    const before = this.entryOf(key);
    if (before) this.apply(key, isHeld ? { ...before, ...onlyHeld } : undefined, [], false);
  }

  /** A hint or a held key becomes a plain copy, or a hint loses some of its owners. */
  setHintFor(key: string, hintFor: readonly NodeId[]): void {
    const before = this.entryOf(key);
    if (before) this.apply(key, withSerial({ seen: before.seen, live: before.live, hintFor }, before.serial), [], true);
  }

  setSerial(key: string, serial: number): void {
    const before = this.entryOf(key);
    if (before && before.serial !== serial) this.apply(key, { ...before, serial }, [], true);
  }

  /** Removes the versions of the key that are in the reaped set ([REAP-2]). Returns whether there were any. */
  purge(key: string): boolean {
    const before = this.entryOf(key);
    const after = before && this.withoutReaped(key, before);
    if (!before || !after || after === before) return false;
    this.apply(key, this.#withinWriterLimit(key, { ...before, ...after }), [], false);
    return true;
  }

  /** Forgets the dots of the key that have had their time ([DEL-2]), and the key with the last of them. */
  forget(key: string): void {
    const before = this.entryOf(key);
    const seen = before && remembered(before.seen, before.live, this.oldest, this.writersMax);
    if (before === undefined || (seen?.length && seen === before.seen)) return;
    this.#reap(key, before, false);
    this.apply(key, seen?.length ? { ...before, seen } : undefined, [], false);
    this.out.mark('forgotten');
  }

  /**
   * Corrects the seconds at which writes were seen. Undated ones become `now`. After a long jump, so do those after `from` and those
   * in `#heard`. All others move by `by`.
   */
  date(key: string, now: number, { from, by } = { from: Number.POSITIVE_INFINITY, by: 0 }): number | undefined {
    const before = this.entryOf(key);
    const dated = (sighting: Sighting): Sighting => {
      const [actor, at, spans] = sighting;
      const isHeard = this.#heard.has(sighting);
      const isLater = at === UNDATED || at > from || (isHeard && Number.isFinite(from));
      const date = Math.max(at, isLater ? now : Math.min(at + by, now));
      if (date === at) return sighting;
      const moved: Sighting = [actor, date, spans];
      if (isHeard) this.#heard.add(moved);
      return moved;
    };
    const seen = before?.seen.map(dated);
    if (!before || !seen?.some(([, at], place) => at !== before.seen[place]?.[1])) return undefined;
    return this.apply(key, this.#withinWriterLimit(key, { ...before, seen }), [], false);
  }

  /** Later dates of some writers may leave others outnumbered ([VER-5]). */
  #withinWriterLimit(key: string, entry: Entry): Entry {
    const seen = remembered(entry.seen, entry.live, Number.NEGATIVE_INFINITY, this.writersMax);
    if (seen !== entry.seen) this.#reap(key, entry, false);
    return { ...entry, seen };
  }

  /** The versions of the key whose values are in memory. */
  atHand(key: string): Version[] {
    return this.state(key).live.flatMap((version) => {
      const value = this.value(key, version);
      return value ? [{ ...version, value }] : [];
    });
  }

  /** Storage has lost these values: they count as not seen, so that the other replicas bring them back. */
  lost(key: string, dots: readonly Dot[]): void {
    const before = this.entryOf(key);
    if (before === undefined || this.uncommitted(key) !== undefined) return;
    const siblings = this.atHand(key);
    const live = before.live.filter(({ dot }) => !dots.some((lost) => sameDot(lost, dot)));
    const seen = without(before.seen, dots);
    this.rewrite(key, seen.length > 0 ? { ...before, seen, live } : undefined, siblings);
    this.lastLoss = this.uncommitted(key) ?? 0;
    this.losses.add(key, this.place(key).partition);
    this.out.mark('value-lost');
    // The version may have been all that kept its writer from expiring. The other owners would not take that writer back.
    this.forget(key);
  }

  /** Storage has lost some of this key, and memory has all of it: writes it again, whole. */
  restore(key: string): void {
    this.rewrite(key, this.entryOf(key), this.atHand(key));
  }

  /** A write is on disk, or the disk has refused it. */
  ended(write: number, complete: boolean, now: number): void {
    this.isRefusing = !complete;
    this.reaped.ended(write, complete);
    if (complete) this.lastWritten = write;
    if (complete) this.written(write);
    else for (const [key, believed] of this.failed(write)) this.#refused(key, believed, now);
  }

  /** Other nodes may have what this disk has refused ([STO-12]). */
  #refused(key: string, believed: Entry, now: number): void {
    this.refused.delete(key);
    this.refused.set(key, { seen: believed.seen, at: now });
    for (const [oldest, { at }] of this.refused) {
      if (now - at < refusalMs) break;
      this.refused.delete(oldest);
    }
    if (!this.entryOf(key)) this.losses.add(key, this.place(key).partition, now + refusalMs);
  }

  /**
   * Whether other nodes may have a state of the key that this disk has refused. If none of them has it,
   * this ends when the disk takes writes again and the others were heard (`settled`), or after `refusalMs`.
   */
  lacksRefused(key: string, settled: boolean, now: number): boolean {
    const refused = this.refused.get(key);
    if (refused === undefined) return false;
    const isOver = now - refused.at >= refusalMs || (settled && !this.isRefusing);
    if (!isOver && !includes(this.state(key).seen, refused.seen)) return true;
    this.refused.delete(key);
    return false;
  }
}

/** A known version stays the same object. A new one is kept without its value. */
function withOwnVersions(before: Entry, merged: KeyState): KeyState {
  if (before.live === merged.live) return merged;
  const own = (version: VersionMetadata) =>
    versionAt(before.live, version.dot) === version ? version : metadataOf(version);
  return { seen: merged.seen, live: merged.live.map(own) };
}

/** Bytes that a version takes in a message beside its value, at most. */
const metadataBytes = 64;

export const bytesOf = (versions: readonly VersionMetadata[]): number =>
  versions.reduce((sum, { size }) => sum + size + metadataBytes, 0);

/** Splits the versions into parts that fit into one message each. A part has at least one version; if there are none, one part is empty. */
export function partsOf<T extends VersionMetadata>(versions: readonly T[], most: number): T[][] {
  let part: T[] = [];
  let bytes = 0;
  const parts = [part];
  for (const version of versions) {
    const more = bytesOf([version]);
    if (part.length > 0 && bytes + more > most) {
      part = [];
      bytes = 0;
      parts.push(part);
    }
    part.push(version);
    bytes += more;
  }
  return parts;
}

/**
 * A plain copy stays plain, and makes a hint plain. Hints add up. A hint for more nodes than
 * a key can have owners becomes a plain copy. Returns the same array if nothing changes.
 */
export function hintForAfter(before: Entry | undefined, hintFor: readonly NodeId[]): readonly NodeId[] {
  const known = before?.hintFor ?? hintFor;
  if (known.length === 0) return known;
  if (hintFor.length === 0) return [];
  const all = hintFor.every((owner) => known.includes(owner)) ? known : [...new Set([...known, ...hintFor])];
  return all.length > limits.copiesMax ? [] : all;
}
