// @vitest-environment happy-dom
import { act, createElement, useEffect } from 'react';
import { createRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import * as v from 'valibot';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { json } from '../../../src/api/codec.ts';
import { ValueTooLargeError } from '../../../src/api/errors.ts';
import { delayMessages } from '../../../src/bindings/latency.fixture.ts';
import { render, using } from '../../../src/bindings/react.fixture.ts';
import { useCollection, usePresence, useStore, useSync } from '../../../src/bindings/react.ts';
import { InvalidItemError, OutdatedError } from '../../../src/collection/errors.ts';
import { openCollection } from '../../../src/collection/open-collection.ts';
import { openPresence } from '../../../src/presence/open-presence.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

const todo = () => v.object({ title: v.pipe(v.string(), v.maxLength(10)), likes: v.optional(v.number(), 0) });

/** React renders only between two calls of `act`, so each look has its own. */
const until = (check: () => void) =>
  vi.waitFor(
    async () => {
      await act(() => new Promise((resolve) => setTimeout(resolve, 5)));
      check();
    },
    { interval: 1, timeout: 20_000 },
  );

/** A room with one open store, and the options for another. */
async function room() {
  const hub = new MemoryHub();
  const optionsOf = () => ({
    room: 'kitchen',
    signaling: 'ws://127.0.0.1:7420',
    ports: { transport: hub.transport(), storage: new MemoryStorage() },
  });
  const other = await openStore({ ...optionsOf(), codec: json() });
  onTestFinished(() => other.close());
  return { other, options: optionsOf() };
}

type Props = { store: Store<unknown> | undefined; prefix: string };

test('components share a collection, and an edit of one shows in the other at once', async () => {
  const { other: store } = await room();
  const watchPrefix = vi.spyOn(store.bytes, 'watchPrefix');
  const schema = todo();
  const part = () => using(() => useCollection(store, 'todo/', { schema }));
  const [list, row] = [part(), part()];
  const { unmount } = await render(
    () => [createElement(list.component, { key: 1 }), createElement(row.component, { key: 2 })],
    {},
  );
  await until(() => expect(list.now().status).toBe('live'));
  const { set } = row.now();
  act(() => void set('a', { title: 'tea' }));
  expect([...list.now().items]).toEqual([['a', { title: 'tea', likes: 0 }]]);
  await until(() => expect(list.now().pending).toBe(0));
  expect(row.now().set).toBe(set);
  await unmount();
  await until(() => expect(watchPrefix.mock.calls.map(([, options]) => options?.signal?.aborted)).toEqual([true]));
});

test('[COLL-40] an edit of a hook creates its item at once', async () => {
  const { other: store } = await room();
  const schema = todo();
  const list = using(() => useCollection(store, 'todo/', { schema }));
  await render(list.component, {});
  await until(() => expect(list.now().status).toBe('live'));
  act(() => void list.now().increment('a', 'likes', 2, { initial: { title: 'tea' } }));
  expect([...list.now().items]).toEqual([['a', { title: 'tea', likes: 2 }]]);
  await until(() => expect(list.now().pending).toBe(0));
});

test('hooks show what is unsynced, until another device has it', async () => {
  const { other: store, options } = await room();
  const app = using((props: Pick<Props, 'store'>) => ({
    sync: useSync(props.store),
    todos: useCollection(props.store, 'todo/'),
  }));
  const { show } = await render<Pick<Props, 'store'>>(app.component, { store: undefined });
  expect(app.now().sync.saved).toBe('checking');
  await show({ store });
  act(() => void app.now().todos.set('a', { title: 'tea' }));
  await until(() => expect([app.now().todos.items.size, app.now().todos.pending]).toEqual([1, 0]));
  expect([app.now().sync.unsynced, [...app.now().todos.unsynced]]).toEqual([1, ['a']]);
  const device = await act(() => openStore(options));
  onTestFinished(() => device.close());
  await until(() => expect([app.now().sync.saved, app.now().todos.unsynced.size]).toEqual(['devices', 0]));
});

test('a schema may be written within a component, which follows its store and its prefix', async () => {
  const [{ other: kitchen }, { other: garden }] = [await room(), await room()];
  await kitchen.put('todo/a', { title: 'tea' });
  await kitchen.put('done/a', { title: 'rum' });
  await garden.put('done/a', { title: 'moss' });
  const app = using(({ store, prefix }: Props) => useCollection(store, prefix, { schema: todo() }));
  const shows = (title: string) => until(() => expect(app.now().items.get('a')?.title).toBe(title));
  const { show } = await render(app.component, { store: kitchen, prefix: 'todo/' });
  await shows('tea');
  const { items } = app.now();
  await show({ store: kitchen, prefix: 'todo/' });
  expect(app.now().items).toBe(items);
  app.returned.length = 0;
  await show({ store: kitchen, prefix: 'done/' });
  expect(app.returned[0]).toMatchObject({ status: 'loading', items: new Map() });
  await shows('rum');
  await show({ store: garden, prefix: 'done/' });
  await shows('moss');
});

test('edits wait for the opening, and are written after their component has gone', async () => {
  const { other, options } = await room();
  const app = using(() => {
    const opening = useStore(options);
    const todos = useCollection(opening, 'todo/', { schema: todo() });
    // biome-ignore lint/correctness/useExhaustiveDependencies: only the first render, which has no store.
    useEffect(() => void todos.set('a', { title: 'tea' }), []);
    return { store: opening.store, ...todos };
  });
  const { unmount } = await render(app.component, {});
  await until(() => expect(app.now()).toMatchObject({ status: 'live', pending: 0, items: { size: 1 } }));
  delayMessages(options.ports.transport);
  const { store, patch } = app.now();
  const early = app.returned.findLast((result) => result.store === undefined);
  act(() => void early?.increment('a', 'likes', 2));
  for (const title of ['r', 'ru', 'rum']) await act(async () => void patch('a', { title }));
  await unmount();
  await until(() => expect(store?.closed.aborted).toBe(true));
  expect((await other.get('todo/a')).values).toMatchObject([{ title: 'rum', likes: 2 }]);
});

test('a refused edit, an invalid item and a wrong prefix are reported to the component', async () => {
  const { other: store } = await room();
  await store.put('todo/bad', { title: 7 });
  const onError = vi.fn();
  const app = using(({ prefix }: Pick<Props, 'prefix'>) => useCollection(store, prefix, { schema: todo(), onError }));
  const { show } = await render(app.component, { prefix: 'todo/' });
  await until(() => expect([...app.now().invalid.keys()]).toEqual(['bad']));
  expect(app.now().error).toBeUndefined();
  await act(async () => void app.now().set('a', { title: 'far too long a title' }));
  await until(() => expect(app.now().error).toBeInstanceOf(InvalidItemError));
  expect(onError.mock.calls.map(([, id]) => id)).toEqual(['bad', 'a']);
  await act(() => app.now().set('a', { title: 'tea' }));
  expect(app.now().error).toBeUndefined();
  await show({ prefix: 'x'.repeat(2000) });
  await until(() => expect(app.now()).toMatchObject({ status: 'offline', error: { name: 'KeyError' } }));
  await act(() => expect(app.now().delete('a')).rejects.toMatchObject({ name: 'KeyError' }));
});

test('a component may change to an overlapping prefix, but two may not show both', async () => {
  const { other: store } = await room();
  const list = () =>
    using(({ prefix }: Pick<Props, 'prefix'>) => useCollection(store, prefix, { onError: () => undefined }));
  const [page, beside] = [list(), list()];
  const { show } = await render(page.component, { prefix: 'list/' });
  await until(() => expect(page.now().status).toBe('live'));
  act(() => void page.now().set('a', {}));
  await show({ prefix: 'list/a/task/' });
  await until(() => expect(page.now()).toMatchObject({ status: 'live', error: undefined }));
  await render(beside.component, { prefix: 'list/' });
  await until(() => expect(String(beside.now().error)).toContain('overlap'));
});

test('a refused list opens when the last component has left the overlapping one, even with an edit pending', async () => {
  const { other: store } = await room();
  const onError = vi.fn();
  let check = (): void => undefined;
  const checked = new Promise<void>((resolve) => {
    check = resolve;
  });
  const validate = (value: unknown) => checked.then(() => ({ value: value as object }));
  const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const;
  const leaving = using(() => useCollection(store, 'list/', { schema }));
  const coming = using(() => useCollection(store, 'list/a/task/', { onError }));
  const { unmount } = await render(leaving.component, {});
  await until(() => expect(leaving.now().status).toBe('live'));
  await render(coming.component, {});
  await until(() => expect(String(coming.now().error)).toContain('overlap'));
  act(() => void leaving.now().set('b', {}));
  await unmount();
  await until(() => expect(coming.now()).toMatchObject({ status: 'live', error: undefined }));
  check();
  await act(() => coming.now().set('tea', {}));
  expect([...coming.now().items.keys()]).toEqual(['tea']);
  expect(onError).toHaveBeenCalledOnce();
});

test.each([
  ['overlap', ['list/a/']],
  ['are open', Array.from({ length: 64 }, (_, at) => `other/${at}/`)],
])('a refused list opens when the collections in its way have closed (%s)', async (why, prefixes) => {
  const { other: store } = await room();
  const [first] = await Promise.all(prefixes.map((prefix) => openCollection(store, prefix)));
  const list = using(() => useCollection(store, 'list/', { onError: () => undefined }));
  await render(list.component, {});
  await until(() => expect(String(list.now().error)).toContain(why));
  await act(async () => first?.close());
  await until(() => expect(list.now()).toMatchObject({ status: 'live', error: undefined }));
});

test('a server renders an empty collection that is loading, and nobody who is here', async () => {
  const { other: store } = await room();
  const watchPrefix = vi.spyOn(store.bytes, 'watchPrefix');
  const app = () => {
    const { status, items } = useCollection(store, 'todo/');
    return `${status} ${items.size} ${usePresence(store, { name: 'Ada' }).states.size}`;
  };
  expect(renderToString(createElement(app))).toBe('loading 0 0');
  expect(watchPrefix).not.toHaveBeenCalled();
});

test('other tabs see the state of a component until it has gone, and a refused state is its error', async () => {
  const { other, options } = await room();
  const seen = openPresence(other);
  seen.set({ name: 'Ben' });
  const sees = (...names: string[]) =>
    until(() => expect([...seen.snapshot().values()]).toEqual(names.map((name) => ({ name }))));
  const reader = using(() => usePresence(useStore(options).store));
  const writer = using(({ name }: { name: string }) => usePresence(useStore(options).store, { name }));
  await render(reader.component, {});
  const { show, unmount } = await render(writer.component, { name: 'Ada' });
  await sees('Ben', 'Ada');
  await until(() => expect(reader.now().states.size).toBe(2));
  const { states, self = '' } = writer.now();
  expect(states.get(self)).toEqual({ name: 'Ada' });
  await show({ name: 'Ada' });
  expect(writer.now().states).toBe(states);
  await show({ name: 'x'.repeat(5000) });
  expect(writer.now()).toMatchObject({ states, error: expect.any(ValueTooLargeError) });
  await show({ name: 'Eve' });
  expect(writer.now().error).toBeUndefined();
  await sees('Ben', 'Eve');
  await unmount();
  await sees('Ben');
  act(() => reader.now().set({ name: 'Joe' }));
  await sees('Ben', 'Joe');
});

test('a component has seeds, sets, undo and redo', async () => {
  const { other: store } = await room();
  const { component, now } = using(() => useCollection<{ tags: string[] }>(store, 'todo/'));
  await render(component, {});
  await act(() => now().seed('a', { tags: ['hot'] }));
  await act(() => now().add('a', 'tags', 'green'));
  await act(() => now().remove('a', 'tags', 'hot'));
  await act(() => now().undo());
  expect([now().items.get('a')?.tags, now().canRedo]).toEqual([['hot', 'green'], true]);
  await act(() => now().redo());
  expect(now().items.get('a')?.tags).toEqual(['green']);
});

test('[COLL-20] a set from before the opening shows, removes no field, and keeps the stored value as a conflict', async () => {
  const { other: store } = await room();
  const first = using(() => useCollection(store, 'todo/'));
  await render(first.component, {});
  await act(() => first.now().set('a', { title: 'mine', owner: 'Ada' }));
  const late = using(() => {
    // With a version, it has a collection of its own, which is still opening when the effect runs.
    const { set } = useCollection(store, 'todo/', { version: 1 });
    useEffect(() => void set('a', { title: 'default' }), [set]);
  });
  await render(late.component, {});
  await until(() => expect(first.now().conflicts('a')).toEqual({ title: ['mine'] }));
  expect(first.now().items.get('a')).toEqual({ title: 'default', owner: 'Ada' });
});

test('[COLL-20] a set that follows an edit from before the opening loses no stored value', async () => {
  const { other: store } = await room();
  const first = using(() => useCollection(store, 'todo/'));
  await render(first.component, {});
  await act(() => first.now().set('a', { title: 'mine', owner: 'Ada' }));
  const late = using(() => {
    const { set, patch } = useCollection(store, 'todo/', { version: 1 });
    useEffect(() => {
      void patch('a', { open: false });
      void set('a', { title: 'default', open: true });
    }, [set, patch]);
  });
  await render(late.component, {});
  await until(() => expect(first.now().items.get('a')).toEqual({ title: 'default', owner: 'Ada', open: true }));
  expect(first.now().conflicts('a')).toEqual({ title: ['mine'] });
});

test('a bound text field keeps what the user types, and one undo takes it back', async () => {
  const { other: store } = await room();
  const schema = v.object({ title: v.pipe(v.string(), v.trim(), v.minLength(1)) });
  const useTodos = () => useCollection(store, 'todo/', { schema, onError: () => undefined });
  const Field = () => {
    const { items, patch } = useTodos();
    const onChange = ({ target }: { target: { value: string } }) => patch('a', { title: target.value });
    return createElement('input', { value: items.get('a')?.title ?? '', onChange });
  };
  const { component, now } = using(useTodos);
  const page = document.body.appendChild(document.createElement('div'));
  await render(component, {});
  await render(Field, {}, createRoot(page));
  await act(() => now().set('a', { title: 'tea' }));
  const input = page.firstChild as HTMLInputElement;
  const type = async (keys: string): Promise<string> => {
    for (const key of keys) {
      // React ignores a value that is set through the element's own property.
      Reflect.set(
        HTMLInputElement.prototype,
        'value',
        key === '⌫' ? input.value.slice(0, -1) : input.value + key,
        input,
      );
      await act(async () => input.dispatchEvent(new Event('input', { bubbles: true })));
    }
    return input.value;
  };
  expect([await type('⌫⌫⌫'), now().error]).toEqual(['', expect.any(InvalidItemError)]);
  expect(await type('oat milk ')).toBe('oat milk ');
  await act(async () => input.dispatchEvent(new Event('focusout', { bubbles: true })));
  expect(input.value).toBe('oat milk');
  await act(() => now().undo());
  expect(await type(' ')).toBe('tea ');
  await act(() => now().patch('a', { title: 'rum' }));
  expect(input.value).toBe('rum');
});

test('[COLL-18] a component upgrades items, and outdates a component of an earlier version', async () => {
  const { other: store } = await room();
  await store.put('todo/a', { name: 'tea' });
  const migrate = ({ name, ...rest }: Record<string, unknown>) => ({ title: name, ...rest });
  const older = using(() => useCollection(store, 'todo/', { onError: () => undefined }));
  const newer = using(() => useCollection(store, 'todo/', { migrate, version: 2, minVersion: 2 }));
  await render(older.component, {});
  await render(newer.component, {});
  await until(() => {
    expect(older.now()).toMatchObject({ outdated: true, error: expect.any(OutdatedError) });
    expect(newer.now()).toMatchObject({ outdated: false, items: new Map([['a', { title: 'tea' }]]) });
  });
  await act(() => expect(older.now().delete('a')).rejects.toThrow(OutdatedError));
});
