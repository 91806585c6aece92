// @vitest-environment happy-dom
import { act, createElement, type FunctionComponent, StrictMode, useState } from 'react';
import { createRoot, hydrateRoot, type Root } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { json } from '../api/codec.ts';
import { ClosedError, SignalingError } from '../api/errors.ts';
import { union } from '../reconcile/union.ts';
import * as opener from '../store/open-store.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { useKey, useStore } from './react.ts';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
vi.mock('../store/open-store.ts', { spy: true });
const openStore = vi.mocked(opener.openStore);

const signaling = 'ws://127.0.0.1:7420';
const roots = new Set<Root>();
let hub = new MemoryHub();

beforeEach(() => {
  hub = new MemoryHub();
  openStore.mockClear();
});
afterEach(() =>
  act(async () => {
    for (const root of roots) root.unmount();
  }),
);

const portsOf = () => ({ transport: hub.transport(), storage: new MemoryStorage() });
const until = (check: () => void) => act(() => vi.waitFor(check, { interval: 5, timeout: 5000 }));

/** A component that only uses this hook. `returned` has the hook's result at each render. */
function using<T, P extends object>(hook: (props: P) => T) {
  const returned: T[] = [];
  const component: FunctionComponent<P> = (props) => {
    returned.push(hook(props));
    return null;
  };
  const now = (): T => returned[returned.length - 1] as T;
  return { component, returned, now };
}

/** As React checks components: each is mounted twice. */
async function render<P extends object>(
  component: FunctionComponent<P>,
  props: P,
  root = createRoot(document.createElement('div')),
) {
  roots.add(root);
  const show = (props: P) =>
    act(async () => root.render(createElement(StrictMode, null, createElement(component, props))));
  await show(props);
  return { show, unmount: () => act(async () => root.unmount()) };
}

test('a component in StrictMode opens one store, however its options are written, and closes it', async () => {
  const ports = portsOf();
  const app = using(() => useStore({ room: 'kitchen', signaling, codec: json<string[]>(), ports }));
  const { show, unmount } = await render(app.component, {});
  expect(app.returned[0]).toMatchObject({ state: 'opening', store: undefined });
  await until(() => expect(app.now().state).toBe('ready'));
  const { store } = app.now();
  await show({});
  expect(app.now().store).toBe(store);
  expect(openStore).toHaveBeenCalledTimes(1);
  await unmount();
  await vi.waitFor(() => expect(store?.get('list')).rejects.toThrow(ClosedError));
});

test('components that ask for the same store share it, even if one replaces another', async () => {
  const ports = portsOf();
  const codecs = { encode: (value: string) => new TextEncoder().encode(value), decode: String };
  const one = using(() => useStore({ room: 'kitchen', signaling, codec: { ...codecs }, ports }));
  const other = using(() => useStore({ signaling: new URL(signaling), codec: { ...codecs }, room: 'kitchen', ports }));
  const app = ({ isOne, isOther }: { isOne: boolean; isOther: boolean }) => [
    isOne && createElement(one.component, { key: 'one' }),
    isOther && createElement(other.component, { key: 'other' }),
  ];
  const { show } = await render(app, { isOne: true, isOther: true });
  await until(() => expect(one.now().state).toBe('ready'));
  expect(other.now().store).toBe(one.now().store);
  await show({ isOne: true, isOther: false });
  await show({ isOne: false, isOther: true });
  expect(other.now()).toBe(one.now());
  expect(openStore).toHaveBeenCalledTimes(1);
});

test('another room, and another codec, is another store', async () => {
  const ports = { kitchen: portsOf(), garden: portsOf() };
  const app = using(({ room, isText }: { room: keyof typeof ports; isText?: boolean }) =>
    useStore({ room, signaling, ports: ports[room], ...(isText && { codec: json() }) }),
  );
  const { show } = await render(app.component, { room: 'kitchen' });
  await until(() => expect(app.now().state).toBe('ready'));
  const { store } = app.now();
  app.returned.length = 0;
  await show({ room: 'garden' });
  expect(app.returned[0]).toMatchObject({ state: 'opening', store: undefined });
  await until(() => expect(app.now().state).toBe('ready'));
  expect(app.now().store === store).toBe(false);
  await vi.waitFor(() => expect(store?.get('list')).rejects.toThrow(ClosedError));
  ports.garden = portsOf();
  await show({ room: 'garden', isText: true });
  await until(() => expect(app.now().state).toBe('ready'));
  expect(openStore).toHaveBeenCalledTimes(3);
});

