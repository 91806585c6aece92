/**
 * Decides when anti-entropy compares with which peers (P§4.7): periodically, after this node may have missed writes, and when a disk has lost a
 * value or has space again.
 * Scenarios: sim/scenarios/anti-entropy.test.ts.
 */

import type { NodeId } from '../../ids.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { StoredChange } from '../capabilities/events.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { AntiEntropy } from '../repair/anti-entropy.ts';
import type { HandOff } from '../repair/hand-off.ts';
import type { RefusingPeers } from '../repair/refusing-peers.ts';
import type { NodeNote } from '../replica/node-note.ts';
import type { Replica } from '../replica/replica.ts';
import { keeperZone } from '../ring/kept.ts';

interface Parts {
  readonly env: Needs<'timers' | 'events' | 'reach' | 'routes' | 'pacing'>;
  readonly replica: Replica;
  readonly note: NodeNote;
  readonly handOff: HandOff;
  readonly antiEntropy: AntiEntropy;
  readonly refusing: RefusingPeers;
}

export class RepairSchedule {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    const { env, replica } = this.#parts;
    on.timers.handle('anti-entropy', (timer) => {
      env.timers.repeat(env.now, env.times.syncInterval, timer);
      // Even a busy node compares if its disk refuses writes, since that also tests the disk again.
      if (env.pacing.takesTurn('anti-entropy') || replica.isRefusing) env.events.emit('repairDue');
    });
    on.messages.intercept('want', ({ keys }, from) => {
      if (keys.length === 0) this.#peerHasSpace(from);
      return keys.length === 0;
    });
  }

  /** Compares with all peers that share partitions with this node, unless their links are idle. */
  repairDue(): void {
    const { env, replica, note, handOff, antiEntropy } = this.#parts;
    if (replica.isRefusing) {
      // If the disk accepts this write, the same comparisons ask peers for the keys that the disk has refused.
      note.write();
      handOff.mayLack(env.reach.linked());
    }
    const partners = handOff.partners();
    const isDue = (peer: NodeId) =>
      !env.pacing.idle.defers(peer) || (env.routes.group.has(peer) && handOff.awaits(peer));
    for (const peer of env.reach.reached()) if (partners.has(peer) && isDue(peer)) antiEntropy.due(peer);
  }

  writeEnded(write: number, complete: boolean, changes: readonly StoredChange[]): void {
    const { env, replica, antiEntropy } = this.#parts;
    if (!complete && changes.length > 0) antiEntropy.diskRefused();
    if (complete && write === replica.lastLoss && env.zone !== keeperZone) env.events.emit('valueLost');
  }

  /** The partition counts for no quorum until this node has compared it with all other owners ([AE-6]). */
  valueLost(): void {
    const { env, antiEntropy } = this.#parts;
    for (const peer of env.reach.linked()) antiEntropy.compareNow(peer);
  }

  /** An empty `want` says that the peer's disk may have space again (free-space.ts). Hints are resent by their own timer. */
  #peerHasSpace(peer: NodeId): void {
    const { env, refusing, antiEntropy } = this.#parts;
    if (refusing.refusalsOf(peer) === 0) return;
    refusing.resume(peer);
    antiEntropy.compareNow(peer);
    env.events.emit('peerHasSpace', peer);
  }
}
