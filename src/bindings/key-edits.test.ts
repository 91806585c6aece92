import { afterEach, expect, test, vi } from 'vitest';
import type { Store } from '../api/api.ts';
import { StorageError, ValueTooLargeError } from '../api/errors.ts';
import { type CartItems, heal, isolate, open, optionsOn, ring, until, within } from '../store/store.fixture.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { delayMessages } from './latency.fixture.ts';
import { WatchedKey } from './watched-key.ts';

// The next task comes by simulated time, as all else here.
vi.mock('../async/next-task.ts', () => ({ nextTask: () => new Promise((resolve) => setTimeout(resolve, 0)) }));

const stops: (() => void)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

/** `shown` has the first value at each change. */
async function following(store: Store<CartItems>) {
  const watched = new WatchedKey(store, 'list');
  const shown: string[] = [];
  stops.push(watched.follow(() => shown.push(`${watched.now().values[0] ?? ''}`)));
  await until(() => watched.now().state === 'ready');
  return { watched, shown };
}

const adding = (item: string) => (siblings: CartItems[]) => [...siblings.flat(), item];

test('fast edits show at once in all components, never go back, and share puts', async () => {
  const hub = new MemoryHub();
  const other = await open(hub);
  const { ports } = optionsOn(hub);
  if (ports?.transport === undefined) throw new Error('the fixture has a transport');
  delayMessages(ports.transport);
  const store = await open(hub, undefined, { ports });
  const [{ watched }, { shown }] = [await following(store), await following(store)];
  const update = vi.spyOn(store, 'update');
  const items = Array.from({ length: 40 }, (_, at) => `${at}`);
  const changes = items.map((item) => vi.fn(adding(item)));
  const receipts = [];
  for (const [at, change] of changes.entries()) {
    receipts.push(watched.update(change));
    expect(watched.now().values).toEqual([items.slice(0, at + 1)]);
    // No write ends at the very moment of a letter: that letter would count as awaited.
    await vi.advanceTimersByTimeAsync(31);
  }
  await within(Promise.all(receipts));
  await vi.advanceTimersByTimeAsync(5000);
  expect(shown).toEqual(['', ...items.map((_, at) => `${items.slice(0, at + 1)}`)]);
  expect((await within(other.get('list'))).values).toEqual([items]);
  expect(update.mock.calls.length).toBeLessThanOrEqual(7);
  for (const change of changes) expect(change).toHaveBeenCalledTimes(1);
});

test('edits that are awaited one by one do not wait', async () => {
  const { a } = await ring(1);
  const { watched } = await following(a);
  const addAll = async () => {
    for (let at = 0; at < 20; at++) await watched.update(adding(`${at}`));
  };
  await within(addAll(), 200);
  expect(watched.now().values[0]).toHaveLength(20);
});

test('an edit is applied again to what another tab has written meanwhile, also if it changes its siblings', async () => {
  const { a, b } = await ring(2);
  const { watched } = await following(a);
  await within(watched.update(adding('tea')));
  const pushed = watched.update(([list = []]) => {
    list.push('rum');
    return list;
  });
  expect(watched.now().values).toEqual([['tea', 'rum']]);
  await within(b.update('list', adding('gin')));
  await within(pushed);
  expect(watched.now().values).toEqual([['tea', 'gin', 'rum']]);
});

test('a failed edit is taken back and reported, and later edits stay', async () => {
  const { a } = await ring(1);
  await within(a.put('list', ['tea']));
  const { watched } = await following(a);
  const error = new StorageError('the disk is full');
  vi.spyOn(a, 'update').mockRejectedValueOnce(error);
  const [failed, later] = [watched.update(adding('rum')), watched.update(adding('gin'))];
  expect(watched.now().values).toEqual([['tea', 'rum', 'gin']]);
  await expect(failed).rejects.toBe(error);
  expect(watched.now()).toMatchObject({ state: 'ready', values: [['tea', 'gin']], editError: error });
  await within(later);
  const deleted = watched.delete();
  expect(watched.now().values).toEqual([]);
  expect(watched.now().editError).toBeUndefined();
  await within(deleted);
});

test('of edits that share a put, one that throws or is too large fails alone', async () => {
  const { a } = await ring(1);
  const { watched } = await following(a);
  const throwing = (): never => {
    throw new RangeError('no');
  };
  const changes = [adding('tea'), adding('rum'), throwing, adding('x'.repeat(2 ** 20)), adding('gin')];
  const outcomes = await within(Promise.allSettled(changes.map((change) => watched.update(change))));
  expect(outcomes.map((outcome) => outcome.status === 'rejected' && outcome.reason.constructor)).toEqual([
    false,
    false,
    RangeError,
    ValueTooLargeError,
    false,
  ]);
  expect(watched.now().values).toEqual([['tea', 'rum', 'gin']]);
});

test('an edit of a tab that is cut off stays, and the other side shows after the cut', async () => {
  const { opened, a, b } = await ring(5);
  const { watched, shown } = await following(a);
  isolate(opened, a);
  await within(Promise.all([watched.update(adding('tea')), b.update('list', adding('rum'))]));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(new Set(shown.slice(1))).toEqual(new Set(['tea']));
  heal(opened);
  await until(() => watched.now().values.length === 2);
});

test('an edit of which the watcher never tells gives way to a get', async () => {
  const { a } = await ring(1);
  const first = await within(a.get('list'));
  vi.spyOn(a, 'watch').mockImplementation(async function* () {
    yield first;
    await new Promise(() => undefined);
  });
  const { watched } = await following(a);
  await within(watched.update(adding('tea')));
  await within(a.delete('list'));
  expect(watched.now().values).toEqual([['tea']]);
  await until(() => watched.now().values.length === 0);
});

test("a component's delete that waits for its updates removes them, and leaves a later put", async () => {
  const { a: store } = await ring(2);
  const { watched } = await following(store);
  const edits = [watched.update(adding('tea')), watched.update(adding('rum')), watched.delete()];
  await within(Promise.all([...edits, store.put('list', ['milk'])]));
  expect((await within(store.get('list'))).values).toEqual([['milk']]);
});
