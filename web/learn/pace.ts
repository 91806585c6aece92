/**
 * Maps real time to the time of a lesson: it passes only while messages are under way, and slowly enough to be seen. Invariant:
 * each span passes once from its begin to its end, with its events in order.
 */
import type { LessonStep } from '../../sim/lessons/recording.ts';

/** Real ms for one simulated ms, and for a whole span at most. */
const pace = 170;
const longest = 3500;

interface Span {
  readonly from: number;
  readonly to: number;
}

/** The spans of a step in which messages were under way, without overlaps. */
export function busySpans({ messages, from, at: to }: Pick<LessonStep, 'messages' | 'from' | 'at'>): readonly Span[] {
  const spans: Span[] = [];
  for (const { at, arrivedAt } of messages.toSorted((a, b) => a.at - b.at)) {
    const start = Math.max(from, at);
    const end = Math.min(to, arrivedAt ?? at + lostAfter);
    if (start >= end) continue;
    const last = spans.at(-1);
    if (last && start <= last.to) spans[spans.length - 1] = { from: last.from, to: Math.max(last.to, end) };
    else spans.push({ from: start, to: end });
  }
  return spans;
}

/** Simulated ms for which a lost message is shown. */
export const lostAfter = 8;

export const busyMs = (spans: readonly Span[]): number => spans.reduce((sum, { from, to }) => sum + to - from, 0);

/** The real ms that the spans take. */
export const watchMs = (spans: readonly Span[]): number => Math.min(longest, busyMs(spans) * pace);

/** The simulated time after this part of the spans, from 0 to 1. */
export function timeAt(spans: readonly Span[], part: number): number {
  let left = busyMs(spans) * part;
  for (const { from, to } of spans) {
    if (left <= to - from) return from + left;
    left -= to - from;
  }
  return spans.at(-1)?.to ?? 0;
}
