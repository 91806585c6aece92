import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import type { Edit } from '../editing/edit.ts';
import { add, deletion, meet, patch, remove, seed, set, Tab, tabsWith } from '../editing/model.fixture.ts';
import type { Fields } from '../json.ts';
import { Page } from '../schema/lens.fixture.ts';

const tagsOf = (tab: Tab) => (tab.item?.tags ?? []) as unknown[];
const append = (tab: Tab, ...elements: unknown[]) => tab.edit(patch({ tags: [...tagsOf(tab), ...elements] }));
const range = (length: number) => [...Array(length).keys()];

/** The first tab writes each of `ones`, and the second concurrently and later each of `others`. */
function merged(before: unknown, ones: unknown[], others: unknown[], write: (fields: Fields) => Edit = patch) {
  const [a, b] = tabsWith(before === undefined ? {} : { tags: before });
  b.now += 1000;
  for (const tags of ones) a.edit(write({ tags }));
  for (const tags of others) b.edit(write({ tags }));
  meet(a, b);
  const result = [a.item?.tags, a.conflicts.tags];
  expect([b.edit(patch({ title: 'tea' })).item?.tags, b.conflicts.tags]).toEqual(result);
  return result;
}

test.each([
  ['appends', ['m'], ['m', 'a'], ['m', 'b'], ['m', 'a', 'b']],
  ['equal appends', ['m'], ['m', 'a'], ['m', 'a'], ['m', 'a', 'a']],
  ['appends of numbers', [1], [1, 2], [1, 3], [1, 2, 3]],
  ['an append and a new order', ['a', 'b'], ['a', 'b', 'c'], ['b', 'a'], ['b', 'a', 'c']],
  ['first elements', undefined, ['a'], ['b'], ['a', 'b']],
  ['a removal and an append', ['m'], [], ['m', 'b'], ['b']],
])('[COLL-35] concurrent %s by a set or a patch both apply', (_, before, one, other, expected) => {
  for (const write of [patch, set]) expect(merged(before, [one], [other], write)).toEqual([expected, undefined]);
});

// biome-ignore format: one case a line
test.each([
  ['prepends', ['m'], [['a', 'm']], [['b', 'm']]],
  ['removals', ['ada', 'ben'], [['ben']], [['ada']]],
  ['a range', [], [['mon', 'tue']], [['wed', 'thu']]],
  ['a range in a new field', undefined, [['mon', 'tue']], [['wed', 'thu']]],
  ['an edited element', [{ done: 0 }], [[{ done: 1 }]], [[{ done: 2 }]]],
])('[COLL-35] an array with %s stays one value', (_, before, ones, others) => {
  expect(merged(before, ones, others)).toEqual([others.at(-1), [ones.at(-1)]]);
});

test.each([
  ['a patch', [patch({ tags: [...'abce'] })]],
  ['an add', [add('e')]],
  ['a patch and a delete', [patch({ tags: [...'abce'] }), deletion]],
])('[COLL-14] another seed brings back no element that a whole value has replaced after %s', (_, edits) => {
  const a = new Tab(1).edit(seed({ tags: [...'abc'] }));
  for (const edit of edits) a.edit(edit);
  const b = new Tab(2).edit(seed({ tags: [...'abd'] })).edit(add('f'));
  meet(a.edit(set({ tags: ['x'] })), b);
  expect([tagsOf(a).toSorted(), a.conflicts]).toEqual([[...'fx'], {}]);
});

test('[COLL-35] the upgrade of another version of the item brings no removed element back', () => {
  const migrate = ({ labels, name, ...item }: Fields) => (labels ? { ...item, tags: labels, title: name } : item);
  const [old, a, b] = [new Tab(1), new Page(2, undefined, migrate), new Page(3, undefined, migrate)];
  meet(old.edit(set({ name: 'tea', labels: ['a', 'b'] })), a);
  meet(old.edit(patch({ name: 'gin' })), b);
  meet(a.call(patch({ tags: ['b'] })), b.call(patch({ tags: ['a', 'b', 'c'] })));
  expect(a.shown?.tags).toEqual(['b', 'c']);
});

