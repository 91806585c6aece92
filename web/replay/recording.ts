/** A network partition and the merge after it, as one tab saw them. The schema checks recordings that come in links, and bounds each of their parts. */
import * as v from '../../src/schema/valibot.ts';
import { slotCount } from '../animals.ts';

export const most = {
  tabs: 24,
  steps: 40,
  lines: 24,
  messages: 24,
  letters: 40,
};

const text = v.pipe(v.string(), v.maxLength(most.letters));
const whole = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max));
const list = <T extends v.GenericSchema>(item: T, max: number) => v.pipe(v.array(item), v.maxLength(max));
/** A tab's place in `tabs`. */
const tab = whole(most.tabs - 1);
const lines = list(v.object({ item: text, quantity: whole(Number.MAX_SAFE_INTEGER) }), most.lines);

const step = v.object({
  kind: v.picklist(['together', 'cut', 'changed', 'healed', 'merged']),
  /** Since the cut. */
  ms: whole(Number.MAX_SAFE_INTEGER),
  /** The cart in the recording tab. */
  lines,
  /** The cart of the other side as it arrived, unless another tab had merged it before. */
  theirs: v.optional(lines),
  /** Senders and receivers of the cart since the step before, from the trace. */
  messages: list(v.strictTuple([tab, tab]), most.messages),
});

export const recordingSchema = v.object({
  /** The recording tab first. `isFar`: behind the cut. */
  tabs: v.pipe(
    list(v.object({ name: text, code: text, slot: whole(slotCount - 1), isFar: v.boolean() }), most.tabs),
    v.minLength(2),
  ),
  /** The owner of each partition, as in `tabs`. */
  owners: list(whole(most.tabs), 1024),
  steps: v.pipe(list(step, most.steps), v.minLength(1)),
});

export type SplitRecording = v.InferOutput<typeof recordingSchema>;
export type RecordedStep = v.InferOutput<typeof step>;
