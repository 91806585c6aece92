import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import type { Edit } from '../editing/edit.ts';
import { add, deletion, meet, patch, remove, seed, set, Tab, tabsWith } from '../editing/model.fixture.ts';
import type { Fields } from '../json.ts';
import { Page } from '../schema/lens.fixture.ts';

const tagsOf = (tab: Tab) => (tab.item?.tags ?? []) as unknown[];
const append = (tab: Tab, ...elements: unknown[]) => tab.edit(patch({ tags: [...tagsOf(tab), ...elements] }));
const drop = (tab: Tab, element: unknown) => tab.edit(patch({ tags: tagsOf(tab).filter((each) => each !== element) }));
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
  ['prepends', ['m'], ['a', 'm'], ['b', 'm'], ['a', 'b', 'm']],
  ['appends of objects', [], [{ x: 1 }], [{ x: 2 }, [3, 4]], [{ x: 1 }, { x: 2 }, [3, 4]]],
  ['first elements', undefined, ['a'], ['b'], ['a', 'b']],
  ['removals', ['a', 'b', 'c'], ['b', 'c'], ['a', 'b'], ['b']],
  ['a removal and an append', ['m'], [], ['m', 'b'], ['b']],
])('[COLL-35] concurrent %s by a set or a patch both apply', (_, before, one, other, expected) => {
  for (const write of [patch, set]) expect(merged(before, [one], [other], write)).toEqual([expected, undefined]);
});

// biome-ignore format: one case a line
test.each([
  ['numbers', [1], [[1, 2]], [[1, 3]]],
  ['booleans', [], [[true]], [[false]]],
  ['repeats', ['a'], [['a', 'a']], [['a', 'b']]],
  ['a new order', ['a', 'b'], [['a', 'b', 'c']], [['b', 'a']]],
  ['a range in a new field', undefined, [['mon', 'tue']], [['wed', 'thu']]],
  ['the end of a range that has grown', [], [['mon'], ['mon', 'tue']], [['mon'], ['mon', 'tue'], ['mon', 'fri']]],
  ['a replaced path', ['home'], [['home', 'docs']], [['tmp']]],
  ['replaced paths that then grow', ['home'], [['var'], ['var', 'log']], [['tmp'], ['tmp', 'a']]],
  ['an edited element', [{ done: false }], [[{ done: false }, { new: 1 }]], [[{ done: true }], [{ done: true }, { new: 2 }]]],
])('[COLL-35] an array with %s stays one value', (_, before, ones, others) => {
  expect(merged(before, ones, others)).toEqual([others.at(-1), [ones.at(-1)]]);
});

test('[COLL-35] a whole value that equals the old array does not silently take back a removal', () => {
  const [old, reordered] = [[...'ab'], [...'ba']];
  expect(merged(old, [reordered, old], [['b']])).toEqual([['b'], [old]]);
  expect(merged(old, [['b']], [reordered, old])).toEqual([old, [['b']]]);
  expect(merged(old, [[...'abc']], [reordered, old])).toEqual([[...'abc'], undefined]);
});

test('[COLL-35] a change of an equal array that another tab has set does not silently take back a removal', () => {
  const created = (number: number) => new Tab(number).edit(set({ tags: ['a', 'b'] }));
  const [a, b] = [append(created(1), 'c'), drop(created(2), 'a')];
  meet(a, b);
  expect([tagsOf(a), a.conflicts]).toEqual([['b'], { tags: [[...'abc']] }]);
  const [c, d] = [append(created(3), 'c'), append(created(4), 'd')];
  meet(c, d);
  expect([tagsOf(c), c.conflicts]).toEqual([[...'abcd'], {}]);
  meet(drop(c, 'a'), append(d, 'e'));
  expect([tagsOf(c), c.conflicts]).toEqual([[...'bcde'], {}]);
});

