/**
 * Links between nodes, as the browser's transport provides them. Invariants: a node gets messages of a link only between its
 * `peer-up` and its `peer-down`. Messages of one direction and lane arrive in the order sent, unless one is duplicated.
 *
 *     idle ──(a node dials, both live, no wall, a way to signal)──▶ connecting ──▶ up ──▶ idle
 *
 * There are two kinds of cut. A `wall` is a broken network: SCTP keeps trying, and if the wall falls soon, the messages arrive.
 * Otherwise the link goes down after some 17 s, and comes up only without the wall. A `filter` silently loses frames while
 * the link stays up, as the store's own fault injection does.
 */
import type { NodeId } from '../../src/core/ids.ts';
import type { Message } from '../../src/core/message.ts';
import type { Lane } from '../../src/wire/lanes.ts';
import type { InternetConnection } from './internet-connection.ts';
import { type Cut, type Link, type LinkEnd, newLink } from './link.ts';
import { laneBytesMax, Pipe } from './pipe.ts';
import type { SeededRandom } from './random.ts';

/** Cuts all directions for which `between` holds, also those of later nodes. */
export interface Barrier {
  readonly kind: Cut;
  between(from: NodeId, to: NodeId): boolean;
}

/** In ms: how long a broken connection stays unnoticed, and how much later the second side may notice. */
const unnoticed = { from: 15_000, to: 22_000, sides: 3000 };

export interface NetworkEvents {
  now(): number;
  at(time: number, run: () => void): void;
  /** Whether the node's process exists (a paused one does). */
  lives(node: NodeId): boolean;
  /** Whether the process also runs, and is not paused. */
  awake(node: NodeId): boolean;
  /** Whether one of them dials the other, or the signaling server has them meet. */
  wanted(a: NodeId, b: NodeId): boolean;
  /** Whether the two can link at all, and their offers and answers arrive: by the signaling server, or by a peer of both. */
  introduced(a: NodeId, b: NodeId): boolean;
  up(node: NodeId, peer: NodeId): void;
  down(node: NodeId, peer: NodeId, saidGoodbye: boolean): void;
  deliver(to: NodeId, from: NodeId, message: Message): void;
  /** Too much waits to be sent, so the link is given up. */
  overflowed(from: NodeId, to: NodeId): void;
}

export class Network {
  /** Mean ms from one node to another. */
  delay = 5;
  /** Probability that a message is lost though the link is up. */
  loss = 0;
  /** Probability that a message comes a second time, later. */
  duplicate = 0;
  /** Mean ms added to each message by itself, so that messages of different links overtake each other. */
  jitter = 0;
  /** Probability that a node which ends says goodbye. */
  goodbye = 0.5;
  readonly #random: SeededRandom;
  readonly #events: NetworkEvents;
  /** In the order in which they were made. */
  readonly #links: Link[] = [];
  readonly #linksBetween = new Map<NodeId, Map<NodeId, Link>>();
  /** Nodes without one have links without limits, and so have the nodes of one connection among each other. */
  readonly connections = new Map<NodeId, InternetConnection>();
  readonly #barriers = new Set<Barrier>();

  constructor(random: SeededRandom, events: NetworkEvents) {
    this.#random = random;
    this.#events = events;
  }

