/** Puts: the node of the client sends the write to the owners, and tells the client which nodes have committed it. */
import { describe, expect, test } from 'vitest';
import { Cluster } from './cluster.ts';
import { onBothCores } from './dynamo-alone.fixture.ts';

onBothCores(() => {
  describe('a put', () => {
    test.each([
      ['an owner', 0],
      ['another node', 4],
    ])('[PUT-1] of %s is one message to each other owner, and one answer back', (_, at) => {
      const cluster = new Cluster(5);
      const { first, second, third, spare, outsider } = cluster.roles('cart');
      const writer = [first, second, third, spare, outsider][at] ?? first;
      cluster.wait(5000);
      const since = cluster.world.now;
      expect(cluster.put(writer, 'cart', 'apple', { w: 3 }).quorum).toBe('met');
      cluster.wait(1000);
      const others = [first, second, third].flatMap((host) => (host === writer ? [] : [host.id])).sort();
      const stores = cluster.sends('store', since);
      const answers = cluster.sends('stored', since).filter(({ from, to }) => from !== to);
      expect(stores.map(({ from, to }) => [from, to]).sort()).toEqual(others.map((id) => [writer.id, id]));
      expect(answers.map(({ from, to }) => [from, to]).sort()).toEqual(others.map((id) => [id, writer.id]));
    });

    test('[PUT-1] that arrives twice is stored once', () => {
      const cluster = new Cluster(5);
      const { outsider, first } = cluster.roles('cart');
      cluster.world.network.duplicate = 1;
      cluster.put(outsider, 'cart', 'apple');
      cluster.until(() => cluster.arrivals('store').filter(({ to }) => to === first.id).length > 1, 'the second copy');
      cluster.heal();
      cluster.settle();
      expect(cluster.read(first, 'cart', 3)).toEqual(['apple']);
    });

    test('[PUT-1] whose answers are lost is stored once, by fallback nodes and owners together', () => {
      const cluster = new Cluster(6);
      const { first, second, third, outsider } = cluster.roles('cart');
      cluster.cut([first, second, third], [outsider], 'filter', true);
      expect(cluster.put(outsider, 'cart', 'apple').hinted.length).toBeGreaterThan(0);
      cluster.heal();
      cluster.settle();
      expect(cluster.read(first, 'cart', 3)).toEqual(['apple']);
    });

    test('[PUT-1] that was replaced does not come back with an answer that was lost', () => {
      const cluster = new Cluster(6);
      const { first, second, third, outsider } = cluster.roles('cart');
      cluster.cut([first, second, third], [outsider], 'filter', true);
      const put = cluster.begin(outsider, 'cart', 'apple');
      cluster.until(() => cluster.onDisk(second, 'cart').length > 0, 'the put at an owner');
      cluster.put(second, 'cart', undefined, cluster.get(second, 'cart'));
      expect(cluster.outcome(put).ok).toBe(true);
      cluster.heal();
      cluster.settle();
      expect(cluster.read(second, 'cart', 3)).toEqual([]);
    });

    test('[PUT-6] that no node has answered has an unknown outcome', () => {
      const cluster = new Cluster(5);
      const { first, second, third, outsider } = cluster.roles('cart');
      outsider.disk.full = true;
      cluster.cut(cluster.except(outsider), [outsider], 'filter', true);
      const outcome = cluster.outcome(cluster.begin(outsider, 'cart', 'apple'));
      expect(outcome).toMatchObject({ ok: false, error: 'unknown', acks: [] });
      // They have stored the write, nevertheless.
      expect([first, second, third].map((host) => cluster.onDisk(host, 'cart').length)).toEqual([1, 1, 1]);
    });

    test('[PUT-1] is sent before its writer’s own disk has it, and each owner answers when its disk has it', () => {
      const cluster = new Cluster(5);
      const { first, second, third } = cluster.roles('cart');
      expect(cluster.put(first, 'cart', 'apple', { w: 3 }).acks).toHaveLength(3);
      const stores = cluster.sends('store');
      expect(stores.map(({ to }) => to)).toEqual([second.id, third.id]);
      const commit = (node: string) =>
        cluster.committed.find(({ node: at, batch }) => at === node && batch.writes.some(({ kind }) => kind === 'key'));
      for (const { at, waits } of stores) {
        expect(waits).toBe(false);
        expect(at).toBeLessThan(commit(first.id)?.at ?? 0);
      }
      for (const { from, at } of cluster.arrivals('stored')) {
        expect(at).toBeGreaterThanOrEqual(commit(from)?.at ?? Number.POSITIVE_INFINITY);
      }
    });

    test('[PUT-2] without a context stands beside the earlier ones of its writer', () => {
      const cluster = new Cluster(5);
      const { first } = cluster.roles('cart');
      const asked = ['a', 'b', 'c'].map((value) => cluster.begin(first, 'cart', value));
      for (const put of asked) cluster.outcome(put);
      cluster.settle();
      expect(cluster.read(first, 'cart', 3)).toEqual(['a', 'b', 'c']);
    });

    test.each([500, 1000, 4500])('[REQ-1] takes the answers that came while its node stood still for %i ms', (ms) => {
      const cluster = new Cluster(5);
      const { first, second, third } = cluster.roles('cart');
      const put = cluster.begin(first, 'cart', 'apple');
      const get = cluster.beginGet(first, 'pears', 3);
      // The questions to the other nodes are on their way.
      cluster.wait(1);
      first.pause();
      cluster.wait(ms);
      first.resume();
      expect(cluster.outcome(put)).toMatchObject({ ok: true, quorum: 'met', hinted: [] });
      cluster.until(() => get.replies.length > 0, 'the answer to a get');
      expect(get.replies).toMatchObject([{ outcome: { quorum: 'met' } }]);
      const asked = cluster.sends('store').filter(({ message }) => message.key === 'cart');
      expect(new Set(asked.map(({ to }) => to))).toEqual(new Set([second.id, third.id]));
      expect(cluster.mark('hedge')).toBe(0);
    });
  });

  describe('the quorum of a put', () => {
    test('[PUT-3] counts nodes whose disk has committed the write', () => {
      const cluster = new Cluster(5);
      const { first, second } = cluster.roles('cart');
      for (const host of cluster.except(first)) cluster.freeze(host);
      const put = cluster.begin(first, 'cart', 'apple');
      cluster.wait(3000);
      expect(cluster.onDisk(first, 'cart')).toHaveLength(1);
      expect(cluster.dots(second, 'cart')).toHaveLength(1);
      expect(put.replies).toEqual([]);
      expect(cluster.outcome(put)).toMatchObject({ quorum: 'under', acks: [first.id] });
    });

    test('[PUT-3] does not count the writer’s own node if its disk is the slow one', () => {
      const cluster = new Cluster(5);
      const { first, second, third } = cluster.roles('cart');
      cluster.freeze(first);
      const { acks } = cluster.put(first, 'cart', 'apple');
      expect(acks.toSorted()).toEqual([second.id, third.id].toSorted());
    });

    test('[PUT-3] counts a node only once if it answers twice', () => {
      const cluster = new Cluster(5, { times: { hedgeAfter: 5000 } });
      const { first, second, third } = cluster.roles('cart');
      cluster.freeze(third);
      cluster.world.network.duplicate = 1;
      const put = cluster.begin(first, 'cart', 'apple', { w: 3 });
      const acks = () => cluster.arrivals('stored').filter(({ from }) => from === second.id);
      cluster.until(() => acks().length > 1, 'the second copy of the ack');
      expect(put.replies).toEqual([]);
      expect(cluster.outcome(put)).toMatchObject({ quorum: 'under' });
    });

    test('[PUT-3] counts the hints of fallback nodes, which the receipt names and does not call durable', () => {
      const cluster = new Cluster(5);
      const { first, second, third, spare, outsider } = cluster.roles('cart');
      cluster.crash(second);
      cluster.crash(third);
      const outcome = cluster.put(first, 'cart', 'apple', { w: 3 });
      expect(outcome).toMatchObject({ quorum: 'met', durable: 1 });
      expect(outcome.acks.toSorted()).toEqual([first.id, spare.id, outsider.id].toSorted());
      expect(new Map(outcome.hinted.map(({ for: owner, by }) => [owner, by]))).toEqual(
        new Map([
          [second.id, spare.id],
          [third.id, outsider.id],
        ]),
      );
      expect([cluster.role(spare, 'cart'), cluster.role(outsider, 'cart')]).toEqual(['hint', 'hint']);
    });

    test.each([
      [1, 0],
      [2, 1],
    ])('[PUT-8] with %i of 3 owners late and W = 2 takes %i fallback nodes', (late, fallbacks) => {
      const cluster = new Cluster(6);
      const { first, second, third } = cluster.roles('cart');
      for (const owner of [second, third].slice(0, late)) cluster.world.network.slow(owner.id, first.id, 900);
      expect(cluster.put(first, 'cart', 'apple').quorum).toBe('met');
      cluster.wait(1500);
      const hints = cluster.sends('store').filter(({ message }) => message.hintFor.length > 0);
      expect(new Set(hints.map(({ to }) => to)).size).toBe(fallbacks);
      cluster.settle();
    });

    test.each([
      [100, 2],
      [2000, 1],
    ])(
      '[PUT-8] waits for an owner that takes %i ms, so that %i copies are durable, although a fallback node was faster',
      (ms, durable) => {
        const cluster = new Cluster(5);
        const { first, second, third } = cluster.roles('cart');
        cluster.crash(second);
        cluster.world.network.slow(first.id, third.id, ms);
        const asked = cluster.world.now;
        expect(cluster.put(first, 'cart', 'apple')).toMatchObject({ quorum: 'met', durable });
        expect(cluster.world.now - asked).toBeLessThan(500);
      },
    );

    test('[PUT-4] is that of all members if there are fewer than N', () => {
      const cluster = new Cluster(1);
      const outcome = cluster.put(cluster.host(0), 'cart', 'apple', { w: 3 });
      expect(outcome).toMatchObject({ quorum: 'met', needed: 1, acks: [cluster.host(0).id] });
      const second = cluster.join();
      expect(cluster.put(second, 'cart', 'pear', { w: 3 })).toMatchObject({ quorum: 'met', needed: 2 });
    });

    test.each([2, 3])(
      '[PUT-4] takes W acks while a room of %i tabs is opened again, one tab after the other',
      (nodes) => {
        const cluster = new Cluster(nodes, { join: 'auto' });
        cluster.wait(5000);
        for (const host of cluster.hosts) cluster.world.stop(host, 'close');
        cluster.wait(1000);
        const puts: ReturnType<Cluster['begin']>[] = [];
        for (const host of cluster.hosts) {
          cluster.world.start(host);
          for (let i = 0; i < 100; i++) {
            for (const each of cluster.world.live()) puts.push(cluster.begin(each, `key${puts.length}`, 'apple'));
            cluster.wait(5);
          }
        }
        const outcomes = puts.map((put) => cluster.outcome(put));
        const met = outcomes.flatMap((outcome) =>
          outcome.ok && outcome.quorum === 'met' ? [outcome.acks.length] : [],
        );
        expect(met.length).toBeGreaterThan(20);
        expect(Math.min(...met)).toBe(2);
      },
    );
  });

  describe('a put under quorum', () => {
    test('[PUT-4] resolves with the acks that it has', () => {
      const cluster = new Cluster(5);
      const { first } = cluster.roles('cart');
      cluster.isolate(first);
      cluster.until(() => cluster.isCutOff(first), 'the isolation to show');
      const outcome = cluster.put(first, 'cart', 'apple');
      expect(outcome).toMatchObject({ quorum: 'under', acks: [first.id], needed: 2, durable: 1 });
      cluster.heal();
      cluster.settle();
      for (const owner of cluster.owners('cart')) expect(cluster.read(owner, 'cart', 1)).toEqual(['apple']);
    });

    test('[PUT-13] is kept for all owners by a tab that owns nothing of it', () => {
      const cluster = new Cluster(5);
      const { first, second, third, outsider } = cluster.roles('cart');
      cluster.isolate(outsider);
      cluster.until(() => cluster.isCutOff(outsider), 'the isolation to show');
      const outcome = cluster.put(outsider, 'cart', 'apple');
      expect(outcome).toMatchObject({ quorum: 'under', durable: 0 });
      expect(outcome.hinted.map(({ for: owner }) => owner).sort()).toEqual([first.id, second.id, third.id].sort());
      cluster.heal();
      cluster.settle();
      expect(cluster.read(first, 'cart', 3)).toEqual(['apple']);
    });

    test('[PUT-4] is kept for all owners, even if the last other node goes while it is asked', () => {
      const cluster = new Cluster(4, { times: { syncInterval: 1e9 } });
      const owners = cluster.owners('cart');
      const [outsider = cluster.host(0)] = cluster.others('cart');
      cluster.cut([outsider], owners.slice(1));
      cluster.until(() => owners.slice(1).every((other) => cluster.status(outsider, other) !== 'up'), 'the suspicion');
      cluster.isolate(outsider);
      expect(cluster.put(outsider, 'cart', 'apple')).toMatchObject({ quorum: 'under', acks: [outsider.id] });
      cluster.heal();
      cluster.until(
        () => owners.every((owner) => cluster.onDisk(owner, 'cart').length > 0),
        'the owners to have it',
        5000,
      );
    });

    test('[PUT-4] with the policy `reject` fails with the acks that it has, and is not undone', () => {
      const cluster = new Cluster(5, { underQuorum: 'reject' });
      const { first, second } = cluster.roles('cart');
      cluster.isolate(first);
      cluster.until(() => cluster.isCutOff(first), 'the isolation to show');
      const outcome = cluster.outcome(cluster.begin(first, 'cart', 'apple'));
      expect(outcome).toEqual({ ok: false, error: 'quorum', acks: [first.id], needed: 2 });
      cluster.heal();
      cluster.settle();
      expect(cluster.read(second, 'cart', 1)).toEqual(['apple']);
    });
  });

  test('[PUT-4] [GET-3] [MEM-3] a tab that has lost its network answers all requests as soon as it suspects its peers', () => {
    const cluster = new Cluster(5);
    const host = cluster.host(0);
    cluster.isolate(host);
    const keys = Array.from({ length: 20 }, (_, at) => `cart ${at}`);
    const asked = keys.flatMap((key) => [cluster.begin(host, key, 'apple'), cluster.beginGet(host, key)]);
    cluster.until(() => cluster.except(host).every((other) => cluster.status(host, other) !== 'up'), 'the suspicion');
    cluster.wait(100);
    expect(asked.filter(({ replies }) => replies.length === 0)).toEqual([]);
  });
});
