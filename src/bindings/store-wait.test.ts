// @vitest-environment happy-dom
/** Components that pass `store`, which names no room while it opens. */
import { LitElement } from 'lit';
import { act, createElement, memo, useEffect, useState } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Store } from '../api/api.ts';
import { ClosedError } from '../api/errors.ts';
import { openStore } from '../store/open-store.ts';
import { CollectionController, StoreController } from './lit.ts';
import { render, using } from './react.fixture.ts';
import { useCollection, usePresence, useStore } from './react.ts';
import { type Room, slowRoom, until } from './rooms.fixture.ts';

type Props = { room: Room };
const quiet = { onError: () => undefined };

function useOwnStore(room: Room): Store<unknown> | undefined {
  const [opened, setOpened] = useState<{ room: Room; store: Store<unknown> }>();
  useEffect(() => {
    const left = new AbortController();
    openStore({ ...room.newOptions(), signal: left.signal }).then(
      (store) => setOpened({ room, store }),
      () => undefined,
    );
    return () => left.abort();
  }, [room]);
  return opened?.room === room ? opened.store : undefined;
}

const useSharedStore = (room: Room) => useStore(room.options).store;

test.each([
  ['useStore', useSharedStore, false],
  ['useStore beside a component of the next room', useSharedStore, true],
  ['openStore', useOwnStore, false],
])(
  '[BIND-9] [BIND-10] with %s, nothing that was meant for an unopened room reaches the next one',
  async (_, useRoom, hasSidebar) => {
    const [own, team] = [slowRoom(), slowRoom()];
    const onError = vi.fn();
    const { component, now } = using(({ store }: { store: Store<unknown> | undefined }) => ({
      ...useCollection(store, 'todo/', { onError }),
      presence: usePresence(store),
    }));
    const list = memo(component);
    if (hasSidebar) await render(using(() => useStore(team.options)).component, {});
    const { show } = await render(({ room }: Props) => createElement(list, { store: useRoom(room) }), { room: own });
    const { set, presence } = now();
    act(() => void set('private', {}));
    presence.set({ reads: 'diary' });
    await show({ room: team });
    act(() => void set('late', {}));
    act(() => void now().set('shared', {}));
    team.admit();
    await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0 }));
    expect([...now().items.keys()]).toEqual(['shared']);
    expect([now().error, now().presence.states.size]).toEqual([expect.any(ClosedError), 0]);
    await act(() => expect(set('later', {})).rejects.toThrow(ClosedError));
    expect(onError.mock.calls.map(([, id]) => id)).toEqual(['private', 'late', 'later']);
    await act(() => now().set('next', {}));
    expect(now().error).toBeUndefined();
  },
);

test('[BIND-9] a component that picks among stores takes no edit to the one that has opened meanwhile', async () => {
  const [own, team] = [slowRoom(), slowRoom()];
  const { component, now } = using(({ room }: Props) => {
    const [ofOwn, ofTeam] = [useSharedStore(own), useSharedStore(team)];
    return { ofTeam, ...useCollection(room === own ? ofOwn : ofTeam, 'todo/', quiet) };
  });
  const { show } = await render(component, { room: own });
  act(() => void now().set('private', {}));
  team.admit();
  await until(() => expect(now().ofTeam).toBeDefined());
  await show({ room: team });
  await until(() => expect(now().status).toBe('live'));
  expect([now().items.size, now().error]).toEqual([0, expect.any(ClosedError)]);
});

test('[BIND-9] rooms that open side by side each get their edits', async () => {
  const both = [slowRoom(), slowRoom()].map((room) => ({
    room,
    ...using(() => useCollection(useSharedStore(room), 'todo/')),
  }));
  for (const { room, component, now } of both) {
    await render(component, {});
    act(() => void now().set(room.options.room, {}));
  }
  for (const { room, now } of both) {
    room.admit();
    await until(() => expect([...now().items.keys()]).toEqual([room.options.room]));
  }
});

test('[BIND-9] an edit after a store has ended does not reach the next room', async () => {
  const [ada, ben] = [slowRoom(), slowRoom()];
  for (const { admit } of [ada, ben]) admit();
  const { component, now } = using(({ room }: Props) => {
    const store = useSharedStore(room);
    return { store, ...useCollection(store, 'todo/', quiet) };
  });
  const { show } = await render(component, { room: ada });
  await until(() => expect(now().status).toBe('live'));
  await act(async () => now().store?.close());
  act(() => void now().set('of Ada', {}));
  await show({ room: ben });
  await until(() => expect(now().status).toBe('live'));
  expect([now().items.size, now().error]).toEqual([0, expect.any(ClosedError)]);
});

