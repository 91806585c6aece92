import { expect, test } from 'vitest';
import type { Input, Ready } from '../../src/core/ready.ts';
import { Cluster } from '../scenarios/cluster.ts';
import type { Host } from '../world/host.ts';
import type { World } from '../world/world.ts';
import { found } from './fixture.ts';
import { OutVotingChecker } from './out-voting.ts';

const none: Ready = {
  writes: undefined,
  reads: [],
  sends: [],
  replies: [],
  notices: [],
  dial: undefined,
  wakeAt: 0,
};
const wake: Input = { type: 'wake' };

/** A ring of four members, the last of which is gone. The test makes up what each member says. */
function told(
  steps: (cluster: Cluster, step: (host: Host, input: Input, ready: Partial<Ready>) => void) => void,
): string[] {
  const cluster = new Cluster(4);
  cluster.crash(cluster.host(3));
  const world: World = cluster.world;
  const checker = new OutVotingChecker(world);
  steps(cluster, (host, input, ready) => checker.stepped(host, input, { ...none, ...ready }));
  return found(world);
}

const asks = (cluster: Cluster): Partial<Ready> => ({
  sends: [{ to: cluster.host(1).id, message: { type: 'absence', node: cluster.host(3).id, ms: 1000 } }],
});
const vote = (cluster: Cluster, from: number): Input => {
  const message = { type: 'absence-vote', node: cluster.host(3).id, agrees: true } as const;
  return { type: 'message', from: cluster.host(from).id, message };
};
const says = (cluster: Cluster): Partial<Ready> => {
  const by = cluster.host(0).id;
  const node = cluster.host(3).id;
  const write = { kind: 'history', history: [{ stamp: [99, by], kind: 'out', node }] } as const;
  return { writes: { id: 1, strict: true, writes: [write] } };
};

test('[MEM-6] a node goes out only if all present members agree', () => {
  const outAfter = (...votes: number[]) =>
    told((cluster, step) => {
      step(cluster.host(0), wake, asks(cluster));
      for (const from of votes) step(cluster.host(0), vote(cluster, from), {});
      step(cluster.host(0), wake, says(cluster));
    });
  expect(outAfter(1, 2)).toEqual([]);
  expect(outAfter(1)).toEqual(['MEM-19']);
  expect(told((cluster, step) => step(cluster.host(0), wake, says(cluster)))).toEqual(['MEM-19']);
});

test('[MEM-6] a member that is alone cannot declare a node out', () => {
  const violations = told((cluster, step) => {
    for (const other of [1, 2]) cluster.crash(cluster.host(other));
    step(cluster.host(0), wake, asks(cluster));
    step(cluster.host(0), wake, says(cluster));
  });
  expect(violations).toEqual(['MEM-19']);
});

test('[MEM-6] a member that agrees to an absence has not heard of the absent node', () => {
  const agrees = (about: number) =>
    told((cluster, step) => {
      const node = cluster.host(about).id;
      const asked: Input = { type: 'message', from: cluster.host(0).id, message: { type: 'absence', node, ms: 1000 } };
      const message = { type: 'absence-vote', node, agrees: true } as const;
      step(cluster.host(1), asked, { sends: [{ to: cluster.host(0).id, message }] });
    });
  expect(agrees(3)).toEqual([]);
  expect(agrees(2)).toEqual(['MEM-19']);
});
