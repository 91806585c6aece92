/** The lesson of siblings: both sides of a network partition write, both versions stay, and a merge replaces them. */
import type { Host } from '../world/host.ts';
import type { Lesson } from './recording.ts';

export const siblings: Lesson = {
  name: 'siblings',
  title: 'What if two tabs write at once?',
  about: 'Both versions are kept until a tab reads and merges them.',
  paper: { technique: 'Vector clocks and reconciliation', section: '4.4' },
  rules: [
    { id: 'VER-2', test: 'src/core/version/state.test.ts' },
    { id: 'PUT-2', test: 'sim/scenarios/siblings.test.ts' },
  ],
  question: {
    text: 'Elk and Dog read the cart: “pear, plum”. Elk puts an apple. Then Dog puts honey, with the note of what it read. What is there now?',
    choices: ['pear, plum', 'apple', 'honey'],
    wrong: 'Both notes say that “pear, plum” was seen, so that version is replaced.',
    missing: 'A version is replaced only when a tab that has seen it writes. Which tab has seen which version?',
    right: 'Dog’s note does not include the apple, so honey cannot replace it, even though it came later.',
    happens({ cluster, cast: { d, e } }) {
      const read = cluster.get(e, 'cart');
      const alsoRead = cluster.get(d, 'cart');
      cluster.put(e, 'cart', 'apple', read);
      cluster.wait(20);
      cluster.put(d, 'cart', 'honey', alsoRead);
      cluster.wait(20);
    },
    answer: ([first]) => first?.copies.map(({ value }) => value) ?? [],
  },
  tell({ cluster, cast: { a, b, c, d, e }, step }) {
    const apple = cluster.put(a, 'cart', 'apple', { w: 3 });
    cluster.wait(20);
    step('An apple is in the cart. This version is called Ant:1, the first that Ant has written.');
    cluster.cut([a, e], [b, c, d]);
    cluster.wait(5000);
    step('The network splits in two: Ant and Elk here, Bee, Cat and Dog there. Both sides keep working.');
    cluster.put(a, 'cart', 'pear', apple);
    cluster.wait(20);
    step('On Ant’s side, a customer picks a pear instead. Ant:2 comes after Ant:1, so it replaces the apple.');
    cluster.put(b, 'cart', 'plum', apple);
    cluster.wait(20);
    step('On the other side, a customer picks a plum. Bee:1 comes after Ant:1, too, and knows nothing about the pear.');
    cluster.heal();
    cluster.settle();
    const sees = (host: Host) => cluster.view(host).members.every(({ status }) => status === 'up');
    cluster.until(() => cluster.hosts.every(sees), 'all to see each other again');
    cluster.wait(20);
    step('The network heals. Neither version has seen the other, so neither wins: both are kept as siblings.');
    const both = cluster.get(d, 'cart');
    step('A tab that reads the cart gets both, with a context: a note that says “I have seen Ant:2 and Bee:1”.');
    cluster.put(d, 'cart', 'pear, plum', both);
    cluster.wait(20);
    step('The shop merges them and sends the note along. The new version has seen both, so it replaces both.');
  },
};
