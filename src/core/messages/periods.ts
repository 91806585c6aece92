/**
 * Types and orderings for the anti-entropy of the *reaped set*, the fingerprints of writes that vector clocks have forgotten. Two nodes sort
 * its records by date, and compare a count and a digest for each range (a *period*), so that they send only the ranges that differ ([REAP-3]).
 * The same order decides which records a full set drops ([REAP-4]).
 */

/** A record, or an end of a period. */
type Dated = readonly [fingerprint: string, at: number, ...unknown[]];

export const byFingerprint = (a: Dated, b: Dated): number => (a[0] < b[0] ? -1 : Number(a[0] > b[0]));

/** A full shard (a part of the reaped set) drops records in this order. It is the same at all nodes, so that they keep the same records. */
export const byAge = (a: Dated, b: Dated): number => a[1] - b[1] || byFingerprint(a, b);

type PeriodEnd = readonly [fingerprint: string, at: number];

/** The records of the reaped set from one to another, in the order of their dates. */
export type Period = readonly [first: PeriodEnd, last: PeriodEnd];

export type PeriodSummary = readonly [records: number, digest: string];

/** The most periods that one message asks about. */
export const PERIODS_MAX = 256;
