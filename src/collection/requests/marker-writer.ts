/** Puts the markers of a collection that no edit makes: the tombstones that seeds need ([COLL-14]), and the oldest version that may edit ([COLL-18]). */
import type { ByteStore } from '../../api/api.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import type { CollectionSnapshot } from '../api.ts';
import { emptyContext, type StoredItem } from '../editing/stored-item.ts';
import { OutdatedError } from '../errors.ts';
import { minVersionId, minVersionIn, minVersionText, tombstone } from '../item/markers.ts';

interface Versions {
  readonly version?: number | undefined;
  readonly minVersion?: number | undefined;
}

export class MarkerWriter {
  readonly #bytes: ByteStore;
  readonly #prefix: string;
  readonly #stored: ReadonlyMap<string, StoredItem>;
  readonly #failed: (error: unknown, id: string) => void;
  readonly #version: number;
  /** The `minVersion` that this page has yet to declare. */
  #undeclared: number | undefined;
  /** A default `minVersion` waits for an edit, so that a page that only reads stores nothing. */
  readonly #declaresAtOpening: boolean;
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
    this.#undeclared = minVersion ?? version;
    this.#declaresAtOpening = minVersion !== undefined;
  }

  changed(id: string): void {
    if (id !== minVersionId) return;
    const minVersion = this.#minVersion();
    if (minVersion <= this.#version) this.outdated = undefined;
    else this.outdated ??= new OutdatedError(this.#version, minVersion);
  }

  /** Takes the state of a key that a seed has found. The store forgets a deletion, and a later seed would then bring the item back. */
  async markIfDeleted(id: string, stored = this.#stored.get(id)): Promise<void> {
    if (stored?.texts.length === 0) await this.#put(id, tombstone, stored);
  }

  setStatus(status: CollectionSnapshot<unknown>['status']): void {
    if (this.#declaresAtOpening && status !== 'loading') this.declareMinVersion();
  }

  declareMinVersion(): void {
    const minVersion = this.#undeclared;
    this.#undeclared = undefined;
    if (minVersion && minVersion > this.#minVersion()) void this.#put(minVersionId, minVersionText(minVersion));
  }

  #minVersion(): number {
    return Math.max(1, ...(this.#stored.get(minVersionId)?.texts.map(minVersionIn) ?? []));
  }

  /** If the put fails, the next opening makes it again. A read-only store refuses it with a TypeError, and leaves it to other devices. */
  async #put(id: string, text: string, replaced = this.#stored.get(id)): Promise<void> {
    const key = this.#prefix + id;
    try {
      await this.#bytes.put(key, utf8Of(text), { context: replaced?.context ?? emptyContext(key) });
    } catch (error) {
      if (!(error instanceof TypeError)) this.#failed(error, id);
    }
  }
}
