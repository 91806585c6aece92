/** The lesson of gossip: the news of a join spreads from tab to tab, and only the new tab's share of the keys moves. */
import { partitionOf, positionOf } from '../../src/core/dynamo/ring/position.ts';
import type { Host } from '../world/host.ts';
import type { Lesson } from './recording.ts';

const numbers = Array.from({ length: 90 }, (_, at) => String(at + 10));
/** One key in each of the 16 partitions, so that a tab's keys show its share. */
const keys = [...new Map(numbers.map((key) => [partitionOf(positionOf(key), 16), key])).values()];
const shown = { shares: true, stops: -1 };

export const gossip: Lesson = {
  name: 'gossip',
  title: 'How does a new tab join?',
  about: 'The news spreads from tab to tab, and only the new tab’s share of the keys moves.',
  paper: { technique: 'Gossip-based membership', section: '4.8–4.9' },
  rules: [
    { id: 'MEM-2', test: 'sim/scenarios/membership.test.ts' },
    { id: 'XFER-1', test: 'sim/scenarios/transfer.test.ts' },
  ],
  hasNewcomer: true,
  // With one copy of each key, a move is easy to see.
  setup: { replication: { n: 1, r: 1, w: 1 } },
  question: {
    text: 'Suppose Cat is closed, and Bee can reach only Dog. Then Elk leaves the ring. Which tabs have not heard of it half a minute later?',
    wrong: 'An open tab hears the news from any tab that has heard it.',
    missing: 'Gossip needs a connection to at least one tab.',
    right: 'Bee heard it from Dog. Cat is closed, and will hear it from the first tab that it meets.',
    shown,
    happens({ cluster, cast: { a, b, c, e } }) {
      cluster.world.stop(c, 'close');
      cluster.cut([b], [a, e]);
      cluster.ask(e, { kind: 'leave' });
      cluster.wait(30_000);
    },
    answer: (nodes) => nodes.filter(({ members }) => members.includes('Elk')).map(({ name }) => name),
  },
  tell({ cluster, cast: { a, b, c, d, e }, step }) {
    const knows = ({ disk }: Host) => disk.history.some((event) => event.kind === 'join' && event.node === e.id);
    for (const key of keys) cluster.put(a, key, key);
    cluster.wait(20);
    step('Four tabs share 16 keys, here with one copy of each. Every tab has its own list of the members.', shown);
    cluster.world.start(e);
    cluster.until(() => cluster.agreed([a, b, c, d]) && e.disk.history.length > 0, 'the history at the new node');
    cluster.cut([e], [b, c, d]);
    cluster.cut([a], [c, d]);
    cluster.until(() => knows(e), 'the join');
    step('Elk opens, gets the list, and adds itself. Some connections are down: Elk reaches only Ant.', shown);
    cluster.until(() => knows(a), 'the first node to know');
    step(
      'Tabs keep sending each other a hash of their list. Ant sees that Elk’s differs, and asks for the news.',
      shown,
    );
    cluster.until(() => knows(b), 'the second node to know');
    step('Now Ant’s hash differs from Bee’s. So Bee learns of Elk, without a word from Elk. That is gossip.', shown);
    cluster.until(() => knows(c) && knows(d), 'all to know');
    step('Bee passes it on to Cat and Dog. From the same list, each tab works out the same new ring.', shown);
    cluster.heal();
    cluster.settle();
    cluster.wait(100);
    step(
      'The connections are back. Only the keys in Elk’s partitions move to Elk; all others stay where they were.',
      shown,
    );
  },
};
