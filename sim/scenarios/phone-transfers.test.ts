/** Long values on a phone's connection: each crosses it once, at the connection's speed, and short ones overtake them. */
import { describe, expect, test } from 'vitest';
import { longValuesIn } from '../world/long-values.ts';
import { Cluster } from './cluster.ts';
import { PhoneRoom } from './phone.fixture.ts';
import { holder } from './prefix.fixture.ts';

const photoBytes = 2_000_000;

const keysOf = (chunkBytes: number): string[] =>
  Array.from({ length: photoBytes / chunkBytes }, (_, at) => `todo/photo ${at}`);

describe.each([
  { up: 0.25, roundTripMs: 600, chunkBytes: 1_000_000 },
  { up: 1, roundTripMs: 150, chunkBytes: 250_000 },
  { up: 1, roundTripMs: 400, chunkBytes: 40_000 },
  { up: 2, roundTripMs: 50, chunkBytes: 8000 },
])('at $up Mbit/s and $roundTripMs ms, with values of $chunkBytes bytes', ({ up, roundTripMs, chunkBytes }) => {
  const keys = keysOf(chunkBytes);
  const chunk = 'x'.repeat(chunkBytes);
  const mostMs = (1.15 * photoBytes) / (125 * up) + 6 * roundTripMs;

  function withHolder(): PhoneRoom {
    const room = new PhoneRoom({ up, down: up, roundTripMs });
    holder(room, room.phone).until('live');
    return room;
  }

  test('[NET-14] [NET-18] puts wait for their connection, and no value goes twice or comes back', () => {
    const room = withHolder();
    const suspicions = room.mark('suspect');
    const puts = keys.map((key) => room.begin(room.phone, key, chunk));
    room.wait(100);
    expect(room.untilSynced()).toBeLessThan(mostMs);
    for (const put of puts) expect(room.outcome(put)).toMatchObject({ quorum: 'met', kept: true });
    room.wait(30_000);
    expect([room.carriedBytes, room.mark('suspect')]).toEqual([photoBytes, suspicions]);
  });

  test('[NET-17] [SYNC-4] offline writes fill the connection, and go once', () => {
    const room = withHolder();
    room.offline(() => {
      for (const key of keys) room.put(room.phone, key, chunk);
    });
    room.restart(room.phone);
    expect(room.untilSynced()).toBeLessThan(mostMs);
    room.wait(30_000);
    expect(room.carriedBytes).toBe(photoBytes);
  });

  test('[NET-18] a hold and anti-entropy bring each value once', () => {
    const room = withHolder();
    room.atLaptop(() => {
      for (const key of keys) room.put(room.laptop, key, chunk);
    });
    room.restart(room.phone);
    room.until(() => keys.every((key) => room.phone.disk.entry(key)), 'the photo', mostMs);
    room.wait(30_000);
    expect(room.carriedBytes).toBe(photoBytes);
  });
});

const keys = keysOf(250_000);
const chunk = 'x'.repeat(250_000);

test.each([0, 1500])('[NET-18] [REQ-2] gets that begin %i ms after anti-entropy cost no further value', (afterMs) => {
  const room = new PhoneRoom({ down: 1 });
  room.atLaptop(() => {
    for (const key of keys) room.put(room.laptop, key, chunk);
  });
  room.restart(room.phone);
  room.wait(afterMs);
  const gets = keys.map((key) => room.beginGet(room.phone, key));
  room.wait(60_000);
  for (const { replies } of gets) expect(replies).toMatchObject([{ outcome: { quorum: 'met', siblings: [{}] } }]);
  expect(room.carriedBytes).toBe(photoBytes);
});

test('[NET-18] [GET-2] read repair sends no value that is on its way to the owner', () => {
  const room = new PhoneRoom({ down: 1 });
  room.atLaptop(() => room.put(room.laptop, 'sketch', 'x'.repeat(60_000)));
  room.restart(room.phone);
  for (let gets = 0; gets < 30; gets++) {
    room.beginGet(room.keeper, 'sketch', 3);
    room.wait(100);
  }
  room.wait(10_000);
  const toPhone = room.arrived.filter(({ to }) => to === room.phone.id);
  expect(toPhone.flatMap(({ message }) => longValuesIn(message))).toHaveLength(1);
});

test.each([100, 30_000])('[NET-7] an edit of %i bytes is saved within 2 s during an upload at 1 Mbit/s', (bytes) => {
  const room = new PhoneRoom();
  for (const key of keys) room.begin(room.phone, key, chunk);
  room.wait(3000);
  const since = room.world.now;
  expect(room.put(room.phone, 'edit', 'x'.repeat(bytes))).toMatchObject({ kept: true });
  expect(room.world.now - since).toBeLessThan(2000);
});

