/** Stories of puts, gets, deletes and watchers. */
import type { TranscriptStory } from './stage.ts';

/** Replicas are not compared in the background, so only gets repair them. */
const noComparing = { times: { syncInterval: 1e9 } };

export const stories: readonly TranscriptStory[] = [
  {
    name: 'put',
    title: 'A put',
    rules: '[PUT-2] [PUT-3]',
    about: `The tab that takes the put is its coordinator. It names the write a:1, and sends it to all owners at once. In this
story, it is an owner itself. An owner acknowledges the write after its commit. Since W = 2, the client gets its
answer after two commits; the third one follows by itself.`,
    tell({ cluster, cast: { a }, say }) {
      const first = cluster.put(a, 'cart', 'apple');
      cluster.wait(100);
      say('The answer has a context. A put with this context replaces the writes that it names.');
      cluster.put(a, 'cart', 'pear', first);
      cluster.wait(100);
    },
  },
  {
    name: 'put-with-a-dead-owner',
    title: 'A put while an owner is dead',
    rules: '[PUT-3] [HINT-1]',
    about: `The copy for the dead owner goes to the next node of the preference list. This stand-in counts for the quorum, and
the receipt names it. It delivers the copy when the owner is back.`,
    tell({ cluster, cast: { a, b, c }, say }) {
      say('c dies. a does not know that yet: it waits 400 ms for c, then asks d to stand in.');
      cluster.world.stop(c, 'crash');
      cluster.put(a, 'cart', 'apple', { w: 3 });
      say('The other nodes notice that c does not answer.');
      cluster.until(() => [a, b].every((host) => cluster.status(host, c) === 'unreachable'), 'the verdicts');
      cluster.wait(1000);
      say('The next put asks d at once.');
      cluster.put(a, 'cart', 'pear', { ...cluster.get(a, 'cart'), w: 3 });
      cluster.wait(1000);
      say('c starts again. d delivers its copy, and drops it only when c has the write on disk.');
      cluster.restart(c);
      cluster.wait(3000);
    },
  },
  {
    name: 'put-elsewhere',
    title: 'A put at a tab that does not own the key',
    rules: '[PUT-1] [PUT-3]',
    about: `e does not own the key, and is the coordinator all the same: it names the write, and sends it to the owners. If
their answers are lost, e asks a stand-in as well. The write keeps its name, so it is one write wherever it arrives.`,
    tell({ cluster, cast: { a, b, e }, say }) {
      cluster.put(e, 'cart', 'apple');
      cluster.wait(100);
      say('From now on, all messages from a and b to e are lost.');
      cluster.cut([a, b], [e], 'filter', true);
      cluster.put(e, 'cart', 'pear');
      cluster.wait(1000);
    },
  },
  {
    name: 'read-repair',
    title: 'A get that repairs',
    rules: '[GET-1] [GET-2]',
    about: `Any tab can coordinate a get. It asks R = 2 of the owners, and returns the value even if one of them lacks it. Then
it sends the merged state to the owner that was stale.`,
    setup: noComparing,
    tell({ cluster, cast: { a, b, e }, say }) {
      say('All messages from b to a are lost.');
      cluster.cut([b], [a], 'filter', true);
      cluster.put(b, 'cart', 'apple');
      cluster.heal();
      say('A get.');
      cluster.get(e, 'cart');
      cluster.wait(1000);
      say('Another get. No owner is stale, so none gets a repair.');
      cluster.get(e, 'cart');
      cluster.wait(1000);
    },
  },
  {
    name: 'siblings',
    title: 'Two concurrent writes, and their merge',
    rules: '[VER-2] [PUT-2]',
    about: `Neither writer had seen the other's write, so neither write replaces the other: both stay, as siblings. A client
that reads both, and writes with the context of that read, replaces both.`,
    tell({ cluster, cast: { a, b, d }, say }) {
      say('Two clients write at the same moment.');
      const puts = [cluster.begin(a, 'cart', 'apple'), cluster.begin(b, 'cart', 'pear')];
      for (const put of puts) cluster.outcome(put);
      cluster.wait(100);
      say('A client reads both, merges them, and writes the result with the context of its read.');
      const both = cluster.get(d, 'cart');
      cluster.put(d, 'cart', 'apple, pear', both);
      cluster.wait(100);
      cluster.get(b, 'cart', 3);
      cluster.wait(1000);
    },
  },
  {
    name: 'delete-and-recreate',
    title: 'A key is deleted, and written again',
    rules: '[DEL-1]',
    about: `A delete replaces the writes that its client has seen, and no others. It puts no value in their place. The owners
still know that they have seen these writes, so an old copy cannot bring them back.`,
    tell({ cluster, cast: { a, b, c }, say }) {
      const old = cluster.put(a, 'cart', 'apple', { w: 3 });
      cluster.put(b, 'cart', undefined, old);
      cluster.wait(100);
      const deleted = cluster.get(c, 'cart');
      say('A client that has read the deletion writes the key again.');
      cluster.put(c, 'cart', 'pear', deleted);
      cluster.wait(100);
      say('Another client has seen only the apple, and writes with the context of the apple.');
      cluster.put(a, 'cart', 'apple, plum', old);
      cluster.wait(100);
      cluster.get(a, 'cart', 3);
      cluster.wait(1000);
    },
  },
  {
    name: 'long-values',
    title: 'Values that are too long for an answer',
    rules: '[VER-14]',
    about: `If a value is long (here: more than 4 bytes), owners answer a get only with its name. The coordinator then asks one
of them for the value. So a long value is sent once, and not by each owner.`,
    setup: { ...noComparing, limits: { answerBytes: 4 } },
    tell({ cluster, cast: { a, e } }) {
      cluster.put(a, 'cart', 'apple', { w: 3 });
      cluster.wait(100);
      cluster.get(e, 'cart');
      cluster.wait(1000);
    },
  },
  {
    name: 'own-write',
    title: 'A session that reads its own write',
    rules: '[GET-4]',
    about: `A session remembers which writes of a key it has seen. If the replicas that answer lack one of these, the
coordinator asks the rest of the preference list before it answers.`,
    setup: noComparing,
    tell({ cluster, cast: { a, b, c }, say }) {
      say('Messages from a to b and c take 900 ms. With W = 1, the put does not wait for them.');
      for (const other of [b, c]) cluster.world.network.slow(a.id, other.id, 900);
      const receipt = cluster.put(a, 'cart', 'apple', { w: 1 });
      say('Another client reads at b, with R = 1.');
      cluster.get(b, 'cart', 1);
      cluster.wait(20);
      say('The writer reads at b as well. Its get waits for a node that knows its write.');
      cluster.get(b, 'cart', 1, receipt.context);
      cluster.wait(1500);
    },
  },
  {
    name: 'watch',
    title: 'A watcher',
    rules: '[WATCH-1]',
    about: `A watcher takes leases at the nodes that a get would ask, and renews them every 5 s. Each lease names the last state
that the watcher got from this node. If the node has another state, it answers with that. It sends later changes
when they are on disk.`,
    tell({ cluster, cast: { a, c, e }, say }) {
      const old = cluster.put(a, 'cart', 'apple', { w: 3 });
      say('e watches.');
      const watching = cluster.watch(e, 'cart');
      cluster.wait(1000);
      say('A put. Each owner sends the new state to e, which tells the application only once.');
      cluster.put(a, 'cart', 'pear', old);
      cluster.wait(6000);
      say('c is cut off from all other nodes, and accepts a write. No node can tell e.');
      cluster.isolate(c);
      cluster.wait(3000);
      cluster.put(c, 'cart', 'plum');
      cluster.wait(100);
      say('The cut heals.');
      cluster.heal();
      cluster.wait(2000);
      say('e stops watching.');
      cluster.ask(e, { kind: 'unwatch', watch: watching.id });
      cluster.wait(100);
    },
  },
];