test('[COLL-35] [COLL-14] a set that began with another seed takes no element from a patched array', () => {
  const seeded = (number: number, tags: string) => new Tab(number).edit(seed({ tags: [...tags] }));
  const [a, b] = [seeded(1, 'abc').edit(remove('a')), drop(append(seeded(2, 'abd'), 'e'), 'b')];
  meet(a, b);
  expect([tagsOf(a).toSorted(), a.conflicts]).toEqual([[...'cde'], {}]);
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
  expect([tagsOf(a).toSorted(), a.conflicts]).toEqual([[...'dfx'], {}]);
});

test('[COLL-35] [COLL-16] the undo of another change brings no removed element back', () => {
  const [a, b] = tabsWith({ tags: ['a', 'b'] });
  b.edit(patch({ tags: ['b', 'a'] })).undo();
  meet(drop(a, 'a'), b);
  expect([tagsOf(a), a.conflicts]).toEqual([['b'], {}]);
});

test('[COLL-35] the upgrade of another version of the item brings no removed element back', () => {
  const migrate = ({ labels, name, ...item }: Fields) => (labels ? { ...item, tags: labels, title: name } : item);
  const [old, a, b] = [new Tab(1), new Page(2, undefined, migrate), new Page(3, undefined, migrate)];
  meet(old.edit(set({ name: 'tea', labels: ['a', 'b'] })), a);
  meet(old.edit(patch({ name: 'gin' })), b);
  meet(a.call(patch({ tags: ['b'] })), b.call(patch({ tags: ['a', 'b', 'c'] })));
  expect(a.shown?.tags).toEqual(['b', 'c']);
});

test('[COLL-35] an array has the elements with an addition that no removal has seen, also if edits wait for their put', async () => {
  const tabIndex = fc.constantFrom(0, 1, 2);
  const kind = fc.constantFrom('toggle', 'element', 'title');
  const step = fc.record({
    by: tabIndex,
    hears: tabIndex,
    value: fc.constantFrom(...'abcd'),
    kind,
    waits: fc.boolean(),
  });
  const law = fc.property(fc.array(step, { maxLength: 20, size: 'max' }), (history) => {
    const tabs = tabsWith({ tags: ['a'] });
    const first = { value: 'a' };
    const known = tabs.map(() => new Set([first]));
    const present = new Set([first]);
    for (const [at, { by, hears, value, kind, waits }] of history.entries()) {
      const tab = waits ? tabs[by] : tabs[by].hear(tabs[hears]);
      const all = new Set([...(known[by] ?? []), ...(known[hears] ?? [])]);
      const [seen = all, had] = [waits ? known[by] : all, tagsOf(tab)];
      const tags = had.includes(value) ? had.filter((each) => each !== value) : [...had, value];
      if (kind === 'element') tab.queue(had.includes(value) ? remove(value) : add(value));
      else tab.queue(patch(kind === 'title' ? { title: at } : { tags }));
      tab.hear(tabs[hears]).edit();
      if (kind !== 'title' && had.includes(value))
        for (const each of seen) each.value === value && present.delete(each);
      else if (kind !== 'title') present.add([...all.add({ value })].at(-1) ?? first);
      known[by] = all;
    }
    meet(...tabs);
    const expected = [...new Set([...present].map(({ value }) => value))].sort();
    expect([tagsOf(tabs[0]).toSorted(), tabs[0].conflicts.tags]).toEqual([expected, undefined]);
    for (const tab of tabs) expect(tab.item).toEqual(tabs[0].item);
  });
  await fc.assert(law, { seed: 35, numRuns: 60 });
});

test('[COLL-35] [COLL-3] an append that waits for its put shows the elements that arrive meanwhile', () => {
  const [a, b] = tabsWith({ tags: ['m'] });
  a.queue(patch({ tags: ['m', 'a'] }));
  expect(tagsOf(a.hear(append(b, 'b')))).toEqual(['m', 'b', 'a']);
  expect(tagsOf(a.edit())).toEqual(['m', 'b', 'a']);
});

