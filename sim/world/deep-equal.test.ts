import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isDeepEqual } from './deep-equal.ts';

fc.configureGlobal({ seed: 20_071_014 });

const data = fc.letrec((again) => ({
  any: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(undefined, null, true, false, 0, -0, 1, Number.NaN, '', 'a'),
    fc.uint8Array({ maxLength: 2, max: 1 }),
    fc.array(again('any'), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom('a', 'b'), again('any')),
  ),
})).any;

test('isDeepEqual agrees with isDeepStrictEqual', async () => {
  const told = { alike: 0, different: 0 };
  await fc.assert(
    fc.property(data, data, (a, b) => {
      const expected = isDeepStrictEqual(a, b);
      told[expected ? 'alike' : 'different'] += 1;
      expect(isDeepEqual(a, b)).toBe(expected);
      expect(isDeepEqual(a, structuredClone(a))).toBe(isDeepStrictEqual(a, structuredClone(a)));
    }),
    { numRuns: 5000 },
  );
  expect(Math.min(told.alike, told.different)).toBeGreaterThan(10);
});

test.each([
  [{ a: undefined }, {}],
  [{ a: undefined }, { b: undefined }],
  [new Uint8Array([1]), new Uint8Array([2])],
  [new Uint8Array([1]), [1]],
  [[], {}],
  [{ a: [0] }, { a: [-0] }],
  [[1, 2], [1]],
])('%j and %j are different', (a, b) => {
  expect(isDeepEqual(a, b)).toBe(false);
  expect(isDeepEqual(b, a)).toBe(false);
});
