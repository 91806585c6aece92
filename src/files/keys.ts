/**
 * The keys of files. A keeper reads keys also in a sealed room, so they tell nothing of a file's name or content ([BLOB-8]).
 *
 *   tabring.files/about/ID         the state of the file (record.ts). Each tab that opens files holds this prefix
 *   tabring.files/chunk/ID/0007    its bytes
 *
 * An id is the uploader's node, a dot and random digits. So one held prefix covers all uploads of a device.
 * Records sort before chunks: if an import restored a deleted file's chunks first, the sweeper would free them again.
 */
import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';

export const allRecords = 'tabring.files/about/';
export const allChunks = 'tabring.files/chunk/';

export const newId = (node: string): string => `${node}.${bytesToHex(randomBytes(12))}`;
export const isId = (id: unknown): id is string => typeof id === 'string' && /^[^/]{1,128}\.[0-9a-f]{24}$/.test(id);
export const uploaderOf = (id: string): string => id.slice(0, id.lastIndexOf('.'));

export const recordKey = (id: string): string => allRecords + id;
export const chunksBy = (node: string): string => `${allChunks}${node}.`;
export const chunksOf = (id: string): string => `${allChunks}${id}/`;
/** All numbers have the same length, so that no key is a prefix of another. */
export const chunkKey = (id: string, index: number): string => chunksOf(id) + String(index).padStart(4, '0');
export const chunkKeys = (id: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => chunkKey(id, index));
export const idOfChunk = (key: string): string => key.slice(allChunks.length, key.lastIndexOf('/'));
