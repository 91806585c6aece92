/**
 * The increments that one device has made of one counter ([COLL-7]). Each opening adds a *step*, and *settles* the oldest steps into one sum.
 *
 * The invariant: only the device settles its steps, and its disk has them all, so no absence loses one. The last steps stay apart
 * because a copy of that disk continues the same share: a merge then has the steps of both.
 */
import { compareStamps, type Stamp, stampText } from './stamp.ts';

/** Some increments: the stamp of the first, which names them, the time of the last, and their sum. */
export interface Step {
  readonly first: Stamp;
  readonly time: number;
  readonly sum: number;
}

/** Tabs of 1.0.0 read a share as one step, and drop the rest. */
export interface Share extends Step {
  /** Steps that began at this time or earlier are in `settled`. */
  readonly settledUntil: number;
  readonly settled: number;
  /** Oldest first. All tabs add them in this order, so fractions round in the same way. */
  readonly steps: readonly Step[];
}

export const sumOf = (steps: readonly Step[], initial: number): number =>
  steps.reduce((total, { sum }) => total + sum, initial);

export function shareOf({ first, settledUntil, settled, steps }: Omit<Share, 'time' | 'sum'>): Share {
  const time = steps.reduce((latest, step) => Math.max(latest, step.time), settledUntil);
  return { first, time, sum: sumOf(steps, settled), settledUntil, settled, steps };
}

/** A share of which only the whole is known. If it is from a single put, that is its one step. */
export function wholeShare(whole: Step): Share {
  if (whole.time === whole.first.time) return { ...whole, settledUntil: 0, settled: 0, steps: [whole] };
  return { ...whole, settledUntil: whole.time, settled: whole.sum, steps: [] };
}

/** Merges those of one name. The result has the ones that began after `after`, oldest first. */
export function mergeByName<T extends Step>(all: readonly T[], after: number, merge: (one: T, other: T) => T): T[] {
  const merged = new Map<string, T>();
  for (const each of all) {
    if (each.first.time <= after) continue;
    const name = stampText(each.first);
    const known = merged.get(name);
    merged.set(name, known ? merge(known, each) : each);
  }
  return [...merged.values()].sort((one, other) => compareStamps(one.first, other.first));
}

const laterStep = (one: Step, other: Step): Step => ((one.time - other.time || one.sum - other.sum) >= 0 ? one : other);

/** A share without steps may end in the middle of a step of `other`, so its sum must not settle that step. */
const givesWay = (share: Share, other: Share): boolean =>
  share.steps.length === 0 && other.steps.length > 0 && other.time >= share.time;

export function mergeShares(one: Share, other: Share): Share {
  if (givesWay(one, other)) return other;
  if (givesWay(other, one)) return one;
  const further = (one.settledUntil - other.settledUntil || one.settled - other.settled) >= 0 ? one : other;
  return shareOf({ ...further, steps: mergeByName([...one.steps, ...other.steps], further.settledUntil, laterStep) });
}

/** `stamp` is later than all steps of the share. A new step settles all but the last `stepsMax`. */
export function withIncrement(share: Share, by: number, stamp: Stamp, stepsMax: number): Share {
  const { time, editor } = stamp;
  const own = share.steps.findLast(({ first }) => first.editor === editor);
  if (own) {
    const steps = share.steps.map((step) => (step === own ? { ...own, time, sum: own.sum + by } : step));
    return shareOf({ ...share, steps });
  }
  const steps = [...share.steps, { first: stamp, time, sum: by }];
  const settledUntil = steps.at(-stepsMax - 1)?.first.time ?? share.settledUntil;
  const old = steps.filter(({ first }) => first.time <= settledUntil);
  return shareOf({ ...share, settledUntil, settled: sumOf(old, share.settled), steps: steps.slice(old.length) });
}
