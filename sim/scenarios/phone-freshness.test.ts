/** When a phone on a slow connection says that it is up to date. */
import { expect, test } from 'vitest';
import { PhoneRoom } from './phone.fixture.ts';
import { fill, holder, replace } from './prefix.fixture.ts';

const roundTripMs = 150;
const freshnessIn = ({ phone }: PhoneRoom) => phone.core?.syncView().freshness;

function until(room: PhoneRoom, freshness: 'receiving' | 'current', ms: number): void {
  room.until(() => freshnessIn(room) === freshness, `the phone to be ${freshness}`, ms);
}

function withList(): PhoneRoom {
  const room = new PhoneRoom({ roundTripMs });
  room.atLaptop(() => fill(room, 50));
  room.restart(room.phone);
  holder(room, room.phone).until('live');
  room.wait(3000);
  return room;
}

test.each([
  { key: 'todo/0', value: 'coffee', roundTrips: 4 },
  { key: 'todo/0', value: undefined, roundTrips: 4 },
  { key: 'plain', value: 'coffee', roundTrips: 7 },
])(
  '[SYNC-13] a returning phone is current when it has $key = $value, within $roundTrips round trips',
  ({ key, value, roundTrips }) => {
    const room = withList();
    room.atLaptop(() => replace(room, room.laptop, key, value));
    room.world.start(room.phone);
    expect(freshnessIn(room)).toBe('stale');
    until(room, 'receiving', 5000);
    until(room, 'current', roundTrips * roundTripMs);
    expect(room.phone.core?.state(key).live).toEqual(room.keeper.core?.state(key).live);
  },
);

test('[SYNC-13] a phone stays current at rest, and compares again after it was frozen', () => {
  const room = withList();
  const said: unknown[] = [];
  room.world.observe({
    stepped(host, _, { notices }) {
      if (host === room.phone && notices.some(({ kind }) => kind === 'freshness')) said.push(freshnessIn(room));
    },
  });
  room.wait(63_000);
  expect([freshnessIn(room), said]).toEqual(['current', []]);
  room.phone.pause();
  room.wait(6000);
  room.phone.resume();
  room.wait(2500);
  expect(said).toEqual(['receiving', 'current']);
});
