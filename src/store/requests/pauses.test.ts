import { expect, test } from 'vitest';
import { Pauses, pauseLimits } from './pauses.ts';

test('pauses that are over are forgotten, also while puts never rest', () => {
  const pauses = new Pauses();
  let most = 0;
  for (let now = 0; now < 20_000; now++) {
    pauses.begin(`${now}`, 1_000_000, now);
    most = Math.max(most, pauses.size);
  }
  expect(most).toBeLessThanOrEqual(2 * pauseLimits.maxMs);
  expect(pauses.endOf('19600', 20_000)).toBe(19_600 + pauseLimits.maxMs);
});
