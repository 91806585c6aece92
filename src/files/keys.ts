/**
 * The keys of files. A keeper reads these keys also in a sealed room, so they tell nothing of a file's name or content.
 *
 * An id is the uploader's node, a dot and random digits. Each tab that opens files holds all records.
 * Records sort before chunks: if an import restored a deleted file's chunks first, the sweeper would free them again.
 */

import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import { allChunks, allRecords, chunkKey } from '../core/file-keys.ts';
import type { FilePort } from '../store/extensions/file-port.ts';
import type { FileReference } from './api.ts';
import { chunkBytes } from './limits.ts';

export const newId = (node: string): string => `${node}.${bytesToHex(randomBytes(12))}`;
export const isId = (id: unknown): id is string => typeof id === 'string' && /^[^/]{1,128}\.[0-9a-f]{24}$/.test(id);
export const uploaderOf = (id: string): string => id.slice(0, id.lastIndexOf('.'));

export const recordKey = (id: string): string => allRecords + id;
/** Has the time since which no item names the file. */
export const unusedKey = (id: string): string => `${recordKey(id)}/unused`;
/** A stored database can have a hold of this prefix, for all uploads of its node. */
export const chunksBy = (node: string): string => `${allChunks}${node}.`;
export const chunksOf = (id: string): string => `${allChunks}${id}/`;
const chunkKeys = (id: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => chunkKey(id, index));

/** The keys whose change lets a download go on that has stopped after so many bytes. */
export const awaitedKeys = (id: string, loaded: number): string[] => [
  recordKey(id),
  chunkKey(id, Math.floor(loaded / chunkBytes)),
];

type SizedFile = Pick<FileReference, 'id' | 'size'>;

/** The bytes of these chunks of a file. Other keys count for nothing. */
export function bytesOfChunks(keys: readonly string[] | Set<string>, file: SizedFile): number {
  const given = keys instanceof Set ? keys : new Set(keys);
  return bytesWhere((key) => given.has(key), file);
}

/** The bytes of a file that this node has. */
export const bytesHere = (port: Pick<FilePort, 'hasChunk'>, file: SizedFile): number => bytesWhere(port.hasChunk, file);

function bytesWhere(has: (chunk: string) => boolean, { id, size }: SizedFile): number {
  const lengths = chunkKeys(id, Math.ceil(size / chunkBytes)).map((key, index) =>
    has(key) ? Math.min(chunkBytes, size - index * chunkBytes) : 0,
  );
  return lengths.reduce((sum, length) => sum + length, 0);
}

/** A copy, since the caller may change its own. */
export function checked(reference: FileReference): FileReference {
  const { id, name, type, size } = Object(reference);
  if (!isId(id) || typeof name !== 'string' || typeof type !== 'string' || typeof size !== 'number')
    throw new TypeError('this is not a file reference: pass the result of `await files.put(…)`, with all its fields');
  return { id, name, type, size };
}
