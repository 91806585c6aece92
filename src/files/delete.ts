/**
 * Deletes a file: first its record becomes `deleted`, then its chunks go ([BLOB-4]). That record stays. It tells readers why the file
 * is gone, and lets any tab free the chunks that the deleting tab did not reach.
 */

import { chunkKey } from '../core/file-keys.ts';
import { encodeRecord, type Manifest, recordIn } from '../store/extensions/file-record.ts';
import { isError } from './errors.ts';
import { chunksOf, recordKey } from './keys.ts';
import { inOrder, read, type Transfer } from './transfer.ts';

export async function deleteFile(transfer: Transfer, id: string): Promise<void> {
  const { port, signal } = transfer;
  // With the manifest at hand, the delete waits for no other node ([PUT-18]).
  const own = await read(transfer, recordKey(id), 'here');
  const { values, context } =
    recordIn(own.values)?.state === 'whole' ? own : await read(transfer, recordKey(id), 'nearest');
  if (recordIn(values)?.state === 'deleted' && values.length === 1) return;
  await port.putLocally(recordKey(id), encodeRecord({ state: 'deleted' }), context, signal);
  const manifest = values.map((value) => recordIn([value])).find((record) => record?.state === 'whole');
  if (manifest) await freeByManifest(transfer, id, manifest);
  // An unfinished upload has no manifest, and the chunks of a restored file are other writes than it names.
  const left: string[] = [];
  for await (const key of transfer.store.keys({ prefix: chunksOf(id), signal })) left.push(key);
  await freeChunks(transfer, left, 'nearest');
}

async function freeByManifest(transfer: Transfer, id: string, { size, chunks }: Manifest): Promise<void> {
  const deletions = inOrder(chunks, ({ context }, index) =>
    transfer.port.putLocally(chunkKey(id, index), undefined, context, transfer.signal).catch((error: unknown) => {
      if (!isError(error, 'ContextError')) throw error;
    }),
  );
  let done = 0;
  transfer.progress(0, size);
  for await (const _ of deletions) transfer.progress(Math.floor((size * ++done) / chunks.length), size);
}

/** Deletes chunks that no manifest describes. That takes a get of each. */
export async function freeChunks(
  transfer: Transfer,
  keys: readonly string[],
  search: 'here' | 'nearest',
): Promise<void> {
  const deletions = inOrder(keys, async (key) => {
    const { found, context } = await read(transfer, key, search);
    if (found === 'value') await transfer.port.putLocally(key, undefined, context, transfer.signal);
  });
  for await (const _ of deletions);
}
