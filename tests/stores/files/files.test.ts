/** Files while all devices are there: transfers, limits, damage, full disks, and export. */

import { createHash } from 'node:crypto';
import { build } from 'esbuild';
import { expect, test, vi } from 'vitest';
import { exportInDetail } from '../../../src/backup/room-file/export-room.ts';
import { chunkKey } from '../../../src/core/file-keys.ts';
import {
  chunksOn,
  close,
  device,
  digestAt,
  digestOf,
  keeperOn,
  pass,
  photo,
  reasonOf,
  room,
  stalling,
} from '../../../src/files/files.fixture.ts';
import { type FileProgress, freeUnusedFiles, maxFileBytes, openFiles } from '../../../src/files/index.ts';
import { recordKey } from '../../../src/files/keys.ts';
import { chunkBytes, chunksAtOnce, unusedMs } from '../../../src/files/limits.ts';
import { sha256Of } from '../../../src/files/sha256.ts';
import {
  createSealedSecret,
  exportRoom,
  importRoom,
  keeperSecretOf,
  openCollection,
  openSync,
  type Store,
} from '../../../src/index.ts';
import { KeyRequests } from '../../../src/store/requests/key-requests.ts';
import { newDisk, until, within } from '../../../src/store/store.fixture.ts';
import { type MemoryDisk, MemoryHub, MemoryStorage } from '../../../src/testing/index.ts';

async function replace(store: Store<unknown>, key: string, change: (bytes: Uint8Array) => Uint8Array): Promise<void> {
  const { values, context } = await within(store.bytes.get(key));
  await within(store.bytes.put(key, change(values[0] ?? new Uint8Array()), { context }));
}

async function all<T>(source: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of source) items.push(item);
  return items;
}

test.each([0, 0.001, 1, 10.5])('[BLOB-1] a file of %d chunks reaches another tab, with progress', async (chunks) => {
  const { a, b } = await room(2);
  const original = photo(chunks);
  const { size } = original;
  const up: FileProgress[] = [];
  const down: FileProgress[] = [];
  const file = await within(a.files.put(original, { onProgress: (progress) => up.push(progress) }));
  expect(file).toEqual({ id: expect.any(String), name: 'receipt.jpg', type: 'image/jpeg', size });
  const got = await within(b.files.get(JSON.parse(JSON.stringify(file)), { onProgress: (each) => down.push(each) }));
  expect([got.name, got.type, await digestOf(got)]).toEqual(['receipt.jpg', 'image/jpeg', await digestOf(original)]);
  const steps = Array.from({ length: Math.ceil(chunks) + 1 }, (_, at) => Math.min(size, at * chunkBytes));
  for (const progress of [up, down]) expect(progress).toEqual(steps.map((loaded) => ({ loaded, total: size })));
  expect(await within(b.files.list())).toEqual([{ ...file, state: 'whole', time: expect.any(Number) }]);
});

test('[BLOB-10] without a keeper, each member stores a file, and a tab that only visits does not', async () => {
  const { hub, a, devices } = await room(4);
  const visitor = await device(hub, undefined, { join: 'visit' });
  const original = photo(3);
  const file = await within(a.files.put(original));
  expect(await digestAt(visitor, file)).toBe(await digestOf(original));
  expect(chunksOn(visitor.disk)).toEqual([]);
  await until(() => devices.every(({ disk }) => chunksOn(disk).length === 3), 10_000);
});

test('[BLOB-1] a file is out of reach until its manifest is there', async () => {
  const { a, b } = await room(2);
  const { file, resume } = stalling(photo(), 2);
  const put = a.files.put(file);
  await until(() => chunksOn(b.disk).length === 2);
  const [listed] = await within(b.files.list());
  expect(listed?.state).toBe('uploading');
  expect(await reasonOf(b.files.get(listed as never))).toBe('unreachable');
  resume();
  expect(await digestAt(b, await within(put))).toBe(await digestOf(file));
});

test('[BLOB-2] a page without the browser’s SHA-256 computes the same hash', async () => {
  const tea = new TextEncoder().encode('tea');
  const expected = createHash('sha256').update(tea).digest('hex');
  vi.restoreAllMocks();
  expect(await sha256Of(tea)).toBe(expected);
  vi.spyOn(crypto, 'subtle', 'get').mockReturnValue(undefined as never);
  expect(await sha256Of(tea)).toBe(expected);
});

