/** A script's node with a folder. Its file is the one that `tabring keep` would use for the room. */

import { mkdirSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Store } from '../../api/api.ts';
import { StorageError } from '../../api/errors.ts';
import { onAbort, throwIfAborted } from '../../async/on-abort.ts';
import { allFiles } from '../../core/file-keys.ts';
import { storageErrorOf } from '../../store/shutdown.ts';
import { fileOf, type KeptNode, keepRoom } from '../kept/keep-room.ts';
import type { Opening } from './read-arguments.ts';

/**
 * The files that this process has open, each with its node once that is open. SQLite's lock cannot guard them: an attempt
 * to open a file again would end the lock of the first opening.
 */
const inUse = new Map<string, Store<unknown> | undefined>();

export async function openInFolder<T>({ invitation, options }: Opening<T>, given: string): Promise<Store<T>> {
  const folder = realFolder(given);
  const file = fileOf(invitation, { ...options, folder });
  // A store that is closing has its file for a moment longer.
  const holder = inUse.get(file);
  if (holder?.closed.aborted) await release(file, holder);
  if (inUse.has(file))
    throw new StorageError(`another store of this process has ${file} open: use that store, or close it first`);

  inUse.set(file, undefined);
  // A room's file has the same name in every folder.
  const filesInUse = [...inUse.keys()].filter((used) => dirname(used) === dirname(file));
  const opening = keepRoom(invitation, { ...options, folder, filesInUse });
  const node = await opening.catch((error: unknown) => {
    inUse.delete(file);
    throw storageErrorOf(error);
  });
  const { store } = node;
  inUse.set(file, store);
  // The store has not returned from `close` yet when it aborts this signal.
  onAbort([store.closed], () => queueMicrotask(() => void release(file, store)));
  takeOverPredecessors(node);
  await waitForFirstLinks(store);
  throwIfAborted(options.signal);
  return store;
}

/**
 * A returning member opens before it has links, and a short script would end before any other node had its writes. A listing
 * of keys waits for those links, at most for `requestTimeoutMs`. Its result is of no use here, so it names a prefix that no room encrypts or uses.
 */
async function waitForFirstLinks(store: Store<unknown>): Promise<void> {
  const listing = store.keys({ prefix: `${allFiles}none/` })[Symbol.asyncIterator]();
  await listing.next().catch(() => undefined);
}

async function release(file: string, store: Store<unknown>): Promise<void> {
  // An error of close() is told to its own callers.
  await store.close().catch(() => undefined);
  if (inUse.get(file) === store) inUse.delete(file);
}

/** Makes the folder, and returns its path without symbolic links. Only its owner may read it: it has the secrets of rooms. */
function realFolder(folder: string): string {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return realpathSync(folder);
  } catch (cause) {
    const advice = 'name a folder that this process has permission to write to';
    throw new StorageError(`${folder} cannot be used as a folder (${Object(cause).code}): ${advice}`, { cause });
  }
}

/** The room's secret may have been replaced while the folder's node was closed. That node then hands its data over. */
function takeOverPredecessors<T>(node: KeptNode<T>): void {
  const waiting = new Set(node.predecessors);
  if (waiting.size === 0) return;
  const check = (): void => {
    for (const predecessor of waiting) {
      if (inUse.has(predecessor.file) || !node.isHeirOf(predecessor)) continue;
      waiting.delete(predecessor);
      inUse.set(predecessor.file, undefined);
      // If it fails, the file stays, and the next opening tries again.
      void node
        .takeOver(predecessor)
        .catch(() => undefined)
        .finally(() => inUse.delete(predecessor.file));
    }
  };
  node.store.addEventListener('membership', check);
  check();
}
