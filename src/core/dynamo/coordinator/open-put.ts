/** The state of a put from its request until all its nodes have answered. put.ts drives it. */
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { KeyState, Version } from '../version/state.ts';
import type { Fanout } from './fanout.ts';
import type { Tally } from './quorum.ts';

export interface Put {
  readonly id: number;
  readonly client: number;
  readonly key: string;
  readonly write: KeyState<Version>;
  /**
   * `repair` if the put repeats an existing write, as `putCopy` does. That adds no new sibling, so the sibling limits must not refuse it ([VER-6]).
   */
  readonly reason: 'put' | 'repair';
  readonly isRestore: boolean;
  /**
   * The write with a shortened clock: only the latest writers of its `seen`, since the owners most likely know the others. The
   * nodes in `toldNews` have got a write without all of its clock or without its value, and may ask for the rest ([VER-9]).
   */
  readonly news: Pick<MessageOf<'store'>, 'seen' | 'live' | 'all'>;
  readonly toldNews: Set<NodeId>;
  readonly fanout: Fanout;
  readonly tally: Tally;
  /** Whether the client has passed its own W. */
  readonly isExplicit: boolean;
  /** Whether the put is part of a batch job, which wants the quorum more than a quick reply ([REQ-6]). */
  readonly isPatient: boolean;
  /** In the durability mode `one-strict`, the one node whose commit must survive a power cut. */
  readonly strictAt: NodeId | undefined;
  isReplied: boolean;
  /** Whether the first hedge timer has fired, which ends the wait for the owners. From then on, an ack of a fallback node counts as much as an owner's. */
  isPastHedgeDelay: boolean;
  /** Whether a node has not answered, and may have stored the write. */
  isDoubtful: boolean;
  /** Whether an owner has refused the write because of too many siblings ([VER-6]). */
  hasTooManySiblings: boolean;
  /** Whether the put waits for this node's own disk, which is being opened again ([PUT-13]). */
  awaitsDisk: boolean;
}

export const untroubled = {
  isPastHedgeDelay: false,
  isDoubtful: false,
  hasTooManySiblings: false,
  awaitsDisk: false,
} as const;
