/**
 * One shard of the *reaped set*, the fingerprints of old deleted and replaced writes that keep those from coming back (reaped-set.ts).
 * The set is split so that a change rewrites only its shards. A shard tracks which of its records are on disk, and bounds their number.
 * The keeper often starts for a single edit. So it leaves its shards *unparsed*, and looks single records up in the stored text
 * ([REAP-12]).
 * The invariant: a full shard keeps its newest records, the same ones at all nodes ([REAP-4]).
 */

import { digestOf, includes, joinSeen, type Seen, type Sighting, sightingOf } from '../dynamo/version/seen.ts';
import { byAge } from '../messages/periods.ts';
import type { ReapedShard } from '../storage.ts';

/** The storage parses and checks `records` only when they are read. */
export interface UnparsedShard extends ReapedShard {
  readonly digest: string;
  find(fingerprint: string): Sighting | undefined;
}

export const isUnparsed = (shard: unknown): shard is UnparsedShard => typeof Object(shard).find === 'function';

export class Shard {
  /** The records, sorted by fingerprint. They have the type of a vector clock, with a fingerprint in place of each writer. */
  #records: Seen = [];
  /** The records that the disk has. */
  #stored: Seen = this.#records;
  /** Until the shard is parsed, this takes the place of `#records` and `#stored`. */
  #unparsed: UnparsedShard | undefined;
  /** The record that leaves a full shard next. It is computed when it is first needed. */
  #oldest: Sighting | undefined;
  #digest: string | undefined;
  readonly #most: number;

  constructor(most: number) {
    this.#most = most;
  }

  /** If the storage is opened again, the records in memory remain true, and are unsaved if the disk lacks them. */
  open(found: ReapedShard | undefined): void {
    if (this.isEmpty && isUnparsed(found)) {
      this.#unparsed = found;
      return;
    }
    const records = found?.records ?? [];
    this.join(records);
    this.#stored = joinSeen(records, this.records) === records ? this.records : records;
  }

  parse(): void {
    const records = this.#unparsed?.records;
    if (records === undefined) return;
    this.#unparsed = undefined;
    this.#digest = undefined;
    this.#records = records;
    this.#stored = records;
  }

  get records(): Seen {
    this.parse();
    return this.#records;
  }

  get isEmpty(): boolean {
    return this.#unparsed === undefined && this.#records.length === 0;
  }

  get isFull(): boolean {
    return this.records.length >= this.#most;
  }

  get isSaved(): boolean {
    return this.#records === this.#stored;
  }

  saved(records: Seen): void {
    this.#stored = records;
  }

  get digest(): string {
    if (this.#unparsed) return this.#unparsed.digest;
    this.#digest ??= digestOf(this.#records);
    return this.#digest;
  }

  find(fingerprint: string, where: 'memory' | 'disk'): Sighting | undefined {
    if (this.#unparsed) return this.#unparsed.find(fingerprint);
    return sightingOf(where === 'disk' ? this.#stored : this.#records, fingerprint);
  }

  /** Whether the shard lacks some writes of the record, and has room for it. */
  wants(record: Sighting): boolean {
    return !includes(this.records, [record]) && !this.isTooOld(record);
  }

  isTooOld(record: Sighting): boolean {
    if (!this.isFull) return false;
    this.#oldest ??= this.records.reduce((oldest, each) => (byAge(each, oldest) < 0 ? each : oldest));
    return byAge(record, this.#oldest) < 0;
  }

  /** Adds the records, and drops the oldest if the shard overflows. Returns whether anything was added. */
  join(records: Seen): boolean {
    if (records.length === 0) return false;
    const fitting = this.records.length < this.#most ? records : records.filter((record) => !this.isTooOld(record));
    // An empty shard, as at an opening, keeps the given array itself, so that `open` can tell by identity that the disk has these records.
    const joined = this.records.length === 0 ? fitting : joinSeen(this.records, fitting);
    if (fitting.length === 0 || joined === this.records) return false;
    const oldest = joined.length <= this.#most ? undefined : joined.toSorted(byAge).at(-this.#most);
    this.#records = oldest ? joined.filter((record) => byAge(record, oldest) >= 0) : joined;
    this.#oldest = oldest;
    this.#digest = undefined;
    return true;
  }
}
