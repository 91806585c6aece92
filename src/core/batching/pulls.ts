/**
 * Fills a new owner quickly (P§4.9). Anti-entropy would take three round trips for each partition and two messages for each
 * key, and several owners would send the same keys. So the new owner *pulls* the partitions of which it has nothing from one
 * peer, in *pages* of many keys with their values ([AE-7]).
 *
 *   a peer has partitions that are empty here, as its status or a comparison shows
 *     ─► in each of a few streams:  pull ─► page ─► commit ─► pull ─► … ─► the node compares again
 *
 * The invariant: a pull only saves time. Only the Merkle comparison after it lets an old owner drop a partition, or this node
 * call it complete. So a pull may skip keys or break off. A partition is pulled once, and is not compared meanwhile.
 * Shortcut: a new owner on a phone gets 748 keys in 3.8 s and 281 kB, instead of 5.6 s and 552 kB.
 * Scenarios: sim/scenarios/pulls.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { HandOff } from '../dynamo/repair/hand-off.ts';
import type { Entrance } from '../dynamo/replica/entrance.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import { partitionsOf } from '../dynamo/ring/preference.ts';
import type { NodeId, Partition } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { Handlers } from '../step/handlers.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'inventory' | 'pacing'>;

/** Pages that are under way from one peer, on the link or to the disk. So the peer, the link and the disk all work at once. */
export const STREAMS = 8;
/** The most pages that are on the link at once. The answers to this node's gets and puts wait behind them. */
export const PAGES_ASKED = 2;
/** In ms. For at most this long, a pull lets a prefix watch load first: a user waits for the watch, and none for the pull ([AE-11]). */
const YIELD_MS = 5000;
/** In ms. A store opens when its node has joined, and most applications begin their first watch within this time. */
const FIRST_WATCH_MS = 50;

/** A share of the partitions, which is copied one page after the other. */
interface Stream {
  /** The partitions that are not on this node's disk yet. */
  partitions: readonly Partition[];
  /** The keys of the first partition up to this one have come. */
  after: string;
  state:
    | { readonly kind: 'due' }
    | { readonly kind: 'asking'; readonly id: number }
    /** `done`: how many of the partitions are complete with this write. */
    | { readonly kind: 'committing'; readonly write: number; readonly done: number };
}

interface Pull {
  readonly streams: Set<Stream>;
  readonly beganAt: number;
  /** When the last page came, or the pull last yielded. */
  heardAt: number;
  /** Until when the pull waits for the application's first prefix watch to begin. Undefined while the node joins. */
  watchDueAt: number | undefined;
}

interface Neighbours {
  readonly entrance: Entrance;
  /** A pull is over, complete or not. */
  ended(): void;
  /** Whether a client waits for this node to join or otherwise change the ring, as a store does while it opens. */
  isJoining(): boolean;
  /** Whether a prefix watch of this node is loading its keys for the first time. */
  isWatchLoading(): boolean;
  /** The prefixes that this node *holds* (stores in full). A pull leaves them out, since hold/ fetches their keys. */
  heldPrefixes(): readonly string[];
}

export class Pulls {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #handOff: HandOff;
  readonly #neighbours: Neighbours;
  readonly #pulls = new Map<NodeId, Pull>();
  /** The partitions of all streams. */
  readonly #underWay = new Set<Partition>();
  /** The partitions that were pulled since this node became their owner. One that is still empty must be compared. */
  readonly #tried = new Set<Partition>();

  constructor(env: Env, replica: Replica, handOff: HandOff, neighbours: Neighbours) {
    this.#env = env;
    this.#replica = replica;
    this.#handOff = handOff;
    this.#neighbours = neighbours;
  }

  register(on: Handlers): void {
    on.messages.handle('page', (message, from) => this.receive(from, message));
    on.timers.handle('pull', () => this.tick());
  }

  isUnderWay(partition: Partition): boolean {
    return this.#underWay.has(partition);
  }

