import { generateKeyBetween } from 'fractional-indexing';
import { expect, test } from 'vitest';
import { migrate, positionAt } from '../../examples/board/src/positions.ts';

const isRising = (positions: string[]): boolean => `${[...new Set(positions)].sort()}` === `${positions}`;

test('the board has a position for each of 200 moves into one gap, also among cards with numbers', () => {
  const positions: string[] = [-12, -0.5, 0, 0.25, 100].map((order) => Reflect.get(migrate({ order }), 'position'));
  for (let move = 0; move < 200; move++) positions.splice(2, 0, positionAt(positions, 2));
  expect(isRising([positionAt(positions, 0), ...positions, positionAt(positions, positions.length)])).toBe(true);
});

test('the board puts a card behind two cards with the same position', () => {
  const same = generateKeyBetween(null, null);
  const next = generateKeyBetween(same, null);
  expect(isRising([same, positionAt([same, same, next], 1), next])).toBe(true);
});
