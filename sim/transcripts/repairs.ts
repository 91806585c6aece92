/** Stories of repairs: how replicas become equal again after a failure. */
import type { TranscriptStory } from './stage.ts';

export const stories: readonly TranscriptStory[] = [
  {
    name: 'full-disk',
    title: 'A full disk',
    rules: '[STO-2] [PUT-3]',
    about: `If the disk of a replica refuses a write, the replica says so, and keeps nothing of the write. Another node stands
in for it, as for an absent owner, and delivers its copy when the disk has room again.`,
    tell({ cluster, cast: { a, c }, say }) {
      say("c's disk is full.");
      c.disk.full = true;
      cluster.put(a, 'cart', 'apple', { w: 3 });
      cluster.wait(3000);
      say("c's disk has room again.");
      c.disk.full = false;
      cluster.settle();
      cluster.wait(1000);
    },
  },
  {
    name: 'old-hint',
    title: 'An old hint',
    rules: '[HINT-4] [AE-1]',
    about: `A node does not keep a hint for ever. When the hint is old (an hour; 5 s in this story), its holder makes sure that
the present owners have the write. It drops the hint once W of them have the write on disk. When the absent owner is
back, it gets the write from the other owners.`,
    setup: { times: { hintAge: 5000 } },
    tell({ cluster, cast: { a, c, d }, say }) {
      say('c is closed, and a writes.');
      cluster.world.stop(c, 'close');
      cluster.wait(1000);
      cluster.put(a, 'cart', 'apple', { w: 3 });
      cluster.until(() => cluster.onDisk(d, 'cart').length === 0, 'the end of the hint');
      cluster.wait(1000);
      say('c is opened again.');
      cluster.restart(c);
      cluster.settle();
      cluster.wait(1000);
    },
  },
  {
    name: 'anti-entropy',
    title: 'Two replicas find the keys that differ',
    rules: '[AE-1]',
    about: `c has lost everything. Owners of a partition compare the roots of their Merkle trees every 10 s. Where the roots
differ, they compare branches, then leaves, then the keys of a leaf. Then an owner sends the other one the keys that
it lacks. Once these are on disk, the roots are equal, and no more keys are sent.`,
    detail: { tree: true },
    tell({ cluster, cast: { a, c }, say }) {
      cluster.put(a, 'cart', 'apple', { w: 3 });
      cluster.wait(100);
      say('c loses its database, and opens a new one.');
      cluster.wipe(c);
      cluster.settle();
      cluster.wait(25_000);
    },
  },
  {
    name: 'rot',
    title: 'A disk that has lost a value',
    rules: '[AE-6]',
    about: `Each node slowly reads its disk back, a few keys a second. If a value is lost on the disk of c and still in its
memory (tea), c writes it again. If it is in neither (cart), c gives the key up, and gets it from the other owners.`,
    setup: { limits: { cacheBytes: 0 } },
    tell(stage) {
      const { cluster, say } = stage;
      const { c } = stage.cast;
      for (const [key, value] of [
        ['cart', 'apple'],
        ['tea', 'green'],
      ] as const) {
        cluster.put(c, key, value, { w: 3 });
        cluster.wait(100);
      }
      say("c's disk loses both values. No client has asked for them yet.");
      stage.unluckily(() => cluster.world.damage(c, 'rotten'));
      cluster.until(() => cluster.dots(c, 'cart').length === 0, 'the loss to be found', 120_000);
      cluster.settle();
      cluster.wait(1000);
    },
  },
  {
    name: 'forgotten',
    title: 'Owners remember a deletion, and forget it in the end',
    rules: '[DEL-1] [DEL-2]',
    about: `After a delete, the owners still know which writes of the key they have seen. So a node that comes back with an old
copy learns that the key is deleted. The owners forget this after the room has run for 7 more days (20 s in this
story). Then all members keep a fingerprint of the writes in their reaped sets.`,
    setup: { times: { reapMemory: 20_000, day: 10_000, alive: 1000 } },
    tell({ cluster, cast: { a, b, c, d }, say }) {
      const apple = cluster.put(a, 'cart', 'apple', { w: 3 });
      cluster.wait(100);
      say('c is closed, and the key is deleted.');
      cluster.world.stop(c, 'close');
      cluster.wait(1000);
      cluster.put(a, 'cart', undefined, apple);
      cluster.wait(1000);
      say('c is opened again, and still has the apple.');
      cluster.restart(c);
      cluster.settle();
      cluster.wait(1000);
      say('A get.');
      cluster.get(d, 'cart');
      cluster.until(() => [a, b, c].every((host) => !host.disk.entry('cart')), 'all to forget it');
      say('All owners have forgotten the deletion. Another get.');
      cluster.get(d, 'cart');
      cluster.wait(1000);
    },
  },
];
