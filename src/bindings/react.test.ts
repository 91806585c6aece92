// @vitest-environment happy-dom
import { act, createElement, useEffect, useMemo, useState } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Codec, Store } from '../api/api.ts';
import { json } from '../api/codec.ts';
import { ClosedError, DecodeError, SignalingError } from '../api/errors.ts';
import { nextTask } from '../async/next-task.ts';
import { union } from '../reconcile/union.ts';
import * as opener from '../store/open-store.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { delayMessages } from './latency.fixture.ts';
import { render, roots, until, using } from './react.fixture.ts';
import { useKey, useStore } from './react.ts';

vi.mock('../store/open-store.ts', { spy: true });
const openStore = vi.mocked(opener.openStore);

const signaling = 'ws://127.0.0.1:7420';
let hub = new MemoryHub();

beforeEach(() => {
  hub = new MemoryHub();
  openStore.mockClear();
});

const portsOf = () => ({ transport: hub.transport(), storage: new MemoryStorage() });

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
  await vi.waitFor(() => expect(store?.closed.aborted).toBe(true));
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
  await vi.waitFor(() => expect(store?.closed.aborted).toBe(true));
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

test("a key's kept functions call the wrapper that the component has put into its opening", async () => {
  const ports = portsOf();
  const refusal = new Error('guests cannot edit');
  const refuse = () => Promise.reject(refusal);
  const { component, now } = using(() => {
    const opening = useStore({ room: 'kitchen', signaling, ports, codec: json<number>() });
    const { store } = opening;
    const readOnly = useMemo(() => store && { ...store, update: refuse, delete: refuse }, [store]);
    return useKey<number>({ ...opening, store: readOnly }, 'count');
  });
  await render(component, {});
  await until(() => expect(now().state).toBe('ready'));
  await act(() => expect(now().update(() => 1)).rejects.toBe(refusal));
});

