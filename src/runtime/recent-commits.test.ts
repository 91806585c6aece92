import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { TraceEvent } from '../api/trace.ts';
import { Deadlines } from './deadlines.ts';
import { RecentCommits } from './recent-commits.ts';
import { timerClock } from './timer-clock.ts';
import type { TraceReader } from './traces.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('commits are noted only while other nodes ask for them', async () => {
  const readers = new Set<TraceReader>();
  const read = (reader: TraceReader) => {
    readers.add(reader);
    return () => void readers.delete(reader);
  };
  const deadlines = new Deadlines(timerClock());
  const commits = new RecentCommits({ read }, deadlines);
  const commit = (dot: string, kind = 'committed') => {
    for (const tell of readers) tell({ kind, key: 'k', dots: [dot], at: deadlines.now() } as TraceEvent);
  };
  commit('a:1');
  expect(commits.list()).toEqual([]);
  commit('a:2');
  commit('a:3', 'sent');
  await vi.advanceTimersByTimeAsync(300);
  expect(commits.list()).toEqual([{ key: 'k', dots: ['a:2'], msAgo: 300 }]);
  for (let more = 0; more < 60; more++) commit(`b:${more}`);
  expect(commits.list()).toHaveLength(50);
  await vi.advanceTimersByTimeAsync(9000);
  expect(commits.list()).toHaveLength(50);
  await vi.advanceTimersByTimeAsync(11_000);
  expect(readers.size).toBe(0);
  expect(commits.list()).toEqual([]);
});
