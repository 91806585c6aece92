/** The read-only context that every part of a node gets without declaring it: the node's identity and configuration, the time, and the ring. */
import type { NodeOptions, Times } from '../../config.ts';
import type { NodeId } from '../../ids.ts';
import type { Limits } from '../../limits.ts';
import type { Ring } from '../ring/fold.ts';

export interface Facts {
  readonly options: NodeOptions;
  readonly limits: Limits;
  readonly self: NodeId;
  /** The node's failure domain. If none is configured, it is the node's id. */
  readonly zone: string;
  /** Time of the step that is running. */
  readonly now: number;
  readonly ring: Ring;
  /** Timeouts and intervals: those of the ring's settings ([CFG-1]), and the node's own where the ring sets none. */
  readonly times: Times;
  /** Whether this node is leaving: it hands its data to the owners within reach ([XFER-3]). */
  readonly leaves: boolean;
}
