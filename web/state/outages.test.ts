import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { Outages } from './outages.ts';

const up = { status: 'up' } as const;
const self = 'fixtureaaaaa';
const other = 'fixturebbbbb';
const key = '~control/outage';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] }));
afterEach(() => void vi.useRealTimers());

/** A page that has already followed some commands, in a room with these commands. */
async function page({ followed = [], commands = [] }: { followed?: string[]; commands?: object[] } = {}) {
  const store = new FixtureStore({ members: [up, up], values: { [key]: commands } });
  const pause = vi.spyOn(store.faults, 'pause');
  const die = vi.fn();
  const outages = new Outages(store, new Set(followed), die);
  await vi.advanceTimersByTimeAsync(0);
  return { store, outages, pause, die };
}

const command = (change: object = {}) => ({ type: 'kill', id: 'x', nodes: [self], at: Date.now(), ...change });

test('each page applies the command to its own node, once all have heard of it', async () => {
  const { outages, pause, die } = await page();
  await outages.begin('pause', [other]);
  await vi.advanceTimersByTimeAsync(1000);
  await outages.begin('pause', [self, other]);
  await vi.advanceTimersByTimeAsync(0);
  expect(pause).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1000);
  expect(pause.mock.calls).toEqual([[15_000]]);
  await outages.begin('kill', [self]);
  await vi.advanceTimersByTimeAsync(1000);
  expect(die).toHaveBeenCalledOnce();
  outages.dispose();
});

test('a page ignores commands that are older than the page, long past, or already followed', async () => {
  const old = await page({ commands: [command()] });
  const back = await page({ followed: ['x'] });
  const late = await page();
  await back.store.put(key, command());
  await late.store.put(key, command({ at: Date.now() - 16_000 }));
  await vi.advanceTimersByTimeAsync(2000);
  for (const { die, outages } of [old, back, late]) {
    expect(die).not.toHaveBeenCalled();
    outages.dispose();
  }
});

test.each([null, 'kill', {}, command({ nodes: self }), command({ nodes: [1] }), command({ type: 'split' })])(
  'ignores any other value under its key: %j',
  async (value) => {
    const { store, outages, pause, die } = await page();
    await store.put(key, value);
    await vi.advanceTimersByTimeAsync(2000);
    expect([pause, die].flatMap(({ mock }) => mock.calls)).toEqual([]);
    outages.dispose();
  },
);
