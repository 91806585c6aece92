/** The laws of merging, for random histories of four tabs with clocks that are far apart. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Edit, editedFields, needsItem } from '../editing/edit.ts';
import { deletion, id, increment, meet, patch, set, Tab, unset } from '../editing/model.fixture.ts';
import { fieldsOf } from './field.ts';
import { emptyItem, type Item, mergeItems } from './item.ts';
import { readFields, readItem, textOf } from './item-format.ts';

const runs = { seed: 58, numRuns: 100 };

const tabIndex = fc.nat(3);
const name = fc.constantFrom('a', 'b', '__proto__');
const fields = fc.array(fc.tuple(name, fc.nat(3)), { maxLength: 3 }).map((entries) => Object.fromEntries(entries));
const amount = fc.constantFrom(1, -3, 0.25, 1000);
const anyEdit = fc.oneof(
  fields.map(set),
  fields.map(patch),
  name.map(unset),
  fc.tuple(name, amount).map(([field, by]) => increment(field, by)),
  fc.constant(deletion),
);

/** In each step a tab hears of another, or of itself, and then edits. A put may be stored twice, or be stored though it fails. */
const historyOf = (edit: fc.Arbitrary<Edit>) =>
  fc.array(fc.record({ by: tabIndex, hears: tabIndex, edit, fate: fc.constantFrom('once', 'twice', 'failed') }), {
    maxLength: 30,
    size: 'max',
  });
type History = ReturnType<typeof historyOf> extends fc.Arbitrary<infer Steps> ? Steps : never;

/** Returns the tabs, and the text of each put. */
function play(history: History, check?: (tab: Tab, edit: Edit) => () => void) {
  const first = new Tab(0).edit(set({ likes: 0 }));
  const tabs = [first, ...[1, 2, 3].map((number) => new Tab(number).hear(first))];
  for (const [at, tab] of tabs.entries()) tab.now -= at * 3_600_000;
  const texts = [...first.texts];
  for (const { by, hears, edit, fate } of history) {
    const tab = (tabs[by] ?? first).hear(tabs[hears] ?? first);
    if (tab.item === undefined && needsItem(edit)) continue;
    const checkAfter = check?.(tab, edit);
    const put = tab.begin(tab.informed(edit));
    if (fate === 'twice') tab.store(put);
    const receipt = tab.store(put);
    if (fate === 'failed') {
      tab.model.failed(put);
      // The next edit does not know that this one was stored.
      if (tab.item !== undefined) tab.edit(patch({ after: texts.length }));
    } else {
      tab.model.stored(put, receipt);
      checkAfter?.();
    }
    if (put.value) texts.push(new TextDecoder().decode(put.value));
  }
  meet(...tabs);
  return { tabs, first, texts };
}

test('[COLL-5] merging items is commutative, associative and idempotent, and the format keeps the result', async () => {
  const law = fc.property(historyOf(anyEdit), fc.tuple(fc.nat(), fc.nat(), fc.nat()), (history, picks) => {
    const { texts } = play(history);
    const [a = emptyItem(), b = a, c = a] = picks.map((pick) =>
      mergeItems([readItem([texts[pick % texts.length] ?? '']) ?? emptyItem()]),
    );
    const merge = (...items: Item[]) => mergeItems(items);
    expect(merge(a, b)).toEqual(merge(b, a));
    expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)));
    expect(merge(a, a)).toEqual(a);
    expect(merge(readItem([textOf(merge(a, b, c))]) ?? emptyItem())).toEqual(merge(a, b, c));
    expect(readFields([textOf(merge(a, b, c))])).toEqual(fieldsOf(merge(a, b, c)));
  });
  await fc.assert(law, runs);
});

test('an edit has the effect that it shows, and all tabs end equal', async () => {
  const law = fc.property(historyOf(anyEdit), (history) => {
    const { tabs, first } = play(history, (tab, edit) => {
      const expected = editedFields(id, tab.item, edit);
      return () => expect(tab.item).toEqual(expected);
    });
    for (const tab of tabs)
      expect(JSON.stringify([tab.item, tab.conflicts])).toBe(JSON.stringify([first.item, first.conflicts]));
  });
  await fc.assert(law, runs);
});

test('[COLL-7] each stored increment counts once', async () => {
  const edits = fc.oneof(
    amount.map((by) => increment('likes', by)),
    fields.map(patch),
  );
  const law = fc.property(historyOf(edits), (history) => {
    const sum = history.reduce((total, { edit }) => total + (edit.kind === 'increment' ? edit.by : 0), 0);
    expect(play(history).first.item?.likes).toBe(sum);
  });
  await fc.assert(law, runs);
});

test('[COLL-6] a field has exactly the values that no later write has read', async () => {
  const law = fc.property(historyOf(name.map((field) => patch({ [field]: 0 }))), (steps) => {
    const history = steps.map((step, at) => {
      const [field = ''] = step.edit.kind === 'patch' ? Object.keys(step.edit.fields) : [];
      return { ...step, field, edit: patch({ [field]: at }), fate: 'once' as const };
    });
    const known = [0, 1, 2, 3].map(() => new Set<number>());
    const replaced = new Set<number>();
    for (const [at, { by, hears, field }] of history.entries()) {
      const seen = new Set([...(known[by] ?? []), ...(known[hears] ?? [])]);
      for (const earlier of seen) if (history[earlier]?.field === field) replaced.add(earlier);
      known[by] = seen.add(at);
    }
    const { item, conflicts } = play(history).first;
    const { likes: _, ...written } = item ?? {};
    const values = [...Object.values(written), ...Object.values(conflicts).flat()];
    expect(new Set(values)).toEqual(new Set([...history.keys()].filter((at) => !replaced.has(at))));
  });
  await fc.assert(law, runs);
});