test('[COLL-35] appends merge with `add`, after a conflict, and in items that two tabs have created alike', () => {
  const [a, b] = [1, 2].map((number) => new Tab(number).edit(set({ tags: [] }))) as [Tab, Tab];
  meet(append(a, 'a'), b);
  meet(append(a, 'b'), append(b, 'c'));
  expect(tagsOf(a).toSorted()).toEqual(['a', 'b', 'c']);
  meet(a.edit(patch({ tags: ['x'] })), b.edit(patch({ tags: ['y'] })));
  const [winner] = tagsOf(a);
  meet(append(a, 'a'), append(b, 'b'));
  meet(drop(a, 'b'), b.edit(add('c')));
  expect([tagsOf(a), a.conflicts]).toEqual([[winner, 'a', 'c'], {}]);
});

test.each([
  ['a removal and a new order', [...'bc'], [...'cba']],
  ['a clearing and a replaced element', [], [...'abx']],
  ['an append and another array', [...'abcd'], ['x']],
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

test('[COLL-35] a patch of the elements of a set merges with `add`, and with patches that began before or after it', () => {
  const [a, b, c] = tabsWith({ tags: ['a', 'b'] });
  append(c, 'e');
  meet(a.edit(add('c')), b);
  const d = b.reload().edit(remove('c'));
  meet(drop(a.edit(add('x')), 'a'), append(b, 'd'));
  expect([tagsOf(a).toSorted(), a.conflicts]).toEqual([[...'bcdx'], {}]);
  meet(a, c);
  expect([tagsOf(a).toSorted(), a.conflicts]).toEqual([[...'bcdex'], {}]);
  meet(a.edit(patch({ title: 'tea' })), d);
  expect([tagsOf(a).toSorted(), a.conflicts]).toEqual([[...'bdex'], {}]);
});

test('[COLL-35] a patch of the elements of a set merges with an append that another tab has merged into the set', () => {
  const [a, b, c] = tabsWith({ tags: ['a'] });
  drop(c.hear(b.edit(add('b'))), 'a');
  meet(b.hear(append(a, 'b')).edit(patch({ title: 'tea' })), c);
  expect([tagsOf(c), c.conflicts]).toEqual([['b'], {}]);
});

test('[COLL-35] appends that create their item both apply', () => {
  const initial = { tags: ['m'] };
  const [a, b] = [new Page(1), new Page(2)];
  b.now += 1000;
  meet(a.call({ ...patch({ tags: ['m', 'a'] }), initial }), b.call({ ...patch({ tags: ['m', 'b'] }), initial }));
  expect([a.item, a.conflicts]).toEqual([{ tags: ['m', 'a', 'b'] }, {}]);
});

test('[COLL-35] [COLL-16] the undo of an append leaves the appends of other tabs', () => {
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

test('[COLL-15] [COLL-13] an item whose tags leave no room refuses to grow, and keeps its removals', () => {
  // Each tab adds every other element, so the tags cannot be packed.
  const [a, b] = tabsWith({ text: '', tags: range(3000) });
  const everyOther = (rest: number) => range(3000).flatMap((at) => (at % 2 === rest ? [add(at)] : []));
  meet(a.edit(...everyOther(0)), b.edit(...everyOther(1)));
  const room = 2 ** 20 - a.edit(add(0)).texts.join().length;
  meet(a.edit(patch({ text: 'x'.repeat(room - 9000) })), b);
  for (const edit of [add('y'.repeat(2000)), remove(0)]) a.queue(edit);
  const { puts, refused } = a.send();
  expect(refused).toMatchObject([{ ticket: 'add', error: { name: 'ValueTooLargeError' } }]);
  expect(tagsOf(a)).toEqual(range(3000).slice(1));
  for (const put of puts) a.model.stored(put, a.store(put));
  meet(a, b.edit(remove(1)));
  expect(tagsOf(a)).toEqual(range(3000).slice(2));
});

test.each([[[-5]], [[['1.a'], 1.5]], [[['*1.a'], 5]], [[['1.a'], -(2 ** 50)]]])(
  '[COLL-10] damaged packed tags %j leave the elements',
  (damaged) => {
    const [a] = tabsWith({ tags: ['m'] });
    const stored = JSON.parse(append(a, 'a').texts.join());
    stored.$tabring.arrays[0][3] = damaged;
    expect(tagsOf(append(a.putText(JSON.stringify(stored)), 'b'))).toEqual(['m', 'a', 'b']);
  },
);
