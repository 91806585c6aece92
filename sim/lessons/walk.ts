/** The lesson of the walk: from a key to the nodes that hold it. */
import { holders } from './question.ts';
import type { Lesson } from './recording.ts';

export const walk: Lesson = {
  name: 'walk',
  title: 'Which tabs hold a key?',
  about: 'How each tab works that out by itself, without asking the others.',
  paper: { technique: 'Consistent hashing and replication', section: '4.2–4.3' },
  rules: [
    { id: 'RING-3', test: 'src/core/dynamo/ring/preference.test.ts' },
    { id: 'PUT-1', test: 'sim/scenarios/puts.test.ts' },
  ],
  question: {
    text: 'Your turn: which tabs keep honey?',
    key: 'honey',
    wrong: 'Start at the pin and go clockwise. The first three tabs you reach store it.',
    missing: 'Each key has three copies: continue clockwise.',
    right: 'We put honey into the store, and these three have it. Every tab finds the owners this way.',
    happens({ cluster, cast: { a } }) {
      cluster.put(a, 'honey', 'honey', { w: 3 });
      cluster.wait(20);
    },
    answer: (nodes) => holders(nodes, 'honey'),
  },
  tell({ cluster, cast: { e }, step }) {
    step('Five open tabs form one store. Each keeps part of the data, and none of them is in charge.', { stops: -1 });
    step('They share a ring of 16 partitions. All five know which tab owns which, so none of them has to ask.', {
      stops: -1,
    });
    step('Where is the cart? A hash turns its name into a position on the ring: the same one on every tab.', {
      stops: 0,
    });
    step('From there we walk clockwise. The first partition is Ant’s, so Ant keeps the first copy.', { stops: 1 });
    step('The next tab on the way is Bee. It keeps the second copy.', { stops: 2 });
    step('Then comes Cat, with the third. Each key has three copies on three tabs, so the walk ends here.');
    cluster.begin(e, 'cart', 'apple', { w: 3 });
    cluster.wait(4);
    step(
      'We put an apple into the cart at Elk, which is not an owner. Elk does the same walk and sends the apple to all three.',
    );
    cluster.wait(20);
    step('Ant, Bee and Cat have the apple on their disks. If one of them is lost, two are left.');
  },
};
