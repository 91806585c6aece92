/**
 * The reaped set ([REAP-1]): fingerprints of the replaced and deleted writes that the entries have forgotten. A node that returns
 * after weeks may still have such a write, or may be the only one that knows of its replacement.
 *
 * The invariant: the set has only writes that were replaced or deleted. So a version is dropped on proof alone, and never because
 * other nodes lack it. The set covers the whole room, whoever owns the keys, and two sets join by union (repair/reaped-sync.ts).
 * Scenarios: sim/scenarios/late-returns.test.ts.
 */
import type { Actor, Dot } from '../ids.ts';
import type { Outbox } from '../outbox.ts';
import { placeIn } from '../sorted.ts';
import { REAPED_SHARDS, type ReapedShard } from '../storage.ts';
import { digest } from '../utf8.ts';
import { byAge, byFingerprint, type Period } from '../version/periods.ts';
import { covers, digestOf, includes, joinSeen, type Seen, type Sighting, seenOf, spansOf } from '../version/seen.ts';
import { type Dotted, type KeyState, merge, versionAt } from '../version/state.ts';
import { dateAfter } from '../version/writer-limit.ts';
import { renamedDot } from '../version/writer-name.ts';

/** 64 bits: a version matches one of 64,000 records by chance once in 10^14 times. */
export const fingerprintOf = (key: string, writer: Actor): string => digest(`${writer} ${key}`);

export const shardOf = (fingerprint: string): number => Number.parseInt(fingerprint.charAt(0), 16);

class Shard {
  /** Sightings with a fingerprint in place of the writer. Their dates only put them in order. */
  records: Seen = [];
  /** The records that the disk has. */
  stored: Seen = this.records;
  /** The record that leaves a full shard next, once it was needed. */
  #oldest: Sighting | undefined;
  #digest: string | undefined;
  readonly #most: number;

  constructor(most: number) {
    this.#most = most;
  }

  get digest(): string {
    this.#digest ??= digestOf(this.records);
    return this.#digest;
  }

  /** Whether the shard lacks some writes of the record, and has room for it. */
  wants(record: Sighting): boolean {
    return !includes(this.records, [record]) && !this.isTooOld(record);
  }

