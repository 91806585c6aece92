/** The rules of a collection, one example each. item.property.test.ts has the laws. */
import { expect, test } from 'vitest';
import { OverloadedError, StorageError, UnknownOutcomeError, ValueTooLargeError } from '../../api/errors.ts';
import { nothing } from '../../core/dynamo/version/state.ts';
import { MissingItemError } from '../errors.ts';
import { collectionLimits as limits } from '../limits.ts';
import { deletion, id, increment, meet, patch, set, Tab, tabsWith, unset } from './model.fixture.ts';

const tea = { title: 'tea', done: false, likes: 0 };
const dayMs = 86_400_000;
const sizeIn = (tab: Tab): number => tab.texts.join('').length;

test('[COLL-5] concurrent changes of different fields all stay, also those of a set', () => {
  const [a, b, c] = tabsWith({ ...tea, note: 'hot' });
  meet(a.edit(patch({ done: true })), b.edit(set({ ...tea, note: 'hot', title: 'rum' })), c.edit(unset('note')));
  for (const tab of [a, b, c]) expect([tab.item, tab.conflicts]).toEqual([{ title: 'rum', done: true, likes: 0 }, {}]);
});

test('[COLL-6] of concurrent values the latest wins, and the others are conflicts until a tab that has read them writes the field', () => {
  const [a, b, c] = tabsWith(tea);
  a.now += 20;
  b.now += 10;
  meet(a.edit(patch({ title: 'rum' })), b.edit(patch({ title: 'gin' })), c.edit(unset('title')));
  expect([c.item?.title, c.conflicts]).toEqual(['rum', { title: ['gin'] }]);
  c.edit(patch({ done: true }));
  expect([c.texts.length, c.conflicts]).toEqual([1, { title: ['gin'] }]);
  expect(c.edit(patch({ title: 'rum' })).edit(patch({ title: 'milk' })).conflicts).toEqual({ title: ['gin'] });
  expect(c.reload().edit(unset('title')).conflicts).toEqual({});
  expect(c.edit(c.informed(patch({ title: 'milk' }))).conflicts).toEqual({});
});

test('[COLL-6] a write wins against those that it has seen, whatever the clocks', () => {
  const [a, b, c] = tabsWith(tea);
  a.now += 365 * dayMs;
  b.now = 0;
  c.hear(a.edit(patch({ title: 'rum' }))).edit(patch({ done: true }));
  meet(b.hear(a).edit(patch({ title: 'gin' })), c);
  expect([c.item?.title, c.conflicts]).toEqual(['gin', {}]);
});

test('[COLL-6] an edit that waits for its put replaces no value that comes meanwhile', () => {
  const [a, b] = tabsWith(tea);
  a.queue(patch({ title: 'rum' }));
  a.hear(b.edit(patch({ title: 'gin' }))).edit();
  expect([a.item?.title, a.conflicts]).toEqual(['rum', { title: ['gin'] }]);
  a.queue(deletion);
  expect(a.hear(b.edit(patch({ done: true }))).edit().item?.done).toBe(true);
});

test('[COLL-22] after a write from the future, the later of two concurrent writes still wins', () => {
  const [a, b, wrong] = tabsWith(tea);
  wrong.now += 365 * dayMs;
  meet(a, b, wrong.edit(patch({ title: 'future' })));
  a.now += 5000;
  meet(b.edit(patch({ title: 'r' })).edit(patch({ title: 'rum' })), a.edit(patch({ title: 'gin' })));
  expect([a.item?.title, a.conflicts]).toEqual(['gin', { title: ['rum'] }]);
});

test('[COLL-7] an item that another opening sets again after its delete counts no increment twice', () => {
  const [a, b, again] = tabsWith(tea);
  meet(a.edit(increment('likes', 10)), b);
  again.now += 1000;
  meet(again.hear(a.edit(deletion)).edit(set({ ...tea, likes: 10 })), b.edit(patch({ done: true })));
  expect([b.item?.likes, b.edit(increment('likes')).item?.likes]).toEqual([10, 11]);
});

test('[COLL-7] tabs that create an item with the same number share their increments', () => {
  const tabs = [1, 2].map((number) => new Tab(number).edit(set({ stock: 10 }), increment('stock', -number)));
  meet(...tabs);
  expect(tabs[0]?.item).toEqual({ stock: 7 });
});

