/**
 * The increments that one device has made of one counter ([COLL-7]). Each opening adds a *step*, and *settles* the oldest steps into one sum.
 *
 * The invariant: only the device settles its steps, and its disk has them all, so no absence loses one. The last steps stay apart
 * because a copy of that disk continues the same share: a merge then has the steps of both. A restored backup lacks the steps of one long
 * pause. So the sum leaves out its longest pauses, the *gaps*, and a step that began in one still counts.
 */
import { compareTexts } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { compareStamps, type Stamp, stampText } from './stamp.ts';

/** Some increments: the stamp of the first, which names them, the time of the last, and their sum. */
export interface Step {
  readonly first: Stamp;
  readonly time: number;
  readonly sum: number;
}

/** No settled step began between these two times. */
export type Gap = readonly [after: number, before: number];

/** The increments of one device. In a value of 1.0.0, a share is one step. */
export interface Share extends Step {
  /** Steps that began at this time or earlier are in `settled`, unless they began in a gap. */
  readonly settledUntil: number;
  readonly settled: number;
  /** Oldest first. */
  readonly gaps: readonly Gap[];
  /** Oldest first. All tabs add them in this order, so fractions round in the same way. */
  readonly steps: readonly Step[];
}

export const sumOf = (steps: readonly Step[], initial: number): number =>
  steps.reduce((total, { sum }) => total + sum, initial);

export function shareOf({ first, settledUntil, settled, gaps, steps }: Omit<Share, 'time' | 'sum'>): Share {
  const time = steps.reduce((latest, step) => Math.max(latest, step.time), settledUntil);
  return { first, time, sum: sumOf(steps, settled), settledUntil, settled, gaps, steps };
}

/** A share of which only the whole is known. If it is from a single put, that is its one step. */
export function wholeShare(whole: Step): Share {
  if (whole.time === whole.first.time) return { ...whole, settledUntil: 0, settled: 0, gaps: [], steps: [whole] };
  return { ...whole, settledUntil: whole.time, settled: whole.sum, gaps: [], steps: [] };
}

/** Groups those of one name. The oldest group comes first. */
export function byName<T extends Step>(all: readonly T[]): NonEmpty<T>[] {
  const groups = new Map<string, NonEmpty<T>>();
  for (const each of all) {
    const name = stampText(each.first);
    groups.set(name, [each, ...(groups.get(name) ?? [])]);
  }
  return [...groups.values()].sort(([one], [other]) => compareStamps(one.first, other.first));
}

type NonEmpty<T> = readonly [T, ...T[]];

const laterStep = (one: Step, other: Step): Step => ((one.time - other.time || one.sum - other.sum) >= 0 ? one : other);

/** A share without steps may end in the middle of a step of `other`, so its sum must not settle that step. */
const givesWay = (share: Share, other: Share): boolean =>
  share.steps.length === 0 && other.steps.length > 0 && other.time >= share.time;

const isSettled = ({ settledUntil, gaps }: Share, { first: { time } }: Step): boolean =>
  time <= settledUntil && !gaps.some(([after, before]) => after < time && time < before);

/** Of two shares that have settled the same, one may be from a value of 1.1.0, which has no gaps. */
function furtherShare(one: Share, other: Share): Share {
  const order =
    one.settledUntil - other.settledUntil ||
    one.settled - other.settled ||
    compareTexts(`${one.gaps}`, `${other.gaps}`);
  return order >= 0 ? one : other;
}

/** Merges all at once: a step that one share has settled may lie in a gap of a further one. */
export function mergeShares(all: NonEmpty<Share>): Share {
  const shares = all.filter((share) => !all.some((other) => givesWay(share, other)));
  const furthest = shares.reduce(furtherShare);
  const steps = shares.flatMap((share) => share.steps).filter((step) => !isSettled(furthest, step));
  return shareOf({ ...furthest, steps: byName(steps).map((group) => group.reduce(laterStep)) });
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
  // Each settling moves `settledUntil`, so that a merge knows the later one.
  const last = steps.filter(({ first }) => first.time > share.settledUntil).at(-stepsMax - 1);
  return shareOf(last ? settledUpTo({ ...share, steps }, last.first.time) : { ...share, steps });
}

function settledUpTo(share: Share, settledUntil: number): Share {
  const old = share.steps.filter(({ first }) => first.time <= settledUntil);
  const newGap: Gap = [Math.max(share.settledUntil, share.first.time), settledUntil];
  const gaps = [...share.gaps, newGap].flatMap((gap) => splitAt(gap, old));
  return {
    ...share,
    settledUntil,
    settled: sumOf(old, share.settled),
    gaps: longestOf(gaps),
    steps: share.steps.slice(old.length),
  };
}

/** The parts of a gap in which none of the steps began. */
function splitAt([after, before]: Gap, steps: readonly Step[]): Gap[] {
  const within = steps.map(({ first }) => first.time).filter((time) => after < time && time < before);
  return [after, ...within].map((time, at): Gap => [time, within[at] ?? before]).filter((gap) => lengthOf(gap) > 1);
}

const lengthOf = ([after, before]: Gap): number => before - after;

function longestOf(gaps: readonly Gap[]): Gap[] {
  const longest = gaps.toSorted((one, other) => lengthOf(one) - lengthOf(other)).slice(-limits.gapsOfShare);
  return gaps.filter((gap) => longest.includes(gap));
}
