/**
 * A ring of 0.2.0 goes on with this build ([STO-4]): its databases, and the contexts that its clients have kept.
 * The file tabring-0.2.0.ring.jsonl has the databases of three nodes, and the ring's answer for each key. It has one JSON
 * value a line, with bytes as base64 and maps as lists. A fourth node is away, and the others hold hints for it.
 */
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Store, Versions } from '../../../api/api.ts';
import { json } from '../../../api/codec.ts';
import type { StoragePort } from '../../../api/ports.ts';
import { openStore } from '../../../store/open-store.ts';
import { MemoryHub } from '../../../testing/memory-transport.ts';
import { storageOfTest } from '../storage.fixture.ts';
import { databaseVersion } from '../version.ts';

interface RecordedDatabase {
  readonly node: string;
  readonly version: number;
  readonly stores: Readonly<Record<string, readonly (readonly [key: IDBValidKey, value: unknown])[]>>;
}

interface Recorded {
  readonly away: string;
  /** For some keys, the context of their last put. */
  readonly receipts: Readonly<Record<string, string>>;
  readonly got: Readonly<Record<string, Versions<unknown>>>;
  readonly databases: readonly RecordedDatabase[];
}

const revived = (_: string, value: unknown): unknown => {
  const { bytes, map } = Object(value);
  if (typeof bytes === 'string') return new Uint8Array(Buffer.from(bytes, 'base64'));
  return Array.isArray(map) ? new Map(map) : value;
};

function recorded(): Recorded {
  const text = readFileSync(new URL('tabring-0.2.0.ring.jsonl', import.meta.url), 'utf8');
  const [head, ...lines] = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line, revived));
  const got: Record<string, Versions<unknown>> = {};
  const databases: { node: string; version: number; stores: Record<string, [IDBValidKey, unknown][]> }[] = [];
  for (const line of lines) {
    const stores = databases.at(-1)?.stores;
    if ('got' in line) got[line.key] = line.got;
    else if ('node' in line) databases.push({ ...line, stores: {} });
    else if (stores !== undefined) stores[line.store] = [...(stores[line.store] ?? []), line.record];
  }
  return { ...head, got, databases };
}

const { got, databases, receipts } = recorded();
const nameOf = (node: string): string => `tabring/0.2.0/${node}`;
const stores: Store<unknown>[] = [];

/** As that build left it. */
async function writeDatabase(name: string, { version, stores }: RecordedDatabase): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const request = indexedDB.open(name, version);
    request.addEventListener('upgradeneeded', () => {
      for (const [store, records] of Object.entries(stores)) {
        const made = request.result.createObjectStore(store);
        for (const [key, value] of records) made.put(value, key);
      }
    });
    request.addEventListener('success', () => {
      request.result.close();
      resolve();
    });
    request.addEventListener('error', () => reject(request.error));
  });
}

/** A week after the recording, the nodes would rightly raise the alarm `late-return`. */
const dayOfRecording = Date.parse('2026-12-23T12:00Z');

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: dayOfRecording, shouldAdvanceTime: true });
  return () => vi.useRealTimers();
});
beforeEach(() => Promise.all(databases.map((database) => writeDatabase(nameOf(database.node), database))));
afterEach(async () => {
  await Promise.all(stores.splice(0).map((store) => store.close()));
  await Promise.all(databases.map(({ node }) => deleteDB(nameOf(node))));
});

async function opened(): Promise<Store<unknown>> {
  const hub = new MemoryHub();
  for (const { node } of databases) {
    const ports = { transport: hub.transport(), storage: storageOfTest(nameOf(node)) };
    stores.push(await openStore<unknown>({ room: 'earlier', signaling: '', codec: json(), ports }));
  }
  const [store] = stores;
  if (store === undefined) throw new Error('nothing was recorded');
  await vi.waitUntil(
    () => store.view().members.filter(({ status }) => status === 'up').length === databases.length,
    10_000,
  );
  return store;
}

test('[STO-4] each key keeps its values, and a deleted one stays deleted', async () => {
  const store = await opened();
  expect(Object.keys(got).length).toBeGreaterThan(10);
  for (const [key, { values, found }] of Object.entries(got)) {
    expect({ key, ...(await store.get(key)) }).toMatchObject({ key, values, found, quorum: 'met' });
  }
  expect(store.view().alarms).toEqual([]);
});

