/**
 * The shares of an item's quantity, each under the tag of the edit that began it. The invariant: the
 * shares under one tag are a lattice, so that merging may come in any order, and any number of times.
 */
import { hasSeen, isPositive, isSortedPairs, isWhole, parseTag, type SeenTags } from './seen-tags.ts';

/**
 * The sum of one editor's additions, or the negative sum of its subtractions. Only that editor goes on with it, and `upTo` is its last
 * edit there. Removals had seen it up to `goneUpTo`, when its sum was `gone`. Subtractions had seen it up to `exposedUpTo`, when its
 * sum was `exposed`. Such a pair is 0 and 0 if none has. quantity.ts explains `life`.
 */
export type Count = readonly [
  upTo: number,
  sum: number,
  goneUpTo: number,
  gone: number,
  exposedUpTo: number,
  exposed: number,
  life: number,
];

/** A number that a user typed. */
export interface Typed {
  readonly typed: number;
  readonly life: number;
  /** Whether a subtraction has seen it. */
  readonly isExposed: boolean;
}

/**
 * Shares as 1.8.0 and earlier stored them. Their counts mix additions and subtractions, so they are read as wholly exposed, which keeps
 * their quantity. A plain number is an addition of 0.1.0, and never grows.
 */
type EarlierShare =
  number | readonly [upTo: number, sum: number, goneUpTo: number, gone: number] | { readonly typed: number };

export type Share = Count | Typed | EarlierShare;

type AnyCount = Extract<Share, readonly number[]>;
type AnyTyped = Extract<Share, { typed: number }>;

export const isCount = (share: Share): share is AnyCount => Array.isArray(share);
export const isTyped = (share: Share): share is AnyTyped => typeof share === 'object' && !isCount(share);

export const countOf = (share: AnyCount): Count => (share.length === 7 ? share : [...share, share[0], share[1], 0]);
export const typedOf = (share: AnyTyped): Typed => ({
  typed: share.typed,
  life: 0,
  isExposed: true,
  ...('life' in share && share),
});

/** The units of a share that no removal has taken. */
export interface Units {
  /** Those that no subtraction has seen. */
  readonly safe: number;
  /** Those that a subtraction has seen; negative for a count of subtractions. */
  readonly exposed: number;
  readonly life: number;
}

export function unitsOf(share: Share): Units {
  if (typeof share === 'number') return { safe: 0, exposed: share, life: 0 };
  if (isTyped(share)) {
    const { typed, life, isExposed } = typedOf(share);
    return isExposed ? { safe: 0, exposed: typed, life } : { safe: typed, exposed: 0, life };
  }
  const [, sum, goneUpTo, gone, exposedUpTo, exposed, life] = countOf(share);
  const reached = exposedUpTo > goneUpTo ? exposed : gone;
  return { safe: sum - reached, exposed: reached - gone, life };
}

/** Whether all of it was taken away, as far as is known here. */
export const isEnded = (share: Share): boolean => isCount(share) && share[2] === share[0];

/**
 * The rest of a share that is taken away. Its editor may have gone on with a count meanwhile,
 * unseen here. So the part that was taken away is remembered, and later additions will count.
 */
export function takenAway(share: Share): Share | undefined {
  if (!isCount(share)) return undefined;
  return withGone(share, [share[0], share[1]]);
}

/** The rest of a count whose exposed units are taken away. */
export function withoutExposed(share: AnyCount): Share {
  const [, , goneUpTo, gone, exposedUpTo, exposed] = countOf(share);
  return withGone(share, later([goneUpTo, gone], [exposedUpTo, exposed]));
}

const withGone = (share: AnyCount, gone: Reached): Share =>
  share.length === 7 ? [share[0], share[1], ...gone, share[4], share[5], share[6]] : [share[0], share[1], ...gone];

/** The share after a subtraction has seen it. */
export function exposedShare(share: Share): Share {
  if (unitsOf(share).safe === 0 || typeof share === 'number') return share;
  if (isTyped(share)) return { ...typedOf(share), isExposed: true };
  const [upTo, sum, goneUpTo, gone, , , life] = countOf(share);
  return [upTo, sum, goneUpTo, gone, upTo, sum, life];
}

/** Each later state of a share contains the earlier ones. Shares of different kinds have one tag only if two editors had one name. */
export function joinShares(a: Share, b: Share): Share {
  if (isCount(a) && isCount(b)) return joinCounts(a, b);
  if (isCount(a) || isCount(b)) return isCount(a) ? a : b;
  if (isTyped(a) && isTyped(b)) return joinTyped(a, b);
  if (isTyped(a) || isTyped(b)) return isTyped(a) ? a : b;
  return Math.max(a, b);
}

function joinCounts(a: AnyCount, b: AnyCount): AnyCount {
  const joined = [...later([a[0], a[1]], [b[0], b[1]]), ...later([a[2], a[3]], [b[2], b[3]])] as const;
  if (a.length === 4 || b.length === 4) return joined;
  return [...joined, ...later([a[4], a[5]], [b[4], b[5]]), Math.max(a[6], b[6])];
}

/** A typed number only ever shrinks: see `settled` in quantity.ts. */
function joinTyped(a: AnyTyped, b: AnyTyped): Share {
  const typed = Math.min(a.typed, b.typed);
  if (!('life' in a) || !('life' in b)) return { typed };
  const [one, other] = [typedOf(a), typedOf(b)];
  return { typed, life: Math.max(one.life, other.life), isExposed: one.isExposed || other.isExposed };
}

type Reached = readonly [upTo: number, sum: number];

/** Two sums up to the same edit are equal, unless a map was forged. */
const later = (a: Reached, b: Reached): Reached => (a[0] > b[0] || (a[0] === b[0] && a[1] >= b[1]) ? a : b);

/** Shares by tag, all of which this map has seen. */
export function isShares(value: unknown, seen: SeenTags): value is readonly (readonly [string, Share])[] {
  if (!isSortedPairs(value, isShare) || value.length === 0) return false;
  return value.every(([tag, share]) => {
    const began = parseTag(tag);
    if (began === undefined) return false;
    const { editor, counter } = began;
    if (!isCount(share)) return hasSeen(seen, editor, counter);
    const [upTo, , goneUpTo] = share;
    return upTo >= counter && (goneUpTo === 0 || goneUpTo >= counter) && hasSeen(seen, editor, counter, upTo);
  });
}

function isShare(value: unknown): value is Share {
  if (typeof value !== 'object' || value === null) return isPositive(value);
  if (!Array.isArray(value)) return isTypedShare(value);
  const numbers: readonly unknown[] = value;
  if (![4, 7].includes(numbers.length) || !numbers.every(isWhole)) return false;
  const [upTo = 0, , goneUpTo = 0, gone = 0, exposedUpTo = 0, exposed = 0, life = 0] = numbers;
  // If two edits had one tag, more may be gone than there is. No reader can mend that, so all take it as it is.
  const isReached = (edit: number, sum: number): boolean => edit >= 0 && edit <= upTo && (edit > 0 || sum === 0);
  return isReached(goneUpTo, gone) && isReached(exposedUpTo, exposed) && life >= 0;
}

function isTypedShare({ typed, ...marks }: Partial<Record<keyof Typed, unknown>>): boolean {
  const { length } = Object.keys(marks);
  const isMarked = length === 2 && isPositive(marks.life) && typeof marks.isExposed === 'boolean';
  return isPositive(typed) && (length === 0 || isMarked);
}
