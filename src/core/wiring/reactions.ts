/**
 * Passes on the events that concern several parts of a node, so that the parts need not call each other: the storage has opened, a write has
 * ended, a peer has come or gone, the ring has changed, the periodic tick is due. It also holds requests to join or leave until all parts are
 * ready.
 *
 * The method of an event tells each part that the event concerns. The order matters only where a comment says so.
 * Scenarios: sim/scenarios/membership.test.ts.
 */

import { foundedAt } from '../dynamo/ring/history.ts';
import { keeperZone, keptNodesOf } from '../dynamo/ring/kept.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf, StatusReport } from '../message.ts';
import { validSummary } from '../notes/keeper-note.ts';
import type { SlicedWork } from '../step/slices.ts';
import type { Opened, StoredEntries } from '../storage.ts';
import type { Subsystems } from './compose.ts';

/** The timers that repeat, from the first opening on. */
const PERIODIC = ['ping', 'gossip', 'hints', 'anti-entropy', 'scrub', 'alive'] as const;

export class Reactions {
  readonly #parts: Subsystems;
  /** The requests to leave that are under way. */
  #leaving: number[] = [];
  /** The requests to join that wait until the stored entries are loaded far enough. */
  #joining: { readonly request: number; readonly time: number }[] = [];
  /**
   * The highest room's time (how long the room has run) that peers have reported before this node joins, minus the node's own clock, in ms ([DEL-3]).
   * Undefined after the join.
   */
  #ahead: number | undefined = Number.NEGATIVE_INFINITY;
  /** Since when no other node can be reached, though there are members. */
  #aloneSince: number | undefined;
  /** While this node leaves: when a node that may take over its data was last linked. */
  #metAt: number | undefined;
  /** Whether this node has given the notice `members-reached`. */
  #hasReachedMembers = false;
  /** The digest of the history to which all parts have adapted. */
  #digest: string;
  /** When the ring of that history was founded, and how many nodes it knew. */
  #ring: { readonly foundedAt: number | undefined; readonly nodes: number } = { foundedAt: undefined, nodes: 0 };

  constructor(parts: Subsystems) {
    this.#parts = parts;
    this.#digest = parts.membership.digest;
  }

  /**
   * The step is `ms` late. Messages that arrived meanwhile are handled only after it, so this time must not count as the silence of a peer
   * ([REQ-3], [MEM-16]).
   */
  late(ms: number): void {
    this.#parts.env.timers.postponeAnswers(ms);
    this.#parts.detector.postpone(ms);
    this.#parts.groupLinks.postpone(ms);
  }

