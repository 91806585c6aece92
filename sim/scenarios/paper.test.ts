/**
 * §4 of "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007): one test for each claim, in the paper's order.
 * Each comment gives the claim, and says where Tabring departs from it. Each test runs twice: on src/core/dynamo alone, and with all extensions.
 *
 * A `Cluster` runs Tabring's core on simulated disks, links and time, with (N, R, W) = (3, 2, 2). A key's *owners* are
 * the first N nodes of its preference list. `get` and `put` take the coordinator first, and run the clock until it
 * replies; `read` returns only a get's values. `until` runs the clock until a condition holds, and fails if it does not
 * in time. `settle` waits until each key is equal on its owners, and on no other node. Times are in ms.
 */

import { describe, expect, test } from 'vitest';
import { checkpoint } from '../../src/core/dynamo/ring/fold.ts';
import type { Checkpoint } from '../../src/core/dynamo/ring/history.ts';
import { covers } from '../../src/core/dynamo/version/seen.ts';
import type { KeyContext } from '../../src/core/dynamo/version/state.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Host } from '../world/host.ts';
import { nodeName } from '../world/names.ts';
import { Cluster, must, type Setup, valuesOf } from './cluster.ts';
import { onBothCores } from './dynamo-alone.fixture.ts';

/**
 * The ring of Figure 2. Tabring cuts a ring into 2^k equal partitions, so one of the seven nodes has two.
 *
 *   partition    0      1      2      3      4      5      6      7
 *   node         D      E      F      G      A      B      B      C
 *   range      (C,D]  (D,E]  (E,F]  (F,G]  (G,A]  (A,B]  (A,B]  (B,C]
 *   key                                             K
 */
function figure2(setup: Setup = {}) {
  const cluster = new Cluster(7, { partitions: 8, ...setup });
  const [A, B, C, D, E, F, G] = cluster.hosts as [Host, Host, Host, Host, Host, Host, Host];
  cluster.until(() => A.disk.history.length === cluster.view(A).ring.history, 'all joins to be on disk');
  // Tabring would choose another order, so the nodes get the figure's table as a checkpoint of their history.
  const [folded] = checkpoint(A.disk.history) as [Checkpoint];
  const events = [{ ...folded, owners: [...'DEFGABBC'].map((letter) => letters.indexOf(letter)) }];
  for (const host of cluster.hosts) {
    host.feed({ type: 'message', from: (host === A ? B : A).id, message: { type: 'history', events } });
  }
  cluster.wait(1000);
  return { cluster, A, B, C, D, E, F, G };
}

/** One key in each range of Figure 2. */
const keyIn = {
  '(C,D]': 'k7',
  '(D,E]': 'k0',
  '(E,F]': 'k6',
  '(F,G]': 'k2',
  '(G,A]': 'k5',
  '(A,B]': 'K',
  '(B,C]': 'k3',
};

/** Nodes are named in the order in which they join. */
const letters = [...'ABCDEFGX'];
const named = (nodes: readonly NodeId[]): string =>
  nodes.map((node) => letters.find((_, at) => nodeName(at) === node)).join('');

/** The nodes that have a version of the key on disk, such as 'BCD'. */
const holders = (cluster: Cluster, key: string): string =>
  named(cluster.hosts.filter((host) => cluster.onDisk(host, key).length > 0).map(({ id }) => id));

/** Partitions the network, and waits until both sides have noticed. */
function split(cluster: Cluster, side: readonly Host[]): void {
  const rest = cluster.except(...side);
  cluster.cut(side, rest);
  const areApart = (a: Host, b: Host) => cluster.status(a, b) !== 'up' && cluster.status(b, a) !== 'up';
  cluster.until(() => side.every((a) => rest.every((b) => areApart(a, b))), 'both sides to notice');
}

const manyKeys = Array.from({ length: 100 }, (_, at) => `key${at}`);
const count = <T>(items: readonly T[], item: T): number => items.filter((each) => each === item).length;

