/**
 * The layer's question: when may a message leave, and when is its answer overdue? In a data center, a message leaves at once, and timeouts are
 * fixed. An extension may adapt both to slow connections and batteries (pacing/), and to bulk transfers (batching/).
 */
import type { NodeId, Partition } from '../../ids.ts';
import type { Send } from '../../ready.ts';
import type { VersionMetadata } from '../version/state.ts';

export interface PacingRules {
  /** Takes the messages of a step, and returns those that leave now. */
  dispatch(sends: readonly Send[]): readonly Send[];
  isOverdue(peer: NodeId, wait: Wait): boolean;
  /** Whether long messages are in transit on the link to the peer, so that a ping may wait behind them. */
  isBusy(peer: NodeId): boolean;
  /** Sends the answer when the link to the peer has room for it. */
  answerInTurn(peer: NodeId, answer: LongAnswer): void;

  /** The long values that are crossing a link, or have just crossed it ([NET-18]). `omit` is `has` for a caller that then leaves the value out. */
  readonly carried: Record<
    'has' | 'isUnderWay' | 'omit',
    (peer: NodeId, key: string, version: VersionMetadata) => boolean
  >;
  /** Long copies to different peers take turns. */
  readonly uplink: {
    /** The most bytes of a copy that may leave for the peer now. */
    longestFor(peer: NodeId): number;
    /** A long copy leaves. Returns the function to call at its end. */
    begin(peer: NodeId): () => void;
  };
  /** Idle links put off routine messages, such as pings and gossip ([NET-19]). */
  readonly idle: {
    defers(peer: NodeId): boolean;
    readonly defersAll: boolean;
    isAsleep(peer: NodeId): boolean;
    asleepUntil(peer: NodeId): number;
    /** In an idle mesh, a node pings only its neighbours, and is lazy about the others ([NET-23]). */
    readonly mesh: Record<'isNeighbour' | 'isLazy', (peer: NodeId) => boolean>;
  };

  /** Whether this node receives or sends many keys in another way. A comparison would move them a second time ([AE-11]). */
  movesManyKeys(): boolean;
  /** Whether this node is copying the whole partition from one peer ([AE-7]). */
  isPulling(partition: Partition): boolean;
  /** The timer of a background job has fired. Returns false if the job yields this turn to the node's clients (P§6.5). */
  takesTurn(job: 'anti-entropy' | 'scrub'): boolean;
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

const no = (): boolean => false;

export const atOnce = (clock: { readonly now: number }): PacingRules => ({
  dispatch: (sends) => sends,
  isOverdue: (_peer, { dueAt }) => clock.now >= dueAt,
  isBusy: no,
  answerInTurn: (_peer, answer) => answer.send(() => undefined),
  carried: { has: no, isUnderWay: no, omit: no },
  uplink: { longestFor: () => Number.POSITIVE_INFINITY, begin: () => () => undefined },
  idle: {
    defers: no,
    defersAll: false,
    isAsleep: no,
    asleepUntil: () => Number.NEGATIVE_INFINITY,
    mesh: { isNeighbour: no, isLazy: no },
  },
  movesManyKeys: no,
  isPulling: no,
  takesTurn: () => true,
});
