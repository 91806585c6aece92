/** Files on links of a limited speed, in visits that end halfway. */
import { expect, test } from 'vitest';
import {
  chunksOn,
  close,
  device,
  digestAt,
  digestOf,
  keeperOn,
  pass,
  photo,
  room,
  withBandwidth,
} from '../../../src/files/files.fixture.ts';
import { locateFile, openTransfers } from '../../../src/files/index.ts';
import { chunkBytes } from '../../../src/files/limits.ts';
import { exportRoom, openSync } from '../../../src/index.ts';
import { newDisk, optionsOn, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub, MemoryStorage } from '../../../src/testing/index.ts';

async function pair(mbits: number, join: 'now' | 'visit') {
  const [hub, traffic] = [new MemoryHub(), { bytes: 0 }];
  const open = (join: 'now' | 'visit', disk = newDisk()) =>
    device(hub, disk, { join, ...withBandwidth(hub, disk, mbits, traffic) });
  const [member, uploader] = [await open('now'), await open(join)];
  await pass(5000);
  traffic.bytes = 0;
  return { traffic, member, uploader };
}

/** The keeper sends at 2 Mbit/s. */
async function keptRoom() {
  const [hub, kept, traffic] = [new MemoryHub(), newDisk(), { bytes: 0 }];
  const keeper = await keeperOn(hub, kept, withBandwidth(hub, kept, 2, traffic));
  return { ...(await room(2, hub)), keeper, kept, traffic };
}

test('[BLOB-1] a file travels once between two members, however often they read it', async () => {
  const { traffic, member, uploader } = await pair(100, 'now');
  const file = await within(uploader.files.put(photo(10)));
  for (const reader of [member, uploader, member]) await digestAt(reader, file);
  await pass(6000);
  expect(traffic.bytes / file.size).toBeGreaterThan(1);
  expect(traffic.bytes / file.size).toBeLessThan(1.1);
});

test.each([0.3, 2])(
  '[BLOB-1] the put of a script waits for a member, and keeps a link of %d Mbit/s busy',
  async (mbits) => {
    const { member, uploader } = await pair(mbits, 'visit');
    const began = Date.now();
    const file = await within(uploader.files.put(photo(5)));
    expect(Date.now() - began).toBeLessThan((1.25 * file.size) / (125 * mbits));
    await close(uploader);
    expect(await digestAt(member, file)).toBe(await digestOf(photo(5)));
  },
);

test('[PUT-17] [BLOB-11] put waits for no link, and the upload goes on at the next visit, with its progress', async () => {
  const { hub, a, b, kept } = await keptRoom();
  await close(a);
  const first = await device(hub, a.disk, withBandwidth(hub, a.disk, 1));
  await pass(1000);
  const file = await within(first.files.put(photo(5)), 200);
  await until(() => openTransfers(first.store).snapshot()[0]?.loaded === 2 * chunkBytes);
  await close(first);
  const traffic = { bytes: 0 };
  const { store } = await device(hub, a.disk, withBandwidth(hub, a.disk, 1, traffic));
  const steps: unknown[] = [];
  openTransfers(store).subscribe((transfers) => steps.push(...transfers));
  await within(openSync(store).whenSynced());
  expect(steps).toEqual(
    [2, 3, 4].map((chunks) => ({ file, direction: 'up', loaded: chunks * chunkBytes, total: file.size })),
  );
  expect([chunksOn(kept).length, chunksOn(b.disk).length, Math.round(traffic.bytes / chunkBytes)]).toEqual([5, 0, 3]);
  expect(await within(locateFile(store, file))).toMatchObject([
    { isHere: true, isWhole: true },
    { isKeeper: true, isWhole: true },
  ]);
});

test.each(['get', 'hold'] as const)(
  '[GET-17] [BLOB-2] %s goes on at the next visit, and the file then opens offline',
  async (method) => {
    const { hub, a, b, traffic } = await keptRoom();
    const file = await within(a.files.put(photo(5)));
    await within(openSync(a.store).whenSynced());
    const cut = b.files[method](file).catch(() => undefined);
    await until(() => chunksOn(b.disk).length === 2);
    expect(openTransfers(b.store).snapshot()).toMatchObject([{ file, direction: 'down' }]);
    await close(a, b);
    await cut;
    await pass(5000);
    traffic.bytes = 0;
    const back = await device(hub, b.disk);
    if (method === 'get') await within(back.files.get(file));
    await until(() => chunksOn(b.disk).length === 5);
    expect(Math.round(traffic.bytes / chunkBytes)).toBe(3);
    await close(back);
    const alone = await device(new MemoryHub(), b.disk);
    expect(await digestOf(await within(alone.files.get(file), 200))).toBe(await digestOf(photo(5)));
  },
);

