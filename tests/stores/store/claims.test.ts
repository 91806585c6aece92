/** `met` and `never` are claims about other nodes. A store makes them only when they hold. */
import { describe, expect, test, vi } from 'vitest';
import type { Store, StoreOptions, Versions } from '../../../src/api/api.ts';
import { QuorumError } from '../../../src/api/errors.ts';
import type { TransportHandlers } from '../../../src/api/ports.ts';
import {
  type CartItems,
  heal,
  idOf,
  isolate,
  newDisk,
  open,
  optionsOn,
  ring,
  until,
  within,
} from '../../../src/store/store.fixture.ts';
import type { MemoryDisk } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

/** Returns the list of all that a watcher is told, which grows. */
function watching(store: Store<CartItems>, key: string): string[] {
  const told: string[] = [];
  const loop = async () => {
    for await (const versions of store.watch(key)) told.push(claimOf(versions));
  };
  loop().catch((error: unknown) => told.push(String(error)));
  return told;
}

const claimOf = ({ values, found, quorum }: Versions<CartItems>): string => `${values.join(' ') || found}, ${quorum}`;

/** A visitor of a ring of three that has no link to any member. */
async function offlineVisitor() {
  const { a, hub, opened } = await ring(3);
  await within(a.put('list', ['tea']));
  const visitor = await open(hub, undefined, { join: 'visit' });
  const all = [...opened, visitor];
  const goOffline = async () => {
    isolate(all, visitor);
    await until(() => visitor.view().members.every(({ status }) => status !== 'up'));
  };
  return { a, visitor, all, goOffline };
}

describe('a watcher', () => {
  test('[WATCH-5] with all owners within reach is told each state once, as met', async () => {
    const { a, b } = await ring(5);
    await within(a.put('list', ['tea']));
    const [told, ofNothing] = [watching(b, 'list'), watching(b, 'other')];
    await vi.advanceTimersByTimeAsync(12_000);
    await within(a.update('list', () => ['rum']));
    await vi.advanceTimersByTimeAsync(100);
    await within(a.delete('list'));
    await vi.advanceTimersByTimeAsync(12_000);
    expect(told).toEqual(['tea, met', 'rum, met', 'deleted, met']);
    expect(ofNothing).toEqual(['never, met']);
  });

  test('[WATCH-5] that goes offline keeps its value, and is told its own write as under', async () => {
    const { visitor, goOffline } = await offlineVisitor();
    const told = watching(visitor, 'list');
    await until(() => told.length > 0);
    await goOffline();
    await vi.advanceTimersByTimeAsync(30_000);
    await within(visitor.put('list', ['rum']));
    await until(() => told.length > 1);
    expect(told).toEqual(['tea, met', expect.stringMatching(/^(tea rum|rum tea), under$/)]);
  });

  test('[WATCH-6] that begins offline is told when it is certain that a key has no value', async () => {
    const { visitor, all, goOffline } = await offlineVisitor();
    await goOffline();
    const [told, ofNothing] = [watching(visitor, 'list'), watching(visitor, 'other')];
    await vi.advanceTimersByTimeAsync(30_000);
    heal(all);
    await vi.advanceTimersByTimeAsync(15_000);
    expect(told).toEqual(['never, under', expect.stringMatching(/^tea/)]);
    expect(ofNothing).toEqual(['never, under', 'never, met']);
  });

  test('[WATCH-5] that joins an older watch of the key while offline is not told met', async () => {
    const { visitor, goOffline } = await offlineVisitor();
    watching(visitor, 'other');
    await vi.advanceTimersByTimeAsync(12_000);
    await goOffline();
    const told = watching(visitor, 'other');
    await vi.advanceTimersByTimeAsync(12_000);
    expect(told).toEqual(['never, under']);
  });
});

describe('a node that has not heard from the signaling server', () => {
  /** Opens a store that meets no other node. Its server answers when `answer` is called. */
  async function withoutServer(disk: MemoryDisk, more: Partial<StoreOptions<CartItems>> = {}, answersInMs?: number) {
    const hub = new MemoryHub();
    const transport = hub.transport();
    const { start } = transport;
    let handlers: TransportHandlers | undefined;
    const answer = (): void => {
      transport.signaling = () => 'open';
      handlers?.changed();
    };
    transport.signaling = () => 'connecting';
    transport.start = (self, given) => {
      handlers = given;
      start(self, given);
    };
    if (answersInMs !== undefined) {
      const answered = new Promise((resolve) => setTimeout(resolve, answersInMs)).then(answer);
      transport.introduced = () => answered.then(() => []);
    }
    const store = await open(hub, disk, { ...more, ports: { ...optionsOn(hub, disk).ports, transport } });
    return { store, transport, answer };
  }

  test('[PUT-15] calls no answer met until the server says that it is alone', async () => {
    const { store, transport, answer } = await withoutServer(newDisk());
    const told = watching(store, 'other');
    expect(await within(store.put('list', ['tea']))).toMatchObject({ quorum: 'under', acks: [idOf(store)] });
    expect(claimOf(await within(store.get('list')))).toBe('tea, under');
    expect(claimOf(await within(store.get('other', { r: 1 })))).toBe('never, under');
    const keys = store.keys();
    for await (const key of keys) expect(key).toBe('list');
    expect(keys.unreached).toEqual([idOf(store)]);
    await vi.advanceTimersByTimeAsync(15_000);
    expect(told).toEqual(['never, under']);

    answer();
    await until(() => told.at(-1) === 'never, met');
    transport.signaling = () => 'connecting';
    expect((await within(store.put('list', ['rum']))).quorum).toBe('met');
  });

  test('[PUT-15] rejects its writes if it is told to, also after a reload', async () => {
    const disk = newDisk();
    await (await open(new MemoryHub(), disk)).close();
    const { store } = await withoutServer(disk, { underQuorum: 'reject' });
    await expect(within(store.put('list', ['tea']))).rejects.toThrow(QuorumError);
  });

  test('[PUT-16] waits a moment for the server after a reload, if it was alone', async () => {
    const disk = newDisk();
    await (await open(new MemoryHub(), disk)).close();
    const { store } = await withoutServer(disk, {}, 300);
    expect((await within(store.put('list', ['tea']))).quorum).toBe('met');
  });
});
