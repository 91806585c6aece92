/**
 * The increments of one field ([COLL-7]), as in a PN-counter. Each device adds to a *share* of its own, and a merge takes the latest
 * state of each share. So a put that arrives twice counts once, and a counter grows with devices alone ([COLL-9]).
 */
import { collectionLimits as limits } from '../limits.ts';
import { byName, mergeShares, type Share, sumOf, wholeShare, withIncrement } from './share.ts';
import { deviceOf, type Stamp } from './stamp.ts';

export interface Counter {
  /** Shares that began at this time or earlier are in `folded`: there were too many, or the value is of 1.0.0, which folded old ones. */
  readonly foldedUntil: number;
  readonly folded: number;
  /** Oldest first. All tabs add them in this order, so fractions round in the same way. */
  readonly shares: readonly Share[];
}

export const noIncrements: Counter = { foldedUntil: 0, folded: 0, shares: [] };

/** In a value of 1.0.0, a share that this many have followed may be folded. */
const sharesOfEarlierBuild = 32;

export const totalOf = ({ folded, shares }: Counter = noIncrements): number => sumOf(shares, folded);

export function mergeCounters(counters: readonly Counter[]): Counter {
  const [{ foldedUntil, folded } = noIncrements] = counters.toSorted(
    (one, other) => other.foldedUntil - one.foldedUntil || other.folded - one.folded,
  );
  const all = counters.flatMap(({ shares }) => shares).filter(({ first }) => first.time > foldedUntil);
  return { foldedUntil, folded, shares: byName(all).map(mergeShares) };
}

/** `stamp` is later than all shares of the counter. */
export function incremented(counter: Counter, by: number, stamp: Stamp): Counter {
  const { shares } = counter;
  const device = deviceOf(stamp.editor);
  const at = shares.findLastIndex(({ first }) => device !== undefined && deviceOf(first.editor) === device);
  const own = shares[at];
  if (own === undefined || mayBeFoldedSoon(shares.slice(at + 1)))
    return fold({ ...counter, shares: [...shares, wholeShare({ first: stamp, time: stamp.time, sum: by })] });
  const stepsMax = Math.max(limits.stepsOfShare, Math.floor(limits.stepsOfCounter / shares.length));
  return { ...counter, shares: shares.with(at, withIncrement(own, by, stamp, stepsMax)) };
}

/** An increment is lost if another tab folds its share meanwhile. So a device leaves its share halfway there. `later`: the shares after it. */
function mayBeFoldedSoon(later: readonly Share[]): boolean {
  const ofEarlierBuild = later.filter(({ first }) => deviceOf(first.editor) === undefined);
  return later.length >= limits.sharesMax / 2 || ofEarlierBuild.length >= sharesOfEarlierBuild / 2;
}

function fold(counter: Counter): Counter {
  const { shares, folded } = counter;
  const foldedUntil = shares.at(-limits.sharesMax - 1)?.first.time;
  if (foldedUntil === undefined) return counter;
  const old = shares.filter(({ first }) => first.time <= foldedUntil);
  return { foldedUntil, folded: sumOf(old, folded), shares: shares.slice(old.length) };
}
