/**
 * On a slow connection, a fixed timeout would give up on answers that are still being transferred. Through this interface, the parts of a node
 * ask whether an answer is really overdue, queue long answers, and avoid sending a value twice. `Pacing` (pacing/pacing.ts) implements it.
 */

import type { VersionMetadata } from '../dynamo/version/state.ts';
import type { NodeId } from '../ids.ts';

export interface LinkPacing {
  isOverdue(peer: NodeId, wait: Wait): boolean;
  answerInTurn(peer: NodeId, answer: LongAnswer): void;
  /** The values that are crossing a link or have just crossed it: see `CarriedValues`. */
  readonly carried: Record<
    'has' | 'isUnderWay' | 'spare',
    (peer: NodeId, key: string, version: VersionMetadata) => boolean
  >;
}

/** A wait for the answer of a peer. */
export interface Wait {
  /** The id of the request, if the request may be a long message. */
  readonly id?: number;
  /** When the answer is due on a link that carries nothing else. */
  readonly dueAt: number;
  /** The most bytes that the request and its answer are expected to have. */
  readonly bytes?: number;
  /** Whether the answer is short, and so waits behind no other message. */
  readonly isAck?: boolean;
}

export interface LongAnswer {
  /** The id of the request that this answers. */
  readonly id: number;
  readonly bytes: number;
  /** Reads the values and sends them in the link's queue for long messages. Calls `sent` in the step in which they leave. */
  send(sent: () => void): void;
}
