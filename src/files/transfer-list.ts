/** The uploads and downloads under way ([BLOB-11]). The invariant: it stores nothing, and derives the uploads from the sync state. */
import { Subscribers } from '../async/subscribers.ts';
import { fileOf } from '../core/file-keys.ts';
import type { Store } from '../index.ts';
import type { FileReference, FileTransfer, Transfers } from './api.ts';
import type { Entry } from './catalog.ts';
import { download } from './download.ts';
import { bytesOfChunks } from './keys.ts';
import { attached, type Transfer } from './transfer.ts';

/** In ms. Without a keeper, the keys of a file become synced together, so no event tells of its progress. */
const lookEveryMs = 500;

export class TransferList {
  readonly #store: Store<unknown>;
  readonly #subscribers = new Subscribers(() => this.#snapshot());
  /** The files that are being written to this node's disk. */
  readonly #writing = new Map<string, FileReference>();
  /** The files that this tab has written. The catalog may show them later. */
  readonly #written = new Map<string, FileReference>();
  readonly #downloads = new Set<FileTransfer>();
  #entries: ReadonlyMap<string, Entry> = new Map();
  #last: readonly FileTransfer[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(store: Store<unknown>) {
    this.#store = store;
    attached(store)
      .unsynced()
      .listen((key) => {
        if (fileOf(key) !== undefined) this.#subscribers.announceSoon();
      });
    store.closed.addEventListener('abort', () => {
      clearTimeout(this.#timer);
      this.#subscribers.announceSoon();
    });
  }

  readonly api: Transfers = {
    snapshot: () => this.#snapshot(),
    subscribe: (listener) => {
      if (typeof listener !== 'function') throw new TypeError('subscribe: the listener must be a function');
      return this.#subscribers.add(listener);
    },
  };

  take(entries: ReadonlyMap<string, Entry>): void {
    this.#entries = entries;
    for (const id of this.#written.keys()) if (entries.has(id)) this.#written.delete(id);
    this.#subscribers.announceSoon();
  }

  async writing(file: FileReference, write: () => Promise<void>): Promise<void> {
    this.#writing.set(file.id, file);
    await write().finally(() => this.#writing.delete(file.id));
    this.#written.set(file.id, file);
    this.#subscribers.announceSoon();
  }

  /** A download is listed from its first chunk that the disk lacks. */
  async *download(transfer: Transfer, file: FileReference): AsyncGenerator<Uint8Array, undefined> {
    const listed = { file, direction: 'down' as const, loaded: 0, total: file.size };
    const show = (): void => {
      if (transfer.signal.aborted) this.#downloads.delete(listed);
      else this.#downloads.add(listed);
      this.#subscribers.announceSoon();
    };
    transfer.signal.addEventListener('abort', show);
    for await (const bytes of download(transfer, file, show)) {
      listed.loaded += bytes.length;
      this.#subscribers.announceSoon();
      yield bytes;
    }
  }

  #snapshot(): readonly FileTransfer[] {
    const uploads = this.#store.closed.aborted ? [] : this.#uploads();
    const downloads = new Map(Array.from(this.#downloads, (each) => [each.file.id, { ...each }]));
    const now = [...uploads, ...downloads.values()];
    if (JSON.stringify(now) !== JSON.stringify(this.#last)) this.#last = now;
    if (uploads.length > 0)
      this.#timer ??= setTimeout(() => {
        this.#timer = undefined;
        this.#subscribers.announceSoon();
      }, lookEveryMs);
    return this.#last;
  }

  #uploads(): FileTransfer[] {
    const { unsynced, files } = attached(this.#store);
    const ids = new Set([...unsynced().keys()].flatMap((key) => fileOf(key) ?? []));
    return [...ids].sort().flatMap((id) => {
      const entry = this.#entries.get(id);
      const known = entry?.state === 'deleted' ? undefined : (entry ?? this.#writing.get(id) ?? this.#written.get(id));
      if (known === undefined) return [];
      const file = { id, name: known.name, type: known.type, size: known.size };
      const loaded = this.#writing.has(id) ? 0 : file.size - bytesOfChunks(files().unsentOf(id), file);
      return [{ file, direction: 'up' as const, loaded, total: file.size }];
    });
  }
}
