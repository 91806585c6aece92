/** Collections on real stores in memory. model.test.ts has the rules of merging. */
import { expect, test, vi } from 'vitest';
import { ClosedError, KeyError, StorageError, UnknownOutcomeError, UnreachableError } from '../api/errors.ts';
import { nextTask } from '../async/next-task.ts';
import { limits } from '../core/limits.ts';
import { pauseLimits } from '../store/requests/pauses.ts';
import { WriteOrder } from '../store/requests/write-order.ts';
import { heal, isolate, open, ring, until, within } from '../store/store.fixture.ts';
import { isLive, type Todo, tea, todosOf } from './collection.fixture.ts';
import { MissingItemError } from './errors.ts';
import { readItem } from './item/item-format.ts';
import { openCollection } from './open-collection.ts';
import { failWith, spyOnPuts } from './puts.fixture.ts';

/** A watch that finds the disk empty, and never hears from other nodes. */
async function* silent() {
  yield { changes: new Map(), status: 'loading' as const };
  await new Promise(() => undefined);
}

test('all tabs list the same items in the order of their ids, and `get` reads them', async () => {
  const { a, b, c } = await ring(3);
  const [one, two] = [await todosOf(a), await todosOf(b)];
  const ids = ['b', '', '__proto__', 'a/b', '10', '9', 'ü '];
  await within(Promise.all(ids.map((id, at) => (at % 2 ? one : two).set(id, { ...tea, title: id }))));
  await within(two.delete('b'));
  const late = await todosOf(c);
  const expected = ids.slice(1).sort();
  for (const todos of [one, two, late]) await until(() => `${[...todos.snapshot().items.keys()]}` === `${expected}`);
  expect(late.snapshot()).toMatchObject({ status: 'live', pending: 0 });
  expect((await within(c.get('todo/a/b'))).values).toMatchObject([{ ...tea, title: 'a/b' }]);
});

test('a collection with a shorter prefix has the items of both, if that is meant', async () => {
  const { a } = await ring(1);
  const all = await todosOf(a, { allowOverlap: true });
  const [done, notes] = [await todosOf(a, {}, 'todo/done/'), await todosOf(a, {}, 'note/')];
  await within(done.set('1', tea));
  await within(Promise.all([all.increment('done/1', 'likes'), done.increment('1', 'likes')]));
  await until(() => all.get('done/1')?.likes === 2 && done.get('1')?.likes === 2);
  expect(notes.snapshot().items.size).toBe(0);
});

test.each(['task', 'list/7', 'cafe\u0301', '任务'])('the prefix %j opens only on purpose', async (prefix) => {
  const { a } = await ring(1);
  await within(a.bytes.put(`${prefix}1`, new TextEncoder().encode(JSON.stringify(tea))));
  await expect(todosOf(a, {}, prefix)).rejects.toThrow(/ends in a letter or digit.*allowOverlap/);
  const stored = await todosOf(a, { allowOverlap: true }, prefix);
  await until(() => stored.get('1')?.title === tea.title);
});

test.each([
  ['list/', 'list/a/task/'],
  ['list/a/task/', 'list/'],
  ['list/', ''],
])('beside %j, the prefix %j is refused, but only while that is open', async (first, second) => {
  const { a } = await ring(1);
  const opening = todosOf(a, {}, first);
  await expect(todosOf(a, {}, second)).rejects.toThrow(/overlap.*allowOverlap/);
  const open = await opening;
  const edit = open.set('1', tea);
  void open.close();
  await todosOf(a, {}, second);
  await within(edit);
});

test('[COLL-22] after an id from the future, the ids of all tabs sort in the order in which they were made', async () => {
  const { a } = await ring(1);
  const future = `${(Date.now() + 1e10).toString(36).padStart(9, '0')}zzzzzzzzzzzz`;
  const [one, two] = [await todosOf(a), await todosOf(a)];
  await within(one.set(future, tea));
  await until(() => two.get(future) !== undefined);
  const ids = [future, one.newId(), one.newId(), two.newId(), one.newId()];
  expect(ids.toSorted()).toEqual(ids);
});

test('new ids are unique, and sort in the order in which they were made', async () => {
  const { newId } = await todosOf((await ring(1)).a);
  const ids = Array.from({ length: 100 }, newId);
  expect([...new Set(ids)].sort()).toEqual(ids);
});

