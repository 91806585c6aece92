/** The bounds of the provider. Sizes are bytes, times are milliseconds. */
export const limits = {
  /** Characters of a document's name. With its escapes and the longest suffix, it fits a key. */
  nameLength: 256,
  /** [YJS-4] A longer update is stored in parts of this length. */
  partBytes: 262_144,
  /** [YJS-4] No long update is stored above this size of a document. With a new snapshot beside it, it still fits a prefix watch. */
  documentBytes: 50_000_000,
  /** [YJS-2] The keys that short updates take in turns. */
  slots: 32,
  /** [YJS-3] A compaction is due when it would merge this many updates, or free this many bytes. */
  compactUpdates: 16,
  compactBytes: 65_536,
  /** Batches that wait for their receipts. Further edits share the next batch. */
  batchesAtOnce: 4,
  /** [YJS-7] The first and the longest wait after a write has failed. */
  retryMs: 1000,
  longestRetryMs: 30_000,
  /** [YJS-6] How long a deleted update may lack its replacement before a tab stores it again. */
  replacementMs: 2000,
} as const;