test('[COLL-7] concurrent increments all count, also on top of a written number and of a missing field', () => {
  const [a, b, c] = tabsWith(tea);
  meet(a.edit(increment('likes', 5)), b, c);
  a.edit(increment('likes', -0.5), increment('views'));
  b.edit(increment('likes', 2)).edit(increment('likes', 2), increment('views'));
  meet(a, b, c.edit(patch({ likes: 100 })));
  expect([a.item, a.conflicts]).toEqual([{ ...tea, likes: 103.5, views: 2 }, {}]);
});

test('[COLL-7] a put with an unknown outcome is sent again, and its increment counts once', () => {
  const [a] = tabsWith(tea);
  const put = a.begin(increment('likes'));
  a.store(put);
  expect([new StorageError(), new UnknownOutcomeError()].map((error) => a.model.repeats(put, error))).toEqual([
    false,
    true,
  ]);
  expect(a.model.stored(put, a.store(put))).toEqual(['increment']);
  a.watch();
  expect([a.texts.length, a.item?.likes]).toEqual([2, 1]);
});

test('a failed edit is taken back, later edits stay, and it merges if it was stored after all', () => {
  const [a] = tabsWith(tea);
  const failing = a.begin(patch({ title: 'rum' }), increment('likes'));
  a.queue(increment('likes', 10), 'later');
  expect(a.model.failed(failing).failed).toEqual(['patch', 'increment']);
  expect(a.item).toEqual({ ...tea, likes: 10 });
  a.edit(patch({ done: true })).store(failing);
  a.watch();
  expect(a.item).toEqual({ title: 'rum', done: true, likes: 11 });
});

test('a set stores all its fields, also those that it has in common with an earlier edit that fails', () => {
  const [a] = tabsWith({ ...tea, note: 'hot' });
  const failing = a.begin(patch({ title: 'rum', tag: 'new' }), unset('note'));
  const item = { ...tea, title: 'rum', tag: 'new', done: true };
  a.queue(set(item));
  a.model.failed(failing);
  expect(a.item).toEqual(item);
  expect(a.edit().item).toEqual(item);
});

test('a patch stores its whole array, also the elements that it has in common with an earlier edit that fails', () => {
  const [a] = tabsWith({ tags: ['old', 'm'] });
  const failing = a.begin(patch({ tags: ['m', 'a'] }));
  const item = { tags: ['m', 'a', 'b'] };
  a.queue(patch(item));
  a.model.failed(failing);
  expect(a.item).toEqual(item);
  expect(a.edit().item).toEqual(item);
});

test('an edit shows once, in whatever order receipt and watch come', () => {
  const [a] = tabsWith(tea);
  const first = a.begin(increment('likes'));
  const shown = a.item;
  const receipt = a.store(first);
  a.watch();
  a.model.stored(first, receipt);
  expect([a.item === shown, shown?.likes]).toEqual([true, 1]);

  const second = a.begin(deletion);
  a.model.stored(second, a.store(second));
  expect(a.item).toBeUndefined();
  a.watch();
  expect(a.item).toBeUndefined();
});

test('a put has the queued edits up to the last one that leaves, and the others still show', () => {
  const [a] = tabsWith(tea);
  for (const title of ['t', 'to', 'toa']) a.queue(patch({ title }), title);
  const tickets = a.model.putsOf(id, ['t', 'to'], a.now).puts.map((put) => a.model.stored(put, a.store(put)));
  expect([tickets, a.item?.title, JSON.parse(a.texts.join()).title]).toEqual([[['t', 'to']], 'toa', 'to']);
});

test('two puts of an item may be under way at once', () => {
  const [a] = tabsWith(tea);
  const first = a.begin(increment('likes'));
  a.queue(increment('likes'), 'second');
  expect([a.model.isBusy(id, false), a.model.isBusy(id, true)]).toEqual([true, false]);
  for (const put of [...a.send().puts, first]) {
    a.model.stored(put, a.store(put));
    expect(a.item?.likes).toBe(2);
  }
});

test('[COLL-8] an edit that a delete has not seen keeps the whole item', () => {
  const [a, b] = tabsWith(tea);
  meet(a.edit(deletion), b.edit(patch({ done: true })));
  expect(a.item).toEqual({ ...tea, done: true });
});

test('[COLL-8] an item that is created again has none of the old fields and increments', () => {
  const [a, b] = tabsWith({ ...tea, note: 'old' });
  b.hear(a.edit(increment('likes', 7))).edit(increment('likes'));
  meet(a.edit(deletion).edit(set({ title: 'new', likes: 0 })), b);
  expect([b.item, b.conflicts]).toEqual([{ title: 'new', likes: 1 }, {}]);
});