test('[COLL-5] [COLL-6] [COLL-7] edits on both sides of a cut merge, and the next edit leaves one sibling', async () => {
  const { opened, a, b } = await ring(3);
  const [one, two] = [await todosOf(a), await todosOf(b)];
  await within(one.set('1', { ...tea, tags: [] }));
  await until(() => two.get('1') !== undefined);
  isolate(opened, a);
  await within(Promise.all([one.patch('1', { title: 'rum', done: true }), one.increment('1', 'likes', 2)]));
  await until(() => one.snapshot().status === 'offline');
  await within(Promise.all([two.patch('1', { title: 'gin' }), two.increment('1', 'likes'), two.unset('1', 'tags')]));
  expect(two.conflicts('1')).toEqual({});
  heal(opened);
  await until(() => one.get('1')?.likes === 3 && two.get('1')?.likes === 3);
  for (const todos of [one, two])
    expect([todos.get('1'), todos.conflicts('1')]).toEqual([
      { title: 'gin', done: true, likes: 3 },
      { title: ['rum'] },
    ]);

  await until(() => isLive(one));
  const { items } = one.snapshot();
  const snapshots = vi.fn();
  one.subscribe(snapshots);
  await within(two.patch('1', { title: 'gin' }));
  await until(() => one.conflicts('1').title === undefined);
  expect([snapshots.mock.calls.length > 1, one.snapshot().items === items]).toEqual([true, true]);
  expect((await within(b.get('todo/1'))).values).toHaveLength(1);
});

test('an edit reaches listeners before it returns, and other items keep their objects', async () => {
  const { a } = await ring(3);
  const { set, patch, snapshot, subscribe, get } = await todosOf(a);
  await within(Promise.all([set('1', tea), set('2', tea)]));
  const before = snapshot();
  const heard: string[] = [];
  const stop = subscribe(({ items, pending }) => heard.push(`${items.get('1')?.title} ${pending}`));
  const patching = patch('1', { title: 'rum' });
  expect(heard).toEqual(['tea 0', 'rum 1']);
  const shown = snapshot().items;
  expect(await within(patching)).toMatchObject({ quorum: 'met' });
  const settled = snapshot();
  await vi.advanceTimersByTimeAsync(5000);
  expect([heard, snapshot().items === shown]).toEqual([['tea 0', 'rum 1', 'rum 0'], true]);
  expect(snapshot()).toBe(settled);
  expect([before.items.get('1'), get('2') === before.items.get('2')]).toEqual([tea, true]);
  stop();
  await within(patch('1', { title: 'gin' }));
  expect(heard).toHaveLength(3);
});

test('rapid edits keep every letter, and make far fewer puts than letters', async () => {
  const { a, b } = await ring(3);
  const [todos, other] = [await todosOf(a), await todosOf(b)];
  await within(todos.set('1', { ...tea, title: '' }));
  const put = spyOnPuts(a);
  const titles: (string | undefined)[] = [];
  todos.subscribe(({ items }) => titles.push(items.get('1')?.title));
  const text = 'the quick brown fox jumps over the lazy dog';
  const edits = [];
  for (const letter of text) {
    edits.push(todos.patch('1', { title: todos.get('1')?.title + letter }));
    await vi.advanceTimersByTimeAsync(pauseLimits.minMs / 5);
    // Each keystroke is a task of its own.
    await nextTask();
  }
  await within(Promise.all(edits));
  await until(() => other.get('1')?.title === text);
  expect(titles).toEqual(titles.toSorted());
  expect(put.mock.calls.length).toBeLessThan(text.length / 2);
});

test('an edit that has awaited a receipt is put without a pause', async () => {
  const todos = await todosOf((await ring(1)).a);
  const ready = vi.spyOn(WriteOrder.prototype, 'take');
  const edits = async (): Promise<void> => {
    await todos.set('1', tea);
    for (let count = 0; count < 20; count++) await todos.increment('1', 'likes');
  };
  await within(edits());
  const wakeTimes = new Set(ready.mock.results.map(({ value }) => value));
  ready.mockRestore();
  expect([...wakeTimes]).toEqual([Number.POSITIVE_INFINITY]);
  expect(todos.get('1')?.likes).toBe(20);
});

test('a loop of edits makes few snapshots, and listeners get the last one in the same task', async () => {
  const todos = await todosOf((await ring(1)).a);
  const sizes: number[] = [];
  todos.subscribe(({ items }) => sizes.push(items.size));
  const edits = Array.from({ length: 200 }, (_, at) => todos.set(`${at}`, tea));
  await Promise.resolve();
  expect([sizes.length < 20, sizes.at(-1)]).toEqual([true, 200]);
  await within(Promise.all(edits));
});

test('a failed edit is taken back, rejects, and is reported although its promise is ignored', async () => {
  const { a } = await ring(1);
  const onError = vi.fn();
  const todos = await todosOf(a, { onError });
  await within(todos.set('1', tea));
  const error = new StorageError('full');
  spyOnPuts(a).mockImplementationOnce(failWith(error)).mockImplementationOnce(failWith(error));
  void todos.patch('1', { done: true });
  await until(() => onError.mock.calls.length > 0);
  await expect(within(todos.set('2', tea))).rejects.toBe(error);
  expect(onError.mock.calls).toEqual([
    [error, '1'],
    [error, '2'],
  ]);
  expect(todos.snapshot()).toMatchObject({ items: new Map([['1', tea]]), status: 'live', pending: 0 });
});

