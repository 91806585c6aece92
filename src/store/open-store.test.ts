import { expect, test, vi } from 'vitest';
import { SignalingError } from '../api/errors.ts';
import { takeFailure } from '../api/failed-opening.ts';
import { timerClock } from '../runtime/timer-clock.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { openStore } from './open-store.ts';
import { newDisk, open, optionsOn, until, within } from './store.fixture.ts';

const full = new SignalingError('full', 'the signaling server has no place');

test('[SIG-3] a signaling server that refuses this tab ends the opening, with a named error', async () => {
  const hub = new MemoryHub();
  const transport = hub.transport();
  transport.introduced = () => Promise.reject(full);
  const ports = { transport, storage: new MemoryStorage(newDisk()) };
  await expect(within(openStore({ ...optionsOn(hub), ports }))).rejects.toBe(full);
  expect(transport.signaling()).toBe('closed');
});

test('[SIG-3] a signaling server that refuses an open store is an alarm, for as long as it lasts', async () => {
  const hub = new MemoryHub();
  const transport = hub.transport();
  const store = await open(hub, undefined, { ports: { transport, storage: new MemoryStorage(newDisk()) } });
  let signaling: string | undefined = full.message;
  transport.troubles = () => ({ signaling, 'no-links': undefined });
  transport.heal();
  await until(() => store.view().alarms.some(({ code }) => code === 'signaling'));
  expect(store.view().alarms).toMatchObject([{ code: 'signaling', message: full.message }]);
  signaling = undefined;
  transport.heal();
  await until(() => store.view().alarms.length === 0);
});

test('an opening says what it waits for', async () => {
  const waitsFor: string[] = [];
  const hub = new MemoryHub();
  const disk = newDisk();
  const onWaiting = (what: string): number => waitsFor.push(what);
  await (await open(hub, disk, { onWaiting })).close();
  expect(waitsFor).toEqual(['storage', 'introducer', 'ring']);
  await open(hub, disk, { onWaiting });
  expect(waitsFor.slice(3)).toEqual(['storage', 'ring']);
});

test('storage that never opens is a StorageError after 60 s, with what to do', async () => {
  const hub = new MemoryHub();
  class Silent extends MemoryStorage {
    override open(): Promise<never> {
      return new Promise(() => undefined);
    }
  }
  const ports = { transport: hub.transport(), storage: new Silent() };
  const opening = within(openStore({ ...optionsOn(hub), ports }), 61_000);
  await expect(opening).rejects.toThrow(/^storage failed: the database did not open .*restart the browser/);
  await expect(opening).rejects.toMatchObject({ name: 'StorageError' });
  expect(vi.getTimerCount()).toBe(0);
});

test('a room that no signaling server takes is refused at once', async () => {
  const hub = new MemoryHub();
  await expect(openStore({ ...optionsOn(hub), room: 'r'.repeat(129) })).rejects.toThrow(
    /room must be well-formed text of 1 to 128/,
  );
  await (await within(openStore({ ...optionsOn(hub), room: 'r'.repeat(128) }))).close();
});

test('no two stores have one port at a time; a storage can be opened again', async () => {
  const hub = new MemoryHub();
  const storage = new MemoryStorage(newDisk());
  const clock = timerClock();
  const first = await open(hub, undefined, { ports: { transport: hub.transport(), storage, clock } });
  const { transport } = optionsOn(hub).ports ?? {};
  if (transport === undefined) throw new Error('a transport');
  for (const [name, port] of Object.entries({ storage, clock })) {
    const ports = { transport, storage: new MemoryStorage(newDisk()), [name]: port };
    await expect(openStore({ ...optionsOn(hub), ports })).rejects.toThrow(`ports.${name} was given to another store`);
  }
  await within(first.put('key', ['tea']));
  await within(first.close());
  const again = await open(hub, undefined, { ports: { transport, storage, clock } });
  expect((await within(again.get('key'))).values).toEqual([['tea']]);
  const ports = { transport, storage: new MemoryStorage(newDisk()) };
  await expect(openStore({ ...optionsOn(hub), ports })).rejects.toThrow('ports.transport was given to another store');
});