  /** Makes the link between two nodes if it is wanted and missing, at once or as soon as possible. */
  meet(a: NodeId, b: NodeId): void {
    if (a === b) return;
    const link = this.#link(a, b);
    if (link.state !== 'idle' || !this.#events.wanted(a, b)) return;
    link.state = 'connecting';
    const generation = ++link.generation;
    this.#after(30 + this.#random.around(100), () => {
      if (link.generation !== generation) return;
      const awake = this.#events.awake(a) && this.#events.awake(b);
      if (awake && !link.ends.some((end) => end.cut === 'wall') && this.#events.introduced(a, b)) {
        this.#establish(link);
        return;
      }
      link.state = 'idle';
      // A dead node dials by itself when it is back.
      const again = this.#events.lives(a) && this.#events.lives(b);
      if (again) this.#after(this.#random.int(500, 2000), () => this.meet(a, b));
    });
  }

  send(from: NodeId, to: NodeId, message: Message, lane: Lane = 'control'): void {
    const link = this.#link(from, to);
    const end = this.#end(link, from);
    if (!end.up || link.state !== 'up' || end.cut === 'filter' || this.#random.chance(this.loss)) return;
    if (end.pipe === undefined) this.#carry(link, end, message, lane);
    else if (!end.pipe.push(message, lane)) {
      this.#events.overflowed(from, to);
      this.sever(from, to);
      return;
    }
    if (this.#random.chance(this.duplicate)) {
      const again = this.#events.now() + this.#random.around(10 * this.delay);
      this.#arriveAt(link, end, message, lane, Math.max(again, end.lastArrival[lane]));
    }
  }

  /** The process of the node has ended. After a goodbye, its peers hear of it at once, else late or never. */
  stop(node: NodeId, goodbye: boolean): void {
    for (const link of this.#linksBetween.get(node)?.values() ?? []) {
      const mine = this.#end(link, node);
      const other = this.#end(link, mine.peer);
      this.#reset(link);
      mine.up = false;
      const generation = link.generation;
      const heard = goodbye ? this.#random.around(this.delay) : this.#random.int(15_000, 30_000);
      if (!other.up || !(goodbye || this.#random.chance(0.5))) continue;
      this.#after(heard, () => {
        if (link.generation === generation) this.#lower(other, goodbye);
      });
    }
  }

  /** Cuts or heals the direction from one node to another. */
  cut(from: NodeId, to: NodeId, cut: Cut | undefined): void {
    const link = this.#link(from, to);
    const end = this.#end(link, from);
    end.own = cut;
    this.#recut(link, end);
  }

  raise(barrier: Barrier): void {
    this.#barriers.add(barrier);
    for (const link of this.#links) for (const end of link.ends) this.#recut(link, end);
  }

  lift(barrier: Barrier): void {
    this.#barriers.delete(barrier);
    for (const link of this.#links) {
      for (const end of link.ends) this.#recut(link, end);
      this.meet(link.ends[0].node, link.ends[0].peer);
    }
  }

  /** Both sides lose the link at once, and dial again. */
  sever(a: NodeId, b: NodeId): void {
    const link = this.#link(a, b);
    if (link.state !== 'up') return;
    this.#reset(link);
    const { generation } = link;
    for (const end of link.ends) {
      this.#after(this.#random.int(0, 50), () => {
        if (link.generation === generation) this.#lower(end);
      });
    }
    this.#after(this.#random.int(500, 1500), () => this.meet(a, b));
  }

  /** One end closes the link. Behind a wall, the other end notices as late as it notices any broken link. */
  hangUp(node: NodeId, peer: NodeId): void {
    const link = this.#link(node, peer);
    const mine = this.#end(link, node);
    const other = this.#end(link, peer);
    if (!mine.up) return;
    this.#reset(link);
    const { generation } = link;
    const heard =
      mine.cut === 'wall' ? this.#random.int(unnoticed.from, unnoticed.to) : this.#random.around(this.delay);
    this.#after(0, () => link.generation === generation && this.#lower(mine));
    this.#after(heard, () => link.generation === generation && this.#lower(other));
    // One of them may dial the other.
    this.#after(heard + this.#random.int(100, 500), () => this.meet(node, peer));
  }

  /** The peers to which the node believes that it has a link. */
  linksOf(node: NodeId): NodeId[] {
    return [...(this.#linksBetween.get(node) ?? [])].flatMap(([peer, link]) =>
      this.#end(link, node).up ? [peer] : [],
    );
  }

  /** Limits the rate of a direction, and the bytes that may wait for it. Undefined lifts the limit. */
  limit(from: NodeId, to: NodeId, bytesPerMs: number | undefined, laneBytes = laneBytesMax): void {
    const link = this.#link(from, to);
    const end = this.#end(link, from);
    const old = end.pipe;
    end.pipe =
      bytesPerMs === undefined ? undefined : this.#pipe(link, end, (bytes) => Math.ceil(bytes / bytesPerMs), laneBytes);
    old?.flush();
  }

  #pipe(link: Link, end: LinkEnd, msFor: (frameBytes: number) => number, laneBytes = laneBytesMax): Pipe {
    return new Pipe(msFor, laneBytes, {
      after: (delay, run) => this.#after(delay, run),
      out: (message, lane) => this.#carry(link, end, message, lane),
    });
  }

  #limitBandwidth(link: Link, end: LinkEnd): void {
    const from = this.connections.get(end.node);
    const to = this.connections.get(end.peer);
    if (from === undefined || to === undefined || from === to) return;
    end.pipe = this.#pipe(link, end, (bytes) => {
      const { takenMs, travelMs } = from.carry(to, bytes, this.#events.now());
      end.slow = travelMs;
      return takenMs;
    });
  }

  /** Bytes that wait for the limited rate of the direction. */
  queued(from: NodeId, to: NodeId): number {
    return this.#end(this.#link(from, to), from).pipe?.bytes ?? 0;
  }

  slow(from: NodeId, to: NodeId, ms: number): void {
    this.#end(this.#link(from, to), from).slow = ms;
  }

  /** Whether a node believes that it has a link to another. */
  met(node: NodeId, peer: NodeId): boolean {
    const link = this.#linksBetween.get(node)?.get(peer);
    return link !== undefined && this.#end(link, node).up;
  }

  /** Whether messages between two nodes arrive in both directions. */
  whole(a: NodeId, b: NodeId): boolean {
    return this.#link(a, b).ends.every((end) => end.up && end.cut === undefined);
  }

  /** Whether a cut is between two nodes, in either direction. */
  isCut(a: NodeId, b: NodeId): boolean {
    return this.#link(a, b).ends.some((end) => end.cut !== undefined);
  }

  /** Ends all cuts, losses and slowness. */
  heal(): void {
    this.loss = 0;
    this.duplicate = 0;
    this.jitter = 0;
    this.#barriers.clear();
    for (const link of this.#links) {
      for (const end of link.ends) {
        end.slow = 0;
        end.own = undefined;
        this.limit(end.node, end.peer, undefined);
        this.#recut(link, end);
      }
      this.meet(link.ends[0].node, link.ends[0].peer);
    }
  }

  #establish(link: Link): void {
    link.state = 'up';
    link.generation += 1;
    const generation = link.generation;
    for (const end of link.ends) {
      // A node that has not heard of the end of the old link learns of it only now.
      this.#lower(end);
      this.#limitBandwidth(link, end);
      const upAt = this.#events.now() + this.#random.int(1, 15);
      const { lastArrival } = this.#end(link, end.peer);
      lastArrival.control = upAt;
      lastArrival.bulk = upAt;
      this.#events.at(upAt, () => {
        if (link.generation !== generation) return;
        end.up = true;
        this.#events.up(end.node, end.peer);
      });
    }
  }

  #carry(link: Link, end: LinkEnd, message: Message, lane: Lane): void {
    if (end.cut === 'wall') {
      end.held.push({ message, lane });
      return;
    }
    const jitter = this.jitter === 0 ? 0 : this.#random.around(this.jitter);
    const soonest = this.#events.now() + end.slow + jitter + this.#random.around(this.delay);
    // Bulk overtakes nothing.
    const arrival = Math.max(end.lastArrival[lane], end.lastArrival.control, soonest);
    end.lastArrival[lane] = arrival;
    this.#arriveAt(link, end, message, lane, arrival);
  }

  #arriveAt(link: Link, end: LinkEnd, message: Message, lane: Lane, time: number): void {
    const generation = link.generation;
    this.#events.at(time, () => {
      if (link.generation !== generation || end.cut === 'filter') return;
      if (end.cut === 'wall') end.held.push({ message, lane });
      else this.#events.deliver(end.peer, end.node, message);
    });
  }

  /** Updates the cut of a direction: a wall if there is any, else a filter. */
  #recut(link: Link, end: LinkEnd): void {
    const kinds = [...this.#barriers].filter((each) => each.between(end.node, end.peer)).map(({ kind }) => kind);
    if (end.own !== undefined) kinds.push(end.own);
    const before = end.cut;
    end.cut = kinds.includes('wall') ? 'wall' : kinds[0];
    if (end.cut === before) return;
    if (end.cut === 'wall') this.#breakLater(link, end);
    else if (link.state === 'up') {
      for (const { message, lane } of end.held.splice(0)) this.#carry(link, end, message, lane);
    }
  }

  #breakLater(link: Link, end: LinkEnd): void {
    const generation = link.generation;
    this.#after(this.#random.int(unnoticed.from, unnoticed.to), () => {
      if (link.generation !== generation || link.state !== 'up' || end.cut !== 'wall') return;
      this.#reset(link);
      const broken = link.generation;
      for (const each of link.ends) {
        this.#after(this.#random.int(0, unnoticed.sides), () => {
          if (link.generation === broken) this.#lower(each);
        });
      }
      this.#after(unnoticed.sides + 500, () => this.meet(end.node, end.peer));
    });
  }

  #lower(end: LinkEnd, goodbye = false): void {
    if (!end.up) return;
    end.up = false;
    this.#events.down(end.node, end.peer, goodbye);
  }

  #reset(link: Link): void {
    link.state = 'idle';
    link.generation += 1;
    for (const end of link.ends) {
      end.held = [];
      end.pipe?.clear();
      end.lastArrival.control = 0;
      end.lastArrival.bulk = 0;
    }
  }

  #after(delay: number, run: () => void): void {
    this.#events.at(this.#events.now() + delay, run);
  }

  #link(a: NodeId, b: NodeId): Link {
    const known = this.#linksBetween.get(a)?.get(b);
    if (known !== undefined) return known;
    const [low, high] = a < b ? [a, b] : [b, a];
    const link: Link = newLink(low, high);
    this.#links.push(link);
    for (const { node, peer } of link.ends) {
      const ofNode = this.#linksBetween.get(node) ?? new Map<NodeId, Link>();
      this.#linksBetween.set(node, ofNode.set(peer, link));
    }
    for (const end of link.ends) this.#recut(link, end);
    return link;
  }

  #end(link: Link, node: NodeId): LinkEnd {
    return link.ends[0].node === node ? link.ends[0] : link.ends[1];
  }
}
