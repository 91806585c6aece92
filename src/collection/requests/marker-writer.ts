/** Reads and puts the markers of a collection: the tombstones of seeds ([COLL-14]), and the oldest version that may edit ([COLL-18]). */
import type { ByteStore } from '../../api/api.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import type { CollectionSnapshot } from '../api.ts';
import {
  emptyContext,
  joinStored,
  type KeyVersions,
  partOfStored,
  type StoredItem,
  storedItemOf,
} from '../editing/stored-item.ts';
import { OutdatedError } from '../errors.ts';
import { isSeedText } from '../item/item-format.ts';
import { minVersionId, minVersionIn, minVersionText, tombstone } from '../item/markers.ts';
import { Seeds } from './seeds.ts';

interface Versions {
  readonly version?: number | undefined;
  readonly minVersion?: number | undefined;
}

export class MarkerWriter {
  readonly #bytes: ByteStore;
  readonly #prefix: string;
  readonly #stored: ReadonlyMap<string, StoredItem>;
  readonly #failed: (error: unknown, id: string) => void;
  readonly #seeds = new Seeds();
  readonly #version: number;
  /** The `minVersion` that this page has yet to declare. */
  #undeclared: number | undefined;
  #isLive = false;
  #lastPut: Promise<unknown> = Promise.resolve();
  /** Why this page may not edit. */
  outdated: OutdatedError | undefined;

  constructor(
    bytes: ByteStore,
    prefix: string,
    stored: ReadonlyMap<string, StoredItem>,
    { version = 1, minVersion }: Versions,
    failed: (error: unknown, id: string) => void,
  ) {
    this.#bytes = bytes;
    this.#prefix = prefix;
    this.#stored = stored;
    this.#failed = failed;
    this.#version = version;
    this.#undeclared = minVersion;
  }

  seeded(id: string): void {
    this.#seeds.add(this.#prefix + id);
    this.changed(id);
  }

  wroteSeed(id: string): void {
    this.#seeds.wrote(this.#prefix + id);
  }

  changed(id: string): void {
    const stored = !this.#seeds.isEmpty && this.#stored.get(id);
    if (stored && this.#seeds.needsTombstone(this.#prefix + id, stored)) this.#put(id, tombstone);
    else if (stored) this.#joinSeeds(id, stored);
    if (id !== minVersionId) return;
    const minVersion = this.#minVersion();
    if (minVersion <= this.#version) this.outdated = undefined;
    else this.outdated ??= new OutdatedError(this.#version, minVersion);
  }

  #joinSeeds(id: string, stored: StoredItem): void {
    const key = this.#prefix + id;
    const joined = this.#seeds.joined(key, stored);
    if (joined !== undefined) this.#put(id, joined, partOfStored(key, stored, isSeedText));
  }

  /** Takes the result of a get of a seeded key. Resolves when the tombstones that are due have been put. */
  read(id: string, versions: KeyVersions): Promise<unknown> {
    const key = this.#prefix + id;
    const [known, found] = [this.#stored.get(id), storedItemOf(key, versions)];
    const stored = known ? joinStored(key, known, found) : found;
    if (this.#seeds.needsTombstone(key, stored)) this.#put(id, tombstone, stored);
    return this.#lastPut;
  }

  setStatus(status: CollectionSnapshot<unknown>['status']): void {
    // If a read fails, the next one comes when the collection is live again.
    if (status === 'live' && !this.#isLive) this.#readSeeds().catch(() => undefined);
    this.#isLive = status === 'live';
    if (status === 'loading') return;
    const minVersion = this.#undeclared;
    this.#undeclared = undefined;
    if (minVersion && minVersion > this.#minVersion()) this.#put(minVersionId, minVersionText(minVersion));
  }

  /** A watch does not tell of the deletion of a version that it has never yielded. A get does. */
  async #readSeeds(): Promise<void> {
    for (const key of this.#seeds.keys()) {
      const id = key.slice(this.#prefix.length);
      if (this.#stored.get(id)?.texts.every(isSeedText)) void this.read(id, await this.#bytes.get(key));
    }
  }

  #minVersion(): number {
    return Math.max(1, ...(this.#stored.get(minVersionId)?.texts.map(minVersionIn) ?? []));
  }

  /** If the put fails, the next opening makes it again. */
  #put(id: string, text: string, replaced = this.#stored.get(id)): void {
    const key = this.#prefix + id;
    const context = replaced?.context ?? emptyContext(key);
    this.#lastPut = this.#bytes.put(key, utf8Of(text), { context }).catch((error: unknown) => this.#failed(error, id));
  }
}
