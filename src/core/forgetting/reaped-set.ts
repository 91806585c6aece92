/**
 * Keeps deleted and replaced values from coming back. To stay small, a key's metadata (its *entry*) forgets old deletions and
 * old writers. But a node that returns after weeks may still have such a write, or may be the only one that knows of its
 * deletion. So the *reaped set* keeps a fingerprint of each forgotten write ([REAP-1]). A record states one of three facts:
 *
 *   deleted       these writes of a writer were deleted                   ─► their versions go
 *   overwritten   they were replaced, in a key with too many writers      ─► they go only beside those later writers ([REAP-9])
 *   deletion      such a key was deleted, and kept writers from some date ─► earlier overwritten writes count as deleted ([REAP-10])
 *
 * The invariant: only a delete removes a key's last value, and no version goes because other nodes lack it. The set covers the
 * whole room, whoever owns the keys, and two sets join by union (forgetting/reaped-anti-entropy.ts).
 * A *sighting* is one element of a key's vector clock (`seen`): a writer, a date, and the *spans* of its counters. A
 * record has the same form, with a fingerprint of key and writer in place of the writer.
 * Scenarios: sim/scenarios/late-returns.test.ts, sim/scenarios/overwrites.test.ts.
 */

import { placeIn } from '../basics/sorted.ts';
import { digest } from '../basics/utf8.ts';
import type { Fate, Reaped } from '../dynamo/extensions/forgetting.ts';
import {
  covers,
  dateOf,
  includes,
  joinSeen,
  latestDate,
  type Seen,
  type Sighting,
  seenOf,
  UNDATED,
  withDate,
} from '../dynamo/version/seen.ts';
import { type Dotted, type KeyState, merge, versionAt } from '../dynamo/version/state.ts';
import { dateAfter, isOutnumbered, outnumberedBefore } from '../dynamo/version/writer-limit.ts';
import { renamedDot } from '../dynamo/version/writer-name.ts';
import { type Actor, compareDots, type Dot } from '../ids.ts';
import type { Limits } from '../limits.ts';
import { byAge, byFingerprint, type Period } from '../messages/periods.ts';
import type { Outbox } from '../step/outbox.ts';
import { REAPED_SHARDS, type ReapedShard } from '../storage.ts';
import { Shard } from './reaped-shard.ts';

type Where = 'memory' | 'disk';

/**
 * A fingerprint has 64 bits: a version matches one of 64,000 records by chance once in 10^14 times. The prefix `overwritten:` is unambiguous, since
 * no writer's name has a colon.
 */
export const fingerprintOf = (key: string, writer: Actor, fate: Fate = 'deleted'): string =>
  digest(`${fate === 'deleted' ? '' : 'overwritten:'}${writer} ${key}`);

const deletionOf = (key: string): string => digest(`deletion: ${key}`);

export const shardOf = (fingerprint: string): number => Number.parseInt(fingerprint.charAt(0), 16);

export class ReapedSet implements Reaped {
  readonly #out: Pick<Outbox, 'writeReaped'>;
  readonly #shards: readonly Shard[];
  readonly #writersMax: number;
  /** The shards that each disk write under way carries. */
  readonly #writes = new Map<number, readonly ReapedShard[]>();
  #oldestFirst: Seen | undefined;

  constructor(out: Pick<Outbox, 'writeReaped'>, { reapedMax, writersMax }: Pick<Limits, 'reapedMax' | 'writersMax'>) {
    this.#out = out;
    this.#shards = Array.from({ length: REAPED_SHARDS }, () => new Shard(Math.ceil(reapedMax / REAPED_SHARDS)));
    this.#writersMax = writersMax;
  }