test('[COLL-7] an increment whose receipt is lost counts once', async () => {
  const { a } = await ring(1);
  const todos = await todosOf(a);
  await within(todos.set('1', tea));
  spyOnPuts(a).mockImplementationOnce((put) => [{ ...put, stored: () => put.failed(new UnknownOutcomeError('lost')) }]);
  const likes = new Set<number | undefined>();
  todos.subscribe(({ items }) => likes.add(items.get('1')?.likes));
  await within(todos.increment('1', 'likes'));
  expect([...likes]).toEqual([0, 1]);
});

test('[COLL-8] edits before the items have loaded apply to the stored items', async () => {
  const { a, b } = await ring(3);
  const first = await todosOf(a);
  await within(Promise.all(['1', '2', '3'].map((id) => first.set(id, { ...tea, tags: [] }))));
  await within(first.increment('2', 'likes', 5));
  const { watchPrefix } = b.bytes;
  vi.spyOn(b.bytes, 'watchPrefix').mockImplementationOnce(async function* (...request) {
    yield { changes: new Map(), status: 'loading' };
    await new Promise((resolve) => setTimeout(resolve, 10_000));
    yield* watchPrefix(...request);
  });
  const todos = await within(openCollection<Todo>(b, 'todo/'));
  const edits = [
    todos.patch('1', { done: true }),
    todos.increment('1', 'likes'),
    todos.set('2', tea),
    todos.delete('3'),
  ];
  expect([todos.snapshot().pending, todos.get('2')]).toEqual([4, tea]);
  await within(Promise.all(edits));
  await expect(within(todos.patch('3', { done: true }))).rejects.toThrow(MissingItemError);
  await until(() => first.snapshot().items.size === 2 && first.get('1')?.likes === 1);
  expect(first.conflicts('1')).toEqual({ done: [false] });
  expect([...first.snapshot().items.values()]).toEqual([
    { ...tea, tags: [], done: true, likes: 1 },
    { ...tea, tags: [], likes: 5 },
  ]);
});

test('items that a tab edits while it loads go when they are deleted', async () => {
  const { a, b } = await ring(3);
  const other = await todosOf(a);
  await within(other.set('old', tea));
  const todos = await within(openCollection<Todo>(b, 'todo/'));
  await within(Promise.all([todos.increment('old', 'likes'), todos.set('new', tea)]));
  await until(() => other.get('new') !== undefined && other.get('old')?.likes === 1);
  await within(Promise.all([other.delete('old'), other.delete('new')]));
  await until(() => isLive(todos) && todos.snapshot().items.size === 0);
});

test('[COLL-8] a visitor deletes offline what it has seen, and nothing else', async () => {
  const { hub, opened, a } = await ring(3);
  const visitor = await open(hub, undefined, { join: 'visit' });
  const [todos, other] = [await todosOf(visitor), await todosOf(a)];
  await within(other.set('seen', tea));
  await until(() => todos.get('seen') !== undefined);
  isolate([...opened, visitor], visitor);
  await within(other.set('unseen', tea));
  await until(() => !isLive(todos));
  expect(await within(todos.delete('seen'))).toMatchObject({ quorum: 'under' });
  await within(Promise.all([todos.set('brief', tea), todos.delete('brief')]));
  await expect(within(todos.delete('unseen'))).rejects.toThrow(UnreachableError);
  await expect(within(todos.increment('unseen', 'likes'))).rejects.toThrow(MissingItemError);
  heal([...opened, visitor]);
  for (const each of [todos, other]) await until(() => `${[...each.snapshot().items.keys()]}` === 'unseen');
});

test.each(['collection', 'store', 'leave'] as const)('closing sends the edits that wait: %s', async (how) => {
  const { a, b } = await ring(3);
  const [todos, other] = [await todosOf(a), await todosOf(b)];
  await within(todos.set('1', tea));
  const edits = [todos.increment('1', 'likes')];
  await Promise.resolve();
  edits.push(todos.patch('1', { title: 'rum' }), todos.set('2', tea));
  await within(how === 'collection' ? todos.close() : how === 'store' ? a.close() : a.leave());
  await Promise.all(edits);
  await until(() => other.get('1')?.title === 'rum' && other.get('2') !== undefined);
  expect([other.get('1')?.likes, todos.snapshot().status]).toEqual([1, 'offline']);
  await expect(todos.set('3', tea)).rejects.toThrow(ClosedError);
});

