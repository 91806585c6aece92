/**
 * Common to all parts of a node: its id, the time of this step, the ring, the usable nodes, and the outbox. The
 * invariant: a part knows other parts only by its constructor. Whatever all parts need of a few of them is asked here.
 */
import { Calls } from './calls.ts';
import type { NodeOptions, Times } from './config.ts';
import type { NodeId, Partition } from './ids.ts';
import type { Limits } from './limits.ts';
import type { Lines, Wait } from './line/lines.ts';
import { Outbox } from './outbox.ts';
import { Random } from './random.ts';
import type { Ring } from './ring/fold.ts';
import { isKeptZone, keptNodesOf } from './ring/kept.ts';
import { type Preference, preferenceOf } from './ring/preference.ts';
import { Slices } from './slices.ts';
import type { Found, Read } from './storage.ts';
import { Timers } from './timers.ts';
import type { Seen } from './version/seen.ts';

/** The parts that the environment asks. */
export interface Sources {
  readonly membership: {
    readonly ring: Ring;
    readonly isWaiting: boolean;
    isLeaving(peer: NodeId): boolean | undefined;
    readonly partitionHolders: {
      mayHold(node: NodeId, partition: Partition): boolean;
      isClear(node: NodeId, partition: Partition): boolean;
    };
  };
  readonly detector: {
    usable(node: NodeId): boolean;
    via(node: NodeId): NodeId | undefined;
    linked(): readonly NodeId[];
  };
  readonly replica: {
    readonly isOpen: boolean;
    readonly size: number;
    place(key: string): { readonly partition: Partition };
    readonly forest: { has(partition: Partition): boolean; partitions(): readonly Partition[] };
    partitionsOutsideTrees(): Iterable<Partition>;
  };
  readonly lines: Pick<Lines, 'isOverdue' | 'carried'>;
  readonly rest: { defers(peer: NodeId): boolean; readonly defersAll: boolean; extraLease(peer: NodeId): number };
  readonly holds: { prefixOf(key: string): string | undefined; readonly isHandedOver: boolean };
  readonly unsynced: {
    committed(node: NodeId, key: string, seen: Seen): void;
    acknowledged(key: string, seen: Seen, acks: readonly NodeId[]): void;
  };
  readonly crowd: {
    readonly isOn: boolean;
    readonly isVisitor: boolean;
    isGuest(peer: NodeId): boolean;
    linksOf(member: NodeId): number;
  };
  readonly gateways: { readonly usable: readonly NodeId[]; readonly routes: ReadonlyMap<NodeId, NodeId> };
  readonly uptime: {
    at(now: number): number;
    atMost(now: number, most: number): number;
    awake(now: number): number;
    visitMs(now: number): number;
    readonly hasReturned: boolean;
  };
}

export class Environment {
  readonly options: NodeOptions;
  readonly self: NodeId;
  /** A node without a zone is its own. */
  readonly zone: string;
  readonly limits: Limits;
  readonly out: Outbox;
  readonly timers = new Timers();
  readonly slices = new Slices(this);
  readonly random: Random;
  readonly calls: Calls;
  /** Time of the step that is running. */
  now = 0;
  /** The nodes that the introducer lists in the room, and to which the driver has no link. */
  introducedWithoutLink: readonly NodeId[] = [];
  /** Whether the introducer has said who is in the room, at any time since this node's start ([PUT-15]). */
  isIntroduced = true;
  /** Whether this node is leaving: then it does not wait for dead peers to take over its data ([XFER-3]). */
  leaves = false;
  /** Whether the disk has refused a write since it was closed, and is not open again yet ([STO-2]). */
  diskIsClosed = false;
  readonly #sources: Sources;
  /** By the id of a read, the callback that waits for storage to answer. */
  readonly #reads = new Map<number, (found: Found) => void>();
  #times: { readonly of: Ring | undefined; readonly times: Times };

  constructor(options: NodeOptions, sources: Sources) {
    this.options = options;
    this.self = options.self;
    this.zone = options.zone || options.self;
    this.limits = options.limits;
    this.out = new Outbox(options.self);
    this.random = new Random(options.seed);
    this.calls = new Calls(this.random, this.timers);
    this.#sources = sources;
    this.#times = { of: undefined, times: options.times };
  }

  /** Asks storage for a part of a key. If another storage is opened meanwhile, that one answers. */
  read(asked: Omit<Read, 'id'>, then: (found: Found) => void): void {
    const id = this.calls.nextId();
    this.#reads.set(id, then);
    this.out.read({ id, ...asked });
  }

  /** Storage has answered. */
  found(id: number, found: Found): void {
    const then = this.#reads.get(id);
    this.#reads.delete(id);
    then?.(found);
  }

