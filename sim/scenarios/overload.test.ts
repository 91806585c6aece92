/**
 * Nodes get more requests than they can handle ([OVR-4]). Hedged requests have a budget, so they do not delay all
 * others.
 */
import { expect, test } from 'vitest';
import { Cluster } from './cluster.ts';

/** Starts puts of new keys at this rate, whatever becomes of them. Returns how long each put took that has ended. */
function load(cluster: Cluster, perSecond: number, seconds: number): () => number[] {
  const begun = new Map<number, number>();
  const took: number[] = [];
  cluster.world.observe({
    stepped: (_host, _input, { replies }) => {
      for (const { id } of replies) if (begun.has(id)) took.push(cluster.world.now - (begun.get(id) ?? 0));
    },
  });
  const begin = cluster.world.now;
  for (let i = 0; i < perSecond * seconds; i++) {
    const at = begin + (i * 1000) / perSecond;
    cluster.world.at(at, () => {
      begun.set(cluster.begin(cluster.host(i % cluster.hosts.length), `${at} ${i}`, 'apple').id, at);
    });
  }
  cluster.wait(seconds * 1000);
  return () => took;
}

const median = (times: readonly number[]): number => times.toSorted((a, b) => a - b)[times.length >> 1] ?? 0;

test('[OVR-1] [GET-3] too much load leaves few hints, and puts are as fast as before 5 s after it', () => {
  // In this mode each put goes alone. Rounds would carry this load.
  const cluster = new Cluster(6, { durability: 'one-strict' });
  cluster.wait(5000);
  for (const host of cluster.hosts) host.stepMs = 5;
  const usual = median(load(cluster, 20, 3)());
  const since = cluster.world.now;
  load(cluster, 180, 4);
  cluster.wait(5000);
  // The saved budget of each node, and one in twenty of the requests that it takes.
  const asked = cluster.mark('put-hedged') + cluster.mark('hedge');
  expect(asked).toBeGreaterThan(50);
  expect(asked).toBeLessThan(320);
  const hints = cluster.sends('store', since).filter(({ message }) => message.hintFor.length > 0);
  const after = load(cluster, 20, 3);
  cluster.wait(2000);
  expect(hints.length).toBeLessThan(200);
  expect(after()).toHaveLength(60);
  expect(median(after())).toBeLessThan(2 * usual);
});

test('[OVR-1] [PUT-3] many puts at once do not wait for an owner that has died', () => {
  const cluster = new Cluster(5);
  cluster.wait(5000);
  const { first, outsider } = cluster.roles('cart');
  // No node has noticed the death yet.
  cluster.world.stop(first, 'crash');
  const begun = cluster.world.now;
  const puts = Array.from({ length: 90 }, (_, i) => cluster.begin(outsider, 'cart', `${i}`));
  cluster.until(() => puts.every(({ replies }) => replies.length > 0), 'the answers');
  expect(cluster.status(outsider, first)).toBe('up');
  expect(cluster.world.now - begun).toBeLessThan(100);
});
