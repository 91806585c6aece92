/**
 * Gossip-based membership (P§4.8.1): lets all nodes agree on the ring without a central registry ([MEM-1], [MEM-2]). Each node stores a *history*
 * of explicit events, such as joins and leaves, and computes the ring from it. Nodes gossip a digest of their history in `status` messages, and
 * exchange events if the digests differ. Histories merge by union.
 *
 * The invariant: the ring follows from the history alone. An outage changes it only by an event, after a vote (out-voting.ts).
 * The history can also shrink: a checkpoint replaces the events up to its stamp ([RING-7]). And if a faulty member has made up stamps, so that
 * two histories cannot merge, a node replaces its own with the one that most of its peers have (irreconcilable.ts).
 * Scenarios: sim/scenarios/membership.test.ts.
 */

import type { RingSettings } from '../../config.ts';
import type { NodeId, Partition } from '../../ids.ts';
import type { MessageOf, StatusReport } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import { diskTimeoutMs } from '../../storage.ts';
import type { Needs } from '../capabilities/needs.ts';
import { droppedFacts } from '../ring/dropped-events.ts';
import { checkpoint, foldHistory, type Ring } from '../ring/fold.ts';
import { isGuestRing } from '../ring/guest-ring.ts';
import { digestOf, type Fact, hasRoomFor, type MembershipHistory, nextStamp, unite } from '../ring/history.ts';
import { movesBetween } from '../ring/preference.ts';
import { DeltaLog, newIn } from './delta-log.ts';
import { GossipBudget } from './gossip-budget.ts';
import { areIrreconcilable, hasExhaustedStamps, isSharedByMajority } from './irreconcilable.ts';
import { PartitionReports } from './partition-reports.ts';

type Env = Needs<
  | 'out'
  | 'timers'
  | 'random'
  | 'clocks'
  | 'placement'
  | 'reach'
  | 'inventory'
  | 'events'
  | 'routes'
  | 'pacing'
  | 'copies'
>;

/** The last `status` of a linked peer. */
interface Peer {
  /** Digest of the peer's history and ring. */
  digest: string;
  /** Whether the history of that digest is on the peer's disk. */
  stored: boolean;
  /** Whether the peer's page is hidden, so that its timers are slow. */
  hidden: boolean;
  /** Whether the peer is leaving the ring. */
  leaves: boolean;
  /** Whether the peer has more keys than fit into one multi-key message. */
  hasManyKeys: boolean;
}

/** Whether the history is on disk. The next tick writes a refused one again. */
type Disk =
  { readonly kind: 'stored' } | { readonly kind: 'writing'; readonly write: number } | { readonly kind: 'refused' };

/** With more linked peers than this, a change is told to `FAN_OUT` of them. */
const TOLD_AT_ONCE = 32;
const FAN_OUT = 8;
/**
 * If all linked peers have the same history, a node gossips in only one of this many turns. It never stops, because its last `status` may have
 * been lost.
 */
const TURNS_WHEN_AGREED = 3;
/** Replaces `TURNS_WHEN_AGREED` for a tab whose only gossip partner is the hub, since a WebSocket loses no message. */
const TURNS_WITH_HUB = 20;

/** Two nodes with equal digests have the same events, compacted or not, and have computed the same ring from them. */
const digestWith = (ring: Ring, history: MembershipHistory): string => digestOf(history) + ring.hash;
const emptyDigest = digestWith(foldHistory([]), []);

export class Membership {
  readonly partitionReports = new PartitionReports();
  readonly #env: Env;
  #history: MembershipHistory = [];
  #digest = emptyDigest;
  #disk: Disk = { kind: 'stored' };
  /** Requests that are answered once the history is on disk, with their times. */
  readonly #waiting = new Map<number, number>();
  /** Whether the disk has refused the history since it last stored it. */
  #wasRefused = false;
  #ring: Ring = foldHistory([]);
  readonly #deltaLog = new DeltaLog();
  readonly #budget: GossipBudget;
  readonly #peers = new Map<NodeId, Peer>();
  /** By peer, the whole history that it was sent last. */
  readonly #sent = new Map<NodeId, { readonly history: MembershipHistory; readonly at: number }>();
  /** Whether the last change of the ring took a partition from this node. */
  #lostLately = false;
  /** The partitions that this node has last announced to have without owning them. */
  #extras: readonly Partition[] = [];
  /** Partitions of which this node has told a peer that it has hints. */
  readonly #hinted = new Set<Partition>();
  #hidden = false;
  #leaves = false;
  /** Wall time of the request to join: a ring that this node founds begins with it. */
  joinTime = 0;