  /**
   * The node ran no code for `ms`. The silence of peers in that time proves nothing ([MEM-16]), and the node does not add it to the room's
   * time ([DEL-3]).
   */
  stalled(ms: number): void {
    const { detector, outVoting, lifecycle, uptime } = this.#parts;
    uptime.stalled(ms);
    uptime.resumed(this.#parts.env.now);
    if (ms > this.#parts.env.times.day) this.#parts.replica.stalled();
    detector.stalled();
    outVoting.stalled();
    lifecycle.stalled();
    this.#parts.freshness.interrupted();
  }

  /**
   * Storage was opened. If it is reopened, the node keeps the room's time from its memory, which is newer than the disk's. `more`: further
   * entries follow.
   */
  opened(opened: Opened, more: boolean): void {
    const { env, uptime, membership, lifecycle, replica, writer, loader } = this.#parts;
    const { antiEntropy, pulls, scrub, handOff, forgetting, puts } = this.#parts;
    const isFirst = !replica.isOpen && env.timers.next === Number.POSITIVE_INFINITY;
    membership.open(opened.history);
    lifecycle.opened(opened.history);
    replica.open(opened.epoch, env.ring.partitions);
    replica.reaped.open(opened.reaped ?? []);
    writer.open(opened);
    this.#parts.runs.opened(opened.alive);
    this.#parts.unsynced.opened(opened.alive);
    this.#parts.secondHand.opened(opened.alive);
    this.#parts.freshness.opened(opened.alive);
    loader.begin(opened, more);
    for (const part of [env.slices, antiEntropy, pulls, scrub, handOff, forgetting]) part.clear();
    this.#parts.inheritance.clear();
    this.#parts.outgoing.clear();
    // `alive` is the node's *note*, its stored record of its own state. A new database has no data even if the ring names its node as an owner, so it
    // skips this.
    if (opened.history.length > 0 && opened.alive) handOff.opened(opened.alive);
    if (isFirst) uptime.opened(env.now, opened.alive);
    if (isFirst) this.#parts.attendance.opened(opened.alive);
    if (isFirst) for (const kind of PERIODIC) env.timers.at(env.now, { kind });
    this.#parts.feeds.reopened();
    if (isFirst) this.#parts.holds.opened(opened.alive);
    else this.#parts.holds.reopened(opened.alive);
    const summary = more ? validSummary(opened) : undefined;
    if (summary) this.#parts.waking.opened(summary, isFirst, opened.alive?.missed);
    env.slices.begin('load', this.#load());
    puts.diskOpened();
    this.ringMayHaveChanged();
  }

  /** Further entries of the storage. */
  entries(entries: StoredEntries, more: boolean, completes?: string): void {
    const { env, loader } = this.#parts;
    loader.add(entries, more, completes);
    if (!env.slices.isUnderWay('load')) env.slices.begin('load', this.#load());
  }

  /** Until all entries are loaded, this node does not announce what it has, and compares nothing. */
  *#load(): SlicedWork {
    const { loader, replica } = this.#parts;
    while (loader.isBehind) {
      yield* loader.take((entries) => this.#parts.holds.loaded(entries));
      if (replica.isOpen) this.#isKnown();
      for (const { request, time } of this.#joining.splice(0)) this.join(request, time);
    }
  }

  #isKnown(): void {
    const { env, membership, hints } = this.#parts;
    this.#followCalendar();
    hints.reassign();
    this.#parts.holds.reassign();
    membership.announce();
    for (const peer of env.reach.linked()) membership.greet(peer);
    this.mayBeBehind();
  }

  /** A write is on disk, or the disk has refused it. */
  writeEnded(write: number, complete: boolean): void {
    const { env, membership, answers, replica, forgetting } = this.#parts;
    if (!complete) this.#parts.hubRole.diskRefused();
    if (complete && replica.isRefusing) forgetting.clear();
    membership.ended(write, complete);
    answers.ended(write, complete);
    this.#parts.pageAnswers.writeEnded(write, complete);
    this.#parts.inheritance.writeEnded(write, complete);
    const changes = complete ? replica.changesOf(write) : [];
    const undone = complete ? [] : replica.changesOf(write);
    this.#parts.rest.keysChanged(changes);
    // A tab must fetch the keys that its disk has refused again, so its links leave their idle mode. The keeper need not: the tabs resend those
    // keys.
    if (undone.length > 0 && env.zone !== keeperZone) this.#parts.rest.stir();
    replica.ended(write, complete, env.now);
    this.#parts.unsynced.writeEnded(write, undone);
    if (env.zone === keeperZone) replica.log.stored(changes);
    this.#parts.feeds.stored(changes);
    this.#parts.holds.writeEnded(write, complete);
    // After `replica.ended`: the anti-entropy that follows a pull (the copying of a new partition) needs Merkle trees that include this write.
    this.#parts.pulls.writeEnded(write, complete);
    if (complete) this.#parts.freeSpace.committed(changes);
    else this.#parts.freeSpace.refused(undone);
    if (undone.length > 0) this.#parts.antiEntropy.diskRefused();
    if (complete && write === replica.lastLoss && env.zone !== keeperZone) this.#valueLost();
  }

  /** The partition counts for no quorum until this node has compared it with all other owners. On idle links, that could take minutes ([AE-6]). */
  #valueLost(): void {
    const { env, rest, antiEntropy } = this.#parts;
    rest.stir();
    for (const peer of env.reach.linked()) antiEntropy.compareNow(peer);
  }

  /** The peer's disk may now accept the copies that it has refused. Hints and unsynced keys are resent by their own timers. */
  peerHasSpace(peer: NodeId): void {
    const { refusing, antiEntropy, prefixWatches } = this.#parts;
    if (refusing.refusalsOf(peer) === 0) return;
    refusing.resume(peer);
    antiEntropy.compareNow(peer);
    prefixWatches.compareWith(peer);
  }

  /** A link has come up, or carries answers again. The peer may have missed any `status` until now. */
  peerUsable(peer: NodeId): void {
    this.#groupMayHaveChanged();
    this.#peersUsable([peer]);
  }

  #peersUsable(peers: readonly NodeId[]): void {
    const { env, membership, hints, antiEntropy, watches, rest } = this.#parts;
    rest.stir();
    for (const peer of peers) {
      this.#parts.freshness.met(peer);
      this.#parts.runs.lost(peer);
      membership.greet(peer);
    }
    env.out.notice({ kind: 'membership' });
    this.#parts.presence.check();
    for (const peer of peers) this.#parts.confirmations.peerChanged(peer);
    if (peers.every((peer) => env.crowd.isOwnVisitor(peer))) return;
    this.#linksMayHaveChanged();
    this.#parts.reapedAntiEntropy.share();
    for (const peer of peers) {
      this.#parts.puts.peerUsable(peer);
      this.#parts.gets.peerUsable(peer);
      hints.deliver(peer);
      antiEntropy.due(peer);
    }
    watches.renew();
    this.#parts.prefixWatches.update();
    this.#raiseAlarms();
    this.#membersMayBeReached();
  }

  /** A tab that opens waits for links to the members. Only the core knows when relayed links make up for the missing ones. */
  #membersMayBeReached(): void {
    const { env } = this.#parts;
    if (this.#hasReachedMembers) return;
    const isMember = (node: NodeId): boolean => env.ring.members.has(node);
    const { isIntroduced, introducedWithoutLink, unlinked } = env.reach;
    const areRelayed = isIntroduced && introducedWithoutLink.some(isMember) && !unlinked.some(isMember);
    if (!areRelayed && env.group.hub === undefined) return;
    this.#hasReachedMembers = true;
    env.out.notice({ kind: 'members-reached' });
  }

  /** The keeper has closed its node because the room is idle. It has missed no change so far, since any message would have woken it. */
  keeperSleeps(keeper: NodeId): void {
    const { rest, detector } = this.#parts;
    rest.sleeps(keeper);
    detector.sleeps(keeper);
  }

  /**
   * The keeper has woken without its memory. Watches at the keeper, and at the peers to which it relays, have expired and must be renewed
   * ([SLEEP-2]).
   */
  keeperWoke(keeper: NodeId): void {
    const { env, rest, membership, pacing, relayedLinks, confirmations, watches, prefixWatches, presence } =
      this.#parts;
    for (const peer of env.reach.linked()) if (rest.isAsleep(peer)) membership.greet(peer);
    rest.woke(keeper);
    pacing.carried.lost(keeper);
    relayedLinks.requestAgain(keeper);
    confirmations.peerChanged(keeper);
    watches.renew();
    prefixWatches.update();
    presence.keeperWoke(keeper);
  }

  directLinkDown(peer: NodeId, saidGoodbye: boolean): void {
    const { detector, directLinks, relayRole, relayedLinks } = this.#parts;
    directLinks.down(peer);
    this.#parts.rest.woke(peer);
    relayRole.lost(peer, saidGoodbye);
    relayedLinks.lost(peer);
    this.#parts.group.lost(peer);
    this.#parts.hubRole.lost(peer, saidGoodbye);
    // Before `#peerDown`: the tabs that only the hub relayed to must be unreachable by then, or requests would fall back to them.
    if (peer === this.#parts.group.hub) this.#groupMayHaveChanged();
    // If the other end has lost the link sooner, a relay may carry it already.
    if (detector.via(peer) === undefined) this.#peerDown(peer, saidGoodbye);
    if (!saidGoodbye) this.#groupMayHaveChanged();
    this.#relaysMayHaveChanged();
  }

  tabsListed(hub: NodeId, list: MessageOf<'group'>): void {
    this.#parts.group.receive(hub, list);
    this.#parts.listedPeers.owesAnswer();
    this.#groupMayHaveChanged(list.closed);
    this.#linksMayHaveChanged();
    this.#parts.watches.follow();
    this.#parts.prefixWatches.update();
  }

  /**
   * The hub (the keeper, as the relay between its tabs) has come or gone, or lists other tabs ([GROUP-2]). `closed`: the tabs that have said goodbye.
   */
  #groupMayHaveChanged(closed: readonly NodeId[] = []): void {
    const { listedPeers, membership, detector } = this.#parts;
    const changes = listedPeers.update();
    if (changes === undefined) return;
    for (const peer of changes.gone) detector.unlisted(peer);
    for (const peer of changes.gone) this.#peerDown(peer, closed.includes(peer));
    for (const [peer, report] of changes.reports) {
      membership.reported(peer, report);
      this.#deviceSaid(peer, report);
    }
    if (changes.met.length > 0) this.#peersUsable(changes.met);
    this.#membersMayBeReached();
  }

  routesAnnounced(relay: NodeId, { nodes, closed }: MessageOf<'relay-offer'>): void {
    const { detector, membership, relayedLinks } = this.#parts;
    const news = relayedLinks.announced(relay, nodes);
    this.#relaysMayHaveChanged(closed);
    // A new route may mean that the peer has restarted, unnoticed because another relay kept its link open. So it gets this node's `status` again.
    for (const node of news) if (detector.via(node) !== undefined && detector.usable(node)) membership.greet(node);
  }

  /** Relayed links open, move to another relay, or close ([RELAY-3]). `saidGoodbye`: a node whose page was closed. */
  #relaysMayHaveChanged(saidGoodbye?: NodeId): void {
    const { detector, relayedLinks, relay } = this.#parts;
    const { closed, moved } = relayedLinks.update();
    for (const peer of closed) this.#peerDown(peer, peer === saidGoodbye);
    for (const peer of moved) if (detector.usable(peer)) this.peerUsable(peer);
    relay.reroute();
  }

  #peerDown(peer: NodeId, saidGoodbye: boolean): void {
    const { detector, membership, crowd, topics, devices, runs, uptime, outVoting } = this.#parts;
    detector.down(peer);
    this.#parts.pacing.lost(peer);
    this.#parts.reapedAntiEntropy.peerDown(peer);
    for (const part of [membership, crowd, topics, devices, runs, uptime, this.#parts.listedPeers]) part.lost(peer);
    this.#parts.confirmations.peerChanged(peer);
    this.#parts.subscriptions.lost(peer);
    this.#parts.freshness.lost(peer);
    if (saidGoodbye) outVoting.saidGoodbye(peer);
    this.#peerSuspected(peer);
  }

  /** Requests stop waiting for these peers. */
  peersSilent(peers: readonly NodeId[]): void {
    const { env, callers } = this.#parts;
    for (const peer of peers) for (const { id, purpose } of env.calls.to(peer)) callers[purpose].passSilent?.(id);
    if (peers.length > 0) this.silenceChanged();
  }

  /** A peer is silent, or is back. A visitor's requests avoid a silent gateway, and watches also ask the nodes that stand in for silent owners. */
  silenceChanged(): void {
    this.#linksMayHaveChanged();
    this.#parts.watches.follow();
  }

  /** A link has gone, or has carried no answer for long. A visitor may still reach the peer through a gateway. */
  #peerSuspected(peer: NodeId): void {
    const { env, watches } = this.#parts;
    const isOwnVisitor = env.crowd.isOwnVisitor(peer);
    this.#parts.rest.stir();
    this.#parts.presence.check();
    if (!isOwnVisitor) this.#linksMayHaveChanged();
    this.#outOfReach(peer);
    if (!isOwnVisitor) watches.renew();
    if (!isOwnVisitor) this.#parts.prefixWatches.update();
  }

  #outOfReach(peer: NodeId): void {
    const { env, callers, refusing, outgoing, antiEntropy, pulls, handOff, gets } = this.#parts;
    env.out.notice({ kind: 'membership' });
    this.#parts.silence.forget(peer);
    for (const { id, purpose } of env.calls.to(peer)) callers[purpose].suspected?.(peer, id);
    refusing.clear(peer);
    this.#parts.freshness.mayHaveChanged();
    for (const part of [antiEntropy, this.#parts.antiEntropyAnswers, outgoing, handOff, gets, pulls]) part.forget(peer);
  }

  /**
   * The signaling server lists these peers, to which this node has no link. The first list tells a node that is alone that its prefix watches
   * are complete.
   */
  listed(peers: readonly NodeId[], isIntroduced: boolean): void {
    const { reach } = this.#parts.env;
    const isFirstList = isIntroduced && !reach.isIntroduced;
    reach.introducedWithoutLink = peers;
    reach.isIntroduced = isIntroduced;
    if (isFirstList) this.#parts.prefixWatches.update();
  }

  /** The signaling server has said whether the room is a crowd. */
  announced(isCrowd: boolean): void {
    this.#parts.links.announced(isCrowd);
    this.#linksMayHaveChanged();
  }

  /** A peer's `status` says whether the room is a crowd, and which role the peer has in it. */
  status(from: NodeId, status: MessageOf<'status'>): void {
    const { env, links } = this.#parts;
    if (this.#parts.unsynced.isOn || status.zone !== undefined) this.#deviceSaid(from, status);
    this.#parts.hubRole.said(from, status);
    links.receive(from, status);
    if (!env.crowd.isOwnVisitor(from)) this.#linksMayHaveChanged();
    links.confirm(from, status);
  }

  #deviceSaid(peer: NodeId, status: StatusReport): void {
    const { env, devices, unsynced, confirmations } = this.#parts;
    const isNews = devices.said(peer, status);
    if (isNews || peer === devices.keeper) unsynced.witnessesMayHaveChanged();
    if (!isNews) return;
    this.#parts.freshness.mayHaveChanged();
    confirmations.peerChanged(peer);
    env.out.notice({ kind: 'membership' });
  }

  keeperLost(request: number, isWanted: boolean): void {
    const { env, devices, unsynced } = this.#parts;
    devices.keeperLost(isWanted);
    unsynced.witnessesMayHaveChanged();
    env.out.reply(request, { kind: 'done' });
  }

  witnessesLost(request: number): void {
    this.#parts.unsynced.witnessesLost();
    this.#parts.env.out.reply(request, { kind: 'done' });
  }

  /**
   * This browser profile is a copy of another one, and takes a new zone ([ID-21]). Peers hear of it with the next `status`. A tab that opens in the
   * new zone links to this node only after this step.
   */
  copied(request: number, zone: string): void {
    this.#parts.env.zone = zone;
    this.#parts.env.out.reply(request, { kind: 'done' });
  }

  /** In a crowd, a visitor may have other gateways now, and they may reach other members ([CROWD-3]). */
  #linksMayHaveChanged(): void {
    const { env, links, gateways, relay, antiEntropy, watches } = this.#parts;
    const before = gateways.routes;
    const { home } = env.reach;
    links.update();
    if (before.size + gateways.routes.size === 0) return;
    relay.reroute();
    for (const node of before.keys()) if (!env.reach.isUsable(node)) this.#outOfReach(node);
    const news = [...gateways.routes.keys()].filter((node) => !before.has(node));
    for (const node of news) antiEntropy.due(node);
    if (news.length > 0) env.out.notice({ kind: 'membership' });
    if (env.reach.home !== home) watches.renew();
    if (env.reach.home !== home) this.#parts.prefixWatches.update();
  }

  /** A peer says how long the room has run ([DEL-3]). */
  roomHasRun(ms: number): void {
    const { env, uptime, replica, forgetting, membership } = this.#parts;
    if (this.#ahead !== undefined) this.#ahead = Math.max(this.#ahead, ms - env.now);
    if (!replica.hasRoots) return;
    // A difference below `times.alive` is ignored, unless the peer is in a later day: all nodes must forget by the same day ([DEL-2]).
    const before = env.clocks.uptime;
    const jump = uptime.learnt(ms, env.now, env.clocks.dayOf(ms) > env.clocks.day ? 0 : env.times.alive);
    if (jump === undefined) return;
    const isLong = env.clocks.uptime - before > env.times.day;
    forgetting.jumped(isLong ? before / 1000 : Number.POSITIVE_INFINITY, jump / 1000);
    // Entries are re-dated before the new time is stored. In the other order, a node that stopped in between would find them too old, and forget
    // them.
    forgetting.catchUp();
    this.#parts.reapedAntiEntropy.share();
    this.noteAlive();
    // After a jump of more than a day, all peers hear the new time at once. Those that are behind adopt it, and those that were ahead stop
    // distrusting this node's dates.
    if (isLong) for (const peer of env.reach.linked()) membership.greet(peer);
  }

  /**
   * A peer has told the room's time and its wall time. Only another device can confirm this node's wall clock, since the tabs of one device share it
   * ([DEL-12]).
   */
  timeSaid(peer: NodeId, status: MessageOf<'status'>): void {
    const { env, uptime, devices } = this.#parts;
    const { minute, zone = devices.zoneOf(peer) } = status;
    uptime.said(peer, status.uptime, env.now);
    if (minute !== undefined && zone !== undefined && zone !== env.zone) uptime.compareClocks(env.now, minute * 60_000);
    this.#followCalendar();
    this.roomHasRun(status.uptime);
    if (status.mayLag) uptime.peerMayLag(peer);
  }

  #followCalendar(): void {
    const { env, uptime, replica } = this.#parts;
    const ms = replica.hasRoots ? uptime.byCalendar(env.now) : undefined;
    if (ms !== undefined) this.roomHasRun(ms);
  }

  /** The history may have changed, and with it the ring. */
  historyMayHaveChanged(): void {
    // The parts adapt before the node joins again. Otherwise they would not notice that it owned nothing while it was out.
    this.ringMayHaveChanged();
    this.tryJoin();
    this.#tryLeave();
  }

  ringMayHaveChanged(): void {
    const { env, membership, replica, handOff, hints, antiEntropy, watches } = this.#parts;
    if (membership.digest === this.#digest) return;
    this.#digest = membership.digest;
    this.#parts.rest.letPass();
    this.#parts.waking.ringChanged();
    replica.repartition(env.ring.partitions);
    this.#ringsMayHaveUnited();
    this.#parts.unsynced.witnessesMayHaveChanged();
    this.#parts.freshness.mayHaveChanged();
    handOff.ringChanged();
    antiEntropy.ringChanged();
    this.#parts.pulls.ringChanged(membership.withManyKeys());
    this.#groupMayHaveChanged();
    this.#linksMayHaveChanged();
    hints.reassign();
    this.#parts.holds.reassign();
    // Only now does the node report its partitions to peers, so that the report is based on the new ring.
    const toTell = new Set(membership.announce() ? [] : membership.toTell());
    const partners = handOff.partners();
    for (const peer of env.reach.reached()) {
      if (toTell.has(peer)) membership.greet(peer);
      if (partners.has(peer)) antiEntropy.due(peer);
    }
    watches.renew();
    this.#parts.feeds.update();
    this.#parts.prefixWatches.update();
    // The note records which partitions are new here, so that a restart does not take them for complete.
    this.noteAlive();
  }

  /**
   * If this node's ring has merged with an older one of at least its size, the node counts as a new owner: it had all data of its own ring,
   * but has little of the other ring's ([GET-9]).
   */
  #ringsMayHaveUnited(): void {
    const { env, membership, handOff } = this.#parts;
    const before = this.#ring;
    this.#ring = { foundedAt: foundedAt(membership.history), nodes: env.ring.known.size };
    const hasUnited = before.foundedAt !== undefined && before.foundedAt !== this.#ring.foundedAt;
    if (hasUnited && this.#ring.nodes >= 2 * before.nodes) handOff.clear();
  }

  /**
   * Twice a second: pings, verdicts, and work that waits for a better moment. Links come first, since all other phases ask which peers
   * are usable. Alarms come last, since they report the outcome. Each phase names any other order that it relies on.
   */
  tick(): void {
    this.#judgeLinks();
    this.#retryTransfers();
    this.#updateSyncState();
    this.#renewSubscriptions();
    this.#repair();
    this.#updateRing();
    this.#raiseAlarms();
  }

  /**
   * `rest.tick` comes first: on a *beat*, the periodic moment at which idle links send their routine messages, it lets this tick's messages pass.
   * Relays build on the detector's verdicts, and gateways on both.
   */
  #judgeLinks(): void {
    const { rest, detector, relayedLinks, relayRole, links, relay, topics } = this.#parts;
    if (rest.tick()) this.#beat();
    const suspects = detector.tick();
    this.#groupMayHaveChanged();
    for (const peer of suspects) this.#peerSuspected(peer);
    this.#parts.hubRole.tellAll();
    this.#relaysMayHaveChanged();
    relayedLinks.request();
    relayRole.update();
    this.#membersMayBeReached();
    for (const part of [links, relay, topics]) part.tick();
    this.#linksMayHaveChanged();
  }

  /** Repeats or gives up the sends and writes that are overdue. */
  #retryTransfers(): void {
    const { watches, refusing, holds, chunks, pacing, uplink, outgoing, waiting } = this.#parts;
    watches.remind();
    for (const part of [refusing, holds, chunks, pacing, uplink, outgoing, waiting]) part.tick();
  }

