/**
 * Frees the chunks of deleted files and of abandoned uploads, while the store is open ([BLOB-4], [BLOB-5]).
 *
 * The invariant: only the uploader's own device declares an upload abandoned. To any other device, an upload that has ended halfway
 * looks like one that was finished offline, however long ago it began.
 */

import { wakingRetryDelay } from '../core/basics/retry-policy.ts';
import { fileOf, isChunk } from '../core/file-keys.ts';
import { releasePrefix, type Store } from '../index.ts';
import { recordIn } from '../store/extensions/file-record.ts';
import type { Catalog, Entry } from './catalog.ts';
import { deleteFile, freeChunks } from './delete.ts';
import { chunksOf, recordKey, uploaderOf } from './keys.ts';
import { attached, read, type Transfer, withTransfer } from './transfer.ts';

/** In ms. A sweep waits from this long to twice as long, so that the deleting tab, or one other tab, does the work. */
const sweepAfterMs = 2000;

/** The chunks of a restore may reach this node before its manifest does ([BACK-3]). */
async function isRestored(transfer: Transfer, id: string): Promise<boolean> {
  return 'restoredBy' in (recordIn((await read(transfer, recordKey(id), 'everywhere')).values) ?? {});
}

export class Sweeper {
  /** The uploads of this store that are under way or have succeeded. The catalog may show their manifests later. */
  readonly uploads = new Set<string>();
  readonly #store: Store<unknown>;
  readonly #afterSweep: (entries: Iterable<Entry>) => void;
  #uploading: ReadonlySet<string> = new Set();
  #entries: ReadonlyMap<string, Entry> = new Map();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #retries = 0;
  #lastSweep = Promise.resolve();

  constructor(store: Store<unknown>, afterSweep: (entries: Iterable<Entry>) => void) {
    this.#afterSweep = afterSweep;
    this.#store = store;
    store.closed.addEventListener('abort', () => {
      clearTimeout(this.#timer);
      clearTimeout(this.#retry);
    });
    store.addEventListener('membership', () => this.#sweepInherited());
    store.addEventListener('change', ({ detail: { key } }) => {
      if (isChunk(key) && this.#isDeleted(key)) this.#sweepIn(sweepAfterMs);
    });
  }

  /** Takes a result of `catalogOf`. */
  take({ entries, uploading, mayFree }: Catalog): void {
    this.#uploading = uploading;
    this.#entries = entries;
    this.#sweepInherited();
    if (mayFree) this.#sweepIn(sweepAfterMs);
  }

  /** The upload has failed. Its chunks go at once, since they may be what has filled a disk. */
  abandon(id: string): void {
    this.uploads.delete(id);
    this.#sweep([id]);
  }

  #sweepInherited(): void {
    for (const id of this.#uploading)
      if (attached(this.#store).files().hasInherited(uploaderOf(id))) this.#sweepIn(sweepAfterMs);
  }

  #sweepIn(ms: number): void {
    if (this.#timer !== undefined || this.#store.closed.aborted) return;
    const sweep = (): void => {
      this.#timer = undefined;
      this.#sweep([]);
    };
    this.#timer = setTimeout(sweep, ms * (1 + Math.random()));
  }

  #sweep(failed: readonly string[]): void {
    this.#lastSweep = this.#lastSweep
      .then(() => withTransfer(this.#store, {}, (transfer) => this.#free(transfer, failed)))
      .then(
        () => this.#swept(true),
        () => this.#swept(false),
      );
  }

  /** The retry has its own timer, so that it delays no sweep after a further deletion. */
  #swept(isComplete: boolean): void {
    clearTimeout(this.#retry);
    if (isComplete || this.#store.closed.aborted) this.#retries = 0;
    else this.#retry = setTimeout(() => this.#sweepIn(sweepAfterMs), wakingRetryDelay(this.#retries++));
  }

  async #free(transfer: Transfer, failed: readonly string[]): Promise<void> {
    const due = new Set(failed);
    for (const [id, entry] of this.#entries) {
      if (entry.state === 'deleted' && transfer.port.isAskedToHold(chunksOf(id)))
        await releasePrefix(this.#store, chunksOf(id));
      if (entry.state === 'deleted' && entry.hasSiblings) due.add(id);
      if (entry.state === 'uploading' && (await this.#isAbandoned(transfer, id))) due.add(id);
    }
    for (const id of due) if (failed.includes(id) || !(await isRestored(transfer, id))) await deleteFile(transfer, id);
    const left = new Map<string, string[]>();
    for (const key of transfer.port.chunks()) {
      const id = fileOf(key) ?? '';
      if (this.#isDeleted(key)) left.set(id, [...(left.get(id) ?? []), key]);
    }
    for (const [id, keys] of left) if (!(await isRestored(transfer, id))) await freeChunks(transfer, keys, 'here');
    this.#afterSweep(this.#entries.values());
  }

  #isDeleted(chunkKey: string): boolean {
    return this.#entries.get(fileOf(chunkKey) ?? '')?.state === 'deleted';
  }

  async #isAbandoned(transfer: Transfer, id: string): Promise<boolean> {
    const uploader = uploaderOf(id);
    if (uploader === attached(this.#store).self()) return !this.uploads.has(id);
    if (!transfer.port.hasInherited(uploader)) return false;
    // The catalog may not show an inherited manifest yet.
    return recordIn((await read(transfer, recordKey(id), 'here')).values)?.state === 'uploading';
  }
}
