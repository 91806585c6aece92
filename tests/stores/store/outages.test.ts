import { expect, test, vi } from 'vitest';
import { ClosedError, StorageError } from '../../../src/api/errors.ts';
import { StorageFailure } from '../../../src/api/ports.ts';
import type { KeyOutcome } from '../../../src/api/request-options.ts';
import { openCollection } from '../../../src/collection/open-collection.ts';
import {
  heal,
  idOf,
  isolate,
  newDisk,
  nobody,
  open,
  primariesOf,
  ring,
  sorted,
  stranger,
  until,
  within,
} from '../../../src/store/store.fixture.ts';
import { MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

test('[HINT-1] a write for an absent owner is held for it, and handed over when it is back', async () => {
  const { opened, a } = await ring(5);
  const key = 'cart';
  const writer = stranger(opened, key);
  const away = opened.filter((store) => primariesOf(a, key).includes(idOf(store))).slice(0, 2);
  isolate(opened, ...away);
  await until(() => {
    const gone = writer.view().members.filter(({ status }) => status === 'unreachable');
    return gone.length === away.length;
  });
  const receipt = await within(writer.put(key, ['tea']));
  expect(receipt.quorum).toBe('met');
  expect(receipt.durable).toBeLessThan(2);
  expect(receipt.hinted.every((hint) => away.map(idOf).includes(hint.for))).toBe(true);
  expect(receipt.hinted.length).toBeGreaterThan(0);
  expect(opened.reduce((sum, store) => sum + store.view().hints.held, 0)).toBeGreaterThan(0);
  heal(opened);
  await until(() => opened.every((store) => store.view().hints.held === 0));
  for (const { node, role, versions } of await within(writer.inspect(key))) {
    if (role === 'primary') expect({ node, versions: versions.length }).toEqual({ node, versions: 1 });
  }
});

test('[GET-4] [CFG-1] a lost version is asked for as long as the ring remembers deletions', async () => {
  const { disks, a } = await ring(1);
  await within(a.configure({ reapMemoryMs: 60_000 }));
  await within(a.put('cart', ['tea']));
  disks[0]?.wipe();
  const quorum = async () => (await within(a.get('cart'))).quorum;
  await until(async () => (await within(a.get('cart'))).values.length === 0);
  expect(await quorum()).toBe('under');
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await quorum()).toBe('met');
});

test('both halves of a split ring take writes, and the values of both are there after healing', async () => {
  const { opened, a } = await ring(6, { join: 'now' });
  const half = opened.slice(0, 3);
  isolate(opened, ...half);
  await until(() => a.view().members.filter(({ status }) => status === 'unreachable').length === 3);
  const [one = nobody(), , , other = nobody()] = opened;
  await within(one.put('cart', ['tea']));
  await within(other.put('cart', ['milk']));
  heal(opened);
  await until(() => opened.every((store) => store.view().members.every(({ status }) => status === 'up')));
  for (const store of opened) await until(async () => (await within(store.get('cart'))).values.length === 2);
  await within(a.update('cart', (carts) => carts.flat().toSorted()));
  expect((await within(other.get('cart'))).values).toEqual([['milk', 'tea']]);
});

test('[ID-1] [VER-1] a closed node is resumed with its data, under another writer’s name', async () => {
  const { hub, disks, c } = await ring(3);
  await within(c.put('cart', ['tea']));
  const before = c.view().self;
  await within(c.close());
  const transport = hub.transport();
  transport.introduced = () => new Promise(() => undefined);
  const storage = new MemoryStorage(disks[2]);
  const again = await open(hub, disks[2], { ports: { transport, storage } });
  expect(again.view().self.id).toBe(before.id);
  expect(again.view().self.epoch).toBeGreaterThan(before.epoch);
  expect((await within(again.get('cart'))).values).toEqual([['tea']]);
  await within(again.put('other', ['pear']));
  const dots = await Promise.all(['cart', 'other'].map(async (key) => (await within(again.get(key))).dots));
  expect(dots).toEqual([[`${before.actor}:1`], [`${again.view().self.actor}:1`]]);
  expect(again.view().self.actor).not.toBe(before.actor);
});

