import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { openCollection } from '../../../src/index.ts';
import { attachmentsOf } from '../../../src/store/internals.ts';
import { heal, isolate, nobody, ring, until, within } from '../../../src/store/store.fixture.ts';
import { Draft } from './draft.ts';
import { rangeOfField } from './field-range.ts';

const schema = v.object({ title: v.string(), note: v.optional(v.string()), tags: v.array(v.unknown()) });

/** Both devices have these tags, and cannot reach each other. */
async function apart(isSet: boolean, tags: unknown[] = ['a', 'b']) {
  const { opened } = await ring(2);
  const [store = nobody(), far = nobody()] = opened;
  const here = await within(openCollection(store, 'card/', { schema }));
  const there = await within(openCollection(far, 'card/', { schema }));
  await within(here.set('1', { title: 'tea', note: 'hot', tags }));
  if (isSet) await within(here.add('1', 'tags', 'b'));
  await vi.advanceTimersByTimeAsync(1000);
  isolate(opened, store);
  const [open = nobody()] = attachmentsOf(store).collections();
  const draft = new Draft(open, '1');
  const save = (change: object) => within(draft.save(JSON.stringify({ ...draft.before, ...change })));
  const mergedTags = async () => {
    await within(there.patch('1', { title: 'met' }));
    heal(opened);
    await until(() => here.get('1')?.title === 'met');
    return here.get('1')?.tags.toSorted().join('');
  };
  return { here, there, save, mergedTags };
}

test.each([
  [true, { tags: ['a', 'b', 'c'] }, 'bcz'],
  [true, { tags: ['c', 'a'] }, 'cz'],
  [true, { tags: ['b', 'a'] }, 'bz'],
  [true, { tags: ['a', 'b', 'c'], note: undefined }, 'bcz'],
  [false, { tags: ['c', 'a', 'b'] }, 'bcz'],
  [false, { tags: ['a'] }, 'z'],
  [false, { tags: ['a', 'c'] }, 'cz'],
  [false, { tags: ['c', 'a'] }, 'cz'],
  [false, { tags: ['b', 'c', 'a'] }, 'bcz'],
])('an edit of an array keeps concurrent changes of other elements (set: %s, %j)', async (isSet, change, tags) => {
  const { here, there, save, mergedTags } = await apart(isSet);
  await within(Promise.all([there.remove('1', 'tags', 'a'), there.add('1', 'tags', 'z')]));
  await save(change);
  expect(here.get('1')?.tags).toEqual(change.tags);
  expect(await mergedTags()).toBe(tags);
});

test.each([true, false])('the undo of an edit keeps a concurrent removal (set: %s)', async (isSet) => {
  const { here, there, save, mergedTags } = await apart(isSet);
  await within(there.remove('1', 'tags', 'a'));
  await save({ tags: ['a', 'c'] });
  await within(here.undo());
  expect(await mergedTags()).toBe('b');
});

test.each([[['b', 'a']], [['a', 'a', 'b']]])('a plain array that becomes %j stays one value', async (tags) => {
  const { here, there, save, mergedTags } = await apart(false);
  await save({ tags });
  await vi.advanceTimersByTimeAsync(1000);
  await within(there.patch('1', { tags: ['x', 'y'] }));
  expect(await mergedTags()).toBe('xy');
  expect(here.conflicts('1')).toEqual({ tags: [tags] });
});

test.each([[[1, 3]], [[1, 2, 3, 4]], [[1]]])('numbers that become %j stay one value', async (tags) => {
  const { here, there, save, mergedTags } = await apart(false, [1, 2]);
  await save({ tags });
  await vi.advanceTimersByTimeAsync(1000);
  await within(there.patch('1', { tags: [7, 7] }));
  expect(await mergedTags()).toBe('77');
  expect(here.conflicts('1')).toEqual({ tags: [tags] });
});

test('an added file reference keeps the concurrent removal of another', async () => {
  const { here, there, save, mergedTags } = await apart(false, [{ id: 'a' }]);
  await within(there.remove('1', 'tags', { id: 'a' }));
  await save({ tags: [{ id: 'a' }, { id: 'b' }] });
  await mergedTags();
  expect(here.get('1')?.tags).toEqual([{ id: 'b' }]);
});

test.each([
  ['a valid item', { title: 'tea', tags: ['a', 'b'] }, 'tags'],
  ['a migrated item', { title: 'tea', labels: ['a', 'b'] }, 'labels'],
  ['an invalid item', { title: 5, tags: ['a', 'b'] }, 'tags'],
])('an edit of %s is stored as typed', async (_, fields, field) => {
  const [store = nobody()] = (await ring(1)).opened;
  const migrate = ({ labels, ...rest }: Record<string, unknown>) => (labels ? { ...rest, tags: labels } : rest);
  const cards = await within(openCollection(store, 'card/', { schema, migrate, onError() {} }));
  const [open = nobody()] = attachmentsOf(store).collections();
  const old = await within(openCollection<Record<string, unknown[]>>(store, 'card/'));
  for (const isSet of [false, true])
    for (const note of ['hot', undefined])
      for (const letters of ['ac', 'ca', 'bca', 'ba', 'cc', '']) {
        const id = `${isSet}-${note}-${letters}`;
        await within(old.set(id, Object({ ...fields, note: 'hot' })));
        if (isSet) await within(old.add(id, field, 'b'));
        await vi.advanceTimersByTimeAsync(1000);
        const typed = { title: 'tea', note, tags: [...letters] };
        expect(await within(new Draft(open, id).save(JSON.stringify(typed)))).toBe('');
        await vi.advanceTimersByTimeAsync(1000);
        expect(cards.get(id), id).toEqual(typed);
      }
});

test('a save names the fields that are not stored as typed', async () => {
  const [store = nobody()] = (await ring(1)).opened;
  await within(openCollection(store, 'card/', { schema: v.object({ size: v.number() }) }));
  const [open = nobody()] = attachmentsOf(store).collections();
  await within((await within(openCollection(store, 'card/'))).set('1', { size: 2, hidden: true }));
  await until(() => open.input('1') !== undefined);
  expect(await within(new Draft(open, '1').save('{"size": 3}'))).toBe('hidden is now true');
});

test('a field is found at the top level of the JSON, not in other values', () => {
  const json = String.raw`{"a": {"due": [1]}, "b": "\"due\": {", "due" : -1.5 }`;
  const found = ['a', 'due', 'none']
    .map((name) => rangeOfField(json, name))
    .map((range) => range && json.slice(...range));
  expect(found).toEqual(['{"due": [1]}', '-1.5', undefined]);
});
