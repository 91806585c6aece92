import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { TraceEvent } from '../../src/index.ts';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { traceOfPut } from '../fixtures/fixture-trace.ts';
import { EventLog } from './event-log.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

test('a store is traced for a while after each call of follow, and not otherwise', async () => {
  const store = new FixtureStore({ members: [{ status: 'up' }, { status: 'up' }] });
  const trace = vi.spyOn(store, 'trace');
  const eventLog = new EventLog(store, () => undefined);
  const put = async (): Promise<number> => {
    await store.put('k', 1);
    await vi.advanceTimersByTimeAsync(0);
    return eventLog.events.filter(({ kind }) => kind === 'asked').length;
  };
  expect(await put()).toBe(0);
  expect(trace).not.toHaveBeenCalled();
  eventLog.follow();
  await vi.advanceTimersByTimeAsync(6000);
  expect(await put()).toBe(1);
  eventLog.follow();
  await vi.advanceTimersByTimeAsync(6000);
  expect(await put()).toBe(2);
  await vi.advanceTimersByTimeAsync(6000);
  expect(await put()).toBe(2);
  expect(trace).toHaveBeenCalledTimes(1);
});

test('background traffic and commands of pages are not kept', async () => {
  const [asked] = traceOfPut('a', 'k', 1, { acks: [], hinted: [] });
  if (!asked) throw new Error('a put begins');
  const trace = async function* () {
    for (const name of ['inspect', 'put', 'inspected', 'watch']) yield { ...asked, name };
    yield { ...asked, key: '~control/partition' };
  };
  const eventLog = new EventLog({ trace }, () => undefined);
  eventLog.follow();
  await vi.advanceTimersByTimeAsync(0);
  expect(eventLog.events.map(({ name }) => name)).toEqual(['put']);
});

test('puts say which node an actor belongs to, and repairs do not', async () => {
  const put = { kind: 'received', name: 'store', key: 'k', reason: 'put', hintFor: [] };
  const events = [
    { ...put, from: 'a', dots: ['aaaaaaaaaa:7'] },
    { ...put, from: 'b', dots: ['bbbbbbbbbb:7'], hintFor: ['c'] },
    { ...put, from: 'c', dots: ['cccccccccc:7'], reason: 'sync' },
    { ...put, from: 'd', dots: [] },
  ] as unknown as TraceEvent[];
  const trace = async function* () {
    yield* events;
  };
  const eventLog = new EventLog({ trace }, () => undefined);
  eventLog.follow();
  await vi.advanceTimersByTimeAsync(0);
  expect([...eventLog.writers]).toEqual([
    ['aaaaaaaaaa', 'a'],
    ['bbbbbbbbbb', 'b'],
  ]);
});

test.each([
  { everyMs: 20, views: 2000 },
  { everyMs: 1, views: 99 },
])('events every $everyMs ms ask for $views views, and the latest are kept', async ({ everyMs, views }) => {
  const [asked] = traceOfPut('a', 'k', 1, { acks: [], hinted: [] });
  if (!asked) throw new Error('a put begins');
  const trace = async function* () {
    for (let seq = 1; seq <= 2000; seq++) yield { ...asked, seq, at: seq * everyMs };
  };
  const changed = vi.fn();
  const eventLog = new EventLog({ trace }, changed);
  eventLog.follow();
  await vi.advanceTimersByTimeAsync(0);
  expect(changed).toHaveBeenCalledTimes(views);
  expect(eventLog.events.map(({ seq }) => seq)).toEqual(Array.from({ length: 600 }, (_, at) => 1401 + at));
  // Views compare the arrays to see whether anything has happened.
  expect(eventLog.events).toBe(eventLog.events);
});
