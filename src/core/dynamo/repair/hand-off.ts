/**
 * When the ring changes, partitions move to new owners (P§4.9). An old owner must not drop its data too early, and a new owner
 * must not answer "not found" for a key that it has yet to get. This file records the results of anti-entropy to decide both,
 * and drops the partitions that are handed over ([XFER-1]). Hinted handoff is in hints.ts.
 *
 *   covered(peer, p) = revision   the peer has committed all that this node had at that revision
 *   isWhole(p)                    this node lacks nothing that nodes within reach had, nor that absent nodes had, as far as
 *                                 any node here can know
 *
 * The invariant: a node drops its copies of a partition that it does not own only when every owner has committed all of it. If the node is
 * leaving, every owner within reach is enough, and at least W of them or a kept node.
 *
 * A kept node is whole once it has learnt all from the nodes within reach, and stays so while it is away ([KEEP-3]). Its
 * purpose is to serve a room whose tabs are gone for good, so it does not wait for them.
 */

import type { NodeId, Partition } from '../../ids.ts';
import type { SlicedWork } from '../../step/slices.ts';
import type { Alive } from '../../storage.ts';
import type { Opening } from '../capabilities/events.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Replica } from '../replica/replica.ts';
import type { Ring } from '../ring/fold.ts';
import { keeperZone } from '../ring/kept.ts';
import { partitionsOf } from '../ring/preference.ts';
import type { RefusingPeers } from './refusing-peers.ts';

type Env = Needs<'out' | 'slices' | 'placement' | 'reach' | 'inventory' | 'events' | 'copies' | 'routes'>;

type Completeness = Pick<Alive, 'ring' | 'partial'>;

/** The progress of catching up on one partition. It is valid only while the partition's count of lost values is still `losses`. */
interface Learnt {
  readonly losses: number;
  /** The nodes from which this node has *learnt* the partition: a comparison has left it with all that they had. */
  readonly from: NodeId[];
  /** Whether `from` has included, at some moment, all nodes within reach that may have data of the partition. */
  readonly isFromAll?: true;
}

export class HandOff {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #refusing: RefusingPeers;
  readonly #covered = new Map<NodeId, Map<Partition, number>>();
  readonly #learnt = new Map<Partition, Learnt>();
  /** The partitions that are whole: this node has caught up while no node with their data was absent, or has learnt all from a whole node. */
  readonly #whole = new Set<Partition>();
  /**
   * The *partial* (not whole) partitions, as this node's last run or another owner has reported them. The missing data
   * may be at a node that has been away ever since.
   */
  #partial = new Set<Partition>();
  /** By peer, the partitions that differed when it began its last comparison with this node, and whether it had all of each. */
  readonly #wholeAt = new Map<NodeId, Map<Partition, boolean>>();
  /**
   * Partitions that this node has yet to hand over, and that were complete while it owned them. Each has the nodes that were
   * absent by then.
   */
  readonly #wereWhole = new Map<Partition, readonly NodeId[]>();
  /** Partitions that were whole when this node's last run ended. `#wereOut`: the nodes that had been voted out of the ring by then. */
  #had = new Set<Partition>();
  #wereOut: ReadonlySet<NodeId> = new Set();
  #ringAtOpening: Ring | undefined;
  #storedAsPartial: readonly Partition[] = [];
  /** The number of partitions. In a ring with another number, their ids mean nothing. */
  #partitions = 0;
  /** Peers that do not know that this node may lack data. Usually the smaller id begins a comparison, but with these peers this node does. */
  readonly #unaware = new Set<NodeId>();
  /** The partition whose keys are being dropped, since it is handed over. */
  #dropping: Partition | undefined;

  constructor(env: Env, replica: Replica, refusing: RefusingPeers) {
    this.#env = env;
    this.#replica = replica;
    this.#refusing = refusing;
  }

