import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Past, WriteRanges } from './causal-past.ts';

fc.configureGlobal({ seed: 20_071_014 });

test('runs hold exactly the writes that went into them', async () => {
  const order = Array.from({ length: 30 }, (_, place) => ({ index: 3 * place + 1 }));
  const indices = fc.uniqueArray(fc.constantFrom(...order.map(({ index }) => index)));
  await fc.assert(
    fc.property(fc.array(indices), indices, (sets, writes) => {
      const pasts: Past[] = sets.map((some, at) => (at % 2 ? new Set(some) : WriteRanges.of(order, [], some)));
      const expected = new Set([...sets.flat(), ...writes]);
      const runs = WriteRanges.of(order, pasts, writes);
      expect(new Set(runs)).toEqual(expected);
      for (let index = 0; index < 100; index++) expect(runs.has(index)).toBe(expected.has(index));
    }),
  );
});
