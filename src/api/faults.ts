import type { NodeId } from '../core/ids.ts';

/** Faults that a test or demonstration can inject into this tab, by `store.faults`. */
export interface FaultInjection {
  /**
   * Drops all messages to and from these nodes, also relayed ones, until `heal` is called at either end. If the two have no direct
   * link, only this end can heal the cut. Tabs of one browser also stop reading each other's databases. The cut ends with
   * this store. Throws a TypeError for wrong arguments.
   */
  cut(nodes: NodeId[], options?: { direction?: 'both' | 'send' | 'receive' }): void;
  /** Ends the cuts between this node and these nodes, whichever end has made them. Without a list it ends all cuts. */
  heal(nodes?: NodeId[]): void;
  /**
   * Stops the node for `ms` milliseconds, at most 60,000, as if its browser had frozen the tab. Requests to it wait. Throws a RangeError
   * for other numbers.
   */
  pause(ms: number): void;
  /**
   * Ends the store as a crash of its tab would, without a goodbye ([NET-2]). Resolves when the room can be opened again, as the same
   * node.
   */
  crash(): Promise<void>;
}