test('[BLOB-11] a file of which two devices have a half each is not synced', async () => {
  const { hub, a, b, c, devices } = await room(3);
  await close(...devices);
  const uploader = await device(hub, a.disk, withBandwidth(hub, a.disk, 1));
  await within(uploader.files.put(photo(4)));
  const first = await device(hub, b.disk);
  await until(() => openTransfers(uploader.store).snapshot()[0]?.loaded === 2 * chunkBytes);
  await close(first);
  await device(hub, c.disk);
  expect(
    await within(
      openSync(uploader.store)
        .whenSynced()
        .then(() => chunksOn(c.disk)),
    ),
  ).toHaveLength(4);
});

test('[BLOB-3] a released file stays until the keeper has it', async () => {
  const { hub, a, keeper, kept } = await keptRoom();
  await within(keeper.close());
  await within(a.files.release(await within(a.files.put(photo()))));
  await pass(5000);
  expect(chunksOn(a.disk)).toHaveLength(3);
  await keeperOn(hub, kept);
  await until(() => chunksOn(a.disk).length === 0);
  expect(chunksOn(kept)).toHaveLength(3);
});

test.each([false, true])(
  '[BLOB-10] a member that leaves while the keeper is away leaves its upload with another member (opened there: %s)',
  async (isOpened) => {
    const { hub, a, b, keeper, kept } = await keptRoom();
    const c = await device(hub, undefined, { join: 'now' });
    await pass(3000);
    await within(keeper.close());
    const file = await within(a.files.put(photo()));
    for (const reader of isOpened ? [b, c] : []) await digestAt(reader, file);
    await within(a.store.leave());
    await keeperOn(hub, kept);
    await until(() => chunksOn(kept).length === 3);
    expect(await digestAt(b, file)).toBe(await digestOf(photo()));
  },
);

test('an export without the keeper names the file whose bytes it lacks', async () => {
  const { hub, a, b, keeper, kept } = await keptRoom();
  await within(a.files.put(photo()));
  await until(() => chunksOn(kept).length === 3);
  const exported = async () => {
    const [file, lines] = [exportRoom(b.store), [] as string[]];
    for await (const line of file) lines.push(line);
    return { failed: file.failed, error: JSON.parse(lines.at(-1) ?? '').error };
  };
  await close(a, { store: keeper });
  expect(await within(exported())).toEqual({ failed: 1, error: expect.stringContaining('"receipt.jpg"') });
  await keeperOn(hub, kept);
  await pass(3000);
  expect(await within(exported())).toEqual({ failed: 0 });
});

test('[NET-30] slow readers share one window of the keeper, and each gets its file once and at full speed', async () => {
  const [hub, kept] = [new MemoryHub(), newDisk()];
  const [transport, bytesPerMs] = [hub.transport(), 50];
  const send = transport.send.bind(transport);
  const freeAt = new Map<string, number>();
  const bytes = { sent: 0, queued: 0, mostQueued: 0 };
  transport.send = (peer, given, lane) => {
    if (lane !== 'bulk') return send(peer, given, lane);
    const [message, now] = [given.slice(), performance.now()];
    const arrivesAt = Math.max(freeAt.get(peer) ?? 0, now) + Math.ceil(message.length / bytesPerMs);
    freeAt.set(peer, arrivesAt);
    bytes.sent += message.length;
    bytes.queued += message.length;
    bytes.mostQueued = Math.max(bytes.mostQueued, bytes.queued);
    setTimeout(() => {
      bytes.queued -= message.length;
      send(peer, message, lane);
    }, arrivesAt - now);
  };
  await keeperOn(hub, kept, { ports: { ...optionsOn(hub, kept).ports, transport, storage: new MemoryStorage(kept) } });
  const { a, devices } = await room(9, hub);
  const file = await within(a.files.put(photo(8)));
  await within(openSync(a.store).whenSynced());
  await close(a);
  const reads = Promise.all(devices.slice(1).map(({ files }) => files.get(file)));
  const blobs = await within(reads, (1.1 * file.size) / bytesPerMs);
  expect(blobs.map(({ size }) => size)).toEqual(Array(8).fill(file.size));
  expect(bytes.sent / file.size).toBeCloseTo(8, 0);
  expect(bytes.mostQueued).toBeLessThan(0.6 * bytes.sent);
});
