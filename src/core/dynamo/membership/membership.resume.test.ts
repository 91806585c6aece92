import { expect, test } from 'vitest';
import { defaultOptions } from '../../config.ts';
import { RingNode } from '../../node.ts';

const self = 'aaaaaaaaaaaa';

test('[RING-14] a node that is opened again says its new weight or zone, and nothing else', () => {
  const joined = [
    { stamp: [1, self], kind: 'found', partitions: 256, n: 3, r: 2, w: 2 },
    { stamp: [2, self], kind: 'join', node: self, weight: 1, zone: 'home' },
  ] as const;
  const resume = (weight: number, zone: string) => {
    const node = new RingNode({ ...defaultOptions, self, seed: 1, weight, zone });
    node.step(1, { type: 'opened', opened: { storeId: 'cccccccccccc', epoch: 2, history: joined, entries: [] } });
    node.step(2, { type: 'request', id: 1, request: { kind: 'join', time: 0 } });
    const { self: own, ring } = node.view();
    return { weight: own.weight, zone: own.zone, events: ring.history };
  };
  expect(resume(1, 'home')).toEqual({ weight: 1, zone: 'home', events: 2 });
  expect(resume(2, 'home')).toEqual({ weight: 2, zone: 'home', events: 3 });
  expect(resume(2, 'away')).toEqual({ weight: 2, zone: 'away', events: 4 });
});

test('[MEM-9] a running member that hears of its removal, or of an earlier leave, joins again', () => {
  const other = 'bbbbbbbbbbbb';
  const joined = [
    { stamp: [1, self], kind: 'found', partitions: 256, n: 3, r: 2, w: 2 },
    { stamp: [2, self], kind: 'join', node: self, weight: 1, zone: 'home' },
    { stamp: [3, other], kind: 'join', node: other, weight: 1, zone: 'away' },
  ] as const;
  const node = new RingNode({ ...defaultOptions, join: 'now', self, seed: 1, zone: 'home' });
  node.step(1, { type: 'opened', opened: { storeId: 'cccccccccccc', epoch: 2, history: joined, entries: [] } });
  node.step(2, { type: 'request', id: 1, request: { kind: 'join', time: 0 } });
  node.step(3, { type: 'peer-up', peer: other });
  const events = [...joined, { stamp: [4, other], kind: 'remove', node: self }] as const;
  node.step(4, { type: 'message', from: other, message: { type: 'history', events } });
  expect(node.view().members.find(({ id }) => id === self)?.status).toBe('up');
  expect(node.view().ring.history).toBe(5);

  node.step(5, { type: 'request', id: 2, request: { kind: 'remove', node: self } });
  const { sends } = node.step(6, { type: 'message', from: other, message: { type: 'history', events } });
  expect(node.view().members.find(({ id }) => id === self)?.status).toBe('up');
  // The others are told at once.
  expect(sends.map(({ message }) => message.type)).toContain('status');

  node.step(7, { type: 'request', id: 3, request: { kind: 'leave' } });
  expect(node.view().members.find(({ id }) => id === self)?.status).toBe('left');
});

test('[RING-2] a full history takes no more events, and an alarm names the member that keeps it from being folded', () => {
  const other = 'bbbbbbbbbbbb';
  const left = Array.from({ length: 9898 }, (_, i) => ({ stamp: [i + 2, other], kind: 'leave', node: other }) as const);
  const history = [
    { stamp: [1, other], kind: 'found', partitions: 8, n: 3, r: 2, w: 2 },
    ...left,
    { stamp: [10_000, other], kind: 'join', node: other, weight: 1, zone: '' },
  ] as const;
  const node = new RingNode({ ...defaultOptions, join: 'now', self, seed: 1 });
  node.step(1, { type: 'peer-up', peer: other });
  node.step(2, { type: 'opened', opened: { storeId: 'cccccccccccc', epoch: 2, history, entries: [] } });
  const { replies } = node.step(3, { type: 'request', id: 1, request: { kind: 'join', time: 0 } });
  expect(replies).toEqual([{ id: 1, reply: { kind: 'failed', error: 'history' } }]);
  node.step(600, { type: 'wake' });
  expect(node.view().alarms).toMatchObject([{ code: 'history-long', message: expect.stringContaining(other) }]);
});
