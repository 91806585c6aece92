import { expect, test } from 'vitest';
import { defaultOptions } from '../../config.ts';
import { RingNode } from '../../node.ts';
import { foldHistory } from '../ring/fold.ts';
import type { MembershipHistory } from '../ring/history.ts';
import { movesBetween } from '../ring/preference.ts';

const nodes = Array.from({ length: 60 }, (_, i) => `node${i}`.padEnd(12, 'x'));
const joined: MembershipHistory = [
  { stamp: [1, 'a'], kind: 'found', partitions: 256, n: 3, r: 2, w: 2 },
  ...nodes.map((node, i) => ({ stamp: [i + 2, node], kind: 'join', node, weight: 1, zone: node }) as const),
];
const newcomer = 'zzzzzzzzzzzz';
const after: MembershipHistory = [
  ...joined,
  { stamp: [99, newcomer], kind: 'join', node: newcomer, weight: 1, zone: 'new' },
];

/** The nodes that a member of that ring tells when it hears of the newcomer. */
function told(self: string): string[] {
  const node = new RingNode({ ...defaultOptions, self, seed: 1 });
  node.step(1, { type: 'opened', opened: { storeId: 'cccccccccccc', epoch: 2, history: joined, entries: [] } });
  for (const peer of nodes) if (peer !== self) node.step(2, { type: 'peer-up', peer });
  const { sends } = node.step(3, {
    type: 'message',
    from: nodes[0] ?? '',
    message: { type: 'history', events: after },
  });
  return sends.flatMap(({ to, message }) => (message.type === 'status' ? [to] : []));
}

test('[MEM-2] in a large ring a node tells some others, or all if it has lost a partition', () => {
  const lost = movesBetween(foldHistory(joined), foldHistory(after));
  expect(lost.size).toBeGreaterThan(0);
  expect(lost.size).toBeLessThan(nodes.length - 1);
  for (const self of nodes.slice(1)) {
    const peers = told(self);
    expect(new Set(peers).size).toBe(peers.length);
    expect(peers.length, self).toBe(lost.has(self) ? nodes.length - 1 : 8);
  }
});

test('[MEM-5] [MEM-6] a node dials the members, and the 32 nodes that went out last', () => {
  const gone = Array.from({ length: 50 }, (_, i) => `gone${i}`.padEnd(12, 'x'));
  const events = gone.flatMap((node, i) => [
    { stamp: [100 + 2 * i, node], kind: 'join', node, weight: 1, zone: node } as const,
    { stamp: [101 + 2 * i, nodes[0] ?? ''], kind: 'out', node } as const,
  ]);
  const [self = '', ...others] = nodes;
  const node = new RingNode({ ...defaultOptions, self, seed: 1 });
  const history = [...joined, ...events];
  const { dial } = node.step(1, {
    type: 'opened',
    opened: { storeId: 'cccccccccccc', epoch: 2, history, entries: [] },
  });
  expect(dial?.toSorted()).toEqual([...others, ...gone.slice(-32)].toSorted());
});
