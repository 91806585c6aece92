/** Which values stay as conflicts when users go on editing a field. */
import { expect, test } from 'vitest';
import { heal, isolate, ring, until, within } from '../store/store.fixture.ts';
import { tea, todosOf } from './collection.fixture.ts';
import { meet, patch, tabsWith } from './editing/model.fixture.ts';

test('[COLL-6] a loser is no conflict once a tab that showed it has replaced it', () => {
  const [ann, ben] = tabsWith({ x: 0 });
  ann.edit(patch({ x: 1 }));
  ben.now += 10;
  ben.edit(patch({ x: 2 })).hear(ann);
  ann.edit(patch({ x: 3 }));
  meet(ann, ben.edit(patch({ x: 4 })));
  expect([ann.item, ann.conflicts]).toEqual([{ x: 4 }, { x: [3] }]);
});

test('[COLL-6] an ended conflict does not return with a concurrent write', () => {
  const [ann, ben] = tabsWith({ x: 0 });
  ben.now += 10;
  meet(ann.edit(patch({ x: 1 })), ben.edit(patch({ x: 2 })));
  meet(ann.edit(ann.informed(patch({ x: 3 }))), ben.edit(patch({ x: 3 })));
  expect(ann.conflicts).toEqual({});
});

test.each([true, false])('[COLL-6] an unread conflict stays if a write arrives before the put (%s)', (isOlder) => {
  const [ann, ben, cem] = tabsWith({ x: 0 });
  ben.now += 10;
  cem.hear(ann.edit(patch({ x: 1 }))).hear(ben.edit(patch({ x: 2 })));
  if (isOlder) cem.hear(ben.hear(ann).edit(patch({ x: 3 })));
  cem.now += 1000;
  cem.queue(patch({ x: 5 }));
  cem.hear(ben.edit(patch({ x: 4 }))).edit();
  expect([cem.item, cem.conflicts]).toEqual([{ x: 5 }, { x: [4, 1] }]);
});

test.each(['gesture', 'base', 'neither'])('[COLL-6] an edit ends the own value that it continues: %s', async (way) => {
  const { opened, a, b } = await ring(2);
  const [ann, ben] = [await todosOf(a), await todosOf(b)];
  await within(ann.set('1', tea));
  await until(() => ben.get('1') !== undefined);
  isolate(opened, b);
  if (way === 'gesture') ann.beginStep();
  await within(ann.patch('1', { likes: 1 }));
  const written = Date.now();
  await until(() => Date.now() > written + 5);
  await within(ben.patch('1', { likes: 2 }));
  heal(opened);
  await until(() => ann.get('1')?.likes === 2);
  await within(ann.set('1', { ...tea, likes: 3 }, way === 'base' ? { base: { ...tea, likes: 1 } } : {}));
  expect(ann.conflicts('1')).toEqual({ gesture: {}, base: { likes: [2] }, neither: { likes: [1] } }[way]);
});

test('[COLL-49] a form that saves again from the same base appends once, and has no conflict with itself', async () => {
  const todos = await todosOf((await ring(1)).a);
  const base = { ...tea, tags: [] };
  await within(todos.set('1', base));
  for (const title of ['gin', 'gin', 'rum']) await within(todos.set('1', { ...base, title, tags: ['cola'] }, { base }));
  expect([todos.get('1'), todos.conflicts('1')]).toEqual([{ ...tea, title: 'rum', tags: ['cola'] }, {}]);
  await within(todos.set('1', { ...base, tags: ['ice'] }, { base }));
  expect(todos.get('1')).toEqual({ ...tea, title: 'rum', tags: ['cola', 'ice'] });
  await within(todos.undo());
  await within(todos.set('1', { ...base, tags: ['ice'] }, { base }));
  expect(todos.get('1')?.tags).toEqual(['cola', 'ice']);
});
