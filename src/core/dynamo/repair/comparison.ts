/**
 * The state of one anti-entropy session (P§4.7) that this node has begun with a peer: which partitions differ, how far each has
 * got, and which keys are on their way ([AE-1]). It is plain data, which anti-entropy.ts takes from stage to stage.
 */
import type { NodeId, Partition } from '../../ids.ts';
import type { Listed } from '../../message.ts';

/** Keys that one comparison asks for at once. */
export const WINDOW = 64;

/** The stage of a partition that differs. */
type Stage = { readonly kind: 'descending'; readonly branches: readonly number[] } | Listing | Exchange;

/** The stage in which the peer lists the keys of the leaves that differ. */
export interface Listing {
  readonly kind: 'listing';
  readonly leaves: readonly number[];
  /** The keys up to this one were listed and exchanged. */
  readonly after: string;
  /** The result for those keys. */
  readonly result: Result;
}

/** `committed`: the peer has all of it on disk. `fresh`: some may not be on its disk yet. `refused`: its disk has refused some. */
type Result = 'committed' | 'fresh' | 'refused';

/** The stage in which the keys that differ are sent and asked for. */
export interface Exchange {
  readonly kind: 'exchanging';
  /** How many keys are on their way to the peer. */
  pushing: number;
  /** The keys that this node has yet to ask for, as the peer has listed them. */
  readonly want: Listed[];
  /** The result for the keys listed so far. */
  result: Result;
  /** Set if the peer has more keys, after this one. */
  readonly more: { readonly leaves: readonly number[]; readonly after: string } | undefined;
}

/** The progress of a comparison with one peer. */
export interface Comparison {
  readonly id: number;
  readonly peer: NodeId;
  /** The change count of each partition when its root was sent. A partition is taken out if this node gains or loses it meanwhile. */
  readonly revisions: Map<Partition, number>;
  /** Whether this node has sent only a digest of the roots. */
  readonly isBrief: boolean;
  /** Whether this node began from its saved Merkle roots, without having loaded its entries. */
  readonly isFromSummary: boolean;
  /** The partitions that this node did not own at the beginning. */
  readonly toHandOver: ReadonlySet<Partition>;
  readonly differ: { readonly partition: Partition; readonly branches: readonly string[] }[];
  /** Partitions of which the peer has said that it may not have all data. */
  partial: ReadonlySet<Partition>;
  /** Partitions of which this node still lacks something, since its disk refuses writes. */
  readonly lacked: Set<Partition>;
  /** The partitions that are being compared, side by side. */
  readonly stages: Map<Partition, Stage>;
  /** The keys that were asked for and have not come, with the bytes of their values. */
  readonly wanted: Map<string, number>;
  /** Partitions that differed, and of which the peer lacks nothing by now. */
  readonly done: Partition[];
  /** Partitions that differed only at first: their keys have come by another way. */
  readonly equal: Partition[];
  /** Whether there was any key to send or to ask for. */
  moved: boolean;
  /** When the peer last answered. */
  heardAt: number;
}

type Beginning = Pick<Comparison, 'id' | 'peer' | 'revisions' | 'toHandOver' | 'isBrief' | 'isFromSummary' | 'heardAt'>;

export const newComparison = (beginning: Beginning): Comparison => ({
  ...beginning,
  differ: [],
  partial: new Set(),
  lacked: new Set(),
  stages: new Map(),
  wanted: new Map(),
  done: [],
  equal: [],
  moved: false,
});

export const exchangesOf = ({ stages }: Comparison): [Partition, Exchange][] =>
  [...stages].flatMap(([partition, stage]) => (stage.kind === 'exchanging' ? [[partition, stage]] : []));

export const wantedBytes = ({ wanted }: Comparison): number =>
  [...wanted.values()].reduce((sum, bytes) => sum + bytes, 0);