const thrown = (): never => {
  throw new Error('EACCES');
};

test.each([() => Promise.reject(new Error('EACCES')), thrown])(
  'any error of a storage that opens is a StorageError: %s',
  async (open) => {
    const hub = new MemoryHub();
    const storage = new MemoryStorage(newDisk());
    storage.open = open;
    const opening = openStore({ ...optionsOn(hub), ports: { transport: hub.transport(), storage } });
    await expect(within(opening)).rejects.toMatchObject({
      name: 'StorageError',
      message: expect.stringContaining('EACCES'),
    });
  },
);

test('an opening on a disk that takes nothing ends with the cause', async () => {
  const disk = newDisk();
  disk.fill();
  const opening = within(openStore(optionsOn(new MemoryHub(), disk)));
  await expect(opening).rejects.toMatchObject({
    name: 'StorageError',
    message: expect.stringContaining('the disk or the quota is full'),
  });
});

test('[STO-30] a member opens though its full disk refuses a change of the ring', async () => {
  const disk = newDisk();
  await (await open(new MemoryHub(), disk)).close();
  disk.fill();
  const store = await within(openStore({ ...optionsOn(new MemoryHub(), disk), weight: 2, zone: 'another' }));
  expect(store.view().alarms.map(({ code }) => code)).toContain('storage-full');
  disk.free();
  expect(await within(store.put('cart', ['tea']))).toMatchObject({ quorum: 'met' });
  await store.close();
});

test('a database that cannot be deleted makes leave() reject with a StorageError', async () => {
  const hub = new MemoryHub();
  const storage = new MemoryStorage(newDisk());
  const store = await open(hub, undefined, { ports: { transport: hub.transport(), storage } });
  storage.destroy = () => Promise.reject(new Error('EBUSY'));
  await expect(within(store.leave())).rejects.toMatchObject({
    name: 'StorageError',
    message: expect.stringContaining('EBUSY'),
  });
});

test.each([Math.random, () => Number.NaN, 7])('[VER-1] an invalid source of seeds is refused: %s', async (random) => {
  const { ports, ...options } = optionsOn(new MemoryHub());
  const opening = Reflect.apply(openStore, undefined, [{ ...options, ports: { ...ports, random } }]);
  await expect(within(opening)).rejects.toThrow(/^openStore: ports\.random must be .* 32-bit integers/);
});

test('a signal that closes a store leaves no unhandled rejection', async () => {
  const hub = new MemoryHub();
  const storage = new MemoryStorage(newDisk());
  const stop = new AbortController();
  const ports = { transport: hub.transport(), storage };
  const store = await within(openStore({ ...optionsOn(hub), ports, signal: stop.signal }));
  storage.close = () => Promise.reject(new Error('EBUSY'));
  stop.abort();
  await expect(within(store.close())).rejects.toThrow('EBUSY');
});

test.each([
  [{}, /ports\.\w+ must be .*tabring\/testing.* (WebSocket|indexedDB)/],
  [{ storge: new MemoryStorage() }, /ports must not have "storge": did you mean storage/],
  [{ transport: new MemoryHub().transport() }, /ports\.storage must be .* indexedDB/],
  [{ transport: new MemoryHub() }, /ports\.transport must be an object with start\(\)/],
  [{ transport: new MemoryHub().transport(), storage: newDisk() }, /ports\.storage must be an object with open\(\)/],
])('a port that is none, or that this host lacks, is a TypeError that names it: %#', async (ports, saying) => {
  const opening = Reflect.apply(openStore, undefined, [{ room: 'r', signaling: 'ws://localhost:1', ports }]);
  await expect(opening).rejects.toThrow(saying);
});

test('a badge that loads late gets the error of the last opening, once', async () => {
  const fail = () => openStore({ room: '' }).catch((error: unknown) => error);
  const error = await fail();
  expect([takeFailure(), takeFailure()]).toEqual([error, undefined]);
  await fail();
  await (await open(new MemoryHub(), newDisk())).close();
  expect(takeFailure()).toBeUndefined();
});
