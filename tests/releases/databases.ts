/**
 * Whole databases as plain data, to be kept as text. The functions run in a page, or over any `indexedDB`: each is
 * sent as text, and uses nothing from outside itself.
 */
import type { RecordedNode } from './recording.ts';

/** All databases whose name is the prefix and a node's id. */
export async function readDatabases(prefix: string): Promise<RecordedNode[]> {
  const result = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      request.addEventListener('success', () => resolve(request.result));
      request.addEventListener('error', () => reject(request.error));
    });
  const base64 = (value: unknown): unknown => {
    if (value instanceof Uint8Array) return btoa(Array.from(value, (byte) => String.fromCharCode(byte)).join(''));
    if (value instanceof Map) return [...value].map(([name, bytes]) => [name, base64(bytes)]);
    const { values, ...entry } = Object(value);
    if (entry.bytes instanceof Uint8Array) return { ...entry, bytes: base64(entry.bytes) };
    return values instanceof Map ? { ...entry, values: base64(values) } : value;
  };
  const part = (key: IDBValidKey) => (typeof key === 'number' ? key : String(key));
  const text = (key: IDBValidKey) => (Array.isArray(key) ? key.map(part) : part(key));
  const names = (await indexedDB.databases()).flatMap(({ name = '' }) => (name.startsWith(prefix) ? [name] : []));
  return Promise.all(
    names.sort().map(async (name) => {
      const database = await result(indexedDB.open(name));
      const stores = [...database.objectStoreNames].map(async (store) => {
        const records = database.transaction(store).objectStore(store);
        const [keys, values] = await Promise.all([result(records.getAllKeys()), result(records.getAll())]);
        return [store, keys.map((key, at) => [text(key), base64(values[at])] as const)] as const;
      });
      const read = { node: name.slice(prefix.length), version: database.version, stores: await Promise.all(stores) };
      database.close();
      return { ...read, stores: Object.fromEntries(read.stores) };
    }),
  );
}

/** Writes databases as an earlier build would have left them. */
export async function writeDatabases([prefix, nodes]: readonly [string, readonly RecordedNode[]]): Promise<void> {
  const bytes = (value: unknown) => Uint8Array.from(atob(String(value)), (char) => char.charCodeAt(0));
  const entry = (value: unknown) => {
    if (typeof value === 'string') return bytes(value);
    const { values, ...entry } = Object(value);
    return values ? { ...entry, values: new Map(values.map(([name, text]: string[]) => [name, bytes(text)])) } : value;
  };
  const meta = (value: unknown) => {
    const pack = Object(value);
    return typeof pack.bytes === 'string' ? { ...pack, bytes: bytes(pack.bytes) } : value;
  };
  const written: Record<string, (value: unknown) => unknown> = { values: bytes, entries: entry, spares: bytes, meta };
  for (const { node, version, stores } of nodes) {
    await new Promise<void>((resolve, reject) => {
      const request = indexedDB.open(prefix + node, version);
      request.addEventListener('upgradeneeded', () => {
        for (const [name, records] of Object.entries(stores)) {
          const store = request.result.createObjectStore(name);
          for (const [key, value] of records) store.put(written[name]?.(value) ?? value, key);
        }
      });
      request.addEventListener('success', () => {
        request.result.close();
        resolve();
      });
      request.addEventListener('error', () => reject(request.error));
    });
  }
}

/** The records of earlier builds that the opened databases have yet to migrate. */
export async function earlierRecordsIn(): Promise<number> {
  const result = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const store = 'earlier entries';
  let count = 0;
  for (const { name = '' } of await indexedDB.databases()) {
    const database = await result(indexedDB.open(name));
    if (database.objectStoreNames.contains(store))
      count += await result(database.transaction(store).objectStore(store).count());
    database.close();
  }
  return count;
}
