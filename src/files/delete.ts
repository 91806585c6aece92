/**
 * Deletes a file: first its record becomes `deleted`, then its chunks go ([BLOB-4]). That record stays. It tells readers why the file
 * is gone, and lets any tab free the chunks that the deleting tab did not reach.
 */
import { isError } from './errors.ts';
import { chunkKey, recordKey } from './keys.ts';
import { read } from './reach.ts';
import { encodeRecord, recordIn } from './record.ts';
import { inOrder, type Transfer } from './transfer.ts';

export async function deleteFile(transfer: Transfer, id: string): Promise<void> {
  const { store, signal } = transfer;
  const { values, context } = await read(transfer, recordKey(id));
  const record = recordIn(values);
  if (record?.state === 'deleted' && values.length === 1) return;
  await store.bytes.put(recordKey(id), encodeRecord({ state: 'deleted' }), { context, signal });
  if (record?.state !== 'whole') return;
  const { size, chunks } = record;
  const deletions = inOrder(chunks, ({ context }, index) =>
    store.delete(chunkKey(id, index), { context, signal }).catch((error: unknown) => {
      // The manifest has no valid context. The sweeper frees this chunk.
      if (!isError(error, 'ContextError')) throw error;
    }),
  );
  let done = 0;
  transfer.progress(0, size);
  for await (const _ of deletions) transfer.progress(Math.floor((size * ++done) / chunks.length), size);
}

/** Deletes chunks that no manifest describes. That takes a get of each. */
export async function freeChunks(transfer: Transfer, keys: readonly string[]): Promise<void> {
  const { store, signal } = transfer;
  const deletions = inOrder(keys, async (key) => {
    const { found, context } = await read(transfer, key);
    if (found === 'value') await store.delete(key, { context, signal });
  });
  for await (const _ of deletions);
}