test('an upload and a stream read only a few chunks ahead', async () => {
  const { a } = await room(1);
  const original = photo(30);
  const slices = vi.spyOn(original, 'slice');
  let ahead = 0;
  const onProgress = ({ loaded }: FileProgress) => {
    ahead = Math.max(ahead, slices.mock.calls.length - loaded / chunkBytes);
  };
  const file = await within(a.files.put(original, { onProgress }));
  expect(ahead).toBeLessThanOrEqual(chunksAtOnce);

  const gets = vi.spyOn(KeyRequests.prototype, 'get');
  const reader = a.files.stream(file).getReader();
  expect((await within(reader.read())).value).toHaveLength(chunkBytes);
  await pass(1000);
  await reader.cancel();
  await pass(1000);
  expect(gets.mock.calls.length).toBeLessThanOrEqual(chunksAtOnce + 2);
  expect(await digestOf(await within(new Response(a.files.stream(file)).blob()))).toBe(await digestOf(original));
});

test('a file above the limit is refused before a byte is read', async () => {
  const { a } = await room(1);
  const huge = photo(1);
  vi.spyOn(huge, 'size', 'get').mockReturnValue(maxFileBytes + 1);
  const slices = vi.spyOn(huge, 'slice');
  await expect(a.files.put(huge)).rejects.toMatchObject({ reason: 'too-large', message: /128 MiB/ });
  await expect(a.files.put(new File([], 'x'.repeat(1025)))).rejects.toMatchObject({ reason: 'too-large' });
  expect([slices.mock.calls, [...a.disk.keys]]).toEqual([[], []]);
  expect(maxFileBytes).toBeGreaterThanOrEqual(100_000_000);
});

test('wrong arguments, an abort and a closed store end each method', async () => {
  const { a } = await room(1);
  const { files, store } = a;
  const file = await within(files.put(new Blob(['tea'])));
  expect(openFiles(store)).toBe(files);
  for (const wrong of [undefined, null, 'tea', {}, new Uint8Array(1), Promise.resolve(file)]) {
    expect(() => openFiles(wrong as never)).toThrow('not a store');
    await expect(files.put(wrong as never)).rejects.toThrow('needs a Blob');
  }
  const methods = [files.get, files.delete, files.hold];
  for (const wrong of [undefined, null, file.id, { id: file.id }, { ...file, id: '' }, { ...file, id: '../x' }]) {
    for (const method of [...methods, files.release])
      await expect(method(wrong as never)).rejects.toThrow('not a file reference');
    expect(() => files.stream(wrong as never)).toThrow('not a file reference');
  }
  await expect(files.get(file, { signal: new AbortController() as never })).rejects.toThrow('must be an AbortSignal');
  await expect(files.url(file, undefined as never)).rejects.toThrow('needs a signal');
  const signal = AbortSignal.abort('stop');
  for (const method of methods) await expect(method(file, { signal })).rejects.toBe('stop');
  await expect(files.put(photo(), { signal })).rejects.toBe('stop');
  await expect(files.stream(file, { signal }).getReader().read()).rejects.toBe('stop');
  await close(a);
  for (const call of [...methods.map((method) => method(file)), files.put(photo()), files.list()])
    await expect(call).rejects.toMatchObject({ name: 'ClosedError' });
});

test('[BLOB-2] a download ends with its signal', async () => {
  const { a } = await room(1);
  const file = await within(a.files.put(photo()));
  const stop = new AbortController();
  const onProgress = ({ loaded }: FileProgress) => loaded > 0 && stop.abort('stop');
  expect(await reasonOf(a.files.get(file, { signal: stop.signal, onProgress }))).toBe('stop');
});

const json = (change: (record: { chunks: unknown[] }) => unknown) => (bytes: Uint8Array) => {
  const record = JSON.parse(new TextDecoder().decode(bytes));
  change(record);
  return new TextEncoder().encode(JSON.stringify(record));
};

test.each<[string, (store: Store<unknown>, id: string) => Promise<unknown>]>([
  ['a changed byte', (store, id) => replace(store, chunkKey(id, 1), (bytes) => bytes.with(5, 1))],
  ['a short chunk', (store, id) => replace(store, chunkKey(id, 2), (bytes) => bytes.slice(1))],
  ['a deleted chunk', (store, id) => within(store.delete(chunkKey(id, 1)))],
  ['a manifest that is no JSON', (store, id) => replace(store, recordKey(id), (bytes) => bytes.slice(1))],
  [
    'a manifest without its last chunk',
    (store, id) =>
      replace(
        store,
        recordKey(id),
        json(({ chunks }) => chunks.pop()),
      ),
  ],
  [
    'a manifest out of order',
    (store, id) =>
      replace(
        store,
        recordKey(id),
        json(({ chunks }) => chunks.reverse()),
      ),
  ],
])('[BLOB-2] a file with %s is damaged, and can be deleted', async (_, damage) => {
  const { a, b } = await room(2);
  const file = await within(a.files.put(photo()));
  await damage(a.store, file.id);
  expect(await reasonOf(b.files.get(file))).toBe('damaged');
  expect(await reasonOf(new Response(b.files.stream(file)).blob())).toBe('damaged');
  await within(b.files.delete(file));
  await until(() => chunksOn(a.disk).length + chunksOn(b.disk).length === 0);
});

