/** The methods of `Files`. Wrong arguments are refused here. */

import { checkNames } from '../api/options.ts';
import { allChunks } from '../core/file-keys.ts';
import { releasePrefix, type Store } from '../index.ts';
import { ReadRetries } from '../store/extensions/read-retries.ts';
import type { FileReference, Files, TransferOptions, Transfers } from './api.ts';
import { catalogOf, type Entry, listFiles } from './catalog.ts';
import { deleteFile } from './delete.ts';
import { FileError, isError, problemOf } from './errors.ts';
import { hold, holdOnDisk, isDiskFull } from './hold.ts';
import { awaitedKeys, bytesHere, checked, chunksBy, chunksOf, newId, recordKey } from './keys.ts';
import { safeTypeOf, urlOf } from './safe-types.ts';
import { describe, handOver, saveFile } from './save-file.ts';
import { freeSurplusChunks } from './surplus-chunks.ts';
import { Sweeper } from './sweeper.ts';
import { attached, beginTransfer, type Transfer, withTransfer } from './transfer.ts';
import { TransferList } from './transfer-list.ts';

/** By the signal `closed`, which all components that share a store have in common. */
const opened = new WeakMap<AbortSignal, { files: Files; transfers: Transfers }>();

/**
 * The files of a store's room. Their keys begin with `tabring.files/`. Each call with one store returns the same object, which ends
 * with the store. From the first call on, the tab frees the chunks of deleted files and of its abandoned uploads, and goes on fetching
 * the files that it holds.
 */
export function openFiles(store: Store<unknown>): Files {
  return open(store).files;
}

/** The files on their way from or to this tab, for a badge or a progress bar ([BLOB-11]). It opens the store's files. */
export function openTransfers(store: Store<unknown>): Transfers {
  return open(store).transfers;
}

function open(store: Store<unknown>): { files: Files; transfers: Transfers } {
  attached(store);
  const known = opened.get(store.closed);
  if (known) return known;
  const list = new TransferList(store);
  // A sweep may have made room on the disk.
  const sweeper = new Sweeper(store, (entries) => resumeHolds(store, both, entries));
  const both = { files: filesOf(store, sweeper, list), transfers: list.api };
  opened.set(store.closed, both);
  const follow = async (): Promise<void> => {
    for await (const catalog of catalogOf(store, store.closed)) {
      const { entries, restoredTwice, hasNewStatus, mayFree, isLoading } = catalog;
      list.take(entries);
      if (isLoading) continue;
      sweeper.take(catalog);
      if (hasNewStatus) resumeHolds(store, both, entries.values());
      if (!mayFree) continue;
      // After a failure, the next connection or visit tries again.
      for (const id of restoredTwice)
        withTransfer(store, {}, (transfer) => freeSurplusChunks(transfer, id)).catch(() => undefined);
    }
  };
  follow().catch((error: unknown) => {
    if (!store.closed.aborted) console.warn('This tab does not free the chunks of deleted files.', error);
  });
  return both;
}

/** Goes on with the holds of earlier visits, and with those that have failed. */
function resumeHolds(
  store: Store<unknown>,
  { files, transfers }: ReturnType<typeof open>,
  entries: Iterable<Entry>,
): void {
  const port = attached(store).files();
  const underWay = new Set(transfers.snapshot().map(({ file }) => file.id));
  for (const file of entries) {
    if (file.state !== 'whole' || !port.isAskedToHold(chunksOf(file.id)) || underWay.has(file.id)) continue;
    if (bytesHere(port, file) < file.size) files.hold(file).catch(() => undefined);
  }
}

const checkOptions = (method: keyof Files, options: object = {}, names = ['signal', 'onProgress']): void =>
  checkNames(`files.${method}: options`, options, names);

