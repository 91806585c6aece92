/** Files on this device's disk, for offline use ([BLOB-3]). */
import { type AlarmCode, holdPrefix, type Store } from '../index.ts';
import type { FileReference } from './api.ts';
import { isError, problemOf } from './errors.ts';
import { bytesHere, chunksOf } from './keys.ts';
import type { Transfer } from './transfer.ts';

const holdAttempts = 15;
const refusals: readonly AlarmCode[] = ['storage-full', 'storage-failed', 'storage-lost'];

export const isDiskFull = (store: Store<unknown>): boolean =>
  store.view().alarms.some(({ code }) => code === 'storage-full');

/** Holds the prefix, and resolves after all writes that are under way. The store gives up on a slow disk after 4 s, and this after a minute. */
export async function holdOnDisk(store: Store<unknown>, prefix: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await holdPrefix(store, prefix);
    } catch (error) {
      const isRefusing = store.view().alarms.some(({ code }) => refusals.includes(code));
      if (!isError(error, 'StorageError') || isRefusing || attempt === holdAttempts) throw error;
    }
  }
}

/** `chunks`: a download of the file, which begins when it is read. */
export async function hold(
  { store, port }: Transfer,
  file: FileReference,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  await holdOnDisk(store, chunksOf(file.id));
  let size = 0;
  for await (const { length } of chunks) size += length;
  await holdOnDisk(store, chunksOf(file.id));
  if (bytesHere(port, { ...file, size }) < size) throw problemOf(file, 'disk-full');
}
