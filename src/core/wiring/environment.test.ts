import { expect, test } from 'vitest';
import { defaultOptions, ringTimesOf } from '../config.ts';
import type { RingEvent } from '../dynamo/ring/history.ts';
import { RingNode } from '../node.ts';
import { compose } from './compose.ts';

const [self, near, far] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb', 'cccccccccccc'] as const;
const config: RingEvent = {
  stamp: [9, near],
  kind: 'config',
  n: 1,
  r: 1,
  w: 1,
  times: { ...ringTimesOf(defaultOptions.times), hedgeAfter: 77 },
};

/** A node of a ring of three, with a link to one of the others. */
function environment(...more: RingEvent[]) {
  const options = { ...defaultOptions, self, seed: 1 };
  const parts = compose(options);
  const node = new RingNode(options, parts);
  const joins = [self, near, far].map(
    (name, i): RingEvent => ({ stamp: [i + 2, name], kind: 'join', node: name, weight: 1, zone: name }),
  );
  const found: RingEvent = { stamp: [1, self], kind: 'found', partitions: 16, n: 1, r: 1, w: 1 };
  node.step(1, {
    type: 'opened',
    opened: { storeId: self, epoch: 1, history: [found, ...joins, ...more], entries: [] },
  });
  node.step(2, { type: 'peer-up', peer: near });
  return { env: parts.env, node };
}

test('a node can be used while its link answers; itself, always', () => {
  const { env, node } = environment();
  expect([self, near, far].map((name) => env.reach.isUsable(name))).toEqual([true, true, false]);
  node.step(3, { type: 'peer-down', peer: near });
  expect(env.reach.isUsable(near)).toBe(false);
});

test('each partition is owned by one of a ring with n = 1', () => {
  const { env } = environment();
  const owned = Array.from({ length: 16 }, (_, partition) => env.placement.owns(partition)).filter(Boolean).length;
  expect(owned).toBeGreaterThan(3);
  expect(owned).toBeLessThan(8);
  const key = Array.from({ length: 100 }, (_, i) => `key${i}`).find(
    (name) => env.placement.preferenceOf(name).primaries[0] === self,
  );
  expect(key).toBeDefined();
});

test('[CFG-1] the ring’s times hold if it has set any, else the node’s own', () => {
  expect(environment().env.times.hedgeAfter).toBe(defaultOptions.times.hedgeAfter);
  const { times } = environment(config).env;
  expect([times.hedgeAfter, times.gossip]).toEqual([77, defaultOptions.times.gossip]);
});

test('[XFER-1] a node that announces copies of others’ partitions may hold some of their keys', () => {
  const { env, node } = environment();
  const partition = Array.from({ length: 16 }, (_, i) => i).find((i) => env.placement.owns(i)) ?? 0;
  expect(env.inventory.nonOwnersWith(partition)).toEqual([]);
  const status = {
    type: 'status',
    digest: 'other',
    stored: true,
    extras: [partition],
    hints: [],
    hidden: false,
    leaves: false,
    uptime: 0,
  } as const;
  node.step(3, { type: 'message', from: near, message: status });
  expect(env.inventory.nonOwnersWith(partition)).toEqual([near]);
});

test('[XFER-1] a node that had the ring before this one has said already what it holds', () => {
  const joins: RingEvent = { stamp: [10, far], kind: 'join', node: 'dddddddddddd', weight: 9, zone: 'd' };
  const another: RingEvent = { stamp: [11, far], kind: 'join', node: 'eeeeeeeeeeee', weight: 1, zone: 'e' };
  const history = (...events: RingEvent[]) =>
    ({ type: 'message', from: near, message: { type: 'history', events } }) as const;
  const [greeting] = environment(joins, another).node.step(3, { type: 'peer-up', peer: far }).sends;
  if (greeting?.message.type !== 'status') throw new Error('a new peer is greeted');
  const status = { ...greeting.message, extras: [] };
  const held = (isTold: boolean): number => {
    const { env, node } = environment();
    if (isTold) node.step(3, { type: 'message', from: near, message: status });
    // One event after the other: by the first alone the peer is ahead, and may hold what it lost.
    node.step(4, history(joins));
    node.step(5, history(another));
    return Array.from({ length: 16 }, (_, partition) => env.inventory.nonOwnersWith(partition)).filter((some) =>
      some.includes(near),
    ).length;
  };
  expect(held(false)).toBeGreaterThan(0);
  expect(held(true)).toBe(0);
});
