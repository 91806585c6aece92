/** A disk that is slower than the requests ([OVR-1]). */
import { expect, test } from 'vitest';
import type { Found, Read } from '../../../src/core/storage.ts';
import { newDisk, open, optionsOn, within } from '../../../src/store/store.fixture.ts';
import { MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

/** Reads one value after the other, and takes `ms` for each. */
class SlowStorage extends MemoryStorage {
  ms = 0;
  #last: Promise<void> = Promise.resolve();

  override async read(read: Read): Promise<Found> {
    const { ms } = this;
    const before = this.#last;
    this.#last = before.then(() => new Promise((resolve) => setTimeout(resolve, ms)));
    await this.#last;
    return super.read(read);
  }
}

test('[OVR-1] a disk that becomes slow soon gets only as much as it answers in time', async () => {
  const disk = newDisk();
  const hub = new MemoryHub();
  const keys = Array.from({ length: 1000 }, (_, at) => `key ${at}`);
  const before = await open(hub, disk);
  for await (const { status } of before.putMany(keys.map((key) => [key, [key]]))) expect(status).toBe('fulfilled');
  await before.close();
  const storage = new SlowStorage(disk);
  const store = await open(hub, disk, { ports: { ...optionsOn(hub).ports, storage } });
  storage.ms = 50;
  const ended: string[] = [];
  const gets = keys.map((key) => store.get(key).then(({ quorum }) => ended.push(quorum)));
  await within(Promise.all(gets), 120_000);
  expect(ended.slice(-200)).toEqual(Array.from({ length: 200 }, () => 'met'));
  expect(ended.filter((quorum) => quorum === 'met').length).toBeGreaterThan(500);
});
