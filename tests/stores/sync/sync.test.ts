import { describe, expect, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import type { Alive } from '../../../src/core/storage.ts';
import { ClosedError, createSealedSecret, openCollection, openSync } from '../../../src/index.ts';
import { type CartItems, heal, isolate, newDisk, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { keysOf, pass, Server, stateOf, synced } from '../../../src/store/sync/sync.fixture.ts';
import { type MemoryDisk, MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

const codesOf = (store: Store<CartItems>) => store.view().alarms.map(({ code }) => code);

async function writeNote(disk: MemoryDisk, alive: Alive): Promise<void> {
  const storage = new MemoryStorage(disk);
  await storage.open(() => undefined);
  await storage.write({ id: 1, writes: [{ kind: 'alive', alive }], strict: true });
  await storage.close();
}

describe('among devices', () => {
  test('[SYNC-1] [SYNC-2] puts and deletes of a device that is alone are unsynced, also after a reload', async () => {
    const { hub, disks, a, b } = await ring(2);
    await within(Promise.all(['old', 'gone'].map((key) => a.put(key, [key]))));
    await synced(a);
    const { syncedAt } = stateOf(a);
    await within(b.close());
    await within(a.put('new', ['tea']));
    await within(a.delete('gone'));
    await pass(5000);
    expect(stateOf(a)).toMatchObject({ saved: 'device', unsynced: 2, reach: 'nobody', keeper: 'none' });
    await within(a.close());

    const again = await open(hub, disks[0]);
    expect(keysOf(again)).toEqual(['gone', 'new']);
    expect(Math.abs((stateOf(again).syncedAt ?? 0) - (syncedAt ?? Number.NaN))).toBeLessThan(1000);
    const other = await open(hub, disks[1]);
    await synced(again);
    expect(stateOf(again)).toMatchObject({ saved: 'devices', unsynced: 0, reach: 'devices' });
    await within(Promise.all([again.close(), other.close()]));
    expect(stateOf(await open(hub, disks[0]))).toMatchObject({ saved: 'devices', unsynced: 0 });
  });

  test('[SYNC-2] a put that another device has acked is synced with its receipt, and after an immediate close', async () => {
    const { hub, disks, a, b } = await ring(2);
    const putAndClose = async () => {
      for (const key of ['one', 'two', 'three']) await a.put(key, [key]);
      const { unsynced } = stateOf(a);
      await Promise.all([a.close(), b.close()]);
      return unsynced;
    };
    expect(await within(putAndClose())).toBe(0);
    expect(keysOf(await open(hub, disks[0]))).toEqual([]);
  });

  test('[SYNC-2] the keys of a database without a note are unsynced until another device confirms them', async () => {
    const { hub, disks, a, b } = await ring(2);
    await within(b.put('cart', ['tea']));
    await within(Promise.all([a.close(), b.close()]));
    const [disk = newDisk()] = disks;
    const { alive: { synced: _, ...alive } = { uptime: 0, at: 0 } } = disk.attach(() => undefined);
    await within(writeNote(disk, alive));
    const again = await open(hub, disk);
    expect(keysOf(again)).toEqual(['cart']);
    await open(hub, disks[1]);
    await synced(again);
  });

  test('[SYNC-1] the writes of another device never count', async () => {
    const { a, b } = await ring(3);
    const counts: number[] = [];
    openSync(b).subscribe(({ unsynced }) => counts.push(unsynced));
    await within(a.put('cart', ['tea']));
    await pass(2000);
    expect(Math.max(...counts)).toBe(0);
  });

  test('whenSynced waits for calls that are under way, and ends with its signal or the store', async () => {
    const { opened, a } = await ring(2);
    isolate(opened, a);
    const sync = openSync(a);
    void a.update('cart', () => ['tea']);
    const stop = new AbortController();
    const aborted = sync.whenSynced({ signal: stop.signal }).catch((error: unknown) => error);
    const done = vi.fn();
    void sync.whenSynced().then(done);
    await pass(10_000);
    stop.abort('enough');
    expect(await aborted).toBe('enough');
    expect(done).not.toHaveBeenCalled();
    heal(opened);
    await until(() => done.mock.calls.length > 0);

    isolate(opened, a);
    await within(a.put('list', ['milk']));
    const closed = sync.whenSynced().catch((error: unknown) => error);
    await within(a.close());
    expect(await closed).toBeInstanceOf(ClosedError);
    expect(sync.snapshot()).toMatchObject({ unsynced: 1, reach: 'offline' });
  });

  test('a snapshot stays the same object while nothing changes, and devices have their last time', async () => {
    const { a, b } = await ring(2);
    await pass(2000);
    const before = stateOf(a);
    await pass(10_000);
    expect(stateOf(a)).toBe(before);
    const closedAt = Date.now();
    await within(b.close());
    await pass(20_000);
    const [device, ...more] = openSync(a).devices();
    expect([device?.isReached, device?.isKeeper, more]).toEqual([false, false, []]);
    expect(Math.abs((device?.seenAt ?? 0) - closedAt)).toBeLessThan(2000);
    expect(() => openSync({ closed: a.closed })).toThrow('not a store');
  });

  test.each(['now', 'visit'] as const)(
    '[SYNC-5] another tab of the profile is no other device (join: %s)',
    async (join) => {
      const hub = new MemoryHub();
      const first = await open(hub, undefined, { zone: 'phone' });
      const disk = newDisk();
      const laptop = await open(hub, disk, { zone: 'laptop' });
      await within(first.put('old', ['tea']));
      await synced(first);
      await within(laptop.close());
      await within(first.put('early', ['tea']));
      const second = await open(hub, undefined, { zone: 'phone', join });
      await within(second.put('late', ['milk']));
      await pass(5000);
      expect([keysOf(first), keysOf(second)]).toEqual([
        ['early', 'late'],
        ['early', 'late'],
      ]);
      expect(stateOf(second).reach).toBe('nobody');
      await open(hub, disk, { zone: 'laptop' });
      await Promise.all([synced(first), synced(second)]);
    },
  );

  test('[SYNC-4] a collection names its unsynced ids from the call of an edit, until a visitor has fetched them', async () => {
    const hub = new MemoryHub();
    const store = await open(hub);
    const todos = await within(openCollection(store, 'todo/', { version: 2, minVersion: 2 }));
    const before = todos.snapshot().unsynced;
    const edit = todos.set('tea', { done: false });
    expect([[...before], [...todos.snapshot().unsynced]]).toEqual([[], ['tea']]);
    await within(edit);
    await within(todos.set('milk', { done: false }));
    await within(todos.delete('milk'));
    await within(store.put('other', []));
    await pass(3000);
    expect([...todos.snapshot().unsynced]).toEqual(['tea', 'milk']);
    const sizes: number[] = [];
    todos.subscribe(({ unsynced }) => sizes.push(unsynced.size));
    await within(openCollection(await open(hub, undefined, { join: 'visit' }), 'todo/', { version: 2 }));
    await until(() => sizes.at(-1) === 0, 5000);
    expect(keysOf(store)).toEqual(['other']);
  });

  test('a tab that is online and alone raises no alarm, and one that is cut off does', async () => {
    const { opened, a, b, c } = await ring(3);
    isolate(opened, a);
    await until(() => codesOf(a).includes('isolated'));
    heal(opened);
    await within(Promise.all([b.close(), c.close()]));
    await pass(10_000);
    expect(codesOf(a)).toEqual([]);
  });
});

describe('with a keeper', () => {
  test('[SYNC-3] [SYNC-8] a room that began without the server is kept when that returns, and only the keeper counts', async () => {
    const server = new Server();
    server.isUp = false;
    const ann = await server.tab({ keep: true });
    await server.tab({ keep: true });
    await within(ann.put('cart', ['tea']));
    await pass(12_000);
    expect(stateOf(ann)).toMatchObject({ saved: 'device', unsynced: 1, reach: 'devices', keeper: 'absent' });
    expect(codesOf(ann)).toEqual([]);
    server.isUp = true;
    await synced(ann);
    expect(stateOf(ann)).toMatchObject({ saved: 'server', unsynced: 0, reach: 'keeper', keeper: 'connected' });
    const asked = server.tokens.length;
    await pass(20_000);
    expect(server.tokens.length).toBe(asked);
  });

  test('[SYNC-3] an import waits for the keeper, also in a script that stores nothing', async () => {
    const elsewhere = await open(new MemoryHub());
    await within(elsewhere.put('cart', ['tea']));
    const copy = await within(elsewhere.getCopy('cart'));
    const server = new Server();
    await server.tab({ keep: true });
    const script = await server.script({ keep: true, join: 'visit' });
    await until(() => stateOf(script).keeper === 'connected');
    await server.stop();
    await within(script.putCopy('cart', copy));
    expect([keysOf(script), script.view().keys]).toEqual([['cart'], 0]);
    server.isUp = true;
    await synced(script);
  });

  test('[SYNC-6] if the keeper has lost its folder, all keys are unsynced until the new one has them', async () => {
    const server = new Server();
    const ann = await server.tab({ keep: true });
    await within(ann.put('cart', ['tea']));
    await synced(ann);
    await server.stop();
    await pass(3000);
    expect(stateOf(ann)).toMatchObject({ saved: 'server', reach: 'offline', keeper: 'absent' });
    Object.assign(server, { isUp: true, disk: newDisk(), answer: () => ({ refusal: 'rate' }) });
    await until(() => stateOf(ann).keeper === 'refused');
    expect(stateOf(ann)).toMatchObject({ saved: 'device', unsynced: 1 });
    server.answer = () => ({});
    await synced(ann);
    await within(ann.close());
    expect((await within((await server.start()).get('cart'))).values).toEqual([['tea']]);
  });

  test('[SYNC-8] a refusal shows with an alarm, and each request gets a new token', async () => {
    const server = new Server();
    server.answer = (token) => (token === 'good' ? {} : { refusal: 'token-expired' });
    const keep = vi
      .fn()
      .mockRejectedValueOnce(new Error('401'))
      .mockResolvedValueOnce('old')
      .mockResolvedValue('good\n');
    const ann = await server.tab({ keep });
    const messages = new Set<string>();
    await until(() => {
      for (const { code, message } of ann.view().alarms) messages.add(`${stateOf(ann).keeper} ${code} ${message}`);
      return stateOf(ann).keeper === 'connected';
    });
    expect([...messages]).toEqual([
      expect.stringMatching(/^refused keeper .*did not return a token \(401\)/),
      expect.stringMatching(/^refused keeper .*has expired/),
    ]);
    expect([server.tokens, codesOf(ann)]).toEqual([['old', 'good'], []]);
  });

  test('[RETRY-4] a refused room is asked for ever more rarely, and soon after the user logs in', async ({
    onTestFinished,
  }) => {
    const page = new EventTarget();
    vi.stubGlobal('document', new EventTarget());
    vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
    onTestFinished(() => void vi.unstubAllGlobals());
    const server = new Server();
    server.answer = (token) => (token === 'good' ? {} : { refusal: 'token' });
    const keep = vi.fn().mockResolvedValue(undefined);
    const ann = await server.tab({ keep });
    await pass(1_200_000);
    keep.mockClear();
    await pass(240_000);
    expect(keep.mock.calls.length).toBeLessThanOrEqual(2);
    page.dispatchEvent(new Event('pointerdown'));
    await pass(2000);
    keep.mockResolvedValue('good');
    await until(() => stateOf(ann).keeper === 'connected', 8000);
  });

  test('a keeper that takes no more writes is full, until it takes them again', async () => {
    const server = new Server();
    const ann = await server.tab({ keep: true });
    await until(() => stateOf(ann).keeper === 'connected');
    server.disk.fill();
    server.answer = () => ({ overflows: 1 });
    await within(ann.put('cart', ['tea']));
    await until(() => stateOf(ann).keeper === 'full', 10_000);
    expect([stateOf(ann).unsynced, codesOf(ann)]).toEqual([1, ['keeper']]);
    server.disk.free();
    await within(openSync(ann).whenSynced(), 120_000);
    await until(() => stateOf(ann).keeper === 'connected' && codesOf(ann).length === 0, 2000);
  });

  test.each([
    [true, false, 'absent', 1],
    ['auto', false, 'none', 0],
    ['auto', true, 'refused', 1],
  ] as const)(
    '[SYNC-3] with keep: %s, and a keeper at the server: %s, it is %s',
    async (keep, hasKeeper, keeper, unsynced) => {
      const server = Object.assign(new Server(), { hasKeeper, answer: () => ({ refusal: 'token' }) });
      const ann = await server.tab({ keep });
      await server.tab({ keep });
      await within(ann.put('cart', ['tea']));
      await pass(2000);
      expect(stateOf(ann)).toMatchObject({ keeper, unsynced });
      expect(codesOf(ann)).toEqual(hasKeeper ? ['keeper'] : []);
    },
  );

  test('[SYNC-8] with "auto", a store asks at its first write, and not before', async () => {
    const server = new Server();
    const ann = await server.tab({ keep: 'auto' });
    await pass(30_000);
    expect(server.tokens).toEqual([]);
    const written = ann.put('cart', ['tea']);
    await pass(0);
    expect(server.tokens).toHaveLength(1);
    await within(written);
    await until(() => stateOf(ann).saved === 'server');
  });

  test.each(['token', 'full', 'rate', 'quota'])(
    "[SYNC-3] with a sealed room's default, devices sync despite the refusal %s, also after a reload",
    async (refusal) => {
      const [server, secret, disk] = [new Server(), createSealedSecret(), newDisk()];
      server.answer = () => ({ refusal });
      const [ann, bob] = [await server.tab({ secret }, disk), await server.tab({ secret })];
      await within(ann.put('cart', ['tea']));
      await synced(ann);
      expect([server.tokens.length > 0, codesOf(ann)]).toEqual([true, []]);
      await within(Promise.all([ann.close(), bob.close()]));
      const again = await server.tab({ secret }, disk);
      await pass(3000);
      expect(stateOf(again)).toMatchObject({ saved: 'devices', unsynced: 0, keeper: 'none' });
    },
  );

  test.each([
    ['the keeper has had the room', {}, true],
    ['the page passes "auto"', { keep: 'auto' }, false],
  ])('[SYNC-3] a refused sealed room waits for the keeper if %s', async (_, options, wasKept) => {
    const [server, secret] = [new Server(), createSealedSecret()];
    const ann = await server.tab({ secret, ...options });
    await server.tab({ secret });
    if (wasKept) {
      await within(ann.put('old', ['tea']));
      await until(() => stateOf(ann).saved === 'server');
      await server.stop();
      server.isUp = true;
    }
    server.answer = () => ({ refusal: 'token' });
    await within(ann.put('cart', ['tea']), 30_000);
    await pass(30_000);
    expect(stateOf(ann)).toMatchObject({ saved: 'device', keeper: 'refused' });
  });

  test('[SYNC-8] without `keep`, a store never asks for an unkept room, and a wrong `keep` is a TypeError', async () => {
    const server = new Server();
    const ann = await server.tab({});
    await within(ann.put('cart', ['tea']));
    await pass(60_000);
    expect([server.tokens, stateOf(ann).keeper]).toEqual([[], 'none']);
    await expect(server.tab({ keep: 7 as never })).rejects.toThrow('keep must be true, "auto", a token');
  });
});

test('the state tells its listeners of a lost database, a full disk and a closed store', async () => {
  const {
    a,
    disks: [disk],
  } = await ring(1);
  let told = {};
  openSync(a).subscribe(({ stopped, lost }) => {
    told = { stopped, lost };
  });
  const after = async (write: Promise<unknown>) => {
    await within(write.catch(() => undefined));
    await vi.advanceTimersByTimeAsync(2000);
    return told;
  };
  expect(await after(a.put('cart', ['tea']))).toEqual({});
  disk?.fill();
  expect(await after(a.put('cart', ['rum']))).toEqual({ stopped: true });
  disk?.free();
  expect(await after(a.put('cart', ['rum']))).toEqual({});
  disk?.wipe();
  await until(() => codesOf(a).includes('storage-cleared'));
  expect(await after(a.put('cart', ['milk']))).toEqual({ lost: true });
  expect(await after(a.close())).toEqual({ stopped: true, lost: true });
});
