/** The lesson of short visits: a list travels among devices that are never all open, since each device holds it. */
import type { Host } from '../world/host.ts';
import { holders } from './question.ts';
import { cart, type Lesson, type Telling } from './recording.ts';

type Cluster = Telling['cluster'];

/** Only these devices are open, for five seconds. */
function visit(cluster: Cluster, ...hosts: Host[]): void {
  const { world } = cluster;
  for (const host of world.live()) if (!hosts.includes(host)) world.stop(host, 'close');
  for (const host of hosts) if (!host.lives) world.start(host);
  cluster.wait(5000);
}

function write(cluster: Cluster, host: Host, list: string): void {
  cluster.put(host, cart, list, cluster.get(host, cart));
  cluster.wait(20);
}

export const visits: Lesson = {
  name: 'visits',
  title: 'What if the devices are never all online?',
  about: 'Each device keeps the whole list and passes it on to the next one it meets.',
  paper: { technique: 'Anti-entropy, extended to whole lists', section: '4.7' },
  rules: [
    { id: 'HOLD-1', test: 'sim/scenarios/holds.test.ts' },
    { id: 'HOLD-3', test: 'sim/scenarios/holds.test.ts' },
  ],
  question: {
    text: 'Suppose Cat meets Bee. Later, Cat adds a plum while it is alone. Then Cat meets Elk. Which devices have the plum?',
    wrong: 'That device has not met any device that already had the plum.',
    missing: 'A device keeps both its own changes and those it receives.',
    right: 'Cat wrote it, and Elk got it from Cat. Bee met Cat too early, and gets the plum at a later meeting.',
    happens({ cluster, cast: { b, c, e } }) {
      visit(cluster, b, c);
      visit(cluster, c);
      write(cluster, c, 'apple, pear, plum');
      visit(cluster, c, e);
    },
    answer: (nodes) => holders(nodes, 'apple, pear, plum'),
  },
  tell({ cluster, cast, step }) {
    const { a, b, c, d, e } = cast;
    for (const host of Object.values(cast)) cluster.answer(host, { kind: 'hold', prefix: cart });
    cluster.wait(3000);
    step(
      'Five phones share a shopping list, which is still empty. No server stores it: each phone keeps all of it, owner or not.',
    );
    visit(cluster, a);
    step('But a phone is open only for seconds, and rarely at the same time as another. Now only Ant is open.');
    write(cluster, a, 'apple');
    step('Ant adds an apple. It is saved on this one device and is not synced yet.');
    visit(cluster, a, d);
    step('Dog opens while Ant is still there. They compare their lists, and Dog gets the apple.');
    visit(cluster, d);
    write(cluster, d, 'apple, pear');
    step('Ant closes. Dog is alone, but has the whole list on its own disk, and adds a pear.');
    visit(cluster, d, e);
    step('Elk meets Dog and gets the list. Neither is an owner: any device passes the list on.');
    visit(cluster, b, e);
    visit(cluster, b, c);
    step('Bee meets Elk, and then Cat meets Bee. Both have the apple now, although they have not met Ant.');
    visit(cluster, a, c);
    step('Ant meets Cat and gets the pear. All five have the same list, although they only met in pairs.');
  },
};
