import { expect, test } from 'vitest';
import { measure } from './measure.ts';

test('[CROWD-2] [CROWD-4] a small hall loses no write in its faults, and keeps its bounds', () => {
  const { members, visitorLinks, memberLinks, share, lateMs, writes, violations } = measure(24, 1);
  expect([violations, members]).toEqual([[], 16]);
  expect(visitorLinks).toBeLessThanOrEqual(4);
  expect(memberLinks).toBeLessThanOrEqual(16 + 1.1 * share);
  expect(Math.max(...Object.values(lateMs))).toBeLessThanOrEqual(2000);
  expect(writes).toBeGreaterThan(100);
});
