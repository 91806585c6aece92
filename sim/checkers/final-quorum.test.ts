import { expect, test } from 'vitest';
import { Cluster, must } from '../scenarios/cluster.ts';
import { FinalQuorumChecker } from './final-quorum.ts';
import { found, ready } from './fixture.ts';

test.each([
  ['is found if another disk still has its leave', false, ['L2']],
  ['is right if its leave has vanished with the last disk that had it', true, []],
])('[L2] `under` for a leaver that counts as out %s', (_, isWitnessLost, expected) => {
  const cluster = new Cluster(5, { times: { outAfter: 5000 } });
  const reader = cluster.host(0);
  const leaver = cluster.host(2);
  const witnesses = cluster.hosts.slice(3);
  const checker = new FinalQuorumChecker(cluster.world);
  cluster.world.observe(checker);
  cluster.cut(cluster.hosts.slice(0, 2), [leaver, ...witnesses]);
  cluster.answer(leaver, { kind: 'leave' });
  for (const host of [leaver, ...(isWitnessLost ? witnesses : [])]) cluster.world.destroy(host, 'handed-over');
  cluster.until(() => cluster.status(reader, leaver) === 'out', 'the leaver to be out');
  checker.judgeUnder('key', reader, 'a read');
  expect(found(cluster.world)).toEqual(expected);
});

test('[L2] `under` after a lost value is right only at the single owner of the key', () => {
  const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 } });
  const owner = must(cluster.owners('key')[0], 'an owner');
  const other = must(cluster.except(owner)[0], 'another node');
  const checker = new FinalQuorumChecker(cluster.world);
  for (const host of [other, owner]) {
    checker.stepped(host, { type: 'wake' }, ready({ notices: [{ kind: 'mark', name: 'value-lost' }] }));
    checker.judgeUnder('key', other, 'a read');
    expect(found(cluster.world)).toEqual(['L2']);
  }
});
