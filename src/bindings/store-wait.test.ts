// @vitest-environment happy-dom
/** Components that change their room while it opens. */
import { LitElement } from 'lit';
import { act, createElement, memo, useEffect, useState } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Store } from '../api/api.ts';
import { ClosedError } from '../api/errors.ts';
import { openStore } from '../store/open-store.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { CollectionController, StoreController } from './lit.ts';
import { render, using } from './react.fixture.ts';
import { useCollection, usePresence, useStore } from './react.ts';

const until = (check: () => void) =>
  vi.waitFor(
    async () => {
      await act(() => new Promise((resolve) => setTimeout(resolve, 5)));
      check();
    },
    { interval: 1, timeout: 20_000 },
  );

let rooms = 0;

/** Its stores open only after `admit`. */
function slowRoom() {
  let admit = (): void => undefined;
  const admitted = new Promise<void>((resolve) => {
    admit = resolve;
  });
  onTestFinished(() => admit());
  const room = `room ${++rooms}`;
  const newOptions = () => {
    const storage = new MemoryStorage();
    const open = storage.open.bind(storage);
    storage.open = (...given) => admitted.then(() => open(...given));
    return { room, signaling: 'ws://127.0.0.1:7420', ports: { transport: new MemoryHub().transport(), storage } };
  };
  return { admit, newOptions, options: newOptions() };
}

type Room = ReturnType<typeof slowRoom>;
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
