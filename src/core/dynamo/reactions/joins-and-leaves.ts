/**
 * Takes a client's requests to join and to leave (P§4.9). A join waits until the first entries are loaded. A leave ends only when other nodes have
 * taken over this node's data, and have stored that it has left. The listeners of `joining` and `leaving` change the membership history.
 * Scenarios: sim/scenarios/membership.test.ts.
 */

import type { NodeId } from '../../ids.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Membership } from '../membership/membership.ts';
import type { HandOff } from '../repair/hand-off.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import type { Replica } from '../replica/replica.ts';
import { keptNodesOf } from '../ring/kept.ts';
import type { RingChanges } from './ring-changes.ts';

interface Parts {
  readonly env: Needs<'out' | 'events' | 'placement' | 'reach' | 'inventory' | 'forgetting'>;
  readonly membership: Membership;
  readonly replica: Replica;
  readonly loader: EntryLoader;
  readonly handOff: HandOff;
  readonly ringChanges: RingChanges;
}

export class JoinsAndLeaves {
  readonly #parts: Parts;
  /** The requests to leave that are under way. */
  readonly #leaving: number[] = [];
  /** The requests to join that wait until the stored entries are loaded far enough. */
  readonly #joining: { readonly request: number; readonly time: number }[] = [];
  /** While this node leaves: when a node that may take over its data was last linked. */
  #metAt: number | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.requests.handle('join', ({ time }, { id }) => this.#join(id, time));
    on.requests.handle('leave', (_, { id }) => this.#leave(id));
  }

  partLoaded(): void {
    for (const { request, time } of this.#joining.splice(0)) this.#join(request, time);
  }

  #join(request: number, time: number): void {
    const { env, loader, ringChanges } = this.#parts;
    if (!loader.isReady) {
      this.#joining.push({ request, time });
      return;
    }
    // A join takes back a leave that is under way.
    for (const leave of this.#leaving.splice(0)) env.out.reply(leave, { kind: 'failed', error: 'closed' });
    env.events.emit('joining', request, time);
    ringChanges.check();
  }

  #leave(request: number): void {
    this.#leaving.push(request);
    this.#parts.env.events.emit('leaving');
    this.#parts.ringChanges.check();
    this.tryLeave();
  }

  /** The absent members that this node waits for: without them, too few are there to take over its data, or to know that it has left. */
  leaveWaitsFor(): NodeId[] {
    const { env, replica } = this.#parts;
    if (this.#leaving.length === 0) return [];
    const { members, out, w } = env.ring;
    const isAway = (node: NodeId) => !env.reach.isUsable(node);
    // The last member keeps its data for the nodes that are out, unless a node that stays is there to take it.
    if (members.size === 0) return replica.size > 0 && !this.#meetsStayingNode ? [...out].filter(isAway) : [];
    if (keptNodesOf(env.ring).some((node) => !isAway(node))) return [];
    const takers = env.inventory.extras().map((partition) => env.placement.preference(partition).primaries);
    const lacking = takers.filter((nodes) => nodes.length - nodes.filter(isAway).length < Math.min(w, nodes.length));
    if (env.reach.linked().length < Math.min(2, members.size)) lacking.push([...members.keys()]);
    return [...new Set(lacking.flat())].filter(isAway);
  }

  get #meetsStayingNode(): boolean {
    const { env } = this.#parts;
    return env.reach.linked().some((peer) => env.reach.isLeaving(peer) === false);
  }

  /** Ends the requests to leave once all data is handed over, and two other nodes or a kept node have stored that this node has left. */
  tryLeave(): void {
    const { env, membership, replica, handOff } = this.#parts;
    if (this.#leaving.length === 0 || membership.isMember || !replica.isOpen) return;
    const { members, out, known } = env.ring;
    // The last member may leave with its data only if no node can take it over. A linked node that stays can: it joins
    // soon, even if it was removed or had left ([ID-2]). So can a node that is out, when it comes back.
    if (this.#meetsStayingNode) this.#metAt = env.now;
    const isAlone = this.#metAt === undefined || env.now - this.#metAt > env.times.heirAfter;
    const isAwaited = out.size > 0 && replica.size + replica.heldOnly.size > 0;
    const isLast = members.size === 0 && !isAwaited && isAlone && membership.agreesWithAll;
    // If this node was a visitor, peers need not know that it has left.
    const isTold = !known.has(env.self) || membership.isTold;
    // The hand-over includes deleted keys ([XFER-3]), and the reaped set, which has the fingerprints of older deletions ([REAP-3]).
    if (!isLast && !(isTold && handOff.hasHandedOverAll && env.forgetting.isHandedOver())) return;
    for (const request of this.#leaving.splice(0)) env.out.reply(request, { kind: 'done' });
  }
}
