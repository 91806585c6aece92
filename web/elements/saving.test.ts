import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { SyncState } from '../../src/index.ts';
import { followCalmly, isSavedSoon } from './saving.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('"Saving" begins with the first keystroke, and ends once, after the last', () => {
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

/** The changes of the shown state, with their times. Each step lasts for its ms. */
function shownDuring(...steps: (readonly [ms: number, change: Partial<SyncState>])[]): string[] {
  const well = { saved: 'server', keeper: 'connected', freshness: 'current' } as SyncState;
  const [subscribe, start, shown] = [vi.fn(), Date.now(), [] as string[]];
  let state = well;
  followCalmly({ subscribe, snapshot: () => state }, ({ saving, saved, freshness }) => {
    const word = saving ? 'saving' : freshness === 'current' ? saved : `${freshness}`;
    if (!shown.at(-1)?.endsWith(word)) shown.push(`${Date.now() - start} ${word}`);
  });
  for (const [ms, change] of steps) {
    state = { ...well, ...change };
    subscribe.mock.lastCall?.[0](state);
    vi.advanceTimersByTime(ms);
  }
  return shown;
}

const edit = [100, { saving: true, saved: 'device' }] as const;

test('a series of edits is one "Saving"', () => {
  const series = Array.from({ length: 5 }, () => [edit, [1900, {}] as const]).flat();
  expect(shownDuring(...series, [2000, {}])).toEqual(['0 saving', '1100 server', '2000 saving', '11100 server']);
});

test('a write on its way shows as on this device only if it takes long', () => {
  expect(shownDuring(edit, [2000, { saved: 'device' }], [1, {}])).toEqual(['0 saving', '2100 server']);
  expect(shownDuring(edit, [9000, { saved: 'device' }])).toEqual(['0 saving', '3100 device']);
});

test('the edit of another device shows as "receiving" only if it takes long', () => {
  const receiving = { freshness: 'receiving' } as const;
  expect(shownDuring([100, {}], [300, receiving], [600, {}], [900, receiving])).toEqual(['0 server', '1700 receiving']);
});

test.each([
  [2000, true],
  [60_000, false],
])('a write of %i ms ends before a reload has to ask: %s', async (ms, isSaved) => {
  const end = Date.now() + ms;
  const answer = isSavedSoon({ snapshot: () => ({ saving: Date.now() < end }) as SyncState });
  await vi.advanceTimersByTimeAsync(5000);
  expect(await answer).toBe(isSaved);
});
