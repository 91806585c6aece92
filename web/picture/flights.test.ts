import { expect, test } from 'vitest';
import { drawFlights, flightAt } from './flights.ts';
import type { Flight } from './scene.ts';
import { seatingOf } from './seats.ts';

const seating = seatingOf(
  ['a', 'b', 'c'].map((id) => ({
    id,
    name: id,
    note: '',
    side: 0,
    share: 0,
    reach: 1,
    isSelf: false,
    hasNoShare: false,
  })),
  { width: 560, height: 560, widthOf: ({ length }) => length },
);
const seat = (id: string) => seating.seats.get(id) ?? { x: 0, y: 0 };

test('a message is pressed where it is now, and not where it was, nor when it has come', () => {
  const flight: Flight = { from: 'a', to: 'b', kind: 'store', sentAt: 0, arrivesAt: 100 };
  const press = (id: string, now: number) => {
    const { x, y } = seat(id);
    const inward = 1 - seating.disc / Math.hypot(x, y);
    return flightAt({ x: x * inward, y: y * inward }, { flights: [flight], now, seating });
  };
  expect(press('a', 1)).toBe(flight);
  expect(press('b', 1)).toBeUndefined();
  expect(press('a', 99)).toBeUndefined();
  expect(press('b', 99)).toBe(flight);
  expect(press('b', 100)).toBeUndefined();
});

/** The least distance from the receiver at which a line ends or a dot stands, as a part of the distance between the two nodes. */
function nearestToReceiver(flights: readonly Flight[], still: boolean): number {
  const points: number[][] = [];
  const note = (x: number, y: number) => points.push([x, y]);
  const calls = {
    lineTo: note,
    arc: note,
    quadraticCurveTo: (_: number, __: number, x: number, y: number) => note(x, y),
  };
  const canvas = new Proxy(calls, { get: (_, name) => Reflect.get(calls, name) ?? (() => undefined) });
  const inks = { ink: '', paper: '', accent: '', soft: '', bad: '' };
  drawFlights(canvas as unknown as CanvasRenderingContext2D, { flights, now: 99, seating, inks, still });
  const from = ([x = 0, y = 0]: number[]) => Math.hypot(x - seat('b').x, y - seat('b').y);
  expect(points).not.toEqual([]);
  return Math.min(...points.map(from)) / from([seat('a').x, seat('a').y]);
}

test.each([
  ['as a dot', 1, false],
  ['with reduced motion', 1, true],
  ['among hundreds', 300, false],
])('only a message that has arrived is drawn at its receiver: %s', (_, length, still) => {
  const sent: Flight = { from: 'a', to: 'b', kind: 'store', sentAt: 0, arrivesAt: 100 };
  const nearest = (...flights: Flight[]) => nearestToReceiver(Array(length).fill(flights).flat(), still);
  expect(nearest(sent)).toBeLessThan(0.2);
  expect(nearest({ ...sent, isLost: true })).toBeGreaterThan(0.4);
  expect(nearest({ ...sent, isUnknown: true })).toBeGreaterThan(0.4);
  expect(nearest({ ...sent, isLost: true }, sent)).toBeLessThan(0.2);
});
