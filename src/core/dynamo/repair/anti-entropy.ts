/**
 * Anti-entropy (P§4.7): replicas that have missed writes become equal again by comparing their Merkle trees ([AE-1]). The same comparison
 * hands a partition over to its new owners ([XFER-1], P§4.9). This file is the side that begins and leads; anti-entropy-answers.ts answers.
 *
 *   comparing roots ─► of some partitions that differ at a time:
 *     descending into differing branches ─► listing keys of differing leaves
 *     ─► exchanging: push what the peer lacks (acked when committed), ask for what this node lacks ─► synced
 *
 * Two owners of a partition bring each other to equal roots. An old owner only pushes, and asks for nothing. A new owner first
 * copies its empty partitions in bulk (see pulls.ts).
 * The invariant: `HandOff.cover` is called only when the peer has committed all that this node had of a partition when the comparison began.
 *
 * A difference may be only a write that one disk completes before the other. So after a comparison that moved something, the next
 * one waits, twice as long each time, until a comparison finds all equal.
 * The keeper may run from a *summary* (its saved Merkle roots) without loading its entries. A partition is *whole* at a node that has all
 * of its data, and otherwise *partial* (hand-off.ts).
 * Scenarios: sim/scenarios/anti-entropy.test.ts.
 */

import { backoff } from '../../basics/backoff.ts';
import { mustBeStrict } from '../../config.ts';
import type { Dot, NodeId, Partition } from '../../ids.ts';
import type { Listed, MessageOf, WantedKey } from '../../message.ts';
import { SHORT_BYTES } from '../../message-contents.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import { digestOfRoots } from '../replica/merkle.ts';
import type { Replica } from '../replica/replica.ts';
import { keeperZone } from '../ring/kept.ts';
import { dateOf } from '../version/seen.ts';
import { dotsInBoth, type KeyState, lacks, nothing, sizeOf } from '../version/state.ts';
import { lacksDates } from '../version/writer-limit.ts';
import {
  type Comparison,
  type Exchange,
  exchangesOf,
  type Listing,
  newComparison,
  WINDOW,
  wantedBytes,
} from './comparison.ts';
import type { CopyOutcome } from './copy-queue.ts';
import type { HandOff } from './hand-off.ts';
import type { Outgoing } from './outgoing.ts';
import type { RefusingPeers } from './refusing-peers.ts';

type Env = Needs<
  | 'out'
  | 'calls'
  | 'random'
  | 'clocks'
  | 'placement'
  | 'reach'
  | 'pacing'
  | 'events'
  | 'routes'
  | 'copies'
  | 'keptNodes'
  | 'forgetting'
>;

type Loader = Pick<EntryLoader, 'whenAllKnown' | 'whenEachKnown' | 'isLoading'>;

/** How many partitions one session compares at once, so that a few keys of each fill the window of wanted keys. More begin when half are done. */
const SIDE_BY_SIDE = 48;

/**
 * With more roots than this, a comparison may begin with one digest of them. Fewer cost less than the extra round trip
 * if that digest differs ([AE-15]). Shortcut: a returning phone's visit takes 12.3 kB instead of 15.2 kB.
 */
const FEW_ROOTS = 16;

/** For this many comparisons in a row, a node with a summary assumes that a difference is only a write that is on its way ([WAKE-3]). */
const PATIENT_COMPARISONS = 2;

export class AntiEntropy {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #outgoing: Outgoing;
  readonly #handOff: HandOff;
  readonly #refusing: RefusingPeers;
  readonly #loader: Loader;
  readonly #sessions = new Map<NodeId, Comparison>();
  /** The peers to compare with, and from when on. */
  readonly #due = new Map<NodeId, number>();
  /** By peer, how many comparisons in a row have moved something. */
  readonly #movingInARow = new Map<NodeId, number>();
  /** How many comparisons this node has begun. */
  begun = 0;
  /** How many keys this node has pushed to peers. */
  sent = 0;

