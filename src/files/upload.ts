/**
 * Stores a file: a record that announces it, then its chunks, then its manifest in that record's place ([BLOB-1]).
 * The invariant: the caller gets a reference only when this node's disk has the chunks and the manifest. So if that disk has only the
 * announcement after a restart, no item refers to the file ([BLOB-5]).
 */
import type { Receipt } from '../index.ts';
import type { FileReference } from './api.ts';
import { FileError, isError, problemOf } from './errors.ts';
import { holdOnDisk, isCommitted, isDiskFull, missingHere } from './hold.ts';
import { allChunks, allRecords, chunkKey, chunkKeys, chunksBy, chunksOf, recordKey, uploaderOf } from './keys.ts';
import { chunkBytes, maxFileBytes, maxTextLength } from './limits.ts';
import { type Chunk, encodeRecord } from './record.ts';
import { sha256Of } from './sha256.ts';
import { inOrder, pause, type Transfer } from './transfer.ts';

/** How often a put without any answer is made. A repeated one may leave a sibling with the same bytes. */
const attempts = 3;
const comeBackSeconds = 20;

/** One chunk is on the link while the one before awaits its receipt. On a slow link, more would only delay other long values. */
const leastChunks = 2;

/** The zones of kept nodes begin so. */
const keptZone = 'tabring-kept:';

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

export async function upload(transfer: Transfer, file: FileReference, blob: Blob): Promise<void> {
  const { store } = transfer;
  const { id, name, type, size } = file;
  const about = { name, type, size, time: Date.now() };
  const ownChunks = chunksBy(uploaderOf(id));
  const keeper = watchKeeper(transfer, chunksOf(id));
  const checkSpace = (): void => {
    if (isDiskFull(store)) throw problemOf(file, 'disk-full');
    if (keeper.hasRefused) throw problemOf(file, 'keeper-full');
  };

  transfer.progress(0, size);
  await Promise.all([holdOnDisk(store, allRecords), holdOnDisk(store, ownChunks)]);
  const announced = await put(transfer, recordKey(id), encodeRecord({ state: 'uploading', ...about }));
  const starts = Array.from({ length: Math.ceil(size / chunkBytes) }, (_, index) => index * chunkBytes);
  const chunks: Chunk[] = [];
  const putChunk = async (start: number, index: number): Promise<Chunk> => {
    const bytes = new Uint8Array(await blob.slice(start, start + chunkBytes).arrayBuffer());
    const [sha256, receipt] = await Promise.all([sha256Of(bytes), put(transfer, chunkKey(id, index), bytes)]);
    return { sha256, context: receipt?.context ?? '' };
  };
  for await (const chunk of inOrder(starts, putChunk, leastChunks)) {
    checkSpace();
    transfer.progress(Math.min(size, chunks.push(chunk) * chunkBytes), size);
  }
  if (!(await isCommitted(store, ownChunks, chunkKeys(id, chunks.length)))) throw problemOf(file, 'disk-full');
  checkSpace();
  const receipt = await put(transfer, recordKey(id), encodeRecord({ state: 'whole', ...about, chunks }), announced);
  if (receipt?.acks.includes(uploaderOf(id))) return;
  // This node only holds the record, and a receipt does not wait long for a holder's disk.
  checkSpace();
  await holdOnDisk(store, allRecords);
}

/** Undefined if a chunk has got no receipt, but an owner has stored it, so that this node's hold has fetched it. */
async function put(
  transfer: Transfer,
  key: string,
  value: Uint8Array,
  replaced?: Receipt,
): Promise<Receipt | undefined> {
  const { store, signal } = transfer;
  for (let attempt = 1; ; attempt++) {
    try {
      return await store.bytes.put(key, value, { signal, ...(replaced && { context: replaced.context }) });
    } catch (error) {
      if (!isError(error, 'UnknownOutcomeError') || attempt === attempts) throw error;
    }
    if (key.startsWith(allChunks) && (await comesBack(transfer, key))) return undefined;
  }
}

/** On a slow link the chunk is still under way, and a further put would only queue behind it. */
async function comesBack({ store, signal }: Transfer, key: string): Promise<boolean> {
  for (let seconds = 0; seconds < comeBackSeconds; seconds++) {
    await pause(1000, signal);
    if ((await missingHere(store, [key])).length === 0) return true;
  }
  return false;
}

/** A receipt lacks `kept` also if the keeper is only late. The trace tells that from a refusal. */
function watchKeeper({ store, signal }: Transfer, prefix: string): { readonly hasRefused: boolean } {
  const keeper = { hasRefused: false };
  const kept = store.view().members.flatMap(({ id, zone }) => (zone.startsWith(keptZone) ? [id] : []));
  const follow = async (): Promise<void> => {
    for await (const { name, from, key } of store.trace({ signal }))
      keeper.hasRefused ||= name === 'refused' && kept.includes(from) && key?.startsWith(prefix) === true;
  };
  if (kept.length > 0) follow().catch(() => undefined);
  return keeper;
}
