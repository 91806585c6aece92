import type { NodeOptions, Times } from '../config.ts';
import type { NodeId } from '../ids.ts';
import type { Limits } from '../limits.ts';
import type { Ring } from '../ring/fold.ts';

/** The values that every part of a node may read. */
export interface Facts {
  readonly options: NodeOptions;
  readonly limits: Limits;
  readonly self: NodeId;
  /** A node without a zone is its own. */
  readonly zone: string;
  /** Time of the step that is running. */
  readonly now: number;
  readonly ring: Ring;
  /** The ring's times where it sets them ([CFG-1]), else the node's own. */
  readonly times: Times;
  /** Whether this node is leaving: then it does not wait for dead peers to take over its data ([XFER-3]). */
  readonly leaves: boolean;
}
