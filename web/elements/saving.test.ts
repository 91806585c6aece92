import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { SyncState } from '../../src/index.ts';
import { followCalmly, isSavedSoon } from './saving.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('[APP-3] "Saving" begins with the first keystroke, and ends once, after the last', () => {
  let state = {} as SyncState;
  const subscribe = vi.fn();
  const shown: unknown[] = [];
  followCalmly({ subscribe, snapshot: () => state }, ({ saving }) => shown.push(saving));
  for (const saving of [true, false, true, true, true, false, false]) {
    state = { ...state, saving };
    subscribe.mock.lastCall?.[0](state);
    vi.advanceTimersByTime(400);
  }
  expect(shown).toEqual(Array(7).fill(true));
  vi.advanceTimersByTime(200);
  expect(shown.slice(7)).toEqual([false]);
});

test.each([
  [2000, true],
  [60_000, false],
])('[SYNC-16] a write of %i ms ends before a reload has to ask: %s', async (ms, isSaved) => {
  const end = Date.now() + ms;
  const answer = isSavedSoon({ snapshot: () => ({ saving: Date.now() < end }) as SyncState });
  await vi.advanceTimersByTimeAsync(5000);
  expect(await answer).toBe(isSaved);
});
