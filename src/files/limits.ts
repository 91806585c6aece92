/** Characters of a file's name, and of its type. */
export const maxTextLength = 1024;

/**
 * A chunk takes 2 s at 1 Mbit/s. If a visit ends in the middle of one, that chunk begins anew.
 * Stored files depend on this size: no manifest records it, and `bytesOfChunks` assumes it for every file.
 */
export const chunkBytes = 262_144;

/** The most chunks of one transfer that are in memory, and the most that a tab fetches at once. */
export const chunksAtOnce = 8;

/** In ms: 30 days. For so long, an undo or the edit of an absent device can bring an item back with its file. */
export const unusedMs = 2_592_000_000;
