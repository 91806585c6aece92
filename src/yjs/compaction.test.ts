import { expect, test, vi } from 'vitest';
import { encodeStateAsUpdate } from 'yjs';
import type { ByteStore } from '../index.ts';
import { heal, isolate, newDisk, nobody, open, ring, within } from '../store/store.fixture.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { editorOf, longText, textOn, valueBytesOn } from './provider.fixture.ts';

const rest = (): Promise<unknown> => vi.advanceTimersByTimeAsync(10_000);
const never = (): Promise<never> => new Promise(() => undefined);

test('[YJS-2] [YJS-3] keystrokes in a long document cost their own size, and few keys', async () => {
  const disk = newDisk();
  const store = await open(new MemoryHub(), disk);
  const lengths: number[] = [];
  const put: ByteStore['put'] = (key, value, options) => {
    lengths.push(value.length);
    return store.bytes.put(key, value, options);
  };
  const ada = await editorOf(store, { put });
  ada.text.insert(0, longText(100_000));
  await within(ada.provider.flush());
  lengths.length = 0;
  await ada.type('keystrokes'.repeat(100), 500);
  expect(lengths.toSorted((x, y) => x - y)[900]).toBeLessThan(50);
  expect(lengths.reduce((sum, length) => sum + length) / 1000).toBeLessThan(100);
  // The disk also has the keys that are deleted.
  expect(disk.keys.size).toBeLessThanOrEqual(32);
  expect(valueBytesOn(disk)).toBeLessThan(1.1 * encodeStateAsUpdate(ada.doc).length);
  await within(store.close());
  expect(await textOn(disk)).toBe(ada.read());
});

test('[YJS-5] a sweep frees deleted text and replaced values', async () => {
  const { a, disks } = await ring(2);
  const ada = await editorOf(a);
  ada.text.insert(0, longText(2_000_000));
  await within(ada.provider.flush());
  ada.text.delete(10, ada.text.length - 10);
  await rest();
  for (const disk of disks) expect(valueBytesOn(disk)).toBeLessThan(100);
  for (let at = 0; at < 10; at++) {
    ada.doc.getMap('pictures').set('cover', new Uint8Array(400_000).fill(at));
    await rest();
  }
  for (const disk of disks) expect(valueBytesOn(disk)).toBeLessThan(410_000);
});

test('[YJS-5] the parts of a replacement whose tab closed halfway are freed, and those of an unknown update stay', async () => {
  const { a, disks } = await ring(1);
  const [disk = nobody()] = disks;
  const halfway = (count: number): Partial<ByteStore> => ({
    put: (key, ...rest) => (key.endsWith(`/2-of-${count}`) ? never() : a.bytes.put(key, ...rest)),
  });
  const ada = await editorOf(a, halfway(4));
  ada.text.insert(0, longText(1_600_000));
  await rest();
  ada.text.delete(0, 600_000);
  await rest();
  expect(valueBytesOn(disk)).toBeGreaterThan(2_300_000);
  (await editorOf(a, halfway(2))).text.insert(0, longText(300_000, 'c'));
  await rest();

  const ben = await editorOf(a);
  await ben.type('!');
  await rest();
  expect(ben.text.length).toBe(1_000_001);
  expect(Math.round((valueBytesOn(disk) - 262_144) / 1000)).toBe(1000);
});

test('[YJS-5] a device that is alone replaces no long update, until it meets another', async () => {
  const { a, opened, disks } = await ring(2);
  const [disk = nobody()] = disks;
  const ada = await editorOf(a);
  ada.text.insert(0, longText(600_000));
  await rest();
  isolate(opened, a);
  await rest();
  ada.text.delete(0, 300_000);
  await ada.type('x'.repeat(100));
  await rest();
  expect(valueBytesOn(disk)).toBeGreaterThan(600_000);
  expect(disk.keys.size).toBeLessThanOrEqual(32 + 4);
  heal(opened);
  await rest();
  await ada.type('x');
  await rest();
  expect(valueBytesOn(disk)).toBeLessThan(310_000);
});

test('[YJS-5] parts stay until their replacement has reached a second device', async () => {
  const { a, opened, disks } = await ring(2);
  const [disk = nobody()] = disks;
  const put: ByteStore['put'] = (key, ...rest) => {
    if (key.endsWith('-of-2')) isolate(opened, a);
    return a.bytes.put(key, ...rest);
  };
  const ada = await editorOf(a, { put });
  ada.text.insert(0, longText(600_000));
  await rest();
  ada.text.delete(0, 310_000);
  await rest();
  await rest();
  expect(ada.provider.connected).toBe(false);
  expect(Math.round(valueBytesOn(disk) / 1000)).toBe(600 + 290);
  heal(opened);
  await rest();
  expect(Math.round(valueBytesOn(disk) / 1000)).toBe(290);
  await within(a.close());
  expect((await textOn(disk)) === ada.read()).toBe(true);
});

test('[YJS-5] a device that is alone frees slots only when they waste much', async () => {
  const { a, opened, disks } = await ring(2);
  const ada = await editorOf(a);
  isolate(opened, a);
  await rest();
  const pictures: number[] = [];
  for (let at = 0; at < 7; at++) {
    ada.doc.getMap('pictures').set('cover', new Uint8Array(200_000));
    await rest();
    pictures.push(Math.round(valueBytesOn(disks[0] ?? nobody()) / 200_000));
  }
  expect(pictures).toEqual([1, 2, 3, 4, 5, 6, 1]);
});

test('[YJS-6] an edit stores the updates again whose deletion has come without a replacement', async () => {
  const { a, b, disks } = await ring(2);
  const ben = await editorOf(b);
  await ben.type('tea');
  ben.text.insert(3, longText(600_000));
  await rest();
  const deleteAll = async (): Promise<void> => {
    for await (const key of a.keys()) await a.delete(key);
  };
  await within(deleteAll());
  await within(a.faults.crash());
  await rest();
  await ben.type('rum');
  await within(b.close());
  expect((await textOn(disks[1] ?? nobody())) === ben.read()).toBe(true);
});

test('[YJS-6] a tab that only reads writes nothing while another compacts', async () => {
  const { a, b } = await ring(3);
  const put = vi.fn(b.bytes.put);
  const [ada, ben] = [await editorOf(a), await editorOf(b, { put })];
  await ada.type('x'.repeat(200));
  for (const mark of 'abc') ada.text.insert(0, longText(300_000, mark));
  await rest();
  expect(ben.text.length).toBe(ada.text.length);
  expect(put).not.toHaveBeenCalled();
});
