import { expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster } from './cluster.ts';

/** The keys that each node within reach lists, by its id. */
function listed(cluster: Cluster, by: Host, prefix = '', after = '') {
  const reply = cluster.answer(by, { kind: 'keys', prefix, after });
  if (reply.kind !== 'keys') throw new Error(`keys were answered by ${reply.kind}`);
  return reply.listed;
}

test('[KEY-3] a node lists all keys that it holds: also hints, deletions, and writes that are not on disk yet', () => {
  const cluster = new Cluster(5, { times: { syncInterval: 1e9 } });
  const { first, third, spare, outsider } = cluster.roles('cart');
  cluster.crash(third);
  cluster.put(first, 'cart', 'apple', { w: 3 });
  expect(cluster.role(spare, 'cart')).toBe('hint');
  cluster.put(first, 'list', 'tea', { w: 3 });
  cluster.put(first, 'list', undefined, { ...cluster.get(first, 'list'), w: 3 });
  cluster.freeze(spare);
  const answers = listed(cluster, outsider);
  expect([...answers.keys()].sort()).toEqual(
    cluster
      .except(third)
      .map(({ id }) => id)
      .sort(),
  );
  expect(answers.get(spare.id)?.entries.map(({ key }) => key)).toContain('cart');
  const list = [...answers.values()].flatMap(({ entries }) => entries.filter(({ key }) => key === 'list'));
  expect(list.length).toBeGreaterThan(1);
  for (const { seen, live } of list) expect([seen.length > 0, live.length]).toEqual([true, 0]);
});

test('[KEY-3] keys are listed in order, page by page', () => {
  const cluster = new Cluster(1, { limits: { listKeys: 3 } });
  const host = cluster.host(0);
  for (const key of ['b/4', 'b/2', 'a', 'b/1', 'c', 'b/3', 'b/5']) cluster.put(host, key, 'x');
  const page = (after: string) => {
    const { entries = [], more, left } = listed(cluster, host, 'b/', after).get(host.id) ?? {};
    return [entries.map(({ key }) => key).join(' '), more, left];
  };
  expect(page('')).toEqual(['b/1 b/2 b/3', true, 2]);
  expect(page('b/3')).toEqual(['b/4 b/5', false, 0]);
});

test('[KEY-7] if owners took over while all former ones were away, they say that they may lack keys', () => {
  const cluster = new Cluster(3, { times: { outAfter: 30_000 } });
  const [one, two, three] = [cluster.host(0), cluster.host(1), cluster.host(2)];
  cluster.put(one, 'cart', 'apple', { w: 3 });
  const lacking = () => [...listed(cluster, one).values()].map(({ partial = [] }) => partial.length);
  expect(lacking()).toEqual([0, 0, 0]);
  const [four, five] = [cluster.join(), cluster.join()];
  for (const host of [one, two, three]) cluster.crash(host);
  cluster.until(
    () => cluster.status(four, one) === 'out' && cluster.status(five, one) === 'out',
    'the former owners to be out',
  );
  for (const { partial = [] } of listed(cluster, four).values()) expect(partial.length).toBeGreaterThan(0);
  const reply = cluster.answer(four, { kind: 'keys', prefix: '', after: '' });
  expect(reply).toMatchObject({ unreached: { length: 3 }, coverage: expect.toSatisfy((share) => share < 1) });
});
