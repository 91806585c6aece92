import { expect, test } from 'vitest';
import { mayStart } from './dial-queue.ts';
import type { Pair } from './peer-link.ts';

const pair = (some: Partial<Pair>) => ({ starting: true, isStranger: false, failures: 0, ...some }) as Pair;
const failed = pair({ failures: 1 });

test('[NET-8] after tries in vain two links are set up at once, and four in all', () => {
  expect(mayStart([failed], failed)).toBe(true);
  expect(mayStart([failed, failed], failed)).toBe(false);
  expect(mayStart([failed, failed], pair({}))).toBe(true);
  expect(mayStart([pair({}), pair({}), pair({})], failed)).toBe(true);
  expect(mayStart([failed, failed, pair({}), pair({})], pair({}))).toBe(false);
});