  isTooOld(record: Sighting): boolean {
    if (this.records.length < this.#most) return false;
    this.#oldest ??= this.records.reduce((oldest, each) => (byAge(each, oldest) < 0 ? each : oldest));
    return byAge(record, this.#oldest) < 0;
  }

  /** Returns whether there was news. */
  join(records: Seen): boolean {
    const fitting = this.records.length < this.#most ? records : records.filter((record) => !this.isTooOld(record));
    // An opening takes the stored records as they are.
    const joined = this.records.length === 0 ? fitting : joinSeen(this.records, fitting);
    if (fitting.length === 0 || joined === this.records) return false;
    const oldest = joined.length <= this.#most ? undefined : joined.toSorted(byAge).at(-this.#most);
    this.records = oldest ? joined.filter((record) => byAge(record, oldest) >= 0) : joined;
    this.#oldest = oldest;
    this.#digest = undefined;
    return true;
  }
}

export class ReapedSet {
  readonly #out: Pick<Outbox, 'writeReaped'>;
  readonly #shards: readonly Shard[];
  /** The shards that each write under way carries. */
  readonly #writes = new Map<number, readonly ReapedShard[]>();
  #oldestFirst: Seen | undefined;

  /** `most`: the number of records above which the oldest ones go. */
  constructor(out: Pick<Outbox, 'writeReaped'>, most: number) {
    this.#out = out;
    this.#shards = Array.from({ length: REAPED_SHARDS }, () => new Shard(Math.ceil(most / REAPED_SHARDS)));
  }

  /** Storage was opened. If it is opened again, the records in memory remain true, and are written where the disk lacks them. */
  open(found: readonly ReapedShard[]): void {
    this.#writes.clear();
    this.#oldestFirst = undefined;
    for (const [index, shard] of this.#shards.entries()) {
      const records = found.find((stored) => stored.shard === index)?.records ?? [];
      shard.join(records);
      shard.stored = joinSeen(records, shard.records) === records ? shard.records : records;
    }
  }

  get isEmpty(): boolean {
    return this.#shards.every(({ records }) => records.length === 0);
  }

  /** By shard. Equal digests mean equal records. */
  digests(): string[] {
    return this.#shards.map((shard) => shard.digest);
  }

  /** Of the whole set; '' if it is empty. */
  get digest(): string {
    return this.isEmpty ? '' : digest(this.digests().join());
  }

  recordsOf(shard: number): Seen {
    return this.#shards[shard]?.records ?? [];
  }

  get oldestFirst(): Seen {
    this.#oldestFirst ??= this.#shards.flatMap(({ records }) => records).sort(byAge);
    return this.#oldestFirst;
  }

  recordsIn([first, last]: Period): Seen {
    const records = this.oldestFirst;
    return records.slice(
      placeIn(records, (record) => byAge(record, first) < 0),
      placeIn(records, (record) => byAge(record, last) <= 0),
    );
  }

  /**
   * The records that the set lacks of these sightings of a key. They keep their dates, so that all nodes make the same records.
   * If a full shard would refuse one for its age, it is dated `oldest`.
   */
  lacking(key: string, forgotten: Seen, oldest: number): Sighting[] {
    return forgotten.flatMap(([writer, at, spans]) => {
      const fingerprint = fingerprintOf(key, writer);
      const shard = this.#shards[shardOf(fingerprint)];
      const date = shard?.isTooOld([fingerprint, at, spans]) ? Math.max(at, oldest) : at;
      const record: Sighting = [fingerprint, date, spans];
      return shard?.wants(record) ? [record] : [];
    });
  }

  /** Adds records, in any order, to the set in memory. Returns whether there was news. */
  add(records: readonly Sighting[]): boolean {
    const unique = new Map(records.map((record) => [record[0], record]));
    const sorted = [...unique.values()].sort(byFingerprint);
    const changed = this.#shards.filter((shard, index) =>
      shard.join(sorted.filter((record) => shardOf(record[0]) === index)),
    );
    if (changed.length > 0) this.#oldestFirst = undefined;
    return changed.length > 0;
  }

  /**
   * The state without those of the `suspects` that are in the set. Their writers are in `seen` again, as the newest. So the state
   * also removes these versions at nodes that do not have the set. Returns the state itself if no suspect is in the set.
   */
  applyTo<T extends Dotted>(key: string, state: KeyState<T>, suspects: readonly Dotted[], now: number): KeyState<T> {
    if (this.isEmpty) return state;
    let result = state;
    for (const { dot } of suspects) {
      if (!this.#has(key, dot)) continue;
      const fingerprint = fingerprintOf(key, dot[0]);
      const spans = spansOf(this.recordsOf(shardOf(fingerprint)), fingerprint);
      result = merge(result, { seen: [[dot[0], Math.max(now, dateAfter(state.seen)), spans]], live: [] });
    }
    return result;
  }

  /** The writes that the set on disk has of these writers of the key. */
  storedOf(key: string, writers: Seen): Seen {
    if (this.isEmpty) return [];
    return writers.flatMap(([writer, at]): Sighting[] => {
      const fingerprint = fingerprintOf(key, writer);
      const spans = spansOf(this.#shards[shardOf(fingerprint)]?.stored ?? [], fingerprint);
      return spans.length > 0 ? [[writer, at, spans]] : [];
    });
  }

  #has(key: string, [writer, seq]: Dot): boolean {
    const fingerprint = fingerprintOf(key, writer);
    return covers(this.recordsOf(shardOf(fingerprint)), [fingerprint, seq]);
  }

  /**
   * A client's copy of a write that only this set knows becomes a new write ([REAP-5]). The client could not read that the write
   * was deleted, so its receipt would be for a value that vanishes. All owners derive the same name. `stored`: the key's entry.
   */
  renamed<T extends Dotted>(key: string, copy: KeyState<T>, stored: KeyState): KeyState<T> {
    const [version] = copy.live;
    if (version === undefined || !this.#has(key, version.dot) || covers(stored.seen, version.dot)) return copy;
    const isObsolete = (dot: Dot): boolean =>
      this.#has(key, dot) || (covers(stored.seen, dot) && versionAt(stored.live, dot) === undefined);
    // An earlier import of the same copy may have been deleted, too. The set and the entry are finite, so this ends.
    let { dot } = version;
    while (isObsolete(dot)) dot = renamedDot(dot);
    const at = copy.seen.reduce((latest, [, second]) => Math.max(latest, second), 0);
    return { seen: joinSeen(copy.seen, seenOf([dot], at)), live: [{ ...version, dot }] };
  }

  /**
   * Adds the shards that the disk may lack to this step's batch, even if an earlier write under way has them: the disk may refuse
   * that one. Returns the write; undefined if the disk has the whole set.
   */
  save(strict: boolean): number | undefined {
    const unsaved = this.#shards.flatMap(({ records, stored }, shard) =>
      records === stored ? [] : [{ shard, records }],
    );
    if (unsaved.length === 0) return undefined;
    const write = this.#out.writeReaped(unsaved, strict);
    this.#writes.set(write, unsaved);
    return write;
  }

  /** Whether this write is under way, and carries shards. */
  isCarriedBy(write: number): boolean {
    return this.#writes.has(write);
  }

  /** A write is on disk, or the disk has refused it. */
  ended(write: number, complete: boolean): void {
    const carried = this.#writes.get(write) ?? [];
    this.#writes.delete(write);
    if (!complete) return;
    for (const { shard: index, records } of carried) {
      const shard = this.#shards[index];
      if (shard) shard.stored = records;
    }
  }
}