function filesOf(store: Store<unknown>, sweeper: Sweeper, list: TransferList): Files {
  const { unsynced } = attached(store);

  /** Runs work that writes to this device's disk. */
  const writing = (
    file: FileReference,
    options: TransferOptions | undefined,
    work: (transfer: Transfer) => Promise<void>,
  ) =>
    withTransfer(store, options, work).catch((error: unknown) => {
      throw isError(error, 'StorageError') && isDiskFull(store) ? problemOf(file, 'disk-full', error) : error;
    });

  const get: Files['get'] = async (reference, options) => {
    checkOptions('get', options);
    const file = checked(reference);
    return withTransfer(store, options, async (transfer) => {
      // The browser keeps Blobs outside of the page's memory, and on disk if they are large.
      const parts: Blob[] = [];
      for await (const bytes of list.download(transfer, file)) parts.push(new Blob([bytes as Uint8Array<ArrayBuffer>]));
      return new File(parts, file.name, { type: safeTypeOf(file.type) });
    });
  };

  const put = async (id: string, blob: Blob, options: TransferOptions | undefined): Promise<FileReference> => {
    const file = { id, ...describe(blob) };
    await list.writing(file, () =>
      writing(file, options, async (transfer) => {
        sweeper.uploads.add(id);
        await saveFile(transfer, file, blob).catch((error: unknown) => {
          transfer.end();
          sweeper.abandon(id);
          throw error;
        });
      }),
    );
    return { ...file };
  };

  /** By id, the held files that are out of reach. */
  const awaited = new Map<string, ReadRetries>();

  const endWait = (id: string): void => {
    awaited.get(id)?.stop();
    awaited.delete(id);
  };

  const holdLater = (file: FileReference, loaded: number): void => {
    const retries = awaited.get(file.id) ?? new ReadRetries(store);
    awaited.set(file.id, retries);
    retries.schedule(awaitedKeys(file.id, loaded), () => {
      if (store.closed.aborted || !attached(store).files().isAskedToHold(chunksOf(file.id))) endWait(file.id);
      else holdFile(file).catch(() => undefined);
    });
  };

  const holdFile = async (file: FileReference, options?: TransferOptions): Promise<void> => {
    let loaded = 0;
    async function* chunks(transfer: Transfer): AsyncGenerator<Uint8Array> {
      for await (const bytes of list.download(transfer, file)) {
        loaded += bytes.length;
        yield bytes;
      }
    }
    try {
      await writing(file, options, (transfer) => hold(transfer, file, chunks(transfer)));
      endWait(file.id);
    } catch (error) {
      if (error instanceof FileError && error.reason === 'unreachable') holdLater(file, loaded);
      else endWait(file.id);
      throw error;
    }
  };

  return {
    get,
    async put(blob, options) {
      checkOptions('put', options, ['signal', 'onProgress', 'prepare']);
      const id = newId(store.view().self.id);
      const write = async () => put(id, options?.prepare ? await options.prepare(blob) : blob, options);
      return unsynced().during(recordKey(id), write);
    },
    stream(reference, options) {
      checkOptions('stream', options);
      const [file, transfer] = [checked(reference), beginTransfer(store, options)];
      return streamOf(list.download(transfer, file), transfer);
    },
    async url(reference, options) {
      checkOptions('url', options);
      const signal = options?.signal;
      if (signal === undefined) throw new TypeError('url needs a signal: abort it when the URL is no longer shown');
      const url = await urlOf(await get(reference, options), checked(reference).type);
      if (signal.aborted) URL.revokeObjectURL(url);
      signal.throwIfAborted();
      signal.addEventListener('abort', () => URL.revokeObjectURL(url));
      return url;
    },
    async delete(reference, options) {
      checkOptions('delete', options);
      const { id } = checked(reference);
      await withTransfer(store, options, async (transfer) => {
        await unsynced().during(recordKey(id), () => deleteFile(transfer, id));
        await handOver(transfer, id);
      });
    },
    async list(options) {
      checkOptions('list', options, ['signal']);
      return withTransfer(store, options, listFiles);
    },
    async hold(reference, options) {
      checkOptions('hold', options);
      return holdFile(checked(reference), options);
    },
    release: async (reference) => releasePrefix(store, chunksOf(checked(reference).id)),
    holdAll: () => holdOnDisk(store, allChunks),
    async releaseAll() {
      await releasePrefix(store, allChunks);
      await releasePrefix(store, chunksBy(store.view().self.id));
    },
  };
}

function streamOf(chunks: AsyncGenerator<Uint8Array, undefined>, transfer: Transfer): ReadableStream<Uint8Array> {
  return new ReadableStream({
    async pull(controller) {
      try {
        const { done, value } = await chunks.next();
        if (!done) return controller.enqueue(value);
        controller.close();
      } catch (error) {
        controller.error(error);
      }
      transfer.end();
    },
    cancel: transfer.end,
  });
}
