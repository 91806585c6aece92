/**
 * The layer's question: which nodes beyond the N owners must a quorum hear? In the paper, none. An extension may add *kept nodes*, which own
 * every key (devices/kept). Read and write quorums overlap only within the N, so such a node counts by rules of its own.
 */
import type { NodeId } from '../../ids.ts';
import type { Hinted, MessageOf } from '../../message.ts';
import type { Target } from '../ring/preference.ts';

/** A put under way, as extensions see it. */
export interface OpenPut {
  readonly key: string;
  readonly isExplicit: boolean;
  readonly strictAt: NodeId | undefined;
  readonly tally: { readonly acks: readonly NodeId[]; readonly needed: number };
  readonly fanout: {
    readonly waiting: readonly Target[];
    asks(node: NodeId): boolean;
    add(target: Target): Target | undefined;
  };
}

export interface KeptNodes {
  /** Whether a kept node has yet to answer the put. */
  areAwaited(put: OpenPut): boolean;
  /** Whether a link to a kept node may be about to open, so that the put should not end yet. */
  areExpected(put: OpenPut): boolean;
  /** How many of the put's acks come from kept nodes that are not among the N owners. */
  acksBeyondN(put: OpenPut): number;
  /** The put is late. Returns this node if it is to store the write for a late owner, because a kept node has it already. */
  standIn(put: OpenPut): Target | undefined;
  /** The copies that the put's receipt names, given the hints of the fallback nodes. */
  copiesOf(put: OpenPut, hinted: readonly Hinted[]): { hinted: readonly Hinted[]; kept?: true };
  /** The kept nodes that a read asks in addition to R owners. */
  readers(): readonly NodeId[];
  /** Begins to count the kept nodes' answers to a get. `isExplicit`: the client has passed its own R. */
  answersTo(key: string, isExplicit: boolean): KeptAnswers;
  /** The keys that have changed last, if this node is a keeper that has not loaded its entries ([WAKE-5]). */
  recentKeys(): readonly string[];
}

export interface KeptAnswers {
  /** The kept nodes that must answer or fail before the reply. */
  readonly readers: readonly NodeId[];
  /** Whether a kept node's answer alone meets the quorum if the owners give none. */
  readonly mayStandIn: boolean;
  isBeyondN(node: NodeId): boolean;
  /** A node has come within reach. Returns whether the get must ask it, and wait for it. */
  addReader(node: NodeId): boolean;
  /** `counts`: whether the answer would count towards R if it came from one of the N owners. */
  answered(from: NodeId, answer: Pick<MessageOf<'fetched'>, 'settled' | 'lost'>, counts: boolean): void;
  areAwaitedIn(fanout: { readonly waiting: readonly Target[] }): boolean;
  /** Whether the kept nodes meet the quorum, given that the N owners lack this many answers and will give no more. */
  makeUpFor(lacking: number): boolean;
}

const noAnswers: KeptAnswers = {
  readers: [],
  mayStandIn: false,
  isBeyondN: () => false,
  addReader: () => false,
  answered: () => undefined,
  areAwaitedIn: () => false,
  makeUpFor: () => false,
};

export const noKeptNodes: KeptNodes = {
  areAwaited: () => false,
  areExpected: () => false,
  acksBeyondN: () => 0,
  standIn: () => undefined,
  copiesOf: (_put, hinted) => ({ hinted }),
  readers: () => [],
  answersTo: () => noAnswers,
  recentKeys: () => [],
};
