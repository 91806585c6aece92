/** Files on this device's disk, for offline use ([BLOB-3]). The store's held prefixes do the work. */
import { type AlarmCode, holdPrefix, type Store } from '../index.ts';
import type { FileReference } from './api.ts';
import { manifestOf, whyMissing } from './download.ts';
import { isError, problemOf } from './errors.ts';
import { chunkKeys, chunksOf } from './keys.ts';
import { listed } from './reach.ts';
import { pause, type Transfer } from './transfer.ts';

/** How often `hold` looks at the disk, in ms. */
const lookEveryMs = 100;
/** After so many looks without a new chunk, it checks that a node within reach has one. */
const looksBetweenChecks = 20;
/** If nodes list a chunk and send none during so many looks, the file counts as out of reach. */
const mostIdleLooks = 600;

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

/** Those of the keys that this node does not store. */
export async function missingHere(store: Store<unknown>, keys: readonly string[]): Promise<string[]> {
  const missing = new Set(keys);
  for await (const { key } of store.held()) missing.delete(key);
  return [...missing];
}

export async function hold(transfer: Transfer, file: FileReference): Promise<void> {
  const { store, signal } = transfer;
  const { size, chunks } = await manifestOf(transfer, file);
  await holdOnDisk(store, chunksOf(file.id));
  const keys = chunkKeys(file.id, chunks.length);
  let fewest = Number.POSITIVE_INFINITY;
  for (let idleLooks = 1; idleLooks <= mostIdleLooks; idleLooks++) {
    const missing = await missingHere(store, keys);
    if (missing.length < fewest) {
      fewest = missing.length;
      idleLooks = 1;
      transfer.progress(Math.floor(size * (1 - fewest / Math.max(1, chunks.length))), size);
    }
    if (missing.length === 0 && (await isCommitted(store, chunksOf(file.id), keys))) return;
    if (isDiskFull(store)) throw problemOf(file, 'disk-full');
    if (idleLooks % looksBetweenChecks === 0) await checkReach(transfer, file, missing);
    await pause(lookEveryMs, signal);
  }
  throw problemOf(file, 'unreachable');
}

/** Whether the disk has all these keys. `prefix` is one that covers them. */
export async function isCommitted(store: Store<unknown>, prefix: string, keys: readonly string[]): Promise<boolean> {
  await holdOnDisk(store, prefix);
  return (await missingHere(store, keys)).length === 0;
}

async function checkReach(transfer: Transfer, file: FileReference, missing: readonly string[]): Promise<void> {
  const { keys } = await listed(transfer, chunksOf(file.id));
  const absent = missing.find((key) => !keys.includes(key));
  if (absent !== undefined) throw await whyMissing(transfer, file, absent);
}
