import { expect, test } from 'vitest';
import { nothing } from '../../src/core/dynamo/version/state.ts';
import type { Host } from '../world/host.ts';
import { nothingTracked } from '../world/operation-log.ts';
import { AcksChecker } from './acks.ts';
import { batch, found, ready, receipt, strangers, versionOf, written } from './fixture.ts';

/** Some nodes commit a put, and its answer names the nodes of `acks`. */
function answered(acks: readonly number[], committed: readonly number[], parts = {}, strict = true) {
  const { world, hosts } = strangers(3);
  const checker = new AcksChecker(world);
  const write = written(world, 'ok');
  const version = versionOf(world, write, ['a', 1]);
  for (const [at, host] of hosts.entries()) {
    checker.stepped(host, { type: 'opened', opened: host.disk.open() }, ready());
    if (committed.includes(at)) checker.committed(host, { ...batch(1, [version]), strict });
  }
  const ids = acks.map((at) => hosts[at]?.id ?? '');
  checker.answered(write, { kind: 'put', outcome: receipt({ acks: ids, durable: acks.length, ...parts }) });
  return { world, write, version, checker, hosts };
}

test('[S7] an ack by a node whose disk has not committed the write is found', () => {
  expect(found(answered([0, 1], [0, 1]).world)).toEqual([]);
  expect(found(answered([0, 1], [0], { durable: 1 }).world)).toEqual(['S7']);
});

test('[S7] a receipt that counts a node twice, names no node, or has too many durable copies is found', () => {
  expect(found(answered([0, 0], [0]).world)).toContain('S7');
  expect(found(answered([], []).world)).toContain('S7');
  expect(found(answered([0, 1], [0, 1], { durable: 3 }).world)).toEqual(['S7']);
});

test('[S7] fewer than W acks are honest if the receipt says `under`', () => {
  expect(found(answered([0], [0], { quorum: 'under' }).world)).toEqual([]);
});

test('a write that is lost with a leaver is found, unless the leaver was the last of its ring', () => {
  const { world, write, version, checker, hosts } = answered([0, 1], [0, 1]);
  write.receipt = receipt({ durable: 2 });
  const [host] = hosts;
  const leaves = () => {
    host.disk.open();
    host.disk.write(batch(1, [version]), () => undefined);
    world.pass(1000);
    checker.losing(host, true, 'handed-over');
    host.disk.wipe();
    checker.losing(host, false, 'handed-over');
  };
  // These strangers know of no ring with a member.
  for (const other of hosts) other.leaving = true;
  leaves();
  expect(found(world)).toEqual([]);
  expect(write.excused).toBe(true);
  // An excused write cannot be lost again.
  for (const other of hosts) other.leaving = false;
  world.network.whole = () => true;
  leaves();
  expect(found(world)).toEqual([]);
  write.excused = false;
  // Nor is a write lost while a disk knows that it was replaced, even if the later value is unreadable.
  const later = versionOf(world, written(world, 'ok', { seen: [write] }), ['b', 1]);
  const [, heir = host] = hosts;
  heir.disk.open();
  heir.disk.write(batch(2, [later], [], [version.dot]), () => undefined);
  world.pass(1000);
  for (let tries = 0; tries < 100 && !heir.disk.hasLost('k'); tries++) heir.disk.rot();
  leaves();
  expect(found(world)).toEqual([]);
  heir.disk.wipe();
  leaves();
  expect(found(world)).toEqual(['leave']);
});

test.each([1, 2])('a leaver with W = %i may take a write that the other disk has lost only if W is 1', (w) => {
  const { world, write, version, checker, hosts } = answered([0, 1], [0, 1]);
  const [leaver, heir = leaver] = hosts;
  write.receipt = receipt({ durable: 2 });
  write.excused = false;
  const { core } = leaver;
  const view = { ...core?.view(), members: [{ status: 'up' }, { status: 'up' }], ring: { n: 3, r: 1, w } };
  Object.assign(core ?? {}, { view: () => view });
  checker.stepped(
    leaver,
    { type: 'wake' },
    ready({ writes: { id: 1, strict: true, writes: [{ kind: 'history', history: [] }] } }),
  );
  for (const host of [leaver, heir]) {
    host.disk.open();
    host.disk.write(batch(1, [version]), () => undefined);
  }
  world.pass(1000);
  for (const [host, loss] of [
    [heir, 'wiped'],
    [leaver, 'handed-over'],
  ] as const) {
    checker.losing(host, true, loss);
    host.disk.wipe();
    checker.losing(host, false, loss);
  }
  expect(found(world)).toEqual(w === 1 ? [] : ['leave']);
});

