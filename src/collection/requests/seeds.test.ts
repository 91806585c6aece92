import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { seenOf } from '../../core/dynamo/version/seen.ts';
import { isolate, ring, until, within } from '../../store/store.fixture.ts';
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

test('[COLL-14] a set of the seed takes back no concurrent edit of its fields', () => {
  const initial = { title: 'tea', note: 'hot', tags: ['old'] };
  const one = new Tab(1).edit(seed(initial));
  const two = new Tab(2).edit(seed(initial)).edit(patch({ title: 'rum' }), unset('note'), remove('old'));
  one.now += 1000;
  meet(one.edit(set(initial)), two);
  expect([one.item, one.conflicts]).toEqual([{ title: 'rum', tags: [] }, {}]);
});

test('[COLL-14] a seeded item of the largest size can be set', async () => {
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

test('[COLL-14] a seed on a slow line resolves with undefined when the list shows the item of the room', async () => {
  const { store, other, line } = await slowPair(0, 0, { join: 'visit' });
  await within((await within(openCollection(other, 'todo/'))).set('1', { title: 'rum' }));
  line.ms = 2500;
  const list = await within(openCollection(store, 'todo/'));
  expect([list.snapshot().status, list.get('1')]).toEqual(['loading', undefined]);
  expect([await within(list.seed('1', { ...tea })), list.get('1')]).toEqual([undefined, { title: 'rum' }]);
});

test('[COLL-14] a second seed resolves only with the first, so an edit that awaits it brings no deleted item back', async () => {
  const { store, other, line } = await slowPair(0, 0, { join: 'visit' });
  const ofHost = await within(openCollection(other, 'todo/'));
  await within(ofHost.seed('1', { visits: 0 }));
  await within(ofHost.delete('1'));
  line.ms = 2500;
  const list = await within(openCollection(store, 'todo/'));
  const visit = () => list.seed('1', { visits: 0 }).then(() => list.increment('1', 'visits'));
  const outcomes = await within(Promise.allSettled([visit(), visit()]), 30_000);
  expect(outcomes).toMatchObject([{ reason: { name: 'MissingItemError' } }, { reason: { name: 'MissingItemError' } }]);
  expect([list.get('1'), ofHost.get('1')]).toEqual([undefined, undefined]);
});

test('[COLL-14] if two devices seed an item at once, not both hear that it was written before', async () => {
  const { a, b } = await ring(2);
  const lists = [await todosOf(a), await todosOf(b)];
  const receipts = await within(Promise.all(lists.map((list) => list.seed('1', tea))));
  expect(receipts.some((receipt) => receipt !== undefined)).toBe(true);
});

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

test('[COLL-14] a seed that finds a delete without a tombstone adds one', async () => {
  const { a, b } = await ring(2);
  const one = await todosOf(a);
  await within(one.set('1', tea));
  await within(one.delete('1'));
  const two = await todosOf(b);
  expect([await within(two.seed('1', tea)), two.get('1')]).toEqual([undefined, undefined]);
  await until(async () => JSON.stringify((await within(a.get('todo/1'))).values) === `[${tombstone}]`);
});

/** The room has an edited seed, which has not reached the guest. */
async function guestAndHost() {
  const { store, other, line } = await slowPair(0, 0, { join: 'visit' });
  const host = await todosOf(other);
  await within(host.seed('1', { ...tea, tags: [] }));
  for (const tag of ['ben', 'eve']) await within(host.add('1', 'tags', tag));
  line.ms = 200;
  return { store, other, host, guest: await openLiveCollection(store, 'todo/', {}) };
}

test('[COLL-14] a seed shows at once, and is not stored if the room has its item', async () => {
  const { store, other, guest, host } = await guestAndHost();
  const put = spyOnPuts(store);
  const seeding = guest.seed('1', { ...tea, title: 'milk' });
  expect([guest.get('1'), guest.snapshot().pending]).toEqual([{ ...tea, title: 'milk' }, 1]);
  expect([await within(seeding), guest.get('1'), put.mock.calls]).toEqual([undefined, host.get('1'), []]);
  expect((await within(other.get('todo/1'))).values).toHaveLength(1);
});

test('[COLL-14] a removal that asks for its item is not applied to a later seed', async () => {
  const { guest, host } = await guestAndHost();
  await within(Promise.all([guest.remove('1', 'tags', 'ben'), guest.seed('1', { ...tea, tags: [] })]));
  await until(() => `${host.get('1')?.tags}` === 'eve');
});

test('[COLL-14] a seed is stored if its read reaches no other device', async () => {
  const { opened, a } = await ring(3);
  const todos = await todosOf(a);
  isolate(opened, a);
  expect(await within(todos.seed('1', tea))).toMatchObject({ quorum: 'under' });
  expect((await within(openCollection(a, 'todo/'))).get('1')).toEqual(tea);
});

test.each([
  ['a set', set],
  ['a seed', seed],
])('[COLL-47] the defaults of a later start vanish, also in fields that %s before it lacks', (_, start) => {
  const [host, guest] = [new Tab(1).edit(start({ theme: 'light' })), new Tab(2)];
  guest.now += 1000;
  guest.edit(seed({ theme: 'dark', size: 14 })).edit(patch({ font: 'serif' }));
  meet(host, guest);
  for (const tab of [host, guest]) expect([tab.item, tab.conflicts]).toEqual([{ theme: 'light', font: 'serif' }, {}]);
});

test.each([
  ['an increment', increment('size'), { size: 15 }],
  ['an add', add('work'), { tags: ['inbox', 'sent', 'work'] }],
  ['an append', patch({ tags: ['inbox', 'sent', 'work'] }), { tags: ['inbox', 'sent', 'work'] }],
  ['a removal', remove('sent'), { tags: ['inbox'] }],
])('[COLL-47] %s keeps the default that it began from, if the first start lacks the field', (_, edit, changed) => {
  const [host, guest] = [new Tab(1), new Tab(2)];
  guest.now += 1000;
  host.edit(seed({ theme: 'light' }));
  guest.edit(seed({ theme: 'dark', size: 14, tags: ['inbox', 'sent'] }));
  // The host drops the guest's defaults before the change arrives.
  host.hear(guest).edit(patch({ theme: 'blue' }));
  meet(host, guest.edit(edit));
  expect([host.item, host.conflicts]).toEqual([{ theme: 'blue', ...changed }, {}]);
});

test('[COLL-9] a changed default stores its elements once', () => {
  const { texts } = new Tab(1).edit(seed({ tags: ['inbox'] })).edit(add('work'));
  expect(texts.join().match(/inbox/g)).toHaveLength(1);
});

test.each([set, seed])('[COLL-47] an undo back to a seed leaves the values of the first start', (start) => {
  const [host, guest] = [new Tab(1).edit(start({ title: 'tea', note: 'hot' })), new Tab(2)];
  guest.now += 1000;
  guest.edit(seed({ title: 'untitled' })).edit(patch({ title: 'oops', note: 'oops' }));
  guest.undo();
  expect(guest.item).toEqual({ title: 'untitled' });
  meet(host, guest);
  expect([host.item, host.conflicts]).toEqual([{ title: 'tea', note: 'hot' }, {}]);
});

test.each(['has', 'lacks'])(
  '[COLL-14] a delete after a seed leaves a tombstone, if the tab %s a set item',
  async (how) => {
    const { store, other, line } = await slowPair(0, 0, { join: 'visit' });
    await within((await todosOf(other)).set('1', tea));
    line.ms = 200;
    const todos = await openLiveCollection(store, 'todo/', {});
    if (how === 'has') await until(() => todos.get('1') !== undefined);
    await within(todos.seed('1', { ...tea }));
    await within(todos.delete('1'));
    expect(JSON.stringify((await within(store.get('todo/1'))).values)).toBe(`[${tombstone}]`);
  },
);
