import { expect, test } from 'vitest';
import { traceOfPut } from '../fixtures/fixture-trace.ts';
import { requestsIn, summaryOf } from './request-timings.ts';

const put = (request: number, begun: number, slowness = 1) =>
  traceOfPut('a', 'k', request, { acks: ['a', 'b', 'c'], hinted: [] }, { begun, slowness });

test('a request takes from its question to its outcome; one without an outcome, or without a beginning, is none', () => {
  const whole = put(1, 1000);
  const late = put(2, 2000, 10);
  const early = put(3, 3000);
  const events = [...whole, ...late, ...early.filter(({ kind }) => kind !== 'answered')];
  const [first, second, ...more] = requestsIn(events);
  expect(first).toMatchObject({ name: 'put', at: 1002.2 });
  expect(first?.ms).toBeCloseTo(2.2);
  expect(second?.ms).toBeCloseTo(22);
  expect(more).toEqual([]);
  expect(requestsIn(whole.slice(1))).toEqual([]);
});

test('requests long before the latest one are left out', () => {
  const minutes = [0, 1, 4, 7].map((minute, at) => put(at, minute * 60_000));
  expect(requestsIn(minutes.flat()).map(({ at }) => Math.floor(at / 60_000))).toEqual([4, 7]);
});

test('percentiles are times that were measured, of gets and puts apart', () => {
  const requests = Array.from({ length: 100 }, (_, at) => ({ name: 'put' as const, at, ms: 100 - at }));
  expect(summaryOf([...requests, { name: 'get', at: 101, ms: 7 }], 'put')).toEqual({ count: 100, p50: 50, p99: 99 });
  expect(summaryOf([{ name: 'get', at: 101, ms: 7 }], 'get')).toEqual({ count: 1, p50: 7, p99: 7 });
  expect(summaryOf(requests, 'get')).toBeUndefined();
});
