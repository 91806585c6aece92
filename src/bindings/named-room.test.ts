// @vitest-environment happy-dom
/** Components that pass the result of `useStore`, or a `StoreController`. */
import { html, LitElement } from 'lit';
import { act, createElement, useEffect, useMemo } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { json } from '../api/codec.ts';
import { ClosedError } from '../api/errors.ts';
import { createSealedSecret } from '../room/secret/sealed-secret.ts';
import { openStore } from '../store/open-store.ts';
import { CollectionController, KeyController, PresenceController, StoreController, SyncController } from './lit.ts';
import { render, roots, using } from './react.fixture.ts';
import { type Opening, useCollection, useKey, usePresence, useStore, useSync } from './react.ts';
import { type Room, slowRoom, until } from './rooms.fixture.ts';

const quiet = { onError: () => undefined };

afterEach(() => {
  document.body.replaceChildren();
  vi.restoreAllMocks();
});

const useList = (opening: Opening<unknown>) => ({
  opening,
  ...useCollection(opening, 'todo/', quiet),
  presence: usePresence(opening),
});

test('each hook takes a copy of an opening, and what was set while it opened arrives', async () => {
  const room = slowRoom();
  const { component, now } = using(() => {
    const opening = { ...useStore({ ...room.options, codec: json<number>() }) };
    return { ...useList(opening), key: useKey(opening, 'count'), sync: useSync(opening) };
  });
  await render(component, {});
  const { set, presence } = now();
  act(() => void set('early', {}));
  presence.set({ reads: 'list' });
  room.admit();
  await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0, key: { state: 'ready' } }));
  await act(() => set('late', {}));
  await act(() => now().key.update(([count = 0]) => count + 1));
  expect([[...now().items.keys()], now().key.values, now().presence.states.size]).toEqual([['early', 'late'], [1], 1]);
  await until(() => expect(now().sync.unsynced).toBe(3));
});

test('of two rooms that are opening, each edit reaches its own', async () => {
  const [own, team] = [slowRoom(), slowRoom()];
  const { component, now } = using(({ room }: { room: Room }) => {
    const [ofOwn, ofTeam] = [useStore(own.options), useStore(team.options)];
    return useList(room === own ? ofOwn : ofTeam);
  });
  const { show } = await render(component, { room: own });
  const { set, presence } = now();
  act(() => void set('private', {}));
  presence.set({ reads: 'diary' });
  await show({ room: team });
  act(() => void now().set('shared', {}));
  team.admit();
  await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0 }));
  act(() => void set('late', {}));
  expect([[...now().items.keys()], now().presence.states.size]).toEqual([['shared'], 0]);
  own.admit();
  await show({ room: own });
  await until(() => expect([...now().items.keys()]).toEqual(['late', 'private']));
});

const useEdits = (source: Opening<number>) => {
  const [key, list, presence] = [useKey(source, 'count'), useCollection(source, 'todo/', quiet), usePresence(source)];
  const [{ update }, { set }] = [key, list];
  useEffect(() => void update(([count = 0]) => count + 1).catch(() => undefined), [update]);
  useEffect(() => void set(`${Math.random()}`, {}), [set]);
  return { key, list, presence };
};

const counting = (room: Room) => ({ ...room.options, codec: json<number>() });

test('an effect does not edit again when its store opens', async () => {
  const room = slowRoom();
  const { component, now } = using(() => useEdits(useStore(counting(room))));
  await render(component, {});
  const early = now();
  act(() => early.presence.set({ reads: 'list' }));
  room.admit();
  await until(() => expect(now()).toMatchObject({ key: { state: 'ready' }, list: { status: 'live', pending: 0 } }));
  await act(() => now().key.update(([count = 0]) => count));
  // StrictMode runs the effects of the first render twice.
  expect([now().key.values, now().list.items.size]).toEqual([[2], 2]);
  expect([now().list.undo, now().presence.set]).toEqual([early.list.undo, early.presence.set]);
  act(() => early.presence.set({ reads: 'diary' }));
  await until(() => expect([...now().presence.states.values()]).toEqual([{ reads: 'diary' }]));
});