  /** Storage was opened, for the first time or again. */
  open(found: readonly ReapedShard[]): void {
    this.#writes.clear();
    this.#oldestFirst = undefined;
    for (const [index, shard] of this.#shards.entries()) shard.open(found.find((stored) => stored.shard === index));
  }

  /** Parses all shards. Call it before work on all keys, which would otherwise search the stored text once for each key. */
  parse(): void {
    for (const shard of this.#shards) shard.parse();
  }

  get isEmpty(): boolean {
    return this.#shards.every(({ isEmpty }) => isEmpty);
  }

  get isSaved(): boolean {
    return this.#shards.every(({ isSaved }) => isSaved);
  }

  /** By shard. Equal digests mean equal records. */
  digests(): string[] {
    return this.#shards.map((shard) => shard.digest);
  }

  /** The digest of the whole set; '' if it is empty. */
  get digest(): string {
    return this.isEmpty ? '' : digest(this.digests().join());
  }

  /** Whether each shard with records has its digest among these. */
  matches(digests: readonly string[]): boolean {
    return this.#shards.every((shard, index) => shard.isEmpty || shard.digest === digests[index]);
  }

  /** Whether the other set has writes that this one lacks, and has room for. */
  wantsAnyOf(other: ReapedSet): boolean {
    return other.oldestFirst.some((record) => this.#shards[shardOf(record[0])]?.wants(record));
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
   * Returns the records that the set lacks for these forgotten writes of a key. They keep their dates, so that all nodes make the
   * same records. If a full shard would refuse a record as too old, the record gets the date `oldest`.
   */
  lacking(key: string, forgotten: Seen, oldest: number, fate: Fate = 'deleted'): Sighting[] {
    return forgotten.flatMap(([writer, at, spans]) =>
      this.#lacking([fingerprintOf(key, writer, fate), at, spans], oldest),
    );
  }

  /**
   * The `deletion` record of a deleted key, if the set lacks it. It stands for the writers that the entry has dropped, so its span runs from 1 to
   * the date from which the entry keeps writers: its *reach*. A later write that the entry lacks is one that the delete has not seen.
   * The record itself has the date of the delete, so that a full set keeps it as long as that of any other delete.
   * In a full set, a dropped writer's record may have any date up to `oldest` (`lacking`), so the deletion covers those dates too ([REAP-13]).
   */
  lackingDeletion(key: string, { seen, live }: KeyState, oldest: number): Sighting[] {
    if (live.length > 0) return [];
    const keptFrom = outnumberedBefore(seen, this.#writersMax);
    if (keptFrom < 1) return [];
    const deletedAt = latestDate(seen);
    const lastRedated = Math.min(oldest, deletedAt);
    const reach = keptFrom <= lastRedated && this.#shards.some(({ isFull }) => isFull) ? lastRedated + 1 : keptFrom;
    const record: Sighting = [deletionOf(key), deletedAt, [1, reach]];
    // A jump or another delete may have moved the date. That waits until the old date expires, or each delete of a busy key would rewrite a shard.
    const isOutdated = (this.#find(record[0], 'memory')?.[1] ?? deletedAt) < lastRedated;
    return isOutdated ? [record] : this.#lacking(record, oldest);
  }

  #lacking([fingerprint, at, spans]: Sighting, oldest: number): Sighting[] {
    const shard = this.#shards[shardOf(fingerprint)];
    const date = shard?.isTooOld([fingerprint, at, spans]) ? Math.max(at, oldest) : at;
    const record: Sighting = [fingerprint, date, spans];
    return shard?.wants(record) ? [record] : [];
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
   * Removes from the state those of the `suspects` that the set records as deleted, or as overwritten by versions that the state
   * has. Their dots go into `seen` with a new date, so that the entry does not forget them at once. The result thus also removes
   * these versions at nodes that lack the records. Returns the state itself if nothing is removed.
   */
  applyTo<T extends Dotted>(key: string, state: KeyState<T>, suspects: readonly Dotted[], now: number): KeyState<T> {
    if (this.isEmpty) return state;
    let result = state;
    for (const { dot } of suspects) {
      const obsolete = this.#obsolete(key, dot[0], result, 'memory');
      if (!covers(obsolete, dot)) continue;
      result = merge(result, { seen: withDate(obsolete, Math.max(now, dateAfter(state.seen))), live: [] });
    }
    return result;
  }

  /** The writes of these writers that the set makes obsolete, given this state of the key. Fingerprints do not tell a key's writers. */
  obsoleteOf(key: string, writers: readonly Actor[], state: KeyState<Dotted>): Seen {
    return writers.reduce<Seen>((all, writer) => joinSeen(all, this.#obsolete(key, writer, state, 'memory')), []);
  }

  /** The writes of these writers that the set on disk makes obsolete, given this state of the key. */
  storedBeside(key: string, state: KeyState, writers: Seen): Seen {
    return writers.flatMap(([writer, at]) => withDate(this.#obsolete(key, writer, state, 'disk'), at));
  }

  /** The writes that the set on disk has of these writers of the key, whatever their fate. */
  storedOf(key: string, writers: Seen): Seen {
    return writers.flatMap(([writer, at]) => withDate(this.#forgotten(key, writer, 'disk'), at));
  }

  /** Whether the set has all writes of the sighting: with this fate, or with any. */
  has(key: string, sighting: Sighting, fate?: Fate): boolean {
    const [writer] = sighting;
    return includes(fate ? this.#record(key, writer, fate, 'memory') : this.#forgotten(key, writer, 'memory'), [
      sighting,
    ]);
  }

  /** The record, if any, with its writer in place of the fingerprint. */
  #record(key: string, writer: Actor, fate: Fate, where: Where): Seen {
    const record = this.isEmpty ? undefined : this.#find(fingerprintOf(key, writer, fate), where);
    return record ? [[writer, record[1], record[2]]] : [];
  }

  #find(fingerprint: string, where: Where): Sighting | undefined {
    return this.#shards[shardOf(fingerprint)]?.find(fingerprint, where);
  }

  #forgotten(key: string, writer: Actor, where: Where): Seen {
    return joinSeen(this.#record(key, writer, 'deleted', where), this.#record(key, writer, 'overwritten', where));
  }

  /** The writer's forgotten writes whose versions must be dropped from this state of the key. */
  #obsolete(key: string, writer: Actor, { seen, live }: KeyState<Dotted>, where: Where): Seen {
    const deleted = this.#record(key, writer, 'deleted', where);
    const overwritten = this.#record(key, writer, 'overwritten', where);
    if (overwritten.length === 0) return deleted;
    const at = this.#dateOfOverwritten(key, writer, latestDate(overwritten), seen);
    const reach = this.#find(deletionOf(key), where)?.[2].at(-1);
    const isDeletedSince = reach !== undefined && at < reach;
    const hasNewer = isOutnumbered(at, seen, this.#writersMax) && live.some(({ dot }) => !covers(overwritten, dot));
    return isDeletedSince || hasNewer ? joinSeen(deleted, overwritten) : deleted;
  }

  /** A full shard may have given the record a later date than its writes have (`lacking`). The key's own clock still has theirs ([REAP-13]). */
  #dateOfOverwritten(key: string, writer: Actor, recorded: number, seen: Seen): number {
    const own = dateOf(seen, writer) ?? recorded;
    if (own === UNDATED || own >= recorded) return recorded;
    return this.#shards[shardOf(fingerprintOf(key, writer, 'overwritten'))]?.isFull ? own : recorded;
  }

  /**
   * Gives each restored write a new dot if the set records its old dot as obsolete and the key's entry (`stored`) has forgotten it ([REAP-5]). No get
   * could have shown the client that deletion, so it would have a receipt for a value that vanishes. All owners derive the same dot.
   */
  renamed<T extends Dotted>(key: string, copy: KeyState<T>, stored: KeyState): KeyState<T> {
    const isReaped = (dot: Dot): boolean => covers(this.#obsolete(key, dot[0], stored, 'memory'), dot);
    const isForgotten = ({ dot }: T): boolean => isReaped(dot) && !covers(stored.seen, dot);
    const isObsolete = (dot: Dot): boolean =>
      isReaped(dot) || (covers(stored.seen, dot) && versionAt(stored.live, dot) === undefined);
    const at = Math.max(0, latestDate(copy.seen));
    let result = copy;
    for (const version of copy.live.filter(isForgotten)) {
      // An earlier restore of the same copy may have been deleted, too. The set and the entry are finite, so this ends.
      let { dot } = version;
      while (isObsolete(dot)) dot = renamedDot(dot);
      const others = result.live.filter((other) => other !== version && compareDots(other.dot, dot) !== 0);
      const live = [...others, { ...version, dot }].sort((a, b) => compareDots(a.dot, b.dot));
      result = { seen: joinSeen(result.seen, seenOf([dot], at)), live };
    }
    return result;
  }

  /**
   * Adds the shards that the disk may lack to this step's disk write, even if an earlier write under way has them: the
   * disk may refuse that one. Returns the number of the write; undefined if the disk has the whole set.
   */
  save(strict: boolean): number | undefined {
    const unsaved = this.#shards.flatMap((each, shard) => (each.isSaved ? [] : [{ shard, records: each.records }]));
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
    for (const { shard, records } of carried) this.#shards[shard]?.saved(records);
  }
}
