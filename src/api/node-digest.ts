import type { NodeId } from '../core/ids.ts';
import type { LinkState } from './ports.ts';

/** The state of a node at one moment, as `store.ask` returns it. */
export interface NodeDigest {
  node: NodeId;
  /** When the answer arrived here, on the clock of `performance.now()`. */
  at: number;
  /** The node's name in the dots of its writes, as `view().self.actor`. */
  actor: string;
  /** The other members. `to` and `from` are the two directions of the link with each of them. */
  members: {
    id: NodeId;
    status: 'up' | 'suspect' | 'unreachable' | 'hidden' | 'out';
    to: LinkState;
    from: LinkState;
  }[];
  /** How many keys the node keeps for each absent owner. */
  hints: { for: NodeId; held: number }[];
  /** How many keys the node stores. */
  keys: number;
  /** How long the node's own requests took, in milliseconds; 0 before the first. */
  p99: { get: number; put: number };
  /**
   * Versions that the node's disk has committed in the last 10 s, the oldest first, at most 50. The node collects them only while it is
   * asked repeatedly.
   */
  commits: { key?: string; dots: string[]; msAgo: number }[];
}
