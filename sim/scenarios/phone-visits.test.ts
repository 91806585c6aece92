/** A phone's visit: what it costs in round trips. */
import { expect, test } from 'vitest';
import { PhoneRoom } from './phone.fixture.ts';
import { fill, holder, replace, trafficOf, valuesIn } from './prefix.fixture.ts';

const roundTripMs = 400;

/** The phone has a list of so many items, and is closed. */
function withList(items: number): PhoneRoom {
  const room = new PhoneRoom({ up: 2, down: 10, roundTripMs });
  room.atLaptop(() => fill(room, items));
  room.restart(room.phone);
  holder(room, room.phone).until('live');
  room.wait(3000);
  room.close(room.phone);
  return room;
}

test.each([0, 200, 1000])(
  '[PREFIX-14] [AE-14] with %i items, one round trip brings the edits of both sides',
  (items) => {
    const room = withList(items);
    room.atLaptop(() => {
      replace(room, room.laptop, 'todo/0', 'coffee');
      replace(room, room.laptop, 'todo/1', undefined);
      replace(room, room.laptop, 'todo/new', 'milk');
    });
    room.offline(() => room.put(room.phone, 'todo/own', 'bread'));
    room.world.start(room.phone);
    const list = holder(room, room.phone);
    room.until(() => room.agreed(), 'the link');
    const since = room.world.now;
    room.wait(1.5 * roundTripMs);
    expect(list.items).toEqual(expect.arrayContaining(['todo/0=coffee', 'todo/new=milk', 'todo/own=bread']));
    expect(list.items).not.toContain('todo/1=tea');
    expect([...room.unsynced]).toEqual([]);
    list.until('live', roundTripMs);
    expect(valuesIn(trafficOf(room, since))).toBeLessThan(30);
  },
);

test('[PREFIX-16] a new phone loads a list of 40 pages in ten round trips, with at most eight pages under way', () => {
  const room = new PhoneRoom({ up: 100, down: 100, roundTripMs }, { limits: { prefixPageKeys: 50 } });
  room.atLaptop(() => fill(room, 2000));
  room.world.start(room.phone);
  const list = holder(room, room.phone);
  room.until(() => room.agreed(), 'the link');
  const since = room.world.now;
  room.until(() => list.items.length === 2000, 'all items', 10 * roundTripMs);
  const traffic = trafficOf(room, since);
  expect(valuesIn(traffic)).toBe(2000);
  let underWay = 0;
  for (const { type } of traffic) {
    underWay += Number(type === 'prefix-fetch') - Number(type === 'prefix-fetched');
    expect(underWay).toBeLessThanOrEqual(8);
  }
});

test('[AE-11] a returning owner gets many items by its hold, and not by anti-entropy as well', () => {
  const room = withList(50);
  room.atLaptop(() => fill(room, 1000, 'coffee'));
  const since = room.world.now;
  room.restart(room.phone);
  holder(room, room.phone).until('live');
  room.wait(15_000);
  expect(valuesIn(trafficOf(room, since)) + room.sends('store', since).length).toBeLessThan(1150);
});
