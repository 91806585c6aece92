/** What a file costs on the wire. */
import { expect, test } from 'vitest';
import { newDisk, within } from '../store/store.fixture.ts';
import { MemoryHub, MemoryStorage } from '../testing/index.ts';
import { device, digestAt, pass, photo } from './files.fixture.ts';

/** A device whose messages take 5 ms, and are counted. */
async function metered(hub: MemoryHub, wire: { bytes: number }, join: 'now' | 'visit') {
  const transport = hub.transport();
  const send = transport.send.bind(transport);
  transport.send = (peer, bytes, ...rest) => {
    wire.bytes += bytes.length;
    setTimeout(() => send(peer, bytes, ...rest), 5);
  };
  const disk = newDisk();
  return device(hub, disk, { join, ports: { transport, storage: new MemoryStorage(disk) } });
}

test.each(['now', 'visit'] as const)('[BLOB-3] a file travels once between holders, if one has join: %j', async (join) => {
  const hub = new MemoryHub();
  const wire = { bytes: 0 };
  const [a, b] = [await metered(hub, wire, 'now'), await metered(hub, wire, join)];
  await within(Promise.all([a.files.holdAll(), b.files.holdAll()]));
  await pass(5000);
  wire.bytes = 0;
  const files = await within(Promise.all([a.files.put(photo(10)), b.files.put(photo(10))]));
  await pass(6000);
  for (const file of files) for (const reader of [a, b]) await digestAt(reader, file);
  const times = wire.bytes / (2 * photo(10).size);
  expect(times).toBeGreaterThan(1);
  expect(times).toBeLessThan(1.3);
});
