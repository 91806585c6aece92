import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { seenOf } from '../../core/dynamo/version/seen.ts';
import { heal, isolate, open, ring, until, within } from '../../store/store.fixture.ts';
import { slowPair } from '../call-order.fixture.ts';
import { tea, todosOf } from '../collection.fixture.ts';
import { add, deletion, increment, meet, patch, remove, seed, set, Tab, unset } from '../editing/model.fixture.ts';
import { tombstone } from '../item/markers.ts';
import { collectionLimits } from '../limits.ts';
import { openCollection, openLiveCollection } from '../open-collection.ts';
import { spyOnPuts } from '../puts.fixture.ts';

const runs = { seed: 14, numRuns: 60 };
const name = fc.constantFrom('a', 'b', 'c');
const fields = fc.dictionary(name, fc.nat(3), { noNullPrototype: true });
const change = fc.oneof(
  fields.map(set),
  fields.map(patch),
  name.map(unset),
  name.map((field) => increment(field)),
);

test('[COLL-14] no seed changes an item that was edited or deleted, also after the store has forgotten that', async () => {
  const law = fc.property(
    fields,
    fc.array(change, { minLength: 1 }),
    fc.boolean(),
    fc.array(fields),
    (initial, edits, isDeleted, later) => {
      const user = new Tab(0).edit(seed(initial));
      for (const edit of isDeleted ? [...edits, deletion] : edits) user.edit(edit);
      const { item, state } = user;
      user.state = {
        live: state.live,
        seen: seenOf(
          state.live.map(({ dot }) => dot),
          1,
        ),
      };
      const tabs = [user, ...later.map((each, at) => new Tab(at + 1).edit(seed(each)))];
      meet(...tabs);
      for (const tab of tabs) expect([tab.item, tab.conflicts, tab.model.unreadable.size]).toEqual([item, {}, 0]);
    },
  );
  await fc.assert(law, runs);
});

test('[COLL-14] tabs that seed apart and edit end as if they had shared one seed', async () => {
  const law = fc.property(
    fields,
    fc.array(fc.array(change, { maxLength: 3 }), { maxLength: 3 }),
    (initial, histories) => {
      const [apart, shared] = [false, true].map((isShared) => {
        const first = new Tab(0).edit(seed(initial));
        const tabs = histories.map((edits, at) => {
          const tab = isShared ? new Tab(at + 1).hear(first) : new Tab(at + 1).edit(seed(initial));
          return edits.reduce((edited, edit) => edited.edit(edit), tab);
        });
        meet(first, ...tabs);
        return [first.item, first.conflicts];
      });
      expect(apart).toEqual(shared);
    },
  );
  await fc.assert(law, runs);
});

test.each([
  ['tea', 'milk'],
  ['milk', 'tea'],
])('[COLL-14] a confirmed seed of %s wins against a seed of %s that has an edit of another field', (own, other) => {
  const cases = [
    [set({ title: own, likes: 0 }), patch({ likes: 1 })],
    [set({ title: own, likes: 0 }), increment('likes')],
    [set({ title: own, likes: 0 }), set({ title: other, likes: 1 })],
    [set({ title: own, likes: 1 }), patch({ likes: 1 })],
    [patch({ title: own }), patch({ likes: 1 })],
  ] as const;
  for (const [confirmation, edit] of cases) {
    const one = new Tab(1).edit(seed({ title: own, likes: 0 })).edit(confirmation);
    const two = new Tab(2).edit(seed({ title: other, likes: 0 })).edit(edit);
    meet(one, two);
    for (const tab of [one, two]) expect([tab.item, tab.conflicts]).toEqual([{ title: own, likes: 1 }, {}]);
  }
});