test('[BLOB-2] a chunk that its only disk has lost is damaged', async () => {
  const { hub, a } = await room(1);
  const file = await within(a.files.put(photo()));
  await close(a);
  a.disk.keys.delete(chunkKey(file.id, 1));
  expect(await reasonOf((await device(hub, a.disk)).files.get(file))).toBe('damaged');
});

test('[BLOB-4] a deleted file says so, and leaves neither chunks nor its name', async () => {
  const { a, b, devices } = await room(4);
  const [file, other] = await within(Promise.all([a.files.put(photo()), a.files.put(photo(1, 2))]));
  await pass(1000);
  const gets = vi.spyOn(KeyRequests.prototype, 'get');
  const onProgress = vi.fn();
  await within(b.files.delete(file, { onProgress }));
  expect(gets.mock.calls.map(([key]) => key)).toEqual([recordKey(file.id)]);
  expect(onProgress).toHaveBeenLastCalledWith({ loaded: file.size, total: file.size });
  await until(() => devices.every(({ disk }) => chunksOn(disk).every((key) => key.includes(other.id))));
  expect(await reasonOf(a.files.get(file))).toBe('deleted');
  expect(await reasonOf(a.files.hold(file))).toBe('deleted');
  await within(a.files.delete(file));
  expect(await within(a.files.list())).toMatchObject([other]);
  expect((await within(a.store.get(recordKey(file.id)))).values).toEqual([{ state: 'deleted' }]);
  expect(await digestAt(b, other)).toBe(await digestOf(photo(1, 2)));
});

test.each([1, 3])('a full disk says so in a room of %d, and the chunks go', async (size) => {
  const { a, devices } = await room(size);
  const { file, resume } = stalling(photo(4), 2);
  const put = reasonOf(
    a.files.put(file, {
      onProgress: ({ loaded }) => {
        if (loaded < 2 * chunkBytes) return;
        a.disk.fill();
        resume();
      },
    }),
  );
  expect(await put).toBe('disk-full');
  expect(await reasonOf(a.files.put(photo()))).toBe('disk-full');
  a.disk.free();
  await until(() => devices.every(({ disk }) => chunksOn(disk).length === 0), 120_000);
  expect(await digestAt(a, await within(a.files.put(photo())))).toBe(await digestOf(photo()));
});

test('[BLOB-1] an upload waits for a disk that stalls, and resolves only when that has the file', async () => {
  const { hub } = await room(2);
  const disk = newDisk();
  const storage = new MemoryStorage(disk);
  const { files } = await device(hub, disk, { join: 'visit', ports: { transport: hub.transport(), storage } });
  const { write } = storage;
  const onProgress = ({ loaded }: FileProgress) => {
    if (loaded !== chunkBytes) return;
    const stall = new Promise((resolve) => setTimeout(resolve, 10_000));
    vi.spyOn(storage, 'write').mockImplementation((batch) => stall.then(() => write(batch)));
  };
  const onDisk = await within(files.put(photo(12), { onProgress }).then(() => chunksOn(disk)));
  expect(onDisk).toHaveLength(12);
});

test('hold says if the disk is full', async () => {
  const { hub, a } = await room(1);
  const file = await within(a.files.put(photo()));
  const visitor = await device(hub, undefined, { join: 'visit' });
  visitor.disk.fill();
  expect(await reasonOf(visitor.files.hold(file))).toBe('disk-full');
});

test('a file stays unsynced while the keeper is full', async () => {
  const { hub, a } = await room(1);
  const disk = newDisk();
  await keeperOn(hub, disk);
  await pass(3000);
  const { file, resume } = stalling(photo(4), 2);
  const put = a.files.put(file);
  await until(() => chunksOn(disk).length === 2);
  disk.fill();
  resume();
  await within(put);
  await pass(10_000);
  expect(openSync(a.store).snapshot().saved).toBe('device');
  disk.free();
  await within(openSync(a.store).whenSynced());
  expect(chunksOn(disk)).toHaveLength(4);
});

