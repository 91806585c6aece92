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
