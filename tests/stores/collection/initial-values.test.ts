import { expect, test } from 'vitest';
import { z } from 'zod';
import { tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import type { Edit } from '../../../src/collection/editing/edit.ts';
import {
  add,
  deletion,
  increment,
  meet,
  patch,
  remove,
  seed,
  set,
  Tab,
  unset,
} from '../../../src/collection/editing/model.fixture.ts';
import { MissingItemError } from '../../../src/collection/errors.ts';
import type { Fields } from '../../../src/collection/json.ts';
import { Page } from '../../../src/collection/schema/lens.fixture.ts';
import { isolate, ring, until, within } from '../../../src/store/store.fixture.ts';

const line = { name: 'cola', quantity: 0, tags: ['cold'] };
const creating = (edit: Edit, initial: Fields = line): Edit => ({ ...edit, initial });
const oneMore = creating(increment('quantity'));

function tabAt(number: number, ms: number): Tab {
  const tab = new Tab(number);
  tab.now += ms;
  return tab;
}

/** The item after the tabs have met. It stays the same when a put replaces the siblings. */
function merged(first: Tab, ...others: Tab[]): Fields | undefined {
  meet(first, ...others);
  for (const other of others) expect(other.item).toEqual(first.item);
  expect(first.reload().edit(patch({ later: true })).item).toEqual({ ...first.item, later: true });
  return first.item;
}

test('[COLL-40] an edit with `initial` shows at once, and is saved while the tab is cut off', async () => {
  const { opened, a } = await ring(3);
  const todos = await todosOf(a);
  isolate(opened, a);
  const written = todos.increment('1', 'likes', 2, { initial: tea });
  expect(todos.get('1')).toEqual({ ...tea, likes: 2 });
  await within(written);
  await within(todos.undo());
  expect(todos.get('1')).toBeUndefined();
  await within(todos.redo());
  await within(todos.increment('1', 'likes', 1, { initial: { ...tea, title: 'not used' } }));
  expect(todos.get('1')).toEqual({ ...tea, likes: 3 });
});

test('[COLL-40] a bound edit takes neither an index nor an event for its options', async () => {
  const todos = await todosOf((await ring(1)).a);
  await within(todos.set('1', tea));
  const like = todos.increment.bind(todos, '1', 'likes', 1);
  const click = Object.assign(new Event('click'), { clientX: 5 });
  for (const argument of [0, click]) await within(like(argument as never));
  expect(todos.get('1')?.likes).toBe(2);
});

test('[COLL-40] an edit refuses options that are no initial item, and leaves an unreadable value alone', async () => {
  const { a } = await ring(1);
  const todos = await todosOf(a, { onError: () => undefined });
  await expect(todos.increment('1', 'likes', 1, Object(tea))).rejects.toThrow('pass { initial: item }');
  await expect(todos.increment('1', 'likes', 1, Object({ initial: [] }))).rejects.toThrow('must be a plain object');
  await expect(todos.increment('1', 'likes', 1, Object({ initial: { likes: 'a' } }))).rejects.toThrow(
    'is not a number',
  );
  await within(a.bytes.put('todo/1', new Uint8Array([1])));
  await until(() => todos.invalid().has('1'));
  await expect(todos.increment('1', 'likes', 1, { initial: tea })).rejects.toThrow(MissingItemError);
});

test('[COLL-40] the edits of all tabs that create an item count, and its initial values count once', () => {
  const from10 = (edit: Edit) => creating(edit, { ...line, quantity: 10 });
  const a = tabAt(1, 0).edit(from10(increment('quantity')), add('a'));
  const b = tabAt(2, 5).edit(from10(remove('cold')), increment('quantity', 2));
  const c = tabAt(3, 9).edit(from10(unset('name')), add('c'));
  const { tags, ...others } = merged(a, b, c) ?? {};
  expect([new Set(Object(tags)), others, a.conflicts]).toEqual([new Set(['a', 'c']), { quantity: 13 }, {}]);
});

const existing = { name: 'rum', quantity: 5, tags: ['old'] };
test.each<[string, (tab: Tab) => Tab]>([
  ['set', (tab) => tab.edit(set(existing))],
  ['counted', (tab) => tab.edit(set({ ...existing, quantity: 9 }), increment('quantity', -4))],
  ['recounted', (tab) => tab.edit(set(line), increment('quantity', 3)).edit(patch(existing))],
  ['seeded', (tab) => tab.edit(seed(existing))],
  ['seeded and edited', (tab) => tab.edit(seed({ ...existing, quantity: 4 })).edit(increment('quantity'))],
  ['put as plain JSON', (tab) => tab.putText(JSON.stringify(existing))],
  ['created by an edit', (tab) => tab.edit(creating(increment('quantity', 2), { ...existing, quantity: 3 }))],
])('[COLL-40] an item that was %s elsewhere keeps its values, gets the edits, and outlasts their undo', (_, make) => {
  const initial = { ...line, note: 'only initial' };
  const late = tabAt(2, 1000).edit(creating(increment('quantity'), initial), add('new'));
  const item = merged(make(tabAt(1, 0)), late);
  expect({ ...item, tags: new Set(Object(item?.tags)) }).toEqual({
    name: 'rum',
    quantity: 6,
    tags: new Set(['old', 'new']),
  });
  expect(late.conflicts).toEqual({});
  late.undo(late.changes.splice(0, 1));
  expect(late.item).toMatchObject({ name: 'rum', quantity: 5 });
});

test('[COLL-40] an increment counts beside a later set, and beside an item that lacks its field', () => {
  expect(merged(tabAt(1, 0).edit(oneMore), tabAt(2, 1000).edit(set(existing)))).toEqual({ ...existing, quantity: 6 });
  expect(merged(tabAt(1, 9).edit(oneMore), tabAt(2, 0).edit(set({ name: 'rum' })))).toEqual({
    name: 'rum',
    quantity: 1,
  });
});

test('[COLL-40] a patch that appends to the initial array appends to the array of the item elsewhere', () => {
  const appending = (number: number, tag: string) => {
    const page = new Page(number);
    page.now += 1000 * number;
    return page.call(creating(patch({ tags: ['cold', tag] })));
  };
  const item = merged(new Tab(1).edit(set(existing)), appending(2, 'a'), appending(3, 'b'));
  expect(new Set(Object(item?.tags))).toEqual(new Set(['old', 'a', 'b']));
});

test('[COLL-30] removed initial values do not return from an old copy, however many there were', () => {
  const many = Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`field ${at}`, at]));
  const a = new Tab(1).edit(creating(increment('quantity'), { ...many, quantity: 0 }));
  const b = new Tab(2).hear(a).edit(increment('quantity'));
  const emptied = a
    .edit(...Object.keys(many).map(unset))
    .reload()
    .edit(increment('quantity'));
  expect(merged(emptied, b)).toEqual({ quantity: 3 });
});