test('functions that were kept when a store opened do not follow the component to another room', async () => {
  const [own, team] = [slowRoom(), slowRoom()];
  const { component, now } = using(({ room }: { room: Room }) => {
    const [ofOwn, ofTeam] = [useStore(counting(own)), useStore(counting(team))];
    const opening = room === own ? ofOwn : ofTeam;
    return { ...useList(opening), key: useKey(opening, 'count') };
  });
  const { show } = await render(component, { room: own });
  const { set, key, presence } = now();
  for (const room of [own, team]) room.admit();
  await until(() => expect(now().status).toBe('live'));
  await show({ room: team });
  await until(() => expect(now()).toMatchObject({ status: 'live', key: { state: 'ready' } }));
  presence.set({ reads: 'diary' });
  await act(() => Promise.all([set('private', {}), key.update(() => 1)]));
  expect([now().items.size, now().key.values, now().presence.states.size]).toEqual([0, [], 0]);
  await show({ room: own });
  await until(() => expect([[...now().items.keys()], now().key.values]).toEqual([['private'], [1]]));
});

test('the functions of controllers stay the same when their store opens', async () => {
  const room = slowRoom();
  class Visits extends LitElement {
    readonly opening = new StoreController(this, () => counting(room));
    readonly key = new KeyController(this, () => [this.opening, 'count']);
    readonly list = new CollectionController(this, () => [this.opening, 'todo/']);
    readonly presence = new PresenceController(this, () => [this.opening]);
  }
  customElements.define('steady-visits', Visits);
  const { key, list, presence } = document.body.appendChild(new Visits());
  const functions = () => [key.update, key.delete, list.set, list.patch, presence.set];
  const early = functions();
  room.admit();
  await until(() => expect(list.status).toBe('live'));
  expect(functions()).toEqual(early);
});

const useForm = (opening: Opening<number>) => ({
  list: useCollection(opening, 'todo/', quiet),
  count: useKey(opening, 'count'),
});

test('the edits of a form that has gone are stored, in call order with those of other components', async () => {
  const room = slowRoom();
  const options = { ...room.options, codec: json<number>() };
  const [page, form] = [using(() => useForm(useStore(options))), using(() => useForm(useStore(options)))];
  await render(page.component, {});
  const { unmount } = await render(form.component, {});
  act(() => {
    void page.now().list.set('plan', { title: 'Plan' });
    void form.now().list.patch('plan', { title: 'Plan B', done: false });
    void page.now().list.patch('plan', { done: true });
    void form.now().count.update(() => 1);
    void page.now().count.update(([count = 0]) => 10 * count);
  });
  await unmount();
  await until(() => expect(page.now().list.pending).toBe(2));
  room.admit();
  await until(() =>
    expect(page.now()).toMatchObject({ list: { status: 'live', pending: 0 }, count: { values: [10] } }),
  );
  expect([...page.now().list.items]).toEqual([['plan', { title: 'Plan B', done: true }]]);
});

test('a store goes on opening for the edits of its last component, and then closes for good', async () => {
  const room = slowRoom();
  const { storage } = room.options.ports;
  const [open, close] = [vi.spyOn(storage, 'open'), vi.spyOn(storage, 'close')];
  const { component, now } = using(() => useForm(useStore({ ...room.options, codec: json<number>() })));
  const { unmount } = await render(component, {});
  const { list, count } = now();
  const edits = await act(async () => [list.set('plan', {}), count.update(() => 1)]);
  await unmount();
  await until(() => expect(open).toHaveBeenCalled());
  room.admit();
  expect(await Promise.all(edits)).toMatchObject([{ quorum: 'met' }, { quorum: 'met' }]);
  await until(() => expect(close).toHaveBeenCalled());
  await expect(list.set('late', {})).rejects.toThrow(ClosedError);
  await expect(count.delete()).rejects.toThrow(ClosedError);
  expect(open).toHaveBeenCalledTimes(1);
});

test("if the opening fails, a key's edit fails, and an item's waits while a component may retry", async () => {
  const room = slowRoom();
  vi.spyOn(room.options.ports.storage, 'open').mockRejectedValue(new Error('no disk'));
  const { component, now } = using(() => useForm(useStore({ ...room.options, codec: json<number>() })));
  const { unmount } = await render(component, {});
  const { list, count } = now();
  const [ofItem] = await act(async () => [list.set('plan', {})]);
  await act(() => expect(count.update(() => 1)).rejects.toThrow('could not be opened'));
  await until(() => expect(now().list.pending).toBe(1));
  await unmount();
  await expect(ofItem).rejects.toThrow('could not be opened');
});

test('a component with an inline schema can undo its early edit', async () => {
  const room = slowRoom();
  const { component, now } = using(() => useCollection(useStore(room.options), 'todo/', { schema: z.object({}) }));
  await render(component, {});
  act(() => void now().set('early', {}));
  room.admit();
  await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0, canUndo: true }));
});

