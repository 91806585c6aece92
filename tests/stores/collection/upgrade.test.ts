/** Several versions of one application in a room. */
import { describe, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { jsonBytes, tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import { editedFields } from '../../../src/collection/editing/edit.ts';
import {
  add,
  id,
  increment,
  meet,
  patch,
  remove,
  seed,
  set,
  unset,
} from '../../../src/collection/editing/model.fixture.ts';
import { OutdatedError } from '../../../src/collection/errors.ts';
import type { Migrate } from '../../../src/collection/item/upgrade.ts';
import { openCollection } from '../../../src/collection/open-collection.ts';
import { Page } from '../../../src/collection/schema/lens.fixture.ts';
import { attachmentsOf } from '../../../src/store/internals.ts';
import { ring, until, within } from '../../../src/store/store.fixture.ts';

const first = z.object({ name: z.string(), done: z.boolean() });
const second = z.object({ title: z.string(), done: z.boolean(), likes: z.number() });
const rename = ({ name, ...rest }: Record<string, unknown>) => ({ title: name, likes: 0, ...rest });

const styles: Record<string, Migrate> = {
  'prefers the new name': rename,
  'prefers the old name': ({ name, ...rest }) => ({ likes: 0, ...rest, title: name }),
  'tests for the new name': (item) => ('title' in item ? item : { title: item.name, done: item.done, likes: 0 }),
  'tests for the old name': (item) => ('name' in item ? { title: item.name, done: item.done, likes: 0 } : item),
};

describe.each(Object.entries(styles))('with a migrate that %s', (_, migrate) => {
  function pages() {
    const old = new Page(1, first).call(set({ name: 'tea', done: false }));
    return [old, new Page(2, second, migrate).hear(old), new Page(3, second, migrate).hear(old)] as const;
  }

  test('[COLL-17] an edit of another field stores nothing of the upgrade, so the older page goes on', () => {
    const [old, page] = pages();
    expect(page.shown).toEqual(tea);
    meet(page.call(patch({ done: true })), old.call(patch({ name: 'gin' })));
    expect([old.item, page.shown, page.conflicts]).toEqual([
      { name: 'gin', done: true },
      { ...tea, title: 'gin', done: true },
      {},
    ]);
  });

  test('[COLL-17] a write of the new field drops the old text, and conflicts with a concurrent edit of it', () => {
    const [old, page] = pages();
    expect(page.call(increment('likes'), patch({ title: 'rum' })).texts.join()).not.toContain('tea');
    meet(old.call(patch({ name: 'gin' })), page);
    const titles = () => [page.shown?.title, page.conflicts.title ?? []].flat().sort();
    expect([titles(), page.shown?.likes]).toEqual([['gin', 'rum'], 1]);
    page.call(patch({ title: 'milk' }));
    expect([page.shown?.title, titles().length]).toEqual(['milk', 2]);
    expect([page.call(page.informed(patch({ title: 'milk' }))).shown, page.conflicts]).toEqual([
      { ...tea, title: 'milk', likes: 1 },
      {},
    ]);
  });

  test('[COLL-17] storing an upgrade overrules no concurrent edit of either version', () => {
    const [old, page, other] = pages();
    page.now += 1000;
    page.call(increment('likes'));
    other.call(patch({ title: 'rum' }), increment('likes')).hear(page);
    expect([other.shown, other.conflicts]).toEqual([{ ...tea, title: 'rum', likes: 2 }, {}]);
    page.hear(old.call(patch({ name: 'gin' })));
    expect([page.shown, page.conflicts]).toEqual([{ ...tea, title: 'gin', likes: 1 }, {}]);
  });
});

test('[COLL-17] a renamed counter and a renamed set keep the changes of both versions', () => {
  const old = new Page(1).call(set({ votes: 10, labels: ['a'] }));
  const page = new Page(2, undefined, ({ votes, labels, ...rest }) => ({ likes: votes, tags: labels, ...rest })).hear(
    old,
  );
  meet(page.call(increment('likes'), add('b')), old.call(increment('votes', 5), patch({ labels: ['c'] })));
  expect([page.shown, page.conflicts]).toEqual([{ likes: 16, tags: ['c', 'b'] }, {}]);
  expect(page.call(increment('likes'), unset('tags')).shown).toEqual({ likes: 17 });
});

test('[COLL-17] an old name that is written into a new item is a conflict until it is read and written', () => {
  const page = new Page(1, second, rename).call(set({ ...tea }));
  page.hear(new Page(2).hear(page).call(patch({ name: 'rum' })));
  expect(page.conflicts).toEqual({ title: ['rum'] });
  expect(page.call(page.informed(patch({ title: 'gin' }))).conflicts).toEqual({});
});

test.each<[string, Migrate]>([
  ['spreads', ({ name, tag, ...rest }) => ({ title: name, tags: tag ? [tag] : undefined, ...rest })],
])('[COLL-17] a mended migrate that %s gets the field that an earlier one has forgotten', (_, mended) => {
  const old = new Page(1).call(set({ name: 'tea', tag: 'green' }));
  const forgetful = new Page(2, undefined, (item) => ({ title: item.title ?? item.name })).hear(old);
  const page = new Page(3, undefined, mended).hear(forgetful.call(patch({ title: 'rum' })));
  expect(page.shown).toEqual({ title: 'rum', tags: ['green'] });
  expect(page.hear(old.call(patch({ tag: 'black' }))).shown?.tags).toEqual(['black']);
  expect(page.conflicts).toEqual({});
  expect(page.call(add('hot')).shown?.tags).toEqual(['black', 'hot']);
  expect(page.call(unset('tags')).shown).toEqual({ title: 'rum' });
});

test('[COLL-17] a field that a later migrate derives follows the edited field, not the retired one', () => {
  const edited = new Page(2, undefined, rename).hear(new Page(1).call(set({ name: 'tea' })));
  const withSlug: Migrate = (item) => ({ slug: `/${rename(item).title}`, ...rename(item) });
  expect(new Page(3, undefined, withSlug).hear(edited.call(patch({ title: 'rum' }))).shown?.slug).toBe('/rum');
});

test('[COLL-17] an edit that migrate would change again is refused', () => {
  const page = new Page(1, undefined, ({ price }) => ({ price: Number(price) * 100 }));
  expect(() => page.call(set({ price: 1 }))).toThrow('migrate changes this value');
});

test('[COLL-17] reading writes nothing; the snapshot counts the items that it leaves out, and the first is logged', async () => {
  const { a } = await ring(1);
  for (const name of ['tea', 7, 8]) await within(a.bytes.put(`todo/${name}`, jsonBytes({ name, done: false })));
  const [put, warn] = [vi.spyOn(attachmentsOf(a).writes(), 'begin'), vi.spyOn(console, 'warn').mockReturnValue()];
  const migrate = ({ name, ...rest }: { name?: string }) => rename({ name: name?.trim(), ...rest });
  const todos = await todosOf(a, { schema: second, migrate });
  expect([todos.get('tea'), todos.snapshot().leftOut, put.mock.calls]).toEqual([tea, 2, []]);
  expect(warn.mock.calls.map(([, error]) => `${error}`)).toEqual([expect.stringContaining('migrate threw')]);
  warn.mockRestore();
});

test('[COLL-18] pages below minVersion, by default the newest version, say so and refuse edits, until the declaration is deleted', async () => {
  const { a, b } = await ring(2);
  const onError = vi.fn();
  const old = await todosOf(a, { onError });
  const newer = await todosOf(b, { version: 2 });
  await within(newer.set('1', tea));
  await until(() => old.snapshot().outdated && old.get('1') !== undefined);
  expect(onError.mock.calls).toEqual([[expect.any(OutdatedError), undefined]]);
  await expect(old.delete('1')).rejects.toThrow(OutdatedError);
  await expect(old.undo()).rejects.toThrow('reload the page');
  expect(newer.snapshot()).toMatchObject({ items: new Map([['1', tea]]), leftOut: 0, outdated: false });
  await expect(openCollection(a, 'todo/', { minVersion: 2 })).rejects.toThrow('would make this page outdated');
  await within(b.delete('todo/$tabring.minVersion'));
  await until(() => !old.snapshot().outdated);
});

test('[COLL-18] a default minVersion is declared with the first edit, and a given one at the opening', async () => {
  const { a, b } = await ring(2);
  const old = await todosOf(a, { onError: vi.fn() });
  await within(old.set('1', tea));
  const put = vi.spyOn(attachmentsOf(b).writes(), 'begin');
  const newer = await todosOf(b, { version: 2 });
  await until(() => newer.snapshot().status === 'live');
  await expect(within(newer.patch('missing', { done: true }))).rejects.toThrow('missing');
  await within(newer.set('1', tea));
  const declarations = () => put.mock.calls.filter(([key]) => key === 'todo/$tabring.minVersion').length;
  expect(declarations()).toBe(0);
  await within(Promise.all([newer.delete('1'), newer.set('2', tea), newer.close()]));
  expect(declarations()).toBe(1);
  await until(() => old.snapshot().outdated);

  const reader = await todosOf(a, { version: 2, onError: vi.fn() });
  await todosOf(b, { version: 3, minVersion: 3 });
  await until(() => reader.snapshot().outdated);
});

describe('after both versions have edited renamed fields', () => {
  const migrate: Migrate = ({ votes, tag, ...rest }) => ({ likes: votes, tags: tag ? [tag] : [], ...rest });

  async function openVersions() {
    const { a, b } = await ring(2);
    const old = await within(openCollection<Record<string, unknown>>(a, 'todo/'));
    await within(old.set('tea', { votes: 1, tag: 'old' }));
    const options = { migrate: (item: Record<string, unknown>) => Object(migrate(item)) };
    const reopened = async () => (await todosOf(b, options)).get('tea');
    return { old, newer: await todosOf(b, options), reopened };
  }

  test.each([true, false])('[COLL-17] an undo brings back both edits; delete awaited: %s', async (awaits) => {
    const { old, newer, reopened } = await openVersions();
    await within(Promise.all([newer.increment('tea', 'likes', 10), newer.add('tea', 'tags', 'green')]));
    await within(Promise.all([old.increment('tea', 'votes', 100), old.patch('tea', { tag: 'black' })]));
    await until(() => newer.get('tea')?.likes === 111);
    const deleted = newer.delete('tea');
    if (awaits) await within(deleted);
    const undone = newer.undo();
    const both = { likes: 111, tags: ['black', 'green'] };
    expect(newer.get('tea')).toEqual(both);
    await within(undone);
    expect([newer.get('tea'), await reopened()]).toEqual([both, both]);
  });
});

describe('[COLL-14] [COLL-17] a new page seeds an item that it has not loaded yet', () => {
  const defaults = { title: 'untitled', done: false, likes: 0 };

  test.each([
    ['set', [set({ name: 'tea', done: false })]],
    ['seeded and edited', [seed({ name: 'untitled', done: false }), patch({ name: 'tea' })]],
  ])('an edit behind the seed keeps the renamed field of an item that was %s', (_, edits) => {
    for (const last of [patch({ done: true }), patch({ title: 'untitled' }), increment('likes')]) {
      const old = new Page(1, first).call(...edits);
      const page = new Page(2, second, rename).call(seed(defaults), increment('likes'));
      meet(old, page);
      expect([page.shown, page.conflicts]).toEqual([{ ...tea, likes: 1 }, {}]);
      const edited = editedFields(id, page.shown, last);
      expect([page.call(last).shown, page.conflicts]).toEqual([edited, {}]);
    }
  });

  test('the seed of an old page keeps its renamed field', () => {
    const page = new Page(2, second, rename).call(seed(defaults));
    meet(new Page(1, first).call(seed({ name: 'tea', done: false })), page);
    expect([page.shown, page.conflicts]).toEqual([tea, {}]);
    expect(page.call(set({ ...page.shown, done: true })).shown).toEqual({ ...tea, done: true });
  });

  test('an edit of the renamed field conflicts with the old value', () => {
    const page = new Page(2, second, rename).call(seed(defaults), patch({ title: 'rum' }));
    meet(new Page(1, first).call(set({ name: 'tea', done: false })), page);
    expect([page.shown?.title, page.conflicts]).toEqual(['rum', { title: ['tea'] }]);
  });
});

test('[COLL-14] [COLL-17] a seeded field keeps its value if migrate moves it, and gives its name to another', () => {
  const shift = (item: Record<string, unknown>) =>
    'label' in item ? { handle: item.name, name: item.label, done: item.done } : item;
  const page = new Page(2, undefined, shift);
  meet(new Page(1).call(seed({ name: 'ada', label: 'Ada L.', done: false })), page);
  expect(page.shown).toEqual({ handle: 'ada', name: 'Ada L.', done: false });
  expect(page.call(patch({ name: 'Ada K.' })).shown).toEqual({ handle: 'ada', name: 'Ada K.', done: false });
});

test('[COLL-17] a third version reads the changes of both earlier ones, and its write drops both old fields', () => {
  const toLikes = ({ votes, ...rest }: Record<string, unknown>) => ({ likes: votes, ...rest });
  const two = new Page(2, undefined, toLikes).hear(new Page(1).call(set({ votes: 10 }))).call(increment('likes'));
  const three = new Page(3, undefined, (item) => {
    const { likes, ...rest } = toLikes(item);
    return { hearts: likes, ...rest };
  }).hear(two);
  expect(three.call(increment('hearts')).shown).toEqual({ hearts: 12 });
  expect([three.call(patch({ hearts: 0 })).conflicts, new Page(4).hear(three).item]).toEqual([{}, { hearts: 0 }]);
});

test('[COLL-17] a write of one field keeps another that comes from the same old one', () => {
  const split: Migrate = ({ name, ...rest }) => ({
    first: `${name}`.split(' ')[0],
    last: `${name}`.split(' ')[1],
    ...rest,
  });
  const old = new Page(1).call(set({ name: 'Ann Lee' }));
  const [one, two] = [new Page(2, undefined, split).hear(old), new Page(3, undefined, split).hear(old)];
  expect(one.call(patch({ first: 'Eve' })).shown).toEqual({ first: 'Eve', last: 'Lee' });
  meet(one, two.call(patch({ last: 'Kim' })));
  expect([one.shown, one.conflicts]).toEqual([{ first: 'Eve', last: 'Kim' }, {}]);
});

test.each([
  [{ price: 3 }, patch({ price: 450 }), 450],
  [{ price: 3 }, increment('price', 5), 305],
  [{ price: 0 }, patch({ price: 450 }), 450],
  [{ price: 3 }, patch({ done: true }), 300],
])('[COLL-17] a migrate that tests for a marker converts %j once, also after %j', (item, edit, price) => {
  const toCents: Migrate = (each) => (each.v ? each : { ...each, price: Number(each.price) * 100, v: 2 });
  const page = new Page(2, undefined, toCents).hear(new Page(1).call(set(item))).call(edit);
  expect([page.shown?.price, page.reload().item?.price, page.conflicts]).toEqual([price, price, {}]);
});

test('[COLL-17] [COLL-30] removed elements of a renamed array do not return', () => {
  const ids = [...Array(50).keys()];
  const page = new Page(2, undefined, ({ labels, ...rest }) => ({ tags: labels, ...rest })).hear(
    new Page(1).call(set({ labels: ids })),
  );
  expect(page.call(add('x'), ...ids.slice(1).map(remove)).reload().item).toEqual({ tags: [0, 'x'] });
});

test('[COLL-17] the undo of a removal from a renamed array makes no conflict with the old field', () => {
  const old = new Page(1).call(set({ labels: ['a', 'b'] }));
  const page = new Page(2, undefined, ({ labels, ...rest }) => ({ tags: labels, ...rest })).hear(old);
  page.call(remove('a')).undo();
  expect([page.call(remove('b')).shown, page.conflicts]).toEqual([{ tags: ['a'] }, {}]);
});
