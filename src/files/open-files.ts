/** The methods of `Files`. Wrong arguments are refused here. */
import { releasePrefix, type Store } from '../index.ts';
import type { FileReference, Files, TransferOptions } from './api.ts';
import { listFiles } from './catalog.ts';
import { deleteFile } from './delete.ts';
import { download } from './download.ts';
import { isError, problemOf } from './errors.ts';
import { hold, holdOnDisk, isDiskFull } from './hold.ts';
import { allChunks, chunksBy, chunksOf, isId, newId } from './keys.ts';
import { safeTypeOf, urlOf } from './safe-types.ts';
import { Sweeper } from './sweeper.ts';
import { beginTransfer, type Transfer, withTransfer } from './transfer.ts';
import { describe, upload } from './upload.ts';

/** By the signal `closed`, which all components that share a store have in common. */
const opened = new WeakMap<AbortSignal, Files>();

/**
 * The files of a store's room. Their keys begin with `tabring.files/`. Each call with one store returns the same object, which ends
 * with the store. From the first call on, the tab frees the chunks of deleted files and of its abandoned uploads.
 */
export function openFiles(store: Store<unknown>): Files {
  if (typeof store?.bytes?.put !== 'function')
    throw new TypeError('openFiles: the argument is no store: pass the result of `await openStore(…)`');
  const files = opened.get(store.closed) ?? filesOf(store);
  opened.set(store.closed, files);
  return files;
}

function filesOf(store: Store<unknown>): Files {
  const sweeper = new Sweeper(store);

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
    const file = checked(reference);
    return withTransfer(store, options, async (transfer) => {
      // The browser keeps Blobs outside of the page's memory, and on disk if they are large.
      const parts: Blob[] = [];
      for await (const bytes of download(transfer, file)) parts.push(new Blob([bytes as Uint8Array<ArrayBuffer>]));
      return new File(parts, file.name, { type: safeTypeOf(file.type) });
    });
  };

  return {
    get,
    async put(blob, options) {
      const file = { id: newId(store.view().self.id), ...describe(blob) };
      await writing(file, options, async (transfer) => {
        sweeper.uploads.add(file.id);
        await upload(transfer, file, blob).catch((error: unknown) => {
          transfer.end();
          sweeper.abandon(file.id);
          throw error;
        });
      });
      return file;
    },
    stream: (reference, options) => streamOf(checked(reference), beginTransfer(store, options)),
    async url(reference, options) {
      const signal = options?.signal;
      if (signal === undefined) throw new TypeError('url needs a signal: abort it when the URL is no longer shown');
      const url = await urlOf(await get(reference, options), checked(reference).type);
      if (signal.aborted) URL.revokeObjectURL(url);
      signal.throwIfAborted();
      signal.addEventListener('abort', () => URL.revokeObjectURL(url));
      return url;
    },
    async delete(reference, options) {
      const { id } = checked(reference);
      await withTransfer(store, options, (transfer) => deleteFile(transfer, id));
      await releasePrefix(store, chunksOf(id));
    },
    list: (options) => withTransfer(store, options, listFiles),
    async hold(reference, options) {
      const file = checked(reference);
      await writing(file, options, (transfer) => hold(transfer, file));
    },
    release: async (reference) => releasePrefix(store, chunksOf(checked(reference).id)),
    holdAll: () => holdOnDisk(store, allChunks),
    async releaseAll() {
      await releasePrefix(store, allChunks);
      await releasePrefix(store, chunksBy(store.view().self.id));
    },
  };
}

function streamOf(file: FileReference, transfer: Transfer): ReadableStream<Uint8Array> {
  const chunks = download(transfer, file);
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

/** A copy, since the caller may change its own. */
function checked(reference: FileReference): FileReference {
  const { id, name, type, size } = Object(reference);
  if (!isId(id) || typeof name !== 'string' || typeof type !== 'string' || typeof size !== 'number')
    throw new TypeError('this is no reference to a file: pass the result of `await files.put(…)`, with all its fields');
  return { id, name, type, size };
}
