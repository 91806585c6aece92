import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { StorageError } from '../../api/errors.ts';
import { ring, within } from '../../store/store.fixture.ts';
import { tea, todosOf } from '../collection.fixture.ts';
import { failWith, spyOnPuts } from '../puts.fixture.ts';
import { needsItem } from './edit.ts';
import { add, deletion, increment, meet, patch, remove, set, tabsWith, unset } from './model.fixture.ts';

const runs = { seed: 16, numRuns: 60 };
const start = { title: 0, note: 0, likes: 10, tags: [0, 1] };
const name = fc.constantFrom('title', 'note');
const change = fc.oneof(
  fc.tuple(name, fc.nat(3)).map(([field, value]) => patch({ [field]: value })),
  name.map(unset),
  fc.nat(5).map((by) => increment('likes', by)),
  fc.nat(3).map(add),
  fc.nat(3).map(remove),
);

test('undo goes back through all states of an item, and redo goes forth through them', async () => {
  const anyEdit = fc.oneof(change, fc.constantFrom(deletion, set({ likes: 3 }), patch({ likes: 7, tags: [2] })));
  const law = fc.property(fc.array(anyEdit), (edits) => {
    const [, tab] = tabsWith(start);
    const states = [tab.item];
    for (const edit of edits) if (tab.item || !needsItem(edit)) states.push(tab.edit(edit).item);
    const undone = states
      .slice(0, -1)
      .toReversed()
      .map((state) => {
        const changes = tab.undo();
        expect(tab.item).toEqual(state);
        return changes;
      });
    for (const state of states.slice(1)) {
      tab.undo(undone.pop());
      expect(tab.item).toEqual(state);
    }
  });
  await fc.assert(law, runs);
});

test('undo leaves the edits of another tab alone, whether or not the tabs have heard of each other', async () => {
  const law = fc.property(fc.array(change), name, fc.boolean(), fc.boolean(), (edits, field, isLater, isHeard) => {
    const [other, tab] = tabsWith(start);
    tab.now += 1000;
    for (const edit of edits) tab.edit(edit);
    if (isLater) other.hear(tab);
    other.edit(patch({ [field]: 'theirs' }), increment('likes', 100), add(3));
    if (isHeard) tab.hear(other);
    tab.undo(tab.changes.splice(0));
    meet(tab, other);
    const item = { ...tab.item, tags: [tab.item?.tags].flat().sort() };
    expect(item).toEqual({ ...start, [field]: 'theirs', likes: 110, tags: [0, 1, 3] });
    // An undo that has lost is a conflict, like any edit.
    expect([{}, { [field]: [0] }]).toContainEqual(tab.conflicts);
  });
  await fc.assert(law, runs);
});

test('after an undone delete, concurrent edits merge as if there had been no delete', async () => {
  const law = fc.property(fc.array(change), (edits) => {
    const [other, tab] = tabsWith(start);
    tab.edit(deletion).undo();
    for (const edit of edits) other.edit(edit);
    expect([tab.hear(other).item, tab.conflicts]).toEqual([other.item, {}]);
  });
  await fc.assert(law, runs);
});

test('an undone delete keeps the likes, and a concurrent edit', () => {
  const [a, b] = tabsWith({ ...tea });
  meet(a.edit(increment('likes', 10)), b);
  a.now += 1000;
  a.edit(deletion).undo();
  meet(a, b.edit(patch({ title: 'rum' }), increment('likes')));
  expect([a.item, a.conflicts]).toEqual([{ ...tea, title: 'rum', likes: 11 }, {}]);
});

test('undo keeps an item and a number that another tab has written since, and revives no item that it has deleted', () => {
  const [a, b] = tabsWith({ ...tea });
  a.hear(b.hear(a.edit(increment('likes'))).edit(patch({ likes: 0 })));
  expect([a.undo(), a.undo(), a.item]).toEqual([[], [], tea]);
  a.hear(b.hear(a.edit(patch({ done: true }))).edit(deletion));
  expect([a.undo(), a.item]).toEqual([[], undefined]);
});

test('edits in a row are one step, and a new edit ends redo', async () => {
  const { set, delete: drop, undo, redo, snapshot } = await todosOf((await ring(1)).a);
  expect(await undo()).toBe(false);
  for (const id of ['1', '2']) await within(set(id, tea));
  await within(Promise.all([drop('1'), drop('2')]));
  const sizes = [];
  for (const travel of [undo, undo, undo, redo]) {
    const done = travel();
    sizes.push(snapshot().items.size);
    expect(await within(done)).toBe(true);
  }
  expect([sizes, snapshot().canRedo]).toEqual([[2, 1, 0, 1], true]);
  await within(set('3', tea));
  expect(snapshot()).toMatchObject({ canUndo: true, canRedo: false });
});

test('a failed edit is no step, and a failed undo can be tried again', async () => {
  const { a } = await ring(1);
  const todos = await todosOf(a);
  await within(todos.seed('1', tea));
  await within(todos.increment('1', 'likes'));
  const error = new StorageError('full');
  spyOnPuts(a).mockImplementationOnce(failWith(error)).mockImplementationOnce(failWith(error));
  await expect(within(todos.increment('1', 'likes', 5))).rejects.toBe(error);
  await expect(within(todos.undo())).rejects.toBe(error);
  await within(todos.undo());
  expect([todos.get('1'), todos.snapshot().canUndo]).toEqual([tea, false]);
});

test('the edits of a gesture are one step, however many awaits lie between them', async () => {
  const todos = await todosOf((await ring(1)).a);
  await within(todos.set('1', tea));
  const end = todos.beginStep();
  for (let likes = 1; likes <= 20; likes++) await within(todos.patch('1', { likes }));
  const endNext = todos.beginStep();
  await within(todos.patch('1', { title: 'rum' }));
  end();
  await within(todos.set('2', tea));
  endNext();
  await within(todos.patch('1', { done: true }));
  const states = [];
  for (const travel of [todos.undo, todos.undo, todos.undo, todos.redo]) {
    await within(travel());
    states.push([...todos.snapshot().items.values()]);
  }
  const dragged = { ...tea, likes: 20 };
  expect(states).toEqual([[{ ...dragged, title: 'rum' }, tea], [dragged], [tea], [dragged]]);
});
