/**
 * How two nodes find missing copies ([AE-1]), from the trace of one of them: from the partitions that both own, down a tree of
 * hashes, to the keys that are sent. Invariant: an event belongs to the last comparison that its nodes have begun.
 */
import type { NodeId, TraceEvent } from '../../src/index.ts';

export interface SeenComparison {
  readonly begunBy: NodeId;
  readonly peer: NodeId;
  /** When it began, on the clock of `performance.now()`. */
  readonly at: number;
  /** How many partitions were compared, by one hash each. */
  readonly compared: number;
  readonly differing: readonly DifferingPartition[];
  /** The first copies that were sent in either direction, and the number of all. */
  readonly sent: readonly SentKey[];
  readonly copies: number;
}

export interface DifferingPartition {
  readonly partition: number;
  /** The numbers of those that differ, of 16 branches and 256 leaves. */
  readonly branches: readonly number[];
  readonly leaves: readonly number[];
}

export interface SentKey {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
}

const most = 100;
/** A tab that joins gets thousands of copies at once. */
const sentMost = 100;

const hasLeaves = ({ leaves }: DifferingPartition): boolean => leaves.length > 0;

/** For each pair of nodes, only the last comparison that found no difference is kept. */
export function withEvent(all: readonly SeenComparison[], event: TraceEvent): readonly SeenComparison[] {
  const { name, from, to, at, tree, reason } = event;
  if (name === 'compare' && tree) {
    const isKept = ({ begunBy, peer, differing }: SeenComparison) =>
      differing.length > 0 || begunBy !== from || peer !== to;
    const begun = {
      begunBy: from,
      peer: to,
      at,
      compared: tree.numbers.length,
      differing: [],
      sent: [],
      copies: 0,
    };
    return [...all.filter(isKept), begun].slice(-most);
  }
  const isOfSync = (name === 'store' || name === 'page') && reason === 'sync';
  if (!tree && !isOfSync) return all;
  const place = all.findLastIndex(({ begunBy, peer, differing }) => {
    const isAsked = begunBy === from && peer === to;
    const isAnswered = begunBy === to && peer === from;
    // The next comparison may begin while a copy is still in its queue.
    if (isOfSync) return (isAsked || isAnswered) && (name === 'page' || differing.some(hasLeaves));
    return name === 'compared' ? isAnswered : isAsked;
  });
  const found = all[place];
  return found ? all.with(place, { ...found, ...newsOf(found, event) }) : all;
}

function newsOf(
  { differing, sent, copies }: SeenComparison,
  { key, from, to, tree }: TraceEvent,
): Partial<SeenComparison> {
  if (key !== undefined) {
    return { sent: copies < sentMost ? [...sent, { key, from, to }] : sent, copies: copies + 1 };
  }
  if (!tree) return {};
  const { level, partition, numbers } = tree;
  if (level === 'partitions')
    return { differing: numbers.map((each) => ({ partition: each, branches: [], leaves: [] })) };
  return {
    differing: differing.map((each) =>
      each.partition === partition ? { ...each, [level]: [...new Set([...each[level], ...numbers])] } : each,
    ),
  };
}
