/** The lesson of repair: two replicas find what one of them lacks, without sending all their data. A get finds it sooner. */

import type { Host } from '../world/host.ts';
import { holders } from './question.ts';
import type { Lesson } from './recording.ts';
import type { Level } from './trees.ts';

/** Keys of the cart's partition: three in other branches, two in other leaves of the cart's branch, and one in its leaf. */
const neighbours = ['list14', 'list30', 'list60', 'list537', 'list778', 'list1649'];

export const repair: Lesson = {
  name: 'repair',
  title: 'How is a lost copy found?',
  about: 'Owners compare a short hash and look closer only where it differs.',
  paper: { technique: 'Anti-entropy with Merkle trees', section: '4.7' },
  rules: [
    { id: 'AE-1', test: 'sim/scenarios/anti-entropy.test.ts' },
    { id: 'GET-2', test: 'sim/scenarios/gets.test.ts' },
  ],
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
  tell({ cluster, cast: { a, b, c, d }, step }) {
    const down = (downTo: Level) => ({ trees: { of: [b, c] as const, downTo } });
    /** The link is back at once, so no node takes the owner for absent. */
    const putWithout = (owner: Host, value: string): void => {
      const read = cluster.get(a, 'cart');
      cluster.cut([a], [owner], 'filter', true);
      cluster.put(a, 'cart', value, read);
      cluster.heal();
    };
    for (const key of neighbours) cluster.put(a, key, 'tea', { w: 3 });
    cluster.put(a, 'cart', 'pear', { w: 3 });
    cluster.wait(20);
    step(
      'Each owner hashes its keys in a tree, where each parent is a hash of its children. Equal roots mean equal data.',
      down('branches'),
    );
    putWithout(c, 'plum');
    const { now } = cluster.world;
    step(
      'We put a plum at Ant, and the copy for Cat is lost. Cat cannot know that, but its root is now different.',
      down('root'),
    );
    cluster.until(
      () => cluster.arrivals('compared', now).some(({ message }) => message.differ.length > 0),
      'a difference',
    );
    step(
      'Soon Bee and Cat compare their roots. These differ, so they compare the branches below. Only one of those differs.',
      down('branches'),
    );
    cluster.until(() => cluster.arrivals('leaves', now).length > 0, 'the leaves');
    step('Equal branches need no further look. Below the branch that differs, one leaf differs.', down('leaves'));
    cluster.until(() => cluster.arrivals('listed', now).length > 0, 'the keys');
    step('They list the keys of that leaf, and find it: Cat has an old version of the cart.', down('keys'));
    cluster.until(() => cluster.isSettled(), 'the copy');
    cluster.wait(12);
    step('Bee sends the plum, and nothing else. The roots are equal again.', down('root'));
    cluster.wait(20_000);
    step(
      'While the roots are equal, comparing takes one short message and its answer. Owners keep comparing every ten seconds.',
      down('root'),
    );
    putWithout(b, 'apple');
    step('A get can find a lost copy sooner. We put an apple at Ant, and this time the copy for Bee is lost.', {
      roots: true,
    });
    cluster.get(d, 'cart');
    step('Dog reads the cart. Ant answers with the apple, and Bee with the older plum. Dog returns the apple.', {
      roots: true,
      answer: true,
    });
    cluster.wait(20);
    step('Dog has seen that Bee is behind, and sends it the apple. That is called read repair.', { roots: true });
  },
};