test('[VER-5] sixty page loads by one owner with another one away add a few characters each to a context', async () => {
  const { hub, disks, a, c } = await ring(3);
  const { context } = await within(a.update('cart', () => ['load 0']));
  await within(c.close());
  let tab = a;
  for (let i = 1; i <= 60; i++) {
    await within(tab.close());
    tab = await open(hub, disks[0]);
    await within(tab.update('cart', (carts) => [...carts.flat(), `load ${i}`].slice(-3)));
  }
  const { values, context: after } = await within(tab.get('cart'));
  expect(values).toEqual([['load 58', 'load 59', 'load 60']]);
  expect(after.length).toBeLessThan(context.length + 60 * 25);
});

test('[STO-2] a lost database is opened again, and nothing acked is missing', async () => {
  const { a, disks } = await ring(1);
  await within(a.put('cart', ['tea']));
  const { epoch } = a.view().self;
  disks[0]?.lose();
  await until(() => a.view().alarms.length === 0);
  expect((await within(a.get('cart'))).values).toEqual([['tea']]);
  expect(a.view().self.epoch).toBeGreaterThan(epoch);
  await within(a.update('cart', (carts) => [...carts.flat(), 'milk']));
  expect((await within(a.get('cart'))).values).toEqual([['tea', 'milk']]);
});

test('[PUT-4] [STO-2] a put that no other node takes waits for a database that is being opened again', async () => {
  const { a, disks } = await ring(1);
  const before = a.put('before', ['tea']);
  disks[0]?.lose();
  const puts = [before, a.put('cart', ['tea']), a.put('cart', ['milk']), a.delete('none')];
  expect((await within(Promise.all(puts))).map(({ acks }) => acks.length)).toEqual([1, 1, 1, 1]);
  expect((await within(a.get('before'))).values).toEqual([['tea']]);
  expect(sorted((await within(a.get('cart'))).values)).toEqual([['milk'], ['tea']]);
});

test('[PUT-4] [REQ-1] such a put waits no longer than a request may take', async () => {
  const storage = new MemoryStorage(newDisk());
  const a = await open(new MemoryHub(), undefined, { ports: { transport: new MemoryHub().transport(), storage } });
  const disk = vi.spyOn(storage, 'open').mockRejectedValue(new Error('not today'));
  await storage.close();
  const put = a.put('cart', ['tea']);
  await expect(within(put, 9000)).rejects.toThrow(StorageError);
  disk.mockRestore();
  await until(() => a.view().alarms.length === 0);
  vi.spyOn(storage, 'write').mockRejectedValue(new StorageFailure('full', 'no space'));
  await expect(within(a.put('cart', ['tea']), 100)).rejects.toThrow(StorageError);
});

test('[STO-2] [STO-6] a wiped database comes back as a new store, and gets its data from the others', async () => {
  const { opened, disks, a, b } = await ring(3);
  for (let i = 0; i < 10; i++) await within(a.put(`cart${i}`, ['tea']));
  await until(() => opened.every((store) => store.view().keys === 10));
  disks[1]?.wipe();
  expect(disks[1]?.keys.size).toBe(0);
  await until(() => disks[1]?.keys.size === 10);
  expect(b.view()).toMatchObject({ keys: 10, alarms: [{ code: 'storage-cleared' }] });
  expect((await within(b.get('cart0', { r: 1 }))).values).toEqual([['tea']]);
});

