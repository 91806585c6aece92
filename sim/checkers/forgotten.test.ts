import { expect, test } from 'vitest';
import { fingerprintOf } from '../../src/core/forgetting/reaped-set.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import { Cluster } from '../scenarios/cluster.ts';
import type { Host } from '../world/host.ts';
import { batch, found, ready, versionOf, written } from './fixture.ts';
import { ForgottenChecker } from './forgotten.ts';

const drop = { kind: 'key', key: 'k', entry: undefined, values: [], drop: [] } as const;

/** A value was replaced, and the disk of `first` knows that. Entries remember it for 15 s at least. */
function replaced() {
  const cluster = new Cluster(5, { times: { reapMemory: 20_000, day: 5000 } });
  const { first, second, third } = cluster.roles('k');
  const { world } = cluster;
  const old = written(world, 'ok');
  const before = versionOf(world, old, ['yyyyyyyyyy', 1]);
  const next = versionOf(world, written(world, 'ok', { seen: [old] }), ['zzzzzzzzzz', 1]);
  const commit = (host: Host, write: WriteBatch): void => {
    host.disk.write(write, () => undefined);
    world.pass(100);
  };
  const checker = new ForgottenChecker(world);
  world.observe(checker);
  const knowing = batch(1_000_000, [next], [], [before.dot]);
  commit(first, knowing);
  const fingerprint = fingerprintOf('k', 'yyyyyyyyyy');
  const reaped = [{ shard: Number.parseInt(fingerprint.charAt(0), 16), records: [[fingerprint, 0, [1, 1]]] }] as const;
  const forgetting = batch(1_000_001, [next]);
  const stale = batch(1_000_000, [before]);
  return { cluster, world, checker, first, second, third, old, commit, knowing, stale, forgetting, reaped };
}

test.each([
  [1000, ['DEL-2']],
  [16_000, []],
])('[DEL-2] a disk that forgets a replaced write after %i ms is reported as %j', (after, expected) => {
  const { world, first, commit, forgetting, reaped } = replaced();
  world.pass(after);
  commit(first, { ...forgetting, reaped });
  expect(found(world)).toEqual(expected);
});

test('[DEL-2] neither a change of the settings nor the alarm late-return excuses that', () => {
  const { cluster, world, first, second, commit, forgetting, reaped } = replaced();
  world.mark('configured');
  second.sleep();
  second.wake(60_000);
  cluster.until(() => cluster.view(second).alarms.some(({ code }) => code === 'late-return'), 'the alarm');
  commit(first, { ...forgetting, reaped });
  expect(found(world)).toEqual(['DEL-2']);
});

test('[REAP-1] a disk that forgets a write without a record in its reaped set is found', () => {
  const { world, first, commit, forgetting } = replaced();
  world.pass(16_000);
  commit(first, forgetting);
  expect(found(world)).toEqual(['REAP-1']);
});

test('[DEL-2] a key that is given up is not forgotten, even if the disk refuses that', () => {
  const once = replaced();
  once.commit(once.first, { ...once.forgetting, writes: [drop, ...once.forgetting.writes] });
  const { world, checker, first, commit, forgetting } = replaced();
  checker.stepped(first, { type: 'wake' }, ready({ writes: { ...forgetting, writes: [drop] } }));
  commit(first, forgetting);
  expect([found(once.world), found(world)]).toEqual([[], []]);
});

test('[S4] a replaced write may not come back because it was forgotten, but if the last record of it is lost', () => {
  const { world, first, second, old, commit, stale, forgetting, reaped } = replaced();
  commit(second, stale);
  world.pass(16_000);
  commit(first, { ...forgetting, reaped });
  expect(old.mayReturn).toBe(false);
  world.damage(first, 'wiped');
  expect(old.mayReturn).toBe(true);
});

test('[S4] it may not come back while another disk knows of the replacement, or if no disk has it', () => {
  const known = replaced();
  known.commit(known.second, known.stale);
  known.commit(known.third, known.knowing);
  const nowhere = replaced();
  for (const { world, first } of [known, nowhere]) world.damage(first, 'wiped');
  expect([known.old.mayReturn, nowhere.old.mayReturn]).toEqual([false, false]);
});

test('[S4] it may not come back because a leaver has taken the last record with it', () => {
  const { world, first, second, old, commit, stale } = replaced();
  commit(second, stale);
  world.destroy(first, 'handed-over');
  expect(old.mayReturn).toBe(false);
});