test('an early edit stores its fields as they were at the call', async () => {
  const room = slowRoom();
  const { component, now } = using(() => useList(useStore(room.options)));
  await render(component, {});
  const [draft, change] = [{ title: 'Tea' }, { done: true }];
  act(() => {
    void now().set('first', draft);
    void now().patch('first', change);
  });
  draft.title = '';
  change.done = false;
  room.admit();
  await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0 }));
  expect([...now().items]).toEqual([['first', { title: 'Tea', done: true }]]);
});

test('an edit while a page hydrates reaches its room', async () => {
  const room = slowRoom();
  const { component, now } = using(() => {
    const list = useList(useStore(room.options));
    // biome-ignore lint/correctness/useExhaustiveDependencies: only the first render, which has the server's state.
    useEffect(() => void list.set('first', {}), []);
    return list;
  });
  await act(async () => roots.add(hydrateRoot(document.createElement('div'), createElement(component))));
  room.admit();
  await until(() => expect([...now().items.keys()]).toEqual(['first']));
});

test('a wrapper with the members of an opening is a store', async () => {
  const room = slowRoom();
  room.admit();
  const store = await openStore(room.options);
  onTestFinished(() => store.close());
  const wrapper = { ...store, store: undefined, retry: () => undefined };
  const { component, now } = using(() => useKey(wrapper, 'count'));
  await render(component, {});
  await until(() => expect(now().state).toBe('ready'));
});

test.each([
  ['options', () => undefined],
  // biome-ignore lint/suspicious/noExplicitAny: only `exactOptionalPropertyTypes` forbids this.
  ['secret', (options: object): any => ({ ...options, secret: undefined })],
])('without its %s, a component opens nothing, and its edits fail', async (_, without) => {
  const room = slowRoom();
  room.admit();
  const options = { ...room.options, secret: createSealedSecret() };
  const open = vi.spyOn(options.ports.storage, 'open');
  const { component, now } = using(({ isLoaded }: { isLoaded: boolean }) =>
    useList(useStore(isLoaded ? options : without(options))),
  );
  const { show } = await render<{ isLoaded: boolean }>(component, { isLoaded: false });
  const { set } = now();
  await act(() => expect(set('early', {})).rejects.toThrow('had no room'));
  await until(() => expect(now()).toMatchObject({ opening: { state: 'opening' }, error: expect.any(ClosedError) }));
  expect(open).not.toHaveBeenCalled();

  await show({ isLoaded: true });
  await until(() => expect(now().status).toBe('live'));
  await act(() => expect(set('late', {})).rejects.toThrow('had no room'));
  expect(now().items.size).toBe(0);
  const { store } = now().opening;
  await show({ isLoaded: false });
  await until(() => expect([now().opening.store, store?.closed.aborted]).toEqual([undefined, true]));
});

test('an undefined secret opens the public room only on purpose', async () => {
  const room = slowRoom();
  room.admit();
  const missing: object = { secret: undefined };
  await expect(openStore({ ...room.options, ...missing })).rejects.toThrow(TypeError);
  const { component, now } = using(() => useStore({ ...room.options, ...missing, allowPublic: true }));
  await render(component, {});
  await until(() => expect(now().state).toBe('ready'));
});

test.each([
  ['an opening without options', (opening: Opening<unknown>) => opening],
  ['an undefined store', (opening: Opening<unknown>) => opening.store],
])('an effect that seeds %s ends with its item stored, and no error', async (_, sourceOf) => {
  const room = slowRoom();
  const { component, now } = using(({ options }: Partial<Room>) => {
    const list = useCollection(sourceOf(useStore(options)), 'todo/', quiet);
    const { seed } = list;
    useEffect(() => void seed('main', { theme: 'light' }), [seed]);
    return list;
  });
  const { show } = await render<Partial<Room>>(component, {});
  expect(now().error).toBeInstanceOf(ClosedError);
  await show(room);
  room.admit();
  await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0, items: { size: 1 } }));
  expect(now().error).toBeUndefined();
});

test('nothing that was meant for an undefined store reaches the store that comes', async () => {
  const room = slowRoom();
  const { component, now } = using(() => {
    const { store } = useStore(room.options);
    return { ...useCollection(store, 'todo/', quiet), presence: usePresence(store) };
  });
  await render(component, {});
  const { set, presence } = now();
  await act(() => expect(set('early', {})).rejects.toThrow('pass the result of useStore'));
  act(() => presence.set({ reads: 'diary' }));
  room.admit();
  await until(() => expect(now().status).toBe('live'));
  const refused = { error: expect.any(ClosedError) };
  expect(now()).toMatchObject({ ...refused, items: { size: 0 }, presence: { ...refused, states: { size: 0 } } });
  await act(() => expect(set('late', {})).rejects.toThrow(ClosedError));

  act(() => now().presence.set({ reads: 'list' }));
  await act(() => now().set('next', {}));
  expect([[...now().items.keys()], now().error, now().presence.error]).toEqual([['next'], undefined, undefined]);
});