test('leave hands over all data, and deletes the database', async () => {
  const { opened, disks, a, b } = await ring(5);
  for (let i = 0; i < 20; i++) await within(a.put(`cart${i}`, [`${i}`]));
  const left = idOf(b);
  await within(b.leave());
  expect(disks[1]?.keys.size).toBe(0);
  await expect(b.get('cart0')).rejects.toThrow(ClosedError);
  await b.leave();
  const rest = opened.filter((store) => store !== b);
  await until(() =>
    rest.every((store) => store.view().members.every(({ id, status }) => id !== left || status === 'left')),
  );
  for (let i = 0; i < 20; i++) {
    expect(primariesOf(a, `cart${i}`)).not.toContain(left);
    expect((await within(a.get(`cart${i}`, { r: 3 }))).values).toEqual([[`${i}`]]);
  }
});

test('[XFER-1] a leaving node that reaches no other refuses puts, and says what it waits for', async () => {
  const { opened, a } = await ring(3);
  await within(a.put('cart', ['tea']));
  isolate(opened, a);
  const left = a.leave();
  await until(() => a.view().alarms.some(({ code }) => code === 'isolated'));
  expect(a.view().alarms[0]?.message).toContain('will leave the ring once other nodes are reachable');
  await expect(within(a.put('cart', ['milk']))).rejects.toThrow(ClosedError);
  heal(opened);
  await within(left);
});

test('[XFER-6] the last member leaves with the only copy only if it is forced', async () => {
  const { disks, a } = await ring(1);
  await within(a.put('cart', ['tea']));
  const { hash } = a.view().ring;
  await expect(within(a.leave())).rejects.toMatchObject({ name: 'UnsyncedError', unsynced: 1 });
  expect(a.view().ring.hash).toBe(hash);
  expect((await within(a.get('cart'))).values).toEqual([['tea']]);
  await within(a.leave({ force: true }));
  expect(disks[0]?.keys.size).toBe(0);
});

test('[XFER-6] if all members leave at once, the data stays in the room', async () => {
  const { opened, a } = await ring(2);
  await within(a.put('cart', ['tea']));
  await within(Promise.allSettled(opened.map((store) => store.leave())));
  const stayed = opened.filter(({ closed }) => !closed.aborted);
  expect(stayed).not.toEqual([]);
  for (const store of stayed) expect((await within(store.get('cart'))).values).toEqual([['tea']]);
});

test('[XFER-6] a node that becomes the last member while it leaves joins again, and its lists go on', async () => {
  const { a, b } = await ring(2);
  const list = await within(openCollection(a, 'list/'));
  await within(list.set('tea', {}));
  const gone = idOf(b);
  await within(b.close());
  const refused = expect(a.leave()).rejects.toMatchObject({ name: 'UnsyncedError' });
  await until(() => a.view().alarms.some(({ code }) => code === 'leave-waits'));
  await within(a.remove(gone));
  await within(refused);
  expect(await within(list.set('milk', {}))).toMatchObject({ quorum: 'met' });
  expect([[...new Set(a.view().ring.owners)], [...list.snapshot().items.keys()].sort()]).toEqual([
    [idOf(a)],
    ['milk', 'tea'],
  ]);
});

test('[MEM-9] a member that is gone for good is removed by another', async () => {
  const { opened, a, b } = await ring(4);
  const gone = idOf(b);
  await within(b.close());
  await within(a.remove(gone));
  const rest = opened.filter((store) => store !== b);
  await until(() => rest.every((store) => !store.view().ring.owners.includes(gone)));
});

test.each([
  ['to take over what it holds', [['tea']]],
  ['to know of it, though it holds nothing', []],
])('[XFER-3] who is to leave, where too few are there %s, says for whom it waits', async (_, values) => {
  const { a, b, c } = await ring(3);
  for (const value of values) await within(a.put('cart', value));
  const gone = idOf(c);
  await within(c.close());
  const left = a.leave();
  await until(() => a.view().alarms.length > 0, 3000);
  expect(a.view().alarms).toMatchObject([{ code: 'leave-waits', message: expect.stringContaining(`(${gone})`) }]);
  await within(a.remove(gone));
  await within(left, 3000);
  expect((await within(b.get('cart'))).values).toEqual(values);
});

