/** The lesson of repair: two replicas find what one of them lacks, without sending all their data. */
import { holders } from './question.ts';
import type { Lesson } from './recording.ts';

export const repair: Lesson = {
  name: 'repair',
  title: 'How is a lost copy found?',
  about: 'Owners compare a short hash and look closer only where it differs.',
  paper: { technique: 'Anti-entropy with Merkle trees', section: '4.7' },
  rules: [{ id: 'AE-1', test: 'sim/scenarios/anti-entropy.test.ts' }],
  detail: { tree: true },
  question: {
    text: 'Suppose Ant, Bee and Dog lose all their data. Which tabs have the apple half a minute later?',
    wrong: 'That tab does not own the cart, so it never had the apple and does not need it.',
    missing: 'One copy is left, and owners compare what they have.',
    right: 'One copy was enough: both owners worked out what they were missing.',
    happens({ cluster, cast: { a, b, d } }) {
      for (const host of [a, b, d]) cluster.wipe(host);
      cluster.wait(30_000);
    },
    answer: (nodes) => holders(nodes, 'apple'),
  },
  tell({ cluster, cast: { a, c }, step }) {
    cluster.put(a, 'cart', 'apple', { w: 3 });
    cluster.wait(20);
    step('An apple is on three disks. Each owner summarizes all keys in a partition as one hash: the root of a tree.', {
      roots: true,
    });
    cluster.wipe(c);
    const { now } = cluster.world;
    step('Cat’s browser clears its storage. The apple is gone there, and Cat cannot know what is missing.', {
      roots: true,
    });
    cluster.until(
      () => cluster.sends('compared', now).some(({ message }) => message.differ.length > 0),
      'a difference',
    );
    step('So Cat compares its roots with those of the other owners at once. They differ: something is missing.', {
      roots: true,
    });
    cluster.until(() => cluster.arrivals('listed', now).length > 0, 'the keys');
    step('They follow the differences down the tree: to a branch, to a leaf, to a single key.', { roots: true });
    cluster.until(() => cluster.onDisk(c, 'cart').length > 0, 'the copy');
    cluster.wait(12);
    step('Ant and Bee send the apple, and nothing else. The roots are equal again.', { roots: true });
    cluster.wait(20_000);
    step('Owners keep comparing, every ten seconds: one short message and its answer, however many keys there are.', {
      roots: true,
    });
  },
};
