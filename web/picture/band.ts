/**
 * The partitions as a band. Invariant: partition p lies before p + 1, clockwise from the top, and the first partition of the walk
 * begins at its true place. Partitions at which the walk stops are drawn wider, at the cost of all others.
 */
import { arc } from 'd3-shape';
import { pointAt, type Span, turn } from './geometry.ts';
import type { SceneKey, SceneStop } from './scene.ts';
import type { Seat, Seating } from './seats.ts';

/** The angle in radians of a place on the ring, which is counted in partitions. */
export type Scale = (place: number) => number;

/** A stop of the walk, and the partition at which it is met. */
export interface Stop extends SceneStop {
  readonly partition: number;
  /** From 1 for primaries, 0 for others. */
  readonly number: number;
  /** Whether it is the last stop, while the reader steps through the walk. */
  readonly isLatest: boolean;
}

/** How many stops of the walk matter: all up to the last primary, and then one node that `isThere` for each primary that is not. */
export function lengthOf({ walk }: Pick<SceneKey, 'walk'>, isThere: (node: string) => boolean): number {
  const owners = walk.findLastIndex(({ role }) => role === 'primary') + 1;
  let missing = walk.slice(0, owners).filter(({ node, role }) => role === 'primary' && !isThere(node)).length;
  let length = owners;
  for (const { node } of walk.slice(owners)) {
    if (missing === 0) break;
    length += 1;
    if (isThere(node)) missing -= 1;
  }
  return length;
}

/**
 * The stops that the walk has met so far. A node that owns no partition, because its weight is too small, has no place and is left
 * out; so is a stand-in that is not there.
 */
export function stopsOf(key: SceneKey, owners: readonly string[], isThere: (node: string) => boolean): readonly Stop[] {
  const { partition, walk } = key;
  const stops: Omit<Stop, 'isLatest'>[] = [];
  let primaries = 0;
  let steps = 0;
  for (const stop of walk.slice(0, Math.min(key.met ?? walk.length, lengthOf(key, isThere)))) {
    if (stop.role === 'primary') primaries += 1;
    if (stop.role === 'fallback' && !isThere(stop.node)) continue;
    // A node that was skipped, and is taken later, stays where it was met.
    const earlier = stop.role === 'skipped' ? -1 : stops.findIndex(({ node }) => node === stop.node);
    const number = stop.role === 'primary' ? primaries : 0;
    const met = stops[earlier];
    if (met) {
      stops[earlier] = { ...stop, number, partition: met.partition };
      continue;
    }
    const found = distance(owners, partition, steps, stop.node);
    if (found === undefined) continue;
    steps = found + 1;
    stops.push({ ...stop, number, partition: (partition + found) % owners.length });
  }
  const latest = walk[(key.met ?? 0) - 1]?.node;
  const place = stops.findLastIndex(({ node }) => node === latest);
  return stops.map((stop, at) => ({ ...stop, isLatest: at === place }));
}

/** The distance from the first partition to the next one that the node owns; at least `from`. */
function distance(owners: readonly string[], first: number, from: number, node: string): number | undefined {
  for (let steps = from; steps < owners.length; steps++) {
    if (owners[(first + steps) % owners.length] === node) return steps;
  }
  return undefined;
}

/** `large`: the partitions that are drawn at least `angle` wide. All lie after `first`, clockwise. */
export function scaleOf(partitions: number, first: number, large: ReadonlySet<number>, angle: number): Scale {
  const even = turn / partitions;
  const wide = Math.max(even, Math.min(angle, turn / 2 / Math.max(1, large.size)));
  const narrow = large.size < partitions ? (turn - large.size * wide) / (partitions - large.size) : wide;
  const edges = [first * even];
  for (let at = 0; at < partitions; at++) {
    edges.push((edges[at] ?? 0) + (large.has((first + at) % partitions) ? wide : narrow));
  }
  return (place) => {
    const steps = (((place - first) % partitions) + partitions) % partitions;
    const whole = Math.floor(steps);
    const [from = 0, to = 0] = edges.slice(whole, whole + 2);
    return from + (to - from) * (steps - whole);
  };
}

/** Which nodes can take a write of a partition: all of its primaries, some, only stand-ins, or none. */
export type Takers = 'all' | 'some' | 'stand-ins' | 'none';