test('[BIND-9] a controller takes no edit to its next room or prefix', async () => {
  const [own, team] = [slowRoom(), slowRoom()];
  class Todos extends LitElement {
    shown = { room: own, prefix: 'todo/' };
    readonly opening = new StoreController(this, () => this.shown.room.options);
    readonly todos = new CollectionController(this, () => [this.opening.store, this.shown.prefix], quiet);
  }
  customElements.define('test-todos', Todos);
  const element = document.body.appendChild(new Todos());
  onTestFinished(() => element.remove());
  const edits: Promise<unknown>[] = [];
  for (const shown of [element.shown, { room: own, prefix: 'done/' }, { room: team, prefix: 'done/' }]) {
    element.shown = shown;
    element.requestUpdate();
    await element.updateComplete;
    edits.push(element.todos.set(`edit ${edits.length}`, {}));
  }
  team.admit();
  await Promise.allSettled(edits);
  expect([[...element.todos.items.keys()], element.todos.error]).toEqual([['edit 2'], expect.any(ClosedError)]);
});

/** A list whose page opens the stores. It has made an edit while the first rooms were opening. */
async function listBehind(...first: Room[]) {
  const open = (room: Room) => {
    const left = new AbortController();
    onTestFinished(() => left.abort());
    return openStore({ ...room.options, signal: left.signal });
  };
  const { component, now } = using(({ store }: { store?: Store<unknown> }) => ({
    ...useCollection(store, 'todo/', quiet),
    presence: usePresence(store),
  }));
  const { show } = await render(component, {});
  const opening = await act(async () => first.map(open));
  const { set, presence } = now();
  act(() => void set('early', {}));
  presence.set({ reads: 'list' });
  const enter = async (store: Store<unknown>): Promise<void> => {
    await show({ store });
    await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0 }));
  };
  return { open, opening, now, set, enter };
}

test.each([1, 2])('[BIND-9] [BIND-10] edits reach a room that opens after %i others have opened', async (count) => {
  const [account, index, list] = [slowRoom(), slowRoom(), slowRoom()];
  const { open, opening, now, set, enter } = await listBehind(account);
  for (const { admit } of [account, index, list]) admit();
  await act(() => Promise.all(opening));
  if (count === 2) await act(() => open(index));
  await enter(await act(() => open(list)));
  await act(() => set('late', {}));
  expect([[...now().items.keys()], now().presence.states.size]).toEqual([['early', 'late'], 1]);
});

test.each([
  'was still opening',
  'has closed',
  'was closing',
  'was open, but closed before the component got its store,',
])('[BIND-9] an edit is refused with advice if the first room %s when the next one began', async (fate) => {
  const [own, team] = [slowRoom(), slowRoom()];
  const { open, opening, now, enter } = await listBehind(own);
  const early = fate === 'was still opening' ? open(team) : undefined;
  for (const { admit } of [own, team]) admit();
  const [first] = await act(() => Promise.all(opening));
  if (fate === 'has closed') await first?.close();
  if (fate === 'was closing') void first?.close();
  const next = await act(() => early ?? open(team));
  if (fate.startsWith('was open,')) await first?.close();
  await enter(next);
  expect([now().items.size, now().presence.states.size]).toEqual([0, 0]);
  expect(String(now().error)).toMatch(/ClosedError.*pass the result of useStore/);
});

test('[BIND-9] [BIND-12] an edit through `store` while a secret is missing does not reach the next room', async () => {
  const team = slowRoom();
  const { component, now } = using(({ room }: Partial<Props>) =>
    useCollection(useStore(room?.options).store, 'todo/', quiet),
  );
  const { show } = await render<Partial<Props>>(component, {});
  act(() => void now().set('private', {}));
  await show({ room: team });
  act(() => void now().set('shared', {}));
  team.admit();
  await until(() => expect(now()).toMatchObject({ status: 'live', pending: 0 }));
  expect([[...now().items.keys()], now().error]).toEqual([['shared'], expect.any(ClosedError)]);
});

test('[BIND-9] a component that waits for its secret refuses no edit of a list that comes later', async () => {
  const list = slowRoom();
  await render(using(() => useStore(undefined)).component, {});
  const { open, now, enter } = await listBehind();
  list.admit();
  await enter(await act(() => open(list)));
  expect([...now().items.keys()]).toEqual(['early']);
});
