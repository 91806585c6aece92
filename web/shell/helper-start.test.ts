import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FixtureStore, type Scene } from '../fixtures/fixture-store.ts';
import { HelperStart } from './helper-start.ts';

const host = { requestUpdate: () => undefined };

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal('sessionStorage', {
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, value: string) => void items.set(name, value),
    removeItem: (name: string) => void items.delete(name),
  });
});

afterEach(() => {
  vi.unstubAllGlobals();
});

/** Whether a page that was just loaded adds the helpers to this room. */
function startsIn(room: string, scene: Scene): boolean {
  const real = new FixtureStore(scene);
  const add = vi.fn(async () => undefined);
  new HelperStart(host, add).follow({ room, real, view: real.view(), helpers: undefined });
  return add.mock.calls.length > 0;
}

const alone: Scene = { members: [{ status: 'up' }] };
const make = (room: string): void => new HelperStart(host, async () => undefined).made(room);

test('helpers start by themselves only in the room that this tab has made', () => {
  expect(startsIn('mine', alone)).toBe(false);
  make('mine');
  expect([startsIn('other', alone), startsIn('mine', alone)]).toEqual([false, true]);
});

test('helpers do not start while the server is away', () => {
  make('mine');
  expect(startsIn('mine', { ...alone, signaling: 'connecting' })).toBe(false);
});

test('once a room has had another tab, helpers never start there by themselves', () => {
  make('mine');
  expect(startsIn('mine', { members: [{ status: 'up' }, { status: 'unreachable', closed: true }] })).toBe(false);
  expect(startsIn('mine', alone)).toBe(false);
});
