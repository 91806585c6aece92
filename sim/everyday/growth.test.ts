import { expect, test } from 'vitest';
import type { Dot } from '../../src/core/ids.ts';
import type { Version } from '../../src/core/version/state.ts';
import { batch, found, ready, strangers } from '../checkers/fixture.ts';
import { bounds, MembersChecker, MetadataChecker, TrafficChecker } from './growth.ts';

const version = (size: number): Version => ({ dot: ['a', 1], size, time: 1, value: new Uint8Array(size) });

test.each([
  ['unreachable', 1, ['members']],
  ['out', 1, ['members']],
  ['left', 1, []],
  ['unreachable', 2, []],
])('many lost nodes that are %s after %i openings each violate %j', (status, openings, violated) => {
  const { world, hosts } = strangers(bounds.oneTimers + 2);
  const [regular, ...oneTimers] = hosts;
  const checker = new MembersChecker(world);
  for (const oneTimer of oneTimers) {
    for (let opening = 0; opening < openings; opening++) checker.started(oneTimer);
    world.destroy(oneTimer, 'removed');
  }
  const members = oneTimers.map(({ id }) => ({ id, status }));
  checker.judge(regular, members);
  expect(found(world)).toEqual(violated);
});

test.each([
  [10, 100, []],
  [1000, 100, ['metadata']],
  [10, 20_000, ['metadata']],
])('a key with %i writers and %i bytes violates %j', (writers, bytes, violated) => {
  const { world, hosts } = strangers(1);
  const replaced = Array.from({ length: writers }, (_, at): Dot => [`writer${at}`, 1]);
  new MetadataChecker(world).committed(hosts[0], batch(1, [version(bytes)], [], replaced));
  expect(found(world)).toEqual(violated);
});

/** One node sends a large value to another. */
function sentOnce(isNews: boolean): string[] {
  const { world, hosts } = strangers(2);
  const [sender, receiver = sender] = hosts;
  world.network.meet(sender.id, receiver.id);
  world.run(() => world.network.met(sender.id, receiver.id), 10_000);
  const checker = new TrafficChecker(world);
  for (const host of hosts) checker.started(host);
  const live = [version(100_000)];
  const message = {
    type: 'store',
    id: 1,
    key: 'k',
    seen: [],
    live,
    hintFor: [],
    reason: 'sync',
    strict: true,
  } as const;
  checker.stepped(sender, { type: 'wake' }, ready({ sends: [{ to: receiver.id, message }] }));
  if (isNews) checker.committed(receiver, batch(1, live));
  for (const host of hosts) world.stop(host, 'close');
  checker.stopped();
  return found(world);
}

test('traffic that changes no disk is found', () => {
  expect(sentOnce(true)).toEqual([]);
  expect(sentOnce(false)).toEqual(['traffic']);
});