  constructor(env: Env) {
    this.#env = env;
    this.#budget = new GossipBudget(env);
  }

  register(on: Handlers): void {
    const env = this.#env;
    on.messages.handle(['status', 'history', 'news'], (message, from) => {
      if (message.type === 'status' && env.routes.group.isQuiet(from)) return;
      this.receive(from, message);
      if (message.type === 'status') env.events.emit('statusHeard', from, message);
      env.events.emit('historyMayHaveChanged');
    });
    on.timers.handle('gossip', (timer) => {
      env.timers.repeat(env.now, env.times.gossip, timer);
      this.gossip();
    });
  }

  get ring(): Ring {
    return this.#ring;
  }

  get history(): MembershipHistory {
    return this.#history;
  }

  /** Digest of all that is known of the ring. Any news changes it. */
  get digest(): string {
    return this.#digest;
  }

  /** Whether this node was invited, and has yet to meet a node that already has the room ([INV-3]). */
  get isWaiting(): boolean {
    return isGuestRing(this.#history);
  }

  get isMember(): boolean {
    return this.#ring.members.has(this.#env.self);
  }

  isHidden(node: NodeId): boolean {
    return node === this.#env.self ? this.#hidden : (this.#peers.get(node)?.hidden ?? false);
  }

  /**
   * Whether a peer says that it is leaving; undefined before its first `status`. The history cannot tell, because a node
   * that has left may be back.
   */
  isLeaving(peer: NodeId): boolean | undefined {
    return this.#peers.get(peer)?.leaves;
  }

  /** The linked peers that have said that they have many keys ([AE-7]). */
  withManyKeys(): NodeId[] {
    return [...this.#peers].flatMap(([peer, { hasManyKeys }]) => (hasManyKeys ? [peer] : []));
  }

  /** Storage was opened: its history and the known one are merged, and written if storage lacks events. */
  open(found: MembershipHistory): void {
    const stored = hasExhaustedStamps(found) ? [] : found;
    this.#adopt(unite(this.#history, stored));
    if (unite(stored, this.#history) === stored) this.#stored();
    else this.#persist();
  }

  /** Only now does this node know which partitions it has. */
  allLoaded(): void {
    this.announce();
    for (const peer of this.#env.reach.linked()) this.greet(peer);
  }

  /** Messages and replies wait for this write: an event that is on no disk could vanish. */
  #persist(): void {
    this.#disk = { kind: 'writing', write: this.#env.out.write({ kind: 'history', history: this.#history }, true) };
  }

  /** A write has ended. If the disk has refused it, `tick` writes the history again, with the news that came meanwhile. */
  writeEnded(write: number, complete: boolean): void {
    if (this.#disk.kind !== 'writing' || this.#disk.write !== write) return;
    this.#wasRefused = !complete;
    if (complete) this.#stored();
    else this.#disk = { kind: 'refused' };
  }

  /** Whether a request waits until the history is on disk. */
  get hasRequests(): boolean {
    return this.#waiting.size > 0;
  }

  #stored(): void {
    this.#disk = { kind: 'stored' };
    for (const request of this.#waiting.keys()) this.#env.out.reply(request, { kind: 'done' });
    this.#waiting.clear();
  }

  /**
   * Time has passed: writes a refused history again, and *folds* the events that all members have, which compacts them into one checkpoint
   * ([RING-7]).
   */
  tick(): void {
    for (const peer of this.#budget.tick()) this.greet(peer);
    if (this.#disk.kind === 'refused') {
      this.#persist();
      // Messages that waited for the refused write were not sent.
      this.#sent.clear();
      for (const peer of this.#env.reach.linked()) this.greet(peer);
    }
    // An invited node that has met no other device has only a provisional ring (ring/guest-ring.ts). A checkpoint would erase that mark, so the node
    // folds as late as it can.
    const isLong = this.isWaiting ? this.#isHalfFull : this.#history.length > this.#env.limits.historyLength;
    if (!isLong || this.#disk.kind !== 'stored' || this.#isLeaverHere || !this.#isEverywhere()) return;
    this.#learn(checkpoint(this.#history));
    this.#env.out.mark('checkpoint');
  }

  #isEverywhere(): boolean {
    const present = new Set(this.#env.reach.linked());
    return this.#toHaveIt.every((node) => this.#hasStored(node) && present.has(node));
  }

  /**
   * Whether this node or a linked peer is leaving, so that the fold has to wait. After a fold, the ring no longer lists
   * the leaver as left, and a node that has not heard of the leave would wait for it ([XFER-3]).
   */
  get #isLeaverHere(): boolean {
    const isLeaving = this.#env.leaves || this.#env.reach.linked().some((node) => this.isLeaving(node));
    return isLeaving && !this.#isHalfFull;
  }

  /** The other members that must have the history before it is folded. Once the fold is overdue, only those within reach. */
  get #toHaveIt(): NodeId[] {
    const others = [...this.#ring.members.keys()].filter((node) => node !== this.#env.self);
    // With regulars (tabs that come back after breaks), all members may never be online together, so the fold cannot wait for all ([RING-8]).
    const waitsInVain = this.#ring.regulars.size > 0 && this.#history.length > 2 * this.#env.limits.historyLength;
    return this.#isHalfFull || waitsInVain ? others.filter((node) => this.#env.reach.isUsable(node)) : others;
  }

  get #isHalfFull(): boolean {
    return this.#history.length > this.#env.limits.historyEvents / 2;
  }

  /** Once the history is half full: its length, and the members that have another one ([RING-8]). */
  get unfolded(): { readonly length: number; readonly most: number; readonly waitsFor: readonly NodeId[] } | undefined {
    const waitsFor = this.#isHalfFull ? this.#toHaveIt.filter((node) => !this.#hasStored(node)) : [];
    const most = this.#env.limits.historyEvents;
    return waitsFor.length > 0 ? { length: this.#history.length, most, waitsFor } : undefined;
  }

  #hasStored(node: NodeId): boolean {
    const peer = this.#peers.get(node);
    return peer?.stored === true && peer.digest === this.#digest;
  }

  #answerWhenStored(request: number): void {
    const { now, out, timers, times } = this.#env;
    if (this.#disk.kind === 'stored') {
      out.reply(request, { kind: 'done' });
      return;
    }
    this.#waiting.set(request, now);
    timers.at(now + times.requestTimeout, { kind: 'end', of: 'event', id: request });
  }

  /** The request has timed out before the history was on disk. The client gets a failure, though the event may still reach other nodes ([REQ-1]). */
  end(request: number): void {
    const { now, out, timers, times } = this.#env;
    const since = this.#waiting.get(request);
    if (since === undefined) return;
    // A failed join makes the store fail to open. So a disk that is slow, but has refused nothing, gets more time.
    if (!this.#wasRefused && now < since + diskTimeoutMs)
      return timers.at(now + times.requestTimeout, { kind: 'end', of: 'event', id: request });
    this.#waiting.delete(request);
    out.replyStored(request, false);
  }

  /** Whether a peer knows no ring either, and has the larger id: then this node founds the ring. */
  yields(peer: NodeId): boolean {
    return this.#peers.get(peer)?.digest === emptyDigest && this.#env.self < peer;
  }

  /** Changes the settings of the ring ([CFG-1]). */
  configure(request: number, config: RingSettings): void {
    this.#env.out.mark('configured');
    this.asked(request, [{ kind: 'config', ...config }]);
  }

  /**
   * This node has taken over the data of a closed tab, `node`. It merges that tab's history, which may have events that no other node knows, and
   * removes the tab from the ring ([ID-2]).
   */
  inherited(request: number, node: NodeId, history: MembershipHistory): void {
    this.#take(history);
    const { members, out } = this.#ring;
    this.asked(request, members.has(node) || out.has(node) ? [{ kind: 'remove', node }] : []);
  }

  /** Adds the facts that a client of this node asks for, and replies once they are stored. */
  asked(request: number, facts: readonly Fact[]): void {
    if (!hasRoomFor(this.#history, facts)) {
      this.#env.out.reply(request, { kind: 'failed', error: 'history' });
      return;
    }
    this.say(facts);
    this.#answerWhenStored(request);
  }

  /** Adds events of this node, unless the history would get too long for its peers ([RING-9]). */
  say(facts: readonly Fact[]): void {
    if (!hasRoomFor(this.#history, facts)) return;
    const { self, options } = this.#env;
    let history = this.#history;
    for (const fact of facts) {
      history = unite(history, [{ ...fact, stamp: nextStamp(history, self, this.joinTime, options.invited) }]);
    }
    this.#learn(history);
  }

  /**
   * Sends a peer a `status`: the digest of this node's history, and the partitions of which it has hints or other copies (*extras*) without owning
   * them. The peer answers if its own digest differs.
   */
  greet(peer: NodeId): void {
    const env = this.#env;
    if (env.routes.group.isQuiet(peer)) return;
    // A node that still reads its storage may have any partition.
    const extras = env.inventory.isReading ? [...this.#ring.owners.keys()] : env.inventory.extras();
    const hints = env.inventory.partitionsOutsideTrees();
    for (const partition of hints) this.#hinted.add(partition);
    this.#tell(peer, {
      type: 'status',
      digest: this.#digest,
      extras,
      hidden: this.#hidden,
      leaves: env.leaves,
      stored: this.#disk.kind !== 'refused',
      hints,
      ...env.clocks.toTell(),
      ...(env.inventory.hasManyKeys && { hasManyKeys: true }),
      ...(env.options.syncedBy && { zone: env.zone }),
      ...env.routes.statusFor(peer),
      ...env.copies.statusFor(peer),
    });
  }

  /** A message about the history leaves only when the history is on disk. */
  #tell(peer: NodeId, message: MessageOf<'status' | 'history' | 'news'>): void {
    // Two cases bypass the gossip budget: a newcomer cannot work without the history, and a hidden or leaving tab may never run again.
    const isNewcomer = message.type === 'history' && this.#peers.get(peer)?.digest === emptyDigest;
    if (!isNewcomer && !this.#hidden && !this.#leaves && !this.#budget.spend(peer, message)) return;
    if (message.type === 'history') this.#sent.set(peer, { history: this.#history, at: this.#env.now });
    this.#env.out.send(peer, message, this.#disk.kind === 'writing' ? this.#disk.write : undefined);
  }

  peerDown(peer: NodeId): void {
    this.#peers.delete(peer);
    this.#budget.lost(peer);
    this.#sent.delete(peer);
    this.partitionReports.lost(peer, this.#ring.members.has(peer) || this.#ring.out.has(peer));
  }

  /**
   * Whether enough linked peers have this node's history on disk for this node to leave: two peers, a kept node, or one peer in a ring of one
   * member. If all of those are leaving too, they may never pass the history on, so each usable peer must have it ([XFER-4]).
   */
  get isTold(): boolean {
    const told = this.#env.reach.linked().filter((peer) => this.#hasStored(peer));
    const isKept = told.some((peer) => this.#env.placement.isKept(peer));
    if (!isKept && told.length < (this.ring.members.size > 1 ? 2 : 1)) return false;
    const isUntold = (peer: NodeId): boolean => this.#env.reach.isUsable(peer) && !this.agrees(peer);
    return told.some((peer) => !this.isLeaving(peer)) || !this.#env.reach.peers().some(isUntold);
  }

  /** Whether all linked peers have the same history as this node. */
  get agreesWithAll(): boolean {
    return this.#env.reach.peers().every((peer) => this.agrees(peer));
  }

  agrees(peer: NodeId): boolean {
    return this.#peers.get(peer)?.digest === this.#digest;
  }

  /**
   * The peers that hear of a change at once. In a large ring, the node tells only a few, which tell others, so the news
   * takes a logarithmic number of hops. But a node that has lost a partition tells all peers, because they presume that
   * it has the data until it says what it has.
   */
  toTell(): readonly NodeId[] {
    const peersUp = this.#env.reach.peers();
    if (peersUp.length <= TOLD_AT_ONCE || this.#lostLately || this.#env.routes.group.isHub) return peersUp;
    return this.#env.random.pick(peersUp, FAN_OUT);
  }

  /**
   * One turn of gossip, with one random peer. In a crowd (a large room), a visitor skips more turns the more visitors its first gateway has
   * ([CROWD-7]). That is safe, because gateways push each change to their visitors.
   */
  gossip(): void {
    const { routes, random, pacing } = this.#env;
    const { home } = this.#env.reach;
    const hasOnlyHub = this.#env.routes.group.isOn && this.#env.reach.peers().length === 1;
    const turns = hasOnlyHub ? TURNS_WITH_HUB : TURNS_WHEN_AGREED;
    if (this.agreesWithAll && random.below(Math.max(turns, home ? routes.crowd.linksOf(home) : 0)) > 0) return;
    for (const peer of random.pick(this.#env.reach.peers(), 1)) if (!pacing.idle.defers(peer)) this.greet(peer);
  }

  receive(from: NodeId, message: MessageOf<'status' | 'history' | 'news'>): void {
    if (message.type === 'history') this.#reconcile(from, message.events);
    else if (message.type === 'news') this.#newsFrom(from, message);
    else this.#status(from, message);
  }

  /** Notes the `status` of a peer, which the hub may have passed on. */
  reported(from: NodeId, message: StatusReport): void {
    const { digest, stored, hidden, leaves } = message;
    this.#peers.set(from, { digest, stored, hidden, leaves, hasManyKeys: message.hasManyKeys === true });
    this.partitionReports.reported(from, message, this.#digest);
  }

  #status(from: NodeId, message: MessageOf<'status'>): void {
    const { digest } = message;
    this.reported(from, message);
    if (digest === this.#digest) return;
    if (digest === emptyDigest || this.#history.length === 0) {
      // A newcomer reports its empty history several times in a row, so it gets at most one answer a tick. The pause is no longer than that, because
      // a newcomer whose answer was lost soon founds a ring of its own.
      const { now, times } = this.#env;
      if (now < (this.#sent.get(from)?.at ?? Number.NEGATIVE_INFINITY) + times.ping) return;
      this.#sent.delete(from);
      this.#tellAll(from);
      return;
    }
    const missed = this.#deltaLog.since(digest);
    // If the peer has a history that this node once had, it gets the events since then.
    if (missed) this.#tellNews(from, missed, digest);
    // Otherwise the peer is ahead, or has diverged. A `news` message without events asks the peer to send its own.
    else this.#tellNews(from, [], this.#digest);
  }

  #tellNews(peer: NodeId, events: MembershipHistory, after: string): void {
    if (events.length > 0 && this.#isOnItsWay(peer)) return;
    this.#tell(peer, { type: 'news', events, after, digest: this.#digest });
  }

  #tellAll(peer: NodeId): void {
    if (this.#history.length === 0) return this.greet(peer);
    if (this.#isOnItsWay(peer)) return;
    this.#tell(peer, { type: 'history', events: this.#history });
  }

  /** A peer on a slow connection names many outdated digests before the history reaches it. An answer to each would fill the connection ([MEM-2]). */
  #isOnItsWay(peer: NodeId): boolean {
    const sent = this.#sent.get(peer);
    return sent?.history === this.#history && this.#env.now < sent.at + this.#env.times.suspectAfter;
  }

  /** Takes a peer's history, and answers with the merged one if the peer lacks events. */
  #reconcile(from: NodeId, events: MembershipHistory): void {
    this.#take(events);
    const isToTell =
      !areIrreconcilable(events, this.#history) || isSharedByMajority(this.#history, this.#peers.values());
    if (isToTell && unite(events, this.#history) !== events) this.#tellAll(from);
  }

  /** Takes the events that a peer has learnt since the common digest `after`, and answers with those that it lacks. */
  #newsFrom(from: NodeId, { events, after, digest }: MessageOf<'news'>): void {
    const own = after === this.#digest ? [] : this.#deltaLog.since(after);
    // Without a common digest, the events may be only a part of what this node lacks.
    const isNews = own === undefined ? false : this.#take(events);
    if (digest === this.#digest) return;
    const lacking = newIn(own ?? [], events);
    // If the digests still differ though the events were known, one node has folded events that the other learnt
    // recently. Only the whole history settles that.
    if (lacking.length > 0 && (isNews || events.length === 0)) this.#tellNews(from, lacking, after);
    else this.#tellAll(from);
  }

  /** Merges a peer's events into the history. Returns whether the digest has changed. */
  #take(events: MembershipHistory): boolean {
    if (hasExhaustedStamps(events)) return false;
    if (areIrreconcilable(events, this.#history)) {
      // No merge is possible: this node gives up its own history if most peers have the other one.
      if (!isSharedByMajority(events, this.#peers.values())) return false;
      return this.#learn(events);
    }
    const own = this.#history;
    const united = unite(own, events);
    if (united.length > this.#env.limits.historyEvents) return false;
    const digestBefore = this.#digest;
    this.#learn(united);
    this.#repeatDropped(own);
    this.#repeatDropped(events);
    return this.#digest !== digestBefore;
  }

  /** `part` was just merged into the history. Repeats those of its events that a checkpoint has dropped ([RING-16]). */
  #repeatDropped(part: MembershipHistory): void {
    const facts = droppedFacts(part, this.#history);
    if (facts.length > 0) this.say(facts);
  }

  /** Tells the linked peers about this node if anything has changed. Returns whether it has. */
  announce(hidden = this.#hidden): boolean {
    const extras = this.#env.inventory.isReading ? [] : this.#env.inventory.extras();
    const { leaves } = this.#env;
    const hints = new Set(this.#env.inventory.partitionsOutsideTrees());
    // Peers must hear when hints are gone. Until then, an owner that was away cannot trust its own answer that a key does not exist ([GET-6]).
    const hasAllHints = [...this.#hinted].every((partition) => hints.has(partition));
    const hasSameData = hasAllHints && leaves === this.#leaves && extras.join() === this.#extras.join();
    if (hasSameData && hidden === this.#hidden) return false;
    this.#hinted.clear();
    this.#extras = extras;
    this.#hidden = hidden;
    this.#leaves = leaves;
    for (const peer of this.#env.reach.peers())
      if (!hasSameData || !this.#env.pacing.idle.isAsleep(peer)) this.greet(peer);
    return true;
  }

  /** Adopts a history and stores it. Returns whether the digest has changed. */
  #learn(history: MembershipHistory): boolean {
    if (history === this.#history) return false;
    const isNews = this.#adopt(history);
    this.#persist();
    return isNews;
  }

  /** Returns whether the digest has changed. Folding the same events does not change it. */
  #adopt(history: MembershipHistory): boolean {
    const before = { ring: this.#ring, digest: this.#digest, history: this.#history };
    this.#history = history;
    this.#ring = foldHistory(history);
    this.#digest = digestWith(this.#ring, history);
    if (this.#digest === before.digest) return false;
    this.#deltaLog.add(before.digest, before.history, history);
    const moves = movesBetween(before.ring, this.#ring);
    this.#lostLately = moves.has(this.#env.self);
    this.partitionReports.ringChanged(moves, this.#ring, this.#digest);
    this.#env.out.notice({ kind: 'membership' });
    return true;
  }
}
