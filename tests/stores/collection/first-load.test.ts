/** The opening of a list on a device that has no copy of it. "At once" means that the fake clock stands still. */
import { expect, test, vi } from 'vitest';
import { ClosedError } from '../../../src/api/errors.ts';
import { slowPair } from '../../../src/collection/call-order.fixture.ts';
import { type Todo, tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import { collectionLimits } from '../../../src/collection/limits.ts';
import { openCollection, openLiveCollection } from '../../../src/collection/open-collection.ts';
import { idOf, newDisk, nobody, open, ring, until, within } from '../../../src/store/store.fixture.ts';

/** The other device has 50 items, of which the ring gives a visitor none. Its answers take `ms`. */
async function firstVisit(ms: number) {
  const { store, other, line } = await slowPair(0, 1, { join: 'visit' });
  const theirs = await todosOf(other);
  await within(Promise.all(Array.from({ length: 50 }, (_, id) => theirs.set(`${id}`, tea))));
  line.backMs = ms;
  return store;
}

test('a first visit opens with the items of the room', async () => {
  const store = await firstVisit(100);
  const opened = await within(openCollection(store, 'todo/').then((todos) => todos.snapshot()));
  expect([opened.status, opened.items.size]).toEqual(['live', 50]);
});

test('a first visit on a slow connection opens after `firstLoadMs`, and says that it is loading', async () => {
  const store = await firstVisit(5000);
  const opened = vi.fn();
  void openCollection(store, 'todo/').then((todos) => opened(todos.snapshot().status));
  await vi.advanceTimersByTimeAsync(collectionLimits.firstLoadMs - 1);
  expect(opened).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(50);
  expect(opened).toHaveBeenCalledWith('loading');
});

test('an opening that waits rejects when its store closes', async () => {
  const store = await firstVisit(5000);
  const opening = openCollection(store, 'todo/').catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(100);
  await store.close();
  expect(await opening).toBeInstanceOf(ClosedError);
});

test('the list of a component opens at once, so that its edits do not wait', async () => {
  const todos = await openLiveCollection(await firstVisit(5000), 'todo/', {});
  expect(todos.snapshot().status).toBe('loading');
});

test('a returning device opens at once, also with an empty list', async () => {
  const { hub, a, b, disks } = await ring(2);
  await todosOf(b);
  await within(b.close());
  a.faults.pause(10_000);
  const todos = await openCollection(await open(hub, disks[1] ?? nobody()), 'todo/');
  expect(todos.snapshot().status).toBe('loading');
});

test('a new room, and a device that reaches no other, open at once', async () => {
  const { hub, a } = await ring(1);
  await openCollection(a, 'first/');
  const b = await open(hub, newDisk());
  await until(() => b.view().members.length === 2);
  b.faults.cut([idOf(a)]);
  expect((await openCollection(b, 'second/')).snapshot().status).toBe('loading');
});

test('stores in memory load a list while a fake clock stands still', async () => {
  const { hub, a } = await ring(1);
  await within((await todosOf(a)).set('1', tea));
  const todos = await openCollection<Todo>(await open(hub), 'todo/');
  expect(todos.get('1')).toEqual(tea);
});

test('a store waits `firstLoadMs` in all for a silent peer, however many lists it opens', async () => {
  const store = await firstVisit(5000);
  const opened = vi.fn();
  const openAll = async () => {
    await Promise.all(['a/', 'b/'].map((prefix) => openCollection(store, prefix)));
    for (let list = 0; list < 10; list++) await openCollection(store, `list ${list}/`);
  };
  void openAll().then(opened);
  await vi.advanceTimersByTimeAsync(collectionLimits.firstLoadMs - 1);
  expect(opened).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(50);
  expect(opened).toHaveBeenCalled();
});

test('each list opens with its items while the peer answers, however many came before it', async () => {
  const store = await firstVisit(300);
  for (let list = 0; list < 10; list++) await (await within(openCollection(store, `list ${list}/`))).close();
  expect(await within(openCollection(store, 'todo/').then((todos) => todos.snapshot().items.size))).toBe(50);
});

test.each(['open', 'closed'])('a store waits again once a late list has loaded, which is then %s', async (state) => {
  const { store, other, line } = await slowPair(0, 1, { join: 'visit' });
  await within((await todosOf(other)).set('1', tea));
  line.backMs = 1500;
  const late = await within(openCollection(store, 'late/'));
  expect(late.snapshot().status).toBe('loading');
  line.backMs = 100;
  await until(() => late.snapshot().status === 'live');
  if (state === 'closed') await within(late.close());
  expect(await within(openCollection<Todo>(store, 'todo/').then((todos) => todos.get('1')))).toEqual(tea);
});
