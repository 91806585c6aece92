/** Files on links of a limited speed. */
import { expect, test, vi } from 'vitest';
import { newDisk, until, within } from '../store/store.fixture.ts';
import { MemoryHub, MemoryStorage } from '../testing/index.ts';
import { chunksOn, device, digestAt, digestOf, pass, photo } from './files.fixture.ts';

interface Wire {
  bytes: number;
  /** Of the bulk lane. Other messages take only `delayMs`. */
  readonly bytesPerMs: number;
  delayMs: number;
}

function metered(hub: MemoryHub, wire: Wire, join: 'now' | 'visit') {
  const transport = hub.transport();
  const send = transport.send.bind(transport);
  let freeAt = 0;
  transport.send = (peer, bytes, lane) => {
    wire.bytes += bytes.length;
    if (lane === 'bulk') freeAt = Math.max(freeAt, Date.now()) + bytes.length / wire.bytesPerMs;
    setTimeout(() => send(peer, bytes, lane), wire.delayMs + (lane === 'bulk' ? freeAt - Date.now() : 0));
  };
  const disk = newDisk();
  return device(hub, disk, { join, ports: { transport, storage: new MemoryStorage(disk) } });
}

async function pair(mbits: number, join: 'now' | 'visit') {
  const hub = new MemoryHub();
  const wire = { bytes: 0, bytesPerMs: 125 * mbits, delayMs: 5 };
  const [owner, uploader] = [await metered(hub, wire, 'now'), await metered(hub, wire, join)];
  await pass(5000);
  wire.bytes = 0;
  return { wire, owner, uploader };
}

test('[BLOB-1] a file travels once between two members, however often they read it', async () => {
  const { wire, owner, uploader } = await pair(100, 'now');
  const file = await within(uploader.files.put(photo(10)));
  for (const reader of [owner, uploader, owner]) await digestAt(reader, file);
  expect(wire.bytes / file.size).toBeGreaterThan(1);
  expect(wire.bytes / file.size).toBeLessThan(1.5);
});

test('[BLOB-6] on a slow link, each chunk gets its receipt in time', async () => {
  const { uploader } = await pair(1, 'visit');
  const puts = vi.spyOn(uploader.store.bytes, 'put');
  await within(uploader.files.put(photo(6)));
  expect(puts.mock.settledResults.filter(({ type }) => type !== 'fulfilled')).toEqual([]);
});

test('[BLOB-6] a slow link is not idle while a chunk awaits its receipt', async () => {
  const { wire, uploader } = await pair(2, 'visit');
  wire.delayMs = 200;
  const began = Date.now();
  const { size } = await within(uploader.files.put(photo(10)));
  expect(Date.now() - began).toBeLessThan((1.25 * size) / wire.bytesPerMs);
});

test('[BLOB-1] an upload succeeds on a link that is too slow for any receipt', async () => {
  const { owner, uploader } = await pair(0.3, 'visit');
  const file = await within(uploader.files.put(photo(3)));
  await until(() => chunksOn(owner.disk).length === 3, 120_000);
  await pass(30_000);
  expect(await digestAt(owner, file)).toBe(await digestOf(photo(3)));
  await within(owner.files.delete(file));
  await until(() => chunksOn(owner.disk).length + chunksOn(uploader.disk).length === 0, 120_000);
});
