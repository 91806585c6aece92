import { Repo, type StorageAdapterInterface } from '@automerge/automerge-repo';
import { runStorageAdapterTests } from '@automerge/automerge-repo/helpers/tests/storage-adapter-tests.js';
import { openStore, type Store, ValueTooLargeError } from 'tabring';
import { MemoryHub, MemoryStorage } from 'tabring/testing';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { TabringStorageAdapter } from './storage-adapter.ts';

type Node = Store<Uint8Array>;

/** Each test has a new ring of three members, with the default N, R and W. Its network and disks are in memory. */
let ring: [Node, Node, Node];

beforeEach(async () => {
  const hub = new MemoryHub();
  const open = () =>
    openStore({
      room: 'documents',
      signaling: 'ws://127.0.0.1:7420', // not used
      ports: { transport: hub.transport(), storage: new MemoryStorage() },
    });
  ring = [await open(), await open(), await open()];
  await vi.waitUntil(() => ring.every(seesThree), { timeout: 50_000, interval: 5 });
});

afterEach(() => Promise.all(ring.map((node) => node.close())));

const seesThree = (node: Node): boolean => node.view().members.filter(({ status }) => status === 'up').length === 3;

describe('on one node', () => {
  runStorageAdapterTests(async () => ({ adapter: new TabringStorageAdapter(ring[0]) }));
});

describe('with each call on the next node', () => {
  let calls = 0;
  const next = () => new TabringStorageAdapter(ring[calls++ % ring.length] ?? ring[0]);
  const adapter: StorageAdapterInterface = {
    load: (key) => next().load(key),
    save: (key, data) => next().save(key, data),
    remove: (key) => next().remove(key),
    loadRange: (keyPrefix) => next().loadRange(keyPrefix),
    removeRange: (keyPrefix) => next().removeRange(keyPrefix),
  };
  runStorageAdapterTests(async () => ({ adapter }));
});

describe('a Repo', () => {
  interface List {
    items: string[];
  }

  /** It has no network adapter, so all that it knows of other Repos comes from the ring. It saves only at `flush`. */
  async function repoOn(node: Node): Promise<Repo> {
    const repo = new Repo({ storage: new TabringStorageAdapter(node), saveDebounceRate: 3_600_000 });
    // A new Repo loads or saves the id of its storage.
    await repo.storageId();
    return repo;
  }

  test('loads a document that a Repo on another node has saved, after that node has closed', async () => {
    const writer = await repoOn(ring[0]);
    const written = writer.create<List>({ items: [] });
    // So many that the Repo replaces its first snapshots, and then saves increments.
    const items = Array.from({ length: 400 }, (_, at) => `item ${at ** 3}`);
    for (let at = 0; at < items.length; at += 40) {
      written.change((list) => list.items.push(...items.slice(at, at + 40)));
      await writer.flush();
    }
    await ring[0].close();

    const read = await (await repoOn(ring[2])).find<List>(written.url);
    expect(read.doc()).toEqual({ items });
    const chunks = await new TabringStorageAdapter(ring[1]).loadRange([written.documentId]);
    expect(new Set(chunks.map(({ key }) => key[1]))).toEqual(new Set(['snapshot', 'incremental']));
  });
});

describe('the adapter', () => {
  test('matches whole parts of a key, whatever their characters', async () => {
    const adapter = new TabringStorageAdapter(ring[0]);
    const data = Uint8Array.of(1);
    for (const key of [['a', 'ü/%'], ['ab'], ['a/b']]) await adapter.save(key, data);
    expect(await adapter.loadRange(['a'])).toEqual([{ key: ['a', 'ü/%'], data }]);
  });

  test('loads the later one of two siblings', async () => {
    const adapter = new TabringStorageAdapter(ring[0]);
    await adapter.save(['key'], Uint8Array.of(1));
    const earlier = (await ring[1].get('automerge/key/')).values;
    await adapter.save(['key'], Uint8Array.of(2));
    // A put without a context is a sibling, as is a save on the other side of a network partition.
    for (const value of earlier) await ring[1].put('automerge/key/', value);
    expect((await ring[0].get('automerge/key/')).values).toHaveLength(2);
    expect(await adapter.load(['key'])).toEqual(Uint8Array.of(2));
  });

  test('refuses a chunk of 1 MiB', async () => {
    const saved = new TabringStorageAdapter(ring[0]).save(['key'], new Uint8Array(2 ** 20));
    await expect(saved).rejects.toThrow(ValueTooLargeError);
  });
});
