/**
 * [S7] Acks are honest. When a put is answered, each node in its receipt has committed the write, or one that replaced
 * it. These are W distinct nodes, or the receipt says `under`. Only primaries that have committed strictly count as
 * durable.
 *
 * A destroyed disk may take some writes, which are then excused. (A run destroys at most one disk.)
 * - A disk that is wiped or removed may take a write whose receipt names fewer than two primaries that committed
 *   strictly.
 * - A power cut may take a write if no other disk holds it at that moment, and if no primary committed it strictly, or
 *   the only one that did has lost its disk before.
 * - A node that leaves must have handed over everything, but with W = 1 perhaps only to the disk that was destroyed. Only
 *   the last node of its ring takes everything with it, also if members that were removed still run.
 *
 * A liar may take more ([VER-8]). A write is excused if fewer than W honest nodes have acknowledged it, if a liar
 * coordinated it, or if a liar has said that it was replaced: nodes that have heard this need not store it.
 */

import type { ClientReply } from '../../src/core/client-requests.ts';
import { isKeptZone } from '../../src/core/dynamo/ring/kept.ts';
import type { Sighting } from '../../src/core/dynamo/version/seen.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import type { CoreView } from '../../src/core/view.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Loss, Observer } from '../world/observer.ts';
import { isPromisedTwice, type ReadOperation, type WriteOperation, type WriteReceipt } from '../world/operation-log.ts';
import type { World } from '../world/world.ts';

/** The number of members, and N, R and W, as a host knows them from this time on. */
interface KnownRing {
  readonly at: number;
  readonly members: number;
  readonly n: number;
  readonly r: number;
  readonly w: number;
}

/** More than the hosts that commit at one time. */
const hostsCounted = 50;

export class AcksChecker implements Observer {
  readonly #world: World;
  #onLosingDisk: readonly WriteOperation[] = [];
  /** Writes that the destroyed disk has lost. */
  readonly #destroyed = new Set<WriteOperation>();
  /** Writes that each host has committed relaxed. Its next strict commit makes them durable. */
  readonly #relaxed = new Map<Host, WriteOperation[]>();
  /** By host and key, the sightings that the host has committed, until it loses data. */
  readonly #counted = new Map<Host, Map<string, Map<string, Sighting>>>();
  /** Writes that any disk has lost, in whatever way. */
  readonly #lostOnce = new Set<WriteOperation>();
  /** The rings that each host with a process has known, in the order of their times. */
  readonly #rings = new Map<NodeId, KnownRing[]>();

  constructor(world: World) {
    this.#world = world;
  }

  stopped(host: Host): void {
    this.#rings.delete(host.id);
  }

  stepped(host: Host, input: Input, ready: Ready): void {
    // An opening commits its epoch strictly.
    if (input.type === 'opened') this.#flushed(host);
    const news = ready.writes?.writes.some(({ kind }) => kind === 'history') || input.type === 'opened';
    if (!news || host.core === undefined) return;
    const { members, ring } = host.core.view();
    const rings = this.#rings.get(host.id) ?? [];
    rings.push({
      at: this.#world.now,
      members: present(members),
      n: ring.n,
      r: ring.r,
      w: ring.w,
    });
    this.#rings.set(host.id, rings);
  }

