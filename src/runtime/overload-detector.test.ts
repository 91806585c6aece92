import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { nothing } from '../core/dynamo/version/state.ts';
import type { NodeId } from '../core/ids.ts';
import { DriverAlarms } from './alarms.ts';
import { Deadlines } from './deadlines.ts';
import { ready, silent } from './driver.fixture.ts';
import { OverloadDetector } from './overload-detector.ts';
import { timerClock } from './timer-clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Milliseconds of the parts of a request. */
interface Takes {
  readonly request: number;
  /** The time that the request waited for its turn. */
  readonly waited?: number;
  /** Whether the request may wait for a batch. */
  readonly mayWait?: true;
  readonly late?: number;
  readonly disk?: number;
  readonly read?: number;
  readonly peers?: Readonly<Record<NodeId, number>>;
}

function watched() {
  const deadlines = new Deadlines(timerClock());
  const alarms = new DriverAlarms(deadlines, () => undefined);
  const pace = new OverloadDetector(deadlines, alarms);
  let id = 0;
  /** A put as its coordinator sees it. */
  const request = ({ request, waited = 0, late = 0, disk = 1, read, peers = {}, mayWait }: Takes): void => {
    const now = deadlines.now();
    id += 1;
    const store = { type: 'store', id, key: 'k', ...nothing, hintFor: [], reason: 'put', strict: true } as const;
    pace.answered(request, waited);
    const message = mayWait ? ({ type: 'round', puts: { id, states: [], strict: true }, mayWait } as const) : store;
    const sends = Object.keys(peers).map((to) => ({ to, message }));
    pace.stepped(
      now,
      { type: 'request', id, request: silent, mayWait: mayWait === true },
      ready({ sends, writes: { id, writes: [], strict: true }, wakeAt: now + 10 }),
    );
    pace.stepped(now + 10 + late, { type: 'wake' }, ready());
    pace.stepped(now + disk, { type: 'written', id }, ready());
    if (read !== undefined) {
      const asked = { id, key: 'k', dots: [], withEntry: false };
      pace.stepped(now, { type: 'wake' }, ready({ reads: [asked] }));
      pace.stepped(now + read, { type: 'read', id, found: { entry: undefined, values: [] } }, ready());
    }
    for (const [from, ms] of Object.entries(peers))
      pace.stepped(now + ms, { type: 'message', from, message: { type: 'stored', id, strict: true } }, ready());
  };
  /** Half a minute with this many requests. Returns the alarms after it. */
  const half = (count: number, takes: Takes): string[] => {
    for (let at = 0; at < count; at++) request(takes);
    vi.advanceTimersByTime(30_000);
    return alarms.list().map(({ message }) => message);
  };
  return { half };
}

test('an alarm says that requests are slow after a slow minute, and ends with a better half', () => {
  const { half } = watched();
  expect(half(200, { request: 500 })).toEqual([]);
  expect(half(200, { request: 500 })).toHaveLength(1);
  expect(half(200, { request: 500 })).toHaveLength(1);
  expect(half(200, { request: 100 })).toEqual([]);
  expect(half(200, { request: 500 })).toEqual([]);
  expect(half(200, { request: 500 })).toHaveLength(1);
  expect(half(0, { request: 0 })).toEqual([]);
});

test('a few requests say little', () => {
  const { half } = watched();
  for (let at = 0; at < 4; at++) expect(half(50, { request: 3000 })).toEqual([]);
});

test.each<[what: string, takes: Omit<Takes, 'request'>]>([
  ['CPU is busy', { late: 200, disk: 250, peers: { ant: 300, bee: 300 } }],
  ['disk', { disk: 300, peers: { ant: 320, bee: 310 } }],
  ['disk', { read: 350, peers: { ant: 5, bee: 15 } }],
  ['sends so many requests at once', { waited: 450 }],
  ['sends so many requests at once', { waited: 450, disk: 5, peers: { ant: 2, bee: 8 } }],
  ['bee responds slowly', { waited: 450, disk: 5, peers: { ant: 2, bee: 80 } }],
  ['bee responds slowly', { disk: 5, peers: { ant: 20, bee: 400 } }],
  ['all other nodes respond slowly', { disk: 5, peers: { ant: 300, bee: 400 } }],
])('the alarm says what keeps requests: %s', (what, takes) => {
  const { half } = watched();
  half(200, { request: 500, ...takes });
  expect(half(200, { request: 500, ...takes }).join()).toContain(what);
});

test('[ROUND-6] the alarm blames no peer for the time in which a round may wait', () => {
  const { half } = watched();
  const takes = { request: 900, waited: 700, mayWait: true, peers: { ant: 190, bee: 200 } } as const;
  half(200, takes);
  expect(half(200, takes).join()).toContain('sends so many requests at once');
});
