/**
 * The steps by which two ends of a connection describe themselves to each other: those
 * that simple-peer needs, and nothing else that it would take from a stranger ([NET-3]).
 */

import { parseJson } from '../../wire/validation/parse.ts';
import * as v from '../../wire/validation/valibot.ts';

const step = v.variant('type', [
  v.object({
    type: v.picklist(['offer', 'answer']),
    sdp: v.pipe(v.string(), v.maxLength(32_768)),
    /** Set by a node outside of a browser whose links share one UDP port. */
    hasOnePort: v.optional(v.boolean()),
  }),
  v.object({
    type: v.literal('candidate'),
    candidate: v.object({
      candidate: v.pipe(v.string(), v.maxLength(1024)),
      sdpMLineIndex: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(15)),
      sdpMid: v.pipe(v.string(), v.maxLength(64)),
    }),
  }),
]);

/** Steps of one signal: a machine with many addresses has as many candidates, in several signals. */
export const stepsMax = 64;

const steps = v.pipe(v.array(step), v.minLength(1), v.maxLength(stepsMax));

export type SignalStep = v.InferOutput<typeof step>;

/** The steps in a signal's data; undefined if it is anything but a list of valid ones. */
export const parseSteps = (data: string): readonly SignalStep[] | undefined => parseJson(steps, data);
