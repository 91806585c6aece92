/**
 * Keeps the metadata of keys from growing for ever, as the truncation of vector clocks does in the paper (P§4.4). A *sighting* is one element
 * of a key's clock (`seen`): a writer, a date and its counters. Dates are seconds of the *room's time*, which counts how long the room has run.
 *
 * A deleted key expires ([DEL-2]). forgetting/forgetting.ts advances `oldest` each day. With a `reapMemory` of 7 days:
 *
 *   day 3    the key is deleted   its latest date is 300,000
 *   day 10   oldest = 259,200     the entry stays
 *   day 11   oldest = 345,600     the entry goes
 *
 * Any key keeps only its latest writers ([VER-5]). With a `writersMax` of 50, and 52 writers that have each replaced the one before:
 *
 *   dates    100  200  300 … 5,200
 *   kept               300 … 5,200
 *
 * Both rules depend on dates, so this file corrects them when the room's time *jumps*. A node is closed at 1,000, returns ten days later and
 * writes at 1,010. It then learns that the time is 865,000. Its absence explains that, so the jump is `{ from: 1000, by: 0 }`:
 *
 *   500    ─► 500       this write has really aged
 *   1,010  ─► 865,000   this one is new, and must not expire ten days early
 *
 * The invariant: an entry forgets a write no earlier than the *reaped set* stores its fingerprint (reaped-set.ts, [REAP-1]).
 */

import type { Reaped } from '../extensions/forgetting.ts';
import { covers, includes, latestDate, type Seen, type Sighting, UNDATED, withDate } from '../version/seen.ts';
import { type KeyState, versionAt } from '../version/state.ts';
import { remembered } from '../version/writer-limit.ts';

/** A jump of the room's time: the second from which it jumped, and by how many seconds more than the node was away. */
export interface Jump {
  readonly from: number;
  readonly by: number;
}

export const noJump: Jump = { from: Number.POSITIVE_INFINITY, by: 0 };

/**
 * The sightings of a state that get the present date, if those that are `isRecent` must not expire early. A deleted key expires by its latest date
 * alone, so only that one moves. Its other dates tell which overwritten writes came before the delete ([REAP-10]).
 */
function dueNow({ seen, live }: KeyState, isRecent: (sighting: Sighting) => boolean): ReadonlySet<Sighting> {
  const recent = seen.filter(isRecent);
  if (live.length > 0 || recent.length === 0) return new Set(recent);
  return new Set([seen.reduce((latest, sighting) => (sighting[1] > latest[1] ? sighting : latest))]);
}

export class Retention {
  /** Keys that were deleted before this second are forgotten ([DEL-2]). */
  oldest = Number.NEGATIVE_INFINITY;
  /** How many writers an entry keeps ([VER-5]). */
  readonly writersMax: number;
  readonly #reaped: Reaped;
  /**
   * The sightings merged since the node's start or its last long stall. If the room's time then jumps by the length of that
   * absence, these get the present date: they came after the absence, and must not expire earlier because of it ([DEL-2]).
   */
  #heard = new WeakSet<Sighting>();

  constructor(reaped: Reaped, writersMax: number) {
    this.#reaped = reaped;
    this.writersMax = writersMax;
  }