test.each([
  ['its own w', {}, { w: 2 }],
  ["underQuorum: 'reject'", { underQuorum: 'reject' }, {}],
] as const)('[REQ-4] an update or delete with %s also reads from owners that stall', async (_, settings, options) => {
  const { opened, a, b, c } = await ring(3, settings);
  for (const key of ['cart', 'list']) await within(a.put(key, ['tea'], { w: 3 }));
  // Until it has measured a round trip, a node waits this long anyway.
  await until(() => a.view().members.every(({ rttMs }) => rttMs !== undefined));
  isolate(opened, a);
  for (const key of ['cart', 'list']) await within(b.update(key, () => ['rum']));
  heal(opened);
  for (const store of [b, c]) store.faults.pause(1200);
  const updated = a.update('cart', (lists) => [...lists.flat(), 'jam'], options);
  await within(Promise.all([updated, a.delete('list', options)]));
  expect((await within(b.get('cart', { r: 3 }))).values).toEqual([['rum', 'jam']]);
  expect((await within(b.get('list', { r: 3 }))).values).toEqual([]);
});

test('[REQ-5] an update or delete whose read has given up on silent tabs says `under`, although W nodes have its write', async () => {
  const { opened, a, b, c } = await ring(3);
  for (const key of ['cart', 'list']) await within(a.put(key, ['tea'], { w: 3 }));
  await until(() => a.view().members.every(({ rttMs }) => rttMs !== undefined));
  isolate(opened, a);
  const updated = a.update('cart', (lists) => {
    heal(opened);
    return [...lists.flat(), 'jam'];
  });
  const receipts = await within(Promise.all([a.delete('list'), updated]));
  expect(receipts.map(({ quorum, acks }) => [quorum, acks.length >= 2])).toEqual([
    ['under', true],
    ['under', true],
  ]);
  for (const store of [a, b, c]) expect((await within(store.update('cart', () => ['rum']))).quorum).toBe('met');
});

test('[REQ-6] the requests of batch jobs wait for owners that stall, and a single put does not', async () => {
  const { a, b, c } = await ring(3);
  const keys = Array.from({ length: 40 }, (_, at) => `box/${at}`);
  await within(Promise.all(keys.map((key) => a.put(key, ['tea'], { w: 3 }))));
  const copy = await within(a.getCopy('box/0'));
  await until(() => a.view().members.every(({ rttMs }) => rttMs !== undefined));
  const quorumsOf = async (outcomes: AsyncIterable<KeyOutcome<{ quorum: string }>>) => {
    const quorums = new Set<unknown>();
    for await (const each of outcomes) quorums.add(each.status === 'fulfilled' ? each.value.quorum : each.reason);
    return [...quorums].join();
  };
  for (const store of [b, c]) store.faults.pause(1400);
  const batches = [
    quorumsOf(a.putMany(keys.map((key) => [`new ${key}`, ['rum']]))),
    quorumsOf(a.getMany(keys)),
    a.getCopy('box/1').then(({ quorum }) => quorum),
    a.putCopy('box/0', copy).then(({ quorum }) => quorum),
  ];
  expect((await within(a.put('cart', ['jam']))).quorum).toBe('under');
  expect(await within(Promise.all(batches))).toEqual(['met', 'met', 'met', 'met']);
});

test('[REQ-5] a read that is `under` for another reason changes no receipt', async () => {
  const { disks, a } = await ring(1);
  await within(a.put('cart', ['tea']));
  disks[0]?.wipe();
  await until(async () => (await within(a.get('cart'))).values.length === 0);
  expect((await within(a.get('cart'))).quorum).toBe('under');
  expect((await within(a.update('cart', () => ['rum']))).quorum).toBe('met');
});
