/**
 * Garbage collection of deleted keys, whose metadata would otherwise pile up for ever. The entry of a deleted key stays for
 * `reapMemory`, in whole days of the *room's time* (how long the room has run) ([DEL-2]). A daily pass then removes it, and
 * leaves only fingerprints in the *reaped set*, which keep the old values from coming back ([REAP-1]). If the room's time
 * jumps, this file first corrects the dates of the entries.
 *
 * The invariant: a node takes part in anti-entropy only after it has forgotten all that has expired, and takes none of that back from peers.
 * Scenarios: sim/scenarios/forgetting.test.ts, sim/scenarios/old-rooms.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { EntryLoader } from '../dynamo/replica/entry-loader.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import { type Jump, noJump } from '../dynamo/replica/retention.ts';
import type { Sighting } from '../dynamo/version/seen.ts';
import type { RoomSummary } from '../notes/keeper-note.ts';
import type { SlicedWork } from '../step/slices.ts';
import type { ReapedSet } from './reaped-set.ts';

type Env = Needs<'slices' | 'clocks'>;

/** The most records that one step adds to the reaped set ([OVR-5]). Each addition goes through the whole set. */
const RECORDS_AT_ONCE = 2000;

export class Forgetting {
  readonly #env: Env;
  readonly #replica: Replica<ReapedSet>;
  readonly #loader: Pick<EntryLoader, 'loadAll'>;
  readonly #changed: (key: string) => void;
  /**
   * The cutoff, in seconds of the room's time: keys deleted before it are forgotten, or about to be. It moves each day, and with
   * `reapMemory` ([CFG-1]). Undefined if all entries need another pass.
   */
  #oldest: number | undefined;
  /**
   * The earliest date that can expire among the entries that are not loaded. It comes from the *summary*, which the keeper saves so that it
   * can start without loading its entries.
   */
  #nextOnDisk = Number.NEGATIVE_INFINITY;
  /** Whether the room's time was up to date when the entries on disk were stored. Otherwise their dates may be too early. */
  #trustsDatesOnDisk = false;
  /**
   * The jumps for which the dates have yet to be corrected. The room's time jumps when this node learns that the room
   * has run for longer than it knew: see `jumped`.
   */
  #jump = noJump;
  /** The last jump for which the dates were corrected, and the disk write that stores them. If that write fails, `clear` repeats the correction. */
  #dated: { readonly from: number; readonly by: number; readonly write: number } | undefined;

  /** `changed`: tells the watchers of a key that it has lost a version. */
  constructor(
    env: Env,
    replica: Replica<ReapedSet>,
    loader: Pick<EntryLoader, 'loadAll'>,
    changed: (key: string) => void,
  ) {
    this.#loader = loader;
    this.#env = env;
    this.#replica = replica;
    this.#changed = changed;
  }

  /** A disk that has refused writes takes one again. It may have undone the forgetting, so the pass begins anew. */
  writeEnded(_write: number, complete: boolean): void {
    if (complete && this.#replica.isRefusing) this.clear();
  }

  /** The cutoff that has been applied to all entries. Undefined if any of them may need another pass. */
  get finishedUpTo(): number | undefined {
    const { slices } = this.#env;
    const isBusy = slices.isUnderWay('forget') || slices.isUnderWay('purge');
    return isBusy ? undefined : this.#oldest;
  }

  /**
   * Continues from the summary that the previous run has saved. `hadLagged`: that run had not yet added the time for
   * which the node was closed to the room's time, so the dates that it stored may be too early ([DEL-12]).
   */
  resume({ oldest, nextToExpire = Number.POSITIVE_INFINITY }: RoomSummary, hadLagged: boolean): void {
    this.#trustsDatesOnDisk = !hadLagged;
    this.#nextOnDisk = nextToExpire;
    this.#skipTo(oldest);
  }

  toStore(): Pick<RoomSummary, 'nextToExpire'> {
    const nextToExpire = this.#nextToExpire();
    return nextToExpire < Number.POSITIVE_INFINITY ? { nextToExpire } : {};
  }

  #nextToExpire(): number {
    const replica = this.#replica;
    let next = replica.isOpen ? Number.POSITIVE_INFINITY : this.#nextOnDisk;
    for (const key of replica.names())
      next = Math.min(next, replica.retention.expiryOf(key, replica.state(key), replica.isOpen));
    return next;
  }

