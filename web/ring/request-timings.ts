/** The gets and puts in a list of events, and how long they took. */
import type { TraceEvent } from '../../src/index.ts';

export interface TimedRequest {
  readonly name: 'get' | 'put';
  /** When it ended, on the clock of `performance.now()`. */
  readonly at: number;
  readonly ms: number;
}

export interface LatencySummary {
  readonly count: number;
  readonly p50: number;
  readonly p99: number;
}

const windowMs = 300_000;

/** The requests of the last minutes before the latest one, in the order in which they ended. */
export function requestsIn(events: readonly TraceEvent[]): readonly TimedRequest[] {
  const begun = new Map<number, number>();
  const requests: TimedRequest[] = [];
  for (const { kind, name, request, at } of events) {
    if (request === undefined || (name !== 'get' && name !== 'put')) continue;
    if (kind === 'asked') begun.set(request, at);
    const from = begun.get(request);
    if (kind === 'answered' && from !== undefined) requests.push({ name, at, ms: at - from });
  }
  const latest = requests.at(-1)?.at ?? 0;
  return requests.filter(({ at }) => at > latest - windowMs);
}

/** Undefined if there are none. */
export function summaryOf(requests: readonly TimedRequest[], name: TimedRequest['name']): LatencySummary | undefined {
  const sorted = requests
    .filter((request) => request.name === name)
    .map(({ ms }) => ms)
    .toSorted((a, b) => a - b);
  /** By the nearest rank, so the result is a measured time. */
  const quantile = (part: number): number => sorted[Math.ceil(sorted.length * part) - 1] ?? 0;
  return sorted.length > 0 ? { count: sorted.length, p50: quantile(0.5), p99: quantile(0.99) } : undefined;
}