test('[COLL-14] a confirmed seed takes back no concurrent edit of its fields', () => {
  const initial = { title: 'tea', note: 'hot', tags: ['old'] };
  const one = new Tab(1).edit(seed(initial));
  const two = new Tab(2).edit(seed(initial)).edit(patch({ title: 'rum' }), unset('note'), remove('old'));
  one.now += 1000;
  meet(one.edit(set(initial)), two);
  expect([one.item, one.conflicts]).toEqual([{ title: 'rum', tags: [] }, {}]);
});

test('[COLL-14] [COLL-13] a seeded item of the largest size can be set', async () => {
  const { fields, itemBytes } = collectionLimits;
  const value = 'x'.repeat(itemBytes / fields - 12);
  const large = { ...tea, ...Object.fromEntries(Array.from({ length: fields - 3 }, (_, at) => [`f${at}`, value])) };
  const todos = await todosOf((await ring(1)).a);
  await within(todos.seed('1', large));
  await within(todos.set('1', { ...large, done: true }));
  expect(todos.get('1')).toEqual({ ...large, done: true });
});

test('[COLL-14] a seed shows in all tabs, and writes nothing if the item is there or was deleted', async () => {
  const { a, b } = await ring(2);
  const [one, two] = [await todosOf(a), await todosOf(b)];
  await within(Promise.all([one.seed('kept', tea), one.seed('gone', tea), one.patch('kept', { done: true })]));
  await until(() => two.snapshot().items.size === 2 && two.get('kept')?.done === true);
  await within(two.delete('gone'));
  const put = spyOnPuts(b);
  const again = await todosOf(b);
  expect(await within(Promise.all([again.seed('kept', tea), again.seed('gone', tea)]))).toEqual([undefined, undefined]);
  expect([put.mock.calls, [...again.snapshot().items.keys()]]).toEqual([[], ['kept']]);
  await within(two.undo());
  await until(() => again.get('gone') !== undefined);
});

test.each(['online', 'offline'])(
  '[COLL-14] a seed loses against a delete that has left no tombstone: %s',
  async (how) => {
    const { opened, a, b } = await ring(2);
    const one = await todosOf(a);
    const early = how === 'offline' ? await todosOf(b) : undefined;
    if (early) isolate(opened, b);
    await within(one.set('1', tea));
    await within(one.delete('1'));
    const two = early ?? (await todosOf(b));
    await within(two.seed('1', tea));
    expect(two.get('1')).toEqual(early && tea);
    heal(opened);
    await until(async () => JSON.stringify((await within(a.get('todo/1'))).values) === `[${tombstone}]`);
    await until(() => one.get('1') === undefined && two.get('1') === undefined);
  },
);

test.each([
  ['Ada', 'Ben'],
  ['Ben', 'Ada'],
])('[COLL-14] the seed of %s keeps its values against a later one of %s', (first, second) => {
  for (const [before, after] of [
    [[], []],
    [[], [increment('visits')]],
    [[increment('visits')], [increment('visits')]],
  ] as const) {
    const [host, guest, last] = [new Tab(1), new Tab(2), new Tab(3)];
    guest.now += 2000;
    last.now += 1000;
    host.edit(seed({ host: first, guest: second, visits: 0 }), ...before);
    guest.edit(seed({ host: second, guest: first, visits: 0 }), ...after);
    meet(host, guest);
    guest.edit(increment('visits'));
    meet(host, guest, last.edit(seed({ host: second, guest: first, visits: 0 }), increment('visits')));
    const visits = before.length + after.length + 2;
    for (const tab of [host, guest, last]) expect(tab.item).toEqual({ host: first, guest: second, visits });
  }
});

test.each(['seeded', 'edited'])(
  '[COLL-14] the seeds of newcomers do not pile up beside an item that is %s',
  async (how) => {
    const { hub, opened, a, b } = await ring(2);
    const todos = await todosOf(a);
    await within(todos.seed('1', tea));
    if (how === 'edited') await within(todos.patch('1', { done: true }));
    const item = todos.get('1');
    for (let visit = 0; visit < 2 * collectionLimits.seeds; visit++) {
      const visitor = await open(hub, undefined, { join: 'visit' });
      isolate([...opened, visitor], visitor);
      const list = await within(openCollection<typeof tea>(visitor, 'todo/'));
      await within(list.seed('1', { ...tea, title: `tea ${visit}` }));
      heal([...opened, visitor]);
      await until(() => list.snapshot().status === 'live' && list.snapshot().unsynced.size === 0);
      await within(visitor.close());
    }
    expect((await within(b.get('todo/1'))).values.length).toBeLessThanOrEqual(collectionLimits.seeds);
    expect(todos.get('1')).toEqual(item);
  },
);

