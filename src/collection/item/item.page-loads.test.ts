/** Items that a few devices edit through hundreds of page loads, with copied disks and with tabs of 1.0.0. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Edit } from '../editing/edit.ts';
import { add, increment, meet, patch, Tab, tabsWith, unset } from '../editing/model.fixture.ts';
import { collectionLimits as limits } from '../limits.ts';
import { incremented, mergeCounters, noIncrements, totalOf } from './counter.ts';
import { emptyItem, type Item, mergeItems } from './item.ts';
import { readFields, readItem, textOf } from './item-format.ts';
import { recorded, recordedSteps } from './recorded-items.fixture.ts';
import { wholeShare } from './share.ts';

const tea = { title: 'tea', likes: 0, note: 'hot' };
const like = increment('likes');

function afterLoads(first: Tab, loads: number, ms?: number): Tab {
  let tab = first;
  for (let load = 0; load < loads; load++) tab = tab.reload(ms).edit(like);
  return tab;
}

test('[COLL-31] [COLL-9] [COLL-5] increments count once in a bounded item, whenever devices meet and whatever their clocks say', async () => {
  const turn = fc.record({
    by: fc.nat(2),
    hears: fc.nat(2),
    loads: fc.constantFrom(1, 2, 30),
    ms: fc.constantFrom(0, 1e9, -1e6),
  });
  const law = fc.property(fc.array(turn, { minLength: 8, maxLength: 12 }), (turns) => {
    const tabs = tabsWith(tea);
    for (const { by, hears, loads, ms } of turns)
      tabs[by] = afterLoads((tabs[by] ?? tabs[0]).hear(tabs[hears] ?? tabs[0]), loads, ms).edit(like);
    const [a = emptyItem(), b = a, c = a] = tabs.map(({ texts }) => readItem(texts));
    const merge = (...items: Item[]) => mergeItems(items);
    expect(merge(merge(a, b), c)).toEqual(merge(merge(c, b), a, a));
    expect(merge(readItem([textOf(merge(a, b, c))]) ?? emptyItem())).toEqual(merge(a, b, c));
    expect(textOf(merge(a, b, c)).length).toBeLessThan(6000);
    meet(...tabs);
    expect(tabs[0].item?.likes).toBe(turns.reduce((sum, { loads }) => sum + loads + 1, 0));
  });
  await fc.assert(law, { seed: 73, numRuns: 12 });
});

test('[COLL-9] an item has the same size after 100 and 200 page loads', () => {
  const after100 = afterLoads(tabsWith(tea)[0], 100, 1000);
  expect(afterLoads(after100, 100, 1000).texts.join().length).toBeLessThan(after100.texts.join().length + 5);
});

test('[COLL-31] the increments of two copies of a disk count, also those of the same millisecond', async () => {
  const loads = fc.integer({ min: 1, max: limits.stepsOfShare });
  const disk = afterLoads(tabsWith(tea)[0], 70);
  const law = fc.property(loads, loads, (here, there) => {
    const united = afterLoads(disk, here).hear(afterLoads(disk, there));
    expect(afterLoads(united, 2).item?.likes).toBe(70 + here + there + 2);
  });
  await fc.assert(law, { seed: 73, numRuns: 10 });
});

test('[COLL-31] the increments between a backup and its restoration count, however late the restored disk hears of them', async () => {
  const law = fc.property(fc.integer({ min: 1, max: limits.stepsOfShare }), fc.nat(200), (lost, later) => {
    const backup = afterLoads(tabsWith(tea)[0], 70);
    const replaced = afterLoads(backup, lost);
    const restored = afterLoads(backup.reload(replaced.now - backup.now + 1).edit(like), later);
    const total = 70 + lost + 1 + later;
    expect(readFields([...replaced.texts, ...restored.texts])?.likes).toBe(total);
    // The replaced disk's item comes again: while its steps are apart, and after they are settled.
    const united = restored.hear(replaced).edit(patch({ note: 'cold' }));
    for (const loads of [0, 1, 70])
      expect(readFields([...afterLoads(united, loads).texts, ...replaced.texts])?.likes).toBe(total + loads);
  });
  await fc.assert(law, { seed: 73, numRuns: 10 });
});

test('[COLL-31] a step in a gap counts in any order of the siblings, and leaves steps that add up for tabs of 1.1.0', () => {
  const backup = afterLoads(tabsWith(tea)[0], 3);
  const replaced = backup.reload().edit(like);
  const restored = afterLoads(backup.reload(1e9).edit(like), 80);
  const withoutGaps = (text = '') =>
    JSON.stringify(JSON.parse(text), (name, value) => (name === 'gaps' ? undefined : value));
  const [here = '', there = '', older = withoutGaps(here)] = [...restored.texts, ...replaced.texts];
  for (const siblings of [
    [here, there, older],
    [older, there, here],
  ])
    expect(readFields(siblings)?.likes).toBe(85);
  const united = withoutGaps(restored.hear(replaced).edit(patch({ note: 'cold' })).texts[0]);
  expect(readFields([united, ...replaced.reload(1e12).edit(like).texts])?.likes).toBe(86);
});

test('[COLL-10] a counter of 1.1.0 counts on, and its steps count once', () => {
  const tab = new Tab(1).putText(recordedSteps);
  tab.now += 1e9;
  expect(readFields([recordedSteps, ...afterLoads(tab, 70).texts])).toEqual({ likes: 140 });
});

test('[COLL-31] a late increment adds to a number that was written many page loads ago', () => {
  const [phone, tablet] = tabsWith({ likes: 0 });
  const later = afterLoads(phone.reload().edit(patch({ likes: 100 })), 50);
  expect(later.hear(tablet.edit(like)).item).toEqual({ likes: 151 });
});

test('[COLL-9] a counter with too many devices folds the oldest share, and keeps its total', () => {
  const stampOf = (time: number) => ({ time, editor: `device${time}_a` });
  const shares = Array.from({ length: limits.sharesMax }, (_, at) =>
    wholeShare({ first: stampOf(at + 1), time: at + 1, sum: 1 }),
  );
  const full = { ...noIncrements, shares };
  const byNewcomer = incremented(full, 1, stampOf(1e6));
  const byOldest = incremented(full, 1, { time: 1e6, editor: 'device1_b' });
  expect(byNewcomer.shares).toHaveLength(limits.sharesMax);
  expect(totalOf(mergeCounters([full, byNewcomer, byOldest]))).toBe(limits.sharesMax + 2);
});

test.each<[string, Edit]>([
  ['a replaced value', patch({ note: 'cold' })],
  ['an undone value', { ...patch({ note: 'hot' }), undoes: [] }],
  ['a removed field', unset('note')],
  ['a removed element', { kind: 'remove', field: 'tags', value: 'green' }],
])('[COLL-30] %s does not return with a device that has missed many page loads', (_, edit) => {
  const [first, tablet] = tabsWith(tea);
  // Each value has its own editor, since an item forgets no editor of a value that it still has.
  const phone = first
    .reload()
    .edit(add('green'))
    .reload()
    .edit(patch({ note: 'warm' }));
  tablet.hear(phone).edit(patch({ title: 'rum' }));
  const later = afterLoads(phone.reload().edit(edit.undoes ? { ...edit, undoes: phone.texts } : edit), 50);
  const expected = { ...later.item, title: 'rum' };
  expect([later.hear(tablet).item, later.conflicts]).toEqual([expected, {}]);
});

test('[COLL-30] two copies of a disk keep the fields that each has written, after many page loads apart', () => {
  const [disk] = tabsWith(tea);
  const one = afterLoads(disk.reload().edit(patch({ title: 'rum', size: 2 })), 50);
  const other = afterLoads(disk.reload().edit(patch({ note: 'cold' })), 50);
  expect(one.hear(other).item).toEqual({ title: 'rum', size: 2, note: 'cold', likes: 100 });
});

describe('beside 1.0.0', () => {
  test('[COLL-10] its items read and merge as they did, and count on', () => {
    const other = new Tab(2).putText(recorded.concurrent);
    const tab = new Tab(1).putText(recorded.folded).hear(other);
    expect({ item: tab.item, conflicts: tab.conflicts }).toEqual(recorded.merged);
    const later = afterLoads(tab.edit(unset('note')), 70).hear(new Tab(3).putText(recorded.early));
    expect(later.item).toEqual({ title: 'rum', likes: recorded.merged.item.likes + 70 });
  });

  test('[COLL-31] increments count once if a tab drops or damages the steps in the middle of an opening', () => {
    const tab = afterLoads(tabsWith(tea)[0], 3);
    const item = JSON.parse(tab.texts.join());
    tab.edit(like);
    for (const steps of [undefined, [[0, 0, 0, 7, []]]]) {
      const rewritten = JSON.stringify({ ...item, $tabring: { ...item.$tabring, steps } });
      expect(readFields([rewritten, ...tab.texts])?.likes).toBe(4);
      expect(readFields([...tab.texts, rewritten])?.likes).toBe(4);
    }
  });

  test('[COLL-31] a device leaves a share that its tabs will soon fold', () => {
    let counter = incremented(noIncrements, 1, { time: 1, editor: 'phone_a' });
    for (let time = 2; time < 20; time++) counter = incremented(counter, 1, { time, editor: `older${time}` });
    const folded = { foldedUntil: 1, folded: 1, shares: counter.shares.slice(1) };
    expect(totalOf(mergeCounters([folded, incremented(counter, 1, { time: 20, editor: 'phone_b' })]))).toBe(20);
  });
});
