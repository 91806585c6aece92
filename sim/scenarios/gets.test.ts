import { describe, expect, test } from 'vitest';
import { type KeyContext, merge, nothing } from '../../src/core/dynamo/version/state.ts';
import type { Host } from '../world/host.ts';
import { Cluster, valuesOf } from './cluster.ts';
import { onBothCores } from './dynamo-alone.fixture.ts';

/** Replicas are not compared in the background, so only gets repair anything. */
const noAntiEntropy = { times: { syncInterval: 1e9 } };

/** A ring of five whose third owner has missed a write. */
function oneOwnerLacksIt() {
  const cluster = new Cluster(5, noAntiEntropy);
  const roles = cluster.roles('cart');
  cluster.cut([roles.first], [roles.third], 'filter', true);
  cluster.put(roles.first, 'cart', 'apple');
  cluster.heal();
  return { cluster, ...roles };
}

/** The disk of a host loses the values of a key, which are not in memory. The host does not know it. */
function rot(cluster: Cluster, host: Host, key: string): void {
  cluster.crash(host);
  cluster.restart(host);
  cluster.settle();
  for (let i = 0; i < 50 && !host.disk.hasLost(key); i++) cluster.world.damage(host, 'rotten');
  expect(host.disk.hasLost(key)).toBe(true);
}