onBothCores((isAlone) => {
  describe('§4.1 System interface', () => {
    // get(key) returns one object or all conflicting ones, with one context. put(key, context, object) takes it back.
    test('[VER-2] [PUT-2] a put replaces the versions that its writer has seen, and no others', () => {
      const { cluster, A, B, C } = figure2();
      cluster.put(B, 'K', 'apple', { w: 3 });
      const { siblings, context } = cluster.get(A, 'K');
      expect(valuesOf(siblings)).toEqual(['apple']);
      cluster.put(C, 'K', 'pear', { w: 3 });
      cluster.put(A, 'K', 'plum', { context });
      cluster.settle();
      for (const host of cluster.hosts) expect(cluster.read(host, 'K', 3).toSorted()).toEqual(['pear', 'plum']);
    });

    // A put writes the replicas to disk, and stores the context with the object.
    test('[PUT-3] an object and its context survive a power cut of all nodes', () => {
      const { cluster, A } = figure2();
      const { context } = cluster.put(A, 'K', 'apple');
      for (const host of cluster.hosts) cluster.world.stop(host, 'power-cut');
      for (const host of cluster.hosts) cluster.world.start(host);
      cluster.until(() => cluster.agreed(), 'all nodes to be back');
      expect(cluster.get(A, 'K').context).toEqual(context);
      expect(cluster.read(A, 'K')).toEqual(['apple']);
    });

    // The MD5 of a key is its 128-bit identifier. In Tabring a key is text, and is hashed as UTF-8.
    test('[KEY-2] the position of a key is the MD5 of its bytes', () => {
      const cluster = new Cluster(3);
      for (const host of cluster.hosts) {
        expect(host.core?.explain('K').position).toBe('a5f3c6a11b03839d46af9fb43c97c188');
        expect(host.core?.explain('schlüssel').position).toBe('2686b00b6f0a6edb9ac2478c78ce72ca');
      }
    });
  });

  describe('§4.2 Partitioning', () => {
    // A key belongs to the first node clockwise from its position, so a node has the range back to its predecessor.
    // Tabring's nodes have equal partitions instead of random positions, as in strategy 3 of §6.2.
    test('[RING-1] [RING-3] a key belongs to the node at the end of its range', () => {
      const { cluster } = figure2();
      const firstOwner = (key: string) => named(cluster.owners(key).map(({ id }) => id)).charAt(0);
      expect(firstOwner('K')).toBe('B');
      expect(firstOwner(keyIn['(G,A]'])).toBe('A');
      expect(Object.values(keyIn).map(firstOwner).join('')).toBe('DEFGABC');
    });

    // Each node has many positions on the ring, its virtual nodes. In Tabring each partition is one.
    test('[RING-14] a node has virtual nodes all around the ring', () => {
      const cluster = new Cluster(4, { partitions: 256 });
      const { owners } = cluster.view(cluster.host(0)).ring;
      expect(cluster.hosts.map(({ id }) => count(owners, id))).toEqual([64, 64, 64, 64]);
      for (let from = 0; from < 256; from += 32) expect(new Set(owners.slice(from, from + 32)).size).toBe(4);
    });

    // If a node is unavailable, its load is spread evenly over the remaining nodes.
    test('[RING-3] all other nodes share the writes of a node that is down', () => {
      const cluster = new Cluster(7, { partitions: 256 });
      const [writer, down] = [cluster.host(0), cluster.host(6)];
      cluster.crash(down);
      const standIns = manyKeys.flatMap((key) =>
        cluster.put(writer, key, 'apple', { w: 3 }).hinted.map(({ by }) => by),
      );
      const shares = cluster.except(down).map(({ id }) => count(standIns, id) / standIns.length);
      expect(Math.min(...shares)).toBeGreaterThan(0);
      expect(Math.max(...shares)).toBeLessThan(1 / 3);
    });

    // A new node takes about the same load from each other node, and the rest of the ring is not affected.
    test('[RING-4] a new node takes an equal share from each node, and nothing else moves', () => {
      const cluster = new Cluster(4, { partitions: 256 });
      const before = cluster.view(cluster.host(0)).ring.owners;
      const added = cluster.join();
      const after = cluster.view(added).ring.owners;
      const givers = before.filter((owner, partition) => after[partition] !== owner);
      const given = cluster.except(added).map(({ id }) => count(givers, id));
      expect(given.toSorted()).toEqual([12, 13, 13, 13]);
      expect(count(after, added.id)).toBe(givers.length);
    });

    // The number of a node's virtual nodes follows its capacity, which Tabring calls its weight.
    test('[RING-14] a node has partitions in proportion to its weight', () => {
      const cluster = new Cluster(4, { partitions: 256, weights: [1, 1, 2, 4] });
      const { owners } = cluster.view(cluster.host(0)).ring;
      expect(cluster.hosts.map(({ id }) => count(owners, id))).toEqual([32, 32, 64, 128]);
    });
  });

  describe('§4.3 Replication', () => {
    // Figure 2: B stores the key K, and replicates it at its N - 1 clockwise successors.
    test('[PUT-1] [RING-3] B, C and D store the key K', () => {
      const { cluster, B } = figure2();
      cluster.put(B, 'K', 'apple');
      cluster.wait(1000);
      expect(holders(cluster, 'K')).toBe('BCD');
    });

    // So a node stores the ranges back to its Nth predecessor.
    test('[RING-3] D stores the ranges (A,B], (B,C] and (C,D]', () => {
      const { cluster, A, D } = figure2();
      for (const key of Object.values(keyIn)) cluster.put(A, key, 'apple', { w: 3 });
      const ranges = Object.entries(keyIn).flatMap(([range, key]) => (cluster.onDisk(D, key).length > 0 ? range : []));
      expect(ranges.toSorted()).toEqual(['(A,B]', '(B,C]', '(C,D]']);
    });

    // Every node can compute a key's preference list. It has more than N nodes, and skips further positions of a node.
    test('[RING-3] all nodes compute the same preference list, with each member once', () => {
      const { cluster } = figure2();
      for (const host of cluster.hosts) {
        const { walk } = must(host.core, 'a running node').explain('K');
        expect(walk.map(({ node, role, reason }) => `${named([node])}: ${reason ?? role}`)).toEqual([
          ...['B: primary', 'B: same node as stop 1', 'C: primary', 'D: primary'],
          ...['E: fallback', 'F: fallback', 'G: fallback', 'A: fallback'],
        ]);
      }
    });
  });

  describe('§4.4 Data versioning', () => {
    /** Three nodes, and a context's clock as in Figure 3. Tabring's clock is an exact set: [Sx,2] has the writes 1 and 2. */
    function figure3() {
      const cluster = new Cluster(3);
      const [Sx, Sy, Sz] = cluster.hosts as [Host, Host, Host];
      const counter = ({ seen }: KeyContext, host: Host): number =>
        [1, 2, 3].filter((write) => covers(seen, [cluster.view(host).self.actor, write])).length;
      const clockOf = (context: KeyContext): string =>
        Object.entries({ Sx, Sy, Sz })
          .filter(([, host]) => counter(context, host) > 0)
          .map(([name, host]) => `[${name},${counter(context, host)}]`)
          .join(' ');
      return { cluster, Sx, Sy, Sz, clockOf };
    }

    // A put may return before all replicas have it, so a later get may miss it. The replicas converge.
    test('[PUT-1] a replica may be stale after a put, and catches up', () => {
      const { cluster, B, D } = figure2();
      const { context } = cluster.put(B, 'K', 'old', { w: 3 });
      cluster.world.network.slow(B.id, D.id, 300);
      cluster.put(B, 'K', 'new', { context });
      expect(cluster.read(D, 'K', 1)).toEqual(['old']);
      cluster.wait(400);
      expect(cluster.read(D, 'K', 1)).toEqual(['new']);
    });

    // "Add to cart" is never rejected or forgotten, even if it changes an old version. Unlike Dynamo, Tabring has a delete.
    test('[DEL-1] an addition survives a concurrent delete of its cart', () => {
      const { cluster, A, B } = figure2();
      const { context } = cluster.put(A, 'K', 'apple', { w: 3 });
      split(cluster, [B]);
      cluster.put(A, 'K', undefined, { context });
      cluster.put(B, 'K', 'apple, pear', { context });
      expect(cluster.read(A, 'K')).toEqual([]);
      cluster.heal();
      cluster.settle();
      expect(cluster.read(A, 'K')).toEqual(['apple, pear']);
    });

    // Figure 3: Sx writes D1 and then D2. D2 descends from D1, so a replica that still has D1 forgets it.
    test('[VER-1] [VER-2] D2 replaces its ancestor D1', () => {
      const { cluster, Sx, Sz, clockOf } = figure3();
      const D1 = cluster.put(Sx, 'K', 'D1', { w: 3 }).context;
      split(cluster, [Sz]);
      const D2 = cluster.put(Sx, 'K', 'D2', { context: D1 }).context;
      expect([clockOf(D1), clockOf(D2)]).toEqual(['[Sx,1]', '[Sx,2]']);
      expect(cluster.read(Sz, 'K', 1)).toEqual(['D1']);
      cluster.heal();
      cluster.settle();
      expect(cluster.read(Sz, 'K', 1)).toEqual(['D2']);
    });

    // Figure 3: Sy and Sz both update D2. Neither D3 nor D4 descends from the other, so a get returns both, until a
    // client reconciles them as D5. Tabring stores one clock for all siblings of a key, not one for each.
    test('[VER-2] [PUT-2] D3 and D4 are siblings until D5 reconciles them', () => {
      const { cluster, Sx, Sy, Sz, clockOf } = figure3();
      const D1 = cluster.put(Sx, 'K', 'D1').context;
      const D2 = cluster.put(Sx, 'K', 'D2', { context: D1 }).context;
      const D3 = cluster.put(Sy, 'K', 'D3', { context: D2 }).context;
      const D4 = cluster.put(Sz, 'K', 'D4', { context: D2 }).context;
      expect(clockOf(D3)).toBe('[Sx,2] [Sy,1]');
      expect(clockOf(D4)).toBe('[Sx,2] [Sz,1]');

      const { siblings, context } = cluster.get(Sx, 'K');
      expect(valuesOf(siblings).toSorted()).toEqual(['D3', 'D4']);
      expect(clockOf(context)).toBe('[Sx,2] [Sy,1] [Sz,1]');

      const D5 = cluster.put(Sx, 'K', 'D5', { context }).context;
      expect(clockOf(D5)).toBe('[Sx,3] [Sy,1] [Sz,1]');
      for (const host of [Sx, Sy, Sz]) expect(cluster.read(host, 'K')).toEqual(['D5']);
    });

    // A clock drops its oldest entry above a threshold, say 10, so an ancestor may later pass for a sibling. Tabring's
    // threshold is 50 by default, and an extension keeps a fingerprint of each dropped writer, so the ancestor does not return.
    test('[VER-5] a truncated clock lets an old version return, unless its fingerprint is kept', () => {
      const cluster = new Cluster(2, { limits: { writersMax: 10 } });
      const [writer, stale] = cluster.hosts as [Host, Host];
      const oldest = must(cluster.put(writer, 'K', 'version 0').context.live[0], 'a version').dot;
      cluster.crash(stale);
      for (let version = 1; version <= 50; version++) {
        // A node writes under a new name after each start.
        cluster.world.stop(writer, 'close');
        cluster.restart(writer);
        cluster.put(writer, 'K', `version ${version}`, { context: cluster.get(writer, 'K').context });
      }
      expect(covers(cluster.get(writer, 'K').context.seen, oldest)).toBe(false);
      cluster.restart(stale);
      cluster.settle();
      expect(cluster.read(stale, 'K')).toEqual(isAlone ? ['version 50', 'version 0'] : ['version 50']);
    });
  });

  describe('§4.5 Execution of get and put', () => {
    // Any node takes a request for any key. In Dynamo, a node outside the top N forwards it; in Tabring, it coordinates.
    test('[GET-1] [PUT-1] any node coordinates a put or a get', () => {
      const { cluster, G } = figure2();
      cluster.put(G, 'K', 'apple', { w: 3 });
      expect(cluster.sends('store').map(({ from, to }) => named([from, to]))).toEqual(['GB', 'GC', 'GD']);
      for (const host of cluster.hosts) expect(cluster.read(host, 'K')).toEqual(['apple']);
    });

    // The coordinator writes locally, sends the version to the other owners, and succeeds when W - 1 of them respond.
    // So the slowest of the W replicas sets the latency.
    test.each([
      { w: 1, acks: 'B', ms: 0 },
      { w: 2, acks: 'BC', ms: 100 },
      { w: 3, acks: 'BCD', ms: 200 },
    ])('[PUT-3] a put with W = $w waits for the fastest $w of the N replicas', ({ w, acks, ms }) => {
      const { cluster, B, C, D } = figure2();
      cluster.world.network.slow(C.id, B.id, 100);
      cluster.world.network.slow(D.id, B.id, 200);
      const since = cluster.world.now;
      expect(named(cluster.put(B, 'K', 'apple', { w }).acks)).toBe(acks);
      expect(cluster.world.now - since).toBeCloseTo(ms, -2); // within 50 ms
      cluster.until(() => holders(cluster, 'K') === 'BCD', 'all N replicas', 100);
    });

    // A get asks N nodes, and waits for R responses. Tabring asks only R, and further ones if a response is late.
    test.each([1, 2, 3])('[GET-1] a get with R = %i asks that many owners, and waits for them', (r) => {
      const { cluster, A } = figure2();
      cluster.put(A, 'K', 'apple', { w: 3 });
      const { replicas, quorum } = cluster.get(A, 'K', r);
      const asked = cluster.sends('fetch').map(({ to }) => to);
      expect(asked).toHaveLength(r);
      expect(named(asked)).toMatch(/^[BCD]+$/);
      expect([quorum, replicas.toSorted()]).toEqual(['met', asked.toSorted()]);
    });

    // R + W > N gives a quorum-like system: any R replicas include one of the W that have the last write.
    test.each([
      { r: 3, w: 1, sees: 'new' },
      { r: 2, w: 2, sees: 'new' },
      { r: 1, w: 3, sees: 'new' },
      { r: 1, w: 2, sees: 'old' },
    ])('[GET-1] [PUT-3] with R = $r and W = $w, a get at the slowest owner sees $sees', ({ r, w, sees }) => {
      const { cluster, A, C, D } = figure2({ replication: { n: 3, r, w } });
      const { context } = cluster.put(A, 'K', 'old', { w: 3 });
      cluster.world.network.slow(A.id, C.id, 150);
      cluster.world.network.slow(A.id, D.id, 300);
      cluster.put(A, 'K', 'new', { context });
      expect(cluster.read(D, 'K')).toEqual([sees]);
    });

    // If the replicas have different versions, a get returns all that are causally unrelated.
    test('[GET-1] a get gathers concurrent versions from different replicas', () => {
      const { cluster, A, B, C, D } = figure2();
      const { context } = cluster.put(A, 'K', 'ancestor', { w: 3 });
      for (const other of [C, D]) cluster.world.network.slow(B.id, other.id, 300);
      for (const other of [B, D]) cluster.world.network.slow(C.id, other.id, 300);
      cluster.put(B, 'K', 'apple', { context, w: 1 });
      cluster.put(C, 'K', 'pear', { context, w: 1 });
      expect([B, C, D].map((owner) => cluster.read(owner, 'K', 1))).toEqual([['apple'], ['pear'], ['ancestor']]);
      expect(cluster.read(A, 'K', 3).toSorted()).toEqual(['apple', 'pear']);
    });
  });

  describe('§4.6 Hinted handoff', () => {
    // The quorum is sloppy: gets and puts use the first N healthy nodes of the preference list.
    test('[PUT-3] [GET-1] E, F and G serve K while B, C and D are down', () => {
      const { cluster, A, B, C, D } = figure2();
      for (const owner of [B, C, D]) cluster.crash(owner);
      expect(cluster.put(A, 'K', 'apple', { w: 3 }).quorum).toBe('met');
      expect(holders(cluster, 'K')).toBe('EFG');
      expect(cluster.read(A, 'K')).toEqual(['apple']);
    });

    // So R + W > N is no guarantee during a network partition: each side has its own first N healthy nodes.
    test('[PUT-3] [GET-1] a sloppy quorum of readers can miss a sloppy quorum of writers', () => {
      const { cluster, A, B, C, D } = figure2();
      const { context } = cluster.put(A, 'K', 'old', { w: 3 });
      split(cluster, [B, C, D]);
      expect(cluster.put(A, 'K', 'new', { context }).quorum).toBe('met');
      const { quorum, siblings } = cluster.get(B, 'K');
      expect([quorum, valuesOf(siblings)]).toEqual(['met', ['old']]);
    });

    // Figure 2: if A is down, its replica goes to D, with a hint that names A. Tabring has no separate database for hints.
    test('[HINT-1] D keeps the replica of A with a hint', () => {
      const { cluster, A, B, D } = figure2();
      const key = keyIn['(G,A]'];
      cluster.crash(A);
      expect(cluster.put(B, key, 'apple', { w: 3 }).hinted).toEqual([{ for: A.id, by: D.id }]);
      expect(holders(cluster, key)).toBe('BCD');
      expect(D.disk.entry(key)?.hintFor).toEqual([A.id]);
    });

    // When D detects that A has recovered, it delivers the replica. Then it deletes its copy, and N replicas remain.
    test('[HINT-1] D delivers the hint as soon as A is back, and deletes it then', () => {
      const { cluster, A, B, D } = figure2({ times: { syncInterval: 1e9, hintScan: 1e9 } });
      const key = keyIn['(G,A]'];
      cluster.crash(A);
      cluster.put(B, key, 'apple', { w: 3 });
      cluster.world.start(A);
      cluster.until(() => cluster.status(D, A) === 'up', 'D to notice');
      cluster.until(() => holders(cluster, key) === 'ABCD', 'the delivery', 500);
      cluster.until(() => holders(cluster, key) === 'ABC', 'the hint to go', 500);
      expect(cluster.mark('hint-delivered')).toBe(1);
      expect(cluster.view(D).hints).toEqual({ held: 0, bytes: 0 });
    });

    // With W = 1, a write is accepted as long as one node is up. By default, Tabring also accepts a write that misses a
    // higher W, and its receipt says so.
    test('[PUT-4] [PUT-13] a node that reaches no other node accepts writes', () => {
      const { cluster, A } = figure2();
      split(cluster, [A]);
      expect(cluster.put(A, 'K', 'apple', { w: 1 })).toMatchObject({ quorum: 'met', acks: [A.id] });
      expect(cluster.put(A, 'K', 'pear', { w: 2 })).toMatchObject({ quorum: 'under', acks: [A.id] });
      cluster.heal();
      cluster.settle();
      expect(cluster.read(A, 'K').toSorted()).toEqual(['apple', 'pear']);
    });

    // A preference list spans data centers, so the loss of one causes no outage. Tabring's *zones* are browser profiles.
    test('[RING-3] each key has an owner in each zone, and survives the loss of a zone', () => {
      const cluster = new Cluster(9, { zones: 3 });
      const client = cluster.host(0);
      for (const key of manyKeys) expect(new Set(cluster.owners(key).map(({ zone }) => zone)).size).toBe(3);
      for (const key of manyKeys) cluster.put(client, key, key);
      for (const host of cluster.hosts) if (host.zone === 'zone1') cluster.crash(host);
      for (const key of manyKeys) expect(cluster.read(client, key)).toEqual([key]);
    });
  });

  describe('§4.7 Replica synchronization', () => {
    // A hint may be lost before it is delivered. Anti-entropy then repairs the replica.
    test('[AE-1] A gets a write although D is lost with its hint', () => {
      const { cluster, A, B, D } = figure2();
      const key = keyIn['(G,A]'];
      cluster.crash(A);
      cluster.put(B, key, 'apple', { w: 3 });
      cluster.world.destroy(D, 'removed');
      expect(holders(cluster, key)).toBe('BC');
      cluster.restart(A);
      cluster.until(() => holders(cluster, key) === 'ABC', 'the repair');
    });

    // A node has one Merkle tree for each key range that it hosts, so it can compare the ranges that it shares with a peer.
    test('[AE-1] a write changes the root of one range, equally on its owners', () => {
      const { cluster, A, B, C, D } = figure2();
      for (const key of Object.values(keyIn)) cluster.put(A, key, 'apple', { w: 3 });
      const roots = (host: Host) => [0, 1, 2, 3, 4, 5, 6, 7].map((partition) => host.core?.root(partition));
      const before = roots(D);
      cluster.put(A, 'K', 'pear', { w: 3 });
      expect(roots(D).flatMap((root, partition) => (root === before[partition] ? [] : partition))).toEqual([5]);
      expect([roots(B)[5], roots(C)[5]]).toEqual([roots(D)[5], roots(D)[5]]);
    });

    // If two roots are equal, the replicas need no synchronization.
    test('[AE-1] equal owners compare their trees, and move no state', () => {
      const { cluster, A } = figure2();
      for (const key of manyKeys) cluster.put(A, key, key);
      cluster.settle();
      cluster.wait(20_000);
      const [since, { rounds }] = [cluster.world.now, cluster.view(A).repair];
      cluster.wait(60_000);
      expect(cluster.view(A).repair.rounds).toBeGreaterThan(rounds);
      for (const type of ['store', 'fetched', 'changed', 'descend', 'listed', 'want'] as const) {
        expect(cluster.sends(type, since)).toEqual([]);
      }
    });

    // If the roots differ, the nodes descend to the leaves, and transfer only the keys that are out of sync. Tabring's
    // trees have a fixed shape, 16 branches and 256 leaves, so a leaf can cover several keys.
    test('[AE-1] owners descend to the one leaf that differs, and transfer one key', () => {
      const cluster = new Cluster(2, { partitions: 1 });
      const [A, B] = cluster.hosts as [Host, Host];
      for (const key of manyKeys) cluster.put(A, key, key);
      split(cluster, [B]);
      cluster.put(A, 'K', 'apple');
      const since = cluster.world.now;
      cluster.heal();
      cluster.until(() => holders(cluster, 'K') === 'AB', 'the repair');
      const leaves = cluster.sends('list', since).flatMap(({ message }) => message.leaves);
      const keys = cluster.sends('store', since).map(({ message }) => message.key);
      expect(new Set(leaves)).toEqual(new Set([0x88])); // the last byte of K's MD5
      expect(new Set(keys)).toEqual(new Set(['K']));
    });
  });

  describe('§4.8 Membership and failure detection', () => {
    // §4.8.1: An outage is rarely permanent, so it does not rebalance the ring.
    test('[MEM-1] the ring stays as it is when a node crashes or is closed', () => {
      const { cluster, A, C } = figure2();
      const before = cluster.view(A).ring;
      for (const how of ['crash', 'close'] as const) {
        cluster.world.stop(C, how);
        cluster.wait(30_000);
        expect(cluster.view(A).ring).toEqual(before);
        cluster.restart(C);
      }
      expect(cluster.view(C).ring).toEqual(before);
    });

    // §4.8.1: An administrator adds and removes nodes, and the changes form a history on disk. Tabring has no
    // administrator: an extension lets members vote a node out after `outAfter`, ten minutes by default.
    test('[MEM-6] [MEM-21] the history records that a node joins, is taken out and joins again', () => {
      const cluster = new Cluster(4, { times: { outAfter: 20_000 } });
      const [A, D] = [cluster.host(0), cluster.host(3)];
      const history = () =>
        A.disk.history.flatMap((event) => ('node' in event && event.node === D.id ? event.kind : []));
      cluster.crash(D);
      expect(history()).toEqual(['join']);
      const out = isAlone ? 'remove' : 'out';
      if (isAlone) cluster.answer(A, { kind: 'remove', node: D.id });
      cluster.until(() => history().includes(out), 'the change');
      expect(cluster.view(A).ring.owners).not.toContain(D.id);
      cluster.restart(D);
      cluster.wait(5000);
      if (isAlone) cluster.answer(D, { kind: 'join', time: 0 });
      cluster.wait(1000);
      expect(history()).toEqual(['join', out, 'join']);
    });

    // §4.8.1: Each second, a node reconciles its history with a random peer, and so learns the placement too. Tabring
    // announces a change at once, and gossips less often while all agree; gossip brings the news that was lost.
    test('[MEM-2] [RING-2] gossip brings a change to a node that has missed it', () => {
      const { cluster, A, B, G } = figure2();
      cluster.world.destroy(G, 'removed');
      cluster.wait(5000);
      cluster.isolate(B);
      cluster.answer(A, { kind: 'remove', node: G.id });
      cluster.wait(500);
      cluster.heal();
      expect(cluster.view(B).ring.owners).toContain(G.id);
      cluster.until(() => cluster.status(B, G) === 'left', 'the gossip', 5000);
      expect(cluster.view(B).ring).toEqual(cluster.view(A).ring);
    });

    // §4.8.2: A and B may each join a ring without knowing of the other. Seeds, which all nodes know, unite such rings.
    // Tabring has no seed nodes: the signaling server introduces nodes, and is no member.
    test('[SIG-11] two rings become one when the signaling server introduces their nodes', () => {
      const cluster = new Cluster(0);
      cluster.world.signalingServer.mood = 'gone';
      const [A, B] = [cluster.world.addHost(), cluster.world.addHost()];
      const members = () =>
        [A, B].map((host) =>
          named(
            cluster
              .view(host)
              .members.map(({ id }) => id)
              .toSorted(),
          ),
        );
      for (const host of [A, B]) cluster.world.start(host);
      cluster.wait(30_000);
      expect(members()).toEqual(['A', 'B']);
      cluster.world.signalingServer.mood = 'honest';
      cluster.until(() => cluster.agreed(), 'one ring');
      expect(members()).toEqual(['AB', 'AB']);
    });

    // §4.8.3: Failure detection is local: A considers B failed if B does not answer A, even if B answers C. Dynamo needs
    // client requests to notice that; Tabring also pings.
    test('[MEM-3] A suspects B, and C does not', () => {
      const { cluster, A, B, C } = figure2();
      cluster.cut([A], [B]);
      cluster.wait(10_000);
      expect([cluster.status(A, B), cluster.status(C, B)]).toEqual(['suspect', 'up']);
    });

    // §4.8.3: A then uses other nodes for B's partitions, and retries B until B has recovered.
    test('[MEM-3] A asks E in place of B, until B answers again', () => {
      const { cluster, A, B } = figure2();
      const acks = () => named(cluster.put(A, 'K', 'apple', { w: 3 }).acks.toSorted());
      cluster.cut([A], [B]);
      cluster.until(() => cluster.status(A, B) === 'suspect', 'the suspicion');
      expect(acks()).toBe('CDE');
      expect(cluster.sends('store').filter(({ from, to }) => from === A.id && to === B.id)).toEqual([]);
      cluster.heal();
      cluster.until(() => cluster.status(A, B) === 'up', 'a retry', 1000);
      expect(acks()).toBe('BCD');
    });
  });

  describe('§4.9 Adding and removing nodes', () => {
    /** Figure 2 with a key in each range. The next node, X, takes B's first partition, so K is in (A,X]. */
    function filledFigure2() {
      const ring = figure2();
      for (const key of Object.values(keyIn)) ring.cluster.put(ring.A, key, key, { w: 3 });
      return ring;
    }

    // X joins between A and B, and stores (F,G], (G,A] and (A,X]. B, C and D no longer store these ranges, one each.
    test('[XFER-1] X takes (F,G] from B, (G,A] from C and (A,X] from D', () => {
      const { cluster } = filledFigure2();
      const placement = () => [keyIn['(F,G]'], keyIn['(G,A]'], 'K'].map((key) => holders(cluster, key));
      expect(placement()).toEqual(['ABG', 'ABC', 'BCD']);
      const X = cluster.join();
      cluster.settle();
      expect(named(cluster.view(X).ring.owners)).toBe('DEFGAXBC');
      expect(placement()).toEqual(['AGX', 'ABX', 'BCX']);
      expect(cluster.view(X).keys).toBe(3);
    });

    // The old owners offer their keys and transfer them when X confirms, so X gets none twice. In Tabring, anti-entropy
    // moves the keys, so each owner may send a copy; an old owner drops its own only after X has committed one.
    test('[XFER-1] D keeps K until X has it on disk', () => {
      const { cluster } = filledFigure2();
      const X = cluster.world.addHost();
      X.disk.latency = 400;
      cluster.world.start(X);
      for (const next of ['BCDX', 'BCX']) {
        const before = holders(cluster, 'K');
        cluster.until(() => holders(cluster, 'K') !== before, 'the next step of the transfer');
        expect(holders(cluster, 'K')).toBe(next);
      }
      const copies = cluster.sends('store').filter(({ to, message }) => to === X.id && message.key === 'K');
      expect(named(copies.map(({ from }) => from))).toMatch(/^[BCD]{1,3}$/);
    });

    // When a node is removed, the keys move in the reverse process. In Tabring, its partitions go to the nodes with
    // the smallest shares, which need not be its successors: here D gets (A,X].
    test('[XFER-3] X hands over its keys when it leaves, and each key keeps N replicas', () => {
      const { cluster, A } = filledFigure2();
      const X = cluster.join();
      cluster.settle();
      expect(cluster.answer(X, { kind: 'leave' })).toEqual({ kind: 'done' });
      expect(cluster.view(X).keys).toBe(0);
      expect(named(cluster.view(A).ring.owners)).toBe('DEFGADBC');
      cluster.world.destroy(X, 'handed-over');
      cluster.settle();
      for (const key of Object.values(keyIn)) {
        expect(holders(cluster, key)).toMatch(/^[A-G]{3}$/);
        expect(cluster.read(A, key)).toEqual([key]);
      }
    });
  });
});
