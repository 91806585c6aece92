/** An open phone in whose room nothing happens. */

import { expect, test } from 'vitest';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { seenOf } from '../../src/core/dynamo/version/seen.ts';
import { dataCenter, InternetConnection } from '../world/internet-connection.ts';
import { bytesOf } from '../world/text.ts';
import { Cluster } from './cluster.ts';
import { PhoneRoom } from './phone.fixture.ts';
import { holder } from './prefix.fixture.ts';

/** The phone has a list, a watch and a presence. `withLaptop`: the laptop is open too, and the keeper relays between the two. */
function atRest(withLaptop = false) {
  const room = new PhoneRoom();
  const { phone, laptop } = room;
  if (withLaptop) {
    room.cut([phone], [laptop], 'wall');
    room.world.start(laptop);
  }
  room.put(phone, 'todo/0', 'tea');
  const list = holder(room, phone).until('live');
  room.watch(phone, 'cart');
  phone.feed({ type: 'presence', own: { state: bytesOf('here'), time: 1 } });
  room.wait(12_000);
  return { room, list };
}

/** How often the phone's radio wakes in so many ms: a message comes or goes after a second without one. */
function wakesIn(room: PhoneRoom, ms: number): number {
  const before = room.arrived.length;
  room.wait(ms);
  const passages = room.arrived
    .slice(before)
    .filter(({ from, to }) => from !== to && [from, to].includes(room.phone.id));
  return passages.filter(({ at }, index) => at - (passages[index - 1]?.at ?? 0) > 1000).length;
}

test.each([
  { peers: 'the keeper', withLaptop: false, most: 12 },
  { peers: 'the keeper and a relayed tab', withLaptop: true, most: 18 },
])('[NET-19] at rest with $peers, messages come only in beats', ({ withLaptop, most }) => {
  const { room, list } = atRest(withLaptop);
  const wakes = wakesIn(room, 120_000);
  expect(wakes).toBeGreaterThanOrEqual(6);
  expect(wakes).toBeLessThanOrEqual(most);
  expect(list.statuses.slice(list.statuses.indexOf('live'))).toEqual(['live']);
});

test.each([0, 7000, 14_000])('[NET-19] the keeper pushes changes at any time between two beats: %i ms', (ms) => {
  const { room } = atRest();
  room.wait(ms);
  const since = room.world.now;
  room.begin(room.keeper, 'cart', 'milk');
  // A put would bring the key to the phone by itself, and need no push.
  const deleted = { key: 'todo/1', seen: seenOf([['aaaaaaaaaa', 1]], 1), live: [], heldOnly: false };
  room.ask(room.keeper, { kind: 'inherit', states: [deleted], reaped: [] });
  room.wait(1000);
  const [first] = room.sends('changed', since).filter(({ from }) => from === room.keeper.id);
  expect(first?.at).toBeLessThan(since + 50);
  const pushed = room.sends('prefix-changed', since).filter(({ from }) => from === room.keeper.id);
  expect(pushed.flatMap(({ message }) => message.states.map(({ key }) => key))).toEqual(['todo/1']);
});

test('[NET-19] both ends notice a cut at their next beat', () => {
  const { room, list } = atRest();
  room.isolate(room.phone);
  room.wait(23_000);
  expect(list.status).toBe('offline');
  expect(room.status(room.keeper, room.phone)).not.toBe('up');
  room.heal();
  list.until('live', 3000);
});

test.each([0, 10_000])('[NET-19] [MEM-3] a request finds a cut within seconds, also %i ms later in the beat', (ms) => {
  const { room, list } = atRest();
  room.wait(ms);
  room.isolate(room.phone);
  room.beginGet(room.phone, 'cart');
  room.wait(3000);
  expect(list.status).toBe('offline');
});

test('[NET-19] two tabs that use plain keys notice a cut within seconds, and the keeper learns it from them', () => {
  const room = new PhoneRoom();
  room.restart(room.laptop);
  room.get(room.laptop, 'cart');
  room.wait(30_000);
  room.isolate(room.phone);
  room.wait(4000);
  expect(room.status(room.laptop, room.phone)).not.toBe('up');
  room.wait(3000);
  expect(room.status(room.keeper, room.phone)).not.toBe('up');
});

test('[DEL-10] a phone at rest rarely writes to its disk', () => {
  const room = new PhoneRoom({}, { join: 'auto' });
  room.close(room.phone);
  room.restart(room.phone);
  room.wait(30_000);
  let commits = 0;
  room.world.observe({
    committed: (host) => {
      if (host === room.phone) commits++;
    },
  });
  room.wait(60_000);
  expect(commits).toBeGreaterThan(2);
  expect(commits).toBeLessThan(12);
});

test.each([20, 40, 60, 80, 100, 150, 200, 300])(
  '[KEEP-4] [NET-19] a new keeper is whole before its link rests, at %i ms',
  (roundTripMs) => {
    const cluster = new Cluster(1, { syncedBy: 'keeper' });
    cluster.put(cluster.host(0), 'name', 'kitchen');
    const keeper = cluster.world.addKeptNode(keeperZone);
    for (const { id } of [cluster.host(0), keeper])
      cluster.world.network.connections.set(
        id,
        new InternetConnection({ ...dataCenter, roundTripMs: roundTripMs / 2 }),
      );
    cluster.restart(keeper);
    cluster.wait(4000);
    const reply = cluster.answer(cluster.host(0), { kind: 'keys', prefix: '', after: '' });
    const { entries, partial = [] } = (reply.kind === 'keys' && reply.listed.get(keeper.id)) || {};
    expect([entries?.length, partial]).toEqual([1, []]);
  },
);