test('files and their deletion survive export and import', async () => {
  const { a } = await room(1);
  const [file, deleted] = await within(Promise.all([a.files.put(photo()), a.files.put(photo(1))]));
  await within(a.files.delete(deleted));
  const lines = await within(all(exportRoom(a.store)));
  const other = await device(new MemoryHub());
  await within(all(importRoom(other.store, lines)));
  await pass(20_000);
  expect(await digestAt(other, file)).toBe(await digestOf(photo()));
  expect(await reasonOf(other.files.get(deleted))).toBe('deleted');
  await within(other.files.delete(file));
  expect(chunksOn(other.disk)).toEqual([]);
});

test('the keeper of a sealed room passes a file on, and has neither its name, its hashes nor its bytes', async () => {
  const hub = new MemoryHub();
  const secret = createSealedSecret();
  const uploader = await device(hub, undefined, { secret });
  const kept = newDisk();
  await keeperOn(hub, kept, { secret: keeperSecretOf(secret) });
  const text = 'two pounds of tea';
  const original = new File([text], 'receipt.txt', { type: 'text/plain' });
  const [file, twin] = await within(Promise.all([uploader.files.put(original), uploader.files.put(original)]));
  await until(() => chunksOn(kept).length === 2);
  await pass(5000);
  await close(uploader);
  const reader = await device(hub, undefined, { secret });
  expect(await digestAt(reader, file)).toBe(await digestOf(original));

  const secrets = [text, 'receipt', 'text/plain', await digestOf(original)];
  const readableIn = ({ keys }: MemoryDisk) =>
    secrets.filter((each) =>
      [...keys].some(([key, { values }]) => [key, ...values.values()].some((part) => Buffer.from(part).includes(each))),
    );
  expect(readableIn(kept)).toEqual([]);
  expect(twin.id).not.toBe(file.id);
  const unsealed = await device(new MemoryHub());
  await within(all(importRoom(unsealed.store, await within(all(exportRoom(reader.store))))));
  expect(readableIn(unsealed.disk)).toEqual(secrets);
  expect(await digestAt(unsealed, file)).toBe(await digestOf(original));
});

test('[BLOB-2] a chunk or manifest that does not decrypt is damaged', async () => {
  const hub = new MemoryHub();
  const options = { secret: createSealedSecret() };
  const uploader = await device(hub, undefined, options);
  const [one, other] = await within(Promise.all([uploader.files.put(photo(1)), uploader.files.put(photo(1))]));
  await close(uploader);
  for (const key of [chunkKey(one.id, 0), recordKey(other.id)])
    for (const bytes of uploader.disk.keys.get(key)?.values.values() ?? []) bytes.fill(7, -9);
  const { files } = await device(hub, uploader.disk, options);
  for (const file of [one, other]) {
    expect(await reasonOf(files.get(file))).toBe('damaged');
    await within(files.delete(file));
  }
  await until(() => chunksOn(uploader.disk).length === 0);
});

test('an export reports a file with a deleted chunk, or takes that chunk from the last backup', async () => {
  const { a } = await room(1);
  const file = await within(a.files.put(photo()));
  const key = chunkKey(file.id, 1);
  const text = (await within(all(exportRoom(a.store)))).find((line) => line.includes(key)) ?? '';
  await within(a.store.delete(key));
  const lacking = exportRoom(a.store);
  await within(all(lacking));
  expect(lacking.failed).toBe(1);

  const { lines, copiedFiles } = exportInDetail(a.store, {}, async function* () {
    yield { key, text };
  });
  const other = await device(new MemoryHub());
  await within(all(importRoom(other.store, await within(all(lines)))));
  expect([copiedFiles(), await digestAt(other, file)]).toEqual([1, await digestOf(photo())]);
});

test('a slow import with `restore` brings a deleted file back', async () => {
  const { a } = await room(1);
  const file = await within(a.files.put(photo()));
  const lines = await within(all(exportRoom(a.store)));
  await within(a.files.delete(file));
  for (const line of lines) {
    await within(all(importRoom(a.store, [line], { restore: true })));
    await pass(10_000);
  }
  expect(await digestAt(a, file)).toBe(await digestOf(photo()));
  await within(a.files.delete(file));
  await until(() => chunksOn(a.disk).length === 0);
});

test.each([
  ['image/png', 'image/png'],
  ['audio/webm;codecs=opus', 'audio/webm;codecs=opus'],
  ['video/webm;codecs=vp8,opus', 'video/webm;codecs=vp8,opus'],
  ['text/csv; charset=windows-1252; name=x', 'text/csv; charset=windows-1252'],
  ['text/plain;charset=utf-8,text/html', 'text/plain'],
  ['application/pdf', 'application/pdf'],
  ...['', 'text/html', 'TEXT/HTML; x=image/png', 'image/png,text/html', 'image/svg+xml', 'image/x+xml', 'text/xml']
    .concat('application/xhtml+xml', 'multipart/x-mixed-replace', 'text/javascript', 'image/png\ntext/html')
    .map((type) => [type, 'application/octet-stream']),
])('a file of the type %j is given out as %s', async (type, safe) => {
  const { a } = await room(1);
  const file = await within(a.files.put(new Blob(['<p>'])));
  expect((await within(a.files.get({ ...file, type }))).type).toBe(safe);
});

