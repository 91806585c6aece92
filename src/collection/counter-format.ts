/**
 * The counters in an item's metadata. Tabs of 1.0.0 read `counters`, and drop `steps`.
 *
 *   "counters": [[name, foldedUntil, folded, [[first stamp, time, sum], …]], …],
 *   "steps": [[index of the counter, of the share, settledUntil, settled, [[opening, pause, duration, sum], …]], …]
 *
 * `opening` is the editor's name without its device. `pause` is the time in ms since the step before began, or since `settledUntil`.
 */
import * as v from '../schema/valibot.ts';
import { type Counter, mergeCounters } from './counter.ts';
import { type Share, type Step, shareOf, wholeShare } from './share.ts';
import { deviceOf, editorName, openingOf, stampIn, stampPattern, stampText } from './stamp.ts';

export const stampSchema = v.pipe(v.string(), v.regex(stampPattern));
export const timeSchema = v.pipe(
  v.number(),
  v.check((time) => Number.isInteger(time) && time >= 0 && time < 36 ** 10),
);
/** The bound keeps every sum finite. */
export const sumSchema = v.pipe(
  v.number(),
  v.check((sum) => Math.abs(sum) < 1e100),
);
const shareSchema = v.strictTuple([stampSchema, timeSchema, sumSchema]);
const stepSchema = v.strictTuple([v.string(), timeSchema, timeSchema, sumSchema]);
const stepsSchema = v.strictTuple([v.number(), v.number(), timeSchema, sumSchema, v.array(stepSchema)]);
export const countersSchema = v.object({
  counters: v.optional(v.array(v.strictTuple([v.string(), timeSchema, sumSchema, v.array(shareSchema)]))),
  steps: v.optional(v.array(stepsSchema)),
});
type StoredCounters = v.InferOutput<typeof countersSchema>;
type StoredSteps = v.InferOutput<typeof stepsSchema>;

export function storedCounters(counters: ReadonlyMap<string, Counter>): StoredCounters {
  if (counters.size === 0) return {};
  const steps = [...counters.values()].flatMap(({ shares }, ofCounter) =>
    shares.flatMap((share, at) => (isWhole(share) ? [] : [storedSteps(ofCounter, at, share)])),
  );
  return {
    counters: Array.from(counters, ([name, { foldedUntil, folded, shares }]) => [
      name,
      foldedUntil,
      folded,
      shares.map(({ first, time, sum }) => [stampText(first), time, sum]),
    ]),
    ...(steps.length > 0 && { steps }),
  };
}

const isWhole = ({ first, time, steps }: Share): boolean => steps.length === 0 || time === first.time;

function storedSteps(ofCounter: number, ofShare: number, { settledUntil, settled, steps }: Share): StoredSteps {
  const stored = steps.map(({ first, time, sum }, at): v.InferOutput<typeof stepSchema> => {
    const pause = first.time - (steps[at - 1]?.first.time ?? settledUntil);
    return [openingOf(first.editor), pause, time - first.time, sum];
  });
  return [ofCounter, ofShare, settledUntil, settled, stored];
}

export function countersIn({ counters = [], steps = [] }: StoredCounters): [name: string, counter: Counter][] {
  const stepsByPlace = new Map(steps.map((stored) => [`${stored[0]} ${stored[1]}`, stored]));
  return counters.map(([name, foldedUntil, folded, stored], ofCounter) => {
    const shares = stored.map(([first, time, sum], at) =>
      shareIn({ first: stampIn(first), time, sum }, stepsByPlace.get(`${ofCounter} ${at}`)),
    );
    return [name, mergeCounters([{ foldedUntil, folded, shares }])];
  });
}

/** Steps that do not add up to their share are ignored. */
function shareIn(whole: Step, stored: StoredSteps | undefined): Share {
  const device = deviceOf(whole.first.editor);
  if (stored === undefined || device === undefined) return wholeShare(whole);
  const [, , settledUntil, settled, ofOpenings] = stored;
  const steps: Step[] = [];
  for (const [opening, pause, duration, sum] of ofOpenings) {
    const time = (steps.at(-1)?.first.time ?? settledUntil) + pause;
    steps.push({ first: { editor: editorName(device, opening), time }, time: time + duration, sum });
  }
  const share = shareOf({ first: whole.first, settledUntil, settled, steps });
  return share.time === whole.time && share.sum === whole.sum ? share : wholeShare(whole);
}