test('[NET-17] items go before the photo that was put before them, and the photo resumes at each visit', () => {
  const room = new PhoneRoom();
  const items = Array.from({ length: 300 }, (_, at) => `item ${at}`);
  room.offline(() => {
    for (const key of keys) room.put(room.phone, key, chunk);
    for (const key of items) room.put(room.phone, key, 'tea');
  });
  for (let visit = 0; visit < 4; visit++) {
    room.restart(room.phone);
    room.wait(4000);
    expect(items.filter((key) => room.unsynced.has(key))).toEqual([]);
    room.wait(2000);
    room.close(room.phone);
  }
  expect([room.unsynced.size, room.carriedBytes]).toEqual([0, photoBytes]);
});

test('[NET-17] long values go to the keeper first, which passes them on', () => {
  const room = new PhoneRoom();
  room.offline(() => {
    for (const key of keys) room.put(room.phone, key, chunk);
  });
  room.restart(room.laptop);
  room.restart(room.phone);
  expect(room.untilSynced()).toBeLessThan((1.2 * photoBytes) / 125);
});

test('[NET-14] [REQ-1] a put ends in time after its arrival if the disks stall, though the connection stays full', () => {
  const room = new PhoneRoom();
  room.freeze(room.keeper);
  const [first] = keys.map((key) => room.begin(room.phone, key, chunk));
  room.wait(7500);
  expect(first?.replies).toMatchObject([{ outcome: { quorum: 'under' } }]);
});

test('[NET-14] a cut in mid-transfer is noticed, and the transfer goes on after it', () => {
  const room = new PhoneRoom();
  for (const key of keys) room.begin(room.phone, key, chunk);
  room.wait(3000);
  room.isolate(room.phone);
  room.until(() => room.status(room.phone, room.keeper) !== 'up', 'the suspicion', 9000);
  room.heal();
  expect(room.untilSynced()).toBeLessThan(10_000);
});

test('[VER-4] a copy whose value is replaced after its offer does not take the last version from the peer', () => {
  const room = new PhoneRoom({ up: 1, roundTripMs: 400 });
  let { context } = room.put(room.phone, 'note', 'first');
  room.untilSynced();
  room.offline(() => {
    ({ context } = room.put(room.phone, 'note', chunk, { context }));
  });
  const offers = room.sends('offer').length;
  room.restart(room.phone);
  room.until(() => room.sends('offer').length > offers, 'the offer');
  room.begin(room.phone, 'note', `${chunk}!`, { context });
  const first = room.onDisk(room.keeper, 'note').join();
  room.until(() => room.onDisk(room.keeper, 'note').join() !== first, 'a change at the keeper');
  expect(room.onDisk(room.keeper, 'note')).toHaveLength(1);
});

test('[PREFIX-4] a watch that lacks owners is loading until it has the keys of the nodes within reach', () => {
  const room = new PhoneRoom({ down: 1 }, { replication: { n: 3, r: 3, w: 1 } });
  room.atLaptop(() => {
    for (const key of keys) room.put(room.laptop, key, chunk);
  });
  room.close(room.keeper);
  for (const host of [room.laptop, room.phone]) room.restart(host);
  expect(holder(room, room.phone).until('offline', 60_000).items.length).toBe(keys.length);
});

test('[SYNC-4] a long value that the keeper gets from a faster device is synced before its own upload has ended', () => {
  const room = new PhoneRoom({ up: 0.25, down: 100 });
  room.offline(() => {
    room.restart(room.laptop);
    room.outcome(room.begin(room.phone, 'photo', 'x'.repeat(500_000)));
    room.until(() => room.onDisk(room.laptop, 'photo').length > 0, 'the photo at the laptop', 60_000);
    room.close(room.laptop);
  });
  room.restart(room.phone);
  room.wait(2000);
  expect([...room.unsynced]).toEqual(['photo']);
  room.restart(room.laptop);
  expect(room.untilSynced()).toBeLessThan(6000);
});

test('[MEM-2] a peer that names many outdated digests gets the history once', () => {
  const room = new PhoneRoom();
  const since = room.sent.length;
  for (const digest of ['a', 'b', 'c'])
    room.keeper.feed({
      type: 'message',
      from: room.phone.id,
      message: { type: 'news', events: [], after: digest, digest },
    });
  room.wait(1000);
  expect(room.sent.slice(since).filter(({ message }) => message.type === 'history')).toHaveLength(1);
});

test('[NET-18] a fallback node that keeps a long value for further owners gets it once', () => {
  const cluster = new Cluster(5);
  const { first, second, third, spare, outsider } = cluster.roles('photo');
  for (const owner of [first, second, third]) cluster.crash(owner);
  cluster.freeze(outsider);
  cluster.put(outsider, 'photo', chunk);
  cluster.wait(2000);
  expect(spare.disk.entry('photo')?.hintFor.length).toBeGreaterThan(1);
  expect(
    cluster.arrived.filter(({ to }) => to === spare.id).flatMap(({ message }) => longValuesIn(message)),
  ).toHaveLength(1);
});
