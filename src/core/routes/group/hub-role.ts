/**
 * The hub's side of a *group*, in which tabs link to the hub instead of to each other. The tabs cannot see each other, so the hub does their
 * failure detection and gossip (P§4.8): it tells each tab which other tabs it reaches, and the last `status` message of each ([GROUP-2]).
 *
 * The invariant: all that the hub knows comes with the tabs' `status`, which also has the checksum of the list of tabs that the sender has got. So a
 * hub that wakes without its memory builds the same list again, and need not send it.
 * Scenarios: sim/scenarios/groups.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { keeperZone } from '../../dynamo/ring/kept.ts';
import type { Origin } from '../../dynamo/version/origin.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import { listedTabOf, TabList } from './tab-list.ts';

/**
 * In ms, multiplied by the number of tabs. For this long after the hub has sent a changed list, further arrivals and departures wait for the next
 * tick.
 */
const PAUSE_PER_TAB_MS = 5;
/**
 * In ms: for how long after a refused write the hub says that it may lack keys. A later commit does not end that, since a full disk still takes some
 * writes.
 */
const REFUSAL_MS = 60_000;

interface Parts {
  readonly env: Needs<'out' | 'reach' | 'inventory' | 'placement' | 'storing' | 'group'>;
  readonly refills: { add(owner: NodeId, key: string, known: readonly []): void };
  readonly handOff: { coversWatch(partition: number): boolean };
}

/** The list that a tab was last sent, and when. */
interface Told {
  readonly list: TabList;
  readonly at: number;
}

export class HubRole {
  readonly #parts: Parts;
  readonly #statuses = new Map<NodeId, MessageOf<'status'>>();
  readonly #told = new Map<NodeId, Told>();
  /** The list that was last told to all. */
  #list = new TabList([], false);
  #closed: NodeId[] = [];
  #pausedUntil = 0;
  #refusedAt = Number.NEGATIVE_INFINITY;
  #firstStatusAt: number | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** A peer's `status` has come. A tab that has no list yet gets one at once. */
  statusHeard(peer: NodeId, status: MessageOf<'status'>): void {
    const { env } = this.#parts;
    if (env.zone !== keeperZone) return;
    this.#firstStatusAt ??= env.now;
    this.#statuses.set(peer, status);
    if (!env.group.isHub || this.#told.has(peer) || status.group?.has !== undefined || !this.#isTab(peer)) return;
    if (env.now >= this.#pausedUntil) this.tellAll();
    else this.#tell(peer, this.#newList(this.#tabs()));
  }

  /** Called before a link counts as open. The other tabs must hear that the peer's previous link has ended. */
  arriving(peer: NodeId): void {
    if (this.#list.has(peer)) this.tellAll();
  }

  linkDown(peer: NodeId, saidGoodbye: boolean): void {
    this.#statuses.delete(peer);
    this.#told.delete(peer);
    if (!this.#list.has(peer)) return;
    if (saidGoodbye) this.#closed.push(peer);
    if (this.#parts.env.now >= this.#pausedUntil) this.tellAll();
  }

  /**
   * The hub's replica has taken a state. A tab sends its repairs, such as offline edits, only to the hub. The key's other owners may not watch its
   * prefix, and would miss them, so the hub passes the repairs on ([GROUP-3]).
   */
  entered(key: string, origin: Origin): void {
    const { env, refills } = this.#parts;
    if (!env.group.isHub || origin.way !== 'repair' || !this.#isTab(origin.from)) return;
    for (const owner of env.placement.preferenceOf(key).primaries)
      if (owner !== origin.from && this.#isTab(owner) && env.storing.mayRefill(owner, key)) refills.add(owner, key, []);
  }

  writeEnded(_write: number, complete: boolean): void {
    if (!complete) this.#refusedAt = this.#parts.env.now;
  }

  /** Sends the changes of the list, and repeats it for the tabs that have not confirmed it. */
  tellAll(): void {
    const { now, times, group } = this.#parts.env;
    if (!group.isHub) return;
    const tabs = this.#tabs();
    const list = this.#newList(tabs);
    if (list.checksum !== this.#list.checksum) this.#pausedUntil = now + PAUSE_PER_TAB_MS * tabs.length;
    this.#list = list;
    // A hub that has just woken lacks the `status` of some tabs. Tabs that have a list from before keep it until the new one is complete.
    const isWaking =
      now < (this.#firstStatusAt ?? now) + times.suspectAfter && tabs.some((tab) => !this.#statuses.has(tab));
    for (const tab of tabs) {
      const hasEarlierList = !this.#told.has(tab) && this.#statuses.get(tab)?.group?.has !== undefined;
      if (!isWaking || !hasEarlierList) this.#tell(tab, list);
    }
    this.#closed = [];
  }

  #tell(tab: NodeId, list: TabList): void {
    const { now, times, out } = this.#parts.env;
    const status = this.#statuses.get(tab);
    if (status === undefined) return;
    const told = this.#told.get(tab);
    const has = status.group?.has;
    if (told === undefined && has === list.checksumFor(tab)) return void this.#told.set(tab, { list, at: now });
    const expected = told?.list.checksumFor(tab);
    const isMissed = told !== undefined && has !== expected && now >= told.at + times.suspectAfter;
    if (!isMissed && expected === list.checksumFor(tab)) return;
    this.#told.set(tab, { list, at: now });
    const closed = this.#closed.length > 0 && { closed: this.#closed };
    out.send(tab, { ...list.messageFor(tab, isMissed ? undefined : told?.list), ...closed });
  }

  #tabs(): NodeId[] {
    return this.#parts.env.reach.linked().filter((peer) => this.#isTab(peer));
  }

  #isTab(peer: NodeId): boolean {
    const { reach, ring } = this.#parts.env;
    const declines = this.#statuses.get(peer)?.group?.declines || ring.members.get(peer)?.zone === keeperZone;
    return !declines && reach.isUsable(peer) && reach.isDirectPeer(peer);
  }

  #newList(tabs: readonly NodeId[]): TabList {
    const listed = tabs.map((tab) => listedTabOf(tab, this.#statuses.get(tab), this.#parts.env.ring));
    return new TabList(listed, tabs.length > 1 && this.#lacksKeys);
  }

  /** Whether the members may have keys that the hub lacks: its disk has refused a write, or it is still being filled ([GROUP-8]). */
  get #lacksKeys(): boolean {
    const { env, handOff } = this.#parts;
    if (env.now < this.#refusedAt + REFUSAL_MS) return true;
    return !env.inventory.isReading && env.ring.owners.some((_, partition) => !handOff.coversWatch(partition));
  }
}
