/**
 * The increments of one field ([COLL-7]), as in a PN-counter. Each editor adds to a *share* of its own, and a merge takes the latest sum
 * of each share. So a put that arrives twice counts once. Old shares are *folded* into one sum, which bounds the size ([COLL-9]).
 */
import { collectionLimits as limits } from './limits.ts';
import { compareStamps, type Stamp, stampText } from './stamp.ts';

export interface Share {
  /** The first increment, which names the share. */
  readonly first: Stamp;
  /** The time of the last increment. */
  readonly time: number;
  readonly sum: number;
}

export interface Counter {
  /** Shares that began at this time or earlier are in `folded`. */
  readonly foldedUntil: number;
  readonly folded: number;
  /** Oldest first. All tabs add them in this order, so fractions round in the same way. */
  readonly shares: readonly Share[];
}

export const noIncrements: Counter = { foldedUntil: 0, folded: 0, shares: [] };

export const totalOf = ({ folded, shares }: Counter = noIncrements): number =>
  shares.reduce((total, { sum }) => total + sum, folded);

export function mergeCounters(counters: readonly Counter[]): Counter {
  const [{ foldedUntil, folded } = noIncrements] = counters.toSorted(
    (one, other) => other.foldedUntil - one.foldedUntil || other.folded - one.folded,
  );
  const latest = new Map<string, Share>();
  for (const share of counters.flatMap(({ shares }) => shares)) {
    if (share.first.time <= foldedUntil) continue;
    const name = stampText(share.first);
    const known = latest.get(name);
    if (known === undefined || (share.time - known.time || share.sum - known.sum) > 0) latest.set(name, share);
  }
  const shares = [...latest.values()].sort((one, other) => compareStamps(one.first, other.first));
  return { foldedUntil, folded, shares };
}

/** `stamp` is later than all shares of the counter. */
export function incremented(counter: Counter, by: number, stamp: Stamp): Counter {
  const { time, editor } = stamp;
  const own = counter.shares.findLast(({ first }) => first.editor === editor && time - first.time < limits.shareMs);
  if (own === undefined) return fold({ ...counter, shares: [...counter.shares, { first: stamp, time, sum: by }] });
  const shares = counter.shares.map((share) => (share === own ? { first: own.first, time, sum: own.sum + by } : share));
  return { ...counter, shares };
}

/** The shares alone decide what is old, so one tab with a wrong clock folds nothing early. */
function fold(counter: Counter): Counter {
  const { shares } = counter;
  const byAge = (shares.at(-limits.sharesMin)?.first.time ?? 0) - limits.shareMemoryMs;
  const byNumber = shares.at(-limits.sharesMax - 1)?.first.time ?? 0;
  const old = shares.filter(({ first }) => first.time <= Math.max(byAge, byNumber));
  const last = old.at(-1);
  if (last === undefined) return counter;
  return {
    foldedUntil: last.first.time,
    folded: totalOf({ ...counter, shares: old }),
    shares: shares.slice(old.length),
  };
}
