/** The bounds of the provider. Sizes are bytes, times are milliseconds. */
export const limits = {
  /** Characters of a document's name. With its escapes and the longest suffix, it fits a key. */
  nameLength: 256,
  /** [YJS-4] A longer update is stored in parts of this length. */
  partBytes: 262_144,
  /** [YJS-4] No long update is stored above this size of a document. It then still fits a prefix watch. */
  documentBytes: 50_000_000,
  /** [BACK-14] Up to this size, the restore of a deleted document also stores the backup's own updates. */
  secondCopyBytes: 1_048_576,
  /** [YJS-14] A longer note of a deletion is stored empty, so that it fits a value. */
  noteBytes: 1_000_000,
  /** [YJS-2] A slot with an update of this length, or twice as much in all, takes no further batch. */
  slotBytes: 4096,
  /** [YJS-2] The series of slots. Each node writes to one of them. */
  series: 1024,
  /** [YJS-3] The versions of a slot are merged when there are this many. */
  compactUpdates: 16,
  /** [YJS-2] While a slot has this many versions, batches go to the next one. It is below the store's alarm for siblings. */
  slotUpdates: 24,
  /** [YJS-5] The time from a deletion to the sweep, for each MB of the document, or for each `sweptBytes` that the last sweep has put. */
  sweepMs: 2000,
  sweptBytes: 16_384,
  /** [YJS-5] With so much deleted content, a sweep does not wait until the edits are synced. */
  wasteBytes: 1_048_576,
  /** [PUT-18] While so many batches wait for their receipts, further edits share one batch in each such time. */
  batchesAtOnce: 4,
  paceMs: 100,
  /** The awareness states of several documents take at most this much of a tab's presence together. */
  awarenessBytes: 2048,
} as const;
