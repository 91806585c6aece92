/**
 * Decides whose commit makes a write safe from the loss of this device ([SYNC-3]). A quorum does not show that, since all W nodes may be tabs of
 * one browser. A *witness* is any node of another device or, if the room has or wants a keeper, that keeper alone. Nodes name their device as
 * their *zone*.
 * The invariant: a node of unknown zone is no witness.
 */
import type { Needs } from '../../capabilities/needs.ts';
import { keeperZone, keptNodesOf } from '../../dynamo/ring/kept.ts';
import type { NodeId } from '../../ids.ts';
import type { StatusReport } from '../../message.ts';
import type { SyncedBy, SyncGrounds } from '../../notes/sync-note.ts';
import { TrustedRuns } from './keeper-runs.ts';

export class Devices {
  readonly #env: Needs<'reach'>;
  /** The zone in the last `status` of each linked peer. A node without a sync state names none. */
  readonly #said = new Map<NodeId, string | undefined>();
  /** A keeper that is still in the ring, though its server no longer has the room. */
  #lostKeeper: NodeId | undefined;
  #wantsKeeper: boolean;
  by: SyncedBy = 'devices';
  readonly runs = new TrustedRuns();

  constructor(env: Needs<'reach'>) {
    this.#env = env;
    this.#wantsKeeper = env.options.syncedBy === 'keeper';
  }

  /** Returns whether the zone is news. */
  said(peer: NodeId, { zone, runs }: StatusReport): boolean {
    const isNews = !this.#said.has(peer) || this.#said.get(peer) !== zone;
    this.#said.set(peer, zone);
    if (this.zoneOf(peer) === keeperZone) this.runs.said(peer, runs);
    if (peer === this.#lostKeeper) this.#lostKeeper = undefined;
    return isNews;
  }

  peerDown(peer: NodeId): void {
    this.#said.delete(peer);
    this.runs.lost(peer);
  }

  /** The keeper that is the witness, if this node has met one. */
  get keeper(): NodeId | undefined {
    return this.by === 'devices' || this.by === 'keeper' ? undefined : this.by;
  }

  get grounds(): SyncGrounds {
    return { by: this.by, ...(this.keeper !== undefined && { runs: this.runs.names }) };
  }

  /** Whether a linked peer has yet to send its first `status`. */
  awaitsStatus(peer: NodeId): boolean {
    return !this.#said.has(peer) && this.#env.reach.linked().includes(peer);
  }

  keeperLost(isWanted: boolean): void {
    this.#wantsKeeper ||= isWanted;
    this.#lostKeeper = this.keeper ?? this.#lostKeeper;
  }

  zoneOf(node: NodeId): string | undefined {
    const { self, zone, ring } = this.#env;
    return node === self ? zone : (this.#said.get(node) ?? ring.members.get(node)?.zone);
  }

  /** Whether the peer can be asked about unsynced keys: it has named its zone, or it is the keeper behind a gateway, which sends no `status`. */
  answers(peer: NodeId): boolean {
    return this.#said.get(peer) !== undefined || (peer === this.by && !this.#env.reach.linked().includes(peer));
  }

  /**
   * Whether the node is of this device. A browser profile that turns out to be a copy gets a new zone, but its other open tabs may still name the
   * zone with which this node has opened. So both count ([ID-21]).
   */
  isHere(node: NodeId): boolean {
    const { zone, options } = this.#env;
    const its = this.zoneOf(node);
    return its === zone || its === (options.zone || zone);
  }

  /** Like `isHere`, but also true for a peer that has yet to name its zone: the first messages of a new tab may overtake its `status`. */
  mayBeHere(node: NodeId): boolean {
    if (this.zoneOf(node) !== undefined) return this.isHere(node);
    return !this.#said.has(node) && this.#env.reach.isUsable(node);
  }

  isWitness(node: NodeId): boolean {
    if (this.by !== 'devices') return node === this.by;
    return this.zoneOf(node) !== undefined && !this.isHere(node);
  }

  /**
   * Another node of this device calls writes synced, on these grounds: its witness, and that keeper's runs (keeper-runs.ts). Returns whether the
   * writes count as synced here too. If so, this node relies on those runs as well.
   */
  accept({ by, runs }: SyncGrounds): boolean {
    if (by !== this.by) return this.by === 'devices';
    return this.keeper === undefined || this.runs.adopt(this.keeper, runs);
  }

  /**
   * Chooses the witnesses: a keeper's id, `keeper` while one is awaited, or `devices`. A keeper that has lost its data returns under a new id, so a
   * keeper within reach is preferred to an absent one.
   */
  choose(): SyncedBy {
    const env = this.#env;
    const { members, out } = env.ring;
    const keepers = [...keptNodesOf(env.ring), ...this.#said.keys()].filter((node) => this.zoneOf(node) === keeperZone);
    const reached = keepers.filter((node) => env.reach.isUsable(node));
    if (reached.includes(this.by)) return this.by;
    const known = members.has(this.by) || out.has(this.by) ? [this.by, ...keepers] : keepers;
    const keeper = reached[0] ?? known.find((node) => node !== this.#lostKeeper);
    return keeper ?? (known.length > 0 || this.#wantsKeeper ? 'keeper' : 'devices');
  }
}
