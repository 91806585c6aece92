/**
 * Figure 6: the share of nodes out of balance over a day. A node is out of balance if its load is more than 15% off the
 * mean. Each half hour has other keys in use, and more of them if there is more load. Some keys are far more popular
 * than others. A request loads all N owners of its key. The loads are expected values; no requests are drawn.
 */

import { positionOf } from '../../../src/core/dynamo/ring/position.ts';
import type { NodeId } from '../../../src/core/ids.ts';
import { SeededRandom } from '../../world/random.ts';
import { colors, lineChart } from './chart.ts';
import { firstAbove } from './distributions.ts';
import type { Figure } from './figure.ts';
import { mean } from './stats.ts';
import { equalShares, namesOf, type Partitioning, randomTokens } from './strategies.ts';
import { markdown, percent } from './table.ts';

export interface ImbalanceSize {
  readonly nodes: number;
  readonly n: number;
  /** Each day has its own ring and its own customers. */
  readonly days: number;
  /** Half hours of a day. */
  readonly windows: number;
  /** Keys in use in half an hour at the peak. */
  readonly keysAtPeak: number;
  /** The k-th most popular key is asked for k^-exponent times as often as the first. */
  readonly exponent: number;
  readonly partitions: number;
  readonly tokens: number;
}

export const imbalanceSize: ImbalanceSize = {
  nodes: 30,
  n: 3,
  days: 4,
  windows: 48,
  keysAtPeak: 300_000,
  exponent: 0.8,
  partitions: 256,
  tokens: 128,
};

/** Paper: §6.2. */
const threshold = 0.15;

/** The least load is an eighth of the greatest (paper: §6.2), at night. */
export function loadAt(window: number, windows: number): number {
  const night = (1 + Math.cos((2 * Math.PI * window) / windows)) / 2;
  return 1 - (7 / 8) * night;
}

export interface TimeWindow {
  /** As a share of the load at the peak. */
  readonly load: number;
  /** Shares of nodes out of balance, means over the days. */
  readonly ring: number;
  readonly tokens: number;
}

export function measureImbalance(size: ImbalanceSize, positions = positionsOf(size)): TimeWindow[] {
  const random = new SeededRandom(6);
  const popularity = Float64Array.from(positions, (_, rank) => (rank + 1) ** -size.exponent);
  const days = Array.from({ length: size.days }, () => {
    const names = namesOf(random, size.nodes);
    const ring = placed(equalShares(names, size.n, size.partitions), positions);
    const tokens = placed(randomTokens(random, names, size.n, size.tokens), positions);
    return Array.from({ length: size.windows }, (_, window) => {
      const keys = Math.round(size.keysAtPeak * loadAt(window, size.windows));
      // The most popular key of this half hour; the others follow it.
      const first = random.int(0, positions.length - 1);
      const share = (place: Placed): number => outOfBalance(place, names, popularity.subarray(0, keys), first);
      return { ring: share(ring), tokens: share(tokens) };
    });
  });
  return Array.from({ length: size.windows }, (_, window) => ({
    load: loadAt(window, size.windows),
    ring: mean(days.map((day) => day[window]?.ring ?? Number.NaN)),
    tokens: mean(days.map((day) => day[window]?.tokens ?? Number.NaN)),
  }));
}

const positionsOf = ({ keysAtPeak }: ImbalanceSize): number[] =>
  Array.from({ length: keysAtPeak }, (_, key) => Number.parseInt(positionOf(`cart/${key}`).slice(0, 8), 16) / 2 ** 32);

interface Placed {
  readonly arcs: Partitioning['arcs'];
  /** The arc of each key. */
  readonly arcOf: Int32Array;
}

function placed({ arcs }: Partitioning, positions: readonly number[]): Placed {
  const ends = arcs.map(({ end }) => end);
  return { arcs, arcOf: Int32Array.from(positions, (position) => firstAbove(ends, position)) };
}

function outOfBalance(
  { arcs, arcOf }: Placed,
  names: readonly NodeId[],
  popularity: Float64Array,
  first: number,
): number {
  const arcLoads = new Float64Array(arcs.length);
  for (let rank = 0; rank < popularity.length; rank++) {
    const arc = arcOf[(first + rank) % arcOf.length] ?? 0;
    arcLoads[arc] = (arcLoads[arc] ?? 0) + (popularity[rank] ?? 0);
  }
  const loads = new Map(names.map((node) => [node, 0]));
  for (const [index, { nodes }] of arcs.entries()) {
    for (const node of nodes) loads.set(node, (loads.get(node) ?? 0) + (arcLoads[index] ?? 0));
  }
  const all = [...loads.values()];
  const average = mean(all);
  return all.filter((load) => Math.abs(load - average) > threshold * average).length / all.length;
}

/** The paper compares the quietest hours with the busiest ones. */
const isLow = ({ load }: TimeWindow): boolean => load <= 0.25;
const isHigh = ({ load }: TimeWindow): boolean => load >= 0.75;

export function figure6(size: ImbalanceSize = imbalanceSize): Figure {
  const positions = positionsOf(size);
  const measured = [size.exponent - 0.1, size.exponent, size.exponent + 0.1].map((exponent) => {
    const windows = measureImbalance({ ...size, exponent }, positions);
    const over = (part: (window: TimeWindow) => boolean, of: (window: TimeWindow) => number) =>
      percent(mean(windows.filter(part).map(of)), 0);
    const tokens = [over(isLow, (window) => window.tokens), over(isHigh, (window) => window.tokens)];
    const ring = [over(isLow, (window) => window.ring), over(isHigh, (window) => window.ring)];
    return { windows, exponent, tokens, ring };
  });
  const one = `strategy 1, T = ${size.tokens}`;
  const three = `strategy 3, Q = ${size.partitions}`;
  const { windows = [], tokens = [], ring = [] } = measured[1] ?? {};
  const table = markdown(
    ['nodes out of balance', 'low load', 'high load'],
    [
      ['paper, strategy 1', '20%', '10%'],
      [`here, ${one}`, ...tokens],
      [`here, ${three}`, ...ring],
    ],
  );
  const byPopularity = markdown(
    ['popularity of the k-th key', `${one}: low load`, 'high load', `${three}: low load`, 'high load'],
    measured.map(({ exponent, tokens, ring }) => [`k^-${exponent.toFixed(1)}`, ...tokens, ...ring]),
  );
  const points = (of: (window: TimeWindow) => number): [number, number][] =>
    windows.map((window, index): [number, number] => [(24 * index) / size.windows, of(window)]);
  const chart = lineChart({
    title: 'Nodes more than 15% off the mean load, over a day (paper: fig. 6)',
    x: {
      label: 'hour of the day (load: top of the plot is the peak)',
      kind: 'linear',
      domain: [0, 24],
      ticks: [0, 3, 6, 9, 12, 15, 18, 21, 24],
    },
    y: { label: 'share of nodes', kind: 'linear', domain: [0, 0.4], format: (share) => percent(share, 0) },
    series: [
      { name: 'load', color: colors.grey, points: points(({ load }) => 0.4 * load), dash: true },
      { name: one, color: colors.red, points: points(({ tokens }) => tokens) },
      { name: three, color: colors.blue, points: points(({ ring }) => ring) },
    ],
    ranges: [{ name: '1', color: colors.red, from: 0.1, to: 0.2 }],
  });
  return { title: 'Figure 6: nodes out of balance', table, details: [byPopularity], chart };
}
