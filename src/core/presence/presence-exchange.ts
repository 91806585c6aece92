/**
 * Lets each tab see who else is here, and where their cursors are ([PRES-1]). A key would not do: each change would be a commit on N disks, and
 * the value would outlast a crashed tab. So *presence* is one small state for each node, in memory only. A node with an open presence subscribes
 * to each peer that it reaches (subscription.ts), and that peer keeps it up to date (subscriber.ts).
 *
 *   small room   node ──► node                                   each node tells only its own state
 *   crowd        visitor ──► gateway ──► member ──► visitor      gateways pass states on ([PRES-4])
 *   group        tab ──► hub ──► tab                             the hub passes all states on ([GROUP-3])
 *
 * The invariants: a node shows only states that a usable peer publishes now, so no state needs a tombstone or an expiry.
 * A node *publishes* its own state, and those that it passes on.
 * All messages leave together, in *flushes*, whose pauses bound the traffic ([PRES-5]). Without an open presence, a room sends nothing.
 * Scenarios: sim/scenarios/presence.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { Detector } from '../dynamo/membership/detector.ts';
import { keepersOf } from '../dynamo/ring/kept.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf, PresenceEntry } from '../message.ts';
import type { OwnPresence } from '../ready.ts';
import type { Handlers } from '../step/handlers.ts';
import { bytesOfEntry, Subscriber } from './subscriber.ts';
import { Subscription } from './subscription.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'reach' | 'crowd' | 'rest' | 'group'>;

/** The pause after a flush is the longest of these three. */
const PACE = {
  leastMs: 50,
  msPerMessage: 5,
  bytesPerMs: 500,
};

/** A hub runs on a server, and may send this many times as fast as a tab. */
const HUB_SPEED = 5;

type Entries = ReadonlyMap<NodeId, PresenceEntry>;

export class PresenceExchange {
  readonly #env: Env;
  readonly #detector: Detector;
  readonly #subscriptions = new Map<NodeId, Subscription>();
  readonly #subscribers = new Map<NodeId, Subscriber>();
  #isOpen = false;
  #own: PresenceEntry | undefined;
  #version = 0;
  /** The states that this node publishes: to its visitors in a crowd, and to all other peers. Each change makes new maps. */
  #published: { readonly visitors: Entries; readonly peers: Entries } = { visitors: new Map(), peers: new Map() };
  /** The states of other nodes, as the client was last told. */
  #shown: Entries = new Map();
  /** Whether `#published` must be computed again. */
  #isStale = false;
  /** The ring and the crowd for which `#published` was computed, as a text to compare. */
  #roles = '';
  /** After the hub has woken, it has yet to hear the other tabs' states. Until this time, this node keeps showing the old ones. */
  #hubLearnsUntil: number | undefined;
  #isScheduled = false;
  #pausedUntil = 0;

  constructor(env: Env, detector: Detector) {
    this.#env = env;
    this.#detector = detector;
  }

  register(on: Handlers): void {
    on.inputs.handle('presence', ({ own }) => this.setOwn(own));
    on.messages.handle('presence', (message, from) => this.receive(from, message));
    on.timers.handle('presence', () => this.flush());
  }

  /** The client has opened presence or set its state; undefined if it has closed presence. */
  setOwn(own: OwnPresence | undefined): void {
    this.#isOpen = own !== undefined;
    // Versions follow the wall clock, so that those of a reloaded page are higher than those that gateways still pass on.
    this.#version = Math.max(this.#version + 1, own?.time ?? 0);
    this.#own = own?.state && [this.#env.self, this.#version, own.state];
    // A client that opens presence again begins with nothing.
    if (own === undefined) this.#shown = new Map();
    this.#isStale = true;
    this.#schedule();
  }