test.each(['../../../src/index.ts', '../../../src/bindings/react.ts', '../../../src/bindings/lit.ts'])(
  '%s loads no code of files',
  async (entry) => {
    vi.useRealTimers();
    const options = { absWorkingDir: import.meta.dirname, bundle: true, write: false, packages: 'external' } as const;
    const { metafile } = await build({ ...options, entryPoints: [entry], format: 'esm', metafile: true });
    expect(Object.keys(metafile.inputs).filter((path) => path.includes('src/files/'))).toEqual([]);
  },
);

test('a JSON file keeps its bytes through a tool that sorts and normalizes the export', async () => {
  const { a } = await room(1);
  const original = new File(['{"tea":"cafe\u0301","rum":1}'], 'order.json');
  const file = await within(a.files.put(original));
  const sorted = (_: string, data: unknown) =>
    data?.constructor === Object ? Object.fromEntries(Object.entries(data).sort()) : data;
  const lines = await within(all(exportRoom(a.store)));
  const other = await device(new MemoryHub());
  await within(
    all(
      importRoom(
        other.store,
        lines.map((line) => `${JSON.stringify(JSON.parse(line, sorted)).normalize()}\n`),
      ),
    ),
  );
  expect(await digestAt(other, file)).toBe(await digestOf(original));
});

test('an import names each file that it leaves unreadable', async () => {
  const { a } = await room(1);
  const put = async (name: string) => (await within(a.files.put(new File([name], name)))).id;
  const [, cut, , nameless] = [await put('whole'), await put('cut'), await put('edited'), await put('nameless')];
  const lines = await within(all(exportRoom(a.store)));
  const damaged = lines
    .filter((line) => !line.includes(chunkKey(cut, 0)) && !line.includes(recordKey(nameless)))
    .map((line) => line.replace(btoa('edited'), btoa('EDITED')));
  const { store } = await device(new MemoryHub());
  const problems = async (...[file, options]: [string[], object]) =>
    (await within(all(importRoom(store, file, options))))
      .flatMap((each) => (each.status === 'rejected' ? [each.reason.message] : []))
      .sort();
  const expected = [/"cut".*is missing/, /"edited".*was changed/, nameless].map((text) => expect.stringMatching(text));
  for (const dryRun of [true, false]) expect(new Set(await problems(damaged, { dryRun }))).toEqual(new Set(expected));
  expect(await problems(lines, { restore: true })).toEqual([]);
});

test('[BLOB-1] put stores the result of `prepare`, and the file is unsaved meanwhile', async () => {
  const { a } = await room(1);
  const prepare = async () => {
    expect(openSync(a.store).snapshot().saving).toBe(true);
    return photo(0.01);
  };
  expect(await digestAt(a, await within(a.files.put(photo(), { prepare })))).toBe(await digestOf(photo(0.01)));
});

test('[BLOB-13] a file goes when no item has named it for long, and an item that returns has its file', async () => {
  const { hub, a, b } = await room(2);
  const cards = await within(openCollection<{ photo: object }>(a.store, 'card/'));
  const [stays, returns, goes] = await within(
    Promise.all([a.files.put(photo(0.1)), a.files.put(photo(0.1)), a.files.put(photo(0.1))]),
  );
  for (const [id, file] of Object.entries({ stays, returns, goes })) await within(cards.set(id, { photo: file }));
  for (const id of ['goes', 'returns']) await within(cards.delete(id));
  const free = () => within(freeUnusedFiles(a.store, ['card/']));
  expect([await free(), await free()]).toEqual([[], []]);
  await within(cards.undo());
  await close(b);
  vi.setSystemTime(Date.now() + unusedMs);
  expect(await free(), 'while it is alone').toEqual([]);
  await device(hub, b.disk);
  await within(cards.delete('returns'));
  expect(await free()).toEqual([goes]);
  for (const file of [stays, returns]) expect(await digestAt(a, file)).toBe(await digestOf(photo(0.1)));
  for (const wrong of [[], [''], 'card/', [cards]])
    await expect(freeUnusedFiles(a.store, wrong as never)).rejects.toThrow('prefixes');
});