/** For each partition, by its primaries; `there`: the nodes that answer. */
export const takersOf = (primaries: readonly (readonly string[])[], there: ReadonlySet<string>): readonly Takers[] =>
  primaries.map((some) => {
    const up = some.filter((node) => there.has(node)).length;
    if (up > 0) return up === some.length ? 'all' : 'some';
    return there.size > 0 ? 'stand-ins' : 'none';
  });

/** Neighbouring partitions with the same value. */
export interface Run<T> {
  readonly from: number;
  readonly length: number;
  readonly is: T;
}

export function runsOf<T>(partitions: readonly T[]): Run<T>[] {
  const runs: Run<T>[] = [];
  for (const [at, is] of partitions.entries()) {
    const last = runs.at(-1);
    if (last && last.is === is) runs[runs.length - 1] = { ...last, length: last.length + 1 };
    else runs.push({ from: at, length: 1, is });
  }
  return runs;
}

/** The outline of a span between two radii. `isLoose`: with round corners, and a gap to its neighbours. */
export function spanPath({ from, to }: Span, inner: number, outer: number, isLoose = false): string {
  const width = isLoose ? outer - inner : 0;
  const drawn = arc()
    .cornerRadius(width / 5)
    .padRadius(width * 15);
  return (
    drawn({ startAngle: from, endAngle: to, innerRadius: inner, outerRadius: outer, padAngle: isLoose ? 0.01 : 0 }) ??
    ''
  );
}

/** The outline of a run between two radii. */
export function runPath(
  scale: Scale,
  { from, length }: { from: number; length: number },
  inner: number,
  outer: number,
) {
  const start = scale(from);
  // The end of the last partition is the start of the first, a full turn later.
  const end = scale(from + length);
  return spanPath({ from: start, to: end > start ? end : end + turn }, inner, outer);
}

/** The place of a position of 32 hex digits on the ring, from 0 to 1. */
export const shareOf = (position: string): number => Number.parseInt(position.slice(0, 8), 16) / 2 ** 32;

/** An arrow along the band. */
export function arrowPath(from: number, to: number, radius: number): string {
  const start = pointAt(from, radius);
  const end = pointAt(to, radius);
  const isLong = to - from > Math.PI ? 1 : 0;
  const a = pointAt(to - 7 / radius, radius + 5);
  const b = pointAt(to - 7 / radius, radius - 5);
  return `M${start.x} ${start.y}A${radius} ${radius} 0 ${isLong} 1 ${end.x} ${end.y}M${a.x} ${a.y}L${end.x} ${end.y} ${b.x} ${b.y}`;
}

/**
 * A line from a stop to its node: straight if the band is not in between, else through the ring and around the words in its middle.
 */
export function threadPath(
  angle: number,
  seat: Pick<Seat, 'x' | 'y' | 'angle'>,
  { inner, outer, disc }: Pick<Seating, 'inner' | 'outer' | 'disc'>,
): string {
  const away = Math.atan2(Math.sin(seat.angle - angle), Math.cos(seat.angle - angle));
  const far = Math.hypot(seat.x, seat.y);
  const edge = outer + 3;
  if (far * Math.cos(away) > edge) {
    const start = pointAt(angle, edge);
    const part = 1 - (disc + 1) / Math.hypot(seat.x - start.x, seat.y - start.y);
    return `M${start.x} ${start.y}L${start.x + part * (seat.x - start.x)} ${start.y + part * (seat.y - start.y)}`;
  }
  const radius = inner - 9;
  const start = pointAt(angle, radius);
  const out = far - disc - 1;
  const end = pointAt(seat.angle, out);
  const half = away / 2;
  // The distance from the middle at half way.
  const nearest = radius * (0.95 - 0.1 * Math.abs(half));
  const bend = pointAt(angle + half, 2 * nearest - ((radius + out) / 2) * Math.cos(half));
  return `M${start.x} ${start.y}Q${bend.x} ${bend.y} ${end.x} ${end.y}`;
}

/** A drop inside the band that points at the key's place. */
export function pinPath(angle: number, inner: number): string {
  const tip = pointAt(angle, inner - 1);
  const a = pointAt(angle - 7 / inner, inner - 16);
  const b = pointAt(angle + 7 / inner, inner - 16);
  return `M${tip.x} ${tip.y}L${a.x} ${a.y}A7 7 0 1 0 ${b.x} ${b.y}z`;
}