  constructor(
    env: Env,
    replica: Replica,
    outgoing: Outgoing,
    handOff: HandOff,
    refusing: RefusingPeers,
    loader: Loader,
  ) {
    this.#loader = loader;
    this.#env = env;
    this.#replica = replica;
    this.#outgoing = outgoing;
    this.#handOff = handOff;
    this.#refusing = refusing;
  }

  register(on: Handlers): void {
    on.messages.handle(['compared', 'leaves', 'listed'], (message, from) => this.receive(from, message));
  }

  /** Compares with a peer as soon as that is possible. */
  due(peer: NodeId): void {
    this.#due.set(peer, this.#soonest(peer));
    this.#begin(peer);
  }

  /**
   * The earliest time to compare with the peer. A tab whose keys the hub has too must wait: once both have compared
   * with the hub, they are most likely equal, and one digest shows that.
   */
  #soonest(peer: NodeId): number {
    const { now, times, routes, leaves } = this.#env;
    if (leaves || !routes.group.bringsKeysOf(peer)) return now;
    return Math.min(now + times.syncAgain, this.#due.get(peer) ?? Number.POSITIVE_INFINITY);
  }

  /** Begins a comparison, even with a peer that would usually be the one to begin. */
  compareNow(peer: NodeId): void {
    this.#handOff.mayLack([peer]);
    this.due(peer);
  }

  /**
   * A bulk copy (pulls.ts) has ended, and its partitions were left out of all comparisons meanwhile. The other owners
   * do not know that it is over, so this node begins the next comparisons.
   */
  pullEnded(): void {
    const partners = this.#handOff.partners();
    const peers = this.#env.reach.reached().filter((peer) => partners.has(peer));
    this.#handOff.mayLack(peers);
    for (const peer of peers) this.due(peer);
  }

