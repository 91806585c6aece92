import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PrefixSet } from './prefix-set.ts';

test('a set of prefixes finds the shortest prefix of a key, after any additions and deletions', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b'), maxLength: 4 });
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.boolean(), text, text)), (steps) => {
      const [prefixes, model] = [new PrefixSet(), new Set<string>()];
      for (const [adds, prefix, key] of steps) {
        for (const set of [prefixes, model]) set[adds ? 'add' : 'delete'](prefix);
        expect([...prefixes]).toEqual([...model]);
        expect(prefixes.prefixOf(key)).toBe([...model].filter((each) => key.startsWith(each)).sort()[0]);
      }
    }),
  );
});
