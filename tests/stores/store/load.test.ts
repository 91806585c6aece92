/** More requests at once than a store can have under way ([OVR-1]). */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Receipt, Store } from '../../../src/api/api.ts';
import { raw } from '../../../src/api/codec.ts';
import { ClosedError, KeyError, OverloadedError, ValueTooLargeError } from '../../../src/api/errors.ts';
import type { KeyOutcome } from '../../../src/api/request-options.ts';
import { openStore } from '../../../src/store/open-store.ts';
import {
  breakNext,
  type CartItems,
  heal,
  isolate,
  open,
  optionsOn,
  ring,
  until,
  within,
} from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

/** A store of bytes, alone. */
async function openRaw(): Promise<Store<Uint8Array>> {
  const store = await within(openStore({ ...optionsOn(new MemoryHub()), codec: raw }));
  onTestFinished(() => store.close());
  return store;
}

const keys = (count: number): string[] => Array.from({ length: count }, (_, at) => `key ${at}`);

test('[OVR-1] a burst of 2,000 puts is taken in order, and view() shows what waits', async () => {
  const { a, b } = await ring(3);
  const done: number[] = [];
  const puts = keys(2000).map((key, at) => a.put(key, [key]).then(() => done.push(at)));
  await until(() => a.view().requests.underWay > 0, 0).catch(() => undefined);
  expect(a.view().requests).toMatchObject({ underWay: 100, waiting: 1900 });
  expect(a.view().requests.waitingBytes).toBeGreaterThan(1000 * 10);
  await within(Promise.all(puts));
  expect(done).toHaveLength(2000);
  expect(Math.max(...done.slice(0, 500))).toBeLessThan(1500);
  expect(a.view().requests).toEqual({ underWay: 0, waiting: 0, waitingBytes: 0, updates: 0 });
  expect((await within(b.get('key 1999'))).values).toEqual([['key 1999']]);
});

test('[OVR-1] a request is refused only over the bound of bytes, and is not written', async () => {
  const { a } = await ring(1);
  const value = ['x'.repeat(1_000_000)];
  const outcomes = await within(Promise.allSettled(keys(100).map((key) => a.put(key, value))));
  const refused = outcomes.filter((outcome) => outcome.status === 'rejected');
  expect(refused.length).toBeGreaterThan(5);
  for (const { reason } of refused) expect(reason).toBeInstanceOf(OverloadedError);
  expect(outcomes.slice(0, 70).every(({ status }) => status === 'fulfilled')).toBe(true);
  expect(a.view().keys).toBe(100 - refused.length);
});

test('[OVR-1] a burst of 1,200 updates is taken, of one key and of many', async () => {
  const { a } = await ring(1);
  const add = (key: string, item: string) => a.update(key, (carts) => [...carts.flat(), item]);
  const many = keys(1100).map((key) => add(key, key));
  const one = keys(100).map((item) => add('cart', item));
  expect(a.view().requests.updates).toBe(1200);
  await within(Promise.all([...many, ...one]));
  expect((await within(a.get('cart'))).values[0]).toEqual(keys(100));
  expect(a.view().requests.updates).toBe(0);
});

test('[OVR-1] an abort, or the end of the store, ends waiting requests before they are written', async () => {
  const { opened, a, disks } = await ring(3);
  isolate(opened, ...opened);
  const stop = new AbortController();
  const before = keys(100).map((key) => a.put(key, [key]).catch(() => undefined));
  const aborted = a.put('aborted', ['x'], { signal: stop.signal });
  const waiting = a.put('waiting', ['x']);
  expect(a.view().requests.waiting).toBe(2);
  stop.abort();
  const closing = a.faults.crash();
  await expect(aborted).rejects.toMatchObject({ name: 'AbortError' });
  await expect(waiting).rejects.toThrow(ClosedError);
  await closing;
  await within(Promise.all(before));
  heal(opened);
  for (const disk of disks) expect([disk.keys.has('aborted'), disk.keys.has('waiting')]).toEqual([false, false]);
});