  receive(from: NodeId, { has, lease, update }: MessageOf<'presence'>): void {
    if (has !== undefined) {
      const subscriber = this.#subscribers.get(from) ?? new Subscriber(this.#env, from);
      this.#subscribers.set(from, subscriber);
      subscriber.heard(has, lease);
      if (this.#passesOnFor(from) && !this.#subscriptions.has(from))
        this.#subscriptions.set(from, new Subscription(this.#env, from));
    }

    if (update !== undefined && this.#subscriptions.get(from)?.take(update)) this.#isStale = true;
    this.#schedule();
  }

  /** The keeper has woken from sleep without its memory, so the subscriptions in both directions begin anew ([SLEEP-2]). */
  keeperWoke(keeper: NodeId): void {
    this.#hubLearnsUntil = this.#env.now + this.#env.times.suspectAfter;
    this.#subscriptions.delete(keeper);
    // The keeper's subscription is restored only if it had confirmed an update. Otherwise this node's repeats may be what woke it, and a renewed
    // subscription would wake it again and again.
    const wasListening = this.#subscribers.get(keeper)?.hasConfirmed;
    this.#subscribers.delete(keeper);
    if (wasListening) this.receive(keeper, { type: 'presence', has: 0 });
    this.check();
  }

  /** Time has passed, or a peer has come or gone. */
  check(): void {
    if (this.#isOpen || this.#subscribers.size + this.#subscriptions.size > 0) this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#env.timers.at(Math.max(this.#env.now, this.#pausedUntil), { kind: 'presence' });
  }

  /** Sends each peer at most one message, with all that is due to it. */
  flush(): void {
    const { now, out, group } = this.#env;
    this.#isScheduled = false;
    const peers = this.#env.reach.linked().filter((peer) => this.#detector.usable(peer));
    this.#subscribe(peers);
    this.#publish();
    let messages = 0;
    let bytes = 0;
    for (const peer of peers) {
      const states = this.#passesOnFor(peer) ? this.#published.visitors : this.#published.peers;
      const update = this.#subscribers.get(peer)?.next(states);
      const subscription = this.#subscriptions.get(peer);
      if (update === undefined && !subscription?.isDue) continue;
      out.send(peer, { type: 'presence', ...subscription?.ask(), ...(update && { update }) });
      messages += 1;
      for (const entry of update?.entries ?? []) bytes += bytesOfEntry(entry);
    }
    if (messages === 0) return;
    const busyMs = Math.max(messages * PACE.msPerMessage, bytes / PACE.bytesPerMs) / (group.isHub ? HUB_SPEED : 1);
    this.#pausedUntil = now + Math.ceil(Math.max(PACE.leastMs, busyMs));
  }

  #passesOnFor(peer: NodeId): boolean {
    const { crowd, group, ring } = this.#env;
    return group.isHub ? !keepersOf(ring).includes(peer) : crowd.isOwnVisitor(peer);
  }

  /** Keeps a subscription to each of these peers whose states this node needs, for its client or for its visitors. */
  #subscribe(peers: readonly NodeId[]): void {
    const { group, reach } = this.#env;
    const linked = new Set(reach.linked());
    for (const [peer, subscriber] of this.#subscribers) {
      if (subscriber.hasExpired) this.#subscribers.delete(peer);
      else if (!linked.has(peer)) subscriber.unlinked();
    }
    const visitors = peers.filter((peer) => this.#passesOnFor(peer) && this.#subscribers.has(peer));
    const others =
      this.#isOpen || visitors.length > 0
        ? peers.filter((peer) => !this.#passesOnFor(peer) && !group.isBehindHub(peer))
        : [];
    const needed = new Set([...visitors, ...others]);
    for (const peer of this.#subscriptions.keys()) {
      if (needed.has(peer)) continue;
      this.#subscriptions.delete(peer);
      this.#isStale = true;
    }
    for (const peer of needed) {
      if (!this.#subscriptions.has(peer)) this.#subscriptions.set(peer, new Subscription(this.#env, peer));
    }
  }

  /** A member passes on to members only the states that it has from its visitors themselves. So no state travels in a circle. */
  #publish(): void {
    const { self, ring, crowd } = this.#env;
    const roles = `${crowd.isOn} ${ring.hash}`;
    if (!this.#isStale && roles === this.#roles && this.#hubLearnsUntil === undefined) return;
    if (this.#env.now >= (this.#hubLearnsUntil ?? 0)) this.#hubLearnsUntil = undefined;
    this.#isStale = false;
    this.#roles = roles;
    const known = this.#known();
    const own = this.#own ? [[self, this.#own] as const] : [];
    const ofVisitors = [...known].filter(([node]) => crowd.isOwnVisitor(node) && this.#firstHand(node) !== undefined);
    this.#published = { visitors: new Map([...own, ...known]), peers: new Map([...own, ...ofVisitors]) };
    if (this.#isOpen) this.#show(known);
  }

  /** The state of each other node: the one that it sends itself, or else the newest one that a member passes on ([PRES-7]). */
  #known(): Entries {
    const { self, ring } = this.#env;
    const known = new Map<NodeId, PresenceEntry>();
    for (const [peer, { entries }] of this.#subscriptions) {
      if (!ring.members.has(peer)) continue;
      for (const [node, entry] of entries) {
        const [, version] = entry;
        if (node !== self && version > (known.get(node)?.[1] ?? -1)) known.set(node, entry);
      }
    }
    for (const [peer, { hasBegun }] of this.#subscriptions) {
      const entry = this.#firstHand(peer);
      if (entry !== undefined) known.set(peer, entry);
      else if (hasBegun) known.delete(peer);
    }
    for (const [node, entry] of this.#hubLearnsUntil === undefined ? [] : this.#shown)
      if (!known.has(node) && this.#env.group.isBehindHub(node)) known.set(node, entry);
    return known;
  }

  #firstHand(node: NodeId): PresenceEntry | undefined {
    return this.#subscriptions.get(node)?.entries.get(node);
  }

  #show(known: Entries): void {
    const shown = this.#shown;
    if (known.size === shown.size && [...known].every(([node, entry]) => shown.get(node) === entry)) return;
    this.#shown = known;
    const states = new Map([...known.values()].map(([node, , state]) => [node, state]));
    this.#env.out.notice({ kind: 'presence', states });
  }
}