onBothCores(() => {
  describe('the answer to a get', () => {
    test('[GET-1] R misses meet the quorum', () => {
      const cluster = new Cluster(5);
      const { outsider } = cluster.roles('cart');
      cluster.settle();
      const { siblings, quorum, replicas, context } = cluster.get(outsider, 'cart');
      expect({ siblings, quorum, context }).toEqual({ siblings: [], quorum: 'met', context: nothing });
      expect(replicas.length).toBeGreaterThanOrEqual(2);
    });

    test('[GET-1] a get asks the other owners if one of the R has lost the value', () => {
      const cluster = new Cluster(5, { limits: { cacheBytes: 0 } });
      const [first] = cluster.owners('cart');
      const [asker] = cluster.others('cart');
      if (!first || !asker) throw new Error('there are owners and others');
      cluster.put(first, 'cart', 'apple', { w: 3 });
      rot(cluster, first, 'cart');
      const { siblings, quorum } = cluster.get(asker, 'cart');
      expect({ values: valuesOf(siblings), quorum }).toEqual({ values: ['apple'], quorum: 'met' });
    });

    test('[GET-1] one value beats any number of misses', () => {
      const { cluster, first, second, third, outsider } = oneOwnerLacksIt();
      cluster.wipe(second);
      expect(cluster.read(outsider, 'cart', 3)).toEqual(['apple']);
      expect(cluster.onDisk(first, 'cart')).toHaveLength(1);
      expect(third.lives).toBe(true);
    });

    test('[GET-6] the miss of a fallback node does not count for R while an owner may have the key', () => {
      const cluster = new Cluster(5, { limits: { cacheBytes: 0 }, replication: { n: 2, r: 1, w: 2 } });
      const [first, second] = cluster.owners('cart');
      const [asker] = cluster.others('cart');
      if (!first || !second || !asker) throw new Error('there are two owners and others');
      cluster.put(first, 'cart', 'apple');
      rot(cluster, first, 'cart');
      cluster.world.network.slow(second.id, asker.id, 1200);
      const { siblings, quorum } = cluster.get(asker, 'cart', 1);
      expect({ values: valuesOf(siblings), quorum }).toEqual({ values: ['apple'], quorum: 'met' });
    });

    test('[GET-1] a miss is under quorum while the only owner is silent', () => {
      const cluster = new Cluster(4, { replication: { n: 1, r: 1, w: 1 } });
      const [owner] = cluster.owners('cart');
      const [asker] = cluster.others('cart');
      if (!owner || !asker) throw new Error('there is an owner and others');
      cluster.put(owner, 'cart', 'apple');
      owner.pause();
      for (let i = 0; i < 3; i++) expect(cluster.get(asker, 'cart')).toMatchObject({ siblings: [], quorum: 'under' });
      owner.resume();
      cluster.until(() => cluster.read(asker, 'cart').length > 0, 'the owner');
    });

    test('[GET-1] a miss is under quorum if the only owner has lost its copy', () => {
      const cluster = new Cluster(4, { limits: { cacheBytes: 0 }, replication: { n: 1, r: 1, w: 1 } });
      const [owner] = cluster.owners('cart');
      if (!owner) throw new Error('there is an owner');
      cluster.put(owner, 'cart', 'apple');
      rot(cluster, owner, 'cart');
      for (const host of [...cluster.hosts, ...cluster.hosts]) {
        expect(cluster.get(host, 'cart')).toMatchObject({ siblings: [], quorum: 'under' });
      }
      cluster.put(owner, 'cart', 'pear');
      for (const host of cluster.hosts) expect(cluster.get(host, 'cart')).toMatchObject({ quorum: 'met' });
    });

    test('[GET-1] a coordinator that finds its own value lost reads it from the other owners', () => {
      const cluster = new Cluster(4, { seed: 21, limits: { cacheBytes: 0 }, times: { scrub: 1e9 } });
      const [first, second, frail] = cluster.owners('cart') as [Host, Host, Host];
      cluster.put(first, 'cart', 'apple');
      cluster.wait(300);
      cluster.put(second, 'cart', undefined);
      cluster.settle();
      rot(cluster, frail, 'cart');
      const asked = [cluster.beginGet(frail, 'cart', 3), cluster.beginGet(frail, 'cart', 3)];
      cluster.until(() => asked.every(({ replies }) => replies.length > 0), 'the answers');
      for (const { replies } of asked) {
        const [reply] = replies;
        expect(reply?.kind === 'get' && valuesOf(reply.outcome.siblings)).toEqual(['apple']);
      }
    });

    test('[GET-6] an owner that has lost one of two siblings does not count for R', () => {
      const cluster = new Cluster(5, { ...noAntiEntropy, seed: 4, limits: { cacheBytes: 0 } });
      const { first, second, outsider } = cluster.roles('cart');
      cluster.put(first, 'cart', 'apple', { w: 3 });
      cluster.put(second, 'cart', 'pear', { w: 3 });
      cluster.crash(first);
      cluster.restart(first);
      const dots = (first.core?.state('cart').live ?? []).map(({ dot }) => dot);
      cluster.world.damage(first, 'rotten', dots.slice(0, 1));
      expect(dots.filter((dot) => first.disk.value('cart', dot))).toHaveLength(1);
      for (let i = 0; i < 3; i++) {
        const { siblings, quorum } = cluster.get(outsider, 'cart', 1);
        expect([quorum, ...valuesOf(siblings).toSorted()]).toEqual(['met', 'apple', 'pear']);
      }
    });

    test('[GET-1] a fallback node whose disk once refused the key answers with what it stored later', () => {
      const cluster = new Cluster(5, { times: { outAfter: 0 } });
      const { first, second, third, spare, outsider } = cluster.roles('cart');
      const fallbacks = [spare, outsider];
      cluster.put(first, 'cart', 'apple', { w: 3 });
      cluster.settle();
      cluster.crash(third);
      for (const host of fallbacks) host.disk.full = true;
      cluster.put(first, 'cart', 'pear', cluster.get(first, 'cart'));
      for (const host of fallbacks) host.disk.full = false;
      cluster.wait(40_000);
      cluster.crash(second);
      first.disk.full = true;
      cluster.put(spare, 'cart', 'plum', cluster.get(spare, 'cart'));
      for (const host of [first, ...fallbacks]) expect(cluster.read(host, 'cart')).toEqual(['plum']);
    });

    test('[GET-1] a get waits for R answers', () => {
      const cluster = new Cluster(3);
      const [first, second, third] = [cluster.host(0), cluster.host(1), cluster.host(2)];
      cluster.put(first, 'cart', 'apple', { w: 3 });
      for (const late of [second, third]) cluster.world.network.slow(late.id, first.id, 250);
      const asked = cluster.beginGet(first, 'cart', 2);
      cluster.wait(200);
      expect(asked.replies).toEqual([]);
      cluster.until(() => asked.replies.length > 0, 'the second answer', 400);
    });

    test('[GET-1] a get finds the value though fallback nodes miss it before late owners answer', () => {
      const { cluster, first, second, third } = oneOwnerLacksIt();
      for (const slow of [first, second]) cluster.world.network.slow(slow.id, third.id, 900);
      expect(cluster.read(third, 'cart')).toEqual(['apple']);
      expect(cluster.mark('hedge')).toBeGreaterThan(0);
    });

    test('[GET-1] a get is under quorum if fewer than R nodes can be reached', () => {
      const cluster = new Cluster(5);
      const { first } = cluster.roles('cart');
      cluster.put(first, 'cart', 'apple', { w: 3 });
      cluster.isolate(first);
      cluster.until(() => cluster.isCutOff(first), 'the isolation to show');
      expect(cluster.get(first, 'cart').quorum).toBe('under');
      expect(cluster.read(first, 'cart')).toEqual(['apple']);
    });
  });

  describe('repair and late replicas', () => {
    test('[GET-2] a stale replica that answers after the reply is repaired', () => {
      const { cluster, first, third, outsider } = oneOwnerLacksIt();
      // The first owner is late, so the third one is asked, too, and answers even later.
      cluster.world.network.slow(first.id, outsider.id, 420);
      cluster.world.network.slow(third.id, outsider.id, 100);
      expect(cluster.read(outsider, 'cart')).toEqual(['apple']);
      expect(cluster.dots(third, 'cart')).toEqual([]);
      cluster.until(() => cluster.onDisk(third, 'cart').length === 1, 'the repair', 1000);
      expect(cluster.sends('store').filter(({ message }) => message.reason === 'repair')).toHaveLength(1);
    });

    test('[GET-2] a repair keeps what the stale replica alone has', () => {
      const cluster = new Cluster(5, noAntiEntropy);
      const { first, second, third, outsider } = cluster.roles('cart');
      cluster.isolate(third);
      cluster.put(first, 'cart', 'apple');
      cluster.put(third, 'cart', 'pear', { w: 1 });
      cluster.heal();
      cluster.until(() => cluster.status(outsider, third) === 'up', 'the cut to be forgotten');
      expect(cluster.read(outsider, 'cart', 3).toSorted()).toEqual(['apple', 'pear']);
      const owners = [first, second, third];
      cluster.until(() => owners.every((owner) => cluster.onDisk(owner, 'cart').length === 2), 'the repairs', 1500);
    });

    test('[GET-2] equal replicas are sent nothing', () => {
      const cluster = new Cluster(5, noAntiEntropy);
      cluster.put(cluster.host(0), 'cart', 'apple', { w: 3 });
      cluster.wait(3000);
      const stores = cluster.sends('store').length;
      for (const host of cluster.hosts) cluster.read(host, 'cart', 3);
      cluster.wait(3000);
      expect(cluster.sends('store')).toHaveLength(stores);
    });

    test('[GET-3] a get asks one more node for each replica that is late', () => {
      const cluster = new Cluster(5);
      // While an owner is new, a get waits for all owners ([GET-9]).
      cluster.wait(5000);
      const { first, second, third, spare } = cluster.roles('cart');
      cluster.put(first, 'cart', 'apple', { w: 3 });
      cluster.wait(1000);
      cluster.cut([first, second], [third], 'filter');
      const since = cluster.world.now;
      expect(cluster.read(third, 'cart')).toEqual(['apple']);
      const asked = cluster.sends('fetch', since).map(({ to, at }) => [to, at - since]);
      const [one, other] = cluster.owners('cart').filter((owner) => owner !== third);
      // Neither owner has answered a get before, so each has 100 ms and a round trip.
      expect(asked).toEqual([
        [one?.id, 0],
        [other?.id, expect.closeTo(125, -1.7)],
        [spare.id, expect.closeTo(235, -1.7)],
      ]);
      expect(cluster.world.now - since).toBeLessThan(4000);
    });

    test('[GET-3] a silent replica delays one get, and later gets ask other nodes first', () => {
      const cluster = new Cluster(5);
      // While an owner is new, a get waits for all owners ([GET-9]).
      cluster.wait(5000);
      // On such quick links, no other node is late by chance.
      cluster.world.network.delay = 1;
      const { first, second, third, outsider } = cluster.roles('cart');
      cluster.put(first, 'cart', 'apple', { w: 3 });
      for (let i = 0; i < 50; i++) cluster.read(outsider, 'cart', 3);
      const silent = [first, second].find((host) => host !== third) ?? first;
      cluster.cut([silent], [outsider], 'filter');
      const asksSilentFirst = Array.from({ length: 4 }, () => {
        const since = cluster.world.now;
        expect(cluster.read(outsider, 'cart')).toEqual(['apple']);
        expect(cluster.world.now - since).toBeLessThan(150);
        return cluster
          .sends('fetch', since)
          .slice(0, 2)
          .some(({ to }) => to === silent.id);
      });
      expect(asksSilentFirst).toEqual([true, false, false, false]);
    });

    test('[GET-3] a get goes on to further nodes until one answers', () => {
      const cluster = new Cluster(9, noAntiEntropy);
      const others = cluster.others('cart');
      const [holder, second, asker] = others.slice(3) as [Host, Host, Host];
      const island = [holder, second];
      const rest = cluster.except(...island);
      cluster.cut(island, rest);
      cluster.until(() => cluster.status(holder, asker) === 'unreachable', 'the cut');
      cluster.put(holder, 'cart', 'apple');
      cluster.heal();
      const silent = [...cluster.owners('cart'), ...others.slice(0, 3)];
      cluster.cut(island, silent, 'wall');
      cluster.until(() => cluster.status(asker, holder) === 'up', 'the link to the one that has it');
      cluster.cut(silent, [asker]);
      const since = cluster.world.now;
      expect(cluster.read(asker, 'cart', 1)).toEqual(['apple']);
      expect(cluster.world.now - since).toBeLessThan(3000);
    });

    test('[GET-3] a fallback node with a hint answers for a silent owner', () => {
      const cluster = new Cluster(5);
      const { first, second, third, spare } = cluster.roles('cart');
      cluster.crash(second);
      cluster.put(first, 'cart', 'apple', { w: 3 });
      expect(cluster.role(spare, 'cart')).toBe('hint');
      cluster.cut([first], [third], 'filter');
      const since = cluster.world.now;
      expect(cluster.read(third, 'cart')).toEqual(['apple']);
      expect(cluster.world.now - since).toBeLessThan(1000);
    });
  });

  describe('a session', () => {
    test('[GET-4] reads its own write before all replicas have it', () => {
      const cluster = new Cluster(5, noAntiEntropy);
      const { first, second, third } = cluster.roles('cart');
      for (const other of [second, third]) cluster.world.network.slow(first.id, other.id, 900);
      const receipt = cluster.put(first, 'cart', 'apple', { w: 1 });
      expect(cluster.dots(second, 'cart')).toEqual([]);
      expect(cluster.get(second, 'cart', 1).siblings).toEqual([]);
      expect(cluster.get(second, 'cart', 1, receipt.context).siblings).toHaveLength(1);
    });

    test('[GET-4] asks the whole preference list for a version that it has seen', () => {
      const cluster = new Cluster(5, noAntiEntropy);
      const { first, second, third, spare, outsider } = cluster.roles('cart');
      // Until all nodes know that the hand-overs after the last join have ended.
      cluster.wait(15_000);
      cluster.isolate(outsider);
      cluster.until(() => cluster.isCutOff(outsider), 'the isolation to show');
      const receipt = cluster.put(outsider, 'cart', 'apple');
      cluster.heal();
      cluster.cut([outsider], [first, second, third]);
      cluster.until(() => cluster.status(spare, outsider) === 'up', 'the cut to be forgotten');
      expect(cluster.get(spare, 'cart', 1).siblings).toEqual([]);
      expect(cluster.get(spare, 'cart', 1, receipt.context).siblings).toHaveLength(1);
      expect(cluster.mark('session-widened')).toBe(1);
    });

    test('[GET-4] [STO-2] shows the older value again if the disk refuses the session’s own write', () => {
      const cluster = new Cluster(1);
      const host = cluster.host(0);
      const old = cluster.put(host, 'cart', 'apple');
      Object.assign(host.disk, { full: true, latency: 100 });
      const asked = cluster.begin(host, 'cart', 'pear', old);
      const read = cluster.get(host, 'cart');
      expect(valuesOf(read.siblings)).toEqual(['pear']);
      expect(cluster.outcome(asked)).toMatchObject({ ok: false });
      const { siblings, quorum } = cluster.get(host, 'cart', 0, read.context);
      expect([valuesOf(siblings), quorum]).toEqual([['apple'], 'under']);
    });

    test('[GET-12] reads under quorum if no node has a version that it has seen', () => {
      const cluster = new Cluster(5, noAntiEntropy);
      const { second } = cluster.roles('cart');
      const { quorum } = cluster.get(second, 'cart', 1, {
        seen: [['nobody', 0, [1, 1]]],
        live: [{ dot: ['nobody', 1] }],
      });
      expect(quorum).toBe('under');
    });

    test.each([
      ['a value beside it', ['put', 'put', 'delete what the first put has seen']],
      ['a second deletion', ['put', 'put', 'delete what the first put has seen', 'delete what the first put has seen']],
      ['a deletion by another tab, and a new value', ['put', 'delete', 'delete what the first put has seen', 'put']],
    ])('[GET-4] reads with quorum for as long as it is open after a deletion with %s', (_, steps) => {
      const cluster = new Cluster(3);
      const sessions = new Map<Host, KeyContext>(cluster.hosts.map((host) => [host, nothing]));
      const saw = (host: Host, context: KeyContext) =>
        sessions.set(host, merge(sessions.get(host) ?? nothing, context));
      let first = nothing as KeyContext;
      steps.forEach((step, at) => {
        const host = cluster.host(step === 'put' ? 0 : at % 3);
        const read = step === 'delete' ? cluster.get(host, 'cart').context : nothing;
        const context = step.endsWith('seen') ? first : read;
        const receipt = cluster.put(host, 'cart', step === 'put' ? `${at}` : undefined, { context });
        if (at === 0) first = receipt.context;
        saw(host, receipt.context);
      });
      for (const ms of [0, 10_000, 60_000, 600_000, 600_000]) {
        cluster.wait(ms);
        for (const [host, session] of sessions) {
          const { quorum, context } = cluster.get(host, 'cart', 0, session);
          expect(quorum).toBe('met');
          saw(host, context);
        }
      }
    });
  });

  test('[GET-1] [XFER-1] misses meet the quorum again a few seconds after a join', () => {
    const cluster = new Cluster(5);
    const joiner = cluster.join();
    cluster.wait(5000);
    const keys = Array.from({ length: 60 }, (_, at) => `key${at}`);
    expect(keys.map((key) => cluster.get(joiner, key, 3).quorum)).toEqual(keys.map(() => 'met'));
  });

  test('[GET-9] [XFER-1] a get waits for an old owner while the new owners have only some of the siblings', () => {
    const cluster = new Cluster(1);
    const first = cluster.host(0);
    for (let i = 0; i < 300; i++) cluster.put(first, `key${i}`, 'x');
    cluster.put(first, 'cart', 'apple');
    const others = [cluster.world.addHost(), cluster.world.addHost()] as const;
    for (const host of others) cluster.world.network.slow(first.id, host.id, 300);
    for (const host of others) cluster.world.start(host);
    cluster.until(() => others.every((host) => host.joined) && cluster.agreed(), 'them to have joined');
    cluster.put(others[0], 'cart', 'pear');
    expect(others.map((host) => cluster.dots(host, 'cart').length)).toEqual([1, 1]);
    expect(new Set(cluster.read(others[1], 'cart'))).toEqual(new Set(['apple', 'pear']));
  });
});
