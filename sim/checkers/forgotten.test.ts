import { expect, test } from 'vitest';
import { Cluster, type Setup } from '../scenarios/cluster.ts';
import { batch, found, ready, versionOf, written } from './fixture.ts';
import { ForgottenChecker } from './forgotten.ts';

/** A value is replaced, and a disk forgets that after so many ms. */
function forgets(
  also:
    | 'nobody has it'
    | 'a member has it'
    | 'another disk knows'
    | 'the disk is wiped'
    | 'the key is given up first'
    | 'the disk has refused to give it up',
  after: number,
  setup: Setup = { times: { reapMemory: 20_000, day: 5000 } },
) {
  const cluster = new Cluster(5, setup);
  const { first, second } = cluster.roles('k');
  const { world } = cluster;
  const old = written(world, 'ok');
  const before = versionOf(world, old, ['zzzzzzzzzz', 1]);
  const next = versionOf(world, written(world, 'ok', { seen: [old] }), ['zzzzzzzzzz', 2]);
  const commit = (host: typeof first, write: ReturnType<typeof batch>) => {
    host.disk.write(write, () => undefined);
    world.pass(100);
  };
  const checker = new ForgottenChecker(world);
  world.observe(checker);
  commit(first, batch(1_000_000, [next], [], [before.dot]));
  if (also === 'a member has it') commit(second, batch(1_000_000, [before]));
  if (also === 'another disk knows') commit(second, batch(1_000_000, [next], [], [before.dot]));
  world.pass(after);
  if (also === 'the disk is wiped') world.damage(first, 'wiped');
  else {
    const again = batch(1_000_001, [next]);
    const drop = { kind: 'key', key: 'k', entry: undefined, values: [], drop: [] } as const;
    const refused = ready({ writes: { ...again, writes: [drop] } });
    if (also === 'the disk has refused to give it up') checker.stepped(first, { type: 'wake' }, refused);
    commit(first, also === 'the key is given up first' ? { ...again, writes: [drop, ...again.writes] } : again);
  }
  return { mayReturn: old.mayReturn, found: found(world) };
}

test('[DEL-2] a disk that forgets a replaced write too soon is found', () => {
  expect(forgets('nobody has it', 1000).found).toEqual(['DEL-2']);
  expect(forgets('nobody has it', 16_000).found).toEqual([]);
  expect(forgets('the key is given up first', 1000).found).toEqual([]);
  expect(forgets('the disk has refused to give it up', 1000).found).toEqual([]);
});

test('[S4] a replaced write may come back only if a disk still has it and none knows of the replacement', () => {
  expect(forgets('a member has it', 16_000).mayReturn).toBe(true);
  expect(forgets('nobody has it', 16_000).mayReturn).toBe(false);
  expect(forgets('another disk knows', 16_000).mayReturn).toBe(false);
});
