import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { openCollection } from '../../../src/index.ts';
import { attachmentsOf } from '../../../src/store/internals.ts';
import { heal, isolate, nobody, ring, until, within } from '../../../src/store/store.fixture.ts';
import { Draft } from './draft.ts';
import { rangeOfField } from './field-range.ts';

const schema = v.object({ title: v.string(), note: v.optional(v.string()), tags: v.array(v.string()) });

/** Both devices have the tags a and b, and cannot reach each other. */
async function apart(isSet: boolean) {
  const { opened } = await ring(2);
  const [store = nobody(), far = nobody()] = opened;
  const here = await within(openCollection(store, 'card/', { schema }));
  const there = await within(openCollection(far, 'card/', { schema }));
  await within(here.set('1', { title: 'tea', note: 'hot', tags: ['a', 'b'] }));
  if (isSet) await within(here.add('1', 'tags', 'b'));
  await vi.advanceTimersByTimeAsync(1000);
  isolate(opened, store);
  const [open = nobody()] = attachmentsOf(store)?.collections() ?? [];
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
])(
  '[INSP-9] an edit of an array keeps concurrent changes of other elements (set: %s, %j)',
  async (isSet, change, tags) => {
    const { here, there, save, mergedTags } = await apart(isSet);
    await within(Promise.all([there.remove('1', 'tags', 'a'), there.add('1', 'tags', 'z')]));
    await save(change);
    expect(here.get('1')?.tags).toEqual(change.tags);
    expect(await mergedTags()).toBe(tags);
  },
);

test('[INSP-9] the undo of an edit of a set keeps a concurrent removal', async () => {
  const { here, there, save, mergedTags } = await apart(true);
  await within(there.remove('1', 'tags', 'a'));
  await save({ tags: ['a', 'c'] });
  await within(here.undo());
  expect(await mergedTags()).toBe('b');
});

test.each([[['a', 'c']], [['b', 'a']], [['a', 'b', 'b']]])(
  '[INSP-9] a plain array that becomes %j stays one value',
  async (tags) => {
    const { here, there, save, mergedTags } = await apart(false);
    await save({ tags });
    await vi.advanceTimersByTimeAsync(1000);
    await within(there.patch('1', { tags: ['x', 'y'] }));
    expect(await mergedTags()).toBe('xy');
    expect(here.conflicts('1')).toEqual({ tags: [tags] });
  },
);

test('a field is found at the top level of the JSON, not in other values', () => {
  const json = String.raw`{"a": {"due": [1]}, "b": "\"due\": {", "due" : -1.5 }`;
  const found = ['a', 'due', 'none']
    .map((name) => rangeOfField(json, name))
    .map((range) => range && json.slice(...range));
  expect(found).toEqual(['{"due": [1]}', '-1.5', undefined]);
});