test('[COLL-8] a patch needs an item, also when its turn comes', () => {
  const [a, b] = tabsWith(tea);
  a.queue(patch({ done: true }), 'late');
  a.hear(b.edit(deletion));
  expect(a.send()).toMatchObject({
    puts: [],
    refused: [{ ticket: 'late', error: expect.any(MissingItemError) }],
  });
  expect(() => a.begin(increment('likes'))).toThrow(MissingItemError);
  expect([a.item, a.model.pending]).toEqual([undefined, 0]);
});

test("[COLL-8] an edit before the tab's own delete is not refused if another tab's edit keeps the item", () => {
  const [a, b] = tabsWith(tea);
  a.queue(patch({ done: true }));
  a.queue(deletion);
  a.hear(b.edit(patch({ title: 'rum' })));
  const { puts, refused } = a.send();
  expect(refused).toEqual([]);
  expect(puts.flatMap((put) => a.model.stored(put, a.store(put))).sort()).toEqual(['delete', 'patch']);
  expect([a.hear(b).item, a.model.pending]).toEqual([{ ...tea, title: 'rum' }, 0]);
});

test('the watch replaces an item of the copy, also by a state without writes', () => {
  const [a] = tabsWith(tea);
  a.watch(nothing);
  expect([a.item, a.model.storedItems.size, a.send().puts]).toEqual([undefined, 0, []]);
});

test('[COLL-9] metadata does not grow with edits', () => {
  const [a, b] = tabsWith(tea);
  const sizes = Array.from({ length: 200 }, (_, round) => {
    a.edit(patch({ title: `${round % 10}`, [`tag${round % 100}`]: 1 }), unset(`tag${round % 100}`), increment('likes'));
    meet(a, b.edit(increment('likes', -1), patch({ likes: 0 })));
    return sizeIn(a);
  });
  expect(Math.max(...sizes)).toBeLessThan((sizes[limits.unsets + 10] ?? 0) + 40);
});

test('[COLL-9] metadata stops growing with page loads, and all their increments count', () => {
  let [last] = tabsWith(tea);
  const sizes = Array.from({ length: 200 }, (_, load) => {
    last = last.reload(dayMs).edit(increment('likes'), patch({ title: `${load % 10}` }));
    return sizeIn(last);
  });
  expect(last.item?.likes).toBe(200);
  expect(sizes.at(-1)).toBeLessThan((sizes[80] ?? 0) + 20);
});

test('[COLL-7] an increment counts once although a restored disk is older than the settled steps', () => {
  const [stale] = tabsWith(tea);
  let last = stale.edit(increment('likes'));
  for (let load = 0; load < 80; load++) last = last.reload(dayMs).edit(increment('likes'));
  expect(
    stale
      .reload(81 * dayMs)
      .edit(increment('likes'))
      .hear(last).item?.likes,
  ).toBe(82);
});

test('[COLL-10] an item has its fields at the top level, under any name', () => {
  const fields = JSON.parse('{"__proto__":{"a":1},"constructor":2,"$tabring":{"v":1,"seen":[]},"$$tabring":4,"":5}');
  const [a, b] = tabsWith(fields);
  expect(JSON.stringify(b.item)).toBe(JSON.stringify(fields));
  meet(a.edit(increment('constructor')), b.edit(increment('toString'), unset('__proto__')));
  expect(Object.entries(a.item ?? {})).toEqual([
    ...Object.entries({ ...fields, constructor: 3 }).slice(1),
    ['toString', 1],
  ]);
  expect(JSON.parse(new Tab(4).edit(set(tea)).texts.join())).toEqual({ ...tea, $tabring: expect.any(Object) });
});

test('[COLL-10] an item in format 2 is read, and written in the same way', () => {
  const recorded =
    '{"title":"gin","done":true,"likes":2,"$tabring":{"v":2,"seen":["mywpiww2.tab1_1","mywpiww1.tab2_2"],"counters":[["likes",0,0,[["mywpiww1.tab1_1",1800000000001,2]]]],"start":"mywpiww0.tab1_1","fields":[["done","lk2v39","mywpiww2.tab1_1"]],"entries":[["title","4d30oh",[["edit","mywpiww1.tab2_2",0,0],["edit","mywpiww1.tab1_1",0,["rum"]]]],["likes","f9vgt1",[["creation","mywpiww0.tab1_1",0,[0]],["increment","mywpiww1.tab1_1"]]]],"conflicts":1}}';
  const [a, b] = tabsWith(tea);
  meet(a.edit(patch({ title: 'rum' }), increment('likes', 2)), b.edit(patch({ title: 'gin' })));
  expect(a.edit(patch({ done: true })).texts).toEqual([recorded]);
  const later = new Tab(9).putText(recorded).edit(increment('likes'));
  expect([later.item, later.conflicts]).toEqual([{ title: 'gin', done: true, likes: 3 }, { title: ['rum'] }]);
});

