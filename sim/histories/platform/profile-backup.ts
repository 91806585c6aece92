/** Backups of a device's IndexedDB. They have no indexes or key paths, which the product does not use. */
import { deleteDB, openDB } from 'idb';
import type { Device } from './device.ts';
import { Tab } from './tab.ts';

/** Resolves with a function that restores the backup. No tab of the device may be open during either step. */
export async function backUpProfile(device: Device): Promise<() => Promise<void>> {
  const copies = await on(device, async () => Promise.all((await databaseNames()).map(read)));
  return () =>
    on(device, async () => {
      for (const name of await databaseNames()) await deleteDB(name);
      for (const copy of copies) await write(copy);
    });
}

/** Gives an empty device all site data of another one. No tab of either may be open. */
export async function copyProfile(from: Device, to: Device): Promise<void> {
  const copies = await on(from, async () => Promise.all((await databaseNames()).map(read)));
  await on(to, () => Promise.all(copies.map(write)));
  const { localStorage } = from;
  for (let at = 0; at < localStorage.length; at++) {
    const key = localStorage.key(at) ?? '';
    to.localStorage.setItem(key, localStorage.getItem(key) ?? '');
  }
  to.lastAddress = from.lastAddress;
}

function on<T>(device: Device, work: () => Promise<T>): Promise<T> {
  const tab = new Tab(`the backup of ${device.name}`, device, 'about:blank');
  return tab.call(work).finally(() => tab.kill());
}

const databaseNames = async () => (await indexedDB.databases()).flatMap(({ name }) => name ?? []);

async function read(name: string) {
  const database = await openDB(name);
  const stores = [];
  for (const store of database.objectStoreNames)
    stores.push({ store, keys: await database.getAllKeys(store), values: await database.getAll(store) });
  return { name, version: database.version, stores };
}

async function write({ name, version, stores }: Awaited<ReturnType<typeof read>>): Promise<void> {
  await openDB(name, version, {
    upgrade(database) {
      for (const { store, keys, values } of stores) {
        const created = database.createObjectStore(store);
        for (const [at, key] of keys.entries()) void created.put(values[at], key);
      }
    },
  });
}