  /** Whether the key was deleted so long ago that its entry goes. A key with a value must remember what that value has replaced. */
  #hasExpired({ seen, live }: KeyState): boolean {
    return live.length === 0 && latestDate(seen) < this.oldest;
  }

  /** The sightings of a state that stay; its `seen` itself if all do. */
  kept(key: string, state: KeyState): Seen {
    if (state.seen.length > 0 && this.#hasExpired(state)) return [];
    const seen = remembered(state.seen, state.live, this.writersMax);
    // A stored reaped set can record an old replaced write as deleted. A node that has forgotten the write never merges it back, so this
    // entry forgets it too. Otherwise the two would never become equal ([REAP-11]).
    const stays = (sighting: Sighting): boolean =>
      sighting[1] >= this.oldest ||
      state.live.some(({ dot }) => dot[0] === sighting[0]) ||
      !this.#reaped.has(key, sighting, 'deleted');
    return seen.every(stays) ? seen : seen.filter(stays);
  }

  /**
   * The date that `oldest` must pass before `kept` drops any of this state. `mayParse`: whether to look into the reaped
   * set, which may mean parsing it.
   */
  expiryOf(key: string, { seen, live }: KeyState, mayParse: boolean): number {
    if (live.length === 0) return latestDate(seen);
    const replaced = mayParse ? seen.filter(([writer]) => !live.some(({ dot }) => dot[0] === writer)) : [];
    return Math.min(...replaced.filter((sighting) => this.#reaped.has(key, sighting, 'deleted')).map(([, at]) => at));
  }

  /** The records that the reaped set needs before an entry with this state keeps only `kept`. */
  recordsOf(key: string, state: KeyState, kept: Seen): Sighting[] {
    const reaped = this.#reaped;
    const oldest = Math.floor(this.oldest);
    const deletion = reaped.lackingDeletion(key, state, oldest);
    if (kept === state.seen) return deletion;
    if (kept.length === 0)
      return [...deletion, ...reaped.lacking(key, withDate(state.seen, latestDate(state.seen)), oldest)];
    const staying = new Set(kept);
    const outnumbered = state.seen.filter((sighting) => !staying.has(sighting) && !reaped.has(key, sighting));
    return [...deletion, ...reaped.lacking(key, outnumbered, oldest, 'overwritten')];
  }

  /**
   * Drops the expired dots from a merged state, so that a peer that has not forgotten them yet does not bring them back. Returns
   * `before` itself if nothing changes.
   */
  bounded(key: string, before: KeyState | undefined, merged: KeyState): KeyState {
    const seen = this.kept(key, merged);
    if (seen === merged.seen) return merged;
    const isSame =
      before?.live === merged.live &&
      seen.length === before.seen.length &&
      seen.every((s, at) => s === before.seen[at]);
    return isSame ? before : { seen, live: merged.live };
  }

  /** Whether neither the key's state nor the reaped set has all these writes. */
  isUnknown(key: string, own: KeyState, sighting: Sighting): boolean {
    return !includes(own.seen, [sighting]) && !this.#reaped.has(key, sighting);
  }

  /**
   * Returns the sightings of an arriving state. An unknown write with a suspiciously early date may be a moment old, so it is
   * dated now ([DEL-11]). A date is suspicious if the sender's time is behind, or if the deletion has expired: a sender with the
   * right time would have forgotten it.
   */
  redated(key: string, own: KeyState, { seen, live }: KeyState, hasEarlyDates: boolean, now: number): Seen {
    if (!hasEarlyDates && !this.#hasExpired({ seen, live })) return seen;
    const replaced = own.live.filter(({ dot }) => covers(seen, dot) && !versionAt(live, dot));
    const isNews = (sighting: Sighting): boolean =>
      this.isUnknown(key, own, sighting) || replaced.some(({ dot }) => dot[0] === sighting[0]);
    const due = dueNow({ seen, live }, isNews);
    return seen.map((sighting) => {
      const [writer, at, spans] = sighting;
      return due.has(sighting) ? [writer, Math.max(at, now), spans] : sighting;
    });
  }

  /** A merge has changed the sightings of an entry. */
  merged(before: Seen, after: Seen): void {
    const known = new Set(before);
    for (const sighting of after) if (!known.has(sighting)) this.#heard.add(sighting);
  }

  /** The node has not run for a long time, as in a frozen tab. The sightings merged so far are from before that absence, so they age by it. */
  stalled(): void {
    this.#heard = new WeakSet();
  }

  /**
   * Corrects the dates of sightings. Undated ones become `now`. After a long jump, those dated after `from` and those in `#heard` are
   * due too: they are recent, but were dated before this node knew of the jump. All others move by `by`. Returns `seen` itself if no date changes.
   */
  dated({ seen, live }: KeyState, now: number, { from, by }: Jump): Seen {
    const isRecent = (sighting: Sighting): boolean =>
      sighting[1] > from || (this.#heard.has(sighting) && Number.isFinite(from));
    const due = dueNow({ seen, live }, isRecent);
    const dated = seen.map((sighting: Sighting): Sighting => {
      const [actor, at, spans] = sighting;
      const date = Math.max(at, at === UNDATED || due.has(sighting) ? now : Math.min(at + by, now));
      if (date === at) return sighting;
      const moved: Sighting = [actor, date, spans];
      if (this.#heard.has(sighting)) this.#heard.add(moved);
      return moved;
    });
    return dated.every((sighting, at) => sighting === seen[at]) ? seen : dated;
  }
}
