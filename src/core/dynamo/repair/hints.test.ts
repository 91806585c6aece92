import { expect, test, vi } from 'vitest';
import { defaultOptions } from '../../config.ts';
import { limits } from '../../limits.ts';
import { RingNode } from '../../node.ts';
import { compose } from '../../wiring/compose.ts';
import { nothingReaped } from '../extensions/forgetting.ts';
import { asHint, open } from '../replica/opened.fixture.ts';
import { Replica } from '../replica/replica.ts';
import { ValueReader } from '../replica/value-reader.ts';
import type { RingEvent } from '../ring/history.ts';
import { Hints } from './hints.ts';
import { Outgoing } from './outgoing.ts';
import { RefusingPeers } from './refusing-peers.ts';

const self = 'aaaaaaaaaaaa';
const dead = 'bbbbbbbbbbbb';
const back = 'cccccccccccc';

class CountingReplica extends Replica {
  looks = 0;

  override indexed(key: string) {
    this.looks += 1;
    return super.indexed(key);
  }
}

function setUp(hints: readonly { readonly key: string; readonly owner: string; readonly size: number }[]) {
  const options = { ...defaultOptions, self, seed: 1 };
  const parts = compose(options);
  const node = new RingNode(options, parts);
  const join = (name: string, at: number): RingEvent => {
    return { stamp: [at, name], kind: 'join', node: name, weight: 1, zone: name };
  };
  const history: RingEvent[] = [
    { stamp: [1, self], kind: 'found', partitions: 16, n: 2, r: 2, w: 2 },
    ...[self, dead, back].map((name, i) => join(name, i + 2)),
  ];
  const opened = { storeId: self, epoch: 1, history, entries: [] };
  node.step(1, { type: 'opened', opened });
  node.step(2, { type: 'peer-up', peer: back });
  const replica = new CountingReplica(parts.env.out, limits, { reaped: nothingReaped });
  open(replica, opened);
  // Keys of which the other two are the owners.
  const isForeign = (key: string) => !parts.env.placement.preferenceOf(key).primaries.includes(self);
  for (const { key: name, owner, size } of hints) {
    const key = Array.from({ length: 100 }, (_, i) => `${name}.${i}`).find(isForeign) ?? '';
    const version = { dot: ['x', 1], size, time: 0, value: new Uint8Array(size) } as const;
    const state = { seen: [['x', 0, [1, 1]]], live: size === 0 ? [] : [version] } as const;
    replica.ended(replica.merge(key, state, asHint([owner])) ?? 0, true, 0);
    parts.env.out.take(0);
  }
  const { env } = parts;
  // As behind a relay, the node does not see the progress of its messages.
  vi.spyOn(env.reach, 'isDirectPeer').mockReturnValue(false);
  vi.spyOn(env.pacing.uplink, 'longestFor').mockReturnValue(Number.POSITIVE_INFINITY);
  vi.spyOn(env.copies, 'stateToSend').mockImplementation((key) => replica.state(key));
  const refusing = new RefusingPeers(env);
  const outgoing = new Outgoing({ env, refusing, values: new ValueReader(env, replica, parts.loader) });
  const sent = (): number[] => {
    outgoing.stepped();
    return env.out
      .take(0)
      .sends.flatMap(({ message }) => (message.type === 'store' || message.type === 'offer' ? [message.id] : []));
  };
  return { node, replica, sent, outgoing, delivery: new Hints(env, replica, outgoing, refusing) };
}

test('[HINT-1] an ack does not search all hints for those of one owner', () => {
  const of = (owner: string, count: number) => {
    return Array.from({ length: count }, (_, i) => ({ key: `${owner}${i}`, owner, size: 0 }));
  };
  const { replica, sent, outgoing, delivery } = setUp([...of(dead, 1000), ...of(back, 100)]);
  replica.looks = 0;
  delivery.deliver(back);
  let delivered = 0;
  for (let ids = sent(); ids.length > 0; ids = sent()) {
    delivered += ids.length;
    for (const id of ids) outgoing.answered(back, { type: 'stored', id: id, strict: true });
  }
  expect([delivered, replica.hints.size]).toEqual([100, 1000]);
  expect(replica.looks).toBeLessThan(1500);
});

test('[HINT-1] hints under way to an owner are bounded in bytes, too', () => {
  const large = Array.from({ length: 16 }, (_, i) => ({ key: `large${i}`, owner: back, size: 1_000_000 }));
  const { replica, sent, outgoing, delivery } = setUp(large);
  delivery.deliver(back);
  const counts: number[] = [];
  for (let ids = sent(); ids.length > 0; ids = sent()) {
    counts.push(ids.length);
    for (const id of ids) outgoing.answered(back, { type: 'stored', id, strict: true });
  }
  expect(counts).toEqual([2, 3, 5, 5, 1]);
  expect(replica.hints.size).toBe(0);
});

test('[HINT-1] a hint of several messages stays until the last is acknowledged, even if one is answered twice', () => {
  const { replica, sent, outgoing, delivery } = setUp([{ key: 'large', owner: back, size: 1_000_000 }]);
  const [key = ''] = replica.hints.keys();
  const seen = [['y', 0, [1, 2]]] as const;
  const live = [1, 2].map((n) => ({ dot: ['y', n], size: 900_000, time: 0, value: new Uint8Array(900_000) }) as const);
  replica.ended(replica.merge(key, { seen, live }, asHint([back])) ?? 0, true, 0);
  sent();
  delivery.deliver(back);
  const dots = replica.state(key).live.map(({ dot }) => dot);
  for (const lacking of [dots, dots.slice(2)]) {
    const [id = 0, ...more] = sent();
    outgoing.answered(back, { type: 'lacking', id, dots: lacking });
    outgoing.answered(back, { type: 'lacking', id, dots: lacking });
    expect([more, replica.hints.size]).toEqual([[], 1]);
  }
  outgoing.answered(back, { type: 'stored', id: sent()[0] ?? 0, strict: true });
  expect(replica.hints.size).toBe(0);
});

test('[HINT-1] [NET-1] a large copy on its way through a relay is not sent again before it can have come', () => {
  const { node, sent, outgoing, delivery } = setUp([{ key: 'large', owner: back, size: 1_000_000 }]);
  const { requestTimeout } = defaultOptions.times;
  const again = (at: number): number => {
    node.step(at, { type: 'wake' });
    outgoing.tick();
    delivery.scan();
    return sent().length;
  };
  delivery.deliver(back);
  expect(sent()).toHaveLength(1);
  // 128 kilobits a second are 16 bytes a ms.
  const late = requestTimeout + 1_000_000 / 16;
  expect([again(requestTimeout * 2), again(late), again(late + 1000)]).toEqual([0, 0, 1]);
});