async function allOf<R>(outcomes: AsyncIterable<KeyOutcome<R>>): Promise<KeyOutcome<R>[]> {
  const all: KeyOutcome<R>[] = [];
  for await (const outcome of outcomes) all.push(outcome);
  return all;
}

test('putMany writes all valid entries, and says what is wrong with the others', async () => {
  const { a, b } = await ring(3);
  const entries: unknown[] = [
    ...new Map(keys(200).map((key) => [key, [key]])),
    ['', ['no key']],
    ['too large', ['x'.repeat(1_100_000)]],
    'no entry',
    ['a context of another key', ['x'], 'nonsense'],
    ['undefined is no JSON', undefined],
  ];
  const put = await within(allOf(a.putMany(entries as [string, CartItems][])));
  expect(put).toHaveLength(205);
  expect(new Set(put.map(({ index }) => index)).size).toBe(205);
  const refused = put.filter((outcome) => outcome.status === 'rejected').toSorted((x, y) => x.index - y.index);
  expect(refused.map(({ key, reason }) => [key, reason.name])).toEqual([
    ['', KeyError.name],
    ['too large', ValueTooLargeError.name],
    [undefined, 'TypeError'],
    ['a context of another key', 'ContextError'],
    ['undefined is no JSON', 'TypeError'],
  ]);
  const got = await within(allOf(b.getMany([...keys(200), '', 'never'], { r: 2 })));
  const values = got.toSorted((x, y) => x.index - y.index).map((one) => one.status === 'fulfilled' && one.value.values);
  expect(values).toEqual([...keys(200).map((key) => [[key]]), false, []]);
});

test('putMany with contexts replaces what was read', async () => {
  const { a } = await ring(1);
  const first = await within(allOf(a.putMany(keys(3).map((key) => [key, ['old']]))));
  const entries = first.map((one): [string, CartItems, string] => [
    `${one.key}`,
    ['new'],
    one.status === 'fulfilled' ? one.value.context : '',
  ]);
  await within(allOf(a.putMany(entries)));
  for (const key of keys(3)) expect((await within(a.get(key))).values).toEqual([['new']]);
});

test('a source of a million entries is taken as it is written, and left when the loop ends', async () => {
  const { a } = await ring(3);
  let taken = 0;
  async function* source(): AsyncGenerator<[string, CartItems]> {
    for (; taken < 1_000_000; taken++) yield [`key ${taken}`, ['x']];
  }
  const some = async (): Promise<KeyOutcome<Receipt>[]> => {
    const told: KeyOutcome<Receipt>[] = [];
    for await (const outcome of a.putMany(source())) {
      told.push(outcome);
      if (told.length === 300) break;
    }
    return told;
  };
  const writing = some();
  await within(a.put('beside', ['y']));
  const told = await within(writing);
  expect(told.every(({ status }) => status === 'fulfilled')).toBe(true);
  expect(taken).toBeLessThan(400);
  await until(() => a.view().requests.underWay === 0);
  expect(a.view().keys).toBeLessThan(400);
});

test('100 putMany at once, of large values, are all taken: each waits for its turn', async () => {
  const { a } = await ring(1);
  const value = ['x'.repeat(1_000_000)];
  const many = await within(Promise.all(keys(100).map((key) => allOf(a.putMany([[key, value]])))));
  expect(many.flat().filter(({ status }) => status === 'rejected')).toEqual([]);
  expect(a.view().keys).toBe(100);
});

test('[VER-6] putMany does not repeat a put that was refused for its siblings', async () => {
  const { a } = await ring(1);
  await within(Promise.all(keys(100).map((item) => a.put('hot', [item]))));
  const [outcome] = await within(allOf(a.putMany([['hot', ['one more']]])));
  expect(outcome).toMatchObject({ key: 'hot', status: 'rejected', reason: expect.any(OverloadedError) });
});

