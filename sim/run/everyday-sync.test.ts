/** Days on which the sync state is most likely to be wrong. The checkers of sim/checkers/unsynced.ts judge them. */
import { expect, test } from 'vitest';
import { RingNode } from '../../src/core/node.ts';
import { drawCalendar, type Occasion } from '../everyday/calendar.ts';
import { simulateEveryday } from './everyday.ts';

function day(devices: readonly number[], more: Partial<Occasion> = {}, edits = 2): Occasion {
  const times = Array.from(
    { length: edits },
    (_, at) => ({ at: 1500 + 200 * at, of: at ? 'note' : 'counter' }) as const,
  );
  const visits = devices.map(
    (device, at) => ({ device, from: 300 * at, until: 12_000, edits: times, end: 'close' }) as const,
  );
  return { gapMs: 86_400_000, before: [], visits, isOffline: false, keeperAt: undefined, ...more };
}

const kept = { keeperAt: 0 };

test.each<[string, readonly Occasion[]]>([
  [
    '[SYNC-4] [SYNC-5] two offline tabs, and then another device',
    [day([0, 0], { isOffline: true }), day([0]), day([0, 1], {}, 0)],
  ],
  [
    '[SYNC-6] a keeper that loses its folder',
    [day([0], kept), day([0], { ...kept, before: [{ kind: 'lost', of: 'keeper' }] }, 0)],
  ],
])('%s', (_, occasions) => {
  const calendar = { ...drawCalendar(1, 2), firstItems: 2, occasions };
  const { violations, coverage } = simulateEveryday(calendar, (options) => new RingNode(options));
  expect(violations).toEqual([]);
  expect(coverage['synced write checked']).toBeGreaterThan(0);
  expect(coverage['unsynced keys compared with a witness']).toBeGreaterThan(0);
});
