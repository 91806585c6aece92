import { expect, test, vi } from 'vitest';
import { json } from '../api/codec.ts';
import { ClosedError, DecodeError, KeyError } from '../api/errors.ts';
import { heal, isolate, open, ring, until } from '../store/store.fixture.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { WatchedKey } from './watched-key.ts';

test('unchanged versions stay the same objects, and equal ones cause no update', async () => {
  const { a, b } = await ring(2);
  await a.put('list', ['tea']);
  const watched = new WatchedKey(b, 'list');
  let news = 0;
  const stop = watched.follow(() => {
    news += 1;
  });
  await until(() => watched.now().state === 'ready');
  const [tea] = watched.now().values;
  await a.put('list', ['rum']);
  await until(() => watched.now().values.length === 2);
  expect(watched.now().values).toContain(tea);
  const before = news;
  await a.put('list', ['tea'], { context: (await a.get('list')).context });
  await until(() => watched.now().values.length === 1);
  expect(watched.now().values[0]).toBe(tea);
  await a.update('list', () => ['tea']);
  await b.get('list');
  expect(news).toBe(before + 1);
  stop();
});

test('an unreadable version hides no other, and the key is read again', async () => {
  const hub = new MemoryHub();
  const store = await open(hub);
  const other = await open(hub, undefined, { codec: { encode: () => Uint8Array.of(0xff), decode: () => [] } });
  await store.put('list', ['tea']);
  await other.put('list', []);
  const watched = new WatchedKey(store, 'list');
  const seen: unknown[] = [];
  const stop = watched.follow(() => seen.push(watched.now().error));
  await until(() => watched.now().state === 'failed');
  expect(watched.now()).toMatchObject({ values: [['tea']], error: expect.any(DecodeError) });
  const { context } = await other.get('list');
  await store.put('list', ['rum'], { context });
  await until(() => watched.now().state === 'ready');
  expect(watched.now()).toMatchObject({ state: 'ready', values: [['rum']], error: undefined });
  expect(seen).toHaveLength(2);
  stop();
});

test('an invalid key and a closed store are errors, and a write before the opening is refused', async () => {
  const store = await open(new MemoryHub());
  const none = new WatchedKey(store, '');
  none.follow(() => undefined);
  await until(() => none.now().state === 'failed');
  expect(none.now().error).toBeInstanceOf(KeyError);

  const watched = new WatchedKey(store, 'list');
  watched.follow(() => undefined);
  await until(() => watched.now().state === 'ready');
  await store.close();
  await until(() => watched.now().state === 'failed');
  expect(watched.now().error).toBeInstanceOf(ClosedError);
  await expect(new WatchedKey(undefined, 'list').update(() => json())).rejects.toThrow('not open yet');
});

test('followers of a key share one watcher, which ends with the last of them', async () => {
  const store = await open(new MemoryHub());
  await store.put('list', ['tea']);
  const watch = vi.spyOn(store, 'watch');
  const [first, second] = [new WatchedKey(store, 'list'), new WatchedKey(store, 'list')];
  const stopFirst = first.follow(() => undefined);
  await until(() => first.now().state === 'ready');
  const stopSecond = second.follow(() => undefined);
  expect(second.now().values).toEqual([['tea']]);
  stopFirst();
  await store.update('list', () => ['rum']);
  await until(() => second.now().values[0]?.[0] === 'rum');
  stopSecond();
  expect(watch.mock.calls.map(([, options]) => options?.signal?.aborted)).toEqual([true]);
});

test('a key that is out of reach differs from an empty one, until its owners answer', async () => {
  const { a, opened } = await ring(3);
  isolate(opened, a);
  const watched = new WatchedKey(a, 'list');
  const stop = watched.follow(() => undefined);
  await until(() => watched.now().state === 'ready');
  expect(watched.now()).toMatchObject({ values: [], quorum: 'under' });
  heal(opened);
  await until(() => watched.now().quorum === 'met');
  expect(watched.now().values).toEqual([]);
  stop();
});
