import { expect, test } from 'vitest';
import { fitted } from './letters.ts';

test('a long name is shortened between two characters, at any width', () => {
  const family = '👩‍👩‍👧‍👦';
  const widthOf = ({ length }: string): number => length;
  for (let width = 1; width < 5 * family.length; width++)
    expect(fitted(family.repeat(5), width, widthOf).replaceAll(family, '')).toBe('…');
  expect(fitted('Ada Lovelace', 5, widthOf)).toBe('Ada…');
  expect(fitted('Ada', 3, widthOf)).toBe('Ada');
});
