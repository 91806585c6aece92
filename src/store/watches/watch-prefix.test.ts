import { expect, test, vi } from 'vitest';
import type { Store } from '../../api/api.ts';
import { ContextError, DecodeError, KeyError, OverloadedError } from '../../api/errors.ts';
import type { KeyChange, PrefixChanges, WatchPrefixOptions } from '../../api/prefix-changes.ts';
import { limits } from '../../core/limits.ts';
import { Greetings } from '../../runtime/greetings.ts';
import { type CartItems, idOf, isolate, nobody, open, ring, stranger, until, within } from '../store.fixture.ts';

/** Reads a watch in the background. */
function follow(store: Store<CartItems>, options?: WatchPrefixOptions) {
  const seen = { keys: new Map<string, KeyChange<CartItems>>(), status: 'loading' };
  const ended = (async () => {
    for await (const { changes, status } of store.watchPrefix('todo/', options)) {
      for (const [key, change] of changes) seen.keys.set(key, change);
      seen.status = status;
    }
  })();
  return { seen, ended };
}

const first = <T>(watch: AsyncIterable<PrefixChanges<T>>) => within(watch[Symbol.asyncIterator]().next());

test('[PREFIX-1] yields values with contexts that replace them, and ends with its signal', async () => {
  const { a, b } = await ring(3);
  await within(a.put('todo/1', ['tea']));
  const end = new AbortController();
  const { seen, ended } = follow(b, { signal: end.signal });
  await until(() => seen.status === 'live');
  const { values, dots, context } = seen.keys.get('todo/1') ?? nobody();
  expect({ values, dots }).toEqual({ values: [['tea']], dots: (await within(a.get('todo/1'))).dots });
  await within(a.delete('todo/1', { context }));
  await until(() => seen.keys.get('todo/1')?.values.length === 0);
  end.abort();
  await ended;
});

test('[PREFIX-1] a slow reader gets the latest state of each key at once', async () => {
  const { a } = await ring(1);
  const watch = a.watchPrefix('todo/')[Symbol.asyncIterator]();
  expect((await within(watch.next())).value).toEqual({ changes: new Map(), status: 'live' });
  for (const key of ['todo/1', 'todo/2', 'todo/1']) await within(a.update(key, (all) => [...all.flat(), 'tea']));
  const { changes }: PrefixChanges<CartItems> = (await watch.next()).value;
  expect([...changes].map(([key, { values }]) => `${key} ${values}`)).toEqual(['todo/1 tea,tea', 'todo/2 tea']);
});

test('[PREFIX-1] a value that the codec refuses is reported, and the loop goes on', async () => {
  const { hub, a } = await ring(1);
  const other = await open(hub, undefined, { codec: { encode: () => new Uint8Array([0xff]), decode: () => [] } });
  const { seen } = follow(a);
  await within(other.put('todo/1', []));
  await within(a.put('todo/1', ['tea']));
  await until(() => seen.keys.get('todo/1')?.values.length === 1 && seen.keys.get('todo/1')?.error !== undefined);
  const { dots, error, context } = seen.keys.get('todo/1') ?? nobody();
  expect([dots.length, error instanceof DecodeError]).toEqual([1, true]);
  await within(a.put('todo/1', ['jam'], { context }));
  expect(seen.keys.get('todo/1')).toEqual({
    values: [['jam']],
    dots: [expect.any(String)],
    context: expect.any(String),
  });
});

test('[PREFIX-5] takes thousands of known keys, and yields those that differ', async () => {
  const { a } = await ring(1);
  const known = new Map<string, string>();
  const filling = async () => {
    const entries = Array.from({ length: 1200 }, (_, at) => [`todo/${at}`, ['tea']] as [string, CartItems]);
    for await (const put of a.putMany(entries))
      if (put.status === 'fulfilled') known.set(`${put.key}`, put.value.context);
  };
  await within(filling());
  await within(a.delete('todo/1100'));
  const { seen } = follow(a, { known });
  known.clear();
  await until(() => seen.status === 'live');
  expect([...seen.keys.keys()]).toEqual(['todo/1100']);
});

test('[PREFIX-8] a watch has the own write when its receipt comes, and the session has what the watch has yielded', async () => {
  const { opened } = await ring(5);
  const store = stranger(opened, 'todo/1');
  const { seen } = follow(store);
  const atReceipt = store.put('todo/2', ['jam']).then(() => seen.keys.has('todo/2'));
  expect(await within(atReceipt)).toBe(true);
  await within((opened.find((other) => other !== store) ?? nobody()).put('todo/1', ['tea']));
  await until(() => seen.keys.has('todo/1'));
  isolate(opened, store);
  // Without the session, this delete would find no version, and reject.
  await within(store.delete('todo/1'));
  expect(seen.keys.get('todo/1')?.values).toEqual([]);
});

test('[PREFIX-9] refuses one watch too many, and takes it when another has ended', async () => {
  const { a } = await ring(1);
  const watches = Array.from({ length: limits.prefixWatches }, () => a.watchPrefix('todo/')[Symbol.asyncIterator]());
  await expect(first(a.watchPrefix('note/'))).rejects.toThrow(OverloadedError);
  await watches[0]?.return?.();
  expect((await first(a.watchPrefix('note/'))).value.status).toBe('live');
});

test('[PREFIX-4] is offline if too many owners ignore its messages', async () => {
  const { a, b, c } = await ring(3);
  const isForCore = Greetings.prototype.isForCore;
  const silent = [idOf(b), idOf(c)];
  const ignoring = vi.spyOn(Greetings.prototype, 'isForCore').mockImplementation(function (
    this: Greetings,
    peer,
    bytes,
  ) {
    const isOfPrefix = !silent.includes(peer) && new TextDecoder().decode(bytes).includes('prefix-');
    return isForCore.call(this, peer, bytes) && !isOfPrefix;
  });
  const { seen } = follow(a);
  await within(b.put('todo/1', ['tea']));
  await until(() => seen.status !== 'loading');
  ignoring.mockRestore();
  expect([seen.status, ...seen.keys.keys()]).toEqual(['offline', 'todo/1']);
});

test('refuses a wrong prefix, and wrong known keys', async () => {
  const { a } = await ring(1);
  const { context } = await within(a.put('todo/1', ['tea']));
  const watch = (prefix: unknown, known?: unknown) => Reflect.apply(a.watchPrefix, a, [prefix, { known }]);
  expect(() => watch(undefined)).toThrow(KeyError);
  expect(() => watch('todo/', { 'todo/1': context })).toThrow(/known must be a list or a Map/);
  expect(() => watch('todo/', ['todo/1'])).toThrow(/a key and its context/);
  expect(() => watch('note/', [['todo/1', context]])).toThrow(/does not begin with "note\/"/);
  await expect(first(watch('todo/', [['todo/2', context]]))).rejects.toThrow(ContextError);
});
