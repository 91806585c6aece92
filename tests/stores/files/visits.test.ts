/** Files on devices that are seldom open together. */
import { expect, test, vi } from 'vitest';
import { chunkKey } from '../../../src/core/file-keys.ts';
import {
  chunksOn,
  close,
  type Device,
  device,
  digestAt,
  digestOf,
  keeperOn,
  pass,
  photo,
  reasonOf,
  room,
  stalling,
  withBandwidth,
} from '../../../src/files/files.fixture.ts';
import { attached } from '../../../src/files/transfer.ts';
import { openSync } from '../../../src/index.ts';
import { newDisk, open, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/index.ts';

const visitMs = 20_000;
const offline = ({ disk }: Pick<Device, 'disk'>) => device(new MemoryHub(), disk);

/** Five members that have met once, and are closed. */
async function phones(hub = new MemoryHub()) {
  const { devices } = await room(5, hub);
  await close(...devices);
  const [a, b, c] = devices as [Device, Device, Device];
  return { hub, a, b, c };
}

test('[BLOB-3] the uploader sees its file offline, also after the owners have taken it', async () => {
  const { a, devices } = await room(5);
  const file = await within(a.files.put(photo(8)));
  await pass(visitMs);
  await close(...devices);
  expect(await digestAt(await offline(a), file)).toBe(await digestOf(photo(8)));
});

test('[BLOB-1] a file that was uploaded offline reaches another phone through the keeper', async () => {
  const hub = new MemoryHub();
  const kept = newDisk();
  await keeperOn(hub, kept);
  const { a, b } = await phones(hub);
  const alone = await offline(a);
  const file = await within(alone.files.put(photo(6)), 5000);
  await close(alone);
  const back = await device(hub, a.disk);
  await until(() => chunksOn(kept).length === 6, visitMs);
  await close(back);
  const other = await device(hub, b.disk);
  expect(await digestOf(await within(other.files.get(file), 5000))).toBe(await digestOf(photo(6)));
});

test('an upload is in the sync state through a reload, until the keeper has all of it', async () => {
  const hub = new MemoryHub();
  const kept = newDisk();
  await keeperOn(hub, kept);
  const { a } = await room(1, hub);
  await close(a);
  const alone = await offline(a);
  await within(alone.files.put(photo()));
  await close(alone);
  const again = await offline(a);
  const sync = openSync(again.store);
  await until(() => sync.snapshot().saved === 'device');
  expect(sync.snapshot().unsynced).toBe(4);
  await close(again);
  const back = await device(hub, a.disk);
  const synced = openSync(back.store).whenSynced();
  expect(await within(synced.then(() => chunksOn(kept)))).toHaveLength(3);
});

test('[BLOB-2] two phones that meet pass a file on, though its owners are closed', async () => {
  const { hub, a, b } = await phones();
  const alone = await offline(a);
  const file = await within(alone.files.put(photo(10)));
  await close(alone);
  const other = await device(hub, b.disk);
  expect(await reasonOf(other.files.get(file))).toBe('unreachable');
  await device(hub, a.disk);
  await pass(1000);
  expect(await digestOf(await within(other.files.get(file), 5000))).toBe(await digestOf(photo(10)));
});

test('[BLOB-2] a file is read from a visitor, and is out of reach when that has gone', async () => {
  const { hub, a } = await room(1);
  const [one, other] = [
    await device(hub, undefined, { join: 'visit' }),
    await device(hub, undefined, { join: 'visit' }),
  ];
  const file = await within(one.files.put(photo(10)));
  await close(a);
  await pass(3000);
  const all = await within(Promise.all(Array.from({ length: 10 }, () => other.files.get(file))), visitMs);
  for (const got of all) expect(await digestOf(got)).toBe(await digestOf(photo(10)));
  await close(one);
  expect(await reasonOf(other.files.get(file))).toBe('unreachable');
  expect(await reasonOf(other.files.hold(file))).toBe('unreachable');
});

test('[BLOB-3] with holdAll, a file and its deletion travel along a chain of meetings', async () => {
  const { hub, a, b, c } = await phones();
  async function meet(...pair: Device[]): Promise<void> {
    const opened = [];
    for (const { disk } of pair) opened.push(await device(hub, disk));
    await within(Promise.all(opened.map(({ files }) => files.holdAll())));
    await pass(visitMs);
    await close(...opened);
  }
  const uploader = await offline(a);
  const file = await within(uploader.files.put(photo(8)));
  await close(uploader);
  await meet(a, b);
  await meet(b, c);
  const last = await offline(c);
  expect(await digestAt(last, file)).toBe(await digestOf(photo(8)));
  await within(last.files.delete(file));
  await close(last);
  await meet(c, b);
  await meet(b, a);
  expect([a, b, c].flatMap(({ disk }) => chunksOn(disk))).toEqual([]);
});

test('[BLOB-3] a held file is there offline, and goes from the disk after its release', async () => {
  const { hub, a } = await room(1);
  const [held, other] = await within(Promise.all([a.files.put(photo()), a.files.put(photo(1))]));
  const visitor = await device(hub, undefined, { join: 'visit' });
  const onProgress = vi.fn();
  await within(visitor.files.hold(held, { onProgress }));
  expect(chunksOn(visitor.disk)).toHaveLength(3);
  expect(onProgress).toHaveBeenLastCalledWith({ loaded: held.size, total: held.size });
  await close(visitor);
  const alone = await offline(visitor);
  expect(await digestAt(alone, held)).toBe(await digestOf(photo()));
  expect(await reasonOf(alone.files.get(other))).toBe('unreachable');
  await close(alone);
  const back = await device(hub, visitor.disk, { join: 'visit' });
  await within(back.files.release(held));
  await until(() => chunksOn(visitor.disk).length === 0);
  await within(back.files.holdAll());
  await until(() => chunksOn(visitor.disk).length === 4);
  await within(back.files.releaseAll());
  await until(() => chunksOn(visitor.disk).length === 0);
});

test('[BLOB-4] a phone that has never had a file deletes it offline', async () => {
  const { hub, a, b } = await phones();
  const uploader = await offline(a);
  const file = await within(uploader.files.put(photo()));
  const deleter = await offline(b);
  await within(deleter.files.delete(file));
  await close(uploader, deleter);
  const [back] = [await device(hub, a.disk), await device(hub, b.disk)];
  await until(() => chunksOn(a.disk).length + chunksOn(b.disk).length === 0, visitMs);
  expect(await reasonOf(back.files.get(file))).toBe('deleted');
});

test('[BLOB-5] an aborted upload leaves no chunks', async () => {
  const { a, b } = await room(2);
  const stop = new AbortController();
  const onProgress = ({ loaded }: { loaded: number }) => loaded > 0 && stop.abort('stop');
  expect(await reasonOf(a.files.put(photo(20), { signal: stop.signal, onProgress }))).toBe('stop');
  await pass(10_000);
  expect([...chunksOn(a.disk), ...chunksOn(b.disk), ...(await within(b.files.list()))]).toEqual([]);
});

/** `a` has put two chunks of four, and `b` has them. */
async function halfway() {
  const { hub, a, b, c } = await room(3);
  const { file, resume } = stalling(photo(4), 2);
  const put = a.files.put(file);
  put.catch(() => undefined);
  await until(() => chunksOn(b.disk).length === 2);
  return { hub, a, b, c, put, resume };
}

test('[BLOB-5] a device frees the upload that its closed tab has abandoned', async () => {
  const { hub, a, b } = await halfway();
  await within(a.store.faults.crash());
  await pass(60_000);
  expect(chunksOn(b.disk)).toHaveLength(2);
  await device(hub, a.disk);
  await until(() => chunksOn(a.disk).length + chunksOn(b.disk).length === 0, visitMs);
  expect(await within(b.files.list())).toEqual([]);
});

test('[BLOB-5] an upload that was finished offline outlasts months, and the removal of its device', async () => {
  const { hub, a, b, c, put, resume } = await halfway();
  await pass(visitMs);
  const uploader = a.store.view().self.id;
  await close(b, c);
  resume();
  const file = await within(put);
  await close(a);
  vi.setSystemTime(Date.now() + 200 * 86_400_000);
  const [other] = [await device(hub, b.disk), await device(hub, c.disk)];
  await pass(visitMs);
  await within(other.store.remove(uploader));
  await pass(60_000);
  expect(await within(other.files.list())).toMatchObject([{ state: 'uploading' }]);
  expect(chunksOn(b.disk)).toHaveLength(2);
  await device(hub, a.disk);
  await pass(visitMs);
  expect(await digestAt(other, file)).toBe(await digestOf(photo(4)));
});

test('[BLOB-5] the application frees the upload of a device that never returns', async () => {
  const { a, b, c } = await halfway();
  await within(a.store.faults.crash());
  for (const file of await within(b.files.list())) await within(b.files.delete(file));
  await until(() => chunksOn(b.disk).length + chunksOn(c.disk).length === 0, visitMs);
});

test('[BLOB-5] an heir frees the upload of a closed tab, once it has that tab’s data', async () => {
  const { a, b } = await halfway();
  const node = a.store.view().self.id;
  await within(a.store.faults.crash());
  const { view } = b.store;
  const asHeir = vi.spyOn(b.store, 'view').mockImplementation(() => ({ ...view(), heirOf: [{ node, inMs: 0 }] }));
  b.store.dispatchEvent(new Event('membership'));
  await pass(30_000);
  expect(chunksOn(b.disk)).toHaveLength(2);
  asHeir.mockRestore();
  // Another tab has locked the database, and is slow to read it. The manifest may be there.
  await within(b.store.remove(node));
  await pass(30_000);
  expect(chunksOn(b.disk)).toHaveLength(2);
  const port = attached(b.store).files();
  vi.spyOn(attached(b.store), 'files').mockReturnValue({ ...port, hasInherited: (other) => other === node });
  b.store.dispatchEvent(new Event('membership'));
  await until(() => chunksOn(b.disk).length === 0, visitMs);
});

test('[BLOB-10] a member that owns no record of a file, and has not opened files, stores the file', async () => {
  const { hub, a } = await room(2);
  const disks = Array.from({ length: 5 }, () => newDisk());
  const absent = [];
  for (const disk of disks) absent.push({ store: await open(hub, disk, { join: 'now' }) });
  await pass(visitMs);
  await close(...absent);
  await within(a.files.put(photo(1)));
  await within(openSync(a.store).whenSynced());
  for (const disk of disks) openSync(await open(hub, disk));
  await pass(visitMs);
  expect(disks.map((disk) => chunksOn(disk).length)).toEqual([1, 1, 1, 1, 1]);
});

test('[NET-18] a tab that waits for a small file gets its bytes once', async () => {
  const [hub, kept, traffic] = [new MemoryHub(), newDisk(), { bytes: 0 }];
  await keeperOn(hub, kept, withBandwidth(hub, kept, 50, traffic));
  const { a, b } = await room(2, hub);
  const file = await within(a.files.put(photo(0.1)));
  await within(openSync(a.store).whenSynced());
  await close(a);
  traffic.bytes = 0;
  const changed = vi.fn();
  attached(b.store).files().onChange(chunkKey(file.id, 0), changed);
  await pass(1000);
  expect(changed).toHaveBeenCalled();
  await within(b.files.get(file));
  expect(traffic.bytes / file.size).toBeLessThan(1.5);
});
