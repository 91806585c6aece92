import { expect, test } from 'vitest';
import { flightAt } from './flights.ts';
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
