import { expect, onTestFinished, test, vi } from 'vitest';
import {
  createSealedSecret,
  exportRoom,
  keeperSecretOf,
  openRoomName,
  openUserName,
  restoreRoom,
} from '../../../src/index.ts';
import { nameKey } from '../../../src/room/names/stored-name.ts';
import { newDisk, open, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

async function all<T>(source: AsyncIterable<T>): Promise<T[]> {
  const found: T[] = [];
  for await (const each of source) found.push(each);
  return found;
}

test('two devices that name a room apart agree on the later name, and a slow clock can rename it', async () => {
  const [hub, disk] = [new MemoryHub(), newDisk()];
  const ann = await open(hub, disk);
  await within(openRoomName(ann).set('Flat'));
  await within(ann.close());
  await vi.advanceTimersByTimeAsync(1000);
  const ben = openRoomName(await open(hub));
  await within(ben.set(' Home '));
  const back = openRoomName(await open(hub, disk));
  await until(() => back.snapshot() === 'Home');
  vi.setSystemTime(Date.now() - 3_600_000);
  await within(Promise.all([back.set('Cabin'), back.set('Hut')]));
  await until(() => ben.snapshot() === 'Hut');
});

test('reading a name writes nothing, wrong names are refused, and a keeper cannot read the name', async () => {
  const [hub, secret] = [new MemoryHub(), createSealedSecret()];
  const store = await open(hub, undefined, { secret });
  const name = openRoomName(store);
  for (const wrong of [7, 'x'.repeat(61)]) await expect(name.set(wrong as string)).rejects.toThrow(TypeError);
  const keeper = await open(hub, undefined, { secret: keeperSecretOf(secret) });
  expect(store.view().keys).toBe(0);
  await within(name.set('Flat'));
  await within(store.bytes.put(nameKey, Uint8Array.of(255)));
  expect(name.snapshot()).toBe('Flat');
  const { storedKey = nameKey } = store.explain(nameKey);
  await expect(within(keeper.bytes.get(storedKey))).rejects.toMatchObject({ name: 'DecodeError' });
});

test('a program that lists or watches all keys does not meet the name', async () => {
  const store = await open(new MemoryHub());
  const changed = vi.fn();
  store.addEventListener('change', changed);
  await within(openRoomName(store).set('Flat'));
  expect(changed).not.toHaveBeenCalled();
  await within(store.put('tea', []));
  expect(await within(all(store.keys({ deleted: true })))).toEqual(['tea']);
  expect(await within(all(store.held()))).toMatchObject([{ key: 'tea' }]);
  const { value } = await within(store.watchPrefix('t', { hold: true })[Symbol.asyncIterator]().next());
  expect([...value.changes.keys()]).toEqual(['tea']);
  expect(await within(all(store.keys({ prefix: 'tabring.room/' })))).toEqual([nameKey]);
});

test('a backup names a room that has no name, and the name counts as no item', async () => {
  const [store, fresh] = [await open(new MemoryHub()), await open(new MemoryHub())];
  await within(openRoomName(store).set('Flat'));
  const backup = (await within(all(exportRoom(store)))).join('');
  await within(openRoomName(store).set('Home'));
  for (const each of [store, fresh])
    expect((await within(restoreRoom(each, backup))).items).toEqual({ missing: 0, changed: 0, present: 0 });
  await until(() => openRoomName(fresh).snapshot() === 'Flat');
  expect(openRoomName(store).snapshot()).toBe('Home');
});

test("the user's name follows other tabs, and lasts for the visit if the storage is full", async () => {
  const [items, page] = [new Map<string, string>(), new EventTarget()];
  const setItem = vi.fn(items.set.bind(items));
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem });
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  onTestFinished(() => void vi.unstubAllGlobals());
  const seen: string[] = [];
  openUserName().subscribe((name) => seen.push(name));
  await openUserName().set('Ann');
  expect([...items]).toEqual([['tabring/user-name', 'Ann']]);
  items.set('tabring/user-name', 'Anna');
  page.dispatchEvent(new Event('storage'));
  await Promise.resolve();
  setItem.mockImplementation(() => {
    throw new Error('full');
  });
  await openUserName().set('Ben');
  expect(seen).toEqual(['', 'Ann', 'Anna', 'Ben']);
});
