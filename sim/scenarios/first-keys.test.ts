import { expect, test } from 'vitest';
import { statesIn } from '../../src/core/pacing/contents.ts';
import { InternetConnection } from '../world/internet-connection.ts';
import type { Setup } from './cluster.ts';
import { PhoneRoom } from './phone.fixture.ts';
import { fill, holder } from './prefix.fixture.ts';

const items = 120;
const roundTripMs = 400;
const all = Array.from({ length: items }, (_, at) => `todo/${at}=tea`).sort();

/** A new phone has joined a room in which only the keeper is present. */
function firstVisit(setup: Setup = {}, down = 10) {
  const room = new PhoneRoom({}, { asksForFirstKeys: true, ...setup });
  room.atLaptop(() => fill(room, items));
  const phone = room.world.addHost();
  room.world.network.connections.set(phone.id, new InternetConnection({ up: 2, down, roundTripMs, bufferMs: 250 }));
  room.world.start(phone);
  room.until(() => phone.joined, 'the join');
  const linkedAt = room.sent.find(({ from }) => from === phone.id)?.at ?? 0;
  const valuesSent = (): number =>
    room.sent
      .flatMap(({ to, message }) => (to === phone.id ? statesIn(message) : []))
      .filter(({ live }) => live.some(({ value }) => value)).length;
  return { room, phone, valuesSent, roundTrips: () => Math.round((room.world.now - linkedAt) / roundTripMs) };
}

test.each(['now', 'auto'] as const)(
  '[HOLD-20] with join: %s, a list comes in one round trip, and only once',
  (join) => {
    const { room, phone, valuesSent, roundTrips } = firstVisit({ join });
    const list = holder(room, phone);
    list.shows(all);
    expect(roundTrips()).toBe(1);
    list.until('live');
    room.wait(10_000);
    expect(valuesSent()).toBe(items);
  },
);

test('[HOLD-20] on a slow connection, the hold waits for the first keys', () => {
  const { room, phone, valuesSent } = firstVisit({}, 0.1);
  holder(room, phone).shows(all);
  room.wait(10_000);
  expect(valuesSent()).toBe(items);
});

test.each([{ firstKeys: items - 1 }, { firstKeysBytes: 1000 }])(
  '[HOLD-20] above %o, the hold fetches its list',
  (limits) => {
    const { room, phone, valuesSent } = firstVisit({ limits });
    expect(valuesSent()).toBe(0);
    holder(room, phone).shows(all);
  },
);

test('[HOLD-20] if the keeper ends in the middle of its answer, the hold fetches the rest', () => {
  const { room, phone } = firstVisit({}, 0.1);
  const list = holder(room, phone);
  room.crash(room.keeper);
  room.restart(room.keeper);
  list.shows(all);
  list.until('live');
});

test('[HOLD-20] an item that is deleted before the list opens does not stay', () => {
  const { room, phone } = firstVisit({ join: 'auto' });
  room.put(room.keeper, 'todo/0', undefined, room.get(room.keeper, 'todo/0'));
  holder(room, phone).shows(all.filter((item) => item !== 'todo/0=tea'));
});
