import { expect, test } from 'vitest';
import { defaultOptions } from '../../config.ts';
import type { Message, MessageOf } from '../../message.ts';
import { RingNode } from '../../node.ts';
import type { Input, Ready } from '../../ready.ts';
import type { RingEvent } from '../ring/history.ts';

const [self, peer] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb'] as const;

/** A node that has begun to compare the one partition with the other member. */
function comparing() {
  const node = new RingNode({ ...defaultOptions, self, seed: 1 });
  let now = 0;
  const sent: Message[] = [];
  const step = (input: Input, ms = 1): Ready => {
    now += ms;
    const ready = node.step(now, input);
    sent.push(...ready.sends.map(({ message }) => message));
    if (ready.writes) step({ type: 'written', id: ready.writes.id });
    return ready;
  };
  const hear = (message: Message, ms = 1) => step({ type: 'message', from: peer, message }, ms);
  const last = <T extends Message['type']>(type: T): MessageOf<T> => {
    const found = sent.findLast((message): message is MessageOf<T> => message.type === type);
    if (found === undefined) throw new Error(`no ${type} was sent`);
    return found;
  };
  const join = (name: string, at: number): RingEvent => {
    return { stamp: [at, name], kind: 'join', node: name, weight: 1, zone: name };
  };
  const found: RingEvent = { stamp: [1, self], kind: 'found', partitions: 1, n: 2, r: 1, w: 1 };
  const history = [found, join(self, 2), join(peer, 3)];
  step({ type: 'opened', opened: { storeId: self, epoch: 1, history, entries: [] } });
  step({ type: 'peer-up', peer });
  step({ type: 'wake' }, 1000);

  return { step, hear, last, history, id: last('compare').id };
}

test('[AE-1] a peer that is due when a comparison ends is compared with again', () => {
  const { hear, last, history, id } = comparing();
  const news: RingEvent = { stamp: [4, peer], kind: 'weight', node: peer, weight: 2 };
  hear({ type: 'history', events: [...history, news] });
  hear({ type: 'compared', id, differ: [], foreign: [0] });
  expect(last('compare').id).not.toBe(id);
});

test('[AE-1] a comparison that waits for a copy in vain ends, though other keys still move', () => {
  const { hear, last, id } = comparing();
  hear({ type: 'compared', id, differ: [{ partition: 0, branches: ['another'] }], foreign: [] });
  hear({ type: 'leaves', id, partition: 0, leaves: [[0, 'another']] });
  const state = { seen: [['x', 0, [1, 1]]], live: [{ dot: ['x', 1], size: 1, time: 0 }] } as const;
  const listed = { key: 'cart', ...state, stored: true } as const;
  hear({ type: 'listed', id, partition: 0, entries: [listed], more: false });
  expect(last('want').keys).toEqual([['cart', []]]);

  // The copy that the node has asked for never comes. Requests of the peer do not count as progress.
  for (let i = 0; i < 20 && last('compare').id === id; i++) {
    hear({ type: 'load', id: 1, key: 'other', dots: [] }, 1000);
  }
  expect(last('compare').id).not.toBe(id);
});

test('[AE-5] a former owner that has handed over its keys waits quietly for an absent owner', () => {
  const { step, hear, last, history, id: first } = comparing();
  hear({ type: 'compared', id: first, differ: [], foreign: [] });
  const state = { seen: [['x', 0, [1, 1]]], live: [] } as const;
  hear({ type: 'store', id: 1, key: 'cart', reason: 'sync', strict: true, hintFor: [], ...state });
  const absent = 'cccccccccccc';
  const news: RingEvent[] = [
    { stamp: [4, absent], kind: 'join', node: absent, weight: 1, zone: absent },
    { stamp: [5, self], kind: 'leave', node: self },
  ];
  hear({ type: 'history', events: [...history, ...news] });
  const { id } = last('compare');
  hear({ type: 'compared', id, differ: [{ partition: 0, branches: [] }], foreign: [] });
  hear({ type: 'leaves', id, partition: 0, leaves: [] });
  hear({ type: 'listed', id, partition: 0, entries: [], more: false });
  hear({ type: 'stored', id: last('store').id, strict: true });
  expect(last('synced').partitions).toEqual([0]);

  for (let i = 0; i < 4; i++) {
    hear({ type: 'load', id: 1, key: 'other', dots: [] });
    step({ type: 'wake' }, 500);
  }
  expect(last('compare').id).toBe(id);
});