test('[COLL-47] a set of an item that has not loaded replaces nothing, and its values are conflicts', async () => {
  const { a, b } = await ring(3);
  const first = await todosOf(a);
  await within(first.set('1', { ...tea, tags: [] }));
  await vi.advanceTimersByTimeAsync(10);
  vi.spyOn(b.bytes, 'watchPrefix').mockImplementation(silent);
  const script = async (): Promise<void> => {
    await using todos = await openCollection<Todo>(b, 'todo/');
    void todos.set('1', { ...tea, title: 'rum' });
  };
  await within(script());
  await until(() => first.snapshot().conflicted.length > 0);
  expect([first.get('1'), first.conflicts('1')]).toEqual([{ ...tea, tags: [] }, { title: ['rum'] }]);
});

test('one collection too many is refused, and opens when another has closed', async () => {
  const { a } = await ring(1);
  const [first] = await Promise.all(
    Array.from({ length: limits.prefixWatches }, (_, at) => openCollection(a, `${at}/`)),
  );
  await expect(openCollection(a, 'todo/')).rejects.toThrow('64 collections');
  await first?.close();
  expect(isLive(await todosOf(a))).toBe(true);
});

test('edits reject if their store crashes', async () => {
  const { a } = await ring(3);
  const todos = await todosOf(a);
  const edits = Promise.allSettled([todos.set('1', tea), todos.patch('2', { done: true })]);
  void a.faults.crash();
  expect(await within(edits)).toEqual([0, 1].map(() => ({ status: 'rejected', reason: expect.any(ClosedError) })));
  expect(todos.snapshot()).toMatchObject({ items: new Map(), status: 'offline', pending: 0 });
  await expect(openCollection(a, 'todo/')).rejects.toThrow(ClosedError);
});

test('the collection shares no object with its caller that could change', async () => {
  const todos = await todosOf((await ring(1)).a);
  const given = { ...tea, tags: ['hot'] };
  const setting = todos.set('1', given);
  given.tags.push('cold');
  await within(setting);
  expect(() => todos.get('1')?.tags?.push('iced')).toThrow(TypeError);
  expect(todos.get('1')?.tags).toEqual(['hot']);
});

test('wrong arguments are refused with their cause, and change nothing', async () => {
  const { a } = await ring(1);
  const todos = await todosOf(a);
  await within(todos.set('1', tea));
  const call = (method: keyof typeof todos, ...given: unknown[]) => Reflect.apply(todos[method], todos, given);
  const circle: Record<string, unknown> = {};
  circle.self = circle;
  for (const item of [null, [], 'tea', new Map(), { at: new Date() }, { n: Number.NaN }, { n: 1n }, circle])
    await expect(call('set', '1', item)).rejects.toThrow(TypeError);
  await expect(call('patch', '1', { at: new Date() })).rejects.toThrow('a Date (at "at"): use text, finite numbers');
  await expect(call('patch', '1', { tags: [undefined] })).rejects.toThrow('cannot represent undefined');
  await expect(call('set', '1', tea, { initial: tea })).rejects.toThrow('pass { base: item }');
  for (const by of ['1', Number.NaN, 1e300])
    await expect(call('increment', '1', 'likes', by)).rejects.toThrow('amount');
  await expect(call('increment', '1', 'title')).rejects.toThrow('is not a number');
  for (const id of [1, undefined, '\ud800', 'x'.repeat(1024)])
    await expect(call('set', id, tea)).rejects.toThrow(KeyError);
  expect(todos.snapshot()).toMatchObject({ items: new Map([['1', tea]]), status: 'live', pending: 0 });

  const opening = (...given: unknown[]) => Reflect.apply(openCollection, undefined, given);
  await expect(opening(Promise.resolve(a), 'todo/')).rejects.toThrow('is not a store');
  await expect(opening(a)).rejects.toThrow('prefix must be a string');
  await expect(opening(a, 'todo/', { shema: {} })).rejects.toThrow('did you mean schema');
  await expect(opening(a, 'todo/', { schema: {} })).rejects.toThrow('Standard Schema');
});

test('[COLL-9] the openings of a collection on one storage have one share of a counter', async () => {
  const { a, b } = await ring(2);
  await within((await todosOf(a)).set('one', tea));
  for (const store of [a, b, a, b, a]) await within((await todosOf(store)).increment('one', 'likes'));
  const { values } = await within(a.bytes.get('todo/one'));
  const counter = readItem(values.map((value) => new TextDecoder().decode(value)))?.counters.get('likes');
  expect(counter?.shares.map(({ sum }) => sum)).toEqual([3, 2]);
});

test('a member that is undefined is left out, at any depth', async () => {
  const shapes = await within(openCollection((await ring(1)).a, 'shape/'));
  await within(shapes.set('box', { x: 1, link: undefined, style: { fill: undefined } }));
  await within(shapes.patch('box', { x: undefined, y: 2 }));
  expect(shapes.get('box')).toStrictEqual({ x: 1, style: {}, y: 2 });
});