test('[COLL-10] a plain object is an item, and a change of it merges with a concurrent edit', () => {
  const old = new Tab(1).putText(JSON.stringify(tea));
  const a = new Tab(2).hear(old).edit(patch({ title: 'rum' }), increment('likes'));
  meet(a, old.putText(JSON.stringify({ ...tea, done: true })));
  expect([a.item, a.conflicts]).toEqual([{ title: 'rum', done: true, likes: 1 }, {}]);
});

test('[COLL-10] changes of an older page count although it puts stale metadata back', () => {
  const [a, old] = tabsWith({ ...tea, note: 'hot' });
  meet(a.edit(increment('likes', 2)), old);
  const { note: _, ...read } = JSON.parse(old.texts.join());
  a.hear(old.putText(JSON.stringify({ ...read, title: 'rum', likes: 10 })));
  expect(a.item).toEqual({ title: 'rum', done: false, likes: 10 });
  a.edit(patch({ done: true }), increment('likes'));
  meet(a, old.putText(JSON.stringify({ ...read, title: 'gin', likes: 10 })));
  expect([a.item, a.conflicts]).toEqual([{ title: 'gin', done: true, likes: 11 }, {}]);
});

test.each(['{"v":2,"seen":[]}', '{"v":1,"seen":["?"],"fields":7}', '{"v":1}', '"cut"', 'null', '[]'])(
  '[COLL-10] the metadata %s is ignored',
  (metadata) => {
    const a = new Tab(1).putText(`{"likes":3,"$tabring":${metadata}}`);
    expect(a.edit(increment('likes')).item).toEqual({ likes: 4 });
  },
);

test.each(['[]', 'null', '{', `{"a":${'['.repeat(5000)}${']'.repeat(5000)}}`])(
  'a value that is no usable object is unreadable until it is replaced (%#)',
  (text) => {
    const a = new Tab(1).putText(text);
    expect([a.item, [...a.model.unreadable]]).toEqual([undefined, [id]]);
    expect([a.edit(set(tea)).item, a.texts.length, a.model.unreadable.size]).toEqual([tea, 1, 0]);
  },
);

test('an edit above a limit is refused at once', () => {
  const [a] = tabsWith(tea);
  const many = Object.fromEntries(Array.from({ length: limits.fields }, (_, at) => [`f${at}`, 0]));
  const deep = JSON.parse(`${'['.repeat(limits.depth)}${']'.repeat(limits.depth)}`);
  for (const fields of [many, { deep }, { title: 'ü'.repeat(limits.itemBytes / 2) }])
    expect(() => a.begin(patch(fields))).toThrow(ValueTooLargeError);
  expect(() => a.begin(increment('title'))).toThrow('is not a number');
  expect([a.item, a.model.pending]).toEqual([tea, 0]);

  for (let at = 1; at < limits.items; at++) a.model.edit(`item ${at}`, set({}), '');
  expect(() => a.model.edit('one more', set({}), '')).toThrow('at most 50000 items');
  a.model.edit(id, patch({ done: true }), '');
  expect(() => a.model.edit(id, deletion, '')).toThrow(OverloadedError);
});

test('a collection that is full refuses to grow, whoever has filled it, and takes other edits', () => {
  const [a] = tabsWith(tea);
  const large = { text: 'x'.repeat(limits.itemBytes - '{"text":""}'.length) };
  const stored = { values: [new TextEncoder().encode(JSON.stringify(large))], dots: [], context: '' };
  for (let at = 1; at < limits.bytes / limits.itemBytes; at++) a.model.watched(`todo/large ${at}`, stored);
  expect(() => a.model.edit('last', set(large), '')).toThrow('at most 100000000 bytes');
  a.edit(patch({ title: 'black tea' }));

  a.model.watched('todo/last', stored);
  expect(() => a.begin(patch({ title: 'black tea with milk' }))).toThrow(OverloadedError);
  a.edit(patch({ title: 'rum' }));
  a.model.edit('last', deletion, '');
  a.model.edit(id, patch({ title: 'rum with milk' }), '');
  expect(a.item?.title).toBe('rum with milk');
});
