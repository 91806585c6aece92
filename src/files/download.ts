/** Reads a file. The invariant: a chunk is passed on only if it has the hash that the manifest names ([BLOB-2]). */
import type { FileReference } from './api.ts';
import { type FileError, problemOf } from './errors.ts';
import { chunkKey, recordKey, uploaderOf } from './keys.ts';
import { listed, read, readWithinReach } from './reach.ts';
import { type Chunk, type Manifest, recordIn } from './record.ts';
import { sha256Of } from './sha256.ts';
import { inOrder, type Transfer } from './transfer.ts';

export async function manifestOf(transfer: Transfer, file: FileReference): Promise<Manifest> {
  const { values, found, isUnreadable } = await readWithinReach(transfer, recordKey(file.id));
  const record = recordIn(values);
  if (record?.state === 'whole') return record;
  if (record?.state === 'deleted' || found === 'deleted') throw problemOf(file, 'deleted');
  throw problemOf(file, record === undefined && (values.length > 0 || isUnreadable) ? 'damaged' : 'unreachable');
}

export async function* download(transfer: Transfer, file: FileReference): AsyncGenerator<Uint8Array, undefined> {
  const { size, chunks } = await manifestOf(transfer, file);
  let loaded = 0;
  transfer.progress(0, size);
  for await (const bytes of inOrder(chunks, (chunk, index) => chunkOf(transfer, file, chunk, index))) {
    transfer.signal.throwIfAborted();
    loaded += bytes.length;
    if (loaded > size) break;
    transfer.progress(loaded, size);
    yield bytes;
  }
  if (loaded !== size) throw problemOf(file, 'damaged');
}

async function chunkOf(transfer: Transfer, file: FileReference, chunk: Chunk, index: number): Promise<Uint8Array> {
  const key = chunkKey(file.id, index);
  // A chunk never changes, so one answer is enough.
  const { values, isUnreadable } = await readWithinReach(transfer, key, 1);
  for (const bytes of values) if ((await sha256Of(bytes)) === chunk.sha256) return bytes;
  if (values.length > 0 || isUnreadable) throw problemOf(file, 'damaged');
  throw await whyMissing(transfer, file, key);
}

/** The error for a chunk that no node within reach has sent. */
export async function whyMissing(transfer: Transfer, file: FileReference, key: string): Promise<FileError> {
  const chunk = await read(transfer, key);
  const record = await read(transfer, recordKey(file.id));
  if (recordIn(record.values)?.state === 'deleted') return problemOf(file, 'deleted');
  // Without a quorum, the deletion of the file may have brought its chunks before its record.
  if (chunk.found === 'deleted') return problemOf(file, record.quorum === 'met' ? 'damaged' : 'deleted');
  // The ring does not record visitors. So a complete list proves a loss only if the uploader is present.
  const { self, members } = transfer.store.view();
  const uploader = uploaderOf(file.id);
  const isPresent = uploader === self.id || members.some(({ id, status }) => id === uploader && status === 'up');
  const { keys, isAll } = await listed(transfer, key);
  return problemOf(file, isPresent && isAll && keys.length === 0 ? 'damaged' : 'unreachable');
}
