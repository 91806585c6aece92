/**
 * The peers that are in the room, and those of them to link only because they are there. In a small room, these are all. In a crowd
 * ([SIG-13]), presence is a reason for a link only between members, and for a newcomer, until it knows whom to dial.
 */
import type { NodeId } from '../../core/ids.ts';
import { limits } from '../../core/limits.ts';
import type { DirectPath } from './link-state.ts';

/** The node that chooses its peers. */
export interface Seeker {
  readonly self: NodeId;
  readonly isMember: boolean;
  /** Whether the node has no link, and whether a link has named the members to it. */
  readonly isAlone: boolean;
  readonly isTold: boolean;
  pair(peer: NodeId): { readonly isApart: boolean; readonly failures: number } | undefined;
}

export class Presence {
  /** The page load of each peer: as the tabs of this browser name themselves, and as the introducer lists them while it can be reached. */
  readonly browser = new Map<NodeId, string>();
  readonly room = new Map<NodeId, string>();
  /** Whether the introducer has named only some peers. */
  isPart = false;

  get all(): readonly NodeId[] {
    return [...new Set([...this.browser.keys(), ...this.room.keys()])];
  }

  /** The tabs of this browser may be a crowd, whatever the introducer says. */
  get isCrowd(): boolean {
    return this.isPart || this.browser.size >= limits.crowdAbove;
  }

  /** The ways on which the peer is known to be there, the quickest first. */
  ways(peer: NodeId): DirectPath[] {
    return (['browser', 'room'] as const).filter((path) => this[path].has(peer));
  }

  toLink({ self, isMember, isAlone, isTold, pair }: Seeker): ReadonlySet<NodeId> {
    // Without any link, a peer that was of no use may be of use again.
    const met = this.all.filter((peer) => isAlone || !pair(peer)?.isApart);
    if (!this.isCrowd) return new Set(met);
    if (this.isPart && isMember) return new Set(met.filter((peer) => this.room.has(peer)));
    if (isTold) return new Set();
    // The introducer spreads newcomers over members. Among tabs of this browser, each chooses those whose ids follow its own.
    const order = (peer: NodeId): number =>
      4 * (pair(peer)?.failures ?? 0) + (this.room.has(peer) ? 0 : 2) + (peer > self ? 0 : 1);
    return new Set(met.sort((a, b) => order(a) - order(b) || (a < b ? -1 : 1)).slice(0, limits.gateways));
  }
}
