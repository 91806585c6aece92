/** The parts of a node use this to ask about its links' progress. `Pacing` (pacing/pacing.ts) answers. */
import type { NodeId } from '../ids.ts';
import type { VersionMetadata } from '../version/state.ts';

export interface LinkPacing {
  isOverdue(peer: NodeId, wait: Wait): boolean;
  answerInTurn(peer: NodeId, answer: LongAnswer): void;
  /** As in `CarriedValues`. */
  readonly carried: Record<
    'has' | 'isUnderWay' | 'spare',
    (peer: NodeId, key: string, version: VersionMetadata) => boolean
  >;
}

/** A wait for the answer of a peer. */
export interface Wait {
  /** That of the question, if it may be long. */
  readonly id?: number;
  /** When the answer is due on a link that carries nothing else. */
  readonly dueAt: number;
  /** The most that question and answer are expected to have. */
  readonly bytes?: number;
  /** Whether the answer is short, and so waits behind no other message. */
  readonly isAck?: boolean;
}

export interface LongAnswer {
  /** That of the request. */
  readonly id: number;
  readonly bytes: number;
  /** Reads the values and sends them in the bulk lane. Calls `sent` in the step in which they leave. */
  send(sent: () => void): void;
}