  /** A node has acked these writes of the key, which may make them synced ([SYNC-4]). */
  committed(node: NodeId, key: string, seen: Seen): void {
    this.#sources.unsynced.committed(node, key, seen);
  }

  /** The client's copy of an earlier write has these acks. It is a write of this device, like any other ([SYNC-1]). */
  copied(key: string, seen: Seen, acks: readonly NodeId[]): void {
    this.#sources.unsynced.acknowledged(key, seen, acks);
  }

  get ring(): Ring {
    return this.#sources.membership.ring;
  }

  /** The times that hold: the ring's where it sets them ([CFG-1]), else the node's own. */
  get times(): Times {
    const { ring } = this;
    if (this.#times.of !== ring) this.#times = { of: ring, times: { ...this.options.times, ...ring.config?.times } };
    return this.#times.times;
  }

  /** Milliseconds that the room has run, as far as this node knows. */
  get uptime(): number {
    return this.#sources.uptime.at(this.now);
  }

  /** The room's time in seconds, by which writes, replacements and deletions are dated ([DEL-2]): rather too late than too early. */
  get second(): number {
    return Math.floor(this.#sources.uptime.atMost(this.now, this.times.reapMemory) / 1000);
  }

  /** The room's day: each new day, nodes forget what has had its time. */
  get day(): number {
    return this.dayOf(this.uptime);
  }

  dayOf(uptime: number): number {
    return Math.floor(uptime / this.options.times.day);
  }

  /** Like `now`, without the time in which this node stood still. */
  get awake(): number {
    return this.#sources.uptime.awake(this.now);
  }

  /** For how many ms this node has run without a break. */
  get visitMs(): number {
    return this.#sources.uptime.visitMs(this.now);
  }

  /** Whether this node has come back after a break ([MEM-32]). */
  get hasReturned(): boolean {
    return this.#sources.uptime.hasReturned;
  }

  /** Whether this run may last only seconds. A node that joins at once means to stay, but the keeper's nodes close with their tabs. */
  get mayCloseSoon(): boolean {
    return this.options.join !== 'now' || this.isKept(this.self) || this.hasReturned;
  }

  /**
   * N, or the number of nodes in the room if it has fewer: members, and nodes that no
   * link reaches. So a node that is cut off does not call a single copy enough ([PUT-12]).
   */
  get copies(): number {
    const { members, n } = this.ring;
    if (members.size >= n || this.mayBeApart) return n;
    return Math.max(1, Math.min(n, new Set([...members.keys(), ...this.unlinked]).size));
  }

  /**
   * Whether this ring may be only a part of the room. Without the introducer, a node of a small ring cannot tell that it is alone
   * ([PUT-15]). A guest knows that it is not ([INV-3]).
   */
  get mayBeApart(): boolean {
    return this.#sources.membership.isWaiting || (!this.isIntroduced && this.ring.members.size < this.ring.n);
  }

  /**
   * The nodes that may hold data of the partition that no reachable node has: its absent owners and former owners.
   *
   * With `isInDoubt`, it adds each member, each node that is out and each linked node, unless that node has reported that
   * it holds nothing of the partition. Linked nodes count because one may be a member that this node does not know yet.
   */
  missing(partition: Partition, isInDoubt: boolean): NodeId[] {
    const { partitionHolders } = this.#sources.membership;
    const { primaries } = this.preference(partition);
    const others = new Set([...this.ring.members.keys(), ...this.ring.out, ...this.linked()]);
    return [...others].filter((node) => {
      if (node === this.self) return false;
      if (isInDoubt && !partitionHolders.isClear(node, partition)) return true;
      return !this.isUsable(node) && (primaries.includes(node) || this.#mayHold(node, partition));
    });
  }

  preference(partition: Partition): Preference {
    return preferenceOf(this.ring, partition);
  }

  preferenceOf(key: string): Preference {
    return this.preference(this.partitionOf(key));
  }

  partitionOf(key: string): Partition {
    return this.#sources.replica.place(key).partition;
  }

  /** Whether this node is a primary of the partition. */
  owns(partition: Partition): boolean {
    return this.preference(partition).primaries.includes(this.self);
  }

  /** Whether this node holds a prefix of the key, whoever owns the key ([HOLD-1]). */
  holds(key: string): boolean {
    return this.heldPrefixOf(key) !== undefined;
  }

  /** Whether the held keys no longer keep this node from leaving. */
  get hasHandedOverHeld(): boolean {
    return this.#sources.holds.isHandedOver;
  }

  heldPrefixOf(key: string): string | undefined {
    return this.#sources.holds.prefixOf(key);
  }

  /** Whether the node owns every partition ([KEEP-1]). This node knows that of itself also while it is out. */
  isKept(node: NodeId): boolean {
    if (node === this.self) return isKeptZone(this.options.zone) && !this.leaves;
    return keptNodesOf(this.ring).includes(node);
  }

  /** The kept nodes that own the key beside its N owners. R of the N meet W of the N, so these count only if owners fail to answer. */
  keptBeyondN(key: string): readonly NodeId[] {
    return keptNodesOf(this.ring).length === 0 ? [] : this.preferenceOf(key).primaries.slice(this.ring.n);
  }

  /** Whether a request sent now will likely be answered. */
  isUsable(node: NodeId): boolean {
    const { detector, gateways } = this.#sources;
    return node === this.self || detector.usable(node) || gateways.routes.has(node);
  }

  /** A visitor of a crowd also reads from former members: they have links to all gateways while they hand their data over. */
  isReadable(node: NodeId): boolean {
    return this.isUsable(node) || (this.crowd.isVisitor && this.ring.known.has(node) && !this.ring.members.has(node));
  }

  /** Usable nodes that are no primaries of the partition but may hold data of it ([GET-9]). */
  holders(partition: Partition): readonly NodeId[] {
    const { primaries } = this.preference(partition);
    return [this.self, ...this.#sources.detector.linked()].filter(
      (node) => !primaries.includes(node) && this.#mayHold(node, partition) && this.isUsable(node),
    );
  }

  /** Whether some entries of the storage are not loaded yet: they may be of any partition ([STO-7]). */
  get isReading(): boolean {
    return !this.#sources.replica.isOpen;
  }

  /** Whether this node has more keys than one page of a pull takes ([AE-7]). */
  get hasManyKeys(): boolean {
    return this.#sources.replica.size > this.limits.pageKeys;
  }

  /** The partitions of which this node holds plain copies without being a primary. */
  extras(): readonly Partition[] {
    return this.#sources.replica.forest.partitions().filter((partition) => !this.owns(partition));
  }

  /** The partitions of others of which this node has hints, or keys on their way to the disk. */
  partitionsOutsideTrees(): readonly Partition[] {
    return [...this.#sources.replica.partitionsOutsideTrees()].filter((partition) => !this.owns(partition));
  }

  /** The nodes in the room that no link reaches, not even a relayed one. */
  get unlinked(): readonly NodeId[] {
    const { detector } = this.#sources;
    return this.introducedWithoutLink.filter((node) => detector.via(node) === undefined || !detector.usable(node));
  }

  /** Whether the peer's answer would be here by now, however slow the link is ([NET-14]). */
  isOverdue(peer: NodeId, wait: Wait): boolean {
    return this.#sources.lines.isOverdue(peer, wait);
  }

  get rest(): Sources['rest'] {
    return this.#sources.rest;
  }

  get carried(): Lines['carried'] {
    return this.#sources.lines.carried;
  }

  /** The bytes of states that may be under way to a peer. Behind a relay, all senders share one link, and so one window. */
  windowTo(peer: NodeId): number {
    const isRelayed = this.#sources.detector.via(peer) !== undefined;
    return this.limits.windowBytes / (isRelayed ? Math.max(1, this.peers().length) : 1);
  }

  /** The peers with a link, direct or relayed, suspected or not. */
  linked(): readonly NodeId[] {
    return this.#sources.detector.linked();
  }

  /** The linked peers without this member's visitors in a crowd, which are too many to tell of each change. */
  peers(): readonly NodeId[] {
    const { crowd } = this.#sources;
    return crowd.isOn ? this.linked().filter((peer) => !crowd.isGuest(peer)) : this.linked();
  }

  /** The peers with a link, and the members that a gateway reaches ([CROWD-3]). */
  reached(): readonly NodeId[] {
    const { routes } = this.#sources.gateways;
    return routes.size > 0 ? [...new Set([...this.linked(), ...routes.keys()])] : this.linked();
  }

  get crowd(): Sources['crowd'] {
    return this.#sources.crowd;
  }

  /** The gateway that watches for this node, if it is a visitor in a crowd ([CROWD-4]). */
  get home(): NodeId | undefined {
    return this.#sources.gateways.usable[0];
  }

  /** Whether a peer is leaving the ring, and so takes nothing over. Undefined if it has not said. */
  isLeaving(peer: NodeId): boolean | undefined {
    return this.#sources.membership.isLeaving(peer);
  }

  #mayHold(node: NodeId, partition: Partition): boolean {
    const { membership, replica } = this.#sources;
    if (node !== this.self) return membership.partitionHolders.mayHold(node, partition);
    return this.isReading || replica.forest.has(partition);
  }
}