  /**
   * The witnesses (the nodes whose commit makes a write synced) are updated first: a new keeper makes keys unsynced again, and the node must then not
   * record that it is in sync.
   */
  #updateSyncState(): void {
    const { unsynced, confirmations, freshness, holds } = this.#parts;
    unsynced.witnessesMayHaveChanged();
    confirmations.tick();
    this.#parts.secondHand.tick();
    freshness.mayHaveChanged();
    if (!holds.isCatchingUp) unsynced.mayBeInStep();
  }

  #renewSubscriptions(): void {
    const { subscriptions, feeds, prefixWatches, presence } = this.#parts;
    subscriptions.tick();
    feeds.update();
    prefixWatches.update();
    presence.check();
  }

  /**
   * Forgetting adds fingerprints to the reaped set, so it runs before that set is compared with peers. A pull whose source is silent is ended before
   * anti-entropy, which skips the partitions that are being pulled.
   */
  #repair(): void {
    const { membership, forgetting, reapedAntiEntropy, pulls, antiEntropy } = this.#parts;
    membership.tick();
    forgetting.catchUp();
    reapedAntiEntropy.tick();
    pulls.tick();
    antiEntropy.tick();
  }

  /**
   * The roll call (the count of absent members) comes before the vote on them. The vote may change the history, and so may a checkpoint in `#repair`.
   * All parts adapt to the new ring after both, and before the node joins or drops a partition under that ring.
   */
  #updateRing(): void {
    const { env, membership, attendance, outVoting, handOff } = this.#parts;
    membership.announce();
    this.#tryLeave();
    const hasCalledRoll = attendance.tick();
    membership.say(outVoting.tick());
    this.ringMayHaveChanged();
    this.tryJoin();
    handOff.dropHandedOver();
    // A node that is closed in its first minute must know at its next opening that it has all data of its partitions.
    if (handOff.hasFilledAll || (hasCalledRoll && env.clocks.mayCloseSoon)) this.noteAlive();
  }

  /**
   * On a beat, sends the gossip, watch renewals and anti-entropy that idle links have put off, without waiting for their timers. The other routine
   * messages follow in the same tick ([NET-19]).
   */
  #beat(): void {
    const { env, rest, membership, watches } = this.#parts;
    const resting = env.reach
      .linked()
      .filter((peer) => rest.isResting(peer) && !rest.isAsleep(peer) && !rest.defers(peer));
    if (resting.length === 0) return;
    for (const peer of resting) membership.greet(peer);
    watches.renew();
    this.compareAll();
  }

  #raiseAlarms(): void {
    const { env, replica, hints, uptime, alarms, membership } = this.#parts;
    const others = [...env.ring.members.keys()].filter((node) => node !== env.self);
    // Any usable peer means that this node is not alone, even a visitor or a node that is out.
    const isAlone = others.length > 0 && !env.reach.linked().some((node) => env.reach.isUsable(node));
    // Time in which the node is cut off counts as absence for the alarm `late-return`, though the node runs ([DEL-7]).
    if (!isAlone) uptime.heard(env.now);
    this.#aloneSince = isAlone ? (this.#aloneSince ?? env.now) : undefined;
    const isLate = uptime.away > env.times.reapMemory;
    alarms.update(env.now, {
      oversized: replica.oversized,
      isAlone: this.#aloneSince !== undefined && env.now - this.#aloneSince >= env.times.suspectAfter,
      isLeaving: env.leaves,
      leaveWaitsFor: this.#leaveWaitsFor(),
      stranded: hints.stranded,
      isLate,
      unfolded: membership.unfolded,
    });
  }

  /** This node has taken over the data of a closed tab. The other owners do not know that, so it begins the comparisons. */
  inherited(): void {
    this.#parts.handOff.mayLack(this.#parts.env.reach.linked());
    this.historyMayHaveChanged();
    this.mayBeBehind();
  }

  /** This node and its peers may differ by more than the writes under way. */
  mayBeBehind(): void {
    this.#parts.rest.stir();
    this.compareAll();
  }

  /** The anti-entropy timer has fired. A busy node skips most rounds, unless its disk refuses writes: each round also tests that disk again. */
  antiEntropyDue(): void {
    const { env, busy, replica } = this.#parts;
    if (busy.takeRound(env.now) || replica.isRefusing) this.compareAll();
  }

  /** Compares with all peers that share partitions with this node, unless their links rest. */
  compareAll(): void {
    const { env, replica, handOff, antiEntropy, answers } = this.#parts;
    answers.sweep();
    if (replica.isRefusing) {
      // If the disk accepts this write, the same round asks peers for the keys that the disk has refused.
      this.noteAlive();
      handOff.mayLack(env.reach.linked());
    }
    const partners = handOff.partners();
    const isDue = (peer: NodeId) => !env.rest.defers(peer) || (env.group.has(peer) && handOff.awaits(peer));
    for (const peer of env.reach.reached()) if (partners.has(peer) && isDue(peer)) antiEntropy.due(peer);
  }

  visibilityChanged(isHidden: boolean): void {
    const { membership, groupLinks, rest } = this.#parts;
    membership.announce(isHidden);
    if (isHidden) groupLinks.pageHidden();
    else rest.stir();
    // A hidden tab takes the last place among the standby links (group/standby.ts). The hub must hear that now, since the tab may be frozen after
    // this step.
    this.#groupMayHaveChanged();
    this.mayEnd();
  }

  /** The page may be frozen or closed without another step. */
  mayEnd(): void {
    this.#parts.unsynced.mayEnd();
    if (!this.#parts.freshness.isNoted) this.noteAlive();
    this.#parts.subscriptions.flush();
    this.#parts.heldPuts.flush();
  }

  /** The node's last step ends. No key changes after this. */
  closing(): void {
    if (this.#parts.runs.end()) this.noteAlive();
  }

  noteAlive(): void {
    this.#parts.noteAlive();
  }

  /** A new node notes the room's time as soon as it can: its tab may be closed before it has joined. */
  wallIs(wall: number | undefined): void {
    if (wall !== undefined && this.#parts.uptime.wallIs(this.#parts.env.now, wall)) this.noteAlive();
  }

  join(request: number, time: number): void {
    const { env, lifecycle, loader } = this.#parts;
    if (!loader.isReady) {
      this.#joining.push({ request, time });
      return;
    }
    // A join takes back a leave that is under way.
    for (const leave of this.#leaving.splice(0)) env.out.reply(leave, { kind: 'failed', error: 'closed' });
    this.wallIs(time);
    const ahead = this.#ahead;
    this.#ahead = undefined;
    if (ahead !== undefined) this.roomHasRun(ahead + env.now);
    lifecycle.join(request, time);
    this.ringMayHaveChanged();
  }

  tryJoin(): void {
    this.#parts.lifecycle.tick();
    this.ringMayHaveChanged();
  }

  leave(request: number): void {
    this.#leaving.push(request);
    this.#parts.heldPuts.flush();
    this.#parts.lifecycle.leave();
    this.#parts.loader.whenAllKnown(() => {
      this.#parts.chunks.leaves();
      this.#parts.holds.leaves(this.#parts.unsynced.keys.keys());
    });
    this.#parts.prefixWatches.update();
    this.#parts.holds.reassign();
    this.ringMayHaveChanged();
    this.#tryLeave();
  }

  /** The absent members that this node waits for: without them, too few are there to take over its data, or to know that it has left. */
  #leaveWaitsFor(): NodeId[] {
    const { env, replica } = this.#parts;
    if (this.#leaving.length === 0) return [];
    const { members, out, w } = env.ring;
    const isAway = (node: NodeId) => !env.reach.isUsable(node);
    // The last member keeps its data for the nodes that are out, unless a node that stays is there to take it.
    if (members.size === 0) return replica.size > 0 && !this.#meetsStayingNode ? [...out].filter(isAway) : [];
    if (keptNodesOf(env.ring).some((node) => !isAway(node))) return [];
    const takers = env.inventory.extras().map((partition) => env.placement.preference(partition).primaries);
    const lacking = takers.filter((nodes) => nodes.length - nodes.filter(isAway).length < Math.min(w, nodes.length));
    if (env.reach.linked().length < Math.min(2, members.size)) lacking.push([...members.keys()]);
    return [...new Set(lacking.flat())].filter(isAway);
  }

  get #meetsStayingNode(): boolean {
    const { env } = this.#parts;
    return env.reach.linked().some((peer) => env.reach.isLeaving(peer) === false);
  }

  /** Ends the requests to leave once all data is handed over, and two other nodes or a kept node have stored that this node has left. */
  #tryLeave(): void {
    const { env, membership, replica, handOff } = this.#parts;
    if (this.#leaving.length === 0 || membership.isMember || !replica.isOpen) return;
    const { members, out, known } = env.ring;
    // The last member may leave with its data only if no node can take it over. A linked node that stays can: it joins
    // soon, even if it was removed or had left ([ID-2]). So can a node that is out, when it comes back.
    if (this.#meetsStayingNode) this.#metAt = env.now;
    const isAlone = this.#metAt === undefined || env.now - this.#metAt > env.times.heirAfter;
    const isAwaited = out.size > 0 && replica.size + replica.heldOnly.size > 0;
    const isLast = members.size === 0 && !isAwaited && isAlone && membership.agreesWithAll;
    // If this node was a visitor, peers need not know that it has left.
    const isTold = !known.has(env.self) || membership.isTold;
    // The hand-over includes deleted keys ([XFER-3]), and the reaped set, which has the fingerprints of older deletions ([REAP-3]).
    if (!isLast && !(isTold && handOff.hasHandedOverAll && this.#parts.reapedAntiEntropy.isHandedOver)) return;
    for (const request of this.#leaving.splice(0)) env.out.reply(request, { kind: 'done' });
  }
}
