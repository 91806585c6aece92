/** The lesson of siblings, with the paper's Figure 3: both sides of a network partition write, both versions stay, and a merge replaces them. */
import type { Host } from '../world/host.ts';
import { type Lesson, paperCast } from './recording.ts';

const shown = { history: true };

export const siblings: Lesson = {
  name: 'siblings',
  title: 'What if two tabs write at once?',
  about: 'Both versions are kept until a tab reads and merges them.',
  paper: { technique: 'Vector clocks and reconciliation', section: '4.4' },
  rules: [
    { id: 'VER-2', test: 'src/core/dynamo/version/state.test.ts' },
    { id: 'PUT-2', test: 'sim/scenarios/paper.test.ts' },
  ],
  names: paperCast,
  question: {
    text: 'Sv and Sw both read D5. Sv puts just an apple. Then Sw puts just honey, with the note of what it read. What is there now?',
    choices: ['D5', 'apple', 'honey'],
    wrong: 'Both notes say that D5 was seen, so that version is replaced.',
    missing: 'A version is replaced only when a tab that has seen it writes. Which tab has seen which version?',
    right: 'The note of Sw does not include the apple, so honey cannot replace it, even though it came later.',
    shown,
    happens({ cluster, cast: { d, e } }) {
      const read = cluster.get(d, 'cart');
      const alsoRead = cluster.get(e, 'cart');
      cluster.put(d, 'cart', 'apple', read);
      cluster.wait(20);
      cluster.put(e, 'cart', 'honey', alsoRead);
      cluster.wait(20);
    },
    answer: ([first]) => first?.copies.map(({ value }) => value) ?? [],
  },
  tell({ cluster, cast: { a, b, c, d, e }, step }) {
    const apple = cluster.put(a, 'cart', 'apple', { w: 3 });
    cluster.wait(20);
    step('Sx puts an apple into the cart. This is version D1. Its clock [Sx, 1] means: the first write of Sx.', shown);
    const pear = cluster.put(a, 'cart', 'apple, pear', { ...apple, w: 3 });
    cluster.wait(20);
    step('Sx adds a pear. The clock of D2 is [Sx, 2], which includes that of D1. So D2 replaces D1.', shown);
    cluster.cut([a, b, e], [c, d]);
    cluster.wait(5000);
    cluster.put(b, 'cart', 'apple, pear, plum', pear);
    cluster.wait(20);
    step('The network splits. On one side, Sy has read D2 and adds a plum. That is D3.', shown);
    cluster.put(c, 'cart', 'apple, pear, honey', pear);
    cluster.wait(20);
    step('On the other side, Sz has read D2, too, and adds honey. D4 knows nothing about D3.', shown);
    cluster.heal();
    cluster.settle();
    const sees = (host: Host) => cluster.view(host).members.every(({ status }) => status === 'up');
    cluster.until(() => cluster.hosts.every(sees), 'all to see each other again');
    cluster.wait(20);
    step(
      'The network heals. Neither clock includes the other, so neither version wins: both are kept as siblings.',
      shown,
    );
    const both = cluster.get(a, 'cart');
    step('Sx reads the cart and gets both, with a context: a note that says “I have seen D3 and D4”.', {
      ...shown,
      answer: true,
    });
    cluster.put(a, 'cart', 'apple, pear, plum, honey', both);
    cluster.wait(20);
    step(
      'Sx merges them and sends the note along. D5 has seen both, so it replaces both. This is the paper’s Figure 3.',
      shown,
    );
  },
};
