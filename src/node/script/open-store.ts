/** `openStore` in Node.js: a node in memory, or one with a folder. */
import { openInFolder } from './in-folder.ts';
import { openInMemory } from './in-memory.ts';
import type { NodeStoreOptions, RoomAddress, ScriptStore } from './options.ts';
import { readArguments } from './read-arguments.ts';

/**
 * Opens a node in the room of an invitation link, such as `https://shop.example/#/r/kitchen`. By default the node is a visitor with its
 * data in memory. With `folder`, it is a member. The store keeps the process running until it is closed.
 *
 * Rejects with a TypeError for a wrong link or option, with an UnsupportedError if it needs node-datachannel or SQLite and lacks it, with a
 * SignalingError if the server is away or refuses this node, with a StorageError if the folder cannot be used, and with the signal's reason.
 */
export function openStore<T = Uint8Array>(link: string | URL, options?: NodeStoreOptions<T>): Promise<ScriptStore<T>>;
/** Opens a node in the room with this name at this signaling server. All else is as with a link. */
export function openStore<T = Uint8Array>(options: NodeStoreOptions<T> & RoomAddress): Promise<ScriptStore<T>>;
export async function openStore<T>(
  first: string | URL | (NodeStoreOptions<T> & RoomAddress),
  second?: NodeStoreOptions<T>,
): Promise<ScriptStore<T>> {
  const opening = await readArguments(first, second);
  return opening.folder === undefined ? openInMemory(opening) : openInFolder(opening, opening.folder);
}