  /** Storage was opened, or this node's ring has become part of a larger one: this node may have missed anything. */
  clear(): void {
    this.#covered.clear();
    this.#wholeAt.clear();
    for (const known of [this.#learnt, this.#whole, this.#wereWhole, this.#had]) known.clear();
    this.mayLack(this.#env.reach.linked());
    this.#dropping = undefined;
  }

  /** This node will begin the next comparison with these peers. They cannot know that it may lack data, as after a reopening or a refused write. */
  mayLack(peers: readonly NodeId[]): void {
    for (const peer of peers) this.#unaware.add(peer);
  }

  /** Storage was opened. The note of this node's last run lists the partitions that were not whole. The others that it owned were. */
  loading({ history, alive: note }: Opening): void {
    // A new database has no data, even if the ring names its node as an owner.
    if (history.length === 0 || note === undefined) return;
    const { self, ring } = this.#env;
    const owned = partitionsOf(ring, self);
    // The note may be about an earlier ring than the disk has: the disk has refused a later note, or the node was still
    // reading its entries. Then no partition counts as whole.
    const isOutdated = note.ring !== undefined && note.ring !== ring.hash;
    this.#partial = new Set(isOutdated ? owned : note.partial);
    this.#had = new Set(owned.filter((partition) => !this.#partial.has(partition)));
    this.#wereOut = ring.out;
    this.#ringAtOpening = ring;
    this.#partitions = ring.partitions;
  }

  /** A peer that has gone may come back without its data. */
  outOfReach(peer: NodeId): void {
    this.#covered.delete(peer);
    this.#wholeAt.delete(peer);
    this.#unaware.delete(peer);
    this.#dropping = undefined;
  }

  /**
   * The ring has changed. This node may lack data of partitions that it did not own
   * before. A peer that lost a partition and has it again may have dropped its data.
   */
  ringChanged(): void {
    const { partitions } = this.#env.ring;
    for (const partition of this.#env.inventory.extras())
      if (this.#whole.has(partition)) this.#wereWhole.set(partition, this.#absentWithData(partition));
    for (const partition of this.#wereWhole.keys())
      if (partitions !== this.#partitions || this.#env.placement.owns(partition)) this.#wereWhole.delete(partition);
    for (const known of [this.#learnt, this.#whole, this.#had, ...this.#wholeAt.values()]) {
      if (partitions !== this.#partitions) known.clear();
      // A kept node keeps its records even if it owns nothing for the moment: if it is voted out, it joins again in the
      // same step, with all its data.
      if (this.#isKept) continue;
      for (const partition of known.keys()) if (!this.#env.placement.owns(partition)) known.delete(partition);
    }
    this.#partitions = partitions;
    this.#covered.clear();
    this.#dropping = undefined;
  }

  /** Records that the peer has committed all that this node had of the partition when its change count was `revision`. */
  cover(peer: NodeId, partition: Partition, revision: number): void {
    const covered = this.#covered.get(peer) ?? new Map<Partition, number>();
    this.#covered.set(peer, covered.set(partition, revision));
  }

  /** This node lacks nothing that the peer had of the partition. `isWhole`: the peer has said that it had all. */
  learnt(partition: Partition, from: NodeId, isWhole: boolean): void {
    if (!this.#env.placement.owns(partition)) return;
    this.#env.events.emit('compared', from, partition);
    const losses = this.#replica.losses.of(partition);
    if (isWhole) this.#whole.add(partition);
    const learnt = this.#learnt.get(partition);
    if (learnt?.losses !== losses) this.#learnt.set(partition, { losses, from: [from] });
    else if (!learnt.from.includes(from)) learnt.from.push(from);
    // `isWhole` records its result. It is called now, since by the next request an owner may have gone, and the partition would not count as whole.
    this.isWhole(partition);
  }

  /** A peer begins a comparison in which these partitions differ. It may lack something of those in `partial`. */
  comparing(peer: NodeId, partitions: readonly Partition[], partial: readonly Partition[]): void {
    this.#wholeAt.set(peer, new Map(partitions.map((partition) => [partition, !partial.includes(partition)])));
  }

  /** That comparison has ended: this node lacks nothing that the peer had of these partitions, if it has owned them since ([XFER-10]). */
  synced(peer: NodeId, partitions: readonly Partition[]): void {
    const whole = this.#wholeAt.get(peer);
    this.#wholeAt.delete(peer);
    for (const partition of partitions) {
      const isWhole = whole?.get(partition);
      if (isWhole !== undefined) this.learnt(partition, peer, isWhole);
    }
  }

  /**
   * These partitions have become equal during a comparison, through other messages. That does not make them whole. Only
   * the sync state, which tracks how up to date this tab is, counts it ([SYNC-13]).
   */
  becameEqual(peer: NodeId, partitions: readonly Partition[]): void {
    for (const partition of partitions) this.#env.events.emit('compared', peer, partition);
  }

  /** Another owner has called these partitions incomplete. This node doubts them too, since it may know of fewer former owners. */
  doubts(partitions: readonly Partition[]): void {
    for (const partition of partitions) if (!this.#whole.has(partition)) this.#partial.add(partition);
  }

  /** Whether a key that this node lacks surely does not exist ([GET-6]). Owning is not enough: all owners may have changed while none was there. */
  isWhole(partition: Partition): boolean {
    const isWholeForGood = this.#isKept && (this.#whole.has(partition) || this.#had.has(partition));
    if (isWholeForGood && this.#replica.losses.of(partition) === 0) return true;
    if (!this.#hasLearntAll(partition)) return false;
    if (this.#whole.has(partition)) return true;
    if (this.#isMissed(partition) || this.#awaitsSource(partition)) return false;
    this.#whole.add(partition);
    return true;
  }

  /** Whether this node has yet to compare with a node within reach. A node that has returned is no longer absent, but may have further writes. */
  #awaitsSource(partition: Partition): boolean {
    const from = this.#learnt.get(partition)?.from;
    return this.#sources(partition).some((node) => !from?.includes(node));
  }

  /** The nodes within reach that may have data of the partition: its other owners, and those that have to hand it over. */
  #sources(partition: Partition): NodeId[] {
    const { primaries } = this.#env.placement.preference(partition);
    const owners = primaries.filter((node) => node !== this.#env.self && this.#env.reach.isUsable(node));
    return [...owners, ...this.#env.inventory.nonOwnersWith(partition)];
  }

  /** Whether this node is whole, or is the only owner and lacks only what its own disk has lost: no node brings that back. */
  hasAllThatIsLeft(partition: Partition): boolean {
    if (this.isWhole(partition)) return true;
    const isOnlyOwner =
      this.#env.placement.owns(partition) && this.#env.placement.preference(partition).primaries.length === 1;
    if (!isOnlyOwner || this.#replica.losses.of(partition) === 0) return false;
    return (
      this.#env.inventory.nonOwnersWith(partition).length === 0 &&
      (this.#whole.has(partition) || !this.#isMissed(partition))
    );
  }

  /**
   * Whether this node's data of the partition is enough for a prefix watch. A kept node that joined late may never meet the earlier owners.
   * A get must then doubt a "not found". But a watch goes on, and gets their keys if they return, so it does not wait for them ([KEEP-12]).
   */
  coversWatch(partition: Partition): boolean {
    return this.hasAllThatIsLeft(partition) || this.#isKeptAlone(partition);
  }

  /** Whether this is a kept node, and no node in the room can bring it more of the partition. */
  #isKeptAlone(partition: Partition): boolean {
    const expectsMember = this.#env.reach.unlinked.some((node) => this.#env.ring.members.has(node));
    return this.#isKept && !expectsMember && this.#sources(partition).length === 0;
  }

  get #isKept(): boolean {
    return this.#env.placement.isKept(this.#env.self);
  }

  /** Whether there may be acknowledged writes of the partition that only absent nodes have. */
  #isMissed(partition: Partition): boolean {
    if (this.#isKept && this.#env.placement.owns(partition) && this.#learnt.get(partition)?.isFromAll) return false;
    // A new owner may not know who had the partition before it came: any node may have, unless it has said otherwise.
    if (!this.#had.has(partition)) return this.#env.inventory.missing(partition, true).length > 0;
    const missing = this.#env.inventory.missing(partition, this.#partial.has(partition));
    // This node had the partition when it last ran, so it can lack only later writes. Each of those is at W nodes, none
    // of which was out by then. So a write can be out of reach only if at least W such nodes are absent.
    return missing.filter((node) => !this.#wereOut.has(node)).length >= this.#env.ring.w;
  }

  /**
   * The partitions, of these or of all that this node owns, of which it may lack something. That includes those that it
   * hands over, so that their new owner does not take incomplete data for all of it ([GET-13]).
   */
  partial(partitions = partitionsOf(this.#env.ring, this.#env.self)): { readonly partial?: readonly Partition[] } {
    const partial = partitions.filter((partition) =>
      this.#env.placement.owns(partition) ? !this.isWhole(partition) : !this.#handsOverAll(partition),
    );
    return partial.length > 0 ? { partial } : {};
  }

  /**
   * Whether this former owner can tell a new owner that it has all of the partition. Writes since it lost the partition
   * went to other nodes. If W of those have gone since, they may have taken the only copies of a write with them.
   */
  #handsOverAll(partition: Partition): boolean {
    const wereAbsent = this.#wereWhole.get(partition);
    if (wereAbsent === undefined) return false;
    return this.#absentWithData(partition).filter((node) => !wereAbsent.includes(node)).length < this.#env.ring.w;
  }

  #absentWithData(partition: Partition): NodeId[] {
    return this.#env.inventory.missing(partition, true).filter((node) => !this.#env.reach.isUsable(node));
  }

  /**
   * Whether this node owns the partition and has its data, so that `keys()` counts it as covered ([KEY-7]). This is weaker than whole: the
   * node may lack the writes of the time in which it was closed. The keeper may also lack writes that closed tabs have not synced: a visit
   * often ends before the first comparison, and the tab may never return ([KEEP-12]).
   */
  isFilled(partition: Partition): boolean {
    const { placement, options } = this.#env;
    if (!placement.owns(partition)) return false;
    if (this.isWhole(partition) || this.#isAsStored(partition)) return true;
    return options.zone === keeperZone && this.#isKeptAlone(partition) && this.#replica.losses.of(partition) === 0;
  }

  /**
   * For the note on disk: the partitions that this node's next run must take as partial. If the ring is unchanged, one that was whole at the
   * opening is not listed, even if this run could not confirm it. So a node that restarts twice while all others are away still knows what it had.
   */
  toStore(): Completeness {
    const isAsOpened = this.#env.ring.hash === this.#ringAtOpening?.hash;
    const partial = (this.partial().partial ?? []).filter((partition) => !(isAsOpened && this.#isAsStored(partition)));
    this.#storedAsPartial = partial;
    const ring = this.#env.ring.hash;
    return partial.length > 0 ? { ring, partial } : { ring };
  }

  /** Whether all partitions that the note on disk lists as partial have become whole since. */
  get hasFilledAll(): boolean {
    return this.#storedAsPartial.length > 0 && this.#storedAsPartial.every((partition) => this.#whole.has(partition));
  }

  /** Whether the partition was complete when this node's last run ended, and storage has lost nothing of it since. */
  #isAsStored(partition: Partition): boolean {
    return this.#had.has(partition) && this.#replica.losses.of(partition) === 0;
  }

  /** Whether this node has learnt all from the nodes that were within reach at some time since its last loss. */
  #hasLearntAll(partition: Partition): boolean {
    const losses = this.#replica.losses.of(partition);
    const learnt = this.#learnt.get(partition);
    if (learnt?.losses === losses && learnt.isFromAll) return true;
    const from = learnt?.losses === losses ? learnt.from : undefined;
    const { self, ring } = this.#env;
    const others = this.#env.placement.preference(partition).primaries.filter((node) => node !== self);
    const sources = this.#sources(partition);
    if (others.length > 0 && sources.length === 0) return false;
    // With no other owner and no old owner, there is nothing to learn. But a value that this node has lost itself stays missing.
    const isAlone = sources.length === 0 && !this.#replica.losses.isInDoubt(partition, this.#env.now);
    // The ring has other members, and an absent one may have data of the partition. So this result is not recorded, and is checked again each time.
    if (isAlone && ring.members.size > 1) return true;
    if (!isAlone && !(from && sources.every((node) => from.includes(node)))) return false;
    this.#learnt.set(partition, { losses, from: from ?? [], isFromAll: true });
    this.#replica.losses.settled(partition);
    return true;
  }

  /**
   * The partitions to compare with a peer: those that the peer is to take over, and those that both own. For
   * the latter, the node with the smaller id begins, or one that may lack something unknown to the peer.
   */
  toCompare(peer: NodeId): Partition[] {
    const { self, ring } = this.#env;
    // Between a kept node and a tab, the kept node begins.
    const isFirst = this.#isKept === this.#env.placement.isKept(peer) ? self < peer : this.#isKept;
    const begins = this.#unaware.delete(peer) || isFirst;
    const isBehindHub = this.#env.routes.group.bringsKeysOf(peer);
    return partitionsOf(ring, peer).filter((partition) => {
      if (this.#env.placement.owns(partition)) return isBehindHub ? this.#mustLearn(partition, peer) : begins;
      if (this.#isLeftToHolds(peer, partition)) return false;
      // A partition that the peer had already is compared again: its storage may have lost some of it since.
      return this.#replica.forest.has(partition) && this.#dropping !== partition;
    });
  }

  /**
   * Whether this node must still compare the partition with this owner. Tabs that have a hub stay equal through it, and skip routine
   * comparisons. But a partition becomes whole only by a comparison with each owner ([GROUP-3]).
   */
  #mustLearn(partition: Partition, peer: NodeId): boolean {
    const learnt = this.#learnt.get(partition);
    const hasLearnt = learnt?.losses === this.#replica.losses.of(partition) && learnt.from.includes(peer);
    return !hasLearnt && !this.isWhole(partition);
  }

  /** Whether a partition waits for a comparison with this other owner. */
  awaits(peer: NodeId): boolean {
    const { ring, placement } = this.#env;
    return partitionsOf(ring, peer).some((partition) => placement.owns(partition) && this.#mustLearn(partition, peer));
  }

  /** The nodes that share a partition with this node, or are to take one over. */
  partners(): ReadonlySet<NodeId> {
    const { self, ring } = this.#env;
    const partners = new Set<NodeId>();
    for (const partition of [...partitionsOf(ring, self), ...this.#env.inventory.extras()]) {
      if (partners.size === ring.members.size) break;
      for (const node of this.#env.placement.preference(partition).primaries) partners.add(node);
    }
    return partners;
  }

  #isUncovered(peer: NodeId, partition: Partition): boolean {
    if (!this.#replica.forest.has(partition) || this.#dropping === partition) return false;
    const { copies } = this.#env;
    if (this.#isLeftToHolds(peer, partition))
      return copies.isCatchingUp() || this.#replica.forest.allKeys(partition).some((key) => copies.isUnsynced(key));
    return this.#covered.get(peer)?.get(partition) !== this.#replica.revision(partition);
  }

  /**
   * Whether the hand-over to this peer needs no comparison. That is so if the peer is the keeper, and this node *holds*
   * all its keys of the partition (it stores their whole prefixes). The sync state and the holds send those keys one by
   * one, whereas a comparison would make the keeper load all its entries ([WAKE-6]).
   */
  #isLeftToHolds(peer: NodeId, partition: Partition): boolean {
    const { copies, leaves } = this.#env;
    const replica = this.#replica;
    // Only a comparison tells the keeper that a former owner had all of the partition ([GET-13]).
    if (!copies.isConfirmedBy(peer) || leaves || !replica.isOpen || this.#wereWhole.has(partition)) return false;
    return replica.forest.has(partition) && replica.forest.allKeys(partition).every((key) => copies.isHeld(key));
  }

  /** The primaries that still have to take something over. */
  uncovered(): Set<NodeId> {
    const peers = new Set<NodeId>();
    for (const partition of this.#env.inventory.extras()) {
      for (const peer of this.#env.placement.preference(partition).primaries) {
        if (this.#isUncovered(peer, partition)) peers.add(peer);
      }
    }
    return peers;
  }

  /** Drops the partitions that are handed over entirely. */
  dropHandedOver(): void {
    const { slices } = this.#env;
    if (this.#replica.isOpen && !slices.isUnderWay('drop')) slices.begin('drop', this.#drop());
  }

  *#drop(): SlicedWork {
    for (const partition of this.#env.inventory.extras()) {
      const keys = this.#handedOverKeys(partition);
      if (keys.length === 0 || keys.some((key) => this.#replica.uncommitted(key) !== undefined)) continue;
      const entries = keys.map((key) => [key, this.#replica.indexed(key)?.entry] as const);
      const isHandedOver = this.#isHandedOver(partition);
      this.#dropping = partition;
      this.#wereWhole.delete(partition);
      for (const [key, entry] of entries) {
        // This loop spans several steps. If the ring or a peer has changed meanwhile, it stops, and the remaining keys are compared again.
        if (this.#dropping !== partition) break;
        const isHeld = this.#env.copies.staysHere(key);
        if (this.#replica.indexed(key)?.entry === entry && (isHandedOver || isHeld)) this.#replica.drop(key, isHeld);
        yield;
      }
      if (this.#dropping === partition) this.#env.out.mark('transfer-done');
      this.#dropping = undefined;
    }
  }

  /**
   * The keys that this node may stop storing as a replica. Usually all owners must have them. For held keys, the owners within
   * reach are enough: such a key stays on this disk as a local copy, which is sent to the absent owners when they come. Phones
   * are never all open at once, and would otherwise compare such keys at each meeting for ever ([HOLD-5]).
   */
  #handedOverKeys(partition: Partition): string[] {
    const env = this.#env;
    const { forest } = this.#replica;
    if (this.#isHandedOver(partition)) return forest.allKeys(partition).filter((key) => !env.copies.needsEntry(key));
    const present = env.placement.preference(partition).primaries.filter((peer) => env.reach.isUsable(peer));
    if (present.length === 0 || present.some((peer) => this.#isUncovered(peer, partition))) return [];
    // If some keys are not held, none is given up, so that this node can still tell a new owner that it has the whole partition ([GET-13]).
    const keys = forest.allKeys(partition);
    return keys.every((key) => env.copies.isHeld(key)) ? keys : [];
  }

  /** Whether other nodes have all that is here, even if this node's disk refuses to delete it. */
  get hasHandedOverAll(): boolean {
    return (
      this.#env.copies.isHandedOver() &&
      this.#env.inventory.partitionsOutsideTrees().length === 0 &&
      this.#env.inventory.extras().every((partition) => this.#isHandedOver(partition))
    );
  }

  /** Whether all that this leaving node has is also at an owner that stays. That may be too few copies for the leave to end. */
  get isCopiedElsewhere(): boolean {
    const { self, ring, placement, reach, copies, inventory } = this.#env;
    if (ring.members.has(self) || !copies.isHandedOver() || inventory.partitionsOutsideTrees().length > 0) return false;
    const hasCopy = (peer: NodeId, partition: Partition): boolean =>
      reach.isLeaving(peer) === false && !this.#isUncovered(peer, partition);
    return inventory
      .extras()
      .every((partition) => placement.preference(partition).primaries.some((peer) => hasCopy(peer, partition)));
  }

  #isHandedOver(partition: Partition): boolean {
    const { ring, leaves } = this.#env;
    const { primaries } = this.#env.placement.preference(partition);
    const missing = primaries.filter((peer) => this.#isUncovered(peer, partition));
    if (!leaves) return primaries.length > 0 && missing.length === 0;
    // A leaving node does not wait for dead peers: an acked write is promised W copies, or one that outlives all tabs ([XFER-11]).
    const isKept = primaries.some((peer) => this.#env.placement.isKept(peer) && !missing.includes(peer));
    const enough = isKept || primaries.length - missing.length >= Math.min(ring.w, primaries.length);
    const takesNothing = (peer: NodeId) => !this.#env.reach.isUsable(peer) || this.#refusing.isPaused(peer);
    return primaries.length > 0 && enough && missing.every(takesNothing);
  }
}