test('[S7] a power cut may take a write only if no disk still promises to keep it', () => {
  for (const before of ['wiped', 'power-cut'] as const) {
    const { world, write, version, checker, hosts } = answered([0], [0], { durable: 1 });
    const [strict, relaxed = strict] = hosts;
    write.receipt = receipt({ durable: 1 });
    write.excused = false;
    const copy = batch(1, [version]);
    checker.committed(relaxed, { ...copy, strict: false });
    for (const host of [strict, relaxed]) {
      host.disk.open();
      host.disk.write(copy, () => undefined);
    }
    world.pass(1000);
    const order = before === 'wiped' ? [strict, relaxed] : [relaxed, strict];
    for (const [at, host] of order.entries()) {
      const loss = at === 0 ? before : 'power-cut';
      checker.losing(host, true, loss);
      host.disk.wipe();
      checker.losing(host, false, loss);
    }
    expect(write.excused).toBe(before === 'wiped');
  }
});

test('[PUT-3] a hinted or relaxed copy that counts as durable is found', () => {
  const hinted = [{ for: 'x', by: strangers(3).hosts[0].id }];
  expect(found(answered([0, 1], [0, 1], { hinted, durable: 1 }).world)).toEqual([]);
  expect(found(answered([0, 1], [0, 1], { hinted, durable: 2 }).world)).toEqual(['S7']);
  expect(found(answered([0, 1], [0, 1], { durable: 1 }, false).world)).toEqual(['S7']);
});

test('[GET-1] a read with fewer than R answers must say `under`', () => {
  const read = (answers: number, quorum: 'met' | 'under') => {
    const { world, checker, hosts } = answered([0, 1], [0, 1]);
    const about = { key: 'k', node: 'a', session: 1, invokedAt: world.now, r: 0, seen: nothingTracked };
    const replicas = hosts.slice(0, answers).map(({ id }) => id);
    const outcome = { siblings: [], context: nothing, replicas, quorum };
    checker.answered(world.log.beginRead(about), { kind: 'get', outcome });
    return found(world);
  };
  // These hosts are strangers: each is the only member that it knows of.
  expect(read(1, 'met')).toEqual([]);
  expect(read(0, 'met')).toEqual(['GET-1']);
  expect(read(0, 'under')).toEqual([]);
});

test('[S7] a quorum is judged by the ring of its coordinator, however little a newcomer knows', () => {
  const { world, write, checker, hosts } = answered([0], [0], { quorum: 'under' });
  const [coordinator] = hosts;
  const { core } = coordinator;
  const view = { ...core?.view(), members: [{ status: 'up' }, { status: 'up' }], ring: { n: 3, r: 2, w: 2 } };
  Object.assign(core ?? {}, { view: () => view });
  checker.stepped(coordinator, { type: 'opened', opened: coordinator.disk.open() }, ready());
  const later = { ...write, node: coordinator.id, invokedAt: world.now + 1 };
  checker.answered(later, { kind: 'put', outcome: receipt({ acks: [coordinator.id] }) });
  expect(found(world)).toEqual(['S7']);
});

test('[S1] a write that was left to one disk is excused only if a disk has lost it', () => {
  const { world, write, version, checker, hosts } = answered([0, 1], [0, 1]);
  const [heir, old] = hosts as [Host, Host];
  write.leftToOne = true;
  checker.committed(old, batch(2, undefined));
  expect(write.excused).toBe(false);

  for (const { disk } of [heir, old]) disk.write(batch(3, [version]), () => undefined);
  world.pass(1000);
  checker.losing(heir, true, 'wiped');
  heir.disk.wipe();
  checker.losing(heir, false, 'wiped');
  expect(write.excused).toBe(false);
  old.disk.write(batch(4, undefined), () => undefined);
  world.pass(1000);
  checker.committed(old, batch(4, undefined));
  expect(write.excused).toBe(true);
});
