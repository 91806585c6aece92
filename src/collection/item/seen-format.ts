/**
 * The puts and increments that an item has seen, in its metadata. Values of 1.0.0 lack `steps`, and those of 1.1.0 lack `gaps`.
 *
 *   "seen": [stamp, …], "horizons": [stamp with a device as its editor, …], "removedAt": time,
 *   "counters": [[name, foldedUntil, folded, [[first stamp, time, sum], …]], …],
 *   "steps": [[index of the counter, of the share, settledUntil, settled, [[opening, pause, duration, sum], …]], …],
 *   "gaps": [[index of the counter, of the share, settled, [[pause, duration], …], [the steps in the gaps, as above]], …]
 *
 * `opening` is the editor's name without its device. `pause` is the time in ms since the previous step or gap began. The first pause
 * counts from `settledUntil` in `steps`, and from 0 in `gaps`. In `steps`, `settled` includes the steps in gaps, so that it adds up without them.
 */
import * as v from '../../wire/validation/valibot.ts';
import { type Counter, mergeCounters } from './counter.ts';
import { noteSeen, type Seen, seenStampsOf } from './seen.ts';
import { type Gap, type Share, type Step, shareOf, sumOf, wholeShare } from './share.ts';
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
export const countedBySchema = v.array(v.strictTuple([v.string(), sumSchema]));
const shareSchema = v.strictTuple([stampSchema, timeSchema, sumSchema]);
const stepSchema = v.strictTuple([v.string(), timeSchema, timeSchema, sumSchema]);
const stepsSchema = v.strictTuple([v.number(), v.number(), timeSchema, sumSchema, v.array(stepSchema)]);
const gapSchema = v.strictTuple([timeSchema, timeSchema]);
const gapsSchema = v.strictTuple([v.number(), v.number(), sumSchema, v.array(gapSchema), v.array(stepSchema)]);
const countersSchema = v.object({
  counters: v.optional(v.array(v.strictTuple([v.string(), timeSchema, sumSchema, v.array(shareSchema)]))),
  steps: v.optional(v.array(stepsSchema)),
  gaps: v.optional(v.array(gapsSchema)),
});
/** The parts that all formats share (seen.ts). */
export const seenSchema = v.object({
  seen: v.array(stampSchema),
  horizons: v.optional(v.array(stampSchema)),
  removedAt: v.optional(timeSchema),
  ...countersSchema.entries,
});
type StoredSeen = v.InferOutput<typeof seenSchema>;
type StoredCounters = v.InferOutput<typeof countersSchema>;
type StoredStep = v.InferOutput<typeof stepSchema>;
type StoredSteps = v.InferOutput<typeof stepsSchema>;
type StoredGaps = v.InferOutput<typeof gapsSchema>;

export function storedSeen(item: Seen): StoredSeen {
  const stored: StoredSeen = { seen: seenStampsOf(item).map(stampText), ...storedCounters(item.counters) };
  if (item.horizons.size > 0)
    stored.horizons = Array.from(item.horizons, ([editor, time]) => stampText({ editor, time }));
  if (item.removedAt > 0) stored.removedAt = item.removedAt;
  return stored;
}

export function readSeen(item: Seen, stored: StoredSeen): void {
  for (const text of stored.seen) noteSeen(item, stampIn(text));
  for (const { editor: device, time } of (stored.horizons ?? []).map(stampIn)) item.horizons.set(device, time);
  item.removedAt = stored.removedAt ?? 0;
  for (const [name, counter] of countersIn(stored)) item.counters.set(name, counter);
}

function storedCounters(counters: ReadonlyMap<string, Counter>): StoredCounters {
  if (counters.size === 0) return {};
  const steps: StoredSteps[] = [];
  const gaps: StoredGaps[] = [];
  for (const [ofCounter, { shares }] of [...counters.values()].entries()) {
    for (const [ofShare, share] of shares.entries()) {
      if (isWhole(share)) continue;
      const { settledUntil, settled } = share;
      const inGaps = share.steps.filter(({ first }) => first.time <= settledUntil);
      steps.push([
        ofCounter,
        ofShare,
        settledUntil,
        sumOf(inGaps, settled),
        storedSteps(share.steps.slice(inGaps.length), settledUntil),
      ]);
      if (share.gaps.length + inGaps.length > 0)
        gaps.push([ofCounter, ofShare, settled, storedGaps(share.gaps), storedSteps(inGaps, 0)]);
    }
  }
  return {
    counters: Array.from(counters, ([name, { foldedUntil, folded, shares }]) => [
      name,
      foldedUntil,
      folded,
      shares.map(({ first, time, sum }) => [stampText(first), time, sum]),
    ]),
    ...(steps.length > 0 && { steps }),
    ...(gaps.length > 0 && { gaps }),
  };
}

const isWhole = ({ first, time, steps }: Share): boolean => steps.length === 0 || time === first.time;

const storedSteps = (steps: readonly Step[], since: number): StoredStep[] =>
  steps.map(({ first, time, sum }, at) => {
    const pause = first.time - (steps[at - 1]?.first.time ?? since);
    return [openingOf(first.editor), pause, time - first.time, sum];
  });

const storedGaps = (gaps: readonly Gap[]): StoredGaps[3] =>
  gaps.map(([after, before], at) => [after - (gaps[at - 1]?.[0] ?? 0), before - after]);

function countersIn({ counters = [], steps = [], gaps = [] }: StoredCounters): [name: string, counter: Counter][] {
  const [stepsByPlace, gapsByPlace] = [byPlace(steps), byPlace(gaps)];
  return counters.map(([name, foldedUntil, folded, stored], ofCounter) => {
    const shares = stored.map(([first, time, sum], at) => {
      const place = `${ofCounter} ${at}`;
      return shareIn({ first: stampIn(first), time, sum }, stepsByPlace.get(place), gapsByPlace.get(place));
    });
    return [name, mergeCounters([{ foldedUntil, folded, shares }])];
  });
}

const byPlace = <T extends StoredSteps | StoredGaps>(all: readonly T[]): Map<string, T> =>
  new Map(all.map((stored) => [`${stored[0]} ${stored[1]}`, stored]));

/** Steps that do not add up to their share are ignored. */
function shareIn(whole: Step, stored: StoredSteps | undefined, ofGaps: StoredGaps | undefined): Share {
  const { first } = whole;
  const device = deviceOf(first.editor);
  if (stored === undefined || device === undefined) return wholeShare(whole);
  const [, , settledUntil, withGaps, recent] = stored;
  const [, , settled = withGaps, gaps = [], inGaps = []] = ofGaps ?? [];
  const steps = [...stepsIn(inGaps, device, 0), ...stepsIn(recent, device, settledUntil)];
  const share = shareOf({ first, settledUntil, settled, gaps: gapsIn(gaps), steps });
  return share.time === whole.time && share.sum === whole.sum ? share : wholeShare(whole);
}

function stepsIn(stored: readonly StoredStep[], device: string, since: number): Step[] {
  let time = since;
  return stored.map(([opening, pause, duration, sum]) => {
    time += pause;
    return { first: { editor: editorName(device, opening), time }, time: time + duration, sum };
  });
}

function gapsIn(stored: StoredGaps[3]): Gap[] {
  let after = 0;
  return stored.map(([pause, duration]) => {
    after += pause;
    return [after, after + duration];
  });
}
