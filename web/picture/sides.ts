/**
 * The order of the nodes around the ring, in angles. Invariant: the nodes of a side sit together, and the lengths of any two arcs
 * are in the ratio of their nodes' shares.
 */
import { middleOf, type Span, turn } from './geometry.ts';

export interface Sitter {
  readonly id: string;
  readonly side: number;
  /** Its part of the partitions, from 0 to 1. */
  readonly share: number;
  /** Nodes without a share sit evenly between the owners, so that each owner stays near its arc. */
  readonly hasNoShare: boolean;
}

export interface Place<T> {
  readonly node: T;
  readonly angle: number;
  /** Its share of the band. */
  readonly arc: Span;
}

/** A side, and its sector of the circle. */
export interface Side<T> extends Span {
  readonly places: readonly Place<T>[];
}

const left = 0.75 * turn;

/** A whole ring is one side, with its first node at the top. In a split, the lowest side is on the left. */
export function sidesOf<T extends Sitter>(nodes: readonly T[]): Side<T>[] {
  const numbers = [...new Set(nodes.map(({ side }) => side))].toSorted((a, b) => a - b);
  if (numbers.length < 2) return [whole(spread(nodes))];
  const groups = numbers.map((number) => spread(neighbours(nodes, number)));
  // A side of one tab among many still needs a sector that looks like a piece of the ring.
  const weights = groups.map(({ length }) => Math.max(length, nodes.length / (2 * groups.length)));
  const sectors = weights.map((weight) => (weight / sum(weights)) * turn);
  const shares = groups.map((group) => sum(group.map(({ share }) => share)));
  const scale = Math.min(turn, ...sectors.map((sector, at) => sector / (shares[at] ?? 0)));
  return groups.map((group, at) => {
    const from = left - (sectors[0] ?? 0) / 2 + sum(sectors.slice(0, at));
    const sector = { from, to: from + (sectors[at] ?? 0) };
    return seated(group, sector, middleOf(sector) - ((shares[at] ?? 0) * scale) / 2, scale);
  });
}

function whole<T extends Sitter>(nodes: readonly T[]): Side<T> {
  const from = -turn / 2 / Math.max(1, nodes.length);
  const sector = { from, to: from + turn };
  // The band is turned so that the arcs are as near to their nodes as they can be.
  const owners = seated(nodes, sector, 0, turn).places.filter(({ node }) => node.share > 0);
  const start = sum(owners.map(({ angle, arc }) => angle - middleOf(arc))) / Math.max(1, owners.length);
  return seated(nodes, sector, start, turn);
}

/** `start`: where the first arc begins; `scale`: the angle that a share of 1 would have. */
function seated<T extends Sitter>(nodes: readonly T[], { from, to }: Span, start: number, scale: number): Side<T> {
  let end = start;
  const places = nodes.map((node, at) => {
    const arc = { from: end, to: end + node.share * scale };
    end = arc.to;
    return { node, angle: from + ((at + 0.5) / nodes.length) * (to - from), arc };
  });
  return { from, to, places };
}

/** The nodes of a side, clockwise from the widest gap between them, so that neighbours in the whole ring stay neighbours. */
function neighbours<T extends Sitter>(nodes: readonly T[], side: number): T[] {
  const indexes = nodes.flatMap((node, at) => (node.side === side ? [at] : []));
  const gaps = indexes.map((index, at) => (index - (indexes.at(at - 1) ?? 0) + nodes.length) % nodes.length);
  const first = gaps.indexOf(Math.max(...gaps));
  const group = nodes.filter((node) => node.side === side);
  return [...group.slice(first), ...group.slice(0, first)];
}

function spread<T extends Sitter>(nodes: readonly T[]): T[] {
  const ranked = (some: readonly T[]) => some.map((node, at) => ({ node, rank: (at + 0.5) / some.length }));
  const owners = ranked(nodes.filter(({ hasNoShare }) => !hasNoShare));
  const others = ranked(nodes.filter(({ hasNoShare }) => hasNoShare));
  return [...owners, ...others].toSorted((a, b) => a.rank - b.rank).map(({ node }) => node);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, number) => all + number, 0);
