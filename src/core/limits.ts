/**
 * The limits on sizes and counts that bound a node's memory, messages and work. Some parts have further limits, as constants in their files.
 * Sizes are bytes, times are milliseconds.
 */
export const limits = {
  /** [KEY-1] */
  keyBytes: 1024,
  /** [SEAL-6] A key in messages and on disks. An encrypted name is longer than the key. */
  storedKeyBytes: 1700,
  /** [KEY-1] */
  valueBytes: 1_048_576,
  /** [SEAL-2] Nonce and tag of a sealed value or presence. Messages and disks take this much beyond `valueBytes` and `presenceBytes`. */
  sealBytes: 40,
  /** [VER-16] A key with this many siblings raises an alarm. */
  siblingsAlarm: 25,
  /** [VER-6] If a key has this many siblings, or bytes of them on the wire, a writer that already has one of them cannot add another. */
  siblingsMax: 100,
  siblingsBytes: 4_194_304,
  /**
   * [VER-6] At this many siblings, or bytes, no writer can add one. The number is twice the tabs of the largest room. The
   * bytes are less than a third of `readBytes`, so that a key stays readable if three owners have taken different puts.
   */
  concurrentMax: 2000,
  concurrentBytes: 20_971_520,
  /** [VER-5] How many writers the entry of a key has. Above it, those that have not written for longest go to the reaped set. */
  writersMax: 50,
  /** [VER-16] A key with this many writers at once raises an alarm. */
  writersAlarm: 500,
  /** [REAP-4] Records of the reaped set, one for each forgotten writer of a key. Above it, the oldest ones go. */
  reapedMax: 64_000,
  /** [VER-9] A message names only this many of a key's writers, the latest ones, if its receiver most likely knows the others. */
  writersTold: 8,
  /**
   * [VER-11] The number of keys of which a writer counts its writes. Above it, the writer takes another name, which
   * adds a writer to each key that it writes again. So the number is above what a tab can hold. A count takes under 100 bytes.
   */
  countedKeys: 1_000_000,
  /** [WATCH-3] Watchers of one store, and the leases that a replica keeps for one node. */
  watches: 1000,
  /** [PREFIX-9] Prefix watches of one store. Prefixes that a gateway watches for its visitors, and that a replica serves. */
  prefixWatches: 64,
  sharedPrefixes: 256,
  servedPrefixes: 1024,
  /** [HOLD-11] Watches of one store within a shorter held prefix, such as open documents. They do not count in `prefixWatches`. */
  innerWatches: 500,
  /** [HOLD-7] Prefixes that a node follows because they were watched. Above it, the node parks the one that was not used for longest. */
  heldPrefixes: 256,
  /** [HOLD-7] The size of all parked prefixes, which a node keeps without following them. Above it, the node releases old ones. */
  parkedBytes: 67_108_864,
  /** [HOLD-7] Prefixes that a client asks its node to hold. Above it, the node refuses. */
  askedPrefixes: 512,
  /** [PREFIX-9] Keys and bytes of values in all prefix watches of a store. A gateway has as much again for its visitors. */
  prefixKeys: 250_000,
  prefixBytes: 134_217_728,
  /** [PREFIX-7] A message to the watcher of a prefix is full with this many keys, or bytes. */
  prefixPageKeys: 500,
  prefixPageBytes: 262_144,
  /** [OVR-5] Keys that background work looks at in one step. */
  sliceKeys: 128,
  /** [VER-14] The most bytes of values in an answer to a get. The reader fetches longer values separately, one at a time. */
  answerBytes: 65_536,
  /** [VER-4] Bytes of values in one message. A longer state goes in parts, each with at least one value. */
  partBytes: 2_097_152,
  /** [VER-4] Bytes of values that wait in memory for the rest of their states. It is above `concurrentBytes`. */
  waitingBytes: 33_554_432,
  /** [AE-1] [KEY-3] The most that one message lists: bytes, and keys. */
  listBytes: 8_388_608,
  listKeys: 1000,
  /** [AE-8] [ROUND-1] The most that a page of a pull, or a round, has: keys, and bytes. Its receiver takes it in one step. */
  pageKeys: 256,
  pageBytes: 131_072,
  /** [ROUND-1] If fewer gets and puts than this come together, they go alone. */
  leastRoundCalls: 8,
  /** [AE-7] A new owner pulls if a peer has at least this many of its empty partitions. Fewer are compared as quickly. */
  pullPartitions: 8,
  /** [AE-3] Bytes of states under way from one node to another. A lane takes 32 MiB, and has other messages, too ([NET-1]). */
  windowBytes: 4_194_304,
  /** [VER-18] Bytes of one key's values that a get or a watch gathers. */
  readBytes: 67_108_864,
  /** The longest message between nodes, assembled from chunks: the longest piece, and the longest history, fit. */
  messageBytes: 33_554_432,
  /** The longest message that overtakes others on its link. A longer one goes by the bulk lane. */
  controlBytes: 4_194_304,
  /** The longest frame on a data channel ([NET-7]). */
  frameBytes: 16_384,
  /** [RING-7] A history with more events is folded into a checkpoint once all members have them. */
  historyLength: 32,
  historyEvents: 10_000,
  /** This many of `historyEvents` are reserved for events that take a member out of the ring: leave, remove and out. */
  historyReserve: 100,
  /** The highest lamport of an event: no two rings take 2^48 events. */
  lamportMax: 281_474_976_710_656,
  weightMin: 0.1,
  weightMax: 100,
  /** Characters of a zone, and of a room's name as the signaling server takes it ([SIG-1]). */
  zoneLength: 256,
  roomLength: 128,
  /** The longest time that may be configured, ten years in ms ([CFG-1]). */
  timeMax: 315_576_000_000,
  partitionsMax: 4096,
  /** The most copies of a key that a ring is configured to ([CFG-1]). */
  copiesMax: 16,
  /** [CROWD-1] A room with visitors, and with more tabs than this, is a crowd. */
  crowdAbove: 12,
  /** [CROWD-2] The members to which a visitor in a crowd links: one serves, and one takes over without a pause. */
  gateways: 2,
  /** [CROWD-6] A crowd has one member for this many visitors, and at most this many members. */
  visitorsEach: 16,
  membersMax: 16,
  /** Bytes of a node's presence, and the most nodes whose presence one peer may pass on: twice the largest room. */
  presenceBytes: 4096,
  presenceNodes: 2000,
  /** Bytes of values kept in memory by the replica ([STO-3]). */
  cacheBytes: 33_554_432,
  /** The same in a node of the keeper. Its rooms share their memory, of which a Worker has 128 MB. */
  keeperCacheBytes: 4_194_304,
  /** Bytes of hints kept for other coordinators ([HINT-3]). */
  hintBytes: 67_108_864,
} as const;

/** The bounds of one node. The bounds of messages are the same for all nodes. */
export type Limits = Readonly<Record<keyof typeof limits, number>>;

/** The lowest bandwidth, in bytes per ms: 128 kilobits a second. */
export const SLOWEST = 16;
