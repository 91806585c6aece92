/** Disks of protocol 9, whose ring placed the chunks of files like other keys. */
import { expect, test, vi } from 'vitest';
import { chunksOn, device, digestAt, digestOf, keeperOn, pass, photo } from '../../../src/files/files.fixture.ts';
import { until } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/index.ts';
import { recordedDisks } from '../../releases/disks.ts';

test('[BLOB-10] a device keeps the chunks that the ring has given it, until the keeper has them', async () => {
  const { at, disks, file } = recordedDisks('tabring-336c95d3');
  vi.setSystemTime(at);
  const hub = new MemoryHub();
  await device(hub, disks.laptop, { zone: 'laptop' });
  await pass(60_000);
  expect(chunksOn(disks.laptop)).toHaveLength(2);
  await keeperOn(hub, disks.keeper);
  await until(() => chunksOn(disks.laptop).length === 0);
  const digest = await digestOf(photo(2));
  expect(await digestAt(await device(hub), file)).toBe(digest);
  expect(await digestAt(await device(new MemoryHub(), disks.phone, { zone: 'phone' }), file)).toBe(digest);
});
