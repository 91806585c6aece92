/**
 * Reads a file from this node's disk, and what that lacks from the nodes within reach. The node stores each chunk that it fetches, so a
 * download goes on where the last visit has ended. The invariant: a chunk is passed on only if it has the manifest's hash ([BLOB-2]).
 */

import { chunkKey } from '../core/file-keys.ts';
import { openSync, type Store } from '../index.ts';
import { type Chunk, type Manifest, recordIn } from '../store/extensions/file-record.ts';
import type { FileReference } from './api.ts';
import { type FileError, problemOf } from './errors.ts';
import { recordKey, uploaderOf } from './keys.ts';
import { chunksAtOnce } from './limits.ts';
import { sha256Of } from './sha256.ts';
import { type Copy, inOrder, read, type Transfer, until, withTransfer } from './transfer.ts';

/** In ms. */
const keeperLinkMs = 10_000;

/** By store, the ends of the queues in which fetches wait. A page full of photos must leave room for other requests. */
const queues = new WeakMap<AbortSignal, Promise<unknown>[]>();

function inTurn<T>(store: Store<unknown>, work: () => Promise<T>): Promise<T> {
  const ends = queues.get(store.closed) ?? Array.from({ length: chunksAtOnce }, () => Promise.resolve());
  const result = Promise.resolve(ends.shift()).then(work);
  queues.set(store.closed, [...ends, result.then(nothing, nothing)]);
  return result;
}

const nothing = (): undefined => undefined;

/** Waits for the links that are being made. */
export async function linksMade({ store, port, signal }: Transfer): Promise<void> {
  await port.waitForFirstLinks(signal);
  await until(() => openSync(store).snapshot().keeper !== 'connecting', keeperLinkMs, signal);
}

/** The key as this node has it, then as the nearest node has it, then as all nodes have it. */
async function* copiesOf(transfer: Transfer, key: string): AsyncGenerator<Copy> {
  yield read(transfer, key, 'here');
  yield inTurn(transfer.store, () => read(transfer, key, 'nearest'));
  // The link to the keeper may come long before those to other devices.
  const hasKeeper = (): boolean => openSync(transfer.store).snapshot().reach === 'keeper';
  if (!hasKeeper()) {
    await withTransfer(transfer.store, { signal: transfer.signal }, (wait) =>
      Promise.race([linksMade(wait), until(hasKeeper, keeperLinkMs, wait.signal)]),
    );
    yield inTurn(transfer.store, () => read(transfer, key, 'nearest'));
  }
  await linksMade(transfer);
  yield inTurn(transfer.store, () => read(transfer, key, 'everywhere'));
}

export async function manifestOf(transfer: Transfer, file: FileReference): Promise<Manifest> {
  let isDamaged = false;
  for await (const { values, found } of copiesOf(transfer, recordKey(file.id))) {
    let record = recordIn(values);
    // A restored item may arrive before the record of its file ([BACK-3]).
    if (record?.state === 'deleted')
      record = recordIn((await read(transfer, recordKey(file.id), 'everywhere')).values) ?? record;
    if (record?.state === 'whole') return record;
    if (record?.state === 'deleted' || found === 'deleted') throw problemOf(file, 'deleted');
    isDamaged = record === undefined && found === 'value';
  }
  throw problemOf(file, isDamaged ? 'damaged' : 'unreachable');
}

/** `fetches` is called when a chunk has to come from another node. */
export async function* download(
  transfer: Transfer,
  file: FileReference,
  fetches: () => void,
): AsyncGenerator<Uint8Array, undefined> {
  const { size, chunks, restoredBy } = await manifestOf(transfer, file);
  const chunkOf = async ({ sha256 }: Chunk, index: number): Promise<Uint8Array> => {
    let isSpoilt = false;
    for await (const { values, found } of copiesOf(transfer, chunkKey(file.id, index))) {
      for (const bytes of values) if ((await sha256Of(bytes)) === sha256) return bytes;
      // The chunk of a restore may still be on its way to a node that has the deletion of the old one.
      isSpoilt = found === 'value' || (found === 'deleted' && restoredBy === undefined);
      fetches();
    }
    throw await whyMissing(transfer, file, chunkKey(file.id, index), isSpoilt);
  };
  let loaded = 0;
  transfer.progress(0, size);
  for await (const bytes of inOrder(chunks, chunkOf)) {
    transfer.signal.throwIfAborted();
    loaded += bytes.length;
    if (loaded > size) break;
    transfer.progress(loaded, size);
    yield bytes;
  }
  if (loaded !== size) throw problemOf(file, 'damaged');
}

/** `isSpoilt`: the chunk was deleted, or has other bytes. */
async function whyMissing(transfer: Transfer, file: FileReference, key: string, isSpoilt: boolean): Promise<FileError> {
  const { store, port, signal } = transfer;
  const record = recordIn((await read(transfer, recordKey(file.id), 'everywhere')).values);
  if (record?.state === 'deleted') return problemOf(file, 'deleted');
  if (isSpoilt) return problemOf(file, 'damaged');
  // The ring does not record visitors. So the answers of all members prove a loss only with that of the uploader.
  const members = store.view().members.flatMap(({ id, status }) => (status === 'left' ? [] : [id]));
  const keys = await port.keysByNode(key, signal);
  const restorer = record?.state === 'whole' ? record.restoredBy : undefined;
  // A restore writes its manifest first, and the contexts of the chunks last.
  const isRestoring = restorer !== undefined && record?.state === 'whole' && record.chunks[0]?.context === '';
  const isLost =
    !isRestoring &&
    [restorer ?? uploaderOf(file.id), ...members, ...keys.keys()].every((node) => keys.get(node)?.length === 0);
  return problemOf(file, isLost ? 'damaged' : 'unreachable');
}
