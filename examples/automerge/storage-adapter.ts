import type { Chunk, StorageAdapterInterface, StorageKey } from '@automerge/automerge-repo';
import type { Store } from 'tabring';

/** Stores the documents of an Automerge Repo in a Tabring room. Each chunk is one key. The store must have no codec. */
export class TabringStorageAdapter implements StorageAdapterInterface {
  readonly #store: Store<Uint8Array>;

  constructor(store: Store<Uint8Array>) {
    this.#store = store;
  }

  async load(key: StorageKey): Promise<Uint8Array | undefined> {
    const { values } = await this.#store.get(nameOf(key));
    return latestOf(values)?.data;
  }

  async save(key: StorageKey, data: Uint8Array): Promise<void> {
    // `update` replaces the versions that it has read. A plain put would add a sibling.
    await this.#store.update(nameOf(key), () => withTime(data));
  }

  async remove(key: StorageKey): Promise<void> {
    await this.#store.delete(nameOf(key));
  }

  async loadRange(keyPrefix: StorageKey): Promise<Chunk[]> {
    const found: (Saved & { key: StorageKey })[] = [];
    for await (const outcome of this.#store.getMany(this.#store.keys({ prefix: nameOf(keyPrefix) }))) {
      if (outcome.status === 'rejected') throw outcome.reason;
      // A listed key may have been deleted since.
      const saved = latestOf(outcome.value.values);
      if (saved) found.push({ ...saved, key: keyOf(String(outcome.key)) });
    }
    return found.sort(byTime).map(({ key, data }) => ({ key, data }));
  }

  async removeRange(keyPrefix: StorageKey): Promise<void> {
    for await (const name of this.#store.keys({ prefix: nameOf(keyPrefix) })) await this.#store.delete(name);
  }
}

/** Each part ends with a slash, so that the prefix `['a']` does not match `['ab']`. */
const nameOf = (key: StorageKey): string =>
  ['automerge', ...key].map((part) => `${encodeURIComponent(part)}/`).join('');

const keyOf = (name: string): StorageKey => name.split('/').slice(1, -1).map(decodeURIComponent);

/** A value is the time of its save in 8 bytes, and then the data. The time orders a range, and chooses among siblings. */
interface Saved {
  readonly time: number;
  readonly data: Uint8Array;
}

const timeBytes = 8;
const byTime = (a: Saved, b: Saved): number => a.time - b.time;

/** In microseconds. It grows with each save, also within one millisecond. */
let lastTime = 0;

function withTime(data: Uint8Array): Uint8Array {
  lastTime = Math.max(Date.now() * 1000, lastTime + 1);
  const value = new Uint8Array(timeBytes + data.length);
  new DataView(value.buffer).setFloat64(0, lastTime);
  value.set(data, timeBytes);
  return value;
}

function latestOf(siblings: readonly Uint8Array[]): Saved | undefined {
  const all = siblings.map((value) => ({
    time: new DataView(value.buffer, value.byteOffset).getFloat64(0),
    data: value.subarray(timeBytes),
  }));
  return all.sort(byTime).at(-1);
}
