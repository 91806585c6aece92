/** A store that closes while writes are under way. Its wait follows the fake clock here. */
import * as fc from 'fast-check';
import { beforeEach, expect, test, vi } from 'vitest';
import { ClosedError } from '../../../src/api/errors.ts';
import { SharedCollection } from '../../../src/bindings/shared-collection.ts';
import { type App, troubledDevice } from '../../../src/collection/write-rules.fixture.ts';
import { openFiles } from '../../../src/files/index.ts';
import { flushMs } from '../../../src/store/flushes.ts';
import { within } from '../../../src/store/store.fixture.ts';
import { openSync } from '../../../src/store/sync/open-sync.ts';

beforeEach(() => {
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), ms);
    return controller.signal;
  });
  return () => timeout.mockRestore();
});

/** Each adds 1 to the `count` of a key, or makes the key with 1. */
const calls = {
  put: ({ store }: App, n: number) => [`plain/${n}`, store.put(`plain/${n}`, { count: 1 })],
  update: ({ store }: App) => [
    'plain/sum',
    store.update('plain/sum', (all) => ({ count: Math.max(0, ...all.map(({ count = 0 }) => count)) + 1 })),
  ],
  set: (app: App, n: number) => [`sales/${n}`, app.placeOf('sales/')[0].set(`${n}`, { count: 1 })],
  increment: (app: App) => ['stock/tea', app.placeOf('stock/')[0].increment('tea', 'count')],
} satisfies Record<string, (app: App, n: number) => [string, Promise<unknown>]>;

test('[SYNC-2] each called write counts as not saved, outlasts a close, and stays unsynced', async () => {
  const step = fc.record({
    kind: fc.constantFrom('put', 'update', 'set', 'increment'),
    pauseMs: fc.constantFrom(undefined, 0, 200),
  });
  const programs = fc.array(step, { minLength: 1, maxLength: 8 });
  const connections = fc.constantFrom('offline', 'silent');
  const property = fc.property(programs, connections, fc.constantFrom(0, 30, 500), async (program, connection, ms) => {
    const device = await troubledDevice(connection, { 'stock/tea': { count: 0 } });
    const { app } = device;
    app.storage.commitMs = ms;
    const counts = new Map<string, number>();
    const pending = new Set<Promise<unknown>>();
    for (const [n, { kind, pauseMs }] of program.entries()) {
      const [key, written] = calls[kind](app, n);
      counts.set(key, (counts.get(key) ?? 0) + 1);
      pending.add(written);
      void written.catch(() => undefined).then(() => pending.delete(written));
      if (pauseMs !== undefined) await vi.advanceTimersByTimeAsync(pauseMs);
      expect(openSync(app.store).snapshot().saving).toBe(pending.size > 0);
    }
    await within(app.store.close());
    expect(pending.size).toBe(0);
    const { store } = await device.reloadOffline();
    const keys = [...counts.keys()];
    expect(keys.map((key) => device.onDisk([key])[key]?.count)).toEqual([...counts.values()]);
    expect(openSync(store).keys()).toEqual(new Set(keys));
    await device.end();
  });
  await fc.assert(property, { seed: Number(process.env.SEEDS_FROM ?? 1), numRuns: Number(process.env.SEEDS ?? 20) });
}, 300_000);

test.each([1500, 2 * flushMs])('a close waits for a long import on a disk whose commits take %i ms', async (ms) => {
  const { app, onDisk } = await troubledDevice('silent', {});
  app.storage.commitMs = ms;
  const keys = Array.from({ length: 800 }, (_, id) => `sales/${id}`);
  for (const key of keys)
    app
      .placeOf(key)[0]
      .set(app.placeOf(key)[1], { count: 1 })
      .catch(() => undefined);
  await within(app.store.close(), 600_000);
  expect(Object.values(onDisk(keys)).filter(Boolean)).toHaveLength(keys.length);
});

test('a close gives up on a disk that has stopped, and the writes reject', async () => {
  const { app } = await troubledDevice('offline', {});
  app.storage.commitMs = 3_600_000;
  const errors = [calls.set(app, 1), calls.update(app), calls.update(app)].map(([, written]) =>
    written.catch((error) => error),
  );
  await within(app.store.close(), 5 * flushMs);
  for (const error of await Promise.all(errors)) expect(error).toBeInstanceOf(Error);
  expect(await errors[0]).toBeInstanceOf(ClosedError);
});

test('a close does not wait for writes that are called after it', async () => {
  const { app } = await troubledDevice('slow', {});
  let n = 0;
  const writing = setInterval(() => calls.put(app, ++n)[1].catch(() => undefined), 50);
  await vi.advanceTimersByTimeAsync(500);
  await within(app.store.close(), 2000).finally(() => clearInterval(writing));
});

test('a close waits for a file', async () => {
  const { app } = await troubledDevice('offline', {});
  app.storage.commitMs = 1500;
  const stored = openFiles(app.store).put(new Blob(['photo']));
  await within(Promise.all([app.store.close(), stored]));
});

test('a component’s edit counts while its collection opens, and a close waits for it', async () => {
  const { app, onDisk } = await troubledDevice('offline', {});
  const shared = SharedCollection.of({ store: app.store, prefix: 'notes/', options: {} });
  const edited = shared.edit((notes) => notes.set('first', { count: 1 }));
  expect(openSync(app.store).snapshot().saving).toBe(true);
  await within(Promise.all([app.store.close(), edited]));
  expect(onDisk(['notes/first'])).toEqual({ 'notes/first': { count: 1 } });
});