  /**
   * Begins the comparisons that are due. A peer that must take over a partition is due without the pause between
   * comparisons, as early as `#soonest` allows.
   */
  tick(): void {
    for (const session of this.#sessions.values()) this.#dropIfSilent(session);
    for (const peer of this.#handOff.uncovered()) {
      const isAboutToBeCovered = this.#sessions.has(peer) && this.#env.routes.group.expects(peer);
      if (!isAboutToBeCovered && !this.#refusing.isPaused(peer)) this.#due.set(peer, this.#soonest(peer));
    }
    for (const peer of [...this.#due.keys()]) {
      // When a peer comes within reach again, it is due again.
      if (this.#env.reach.isUsable(peer)) this.#begin(peer);
      else this.#due.delete(peer);
    }
  }

  /** The peer is suspected: its comparison is dropped. When the peer is back, it is `due`. */
  outOfReach(peer: NodeId): void {
    this.#movingInARow.delete(peer);
    this.#due.delete(peer);
    this.#sessions.delete(peer);
  }

  /**
   * Discards the results of running comparisons for each partition that this node has gained or lost ([XFER-10]). If it has lost one, it
   * has not asked the peer for the durable commits that a hand-over needs. If it has gained one, it has not asked for the peer's keys.
   */
  ringChanged(): void {
    for (const { revisions, toHandOver } of this.#sessions.values()) {
      for (const partition of revisions.keys())
        if (toHandOver.has(partition) !== this.#handsOver(partition)) revisions.delete(partition);
    }
  }

  /**
   * This node's disk has refused a write. The peers then cancel the keys that they have queued for it, so the
   * comparisons stop waiting for those keys. A later comparison asks again.
   */
  diskRefused(): void {
    const hasAsked = this.#movingInARow.size > 0 || [...this.#sessions.values()].some(({ moved }) => moved);
    // A full keeper stops asking for keys, with the same backoff by which its peers stop sending them ([RETRY-1]).
    if (hasAsked && this.#env.zone === keeperZone) this.#refusing.refused(this.#env.self);
    for (const peer of this.#movingInARow.keys()) this.#due.delete(peer);
    for (const session of [...this.#sessions.values()]) {
      if (session.wanted.size === 0) continue;
      for (const key of session.wanted.keys()) session.lacked.add(this.#replica.place(key).partition);
      for (const [partition, { want }] of exchangesOf(session))
        if (want.splice(0).length > 0) session.lacked.add(partition);
      session.wanted.clear();
      this.#pump(session);
    }
  }

  /** Storage was opened again: comparisons under way are void. */
  clear(): void {
    this.#sessions.clear();
  }

  /** `isLikelyEqual`: the comparison may begin with a digest of the roots. */
  #begin(peer: NodeId, isLikelyEqual = !this.#movingInARow.has(peer)): void {
    const { now, out, calls } = this.#env;
    if (this.#sessions.has(peer) || !this.#env.reach.isUsable(peer) || !this.#replica.hasRoots) return;
    if (now < (this.#due.get(peer) ?? Number.POSITIVE_INFINITY) || !this.#env.forgetting.catchUp()) return;
    if (this.#env.pacing.movesManyKeys()) return;
    this.#due.delete(peer);
    const partitions = this.#handOff.toCompare(peer).filter((partition) => !this.#env.pacing.isPulling(partition));
    if (partitions.length === 0) return;
    const revisions = new Map(partitions.map((partition) => [partition, this.#replica.revision(partition)]));
    const toHandOver = new Set(partitions.filter((partition) => this.#handsOver(partition)));
    const strict = toHandOver.size > 0;
    const isBrief = isLikelyEqual && (!strict || this.#env.routes.group.expects(peer)) && partitions.length > FEW_ROOTS;
    const isFromSummary = !this.#replica.isOpen;
    const id = calls.nextId();
    const session = newComparison({ id, peer, revisions, toHandOver, isBrief, isFromSummary, heardAt: now });
    this.begun += 1;
    this.#sessions.set(peer, session);
    const roots = partitions.map((partition) => [partition, this.#replica.root(partition)] as const);
    out.send(peer, {
      type: 'compare',
      id,
      uptime: this.#env.clocks.uptime,
      ...(isBrief ? { roots: [], brief: { partitions, digest: digestOfRoots(roots) } } : { roots }),
      strict,
      ...this.#handOff.partial(partitions),
    });
  }

  /** Whether this node does not own the partition, and so compares it only to hand it over and drop it. */
  #handsOver(partition: Partition): boolean {
    return !this.#env.placement.owns(partition);
  }

  /** If a peer is silent, its session is dropped, and begun again later. */
  #dropIfSilent(session: Comparison): void {
    const { times } = this.#env;
    const { id, peer, heardAt } = session;
    // While pushes are under way, no timeout is needed here: the outgoing queue reports a push that is lost.
    if (exchangesOf(session).some(([, { pushing }]) => pushing > 0)) return;
    if (!this.#env.pacing.isOverdue(peer, { id, dueAt: heardAt + times.requestTimeout, bytes: wantedBytes(session) }))
      return;
    this.#interrupt(session);
  }

  #interrupt(session: Comparison): void {
    this.#putOff(session, 0);
    this.#env.out.mark('sync-interrupted');
  }

  /** Drops the session. The next one is due after `ms`. */
  #putOff({ peer }: Comparison, ms: number): void {
    this.#sessions.delete(peer);
    this.#due.set(peer, this.#env.now + ms);
  }

  /** The peer's answers to a comparison. */
  receive(from: NodeId, message: MessageOf<'compared' | 'leaves' | 'listed'>): void {
    const session = this.#sessions.get(from);
    if (session?.id !== message.id) return;
    session.heardAt = this.#env.now;
    if (message.type === 'compared') this.#compared(session, message);
    else if (message.type === 'leaves') this.#leaves(session, message);
    else this.#listed(session, message);
  }

  #compared(session: Comparison, { differ, foreign, partial = [], uptime, needsRoots }: MessageOf<'compared'>): void {
    // A `compared` with `uptime` means that the peer cannot compare yet: it is still forgetting expired deletions, or moving many keys.
    if (uptime !== undefined) return this.#putOff(session, this.#env.times.syncAgain);
    if (session.isBrief && needsRoots) {
      this.#putOff(session, 0);
      // The digest differs, so the comparison begins again with all roots. But if this node has loaded its entries since it sent
      // the digest, the peer's prefix watches have most likely caught up from them, and a digest is tried once more ([WAKE-4]).
      return this.#begin(session.peer, session.isFromSummary && this.#replica.isOpen);
    }
    session.partial = new Set(partial);
    this.#handOff.doubts(partial);
    // `foreign`: the partitions that the peer declines to compare now. It does not own them, is still loading, or is copying them in bulk.
    const open = new Set([...foreign, ...differ.map(({ partition }) => partition)]);
    const asksAgain = !this.#due.has(session.peer) && foreign.some((partition) => this.#env.placement.owns(partition));
    if (asksAgain) this.#due.set(session.peer, this.#env.now + this.#env.times.syncAgain);
    for (const partition of session.revisions.keys()) {
      if (open.has(partition)) continue;
      // The roots are equal. The peer has seen that too, so it needs no `synced` message.
      this.#learnt(session, partition);
      this.#cover(session, partition);
    }
    const known = differ.filter(({ partition }) => session.revisions.has(partition));
    if (known.length === 0 || this.#replica.isOpen) return this.#descend(session, known);
    this.#differsFromSummary(session, known);
  }

  /**
   * Roots differ, and this node runs from its summary. Loading all entries is expensive, so it first tries two cheaper explanations: the
   * peer has missed keys that are in the log of recent changes, or a put is still on its way to one of the two disks.
   */
  #differsFromSummary(session: Comparison, known: MessageOf<'compared'>['differ']): void {
    const replica = this.#replica;
    const moving = this.#movingInARow.get(session.peer) ?? 0;
    const differing = known.map(({ partition }) => partition);
    const unused = differing.filter((partition) => !replica.summary?.used.has(partition));
    // The peer has probably missed keys where no recent request explains the difference. If it has just returned, it
    // reports its partitions as partial, and may have missed keys in those that requests have used, too.
    const behind = new Set([...unused, ...differing.filter((partition) => session.partial.has(partition))]);
    const missed = this.#env.keptNodes.recentKeys().filter((key) => behind.has(replica.place(key).partition));
    const explained = new Set(missed.map((key) => replica.place(key).partition));
    if (moving === 0 && missed.length > 0 && unused.every((each) => explained.has(each)) && !this.#loader.isLoading) {
      // If no request has used these partitions, no write is on its way. A difference in the next comparison then loads the entries at once.
      this.#movingInARow.set(session.peer, unused.length === differing.length ? PATIENT_COMPARISONS : 1);
      return this.#loader.whenEachKnown(missed, () => this.#sendMissed(session, missed));
    }
    session.moved = unused.length === 0 && moving < PATIENT_COMPARISONS;
    if (session.moved) return this.#end(session);
    this.#loader.whenAllKnown(() => {
      if (this.#sessions.get(session.peer) === session) this.#descend(session, known);
    });
  }

  /**
   * Sends the peer these recently changed keys, and then compares again ([WAKE-5]). The peer may have them already, so
   * keys with long values are left to that comparison.
   */
  #sendMissed(session: Comparison, missed: readonly string[]): void {
    const { peer } = session;
    const open = new Set(missed.filter((key) => sizeOf(this.#replica.state(key).live) <= SHORT_BYTES));
    const goOn = (): void => {
      if (open.size > 0 || this.#sessions.get(peer) !== session) return;
      this.#putOff(session, 0);
      this.#begin(peer, true);
    };
    this.sent += open.size;
    for (const key of [...open])
      this.#outgoing.add(peer, key, { reason: 'sync', strict: mustBeStrict(this.#env.options), known: [] }, () => {
        open.delete(key);
        goOn();
      });
    goOn();
  }

  #descend(session: Comparison, known: MessageOf<'compared'>['differ']): void {
    this.#env.events.emit(
      'peerHas',
      session.peer,
      known.map(({ partition }) => partition),
    );
    const rest = known.filter(({ partition }) => !this.#env.pacing.isPulling(partition));
    // Other owners may bring the same keys: in a random order, fewer of them come twice.
    session.differ.push(...this.#env.random.pick(rest, rest.length));
    this.#next(session);
  }

  #next(session: Comparison): void {
    const { id, peer, differ, stages } = session;
    if (stages.size > SIDE_BY_SIDE / 2) return;
    const another = () => (stages.size < SIDE_BY_SIDE ? differ.pop() : undefined);
    for (let next = another(); next !== undefined; next = another()) {
      const { partition, branches } = next;
      const mine = this.#replica.forest.branches(partition);
      const differing = mine.flatMap((hash, at) => (hash === branches[at] ? [] : [at]));
      if (differing.length === 0) {
        session.equal.push(partition);
        continue;
      }
      stages.set(partition, { kind: 'descending', branches: differing });
      this.#env.out.send(peer, { type: 'descend', id, partition, branches: differing });
    }
    if (stages.size === 0) this.#end(session);
  }

  #leaves(session: Comparison, { partition, leaves }: MessageOf<'leaves'>): void {
    const stage = session.stages.get(partition);
    if (stage?.kind !== 'descending') return;
    const theirs = new Map(leaves);
    const mine = new Map(this.#replica.forest.leaves(partition, stage.branches));
    const differing = [...new Set([...theirs.keys(), ...mine.keys()])].filter(
      (leaf) => theirs.get(leaf) !== mine.get(leaf),
    );
    if (differing.length > 0)
      return this.#list(session, partition, { kind: 'listing', leaves: differing, after: '', result: 'committed' });
    session.stages.delete(partition);
    session.equal.push(partition);
    this.#next(session);
  }

  #list({ id, peer, stages }: Comparison, partition: Partition, listing: Listing): void {
    const { leaves, after } = listing;
    stages.set(partition, listing);
    this.#env.out.send(peer, { type: 'list', id, partition, leaves, after, strict: this.#handsOver(partition) });
  }

  #listed(session: Comparison, { partition, entries, more }: MessageOf<'listed'>): void {
    const stage = session.stages.get(partition);
    if (stage?.kind !== 'listing') return;
    if (this.#env.pacing.movesManyKeys()) return this.#putOff(session, this.#env.times.syncAgain);
    const upTo = more ? entries.at(-1)?.key : undefined;
    // A peer that says that there is more, and gets no further, is ignored.
    if (upTo !== undefined && upTo <= stage.after) return;
    const theirs = new Map(entries.map((entry) => [entry.key, entry]));
    const { push, exchange, awaitsCommit } = this.#exchange(partition, stage, theirs, upTo);
    session.stages.set(partition, exchange);
    // `moved` causes another comparison. The pushes of a hand-over do not set it, since the peer's acks suffice. The peer may drop old
    // writers from a key's clock ([VER-5]), so it would still seem to lack them, and each further comparison would push the key again.
    session.moved ||= (push.length > 0 && !this.#handsOver(partition)) || exchange.want.length > 0 || awaitsCommit;
    // While the disk refuses writes, nothing is asked for: it would be the same keys again and again.
    const isRefusing = this.#replica.isRefusing || session.lacked.size > 0 || this.#refusing.isPaused(this.#env.self);
    if (isRefusing && exchange.want.splice(0).length > 0) session.lacked.add(partition);
    if (push.length > 0 && this.#refusing.isPaused(session.peer)) exchange.result = 'refused';
    else for (const wanted of push) this.#push(session, partition, exchange, wanted);
    this.#pump(session);
  }

  /** Finds what each side lacks of the listed keys: those up to `upTo`, or all that are left. */
  #exchange(
    partition: Partition,
    listing: Listing,
    theirs: ReadonlyMap<string, Listed>,
    upTo: string | undefined,
  ): { readonly push: readonly WantedKey[]; readonly exchange: Exchange; readonly awaitsCommit: boolean } {
    const { leaves, after } = listing;
    const mine = leaves
      .flatMap((leaf) => this.#replica.forest.keys(partition, leaf))
      .filter((key) => key > after && (upTo === undefined || key <= upTo));
    // In a hand-over, this node will delete its own copy. So a key that the peer lists counts only if it is on the peer's disk (`stored`),
    // and this node asks for none of the peer's keys. `shares`: this is no hand-over, and this node owns the partition too.
    const shares = !this.#handsOver(partition);
    const push = mine.flatMap((key) => {
      const listed = theirs.get(key);
      const has = listed && (listed.stored || shares) ? listed : nothing;
      const state = this.#replica.state(key);
      return this.#needs(has, state) ? [[key, this.#knownTo(has, state)] as const] : [];
    });
    // A key that the peer is still committing is not asked for: it is most likely a put that is on its way to this node, too.
    // It may also be a repair that only the peer gets, so another comparison follows.
    const lacking = (shares ? [...theirs.values()] : []).filter((listed) => this.#lacks(listed));
    const want = lacking.filter(({ stored }) => stored);
    const isFresh = shares && [...theirs.values()].some(({ stored }) => !stored);
    const result = isFresh && listing.result === 'committed' ? 'fresh' : listing.result;
    const more = upTo === undefined ? undefined : { leaves, after: upTo };
    const awaitsCommit = want.length < lacking.length;
    return { push, exchange: { kind: 'exchanging', pushing: 0, want, result, more }, awaitsCommit };
  }

  #lacks(listed: Listed): boolean {
    if (!this.#env.copies.hasOwners(listed.key)) return false;
    return this.#needs(this.#replica.ringEntry(listed.key) ?? nothing, listed);
  }

  /** Whether a replica with the state `own` must get `other` for both to become equal. */
  #needs(own: KeyState, other: KeyState): boolean {
    return lacks(own, other) || lacksDates(own.seen, other.seen, this.#env.limits.writersMax);
  }

  /**
   * The versions of `other` that a replica with the state `own` has already, and that are left out when the key is sent. Leaving a version
   * out also leaves out its writer's date. So if `own` needs a later date for that writer, the version is sent although both have it.
   */
  #knownTo(own: KeyState, other: KeyState): Dot[] {
    const inBoth = dotsInBoth(own.live, other.live);
    if (!lacksDates(own.seen, other.seen, this.#env.limits.writersMax)) return inBoth;
    return inBoth.filter(([writer]) => (dateOf(own.seen, writer) ?? 0) >= (dateOf(other.seen, writer) ?? 0));
  }

  /** Asks for further keys, and ends the exchange of each partition that has no keys left or under way. */
  #pump(session: Comparison): void {
    // The window is refilled only when half of it is free, so that each message and each commit carries many keys.
    if (session.wanted.size <= WINDOW / 2) this.#want(session);
    const busy = new Set([...session.wanted.keys()].map((key) => this.#replica.place(key).partition));
    for (const [partition, exchange] of exchangesOf(session)) {
      if (exchange.pushing + exchange.want.length === 0 && !busy.has(partition))
        this.#exchanged(session, partition, exchange);
    }
    this.#next(session);
  }

  #want(session: Comparison): void {
    const { peer, id, wanted } = session;
    const hasRoom = (): boolean => wanted.size < WINDOW && wantedBytes(session) < this.#env.limits.windowBytes;
    const keys: WantedKey[] = [];
    for (const [, { want }] of exchangesOf(session)) {
      for (let listed = want[0]; listed && hasRoom(); listed = want[0]) {
        want.shift();
        // The key may have come by another way since it was listed.
        if (!this.#lacks(listed)) continue;
        wanted.set(listed.key, sizeOf(listed.live));
        keys.push([listed.key, this.#knownTo(this.#replica.state(listed.key), listed)]);
      }
    }
    if (keys.length > 0) this.#env.out.send(peer, { type: 'want', id, keys });
  }

  #exchanged(session: Comparison, partition: Partition, { result, more }: Exchange): void {
    if (more !== undefined) return this.#list(session, partition, { kind: 'listing', result, ...more });
    session.stages.delete(partition);
    if (result !== 'refused') session.done.push(partition);
    if (result === 'committed') this.#cover(session, partition);
    if (!session.lacked.has(partition)) this.#learnt(session, partition);
  }

  #push(session: Comparison, partition: Partition, exchange: Exchange, [key, known]: WantedKey): void {
    const strict = this.#handsOver(partition) || mustBeStrict(this.#env.options);
    const ended = (outcome: CopyOutcome): void => this.#pushed(session, exchange, outcome);
    this.#outgoing.add(session.peer, key, { reason: 'sync', strict, known }, ended);
    exchange.pushing += 1;
    this.#env.out.mark('sync-push');
    this.sent += 1;
  }

  /** A push has ended. If the peer's disk has refused it, the session goes on, so that this node still gets the keys that it lacks. */
  #pushed(session: Comparison, exchange: Exchange, { kind }: CopyOutcome): void {
    if (this.#sessions.get(session.peer) !== session) return;
    if (kind === 'lost') return this.#interrupt(session);
    session.heardAt = this.#env.now;
    if (kind === 'refused') exchange.result = 'refused';
    exchange.pushing -= 1;
    if (exchange.pushing === 0) this.#pump(session);
  }

  /** A state has come from a peer, perhaps one that was asked for. */
  syncReceived(from: NodeId, key: string): void {
    const session = this.#sessions.get(from);
    if (!session?.wanted.delete(key)) return;
    session.heardAt = this.#env.now;
    if (session.wanted.size <= WINDOW / 2) this.#pump(session);
  }

  #learnt({ peer, partial, revisions }: Comparison, partition: Partition): void {
    if (revisions.has(partition)) this.#handOff.learnt(partition, peer, !partial.has(partition));
  }

  #cover({ peer, revisions }: Comparison, partition: Partition): void {
    this.#handOff.cover(peer, partition, revisions.get(partition) ?? -1);
  }

  #end(session: Comparison): void {
    const { now, out, times, options } = this.#env;
    const { peer, done, equal, moved, lacked } = session;
    this.#sessions.delete(peer);
    if (lacked.size > 0) this.#handOff.mayLack([peer]);
    this.#handOff.becameEqual(peer, equal);
    const forSyncState = options.syncedBy !== undefined && equal.length > 0 && { equal };
    if (done.length > 0 || forSyncState) out.send(peer, { type: 'synced', partitions: done, ...forSyncState });
    this.#handOff.dropHandedOver();
    // After an exchange the roots are compared once more, until they are equal.
    const moving = this.#movingInARow.get(peer) ?? 0;
    const pause = backoff({ least: times.syncAgain, most: times.syncInterval }, moving);
    if (!moved) this.#movingInARow.delete(peer);
    else this.#movingInARow.set(peer, moving + 1);
    const isRefused = lacked.size > 0 || this.#refusing.isPaused(peer);
    // A comparison that became due during this one is not put off.
    if (((moved && !isRefused) || this.#leavesKeptNodePartial(session)) && !this.#due.has(peer))
      this.#due.set(peer, now + pause);
    this.#begin(peer);
  }

  /**
   * Whether a kept node needs another comparison. A partition that became equal during this comparison, through other messages, does not count as
   * whole until a comparison finds equal roots. `keep()` waits for that, and the link to a keeper is about to go idle ([NET-19]).
   */
  #leavesKeptNodePartial({ peer, equal, partial }: Comparison): boolean {
    const env = this.#env;
    if (env.placement.isKept(peer) && equal.some((partition) => partial.has(partition))) return true;
    return env.placement.isKept(env.self) && equal.some((partition) => !this.#handOff.isWhole(partition));
  }
}
