import { expect, test } from 'vitest';
import type { Message } from '../../src/core/message.ts';
import { Cluster } from './cluster.ts';
import { bytesIn, holder, PrefixWatcher, trafficOf, valuesIn } from './prefix.fixture.ts';

const key = 'todo/a';

/** One owner, a holder that writes siblings, and a watcher. */
function typing(holds: boolean, alter = (message: Message) => message) {
  const cluster = new Cluster(3, { replication: { n: 1, r: 1, w: 1 } });
  const { network } = cluster.world;
  const send = network.send.bind(network);
  network.send = (from, to, message) => send(from, to, alter(message));
  const [writer = cluster.host(0), reader = cluster.host(0)] = cluster.others(key);
  holder(cluster, writer).until('live');
  const watcher = new PrefixWatcher(cluster, reader, 'todo/', [], holds).until('live');
  cluster.wait(1000);
  /** Returns the pushes that the letter has caused. */
  const type = (letter: string) => {
    const since = cluster.world.now;
    cluster.put(writer, key, letter);
    cluster.wait(100);
    return trafficOf(cluster, since).filter((each) => each.type === 'prefix-changed' && each.states.length > 0);
  };
  return { watcher, type };
}

test.each([true, false])('[PREFIX-15] each further sibling costs one push of one size (held: %s)', (holds) => {
  const { watcher, type } = typing(holds);
  const letters = [...'abcdefghijklmno'];
  const pushes = letters.map(type);
  expect(watcher.items).toEqual([`${key}=${letters}`]);
  expect(pushes.map((each) => [each.length, valuesIn(each)])).toEqual(letters.map(() => [1, 1]));
  const sizes = pushes.slice(1).map(bytesIn);
  expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThan(16);
});

test('[PREFIX-15] a watcher that lacks an omitted version shows no part of the state', () => {
  let isLosing = true;
  const { watcher, type } = typing(true, (message) =>
    isLosing && message.type === 'prefix-changed' ? { ...message, states: [] } : message,
  );
  type('a');
  isLosing = false;
  type('b');
  expect(watcher.log).toEqual([`${key}=a,b`]);
});
