/**
 * Names and recognizes the keys under which files are stored. A file may be larger than a value, so it is split into *chunks*. The ring does
 * not place chunks: they are in no Merkle tree, and travel only to the nodes that store all files, and to readers ([BLOB-10]).
 * docs/design/data-types.md has the reasons.
 *
 *   tabring.files/about/ID         the file's record, an ordinary key
 *   tabring.files/chunk/ID/0007    its bytes
 */
export const allFiles = 'tabring.files/';
export const allRecords = 'tabring.files/about/';
export const allChunks = 'tabring.files/chunk/';

/** All numbers have the same length, so that no key is a prefix of another. */
export const chunkKey = (id: string, index: number): string => `${allChunks}${id}/${String(index).padStart(4, '0')}`;

export const isChunk = (key: string): boolean => key.startsWith(allChunks);

/** The prefix of the chunks of one file, if the key or prefix lies within one. */
export function chunksPrefixOf(key: string): string | undefined {
  const end = isChunk(key) ? key.indexOf('/', allChunks.length) : -1;
  return end < 0 ? undefined : key.slice(0, end + 1);
}

/** Whether a chunk is worth announcing. Sending a shorter one costs no more than the messages by which a node would fetch it ([BLOB-17]). */
export const isLongChunk = (key: string, bytes: number): boolean => isChunk(key) && bytes > 2048;

/** The id of the file whose record or chunk the key is. */
export function fileOf(key: string): string | undefined {
  if (isChunk(key)) return key.slice(allChunks.length, key.lastIndexOf('/'));
  return key.startsWith(allRecords) ? key.slice(allRecords.length) : undefined;
}
