import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { StoreFollower } from './store-follower.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function follow() {
  const store = new FixtureStore({ members: [{ status: 'up' }, { status: 'up' }, { status: 'up' }] });
  // As a real store, it has these as its own members.
  const view = vi.fn(store.view.bind(store));
  Object.assign(store, { view, addEventListener: store.addEventListener.bind(store) });
  const host = { isShown: vi.fn(() => true), sessionChanged: vi.fn(), cutChanged: vi.fn() };
  const cutLinks = () => store.view().links.filter(({ state }) => state === 'cut').length;
  return { store, view, host, cutLinks, follower: new StoreFollower(store, false, host) };
}

test('an inspector that is not shown takes no views, and has no timer', async () => {
  const { store, view, host, follower } = follow();
  await vi.advanceTimersByTimeAsync(100);
  expect(follower.session?.model.open.count).toBe(3);
  host.isShown.mockReturnValue(false);
  view.mockClear();
  store.dispatchEvent(new Event('membership'));
  await vi.advanceTimersByTimeAsync(5000);
  expect(view).not.toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(0);
});

test('a busy store gives four views a second', async () => {
  const { store, host } = follow();
  for (let ms = 0; ms < 999; ms++) {
    store.dispatchEvent(new Event('membership'));
    await vi.advanceTimersByTimeAsync(1);
  }
  expect(host.sessionChanged).toHaveBeenCalledTimes(4);
});

test('a tab stays offline if the other end heals a link', () => {
  const { store, cutLinks, follower } = follow();
  follower.ownCuts.goOffline();
  store.faults.heal(['fixturebbbbb']);
  expect(cutLinks()).toBe(2);
  follower.dispose();
  expect(cutLinks()).toBe(0);
});

test('cuts that the application has made outlast the inspector', () => {
  const { store, cutLinks, follower } = follow();
  store.faults.cut(['fixturebbbbb']);
  follower.dispose();
  expect(cutLinks()).toBe(1);
});