test('a closed store ends putMany with ClosedError', async () => {
  const { a } = await ring(1);
  await a.close();
  await expect(allOf(a.putMany([['k', ['x']]]))).rejects.toThrow(ClosedError);
  await expect(allOf(a.getMany(['k']))).rejects.toThrow(ClosedError);
});

test('[PUT-1] if the store ends, putMany says that a begun put may be stored', async () => {
  const begun = (store: Store<CartItems>) =>
    store
      .putMany([['cart', ['tea']]])
      [Symbol.asyncIterator]()
      .next();
  const stopped = await open(new MemoryHub());
  breakNext();
  const outcomes = [begun(stopped)];
  await until(() => stopped.view().alarms.some(({ code }) => code === 'crashed'));
  const { opened, a } = await ring(3);
  isolate(opened, ...opened);
  outcomes.push(begun(a));
  await until(() => a.view().requests.underWay === 1);
  await within(a.faults.crash());
  const closed = { code: 'closed', mayHaveApplied: true };
  for (const { value } of await within(Promise.all(outcomes))) expect(value).toMatchObject({ reason: closed });
});

test('putMany stores each value as it was when it was taken', async () => {
  const store = await openRaw();
  const buffer = new Uint8Array(500_000);
  async function* source(): AsyncGenerator<[string, Uint8Array]> {
    // While the first chunk is read, other puts take all the room.
    for (const key of keys(90)) store.put(key, new Uint8Array(1_000_000)).catch(() => undefined);
    for (const at of [1, 2, 3]) yield [`chunk ${at}`, buffer.fill(at)];
  }
  const all = async (): Promise<void> => {
    for await (const { status } of store.putMany(source())) expect(status).toBe('fulfilled');
  };
  await within(all());
  const found = await within(Promise.all([1, 2, 3].map((at) => store.get(`chunk ${at}`))));
  expect(found.map(({ values }) => values[0]?.[0])).toEqual([1, 2, 3]);
});

test('[OVR-1] a signal that many puts share ends all of them that wait', async () => {
  const store = await openRaw();
  const stop = new AbortController();
  const { signal } = stop;
  // 16 are under way, the next one has no room, and a small one waits behind it.
  const large = keys(17).map((key) => store.put(key, new Uint8Array(1_000_000), { signal }));
  const settled = Promise.allSettled([...large, store.put('small', new Uint8Array(1), { signal })]);
  stop.abort();
  await within(settled);
  await until(() => store.view().requests.underWay === 0);
  expect((await within(store.get('small'))).found).toBe('never');
});

test('[OVR-1] [WATCH-1] a watch that has ended leaves no first read waiting', async () => {
  const { opened, a } = await ring(3);
  // No request ends while the peers are paused.
  for (const peer of opened.slice(1)) peer.faults.pause(300);
  const before = Promise.all(keys(100).map((key) => a.put(key, [key])));
  const stop = new AbortController();
  const watches = keys(50).map((key) => a.watch(key, { signal: stop.signal })[Symbol.asyncIterator]());
  expect(a.view().requests.waiting).toBe(50);
  for (const watch of watches.slice(0, 25)) void watch.return?.();
  await vi.advanceTimersByTimeAsync(0);
  expect(a.view().requests.waiting).toBe(25);
  stop.abort();
  await vi.advanceTimersByTimeAsync(0);
  expect(a.view().requests).toMatchObject({ waiting: 0, waitingBytes: 0 });
  await within(before);
});

test('[OVR-1] updates that are aborted while they wait free their places', async () => {
  const { opened, a } = await ring(3);
  isolate(opened, ...opened);
  const first = a.update('cart', () => ['tea']);
  const stop = new AbortController();
  const aborted = keys(50).map((item) => a.update('cart', () => [item], { signal: stop.signal }));
  expect(a.view().requests.updates).toBe(51);
  stop.abort('enough');
  for (const { status } of await Promise.allSettled(aborted)) expect(status).toBe('rejected');
  expect(a.view().requests.updates).toBe(1);
  await within(first);
  expect((await within(a.get('cart'))).values).toEqual([['tea']]);
});