  /** The peer has keys of these partitions. If enough of them are new here, this node pulls them. */
  peerHas(peer: NodeId, atPeer: readonly Partition[]): void {
    const { limits, now, out } = this.#env;
    if (!this.#replica.isOpen || this.#replica.isRefusing) return;
    if (this.#pulls.has(peer) || !this.#env.reach.isDirect(peer)) return;
    const partitions = [...new Set(atPeer)].filter((partition) => this.#isNew(partition));
    if (partitions.length < limits.pullPartitions) return;
    for (const partition of partitions) {
      this.#tried.add(partition);
      this.#underWay.add(partition);
    }
    const streams = new Set<Stream>();
    const share = Math.ceil(partitions.length / STREAMS);
    for (let at = 0; at < partitions.length; at += share) {
      streams.add({ partitions: partitions.slice(at, at + share), after: '', state: { kind: 'due' } });
    }
    const pull = { streams, beganAt: now, heardAt: now, watchDueAt: this.#neighbours.isJoining() ? undefined : now };
    this.#pulls.set(peer, pull);
    this.#askForPages(peer, pull);
    out.mark('pull');
  }

  #isNew(partition: Partition): boolean {
    if (this.#replica.forest.has(partition) || this.#tried.has(partition) || this.isUnderWay(partition)) return false;
    // If this node is known to have all data of the partition, the peer's keys are most likely puts that are on their way here.
    return this.#env.placement.owns(partition) && !this.#handOff.isWhole(partition);
  }

  #askForPages(peer: NodeId, pull: Pull): void {
    const { streams } = pull;
    if (streams.size === 0 || !this.#env.reach.isDirect(peer)) return this.outOfReach(peer);
    if (this.#yields(pull)) {
      pull.heardAt = this.#env.now;
      return;
    }
    const inState = (kind: Stream['state']['kind']) => [...streams].filter(({ state }) => state.kind === kind);
    for (const stream of inState('due').slice(0, PAGES_ASKED - inState('asking').length)) {
      const id = this.#env.calls.nextId();
      stream.state = { kind: 'asking', id };
      const { partitions, after } = stream;
      const except = this.#neighbours.heldPrefixes();
      this.#env.out.send(peer, { type: 'pull', id, partitions, after, ...(except.length > 0 && { except }) });
    }
  }

  #yields(pull: Pull): boolean {
    const { now, timers } = this.#env;
    if (now >= pull.beganAt + YIELD_MS) return false;
    if (pull.watchDueAt === undefined) {
      if (this.#neighbours.isJoining()) return true;
      pull.watchDueAt = now + FIRST_WATCH_MS;
      timers.at(pull.watchDueAt, { kind: 'pull' });
    }
    return now < pull.watchDueAt || this.#neighbours.isWatchLoading();
  }

  receive(from: NodeId, { id, states, done, after }: MessageOf<'page'>): void {
    const pull = this.#pulls.get(from);
    const stream = [...(pull?.streams ?? [])].find(({ state }) => state.kind === 'asking' && state.id === id);
    if (pull === undefined || stream === undefined) return;
    // A peer that gets no further would be asked for ever.
    if (done === 0 && after <= stream.after) return this.outOfReach(from);
    pull.heardAt = this.#env.now;
    stream.after = after;
    let write = 0;
    for (const { key, seen, live } of states) {
      // The ring may have changed since this node asked.
      if (!this.#env.placement.ownsKey(key)) continue;
      write = Math.max(write, this.#neighbours.entrance.enter(key, { seen, live }, { way: 'pull', from }) ?? 0);
    }
    // This stream's next page is asked for after the commit. Otherwise a slow disk would let pages pile up in memory.
    if (write > 0) stream.state = { kind: 'committing', write, done };
    else this.#stored(pull, stream, done);
    this.#askForPages(from, pull);
  }

  /** A write is on disk, or the disk has refused it. */
  writeEnded(write: number, complete: boolean): void {
    for (const [peer, pull] of this.#pulls) {
      for (const stream of pull.streams) {
        const { state } = stream;
        if (state.kind !== 'committing' || state.write !== write) continue;
        if (complete) this.#stored(pull, stream, state.done);
        else this.outOfReach(peer);
      }
      this.#askForPages(peer, pull);
    }
  }

  /** A page is on disk, and so are the first `done` partitions of its stream. */
  #stored(pull: Pull, stream: Stream, done: number): void {
    for (const partition of stream.partitions.slice(0, done)) this.#underWay.delete(partition);
    stream.partitions = stream.partitions.slice(done);
    if (stream.partitions.length === 0) pull.streams.delete(stream);
    stream.state = { kind: 'due' };
  }

  /** Gives up the pulls whose peers are silent, and continues those that have yielded. */
  tick(): void {
    const { limits, times } = this.#env;
    for (const [peer, pull] of this.#pulls) {
      if (this.#env.pacing.isOverdue(peer, { dueAt: pull.heardAt + times.requestTimeout, bytes: limits.pageBytes }))
        this.outOfReach(peer);
      else this.#askForPages(peer, pull);
    }
  }

  /** Ends the pull from this peer. Comparisons bring whatever has not come. */
  outOfReach(peer: NodeId): void {
    const pull = this.#pulls.get(peer);
    if (pull === undefined) return;
    this.#pulls.delete(peer);
    for (const { partitions } of pull.streams) for (const partition of partitions) this.#underWay.delete(partition);
    pull.streams.clear();
    this.#neighbours.ended();
  }

  /**
   * `withManyKeys`: peers with so many keys that none of their partitions is likely to be empty. This node pulls from
   * them without a comparison first.
   */
  ringChanged(withManyKeys: readonly NodeId[]): void {
    const env = this.#env;
    // A partition that this node gives away is new again if it comes back.
    for (const partition of this.#tried) if (!env.placement.owns(partition)) this.#tried.delete(partition);
    const empty = partitionsOf(env.ring, env.self).filter((partition) => !this.#replica.forest.has(partition));
    for (const peer of withManyKeys) {
      const isAtPeer = (partition: Partition): boolean =>
        env.placement.preference(partition).primaries.includes(peer) ||
        env.inventory.nonOwnersWith(partition).includes(peer);
      if (env.reach.isUsable(peer)) this.peerHas(peer, empty.filter(isAtPeer));
    }
  }

  /** Storage was opened again, and may be empty. */
  clear(): void {
    this.#pulls.clear();
    this.#underWay.clear();
    this.#tried.clear();
  }
}