  committed(host: Host, batch: WriteBatch): void {
    const relaxed = this.#relaxed.get(host) ?? [];
    this.#relaxed.set(host, relaxed);
    const counted = this.#counted.get(host) ?? new Map<string, Map<string, Sighting>>();
    // Hosts that were closed for good are forgotten. A host that comes back is counted again.
    this.#counted.delete(host);
    this.#counted.set(host, counted);
    const [oldest] = this.#counted.keys();
    if (oldest !== undefined && this.#counted.size > hostsCounted) this.#counted.delete(oldest);
    for (const write of batch.writes) {
      if (write.kind !== 'key') continue;
      if (write.entry === undefined) {
        this.#dropped(write.key);
        continue;
      }
      const ofKey = counted.get(write.key) ?? new Map<string, Sighting>();
      counted.set(write.key, ofKey);
      for (const operation of this.#world.log.seenIn(write.key, write.entry.seen, ofKey)) {
        if (operation.keptBy.has(host.id)) continue;
        operation.committedBy.add(host.id);
        operation.keptBy.add(host.id);
        relaxed.push(operation);
      }
    }
    if (batch.reaped) relaxed.push(...this.#reapedAtOnce(host));
    if (batch.strict) this.#flushed(host);
  }

  /** A write with a date of weeks ago is committed in the reaped set, and never in an entry ([REAP-1]). */
  #reapedAtOnce({ id, disk }: Host): WriteOperation[] {
    const pending = [...this.#world.log.writes.values()].filter(({ status }) => status === 'pending');
    const reaped = pending.filter(({ key, dot, keptBy }) => dot && !keptBy.has(id) && disk.hasReaped(key, dot));
    for (const operation of reaped) {
      operation.committedBy.add(id);
      operation.keptBy.add(id);
    }
    return reaped;
  }

  /** If a write was left to one disk, and that disk was lost while this one gave up its copy, both copies are gone. */
  #dropped(key: string): void {
    for (const write of this.#world.log.writesOf(key)) {
      if (write.leftToOne && this.#lostOnce.has(write) && !this.#isOnSomeDisk(write, undefined)) write.excused = true;
    }
  }

  /**
   * A write that the disk has lost cannot become durable there. Rot does not count, since the disk does not know of it.
   */
  #forgetRelaxed(host: Host, write: WriteOperation): void {
    const relaxed = this.#relaxed.get(host) ?? [];
    this.#relaxed.set(
      host,
      relaxed.filter((operation) => operation !== write),
    );
  }

