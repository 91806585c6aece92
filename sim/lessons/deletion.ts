/** The lesson of deletion: tabs remember what was deleted, so an old copy does not bring it back. */
import { holders } from './question.ts';
import type { Lesson } from './recording.ts';

export const deletion: Lesson = {
  name: 'delete',
  title: 'Why does deleted data stay deleted?',
  about: 'If a tab has seen a change and no longer has it, the change was deleted.',
  paper: { technique: 'Deletes with vector clocks', section: '4.4' },
  rules: [
    { id: 'DEL-1', test: 'sim/scenarios/deletes.test.ts' },
    { id: 'DEL-2', test: 'sim/scenarios/forgetting.test.ts' },
  ],
  // Seven days are long for a lesson.
  setup: { times: { reapMemory: 20_000, day: 10_000, alive: 1000 } },
  question: {
    text: 'Suppose a pear is in the cart, Bee and Elk are closed, and we delete the pear. Whose disk still has it?',
    wrong: 'A tab that learns of the delete drops the pear, and some tabs never had it.',
    missing: 'A tab that is away still has the pear on disk.',
    right: 'Bee was away and missed the delete. When it returns, the other tabs tell it, and it drops the pear too.',
    happens({ cluster, cast: { a, b, e } }) {
      const pear = cluster.put(a, 'cart', 'pear', { ...cluster.get(a, 'cart'), w: 3 });
      cluster.wait(20);
      for (const host of [b, e]) cluster.world.stop(host, 'close');
      cluster.wait(3000);
      cluster.put(a, 'cart', undefined, pear);
      cluster.wait(20);
    },
    answer: (nodes) => holders(nodes, 'pear'),
  },
  tell({ cluster, cast: { a, b, c, d }, step }) {
    const apple = cluster.put(a, 'cart', 'apple', { w: 3 });
    cluster.wait(20);
    step('An apple is in the cart, on three disks. Its ID is Ant:1.');
    cluster.world.stop(c, 'close');
    cluster.wait(1000);
    step('Cat is closed. The apple is still on its disk.');
    cluster.put(a, 'cart', undefined, apple);
    cluster.wait(20);
    step(
      'We delete the apple: that is write Ant:2. Ant and Bee drop the apple but remember both IDs. Dog stands in for Cat.',
    );
    cluster.wait(3000);
    cluster.world.start(c);
    cluster.wait(50);
    step('Cat comes back with the apple. If the others had forgotten its ID, it would look new to them.');
    cluster.wait(1000);
    step('But they have seen Ant:1 and no longer have it. So it was deleted, and Cat drops it, too.');
    cluster.get(d, 'cart');
    step('Dog reads the cart, and gets no value: the apple stays deleted.', { answer: true });
    cluster.until(() => [a, b, c].every((host) => !host.disk.entry('cart')), 'the end of the memory');
    step(
      'IDs take up space, so they are eventually forgotten: here after seconds, normally after seven days with tabs open.',
    );
  },
};