/** A collection of its own, which is still opening when the effect runs. */
function useEarlySet(opening: Opening<unknown>): void {
  const { set } = useCollection(opening, 'todo/', { version: 1 });
  useEffect(() => void set('a', { title: 'default' }), [set]);
}

test('`conflicts` is another function when its answer changes, and only then', async () => {
  const room = slowRoom();
  room.admit();
  const { component, now } = using(() => {
    const list = useList(useStore(room.options));
    const { conflicts } = list;
    return { ...list, memoized: useMemo(() => conflicts('a'), [conflicts]) };
  });
  await render(component, {});
  await until(() => expect(now().status).toBe('live'));
  const { conflicts, opening } = now();
  await act(() => now().set('a', { title: 'mine' }));
  expect(now().conflicts).toBe(conflicts);

  // A set that could not see the item leaves a conflict.
  await render(using(() => useEarlySet(opening)).component, {});
  await until(() => expect(now().memoized).toEqual({ title: ['mine'] }));
  await act(() => now().patch('a', { title: 'ours' }));
  expect(now().memoized).toEqual({});
});

class List extends LitElement {
  static override properties = { opening: {} };
  declare opening: StoreController<number> | undefined;
  readonly todos = new CollectionController(this, () => [this.opening, 'todo/'], quiet);
  readonly count = new KeyController(this, () => [this.opening, 'count']);
  readonly people = new PresenceController(this, () => [this.opening]);
  readonly sync = new SyncController(this, () => this.opening);
}
customElements.define('test-list', List);

class Page extends LitElement {
  static override properties = { room: {} };
  declare room: Room | undefined;
  // The order of the controllers does not matter.
  readonly todos: CollectionController = new CollectionController(this, () => [this.opening, 'todo/'], quiet);
  readonly count: KeyController<number> = new KeyController(this, () => [this.opening, 'count']);
  readonly people: PresenceController = new PresenceController(this, () => [this.opening]);
  readonly opening = new StoreController(this, () => this.room && { ...this.room.options, codec: json<number>() });

  override render() {
    return html`<test-list .opening=${this.opening}></test-list>`;
  }
}
customElements.define('test-page', Page);

test('a controller names its room before the first update, while another room is opening', async () => {
  const [other, room] = [slowRoom(), slowRoom()];
  await document.body.appendChild(Object.assign(new Page(), { room: other })).updateComplete;
  const page = document.body.appendChild(Object.assign(new Page(), { room }));
  const edit = page.todos.set('early', {});
  const update = page.count.update(() => 1);
  page.people.set({ reads: 'list' });
  room.admit();
  await Promise.all([edit, update]);
  expect([[...page.todos.items.keys()], page.people.states.size]).toEqual([['early'], 1]);
});

test('the edit of an element that is never connected opens no store', async () => {
  const room = slowRoom();
  const open = vi.spyOn(room.options.ports.storage, 'open');
  await expect(Object.assign(new Page(), { room }).todos.set('early', {})).rejects.toThrow(ClosedError);
  expect(open).not.toHaveBeenCalled();
});

test("an element follows the room of its parent's controller", async () => {
  const [own, team] = [slowRoom(), slowRoom()];
  const page = document.body.appendChild(new Page());
  await page.updateComplete;
  const list = page.renderRoot.querySelector('test-list') as List;
  await expect(list.todos.set('nowhere', {})).rejects.toThrow('had no room');
  page.room = own;
  await page.updateComplete;
  const earlier = list.todos.set('private', {});
  page.room = team;
  await page.updateComplete;
  const edit = list.todos.set('shared', {});
  team.admit();
  own.admit();
  await Promise.all([edit, earlier]);
  await until(() => expect([list.count.state, list.sync.state.unsynced]).toEqual(['ready', 1]));
  expect([[...list.todos.items.keys()], list.people.self]).toEqual([['shared'], page.opening.store?.view().self.id]);
  page.room = undefined;
  await until(() => expect([list.todos.items.size, list.count.state]).toEqual([0, 'loading']));
});
