/** A network partition and the merge after it, as one tab saw them. The schema checks recordings that come in links, and bounds each of their parts. */
import * as v from '../../src/wire/validation/valibot.ts';
import { slotCount } from '../words/animals.ts';

export const most = {
  tabs: 24,
  steps: 40,
  lines: 24,
  messages: 24,
  /** In UTF-16 units. */
  letters: 200,
};

const text = v.pipe(v.string(), v.maxLength(most.letters));
const whole = (max = Number.MAX_SAFE_INTEGER) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max));
const list = <T extends v.GenericSchema>(item: T, max: number) => v.pipe(v.array(item), v.maxLength(max));
/** A tab's place in `tabs`. */
const place = whole(most.tabs - 1);
const lines = list(v.object({ item: text, quantity: whole() }), most.lines);

/** The fields of a step that name no tab. */
export const stepFields = {
  /** A recording begins with `together` and `cut`, or with `joined` if its tab has not seen the cut begin. */
  kind: v.picklist(['together', 'cut', 'joined', 'changed', 'healed', 'merged']),
  /** Since the first step. */
  ms: whole(),
  /** The step happened while the page was reloading, so `ms` is the latest time at which it can have happened. */
  isUnseen: v.optional(v.boolean()),
  /** The cart in the recording tab. */
  lines,
  /** The cart of the other side as it arrived, unless another tab had merged it before. */
  theirs: v.optional(lines),
  /** At the merge: the cart of the recording tab's side, if changes of that side have arrived only after the heal. */
  ours: v.optional(lines),
};

const step = v.object({
  ...stepFields,
  /** Senders and receivers of the cart since the step before, from the trace. */
  messages: list(v.strictTuple([place, place]), most.messages),
});

/** The fields of a tab apart from its name. */
export const tabFields = {
  /** Behind the cut. */
  isFar: v.boolean(),
  role: v.optional(v.picklist(['member', 'visitor', 'kept', 'simulated'])),
  /** The first step at which it is in the room; by default 0. */
  since: v.optional(whole(most.steps)),
};

const tab = v.object({ ...tabFields, name: text, initials: v.optional(text), slot: whole(slotCount - 1) });

/** The tabs of a side that a recording only counts. If that is not `isExact`, there are at least so many. */
export const unlistedSchema = v.object({ count: whole(), isExact: v.boolean() });

/** Links of format 1 have none of the optional fields of tabs, and neither `unlisted`, `isUnseen` nor `joined`. */
export const recordingSchema = v.object({
  /** The recording tab first. */
  tabs: v.pipe(list(tab, most.tabs), v.minLength(2)),
  /** Of the recording tab's side, and of the other side. */
  unlisted: v.optional(v.strictTuple([unlistedSchema, unlistedSchema])),
  /** The owner of each partition, as in `tabs`. */
  owners: list(whole(most.tabs), 1024),
  steps: v.pipe(list(step, most.steps), v.minLength(1)),
});

export type SplitRecording = v.InferOutput<typeof recordingSchema>;
export type RecordedStep = v.InferOutput<typeof step>;
export type Lines = RecordedStep['lines'];
