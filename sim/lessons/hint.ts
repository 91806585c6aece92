/** The lesson of hints: an owner is away, and another node keeps its copy and hands it over later. */
import type { Lesson } from './recording.ts';

export const hint: Lesson = {
  name: 'hint',
  title: 'What if an owner is away?',
  about: 'Another tab holds its copy and hands it over later.',
  paper: { technique: 'Sloppy quorum and hinted handoff', section: '4.6' },
  rules: [
    { id: 'HINT-1', test: 'sim/scenarios/hints.test.ts' },
    { id: 'PUT-3', test: 'sim/scenarios/puts.test.ts' },
  ],
  question: {
    text: 'Suppose Ant and Bee are closed. We put a pear at Cat. Which tabs keep a copy for another one?',
    wrong: 'An open owner keeps its own copy, and a closed one gets nothing.',
    missing: 'Two owners are away, and each has its own stand-in.',
    right: 'The next two tabs on the walk stand in, one for each owner that is away.',
    happens({ cluster, cast: { a, b, c } }) {
      const read = cluster.get(c, 'cart');
      for (const host of [a, b]) cluster.world.stop(host, 'close');
      cluster.wait(3000);
      cluster.put(c, 'cart', 'pear', { ...read, w: 3 });
      cluster.wait(20);
    },
    answer: (nodes) => nodes.filter(({ keptFor }) => keptFor.length > 0).map(({ name }) => name),
  },
  tell({ cluster, cast: { a, b, c, d }, step }) {
    step('Ant, Bee and Cat own the cart. But people close tabs all the time.');
    cluster.world.stop(c, 'crash');
    step('Cat is gone without warning. The other tabs do not know yet.', { stops: 3 });
    const put = cluster.begin(a, 'cart', 'apple', { w: 3 });
    cluster.wait(100);
    step('We put an apple at Ant and want three copies. The one for Cat is lost on the way.', { stops: 3 });
    cluster.outcome(put);
    step('Ant stops waiting. The next tab on the walk is Dog: it keeps the copy for Cat. That is called a hint.');
    cluster.until(() => [a, b, d].every((host) => cluster.status(host, c) === 'unreachable'), 'the verdicts');
    step('Cat stays an owner while it is away, because most tabs come back. Until then, Dog keeps the hint.');
    cluster.world.start(c);
    cluster.wait(50);
    step('Cat is opened again. Its disk does not have the apple.');
    cluster.wait(3000);
    step('Dog hands over the apple, and drops its own copy only when Cat has it on disk. Three owners, three copies.');
  },
};
