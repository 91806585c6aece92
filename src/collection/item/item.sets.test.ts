import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { add, meet, patch, remove, tabsWith } from '../editing/model.fixture.ts';
import { collectionLimits as limits } from '../limits.ts';
import { fieldsOf } from './field.ts';
import { emptyItem, type Item, mergeItems } from './item.ts';
import { readItem, textOf } from './item-format.ts';

const runs = { seed: 15, numRuns: 60 };
const tabIndex = fc.constantFrom(0, 1, 2);
const step = fc.record({
  by: tabIndex,
  hears: tabIndex,
  value: fc.nat(3),
  kind: fc.constantFrom('add', 'remove', 'patch'),
});
const histories = fc.array(step, { minLength: 1, maxLength: 25, size: 'max' });
const edits = { add, remove, patch: (title: number) => patch({ title }) };

test('[COLL-15] a set has exactly the elements with an addition that no removal has seen', async () => {
  const law = fc.property(histories, (history) => {
    const tabs = tabsWith({ tags: [0] });
    const first = { value: 0 };
    const known = tabs.map(() => new Set([first]));
    const present = new Set([first]);
    for (const { by, hears, value, kind } of history) {
      tabs[by].hear(tabs[hears]).edit(edits[kind](value));
      const seen = new Set([...(known[by] ?? []), ...(known[hears] ?? [])]);
      const addition = { value };
      if (kind === 'add') for (const each of [seen, present]) each.add(addition);
      if (kind === 'remove') for (const each of seen) if (each.value === value) present.delete(each);
      known[by] = seen;
    }
    meet(...tabs);
    const expected = [...new Set([...present].map(({ value }) => value))].sort();
    expect([[tabs[0].item?.tags].flat().sort(), tabs[0].conflicts.tags]).toEqual([expected, undefined]);
    for (const tab of tabs) expect(tab.item).toEqual(tabs[0].item);
  });
  await fc.assert(law, runs);
});

test('[COLL-15] merging sets is commutative, associative and idempotent, and the format keeps the result', async () => {
  const law = fc.property(histories, fc.tuple(fc.nat(), fc.nat(), fc.nat()), (history, picks) => {
    const tabs = tabsWith({ tags: [0] });
    const states = history.map(({ by, hears, value, kind }) =>
      readItem(tabs[by].hear(tabs[hears]).edit(edits[kind](value)).texts),
    );
    const [a = emptyItem(), b = a, c = a] = picks.map((pick) =>
      mergeItems([states[pick % states.length] ?? emptyItem()]),
    );
    const merge = (...items: Item[]) => mergeItems(items);
    expect(merge(a, b)).toEqual(merge(b, a));
    expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)));
    expect(merge(a, a)).toEqual(a);
    expect(fieldsOf(readItem([textOf(merge(a, b, c))]) ?? emptyItem())).toEqual(fieldsOf(merge(a, b, c)));
  });
  await fc.assert(law, runs);
});

test('[COLL-15] a set is a plain array, and merges with a patch of it', () => {
  const [a, b] = tabsWith({ tags: ['old', { b: 1, a: 2 }] });
  meet(a.edit(add('new'), add({ a: 2, b: 1 })), b.edit(patch({ tags: ['patched'] })));
  const { tags } = JSON.parse(a.edit(patch({ title: 'tea' })).texts.join());
  expect(tags).toEqual(['patched', 'new', { a: 2, b: 1 }]);
  expect(() => a.begin({ kind: 'add', field: 'title', value: 1 })).toThrow('is not an array');
});

test('[COLL-9] an array remembers only its last removals', () => {
  const [a] = tabsWith({});
  const sizes = Array.from({ length: 50 }, (_, at) => a.edit(add(at)).edit(remove(at)).texts.join().length);
  expect(sizes.at(-1)).toBeLessThan((sizes[limits.removals] ?? 0) + 30);
});