test('[COLL-40] a patch writes its field also if the initial item has that value', () => {
  const late = tabAt(2, 1000).edit(creating(patch({ name: 'cola' })));
  expect(merged(tabAt(1, 0).edit(set(existing)), late)).toEqual({ ...existing, name: 'cola' });
});

test.each<[string, (tab: Tab) => Tab]>([
  ['in the same put', (tab) => tab.edit(deletion, oneMore)],
  ['in a later put', (tab) => tab.edit(deletion).edit(oneMore)],
  ['after a reload', (tab) => tab.edit(deletion).reload().edit(oneMore)],
])('[COLL-40] after a delete, an edit %s begins anew, and other tabs count too', (_, again) => {
  for (const first of [oneMore, set(line), seed(line)]) {
    const a = new Tab(1).edit(first).edit(increment('quantity', 5), patch({ name: 'old' }));
    const b = new Tab(2).hear(a);
    expect(merged(again(a), again(b), new Tab(3).edit(oneMore))).toEqual({ ...line, quantity: 3 });
  }
});

test('[COLL-40] a number that is set after a delete does not take the old increments again', () => {
  const a = new Tab(1).edit(oneMore, increment('quantity', 2));
  const b = new Tab(2).hear(a).edit(patch({ name: 'concurrent' }));
  expect(merged(a.edit(deletion).edit(set(existing)), b)?.quantity).toBe(5);
});

test('[COLL-7] an increment of a seed counts for an item that was set elsewhere', () => {
  const seeded = () => tabAt(1, 500).edit(seed(line)).edit(increment('quantity'));
  for (const ms of [0, 1000]) expect(merged(seeded(), tabAt(2, ms).edit(set(existing)))?.quantity).toBe(6);
});

test('[COLL-40] an undo takes back only the edit if another tab has created the item too', () => {
  for (const edit of [increment('quantity'), add('a'), remove('cold'), patch({ name: 'a' }), unset('name')]) {
    const [a, b] = [tabAt(1, 5).edit(creating(edit)), tabAt(2, 0).edit(oneMore)];
    meet(a, b);
    a.undo();
    expect(merged(a, b)).toEqual({ ...line, quantity: 1 });
  }
});

test('[COLL-40] the schema checks the edited item, and its defaults are initial values', () => {
  let serial = 0;
  const schema = z.object({
    quantity: z.number().min(1),
    stock: z.number().default(10),
    serial: z.number().default(() => ++serial),
  });
  const a = new Page(1, schema).call(creating(increment('quantity'), { quantity: 0 }));
  const b = new Page(2, schema);
  b.now += 1000;
  expect(() => b.call(creating(increment('stock'), { quantity: 0 }))).toThrow('the edit was refused');
  b.call(creating(increment('stock', -1), { quantity: 4 }));
  const first = a.shown;
  expect([b.shown?.stock, merged(a, b)]).toEqual([9, { ...first, quantity: 1, stock: 9 }]);
});

test.each([
  ['as it is', [], ['big']],
  ['with an addition', [add('diet')], ['big', 'diet']],
  ['that has added the element again', [add('cold')], ['big', 'cold']],
])("[COLL-40] a `remove` with `initial` counts beside another device's seed %s", (_, edits, tags) => {
  const seeded = edits.reduce((tab, edit) => tab.edit(edit), new Tab(1).edit(seed({ ...line, tags: ['cold', 'big'] })));
  const item = merged(tabAt(2, 1000).edit(creating(remove('cold'))), seeded);
  expect(Object(item).tags.toSorted()).toEqual(tags);
});

test.each([
  ['seed', (tab: Tab, edit: Edit) => tab.edit(seed({ title: 'Tea' })).edit(edit)],
  ['initial item', (tab: Tab, edit: Edit) => tab.edit({ ...edit, initial: { title: 'Tea' } })],
])('[COLL-14] [COLL-40] an edit of a field that the %s lacks builds on the field of the room’s item', (_, begin) => {
  const merged = (edit: Edit) => {
    const room = new Tab(0).edit(set({ title: 'Tea', views: 10, tags: ['green'] }));
    const visitors = [1, 2].map((at) => begin(new Tab(at), edit));
    meet(room, ...visitors);
    return [room.item, room.conflicts];
  };
  expect(merged(increment('views'))).toEqual([{ title: 'Tea', views: 12, tags: ['green'] }, {}]);
  expect(merged(add('hot'))).toEqual([{ title: 'Tea', views: 10, tags: ['green', 'hot'] }, {}]);
});
