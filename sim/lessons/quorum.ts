/** The lesson of quorums: when a put counts as saved, and what its receipt says. */
import { holders } from './question.ts';
import type { Lesson } from './recording.ts';

const answered = { answer: true };

export const quorum: Lesson = {
  name: 'quorum',
  title: 'When is something saved?',
  about: 'How many disks must have it, and what the receipt tells you.',
  paper: { technique: 'Quorum: N, R and W', section: '4.5' },
  rules: [
    { id: 'PUT-3', test: 'sim/scenarios/puts.test.ts' },
    { id: 'PUT-4', test: 'sim/scenarios/puts.test.ts' },
    { id: 'GET-1', test: 'sim/scenarios/gets.test.ts' },
  ],
  question: {
    text: 'Suppose the connection to Bee is slow. We put an apple at Ant. Which disks have it when the receipt comes?',
    wrong: 'Only owners of the cart get a copy, and Ant does not wait for the slowest of them.',
    missing: 'Two disks must have it: W = 2.',
    right: 'The receipt arrived once two disks had it. The copy for Bee was still on its way.',
    shown: answered,
    happens({ cluster, cast: { a, b, d } }) {
      const read = cluster.get(d, 'cart');
      cluster.world.network.slow(a.id, b.id, 300);
      cluster.put(a, 'cart', 'apple', read);
    },
    answer: (nodes) => holders(nodes, 'apple'),
  },
  tell({ cluster, cast: { a, c, d }, step }) {
    step('Ant, Bee and Cat own the cart. A put counts as saved when two of the three have it on disk: W = 2.');
    const apple = cluster.begin(a, 'cart', 'apple');
    cluster.wait(4);
    step('We put an apple into the cart at Ant. It writes to its own disk while sending copies to Bee and Cat.');
    const saved = cluster.outcome(apple);
    cluster.wait(8);
    step('Bee is the first to confirm it. With Ant, that makes two disks. We get a receipt that names them.', answered);
    cluster.world.network.slow(a.id, c.id, 300);
    cluster.outcome(cluster.begin(a, 'cart', 'pear', saved.ok ? saved : {}));
    step(
      'Now the connection to Cat is slow, and we put a pear. The receipt still comes at once: Ant does not wait for Cat.',
      answered,
    );
    cluster.wait(330);
    step('A moment later Cat has the pear, too. W says how long we wait, not how many copies there will be.');
    const pear = cluster.get(d, 'cart');
    step(
      'A get waits for two answers: R = 2. Dog reads, and any two of the three owners include one that the receipt has named.',
      answered,
    );
    cluster.isolate(a);
    cluster.wait(5000);
    step('Ant loses its connection. It cannot reach any other tab, so it cannot store anything on two disks.');
    cluster.put(a, 'cart', 'plum', pear);
    step('We put a plum there. Ant still accepts it, and the receipt is honest: one disk, under quorum.', answered);
    cluster.heal();
    cluster.settle();
    step('The connection is back, and the plum is on all three disks. What Ant accepted is not lost.');
  },
};
