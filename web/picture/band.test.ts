import { describe, expect, test } from 'vitest';
import { lengthOf, runPath, runsOf, scaleOf, shareOf, stopsOf, threadPath } from './band.ts';
import { pointAt } from './geometry.ts';
import type { SceneStop } from './scene.ts';

const turn = 2 * Math.PI;

describe('the scale', () => {
  test('without stops all partitions are equally wide', () => {
    const scale = scaleOf(8, 0, new Set(), 1);
    expect([0, 1, 2.5, 7].map((place) => scale(place) / turn)).toEqual([0, 1 / 8, 2.5 / 8, 7 / 8]);
  });

  test('the first partition of the walk begins where it is, the stops are large, and the order stays', () => {
    const scale = scaleOf(64, 60, new Set([60, 61, 2]), 0.3);
    expect(scale(60) / turn).toBeCloseTo(60 / 64);
    for (const large of [60, 61]) expect(scale(large + 1) - scale(large)).toBeCloseTo(0.3);
    expect(scale(3) - scale(2)).toBeCloseTo(0.3);
    const angles = Array.from({ length: 64 }, (_, at) => scale((60 + at) % 64));
    expect(angles).toEqual(angles.toSorted((a, b) => a - b));
    expect((angles.at(-1) ?? 0) - (angles[0] ?? 0)).toBeLessThan(turn);
  });

  test('stops take half of the ring at most', () => {
    const scale = scaleOf(64, 0, new Set([0, 1, 2, 3]), 3);
    expect(scale(4) / turn).toBeCloseTo(0.5);
  });
});

describe('the stops', () => {
  const owners = ['a', 'a', 'b', 'c', 'd', 'a', 'b', 'c'];
  const walk: SceneStop[] = [
    { node: 'a', role: 'primary' },
    { node: 'b', role: 'skipped', reason: 'same zone as stop 1' },
    { node: 'c', role: 'primary' },
    { node: 'd', role: 'fallback' },
  ];
  const place = (partition: number, steps = walk) => ({ key: 'k', position: '', partition, walk: steps });
  const told = (partition: number, missing = '', steps = walk) =>
    stopsOf(place(partition, steps), owners, (node) => node !== missing).map(
      ({ node, partition, number }) => `${node}@${partition} ${number}`,
    );

  test('lie where the walk meets them, as far as the primaries go', () => {
    expect(told(1)).toEqual(['a@1 1', 'b@2 0', 'c@3 2']);
    expect(told(5)).toEqual(['a@5 1', 'b@6 0', 'c@7 2']);
  });

  test('have a stand-in for each primary that is not there', () => {
    expect(told(1, 'c')).toEqual(['a@1 1', 'b@2 0', 'c@3 2', 'd@4 0']);
  });

  test('are met one by one while the walk is gone through, in both directions', () => {
    const met = (count: number) =>
      stopsOf({ ...place(1), met: count }, owners, () => true).map(({ node, number }) => `${node} ${number}`);
    expect([0, 1, 2, 3, 4, 2].map(met)).toEqual([
      [],
      ['a 1'],
      ['a 1', 'b 0'],
      ['a 1', 'b 0', 'c 2'],
      ['a 1', 'b 0', 'c 2'],
      ['a 1', 'b 0'],
    ]);
    expect(lengthOf(place(1), () => true)).toBe(3);
    expect(lengthOf(place(1), (node) => node !== 'c')).toBe(4);
  });

  test('are one for a node that was skipped and taken later, and none for a node without a partition', () => {
    const taken: SceneStop[] = [...walk.slice(0, 3), { node: 'b', role: 'primary' }, { node: 'x', role: 'primary' }];
    expect(told(1, '', taken)).toEqual(['a@1 1', 'b@2 3', 'c@3 2']);
  });
});

test('runs join neighbours with the same value, and are drawn across the top', () => {
  expect(runsOf(['a', 'a', 'b', 'a'])).toEqual([
    { from: 0, length: 2, is: 'a' },
    { from: 2, length: 1, is: 'b' },
    { from: 3, length: 1, is: 'a' },
  ]);
  const scale = scaleOf(4, 1, new Set(), 1);
  expect(runPath(scale, { from: 0, length: 4 }, 10, 20).match(/M/g)).toHaveLength(2);
  expect(runPath(scale, { from: 3, length: 2 }, 10, 20)).not.toContain('NaN');
});

test('a position is a share of the ring', () => {
  expect(shareOf(`4${'0'.repeat(31)}`)).toBe(0.25);
});

test('no thread goes through the words in the middle, nor along the band', () => {
  for (let away = 0; away < turn; away += 0.1) {
    const seat = { angle: away, ...pointAt(away, 160) };
    const path = threadPath(0, seat, { inner: 100, outer: 120, disc: 20 });
    const [x0 = 0, y0 = 0, ...more] = (path.match(/-?[\d.]+/g) ?? []).map(Number);
    const isStraight = more.length === 2;
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = isStraight ? [x0, y0, ...more] : more;
    for (const part of [0.2, 0.4, 0.5, 0.6, 0.8]) {
      const a = (1 - part) ** 2;
      const b = 2 * part * (1 - part);
      const c = part ** 2;
      const distance = Math.hypot(a * x0 + b * x1 + c * x2, a * y0 + b * y1 + c * y2);
      const isClear = isStraight ? distance > 120 : distance > 70 && distance < 110;
      expect([away, distance, isClear]).toEqual([away, distance, true]);
    }
  }
});
