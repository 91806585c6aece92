/**
 * Lets an application say "up to date": tracks whether this node has caught up with the writes of the other devices ([SYNC-13]). It needs no
 * heartbeat, since it follows the comparisons that holds, prefix watches and anti-entropy (P§4.7) make in any case. Its *sources* are the
 * keeper, or without one, the other devices within reach.
 *
 *   stale ─ a source comes within reach ─► receiving ─ all is compared and fetched ─► current
 *
 * The invariant: a node is current only by comparisons that have ended since its contact with each source was last broken.
 * Tests: tests/stores/sync/freshness.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { partitionsOf } from '../../dynamo/ring/preference.ts';
import type { NodeId, Partition } from '../../ids.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Alive } from '../../storage.ts';
import type { Devices } from './devices.ts';

interface Parts {
  readonly env: Needs<'out' | 'placement' | 'reach' | 'inventory'>;
  readonly isOn: boolean;
  readonly devices: Pick<Devices, 'keeper' | 'mayBeHere' | 'awaitsStatus'>;
  readonly membership: { readonly isWaiting: boolean; isHidden(node: NodeId): boolean };
  readonly watches: { awaits(peer: NodeId): boolean; isHolder(peer: NodeId): boolean };
  wall(now: number): number | undefined;
  /** Begins anti-entropy with the peer, even if it is the peer's turn to begin. */
  compare(peer: NodeId): void;
  /** Writes the node's note (its own record on disk), which includes `toStore`. */
  note(): void;
}

/** An unbroken contact with a peer. */
interface Contact {
  readonly since: number;
  /** The partitions of which this node has got all that the peer had. */
  readonly compared: Set<Partition>;
  /** Set if the contact was broken while the link stayed open. The peer may not have noticed and then begins no comparison, so this node must. */
  isResumed: boolean;
}

export class Freshness {
  readonly #parts: Parts;
  readonly #contacts = new Map<NodeId, Contact>();
  #isDue = false;
  /** The `heardAt` of the last note. */
  #noted: number | undefined;
  state: 'receiving' | 'current' | 'stale' = 'stale';
  /** Wall time in ms of the last message from a source while this node was current. */
  heardAt: number | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.requests.intercept('watch-prefix', () => this.mayHaveChanged());
  }

  opened(alive: Alive | undefined): void {
    this.heardAt = alive?.heardAt;
    this.#noted = this.heardAt;
    this.interrupted();
  }

  get isNoted(): boolean {
    return this.#noted === this.heardAt;
  }

  toStore(): Pick<Alive, 'heardAt'> {
    this.#noted = this.heardAt;
    return this.heardAt === undefined ? {} : { heardAt: this.heardAt };
  }

  /** A link has come up, or carries answers again. */
  met(peer: NodeId): void {
    const { env, isOn } = this.#parts;
    if (isOn) this.#contacts.set(peer, { since: env.now, compared: new Set(), isResumed: this.#contacts.has(peer) });
    this.mayHaveChanged();
  }

  peerDown(peer: NodeId): void {
    this.#contacts.delete(peer);
  }

  /** This node may have missed writes, though its links are up. */
  interrupted(): void {
    for (const peer of this.#contacts.keys()) this.met(peer);
  }

  compared(peer: NodeId, partition: Partition): void {
    this.#contacts.get(peer)?.compared.add(partition);
  }

  /** Time has passed, or peers, watches or the ring have changed. */
  mayHaveChanged(): void {
    this.#isDue = this.#parts.isOn;
  }

  /** Runs at the end of each step. */
  stepped(): void {
    if (!this.#isDue) return;
    const { env, wall, note } = this.#parts;
    const before = this.state;
    const sources = env.reach.reached().filter((peer) => this.#isSource(peer));
    if (sources.length === 0) this.state = 'stale';
    else
      this.state = !env.inventory.isReading && sources.every((peer) => this.#hasAllOf(peer)) ? 'current' : 'receiving';
    this.#isDue = this.state === 'receiving';
    if (this.state === 'receiving') for (const peer of sources) this.#compareIfResumed(peer);
    if (this.state === 'current')
      this.heardAt = wall(Math.max(...sources.map((peer) => env.reach.lastMessageAt(peer)))) ?? this.heardAt;
    if (this.state === before) return;
    env.out.notice({ kind: 'freshness' });
    // Save `heardAt` now, since the tab may close before the next regular note.
    if (this.state === 'current') note();
  }

  /**
   * Whether catching up with the peer says anything about the room. It does not if the peer is a visitor that stores nothing, or while this node
   * still waits to find the room: the peer may be waiting too.
   */
  #isSource(peer: NodeId): boolean {
    const { env, devices, membership, watches } = this.#parts;
    if (!env.reach.isUsable(peer) || membership.isWaiting) return false;
    if (devices.keeper !== undefined) return peer === devices.keeper;
    return !devices.mayBeHere(peer) && (env.ring.members.has(peer) || watches.isHolder(peer));
  }

  #hasAllOf(peer: NodeId): boolean {
    const { env, devices, watches } = this.#parts;
    const since = this.#contacts.get(peer)?.since ?? 0;
    if (devices.awaitsStatus(peer) || env.reach.lastMessageAt(peer) < since || watches.awaits(peer)) return false;
    return this.#hasComparedAll(peer);
  }

  #hasComparedAll(peer: NodeId): boolean {
    const { env } = this.#parts;
    const compared = this.#contacts.get(peer)?.compared;
    return partitionsOf(env.ring, peer).every(
      (partition) => compared?.has(partition) || !env.placement.owns(partition),
    );
  }

  /**
   * Compares with the peer after a broken contact. A hidden tab does not, since the browser stalls it all the time: it waits for regular
   * anti-entropy.
   */
  #compareIfResumed(peer: NodeId): void {
    const { env, membership, compare } = this.#parts;
    const contact = this.#contacts.get(peer);
    if (!contact?.isResumed || env.now < contact.since + env.times.syncAgain || membership.isHidden(env.self)) return;
    contact.isResumed = false;
    // Compare unless all shared partitions are done. A comparison that the peer began before this contact marks only those that differed as done.
    if (!this.#hasComparedAll(peer)) compare(peer);
  }
}