test("an effect repeats a key's edit that a failed opening has refused", async () => {
  openStore.mockRejectedValueOnce(new SignalingError('full', 'no place'));
  const ports = portsOf();
  const app = using(() => {
    const opening = useStore({ room: 'kitchen', signaling, ports, codec: json<number>() });
    const { update, values } = useKey(opening, 'visits');
    useEffect(() => void update(([count = 0]) => count + 1).catch(() => undefined), [update]);
    return { ...opening, values };
  });
  await render(app.component, {});
  expect(app.now().state).toBe('failed');
  await act(async () => app.now().retry());
  await until(() => expect(app.now().state).toBe('ready'));
  await until(() => expect(app.now().values).toEqual([1]));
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

type Fields = Record<string, string>;

/** As a schema library does, the codec leaves out the fields that it does not know. */
function checked(...fields: string[]): Codec<Fields> {
  const plain = json<Fields>();
  const parse = (value: Fields) => Object.fromEntries(Object.entries(value).filter(([name]) => fields.includes(name)));
  return { encode: (value) => plain.encode(parse(value)), decode: (bytes) => parse(plain.decode(bytes)) };
}

/** Its instances differ in their state alone. */
class Checked implements Codec<Fields> {
  readonly #codec: Codec<Fields>;

  constructor(...fields: string[]) {
    this.#codec = checked(...fields);
  }

  encode(value: Fields): Uint8Array {
    return this.#codec.encode(value);
  }

  decode(bytes: Uint8Array): Fields {
    return this.#codec.decode(bytes);
  }
}

const note = { name: 'shopping', text: 'tea' };

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

function opened<T>({ store }: { store: Store<T> | undefined }): Store<T> {
  if (store === undefined) throw new Error('the store is not open');
  return store;
}

test.each([
  ['a function', checked],
  ['a class', (...fields: string[]) => new Checked(...fields)],
])('components use their own codecs on one node, also if %s made both', async (_, make) => {
  const ports = portsOf();
  const part = (...fields: string[]) =>
    using(() => {
      const { store } = useStore({ room: 'kitchen', signaling, codec: make(...fields), ports: { ...ports } });
      return { store, values: useKey(store, 'put').values };
    });
  const [people, notes] = [part('name'), part('name', 'text')];
  await render(() => [createElement(people.component, { key: 1 }), createElement(notes.component, { key: 2 })], {});
  await until(() => opened(notes.now()));
  const [ofPeople, ofNotes] = [opened(people.now()), opened(notes.now())];
  await act(async () => {
    await ofNotes.put('put', note);
    await ofNotes.update('update', () => note);
    await all(ofNotes.putMany([['many', note]]));
  });
  for (const [store, value] of [
    [ofNotes, note],
    [ofPeople, { name: 'shopping' }],
  ] as const) {
    for (const key of ['put', 'update', 'many']) expect((await store.get(key)).values).toEqual([value]);
    expect(await all(store.getMany(['put']))).toEqual([
      expect.objectContaining({ value: expect.objectContaining({ values: [value] }) }),
    ]);
    expect((await store.inspect('put', { values: true }))[0]?.versions[0]?.value).toEqual(value);
    for await (const { values } of store.watch('put')) {
      expect(values).toEqual([value]);
      break;
    }
  }
  await until(() => expect([people.now().values, notes.now().values]).toEqual([[{ name: 'shopping' }], [note]]));
  expect([people.now().store === ofPeople, notes.now().store === ofNotes]).toEqual([true, true]);
  expect(openStore).toHaveBeenCalledTimes(1);
});

test('a component that changes its codec uses the new one at once, and other components keep theirs', async () => {
  const ports = portsOf();
  const [narrow, wide] = [checked('name'), checked('name', 'text')];
  const usePart = (codec: Codec<Fields>) => {
    const { store } = useStore({ room: 'kitchen', signaling, codec, ports });
    return { store, values: useKey(store, 'note').values };
  };
  const staying = using(() => usePart(narrow));
  const changing = using(({ codec }: { codec: Codec<Fields> }) => {
    const part = usePart(codec);
    useEffect(() => {
      if (codec === wide) void part.store?.put('note', note);
    }, [codec, part.store]);
    return part;
  });
  await render(staying.component, {});
  const { show } = await render(changing.component, { codec: narrow });
  await until(() => opened(changing.now()));
  await show({ codec: wide });
  await until(() => expect([staying.now().values, changing.now().values]).toEqual([[{ name: 'shopping' }], [note]]));
  await show({ codec: checked('text') });
  await until(() => expect(changing.now().values).toEqual([{ text: 'tea' }]));
  expect(openStore).toHaveBeenCalledTimes(1);
});

test.each([
  ['objects of a class', () => new Date(0)],
  ['other values at each call', () => Math.random()],
])('options that are new at each render cause no further render, with a codec that makes %s', async (_, make) => {
  const app = using(() => {
    const codec: Codec<unknown> = { encode: () => Uint8Array.of(1), decode: () => make() };
    const { store } = useStore({ room: 'kitchen', signaling, codec, ports: portsOf(), iceServers: () => [] });
    return { store, values: useKey(store, 'key').values };
  });
  const { show } = await render(app.component, {});
  await until(() => opened(app.now()));
  await act(() => opened(app.now()).put('key', 1));
  await until(() => expect(app.now().values).toHaveLength(1));
  const before = app.now();
  await show({});
  await show({});
  expect(app.now().store === before.store).toBe(true);
  expect(app.now().values).toBe(before.values);
  expect(openStore).toHaveBeenCalledTimes(1);
});

test('no render shows the values of an earlier codec, also if one function made both', async () => {
  const ports = portsOf();
  const app = using(({ field }: { field: string }) => {
    const { store } = useStore({ room: 'kitchen', signaling, codec: checked(field), ports });
    return { store, values: useKey(store, 'note').values };
  });
  const { show } = await render(app.component, { field: 'name' });
  await until(() => opened(app.now()));
  await act(() => opened(app.now()).bytes.put('note', json().encode(note)));
  await until(() => expect(app.now().values).toEqual([{ name: 'shopping' }]));
  app.returned.length = 0;
  await show({ field: 'text' });
  expect(new Set(app.returned.map(({ values }) => JSON.stringify(values)))).toEqual(new Set(['[{"text":"tea"}]']));
});

test('a version that the codec of a component cannot decode is a DecodeError with a context', async () => {
  const ports = portsOf();
  const bytes = using(() => useStore({ room: 'kitchen', signaling, ports }));
  const text = using(() => useKey(useStore({ room: 'kitchen', signaling, codec: json(), ports }).store, 'key'));
  await render(bytes.component, {});
  await render(text.component, {});
  await until(() => opened(bytes.now()));
  const store = opened(bytes.now());
  await act(() => store.put('key', Uint8Array.of(0xff)));
  await until(() => expect(text.now()).toMatchObject({ state: 'failed', error: expect.any(DecodeError) }));
  const { context } = text.now().error as DecodeError;
  await act(() => store.put('key', json().encode('tea'), { context }));
  await until(() => expect(text.now()).toMatchObject({ state: 'ready', values: ['tea'] }));
});

test('a wrong codec fails its own component alone', async () => {
  const ports = portsOf();
  const wrong = using(() => useStore({ room: 'kitchen', signaling, codec: Object(json), ports }));
  const right = using(() => useStore({ room: 'kitchen', signaling, codec: json(), ports }));
  await render(wrong.component, {});
  await render(right.component, {});
  await until(() => expect(right.now().state).toBe('ready'));
  expect(String(wrong.now().error)).toContain('codec must be');
});

test('the store asks the latest function of its component for ICE servers', async () => {
  const ports = portsOf();
  const app = using(({ urls }: { urls: string }) =>
    useStore({ room: 'kitchen', signaling, ports, iceServers: () => [{ urls }] }),
  );
  const { show } = await render(app.component, { urls: 'stun:old.test' });
  await show({ urls: 'stun:new.test' });
  const iceServers = openStore.mock.calls[0]?.[0].iceServers;
  expect(typeof iceServers === 'function' && iceServers()).toEqual([{ urls: 'stun:new.test' }]);
});

const pause = () => new Promise((resolve) => setTimeout(resolve, 5));

async function* slowly(beforeLast: () => Promise<unknown> = pause): AsyncGenerator<[string, number]> {
  await pause();
  yield ['other', 1];
  await beforeLast();
  yield ['key', 2];
}

/** Each begins with the value 1 in the key, and should end with these values. */
const lastWrites: [string, (store: Store<number>) => Promise<unknown>, number[]][] = [
  ['put', (store) => store.put('key', 2), [1, 2]],
  ['delete', (store) => store.delete('key'), []],
  ['update', (store) => store.update('key', () => 2), [2]],
  ['queued updates', (store) => Promise.all([1, 2, 3, 4].map(() => store.update('key', ([n = 0]) => n + 1))), [5]],
  ['putMany', (store) => all(store.putMany(slowly())), [1, 2]],
  [
    'a put after its get',
    async (store) => store.put('key', 2, await store.get('key').then(({ context }) => ({ context }))),
    [2],
  ],
];

test.each(lastWrites)('the store closes after %s of its last component', async (_, write, expected) => {
  const other = await opener.openStore({ room: 'kitchen', signaling, codec: json<number>(), ports: portsOf() });
  onTestFinished(() => other.close());
  const ports = portsOf();
  const app = using(() => useStore({ room: 'kitchen', signaling, codec: json<number>(), ports }));
  const { unmount } = await render(app.component, {});
  await until(() => opened(app.now()));
  const store = opened(app.now());
  await store.put('key', 1);
  delayMessages(ports.transport);
  const written = write(store);
  await unmount();
  await written;
  await vi.waitFor(() => expect(store.closed.aborted).toBe(true));
  expect((await other.get('key')).values.toSorted()).toEqual(expected);
});

test('a component that comes while the last writes are under way keeps the store open', async () => {
  const ports = portsOf();
  const app = using(() => useStore({ room: 'kitchen', signaling, codec: json<number>(), ports }));
  const { unmount } = await render(app.component, {});
  await until(() => opened(app.now()));
  let goOn = (): void => undefined;
  const hasCome = new Promise<void>((resolve) => {
    goOn = resolve;
  });
  const written = all(opened(app.now()).putMany(slowly(() => hasCome)));
  await unmount();
  // An unused store closes in the next task.
  await nextTask();
  await render(app.component, {});
  goOn();
  await written;
  await nextTask();
  expect(openStore).toHaveBeenCalledTimes(1);
  expect((await opened(app.now()).get('key')).values).toEqual([2]);
});

test('more components than a store has watchers can use one key', async () => {
  const ports = portsOf();
  const states: string[] = [];
  const row = ({ at }: { at: number }) => {
    const { store } = useStore({ room: 'kitchen', signaling, codec: checked('name'), ports });
    states[at] = useKey(store, 'key').state;
    return null;
  };
  await render(() => Array.from({ length: 1100 }, (_, at) => createElement(row, { key: at, at })), {});
  await expect.poll(() => act(async () => new Set(states)), { timeout: 20_000 }).toEqual(new Set(['ready']));
});

test('a text field keeps each letter, and its last ones are written after it has gone', async () => {
  const other = await opener.openStore({ room: 'kitchen', signaling, codec: json<string>(), ports: portsOf() });
  onTestFinished(() => other.close());
  const ports = portsOf();
  const app = using(() => {
    const { store } = useStore({ room: 'kitchen', signaling, codec: json<string>(), ports });
    return { store, ...useKey(store, 'title', (all) => all.at(-1) ?? '') };
  });
  const { unmount } = await render(app.component, {});
  await until(() => expect(app.now().state).toBe('ready'));
  const store = opened(app.now());
  delayMessages(ports.transport);
  const receipts: Promise<unknown>[] = [];
  for (const typed of ['t', 'te', 'tea']) {
    act(() => void receipts.push(app.now().update(() => typed)));
    expect(app.now().value).toBe(typed);
  }
  await unmount();
  await Promise.all(receipts);
  expect((await other.get('title')).values).toEqual(['tea']);
  await vi.waitFor(() => expect(store.closed.aborted).toBe(true));
});

test('an update of a key that the codec cannot read fails with a context that replaces it', async () => {
  const ports = portsOf();
  const bytes = using(() => useStore({ room: 'kitchen', signaling, ports }));
  const text = using(() => useKey(useStore({ room: 'kitchen', signaling, codec: json(), ports }).store, 'key'));
  await render(bytes.component, {});
  await render(text.component, {});
  await until(() => opened(bytes.now()));
  await act(() => opened(bytes.now()).put('key', Uint8Array.of(0xff)));
  const error = await act(() => text.now().update(String).catch(Object));
  expect(error).toBeInstanceOf(DecodeError);
  expect(error.context).toBe((await opened(bytes.now()).get('key')).context);
});
