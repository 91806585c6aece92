import { expect, test } from 'vitest';
import { defaultOptions } from '../../config.ts';
import type { NodeId } from '../../ids.ts';
import type { Message } from '../../message.ts';
import { RingNode } from '../../node.ts';
import type { Ready } from '../../ready.ts';
import { checkpoint } from '../ring/fold.ts';
import { type MembershipHistory, type RingEvent, unite } from '../ring/history.ts';
import { DeltaLog, newIn } from './delta-log.ts';

const nodes = ['a', 'b', 'c', 'd', 'e'].map((name) => name.padEnd(12, 'x'));
const join = (lamport: number, node: NodeId, zone = node): RingEvent => ({
  stamp: [lamport, node],
  kind: 'join',
  node,
  weight: 1,
  zone,
});
const [a = '', b = '', c = '', d = '', e = ''] = nodes;
const found: RingEvent = { stamp: [1, a], kind: 'found', partitions: 256, n: 3, r: 2, w: 2 };
const history: MembershipHistory = [found, join(2, a), join(3, b)];

test('[MEM-2] the events since a digest are those of all later changes, in the order of stamps', () => {
  const deltaLog = new DeltaLog();
  const [late, early] = [join(9, c), join(5, d)];
  deltaLog.add('one', history, [...history, late]);
  deltaLog.add('two', [...history, late], [...history, early, late]);
  expect(deltaLog.since('one')).toEqual([early, late]);
  expect(deltaLog.since('two')).toEqual([early]);
  expect(deltaLog.since('three')).toBeUndefined();
});

test('[MEM-2] the events before a fold, or before a replaced event, are unknown', () => {
  const deltaLog = new DeltaLog();
  deltaLog.add('one', history, [...history, join(4, c)]);
  deltaLog.add('two', history, checkpoint(history));
  expect(deltaLog.since('one')).toBeUndefined();
  const other = unite(history, [join(3, b, '')]);
  deltaLog.add('three', history, other);
  expect(deltaLog.since('three')).toEqual(other.slice(2));
});

test('[MEM-2] the events of one history that another one lacks are found', () => {
  expect(newIn(history, [])).toEqual(history);
  expect(newIn(history, [join(2, a)])).toEqual([found, join(3, b)]);
  expect(newIn([], history)).toEqual([]);
});

/** Two linked members, each with its history on disk. All their messages except pings are delivered. */
class Pair {
  readonly cores: ReadonlyMap<NodeId, RingNode>;
  readonly told: Message[] = [];
  #now = 1;

  constructor(histories: ReadonlyMap<NodeId, MembershipHistory>) {
    this.cores = new Map(
      [...histories.keys()].map((self) => [self, new RingNode({ ...defaultOptions, self, seed: 1 })]),
    );
    for (const [self, core] of this.cores) {
      const opened = { storeId: self.replaceAll('x', 'y'), epoch: 2, history: histories.get(self) ?? [], entries: [] };
      this.#carry(self, core.step(++this.#now, { type: 'opened', opened }));
    }
    for (const [self] of this.cores)
      for (const [peer] of this.cores) if (peer !== self) this.step(self, { type: 'peer-up', peer });
  }

  step(self: NodeId, input: Parameters<RingNode['step']>[1]): void {
    const ready = this.cores.get(self)?.step(++this.#now, input);
    if (ready) this.#carry(self, ready);
  }

  #carry(self: NodeId, { sends, writes }: Ready): void {
    if (writes) this.step(self, { type: 'written', id: writes.id });
    for (const { to, message } of sends) {
      if (message.type === 'ping' || message.type === 'pong') continue;
      if (this.told.push(message) > 1000) throw new Error('they talk without end');
      if (this.cores.has(to)) this.step(to, { type: 'message', from: self, message });
    }
  }

  members(self: NodeId): string[] {
    return (this.cores.get(self)?.view().members ?? []).map(({ id }) => id);
  }
}

test('[MEM-2] a change travels by itself: an up-to-date node is sent no history', () => {
  const pair = new Pair(new Map([a, b].map((self) => [self, history])));
  pair.told.length = 0;
  pair.step(a, { type: 'request', id: 1, request: { kind: 'join', time: 1 } });
  pair.step(a, { type: 'message', from: c, message: { type: 'history', events: [...history, join(4, c)] } });
  expect(pair.members(b)).toEqual([a, b, c]);
  const news = pair.told.filter(({ type }) => type === 'news');
  expect(news.map((message) => (message.type === 'news' ? message.events.length : 0))).toEqual([0, 1]);
  expect(pair.told.filter(({ type }) => type === 'history')).toEqual([]);
});

test.each([
  ['each has something', [...history, join(4, c)], [...history, join(4, d)]],
  ['one has folded what the other has heard of late', checkpoint([...history, join(6, c)]), [...history, join(4, d)]],
  ['one has folded, and more', [...checkpoint([...history, join(6, c)]), join(8, e)], [...history, join(4, d)]],
  ['both have folded other things', checkpoint([...history, join(4, c)]), checkpoint([...history, join(5, d)])],
  ['one has nothing', history, []],
  ['they name one stamp for two events', history, [found, join(2, a), join(3, b, '')]],
])('[MEM-2] two that differ come to one history: %s', (_, first, second) => {
  const pair = new Pair(new Map([a, b].map((self, at) => [self, at === 0 ? first : second])));
  for (const self of [a, b]) pair.step(self, { type: 'request', id: 1, request: { kind: 'join', time: 1 } });
  const rings = [...pair.cores.values()].map((core) => core.explain('key').walk);
  expect(rings[0]?.length).toBeGreaterThan(0);
  expect(rings[0]).toEqual(rings[1]);
});

test('[MEM-2] of two events under one stamp, news has the one that all nodes keep', () => {
  const deltaLog = new DeltaLog();
  const [one, other] = [join(4, c), join(4, c, 'elsewhere')];
  deltaLog.add('before', history, unite(history, [one]));
  deltaLog.add('after', unite(history, [one]), unite(history, [other]));
  expect(deltaLog.since('before')).toEqual(unite([one], [other]));
});
