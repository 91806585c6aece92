/** The order of the records of the reaped set, and the periods in which nodes compare them ([REAP-4], [REAP-3]). */

/** A record, or an end of a period. */
type Dated = readonly [fingerprint: string, at: number, ...unknown[]];

export const byFingerprint = (a: Dated, b: Dated): number => (a[0] < b[0] ? -1 : Number(a[0] > b[0]));

/** Records leave a full shard in this order. It is the same at all nodes, so that they keep the same records. */
export const byAge = (a: Dated, b: Dated): number => a[1] - b[1] || byFingerprint(a, b);

type PeriodEnd = readonly [fingerprint: string, at: number];

/** The records of the reaped set from one to another, in the order of their dates. */
export type Period = readonly [first: PeriodEnd, last: PeriodEnd];

export type PeriodSummary = readonly [records: number, digest: string];

/** The most periods that one message asks about. */
export const PERIODS_MAX = 256;