test('[STO-4] [PUT-1] an earlier context replaces exactly what it has seen', async () => {
  const store = await opened();
  for (const [key, { context }] of Object.entries(got)) {
    await store.put(key, 'new', { context });
    expect({ key, ...(await store.get(key)) }).toMatchObject({ key, values: ['new'] });
  }
});

test('[STO-4] [PUT-1] so does the context of an earlier put', async () => {
  const store = await opened();
  const key = 'goes on from its receipt';
  expect(got[key]?.values).toEqual([1, 3]);
  await store.put(key, 4, { context: receipts[key] ?? '' });
  expect((await store.get(key)).values.toSorted()).toEqual([1, 4]);
});

test('[STO-4] the earlier build cannot open a database that this one has opened', async () => {
  const [{ node } = { node: '' }] = databases;
  const storage = storageOfTest(nameOf(node));
  await storage.open(() => undefined);
  await storage.close();
  const again = await openDB(nameOf(node));
  expect([databases[0]?.version, again.version]).toEqual([2, databaseVersion]);
  again.close();
});

/** An application's own storage, with the records of 0.2.0. */
class Notebook implements StoragePort {
  readonly #meta: Record<string, unknown>;
  readonly #keys: Map<string, { entry: unknown; values: Map<string, Uint8Array> }>;

  constructor({ stores }: RecordedDatabase) {
    this.#meta = Object.fromEntries(stores.meta ?? []);
    const large = (stores.values ?? []) as [[string, string], Uint8Array][];
    this.#keys = new Map(
      (stores.entries ?? []).map(([key, stored]) => {
        const { values = [], ...entry } = stored as { values?: Map<string, Uint8Array> };
        const own = large.flatMap(([[of, dot], value]) => (of === key ? [[dot, value] as const] : []));
        return [String(key), { entry, values: new Map([...values, ...own]) }];
      }),
    );
  }

  async open(): ReturnType<StoragePort['open']> {
    const epoch = Number(this.#meta.epoch) + 1;
    this.#meta.epoch = epoch;
    const entries = [...this.#keys].map(([key, { entry }]) => [key, entry]);
    return structuredClone({ ...this.#meta, epoch, entries }) as unknown as Awaited<ReturnType<StoragePort['open']>>;
  }

  async write({ writes }: Parameters<StoragePort['write']>[0]): Promise<void> {
    for (const write of writes) {
      if (write.kind !== 'key') this.#meta[write.kind] = Reflect.get(write, write.kind);
      else if (write.entry === undefined) this.#keys.delete(write.key);
      else {
        const values = this.#keys.get(write.key)?.values ?? new Map<string, Uint8Array>();
        for (const dot of write.drop) values.delete(dot.join(':'));
        for (const [dot, value] of write.values) values.set(dot.join(':'), value);
        this.#keys.set(write.key, { entry: write.entry, values });
      }
    }
  }

  async read({ key, dots, withEntry }: Parameters<StoragePort['read']>[0]): ReturnType<StoragePort['read']> {
    const { entry, values } = this.#keys.get(key) ?? {};
    const found = { entry: withEntry ? entry : undefined, values: dots.map((dot) => values?.get(dot.join(':'))) };
    return found as Awaited<ReturnType<StoragePort['read']>>;
  }

  async close(): Promise<void> {}
  async destroy(): Promise<void> {}
}

test('[STO-4] a custom storage with the records of 0.2.0 opens', async () => {
  const [database] = databases;
  if (database === undefined) throw new Error('nothing was recorded');
  const storage = new Notebook(database);
  const open = async (): Promise<Store<unknown>> => {
    const ports = { transport: new MemoryHub().transport(), storage };
    const store = await openStore<unknown>({ room: 'earlier', signaling: '', codec: json(), ports });
    stores.push(store);
    return store;
  };
  const keys = (database.stores.entries ?? []).map(([key]) => String(key));
  expect(keys.length).toBeGreaterThan(8);
  const store = await open();
  for (const key of keys) expect({ key, ...(await store.get(key)) }).toMatchObject({ key, values: got[key]?.values });
  await store.put('cart', ['tea']);
  await store.put('siblings', ['one'], { context: got.siblings?.context ?? '' });
  await store.close();
  const again = await open();
  expect((await again.get('cart')).values).toEqual([['tea']]);
  expect((await again.get('siblings')).values).toEqual([['one']]);
  expect((await again.get('deleted')).found).toBe('deleted');
  expect(again.view().self.epoch).toBe(3);
});