  #flushed(host: Host): void {
    for (const operation of this.#relaxed.get(host) ?? []) {
      operation.strictlyBy.add(host.id);
    }
    this.#relaxed.delete(host);
  }

  answered(operation: ReadOperation | WriteOperation, reply: ClientReply): void {
    if (operation.kind === 'get') this.#read(operation, reply);
    if (operation.kind === 'get' || reply.kind !== 'put' || !reply.outcome.ok) return;
    const { acks, quorum, durable, hinted } = reply.outcome;
    const liars = acks.filter((node) => this.#world.lies.has(node)).length;
    if (this.#world.lies.hasTouched(operation)) {
      operation.excused = true;
      return;
    }
    if (liars > 0 && acks.length - liars < this.#needed(operation, operation.w, 'w')) operation.excused = true;
    const say = (text: string): void =>
      this.#world.report('S7', `write ${operation.index} of ${operation.key}: ${text}`);
    for (const node of acks) {
      if (!operation.committedBy.has(node) && !this.#world.lies.has(node))
        say(`acknowledged by ${shortName(node)}, whose disk has not committed it`);
    }
    if (new Set(acks).size !== acks.length) say('a node is counted twice');
    if (acks.length === 0) say('acknowledged by nobody');
    // A kept node owns each key, also while it keeps a hint for another owner ([KEEP-1]).
    const isOwner = (node: NodeId): boolean =>
      isKeptZone(this.#world.host(node)?.zone ?? '') || !hinted.some(({ by }) => by === node);
    const promised = acks.filter((node) => operation.strictlyBy.has(node) && isOwner(node));
    if (durable > promised.length + liars)
      say(`durable on ${durable} nodes, but promised by ${promised.map(shortName)}`);
    if (quorum === 'met' && acks.length < this.#needed(operation, operation.w, 'w'))
      say(`a quorum of ${acks.map(shortName)} only`);
    if (quorum === 'under') this.#world.mark('under quorum');
    if (hinted.length > 0) this.#world.mark('hinted');
    if (this.#mayHaveVanished(operation) && !this.#isOnSomeDisk(operation, undefined)) {
      this.#excuse(operation, 'wiped', false);
    }
  }

  /** Whether a write can rightly be on no disk when its receipt arrives: it was lost, or is forgotten already ([DEL-2]). */
  #mayHaveVanished(write: WriteOperation): boolean {
    const isForgettable = write.kind === 'delete' || write.replacedAt !== undefined;
    return this.#lostOnce.has(write) || isForgettable || this.#world.plan.liars !== undefined;
  }

  /** [GET-1] The quorum of a get needs R answers. */
  #read(read: ReadOperation, reply: ClientReply): void {
    if (reply.kind !== 'get' || reply.outcome.quorum === 'under') return;
    const { replicas } = reply.outcome;
    if (replicas.length >= this.#needed(read, read.r, 'r')) return;
    // A kept node stands for the owners that do not answer, unless the client has named R ([KEEP-3]).
    if (read.r === 0 && replicas.some((node) => isKeptZone(this.#world.host(node)?.zone ?? ''))) return;
    this.#world.report('GET-1', `read ${read.index} of ${read.key}: a quorum of ${replicas.map(shortName)} only`);
  }

  losing(host: Host, before: boolean, loss: Loss): void {
    if (before) {
      const writes = [...host.disk.keys()].flatMap((key) => this.#world.log.writesOf(key));
      this.#onLosingDisk = writes.filter((write) => isOn(host, write));
      return;
    }
    this.#counted.delete(host);
    for (const write of this.#onLosingDisk) {
      if (isOn(host, write)) continue;
      // The disk that had promised to keep the write may have been destroyed before.
      const isDurable = [...write.strictlyBy].some((node) => write.keptBy.has(node));
      write.keptBy.delete(host.id);
      this.#lostOnce.add(write);
      if (loss !== 'rotten') this.#forgetRelaxed(host, write);
      if (loss !== 'power-cut' && loss !== 'handed-over') this.#destroyed.add(write);
      if (this.#isOnSomeDisk(write, host)) continue;
      this.#excuse(
        write,
        loss,
        isDurable,
        this.#isLast(host) || (this.#destroyed.has(write) && this.#handsToOne(host)),
      );
    }
  }

  /** Whether the ring has no members left, and no linked node could take over. */
  #isLast(host: Host): boolean {
    const others = this.#world.live().filter((other) => other !== host && !other.leaving);
    return (
      this.#rings.get(host.id)?.at(-1)?.members === 0 &&
      others.every(({ id }) => !this.#world.network.whole(host.id, id))
    );
  }

  #handsToOne(leaver: Host): boolean {
    const ring = this.#rings.get(leaver.id)?.at(-1);
    return ring !== undefined && Math.min(ring.w, ring.members) === 1;
  }

  #excuse(write: WriteOperation, loss: Loss, isDurable: boolean, mayLeaveWithIt = false): void {
    if (write.excused) return;
    if (loss === 'handed-over') {
      // Without a receipt, no client was promised anything.
      if (mayLeaveWithIt) write.excused = true;
      else if (write.receipt && !this.#world.hosts.some((host) => isOn(host, write)))
        this.#world.report('leave', `write ${write.index} of ${write.key} left with the node`);
      return;
    }
    const isPromised = loss === 'power-cut' ? isDurable && (write.receipt?.durable ?? 0) > 0 : isPromisedTwice(write);
    if (!isPromised) write.excused = true;
  }

  /**
   * The least of the R or W asked for, N, and the number of members ([PUT-12]), as the coordinator has known them since
   * the request.
   */
  #needed({ node, invokedAt }: ReadOperation | WriteOperation, asked: number, quorum: 'r' | 'w'): number {
    const rings = this.#rings.get(node) ?? [];
    const before = rings.findLastIndex(({ at }) => at < invokedAt);
    const needs = rings.slice(Math.max(0, before)).map((ring) => Math.min(asked || ring[quorum], ring.n, ring.members));
    return needs.length === 0 ? 1 : Math.max(1, Math.min(...needs));
  }

  #isOnSomeDisk(write: WriteOperation, except: Host | undefined): boolean {
    const isThere = (host: Host | undefined): boolean => host !== undefined && host !== except && isOn(host, write);
    // First the hosts that most likely have it.
    return [...write.keptBy].some((node) => isThere(this.#world.host(node))) || this.#world.hosts.some(isThere);
  }
}

const present = (members: CoreView['members']): number =>
  members.filter(({ status }) => status !== 'left' && status !== 'out').length;

const isOn = ({ disk }: Host, { key, dot }: WriteOperation): boolean => dot !== undefined && disk.knows(key, dot);

/** The receipt in words, for reports. */
export const describeReceipt = (receipt: WriteReceipt | undefined): string =>
  receipt === undefined
    ? 'no receipt'
    : `${receipt.quorum} by ${receipt.acks.map(shortName)}, durable ${receipt.durable}`;
