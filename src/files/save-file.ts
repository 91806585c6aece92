/**
 * Stores a file on this node's disk: a record that announces it, then its chunks, then its manifest in that record's place ([BLOB-1]).
 * The invariant: the caller gets a reference only when this node's disk has the chunks and the manifest. So if that disk has only the
 * announcement after a restart, no item refers to the file ([BLOB-5]).
 */

import { chunkKey } from '../core/file-keys.ts';
import { openSync, type Receipt } from '../index.ts';
import { type Chunk, encodeRecord, maxFileBytes } from '../store/extensions/file-record.ts';
import type { FileReference } from './api.ts';
import { FileError, isError, problemOf } from './errors.ts';
import { isDiskFull } from './hold.ts';
import { bytesHere, recordKey } from './keys.ts';
import { chunkBytes, maxTextLength } from './limits.ts';
import { sha256Of } from './sha256.ts';
import { inOrder, pause, type Transfer, until } from './transfer.ts';

/** A browser may close the database at any time, and the store then opens it again. */
const retry = { attempts: 5, ms: 1000 };

/** In ms. A passing node waits so long for the next chunk to reach another node. */
const standstillMs = 30_000;

/** Throws if the blob cannot be stored. */
export function describe(blob: Blob): Omit<FileReference, 'id'> {
  if (typeof blob?.slice !== 'function' || typeof blob.arrayBuffer !== 'function')
    throw new TypeError('put needs a Blob or a File: pass input.files[0], or wrap bytes and text in new Blob([…])');
  const { size, type, name = '' } = blob as Blob & { name?: string };
  if (size > maxFileBytes)
    throw new FileError(
      'too-large',
      `The file has ${size} bytes, and the limit is ${maxFileBytes} (${maxFileBytes / 2 ** 20} MiB): choose a smaller file.`,
    );
  if (Math.max(name.length, type.length) > maxTextLength)
    throw new FileError('too-large', `The file’s name or type has more than ${maxTextLength} characters: shorten it.`);
  return { name, type, size };
}

export async function saveFile(transfer: Transfer, file: FileReference, blob: Blob): Promise<void> {
  const { id, name, type, size } = file;
  const about = { name, type, size, time: Date.now() };
  transfer.progress(0, size);
  const announced = await put(transfer, recordKey(id), encodeRecord({ state: 'uploading', ...about }));
  const starts = Array.from({ length: Math.ceil(size / chunkBytes) }, (_, index) => index * chunkBytes);
  const chunks: Chunk[] = [];
  const putChunk = async (start: number, index: number): Promise<Chunk> => {
    const bytes = new Uint8Array(await blob.slice(start, start + chunkBytes).arrayBuffer());
    const [sha256, { context }] = await Promise.all([sha256Of(bytes), put(transfer, chunkKey(id, index), bytes)]);
    return { sha256, context };
  };
  for await (const chunk of inOrder(starts, putChunk))
    transfer.progress(Math.min(size, chunks.push(chunk) * chunkBytes), size);
  // A database that was opened again may have lost the first chunks.
  const isWhole = (): boolean => bytesHere(transfer.port, file) === size;
  if (!(await until(isWhole, retry.attempts * retry.ms, transfer.signal))) throw problemOf(file, 'damaged');
  await put(transfer, recordKey(id), encodeRecord({ state: 'whole', ...about, chunks }), announced);
  if ((await handOver(transfer, id)) === 'full') throw problemOf(file, 'keeper-full');
}

async function put(
  { store, port, signal }: Transfer,
  key: string,
  value: Uint8Array,
  replaced?: Receipt,
): Promise<Receipt> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await port.putLocally(key, value, replaced?.context, signal);
    } catch (error) {
      if (!isError(error, 'StorageError') || isDiskFull(store) || attempt === retry.attempts) throw error;
    }
    await pause(retry.ms, signal);
  }
}

/** The storage of a passing node may end with its script. So that node waits until the nodes within reach have the file's writes. */
export async function handOver({ store, port, signal }: Transfer, id: string): Promise<'full' | undefined> {
  if (!port.isPassing()) return undefined;
  const { snapshot } = openSync(store);
  const isFutile = (): boolean => snapshot().keeper === 'full' || ['nobody', 'offline'].includes(snapshot().reach);
  for (let left = port.unsentOf(id).length; left > 0; left = port.unsentOf(id).length) {
    if (isFutile()) return snapshot().keeper === 'full' ? 'full' : undefined;
    if (!(await until(() => port.unsentOf(id).length < left || isFutile(), standstillMs, signal))) break;
  }
  return undefined;
}
