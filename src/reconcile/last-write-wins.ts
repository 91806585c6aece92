/**
 * Last write wins (P§6): of all versions, the one with the latest time stays. Of two concurrent writes one is lost, and a write with a
 * fast clock beats a later one.
 *
 * @module
 */

/** A value with the time at which it was written. */
export interface Timed<T> {
  /** The wall time of the write, in milliseconds. */
  readonly at: number;
  readonly value: T;
}

/** In nanoseconds, this is the year 2262. A later time is invalid, and loses against all others. */
const latest = 2 ** 63;
const isTimed = (sibling: unknown): boolean => typeof Object(sibling).at === 'number';
const timeOf = (sibling: Timed<unknown>): number =>
  isTimed(sibling) && sibling.at <= latest ? sibling.at : Number.NEGATIVE_INFINITY;

/**
 * The latest of the versions; undefined if there are none. Of equal times, the larger JSON text wins on every node. Throws a TypeError
 * for a version that has no time, since `written` has not made it.
 */
export function lastWriteWins<T>(siblings: readonly Timed<T>[]): Timed<T> | undefined {
  if (!siblings.every(isTimed))
    throw new TypeError(
      'lastWriteWins: a version has no time, so none is the latest: write each value as lastWriteWins.written(versions, value, Date.now())',
    );
  return siblings.reduce<Timed<T> | undefined>((a, b) => (a === undefined || isLater(b, a) ? b : a), undefined);
}

/** A new value for `put`. Its time is `now`, or just after the latest of `siblings` if that is later. It also replaces versions without a time. */
export function written<T>(siblings: readonly Timed<T>[], value: T, now: number): Timed<T> {
  if (!Number.isFinite(now)) throw new TypeError('written: the third argument is the time: pass Date.now()');
  return { at: siblings.reduce((at, sibling) => Math.max(at, after(timeOf(sibling))), now), value };
}

/** After a very large number, the next one is more than 1 away: that is so for times in nanoseconds. */
const after = (at: number): number => at + Math.max(1, at * Number.EPSILON);

function isLater<T>(a: Timed<T>, b: Timed<T>): boolean {
  return timeOf(a) === timeOf(b) ? textOf(a) > textOf(b) : timeOf(a) > timeOf(b);
}

/** A Map or Set, of whatever window. */
const isCollection = (part: unknown): part is Iterable<unknown> =>
  ['[object Map]', '[object Set]'].includes(Object.prototype.toString.call(part));

/** The value as JSON. A part that JSON cannot represent becomes something similar: it must only be the same everywhere. */
const textOf = ({ value }: Timed<unknown>): string =>
  JSON.stringify(value, (_, part: unknown) => {
    if (typeof part === 'bigint') return `${part}n`;
    return isCollection(part) ? [...part] : part;
  }) ?? '';
