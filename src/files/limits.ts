/** The largest file, in bytes: 128 MiB. */
export const maxFileBytes = 134_217_728;

/** Characters of a file's name, and of its type. */
export const maxTextLength = 1024;

/** A chunk takes 2 s at 1 Mbit/s. If a visit ends in the middle of one, that chunk begins anew. */
export const chunkBytes = 262_144;

/** The most chunks of one transfer that are under way, and so in memory. */
export const chunksAtOnce = 8;
