import { expect, test, vi } from 'vitest';
import { collectionLimits as limits } from '../limits.ts';
import { ItemSizes } from './item-sizes.ts';

test('an edit measures other items only if the limit may be near', () => {
  const items = new Map([['old', { n: 1e20 }]]);
  const reads = vi.spyOn(items, 'get');
  const sizes = new ItemSizes(items);
  sizes.loaded(['{"n":1e20}']);
  expect(sizes.admit('new', 2)).toBe(true);
  expect(reads).not.toHaveBeenCalled();
  const room = limits.bytes - JSON.stringify({ n: 1e20 }).length;
  expect([sizes.admit('new', room + 1), sizes.admit('new', room)]).toEqual([false, true]);
});