  /** Moves the cutoff without a pass over the entries. The caller knows that none of them expires by it. */
  #skipTo(oldest: number): void {
    this.#oldest = oldest;
    this.#replica.retention.oldest = oldest;
  }

  /** Storage was opened, or takes writes again. It may have refused the writes of the last pass, so that pass is repeated. */
  clear(): void {
    this.#oldest = undefined;
    if (this.#dated && this.#dated.write > this.#replica.lastWritten) this.jumped(this.#dated.from, this.#dated.by);
    this.#dated = undefined;
  }

  /** The cutoff on that day: keys that were deleted before this second are forgotten. */
  #oldestOn(day: number): number {
    const { times } = this.#env;
    return ((day - Math.ceil(times.reapMemory / times.day)) * times.day) / 1000;
  }

  /**
   * The room's time has jumped ahead from the second `from`. Dates after `from`, which this node gave while it was
   * alone, become now. `by`: the seconds of the jump that the node's absence does not explain, as when two rooms become
   * one. Earlier dates move by that much, so that the jump does not make their deletions expire early.
   */
  jumped(from: number, by: number): void {
    this.#jump = { from: Math.min(from, this.#jump.from), by: this.#jump.by + by };
    if (!this.#needsDates) return;
    if (this.#replica.summary && this.#trustsDatesOnDisk && !this.#movesAllDates) this.#dateLoaded();
    else this.#oldest = undefined;
  }

  /**
   * Corrects the dates of the loaded entries only, for a jump that this node's absence explains. The entries that are
   * still on disk are from before that absence, so they have really aged by it, and keep their dates ([WAKE-2]).
   */
  #dateLoaded(): void {
    Array.from(this.#date(this.#jump));
  }

  get #needsDates(): boolean {
    return this.#jump.from < Number.POSITIVE_INFINITY || this.#movesAllDates;
  }

  /**
   * Whether the unexplained jumps add up to over half a day. Shorter ones are only summed up: a slow clock causes one
   * each day, and moving the dates means writing all entries again.
   */
  get #movesAllDates(): boolean {
    return this.#jump.by * 1000 > this.#env.times.day / 2;
  }

  /** Begins to forget what is due today. Returns whether that is done. */
  catchUp(): boolean {
    const { clocks, slices } = this.#env;
    if (!this.#replica.hasRoots) return false;
    const oldest = this.#oldestOn(clocks.day);
    const isNewDay = this.#oldest !== undefined && oldest > this.#oldest;
    if (isNewDay && this.#replica.summary && oldest <= this.#nextToExpire()) this.#skipTo(oldest);
    if (oldest !== this.#oldest) {
      this.#loader.loadAll();
      if (!this.#replica.isOpen) return false;
      this.#oldest = oldest;
      slices.begin('forget', this.#forget(oldest));
    }
    return !slices.isUnderWay('forget');
  }

  /** The reaped set has grown: removes the versions and old writes that it names ([REAP-2], [REAP-11]). While entries are loading, `catchUp` does that later. */
  purge(): void {
    if (this.#replica.isOpen) this.#env.slices.begin('purge', this.#purgeAll());
    else this.#oldest = undefined;
  }

  *#purgeAll(): SlicedWork {
    for (const key of this.#replica.names()) {
      this.#purge(key);
      if (!this.#env.slices.isUnderWay('forget')) this.#replica.forget(key);
      yield;
    }
  }

  #purge(key: string): void {
    if (this.#replica.purge(key)) this.#changed(key);
  }

  *#forget(oldest: number): SlicedWork {
    if (this.#needsDates) yield* this.#date(this.#jump);
    this.#replica.retention.oldest = oldest;
    yield* this.#reap();
  }

  *#date(jump: Jump): SlicedWork {
    const inWholeSeconds = { from: jump.from, by: Math.floor(jump.by) };
    let write: number | undefined;
    for (const key of this.#replica.names()) {
      write = this.#replica.date(key, this.#env.clocks.second, inWholeSeconds) ?? write;
      yield;
    }
    if (write !== undefined) this.#dated = { ...jump, write };
    if (this.#jump === jump) this.#jump = noJump;
  }

  /**
   * Adds the records of all keys to the reaped set first, and only then lets the entries forget. Otherwise each step of
   * this pass would write the set's shards again.
   */
  *#reap(): SlicedWork {
    const replica = this.#replica;
    const due: string[] = [];
    const records: Sighting[] = [];
    for (const key of replica.names()) {
      this.#purge(key);
      const state = replica.state(key);
      const kept = replica.retention.kept(key, state);
      records.push(...replica.retention.recordsOf(key, state, kept));
      if (records.length >= RECORDS_AT_ONCE) replica.reaped.add(records.splice(0));
      if (kept !== state.seen || kept.length === 0) due.push(key);
      yield;
    }
    replica.reaped.add(records);
    replica.reaped.save(false);
    for (const key of due) {
      replica.forget(key);
      yield;
    }
  }
}
