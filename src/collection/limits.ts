/** Every bound of a collection in one place. Sizes are bytes, times are milliseconds. */
export const collectionLimits = {
  /** Items of a collection. Above it, `set` refuses a new one. */
  items: 50_000,
  /** An item as JSON. The rest of a value's 1 MiB is for its metadata. */
  itemBytes: 1_000_000,
  /** All items as JSON. Above it, no item may grow. The rest of a prefix watch's 128 MiB is for metadata and siblings. */
  bytes: 100_000_000,
  /** Fields at the top level of an item. */
  fields: 1000,
  /** Levels of objects and arrays in an item. Far more would overflow the stack of each tab that reads it. */
  depth: 100,
  /** Edits without a receipt. */
  pendingEdits: 50_000,
  /** How long an opening waits for a failing disk, and an edit for an item that is on its way. */
  diskMs: 5000,
  /** How long the openings of a store wait for the other nodes in all, if the device has no copy of their lists. */
  firstLoadMs: 1000,
  /** The steps that undo can take back. */
  undoSteps: 200,
  /** [COLL-22] A time that is further ahead of this tab's clock counts as wrong. */
  clockSkewMs: 60_000,
  /** [COLL-7] How often a put is sent while its outcome is unknown. */
  putAttempts: 3,
  /** [COLL-9] The editors that an item remembers, beside those whose values it has. */
  editors: 32,
  /** [COLL-9] The conflicts that a field keeps. */
  conflicts: 8,
  /** [COLL-9] The removed elements that a field remembers, and the removed fields that an item remembers. */
  removals: 32,
  unsets: 32,
  /** [COLL-30] The devices of whose forgotten editors an item keeps a horizon. */
  devices: 100,
  /** [COLL-9] The most shares of a counter. They take about a quarter of the largest value. */
  sharesMax: 5000,
  /** [COLL-31] A share keeps its part of a counter's steps apart, and at least `stepsOfShare`. */
  stepsOfCounter: 64,
  stepsOfShare: 16,
  /** [COLL-31] The longest pauses between its settled steps that a share remembers. */
  gapsOfShare: 8,
  /** [COLL-9] The counters of removed fields that an item remembers. */
  removedCounters: 8,
} as const;
