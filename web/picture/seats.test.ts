import { describe, expect, test } from 'vitest';
import { type Box, distanceTo, doOverlap, isWithin, pointAt } from './geometry.ts';
import { between } from './motion.ts';
import { type KeptFree, type Seated, type Seating, seatingOf } from './seats.ts';

const nodes = (count: number, sideOf: (at: number) => number = () => 0, note = ''): Seated[] =>
  Array.from({ length: count }, (_, at) => ({
    id: `n${at}`,
    name: 'Walrus 47',
    note: at === 0 ? 'you' : note,
    side: sideOf(at),
    share: 1 / count,
    reach: at === 0 ? 1.32 : 1.2,
    isSelf: at === 0,
    hasNoShare: false,
  }));

/** A wide font. */
const widthOf = ({ length }: string): number => 0.62 * length;
const laidOut = (all: readonly Seated[], width: number, height: number, taken?: KeptFree): Seating =>
  seatingOf(all, { width, height, taken, widthOf });

const discsOf = ({ seats, disc }: Seating): Box[] =>
  [...seats.values()].map(({ x, y }) => ({ x, y, width: 2 * disc, height: 2 * disc }));
const namesOf = ({ seats }: Seating): Box[] =>
  [...seats.values()].flatMap(({ x, y, label }) => (label ? [{ ...label, x: x + label.x, y: y + label.y }] : []));

const splits = {
  whole: () => 0,
  halves: (at: number) => at % 2,
  'this tab alone': (at: number) => Math.min(at, 1),
  'another tab alone': (at: number) => (at === 1 ? 1 : 0),
  'three sides': (at: number) => at % 3,
};
const counts = [1, 2, 3, 5, 8, 13, 20, 24];

test('angles start at the top and go clockwise', () => {
  expect(pointAt(0, 10)).toEqual({ x: 0, y: -10 });
  expect(pointAt(Math.PI / 2, 10)).toEqual({ x: 10, y: 0 });
});

describe.each([
  [358, 170],
  [358, 400],
  [560, 560],
  [900, 640],
])('in %i × %i', (width, height) => {
  test.each(Object.entries(splits))('%s: nothing covers a disc or a name, and “you” is there', (_, sideOf) => {
    for (const count of counts) {
      const seating = laidOut(nodes(count, sideOf), width, height);
      const { centre, seats, disc } = seating;
      const frame = { x: width / 2 - centre.x, y: height / 2 - centre.y, width, height };
      const discs = discsOf(seating);
      const names = namesOf(seating);
      const faults = [
        ...[...discs, ...names].filter((box) => !isWithin(box, frame)),
        ...discs.filter((a) => discs.some((b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < 2.2 * disc)),
        ...names.filter((a) => names.some((b) => a !== b && doOverlap(a, b))),
        ...names.filter((name) => discs.some((other) => distanceTo(name, other) < disc)),
      ];
      expect(faults, `${count} nodes`).toEqual([]);
      expect(seats.get('n0')?.label?.note, `${count} nodes`).toBe('you');
      expect(seating.inner, `${count} nodes`).toBeGreaterThan(Math.min(width, height) / 8);
    }
  });

  test.each(['halves', 'this tab alone', 'another tab alone'] as const)('%s: one cut parts the sides', (split) => {
    for (const count of counts.slice(1)) {
      const all = nodes(count, splits[split]);
      const { cuts, seats, disc } = laidOut(all, width, height);
      const x = cuts[0]?.from.x ?? Number.NaN;
      expect(cuts.map(({ to }) => to.x)).toEqual([x]);
      for (const { id, side } of all) {
        const away = (seats.get(id)?.x ?? Number.NaN) - x;
        expect(side === 0 ? -away : away, `${id} of ${count}`).toBeGreaterThan(1.5 * disc);
      }
    }
  });
});

test('the arcs keep the ratio of their shares, also if one tab of twenty is cut off', () => {
  const all = nodes(20, splits['this tab alone']).map((node, at) => ({ ...node, share: (at + 1) / 210 }));
  const lengths = [...laidOut(all, 560, 400).seats.values()].map(({ arc }) => arc.to - arc.from);
  for (const [at, length] of lengths.entries()) expect(length / (lengths[0] ?? 0)).toBeCloseTo(at + 1);
});

test('visitors sit between the owners', () => {
  const all = nodes(6).map((node, at) => ({ ...node, hasNoShare: at >= 3, share: at < 3 ? 1 / 3 : 0 }));
  expect([...laidOut(all, 560, 400).seats.keys()]).toEqual(['n0', 'n3', 'n1', 'n4', 'n2', 'n5']);
});

test.each([
  [24, 560, 560],
  [16, 560, 560],
  [8, 358, 359],
  [5, 358, 170],
])('%i nodes all have their names in %i × %i', (count, width, height) => {
  for (const sideOf of [splits.whole, splits.halves])
    expect(namesOf(laidOut(nodes(count, sideOf), width, height))).toHaveLength(count);
});

test('twenty nodes keep some names in the smallest picture', () => {
  expect(namesOf(laidOut(nodes(20), 358, 170)).length).toBeGreaterThanOrEqual(8);
});

test.each([
  [5, 548, 330],
  [8, 560, 560],
])('%i nodes have their notes and a large ring in %i × %i', (count, width, height) => {
  const { seats, inner } = laidOut(nodes(count, splits.whole, 'unreachable'), width, height);
  expect([...seats.values()].map(({ label }) => label?.worth)).toEqual(Array(count).fill(1));
  expect(inner).toBeGreaterThan(70);
});

test('no node and no name covers the taken area at the top', () => {
  for (const [width, height] of [
    [552, 400],
    [372, 400],
    [560, 560],
  ] as const) {
    for (const count of counts) {
      const taken = { left: 0, right: 140, bottom: 60 };
      const seating = laidOut(nodes(count, splits.whole, 'unreachable'), width, height, taken);
      const area = { x: 70 - seating.centre.x, y: 30 - seating.centre.y, width: 140, height: 60 };
      const covering = [...discsOf(seating), ...namesOf(seating)].filter((box) => doOverlap(box, area));
      expect(covering, `${count} nodes in ${width}`).toEqual([]);
    }
  }
});

test('the way to a split and back begins and ends at the layouts at rest', () => {
  const whole = laidOut(nodes(5), 560, 400);
  const split = laidOut(nodes(5, splits.halves), 560, 400);
  const places = ({ seats, apart }: Seating) => [
    apart,
    ...nodes(5).flatMap(({ id }) => [seats.get(id)?.x ?? Number.NaN, seats.get(id)?.y ?? Number.NaN]),
  ];
  const near = (seating: Seating) => places(seating).map((value) => expect.closeTo(value, 1));
  for (const [from, to] of [
    [whole, split],
    [split, whole],
  ] as const) {
    expect(places(between(from, to, 0))).toEqual(near(from));
    expect(places(between(from, to, 1))).toEqual(near(to));
  }
});
