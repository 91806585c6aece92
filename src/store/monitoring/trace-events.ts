/**
 * A trace as an iterator: at most 1,000 events wait for a slow
 * reader, then the oldest are dropped. Each reader has its own copies.
 */
import type { TraceEvent } from '../../api/trace.ts';
import type { Traces } from '../../runtime/traces.ts';
import { Latest, type Signals } from '../latest.ts';

const waitingMax = 1000;

/** The iterator ends with the first of the signals. */
export function eventsOf(
  traces: Pick<Traces, 'read'>,
  signals: Signals,
  nameOf: (stored: string) => string,
): AsyncIterator<TraceEvent> {
  const events = new Latest<TraceEvent>(() => stop(), waitingMax);
  const stop = traces.read((event) => events.push(copyOf(event, nameOf)));
  events.endWith(signals);
  return events;
}

/** A busy node has a thousand events a second, and `structuredClone` is slow for small objects. */
const copyOf = (event: TraceEvent, nameOf: (stored: string) => string): TraceEvent => ({
  ...event,
  key: event.key && nameOf(event.key),
  dots: [...event.dots],
  ...(event.news && { news: [...event.news] }),
  hintFor: [...event.hintFor],
  receipt: event.receipt && structuredClone(event.receipt),
  tree: event.tree && { ...event.tree, numbers: [...event.tree.numbers] },
});
