import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { CutControl } from './cut-control.ts';
import { commandKey } from './network-partition.ts';

const up = { status: 'up' } as const;
const a = 'fixtureaaaaa';
const b = 'fixturebbbbb';
const c = 'fixtureccccc';
const d = 'fixtureddddd';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
});

afterEach(() => {
  vi.useRealTimers();
});

async function opened(...commands: object[]) {
  const store = new FixtureStore({ members: [up, up, up, up], values: { [commandKey]: commands } });
  const control = new CutControl(store, () => undefined);
  await vi.advanceTimersByTimeAsync(0);
  const cut = () => [...control.state(store.view()).cut].toSorted();
  return { store, control, cut };
}

const split = (change: object = {}) => ({
  type: 'split',
  id: 'old',
  at: Date.now(),
  halves: [
    [a, b],
    [c, d],
  ],
  ...change,
});

test('a node can be cut and restored alone', async () => {
  const { control, cut } = await opened();
  control.setCut(b ?? '', 'both');
  control.setCut(c ?? '', 'send');
  control.setCut(b ?? '', undefined);
  expect(cut()).toEqual([c]);
  expect(control.directionTo(c ?? '')).toBe('send');
  control.dispose();
});

test('a split waits until all tabs have heard of it, cuts the other half, and ends by itself', async () => {
  const { store, control, cut } = await opened();
  await control.split(10);
  await vi.advanceTimersByTimeAsync(0);
  expect(control.state(store.view()).splitting).toBe(true);
  expect(cut()).toEqual([]);
  await vi.advanceTimersByTimeAsync(1000);
  expect(cut()).toEqual([c, d]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(cut()).toEqual([]);
  control.dispose();
});

test('both halves have equally many nodes with data, also with visitors and closed tabs', async () => {
  const store = new FixtureStore({ members: [up, up, { status: 'unreachable' }, up, up], visitors: 3 });
  const control = new CutControl(store, () => undefined);
  await control.split(10);
  const { values } = await store.get(commandKey);
  expect(values).toMatchObject([
    {
      halves: [
        [a, b, 'visitorccccc', c],
        [d, 'fixtureeeeee', 'visitoraaaaa', 'visitorbbbbb'],
      ],
      absent: [c],
    },
  ]);
  control.dispose();
});

test('the sides can be chosen, and a next split takes the place of the one before', async () => {
  const { control, cut } = await opened();
  await control.split(undefined, [b ?? '']);
  await vi.advanceTimersByTimeAsync(1000);
  expect(cut()).toEqual([b]);
  await control.split(undefined);
  await vi.advanceTimersByTimeAsync(1000);
  expect(cut()).toEqual([c, d]);
  control.dispose();
});

/** The halves of the next split, in a room whose last command was this one. */
async function halvesAfter(last: object): Promise<unknown> {
  const { store, control } = await opened(last);
  control.heal();
  await control.split(undefined);
  control.dispose();
  const [command] = (await store.get(commandKey)).values;
  return Reflect.get(Object(command), 'halves');
}

test('after a heal, also a reloaded page cuts the room along the same sides', async () => {
  const halves = [[a, c, d], [b]];
  const { store, control } = await opened(split({ halves }));
  await vi.advanceTimersByTimeAsync(1000);
  control.heal();
  await vi.advanceTimersByTimeAsync(0);
  control.dispose();
  const [healed] = (await store.get(commandKey)).values;
  expect(await halvesAfter(Object(healed))).toEqual(halves);
});

test('a new tab fills the smaller side, and a side whose tabs have gone is made anew', async () => {
  expect(await halvesAfter(split({ halves: [[c, d], [b]], at: 0 }))).toEqual([
    [c, d],
    [b, a],
  ]);
  expect(await halvesAfter(split({ halves: [[a, b, c, d], ['gone']], at: 0 }))).toEqual([
    [a, b],
    [c, d],
  ]);
});

test('a split without an end lasts until a tab heals it for all', async () => {
  const { store, control, cut } = await opened();
  await control.split(undefined);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(cut()).toEqual([c, d]);
  control.heal();
  expect(cut()).toEqual([]);
  await vi.advanceTimersByTimeAsync(1000);
  expect((await store.get(commandKey)).values).toMatchObject([{ type: 'heal' }]);
  control.dispose();
});

test('a heal command of another tab heals this one', async () => {
  const { store, control, cut } = await opened();
  await control.split(undefined);
  await vi.advanceTimersByTimeAsync(1000);
  expect(cut()).toEqual([c, d]);
  await store.update(commandKey, () => ({ type: 'heal', id: 'h', at: Date.now() + 1 }));
  await vi.advanceTimersByTimeAsync(0);
  expect(cut()).toEqual([]);
  control.dispose();
});

test('a tab that joins a split room is on one side for the rest of the time, and says so', async () => {
  const { store, control, cut } = await opened(split({ halves: [[b], [c, d]], seconds: 20, at: Date.now() - 15_000 }));
  await vi.advanceTimersByTimeAsync(900);
  expect([[b], [c, d]]).toContainEqual(cut());
  expect(control.state(store.view()).isLate).toBe(true);
  await vi.advanceTimersByTimeAsync(5000);
  expect(cut()).toEqual([]);
  control.dispose();
});

test('a tab that joins a split without an end, and misses the heal command, is not cut off for ever', async () => {
  const { control, cut } = await opened(split({ at: Date.now() - 500_000 }));
  await vi.advanceTimersByTimeAsync(90_000);
  expect(cut()).toEqual([c, d]);
  await vi.advanceTimersByTimeAsync(11_000);
  expect(cut()).toEqual([]);
  control.dispose();
});

test('a tab that comes back after a heal command hears of it before it cuts any tab off', async () => {
  const { store, control, cut } = await opened(split({ at: Date.now() - 5000 }));
  await vi.advanceTimersByTimeAsync(500);
  expect(cut()).toEqual([]);
  await store.update(commandKey, () => ({ type: 'heal', id: 'h', at: Date.now() - 1000 }));
  await vi.advanceTimersByTimeAsync(2000);
  expect(cut()).toEqual([]);
  control.dispose();
});

test('a split that ended before the page was loaded is ignored', async () => {
  for (const commands of [
    [split({ seconds: 20, at: Date.now() - 21_000 })],
    [split({ at: Date.now() - 601_000 })],
    [split({ at: Date.now() - 2 }), { type: 'heal', id: 'h', at: Date.now() - 1 }],
  ]) {
    const { control, cut } = await opened(...commands);
    await vi.advanceTimersByTimeAsync(2000);
    expect(cut()).toEqual([]);
    control.dispose();
  }
});