test('[COLL-14] a seed on a slow line resolves with undefined when the list shows the item of the room', async () => {
  const { store, other, line } = await slowPair(0, 0, { join: 'visit' });
  await within((await within(openCollection(other, 'todo/'))).set('1', { title: 'rum' }));
  line.ms = 2500;
  const list = await within(openCollection(store, 'todo/'));
  expect([list.snapshot().status, list.get('1')]).toEqual(['loading', undefined]);
  expect([await within(list.seed('1', { ...tea })), list.get('1')]).toEqual([undefined, { title: 'rum' }]);
});

test('[COLL-14] if two devices seed an item at once, not both hear that it was written before', async () => {
  const { a, b } = await ring(2);
  const lists = [await todosOf(a), await todosOf(b)];
  const receipts = await within(Promise.all(lists.map((list) => list.seed('1', tea))));
  expect(receipts.some((receipt) => receipt !== undefined)).toBe(true);
});

test.each(['seeded', 'edited'])(
  '[COLL-14] an earlier seed that comes late and is %s changes no item that the room has shared and edited',
  async (how) => {
    const { opened, a, b, c } = await ring(3);
    const [one, two, late] = [await todosOf(a), await todosOf(b), await todosOf(c)];
    isolate(opened, c);
    await within(late.seed('1', { ...tea, title: 'whisky' }));
    if (how === 'edited') await within(late.increment('1', 'likes'));
    await within(one.seed('1', tea));
    await until(() => two.get('1') !== undefined && [one, two].every((list) => list.snapshot().unsynced.size === 0));
    await within(two.patch('1', { done: true }));
    heal(opened);
    await until(() => late.get('1')?.done === true && late.snapshot().unsynced.size === 0);
    for (const list of [one, two, late]) expect(list.get('1')?.title).toBe('tea');
  },
);

test.each([
  ['an add', add('new'), ['old', 'kept', 'new']],
  ['a remove', remove('old'), ['kept']],
  ['a patch', patch({ tags: ['old', 'kept', 'new'] }), ['old', 'kept', 'new']],
])('[COLL-14] an earlier seed takes no element from an array after %s on a later one', (_, edit, tags) => {
  const initial = { title: 'tea', tags: ['old', 'kept'] };
  const [host, guest] = [new Tab(1), new Tab(2)];
  guest.now += 2000;
  meet(host.edit(seed(initial)), guest.edit(seed(initial)).edit(edit));
  for (const tab of [host, guest]) expect(tab.item).toEqual({ ...initial, tags });
});

test('[COLL-14] a seed that cannot be written fails only if the room lacks its item', async () => {
  const { store: reader, other, line } = await slowPair(0, 1, { readOnly: true, join: 'visit' });
  await within((await todosOf(other)).set('1', tea));
  line.backMs = 100;
  const errors: unknown[] = [];
  const todos = await openLiveCollection(reader, 'todo/', { onError: (_, id) => errors.push(id) });
  expect(todos.get('1')).toBeUndefined();
  const seeds = ['1', '2'].map((id) => todos.seed(id, { ...tea, title: 'milk' }));
  expect(await within(Promise.allSettled(seeds))).toMatchObject([
    { status: 'fulfilled', value: undefined },
    { status: 'rejected', reason: { name: 'TypeError' } },
  ]);
  expect([todos.get('1'), todos.get('2'), errors]).toEqual([tea, undefined, ['2']]);
});
