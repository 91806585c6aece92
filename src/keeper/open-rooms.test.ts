import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { OpenRooms } from './open-rooms.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

class Room {
  isAwake = false;
  isBackingOff = false;
  openings = 0;
  silentMs: number | undefined = 0;
  hasTabs = () => true;

  wake(): undefined {
    if (!this.isAwake) this.openings += 1;
    this.isAwake = true;
  }

  sleep(): void {
    this.isAwake = false;
  }

  async close(): Promise<void> {
    this.sleep();
  }
}

const withPlaces = (limit: number) => new OpenRooms(limit, () => undefined);

test('[KEEP-21] the busy rooms of one address displace only each other, however often they ask', () => {
  const open = withPlaces(3);
  const [family, ofStranger] = [new Room(), Array.from({ length: 6 }, () => new Room())];
  for (const room of ofStranger) void open.wake(room, 'stranger');
  void open.wake(family, 'home');
  for (let second = 0; second < 89; second++) {
    vi.advanceTimersByTime(1000);
    for (const room of ofStranger) void open.wake(room, 'stranger');
    expect(family.isAwake).toBe(true);
    expect(ofStranger.filter(({ isAwake }) => isAwake)).toHaveLength(2);
  }
  expect(ofStranger.map(({ openings }) => openings).sort()).toEqual([3, 3, 3, 3, 3, 4]);
});

test('[KEEP-21] the room that has been silent for longest gives its place, and is not opened again', () => {
  const open = withPlaces(2);
  const rooms = [1000, 2000, 0].map((silentMs) => Object.assign(new Room(), { silentMs }));
  for (const room of rooms) void open.wake(room, 'home');
  open.tick();
  expect(rooms.map(({ isAwake }) => isAwake)).toEqual([true, false, true]);
  expect(vi.getTimerCount()).toBe(0);
});

test('[KEEP-21] a displaced room whose tabs have lost their links opens again at the next free place', () => {
  const open = withPlaces(1);
  const [earlier, next] = [Object.assign(new Room(), { silentMs: undefined }), new Room()];
  for (const room of [earlier, next]) void open.wake(room, 'home');
  vi.advanceTimersByTime(11_000);
  expect([earlier.isAwake, next.isAwake]).toEqual([false, true]);
  open.sleep(next);
  vi.advanceTimersByTime(100);
  expect(earlier.isAwake).toBe(true);
});
