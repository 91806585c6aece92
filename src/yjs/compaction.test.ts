import { expect, test, vi } from 'vitest';
import { encodeStateAsUpdate, UndoManager } from 'yjs';
import type { ByteStore } from '../index.ts';
import { heal, isolate, newDisk, nobody, open, ring, within } from '../store/store.fixture.ts';
import type { MemoryDisk } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { deleteDocument } from './index.ts';
import { editorOf, longText, newDoc, textOn, valueBytesOn } from './provider.fixture.ts';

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
  for (const disk of disks) expect(valueBytesOn(disk)).toBeLessThan(1000);
  for (let at = 0; at < 10; at++) {
    ada.doc.getMap('pictures').set('cover', new Uint8Array(400_000).fill(at));
    await rest();
  }
  for (const disk of disks) expect(valueBytesOn(disk)).toBeLessThan(410_000);
});

const password = 'hünter2 €4711 🔑';
const piecesOn = ({ keys }: MemoryDisk): string[] => {
  const bytes = Buffer.concat([...keys.values()].flatMap(({ values }) => [...values.values()]));
  return password.split(' ').filter((piece) => bytes.includes(piece));
};

test.each([20, 6000, 700_000])(
  '[YJS-5] a few deleted characters leave a text of %i, also if an undo keeps them',
  async (length) => {
    const { a, disks } = await ring(2);
    const ada = await editorOf(a);
    const history = new UndoManager(ada.text);
    const text = longText(length, 'é');
    ada.text.insert(0, text.slice(0, length / 2) + password + text.slice(length / 2));
    await rest();
    expect(disks.map(piecesOn)).toEqual(disks.map(() => password.split(' ')));
    history.stopCapturing();
    ada.text.delete(length / 2, password.length);
    await rest();
    expect(disks.flatMap(piecesOn)).toEqual([]);
    expect((await editorOf(a)).read() === text).toBe(true);
    history.undo();
    await rest();
    expect((await editorOf(a)).read() === ada.read() && ada.read().includes(password)).toBe(true);
  },
);

test('[YJS-5] the next page of a node frees the text that a closed one has deleted, and other readers write nothing', async () => {
  const { a, b, disks } = await ring(2);
  const ada = await editorOf(a);
  await ada.type('tea');
  ada.text.insert(0, password);
  await rest();
  ada.text.delete(0, password.length);
  await within(ada.provider.destroy());
  const ofReader = vi.fn(b.bytes.put);
  await editorOf(b, { put: ofReader });
  await rest();
  expect(ofReader).not.toHaveBeenCalled();
  const put = vi.fn(a.bytes.put);
  for (const puts of [1, 1]) {
    expect((await editorOf(a, { put })).read()).toBe('tea');
    await rest();
    expect([disks.flatMap(piecesOn), put.mock.calls.length]).toEqual([[], puts]);
  }
});

test('[YJS-5] neither a writer nor a reader frees the text that its gcFilter keeps', async () => {
  const { a, disks } = await ring(1);
  const keeping = () => Object.assign(newDoc(), { gcFilter: () => false });
  const ada = await editorOf(a, {}, keeping());
  ada.text.insert(0, password);
  await rest();
  ada.text.delete(0, password.length);
  await rest();
  await editorOf(a, {}, keeping());
  await rest();
  expect(disks.flatMap(piecesOn)).toEqual(password.split(' '));
});

test('[YJS-5] [YJS-14] a reader that is cut off brings no deleted document back', async () => {
  const { a, b, opened } = await ring(3);
  const earlier = await editorOf(b);
  await earlier.type('team');
  earlier.text.delete(3, 1);
  await within(earlier.provider.destroy());
  await rest();
  isolate(opened, b);
  await within(deleteDocument(a, 'notes'));
  const ben = await editorOf(b);
  await rest();
  expect(ben.read()).toBe('tea');
  heal(opened);
  await rest();
  expect((await editorOf(a)).read()).toBe('');
});

test.each(['1', '2', '3', '12', '23'])(
  '[YJS-3] a long update stays readable if only its parts %s are replaced, and the next writer frees the others',
  async (replaced) => {
    const disk = newDisk();
    const store = await open(new MemoryHub(), disk);
    const put: ByteStore['put'] = async (key, value, options) => {
      const [, part = ''] = /(\d)-of-3$/.exec(key) ?? [];
      if (options?.context && !replaced.includes(part)) throw new Error('the disk is full');
      return store.bytes.put(key, value, options);
    };
    const ada = await editorOf(store, { put });
    ada.text.insert(0, longText(700_000));
    await rest();
    ada.text.delete(500, 699_000);
    await rest();
    await within(store.close());
    expect(valueBytesOn(disk)).toBeGreaterThan(100_000);
    expect(valueBytesOn(disk)).toBeLessThan(600_000);

    const ben = await editorOf(await open(new MemoryHub(), disk));
    expect(ben.read()).toBe(ada.read());
    await ben.type('!');
    await rest();
    expect(valueBytesOn(disk)).toBeLessThan(4000);
  },
);

test('[YJS-5] the parts of an unknown update stay', async () => {
  const { a, disks } = await ring(1);
  const put: ByteStore['put'] = (key, ...rest) => (key.endsWith('/2-of-2') ? never() : a.bytes.put(key, ...rest));
  (await editorOf(a, { put })).text.insert(0, longText(300_000));
  await rest();
  await (await editorOf(a)).type('!');
  await rest();
  expect(valueBytesOn(disks[0] ?? nobody())).toBeGreaterThan(262_144);
});

test('[YJS-5] a device that is alone frees a long update when it meets another', async () => {
  const { a, opened, disks } = await ring(2);
  const [disk = nobody()] = disks;
  const ada = await editorOf(a);
  ada.text.insert(0, longText(600_000));
  await rest();
  isolate(opened, a);
  await rest();
  ada.text.delete(0, 590_000);
  await rest();
  expect(valueBytesOn(disk)).toBeGreaterThan(600_000);
  heal(opened);
  await rest();
  await rest();
  expect(valueBytesOn(disk)).toBeLessThan(31_000);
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

test('[YJS-5] a next page that opens while it is cut off frees the text once it is back', async () => {
  const { a, opened, disks } = await ring(3);
  const ada = await editorOf(a);
  ada.text.insert(0, password);
  await rest();
  ada.text.delete(0, password.length);
  await within(ada.provider.destroy());
  await rest();
  isolate(opened, a);
  await rest();
  await editorOf(a);
  await rest();
  expect(disks.flatMap(piecesOn)).not.toEqual([]);
  heal(opened);
  await rest();
  await rest();
  expect(disks.flatMap(piecesOn)).toEqual([]);
});
