/** The lesson of the two rules by which a walk skips tabs: other browsers first, new tabs last. */
import { holders } from './question.ts';
import type { Lesson } from './recording.ts';

export const order: Lesson = {
  name: 'order',
  title: 'Why is a tab skipped?',
  about: 'Other browsers come first, and new tabs come last.',
  paper: { technique: 'Preference list', section: '4.3' },
  rules: [
    { id: 'RING-3', test: 'src/core/dynamo/ring/preference.test.ts' },
    { id: 'MEM-7', test: 'sim/scenarios/visitors.test.ts' },
  ],
  // The last one to join is new until the lesson ends.
  setup: { join: 'auto', zones: 3, times: { probation: 25_000 } },
  question: {
    text: 'Your turn: Ant and Dog share a browser, and Elk is new. Which tabs keep the plum?',
    key: 'plum',
    wrong: 'Skip a tab if its browser already has a copy, and skip the new tab.',
    missing: 'Each key has three copies: continue clockwise.',
    right: 'Three copies in three browsers, and none of them is on the new tab.',
    happens({ cluster, cast: { a } }) {
      cluster.put(a, 'plum', 'plum', { w: 3 });
      cluster.wait(20);
    },
    answer: (nodes) => holders(nodes, 'plum'),
  },
  tell({ cluster, cast: { a }, step }) {
    step('Ant and Dog share one browser, and Bee and Elk share another. Elk has just joined.', { stops: -1 });
    step('We look for the owners of the cart. The first tab on the walk is Dog: it keeps the first copy.', {
      stops: 1,
    });
    step('Next comes Ant. If a browser closes, all its tabs close, so the walk skips Ant for now.', {
      stops: 2,
    });
    step('Next comes Elk. New tabs often close soon, so a tab comes last for its first ten minutes.', {
      stops: 3,
    });
    step('Bee keeps the second copy: it is in another browser, and it is not new.', { stops: 4 });
    step('The walk skips Ant and Bee once more, and continues to Cat, in the third browser. It keeps the third copy.');
    cluster.put(a, 'cart', 'apple', { w: 3 });
    cluster.wait(20);
    step('We put an apple into the cart. Whichever browser closes now, two copies are left.');
  },
};