test('a failed opening says why, and can be tried again', async () => {
  const error = new SignalingError('full', 'no place');
  openStore.mockRejectedValueOnce(error);
  const ports = portsOf();
  const app = using(() => useStore({ room: 'kitchen', signaling, ports }));
  await render(app.component, {});
  expect(app.now()).toMatchObject({ state: 'failed', error });
  await act(async () => app.now().retry());
  await until(() => expect(app.now()).toMatchObject({ state: 'ready', error: undefined }));
});

test('a store that has ended by itself counts as failed, and can be opened again', async () => {
  const { openStore: open } = await vi.importActual<typeof opener>('../store/open-store.ts');
  for (const ports of [portsOf(), portsOf()])
    openStore.mockImplementationOnce((options) => open({ ...options, ports }));
  const app = using(() => useStore({ room: 'kitchen', signaling }));
  await render(app.component, {});
  await until(() => expect(app.now().state).toBe('ready'));
  await act(async () => app.now().store?.close());
  expect(app.now()).toMatchObject({ state: 'failed', store: undefined, error: expect.any(ClosedError) });
  await act(async () => app.now().retry());
  await until(() => expect(app.now().state).toBe('ready'));
});

test('a component that is given the new secret keeps its store', async () => {
  const ports = portsOf();
  openStore.mockImplementationOnce(({ secret: _, ...options }) => opener.openStore(options));
  const app = using(() => {
    const [secret, onSecret] = useState('old');
    return { secret, opening: useStore({ room: 'kitchen', signaling, ports, secret, onSecret }) };
  });
  await render(app.component, {});
  await until(() => expect(app.now().opening.state).toBe('ready'));
  const { store } = app.now().opening;
  const calls = openStore.mock.calls.length;
  await act(async () => openStore.mock.calls[0]?.[0].onSecret?.('new'));
  expect(app.now().secret).toBe('new');
  expect(app.now().opening.store === store).toBe(true);
  expect(openStore).toHaveBeenCalledTimes(calls);
});

test('useKey returns the values of the key that is shown', async () => {
  const store = await opener.openStore({ room: 'kitchen', signaling, codec: json<string[]>(), ports: portsOf() });
  await store.put('list', ['tea']);
  await store.put('list', ['rum']);
  const app = using(({ name }: { name: string }) => useKey(store, name, (siblings) => union(siblings)));
  const { show, unmount } = await render(app.component, { name: 'list' });
  expect(app.returned[0]).toMatchObject({ state: 'loading', values: [], value: [] });
  await until(() => expect(app.now()).toMatchObject({ state: 'ready', value: ['rum', 'tea'] }));
  expect(app.now().values).toHaveLength(2);
  const before = app.now();
  await show({ name: 'list' });
  for (const name of ['values', 'value', 'update', 'delete'] as const) expect(app.now()[name]).toBe(before[name]);

  // Merged, they are one version of the same value.
  await act(() => app.now().update(union));
  await until(() => expect(app.now().values).toEqual([['rum', 'tea']]));
  expect(app.now().value).toBe(before.value);

  app.returned.length = 0;
  await show({ name: 'other' });
  expect(app.returned[0]).toMatchObject({ state: 'loading', values: [] });
  await until(() => expect(app.now().state).toBe('ready'));
  await show({ name: 'list' });
  await act(() => app.now().delete());
  await until(() => expect(app.now()).toMatchObject({ state: 'ready', values: [] }));
  await unmount();
  await store.close();
});

test('a server renders a store that is opening, and the browser goes on from there', async () => {
  const ports = portsOf();
  const app = () => {
    const { state, store } = useStore({ room: 'kitchen', signaling, codec: json<string[]>(), ports });
    const list = useKey(store, 'list', union);
    return createElement('p', null, `${state}, ${list.state}, ${list.value.length}`);
  };
  const page = document.createElement('div');
  page.innerHTML = renderToString(createElement(app));
  expect(page.textContent).toBe('opening, loading, 0');
  expect(openStore).not.toHaveBeenCalled();
  const onRecoverableError = vi.fn();
  await act(async () => roots.add(hydrateRoot(page, createElement(app), { onRecoverableError })));
  await until(() => expect(page.textContent).toBe('ready, ready, 0'));
  expect(onRecoverableError).not.toHaveBeenCalled();
});