test('[COLL-35] an append that waits for its put shows the elements that arrive meanwhile', () => {
  const [a, b] = tabsWith({ tags: ['m'] });
  a.queue(patch({ tags: ['m', 'a'] }));
  expect(tagsOf(a.hear(append(b, 'b')))).toEqual(['m', 'b', 'a']);
  expect(tagsOf(a.edit())).toEqual(['m', 'b', 'a']);
});

test.each([
  ['a removal and a new order', [...'bc'], [...'cba']],
  ['a clearing and a replaced element', [], [...'abx']],
])('[COLL-35] %s conflict also if `add` has made the field a set', (_, changed, whole) => {
  for (const [earlier, later] of [
    [changed, whole],
    [whole, changed],
  ]) {
    const [a, b] = tabsWith({ tags: ['a', 'b'] });
    meet(a.edit(add('c')), b);
    a.now += 1000;
    b.now += 2000;
    meet(a.edit(patch({ tags: earlier })), b.edit(patch({ tags: later })));
    expect([tagsOf(a), a.conflicts]).toEqual([later, { tags: [earlier] }]);
  }
});

test('[COLL-35] appends that create their item both apply', () => {
  const initial = { tags: ['m'] };
  const [a, b] = [new Page(1), new Page(2)];
  b.now += 1000;
  meet(a.call({ ...patch({ tags: ['m', 'a'] }), initial }), b.call({ ...patch({ tags: ['m', 'b'] }), initial }));
  expect([a.item, a.conflicts]).toEqual([{ tags: ['m', 'a', 'b'] }, {}]);
});

test('[COLL-35] the undo of an append leaves the appends of other tabs', () => {
  for (const hasHeard of [false, true]) {
    const [a, b] = tabsWith({ tags: ['m'] });
    append(a, 'a');
    append(b, 'b');
    if (hasHeard) meet(a, b);
    const undone = a.undo();
    meet(a, b);
    expect(tagsOf(a)).toEqual(['m', 'b']);
    a.undo(undone);
    expect(tagsOf(a).toSorted()).toEqual(['a', 'b', 'm']);
  }
});

test.each([
  ['orders their members', { tags: [{ y: 1, x: 1 }] }, [{ x: 1, y: 1 }]],
  ['strips a member', { tags: [{ x: 1, y: 1, z: 1 }] }, [{ x: 1, y: 1 }]],
  ['gives the array', {}, [{ x: 0, y: 0 }]],
])('[COLL-35] appends merge with a schema that %s', (_, stored, shown) => {
  const schema = z.object({ tags: z.array(z.object({ x: z.number(), y: z.number() })).default([{ x: 0, y: 0 }]) });
  const [first] = tabsWith(stored);
  const [a, b] = [new Page(4, schema).hear(first), new Page(5, schema).hear(first)];
  const added = [2, 3].map((x) => ({ x, y: x }));
  b.now += 1000;
  for (const [at, page] of [a, b].entries()) page.call(patch({ tags: [...shown, added[at]] }));
  meet(a, b);
  expect(a.shown).toEqual({ tags: [...shown, ...added] });
});

test('[COLL-35] [COLL-9] an array that one tab extends has a few bytes of metadata for each put', () => {
  const [a] = tabsWith({ tags: range(500).map((x) => ({ x })) });
  const overhead = () => a.texts.join().length - JSON.stringify(a.item).length;
  const first = append(a, { y: -1 }) && overhead();
  for (const y of range(50)) {
    a.now += 150;
    append(a, { y });
  }
  expect(first).toBeLessThan(250);
  expect(overhead() - first).toBeLessThanOrEqual(4 * 50);
});

