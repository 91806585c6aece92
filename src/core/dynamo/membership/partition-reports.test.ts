import { expect, test } from 'vitest';
import { defaultOptions } from '../../config.ts';
import type { Message } from '../../message.ts';
import { RingNode } from '../../node.ts';
import type { Input } from '../../ready.ts';
import { foldHistory } from '../ring/fold.ts';
import type { RingEvent } from '../ring/history.ts';

const names = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb', 'cccccccccccc'];
const found: RingEvent = { stamp: [1, 'a'], kind: 'found', partitions: 1, n: 1, r: 1, w: 1 };
const joins = names.map(
  (node, at): RingEvent => ({ stamp: [at + 2, node], kind: 'join', node, weight: 1, zone: node }),
);
const ownerOf = (history: readonly RingEvent[]) => foldHistory(history).owners[0] ?? '';

test('[XFER-1] a node always names what it holds of others, even while a hint becomes a plain copy', () => {
  const history = [found, ...joins];
  const gone = ownerOf(history);
  const left: RingEvent = { stamp: [9, gone], kind: 'leave', node: gone };
  const heir = ownerOf([...history, left]);
  const [self = ''] = names.filter((name) => name !== gone && name !== heir);
  const node = new RingNode({ ...defaultOptions, self, seed: 1 });
  const told: Message[] = [];
  let now = 0;
  const step = (input: Input) => {
    const { sends, writes } = node.step(++now, input);
    told.push(...sends.map(({ message }) => message));
    return writes;
  };
  const written = (writes: ReturnType<typeof step>) => writes && step({ type: 'written', id: writes.id });
  written(step({ type: 'opened', opened: { storeId: self, epoch: 1, history, entries: [] } }));
  written(step({ type: 'peer-up', peer: heir }));
  const state = { seen: [['x', 0, [1, 1]]], live: [] } as const;
  const hint = { type: 'store', id: 1, key: 'cart', ...state, hintFor: [gone], reason: 'put', strict: true } as const;
  written(step({ type: 'message', from: heir, message: hint }));
  told.length = 0;
  const writes = step({ type: 'message', from: heir, message: { type: 'history', events: [...history, left] } });
  written(writes);
  for (let i = 0; i < 20; i++) step({ type: 'wake' });
  const named = told.flatMap((message) => (message.type === 'status' ? [[...message.extras, ...message.hints]] : []));
  expect(named.length).toBeGreaterThan(0);
  for (const partitions of named) expect(partitions).toEqual([0]);
});
