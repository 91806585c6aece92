import { expect, test } from 'vitest';
import { canMeet, highestRate, rates } from './level.ts';

test('one get and one put in a thousand may be late, and no request may fail', () => {
  expect(canMeet({ lateGets: 30, latePuts: 30, failed: 0 }, 60_000)).toBe(true);
  expect(canMeet({ lateGets: 31, latePuts: 0, failed: 0 }, 60_000)).toBe(false);
  expect(canMeet({ lateGets: 0, latePuts: 31, failed: 0 }, 60_000)).toBe(false);
  expect(canMeet({ lateGets: 0, latePuts: 0, failed: 1 }, 60_000)).toBe(false);
});

test('the search finds the highest rate of a whole run, though short runs reach more', async () => {
  for (const most of rates)
    expect(await highestRate(async (rate, length) => rate <= (length === 'short' ? 1.5 * most : most))).toBe(most);
  expect(await highestRate(async (_, length) => length === 'short')).toBeUndefined();
});
