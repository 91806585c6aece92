/**
 * Tabs of different releases meet in one room. This file decides from their protocol numbers whether two nodes can talk, and which features an
 * older peer understands ([NET-5]). src/wire/version.ts has the number of this build.
 */

/** For each feature, the first protocol that has its messages. */
const firstWith = {
  /** [VER-27] */
  fewWriters: 8,
  /** [NET-14], [NET-18] */
  pacing: 10,
  /** [BLOB-10] */
  wholeFiles: 10,
  /** [GROUP-9] */
  groups: 12,
  /** [NET-23] */
  meshRest: 12,
  /** [PREFIX-14] */
  shortChecksums: 12,
} as const;

export type Feature = keyof typeof firstWith;

/** Whether a peer knows the messages of a feature. `protocol`: the peer's, if it is older than this node's. */
export const hasFeature = (protocol: number | undefined, feature: Feature): boolean =>
  protocol === undefined || protocol >= firstWith[feature];