test('[COLL-15] a loop of `add` encodes each element a constant number of times', () => {
  const encodedFor = (count: number): number => {
    const page = new Page(1).call(set({ tags: [] }));
    const stringify = vi.spyOn(JSON, 'stringify');
    for (const at of range(count)) page.queue(page.plan(add({ name: `IMG_${1000 + at}.jpg` })).edit);
    page.edit();
    const characters = stringify.mock.results.reduce((sum, { value }) => sum + (value?.length ?? 0), 0);
    stringify.mockRestore();
    expect(tagsOf(page)).toHaveLength(count);
    return characters;
  };
  expect(encodedFor(300)).toBeLessThan(11 * encodedFor(30));
});

test('[COLL-15] an edit of one element leaves the repeats of others', () => {
  const [a, b] = tabsWith({ tags: [3, 3, 5, 3, 2] });
  expect(tagsOf(a.edit(add(4)).edit(add(3), remove(9)))).toEqual([3, 3, 5, 3, 2, 4]);
  meet(a, b.edit(remove(5)));
  expect(tagsOf(a.edit(patch({ title: 'tea' })))).toEqual([3, 3, 3, 2, 4]);
  expect(tagsOf(a.edit(remove(3)))).toEqual([2, 4]);
  a.undo();
  expect(tagsOf(a)).toEqual([3, 3, 3, 2, 4]);
});

test('[COLL-15] removed elements stay out of a set whose plain tags would not fit into a value', () => {
  const idOf = (at: number) => `${at}`.padStart(95, 'm');
  const [a, b] = tabsWith({ tags: range(10_000).map(idOf) });
  meet(a.edit(remove(idOf(0)), add('a')), b.edit(remove(idOf(1)), add('b')));
  expect([idOf(0), idOf(1), 'a', 'b'].filter((each) => tagsOf(a).includes(each))).toEqual(['a', 'b']);
});

test('[COLL-15] a removal holds beside a new order, also after the array has forgotten it', () => {
  const [a, b, stale] = tabsWith({ tags: range(100) });
  meet(a.edit(remove(1)), b.edit(patch({ tags: range(100).reverse() })));
  expect([tagsOf(a), a.conflicts]).toEqual([range(100).toSpliced(1, 1).reverse(), {}]);
  b.edit(add('x'));
  for (const element of range(60)) a.edit(remove(element));
  meet(a, b, stale.edit(patch({ title: 'tea' })));
  expect(tagsOf(a)).toEqual([...range(100).slice(60).reverse(), 'x']);
});

test('[COLL-15] an array whose additions leave no room becomes one value, and keeps its removals', () => {
  // Each tab adds every other element, so the additions cannot be packed.
  const [a, b] = tabsWith({ text: '', tags: range(3000) });
  const everyOther = (rest: number) => range(3000).flatMap((at) => (at % 2 === rest ? [add(at)] : []));
  meet(a.edit(...everyOther(0)), b.edit(...everyOther(1)));
  a.edit(remove(0), patch({ text: 'x'.repeat(980_000) }));
  expect(a.texts.join().length).toBeLessThan(2 ** 20);
  meet(a, b.edit(remove(1)));
  expect([tagsOf(a), a.conflicts]).toEqual([range(3000).slice(2), {}]);
});

test.each([
  [[-5]],
  [[['add', '1.a', 0, 7]]],
  [[['add', '1.a', 0, 0], -(2 ** 50)]],
  [[['edit', '1.a', 0, -1]]],
  [[1.5]],
])('[COLL-10] the damaged entries %j leave the elements', (damaged) => {
  const [a] = tabsWith({ tags: ['m'] });
  const stored = JSON.parse(append(a, 'a').texts.join());
  stored.$tabring.entries[0][2] = damaged;
  expect(tagsOf(append(a.putText(JSON.stringify(stored)), 'b'))).toEqual(['m', 'a', 'b']);
});
