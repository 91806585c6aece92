import { expect, test } from 'vitest';
import { ownerIn } from './owner-filter.ts';

test('only a missing argument stands for all accounts', () => {
  expect([[], ['ada'], ['']].map(ownerIn)).toEqual([undefined, 'ada', '']);
  for (const owner of [undefined, null, 4711, {}]) expect(() => ownerIn([owner])).toThrow(TypeError);
});
