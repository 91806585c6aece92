import { describe, expect, test } from 'vitest';
import type { Times } from '../../src/core/config.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must } from './cluster.ts';
import { onBothCores } from './dynamo-alone.fixture.ts';

/** The third owner is down, and its fallback node holds a write for it. */
function hintHeld(times: Partial<Times> = {}) {
  const cluster = new Cluster(5, { times: { syncInterval: 1e9, ...times } });
  const roles = cluster.roles('cart');
  cluster.crash(roles.third);
  cluster.put(roles.first, 'cart', 'apple', { w: 3 });
  expect(cluster.role(roles.spare, 'cart')).toBe('hint');
  expect(cluster.view(roles.spare).hints).toEqual({ held: 1, bytes: 5 });
  return { cluster, ...roles };
}

onBothCores((isAlone) => {
  describe('a hint', () => {
    test('[HINT-1] [VER-13] that was sent without a lost value stays if the value is back before the ack', () => {
      const { cluster, first, third, spare } = hintHeld();
      const put = must(
        cluster.sends('store').find(({ to }) => to === spare.id),
        'the put',
      );
      cluster.crash(spare);
      for (let tries = 0; tries < 100 && !spare.disk.hasLost('cart'); tries++) spare.disk.rot();
      cluster.cut([third], cluster.except(third, spare), 'wall');
      cluster.world.network.slow(third.id, spare.id, 300);
      cluster.world.start(spare);
      cluster.until(
        () => spare.joined && cluster.status(spare, first) === 'up',
        'the link by which the value comes back',
      );
      cluster.world.start(third);
      const hints = () => cluster.sends('store').filter(({ message }) => message.reason === 'hint');
      cluster.until(() => hints().length > 0, 'the hint to leave');
      cluster.world.network.send(first.id, spare.id, put.message);
      cluster.wait(10_000);
      expect(hints().map(({ message }) => message.live.length)).toEqual([0, 1]);
      expect(cluster.onDisk(third, 'cart')).toEqual(cluster.onDisk(first, 'cart'));
    });

    test('[HINT-1] is made after the receipt if an owner that missed the put reloads', () => {
      const cluster = new Cluster(5, { times: { syncInterval: 1e9 } });
      const { first, third, spare } = cluster.roles('cart');
      cluster.cut([first], [third]);
      expect(cluster.put(first, 'cart', 'apple')).toMatchObject({ quorum: 'met', hinted: [] });
      cluster.wait(100);
      cluster.heal();
      expect(cluster.role(spare, 'cart')).toBeUndefined();
      cluster.world.stop(third, 'close');
      cluster.until(() => cluster.role(spare, 'cart') === 'hint', 'the hint');
      cluster.restart(third);
      cluster.until(() => cluster.role(spare, 'cart') === undefined, 'the hint to go');
      expect(cluster.mark('hint-delivered')).toBe(1);
      expect(cluster.onDisk(third, 'cart')).toHaveLength(1);
    });

    test('[HINT-1] survives a restart of its holder', () => {
      const { cluster, first, second, third, spare } = hintHeld();
      cluster.crash(spare);
      cluster.restart(spare);
      expect(cluster.role(spare, 'cart')).toBe('hint');
      for (const other of [first, second]) cluster.crash(other);
      cluster.restart(third);
      cluster.until(() => cluster.onDisk(third, 'cart').length > 0, 'the delivery');
      expect(cluster.read(third, 'cart', 1)).toEqual(['apple']);
    });

    test('[HINT-1] stays until the owner has committed it', () => {
      const { cluster, third, spare } = hintHeld();
      cluster.freeze(third);
      cluster.restart(third);
      cluster.until(() => cluster.dots(third, 'cart').length > 0, 'the delivery to be received');
      cluster.wait(20_000);
      expect(cluster.onDisk(spare, 'cart')).toHaveLength(1);
      cluster.thaw(third);
      cluster.crash(third);
      cluster.restart(third);
      cluster.until(() => cluster.onDisk(spare, 'cart').length === 0, 'the hint to go');
      expect(cluster.onDisk(third, 'cart')).toHaveLength(1);
    });

    test('[HINT-1] stays while the owner’s disk refuses it', () => {
      const { cluster, third, spare } = hintHeld();
      third.disk.full = true;
      cluster.restart(third);
      cluster.wait(20_000);
      expect(cluster.onDisk(spare, 'cart')).toHaveLength(1);
      third.disk.full = false;
      cluster.until(() => cluster.onDisk(spare, 'cart').length === 0, 'the hint to go');
      expect(cluster.onDisk(third, 'cart')).toHaveLength(1);
    });

    test('[HINT-1] is delivered again if it has grown during its delivery', () => {
      const { cluster, first, second, third, spare } = hintHeld();
      third.disk.latency = 8000;
      third.disk.isSteady = true;
      cluster.world.start(third);
      cluster.until(() => cluster.dots(third, 'cart').length > 0, 'the delivery to be received');
      cluster.cut([first, second], [third]);
      const { context } = cluster.put(first, 'cart', 'pear', cluster.get(first, 'cart', 1));
      cluster.until(
        () => cluster.dots(spare, 'cart')[0] !== cluster.dots(third, 'cart')[0],
        'the newer write at the holder',
      );
      const newer = cluster.dots(spare, 'cart');
      expect(newer).toEqual(context.live.map(({ dot }) => dot.join(':')));
      cluster.until(() => {
        const held = cluster.onDisk(spare, 'cart').length > 0;
        expect(held || cluster.onDisk(third, 'cart').join() === newer.join()).toBe(true);
        return !held;
      }, 'the hint to go');
      expect(cluster.onDisk(third, 'cart')).toEqual(newer);
    });

    test('[HINT-1] is delivered by the scan if its holder never lost the owner', () => {
      const cluster = new Cluster(5, { times: { syncInterval: 1e9 } });
      const { first, second, third, spare } = cluster.roles('cart');
      cluster.cut([first, second], [third]);
      cluster.until(() => cluster.status(first, third) !== 'up', 'the silence to be noticed');
      cluster.put(first, 'cart', 'apple', { w: 3 });
      expect(cluster.status(spare, third)).toBe('up');
      cluster.until(() => cluster.onDisk(third, 'cart').length > 0, 'the scan', 2500);
      cluster.until(() => cluster.onDisk(spare, 'cart').length === 0, 'the hint to go', 500);
    });

    test('[HINT-1] stays until each owner that it is for has it', () => {
      const cluster = new Cluster(4, { times: { syncInterval: 1e9 } });
      const key = 'cart';
      const [first, second, third] = cluster.owners(key);
      const [spare] = cluster.others(key);
      if (!first || !second || !third || !spare) throw new Error('a ring of four');
      for (const owner of [first, second, third]) cluster.crash(owner);
      const { hinted } = cluster.put(spare, key, 'apple');
      expect(hinted).toHaveLength(3);
      for (const owner of [third, first]) {
        cluster.world.start(owner);
        cluster.until(() => cluster.onDisk(owner, key).length > 0, 'the delivery');
        cluster.wait(1000);
        expect(cluster.onDisk(spare, key)).toHaveLength(1);
      }
      cluster.restart(second);
      cluster.until(() => cluster.onDisk(spare, key).length === 0, 'the hint to go');
      expect(cluster.onDisk(second, key)).toHaveLength(1);
    });

    test('[HINT-1] goes to the new owners if the ring has changed', () => {
      const cluster = new Cluster(5);
      const away = cluster.host(0);
      const keys = Array.from({ length: 40 }, (_, i) => `key${i}`).filter((key) => cluster.owners(key).includes(away));
      cluster.crash(away);
      const held = () => cluster.world.live().flatMap((host) => [...(host.core?.held() ?? [])]);
      for (const key of keys) cluster.put(cluster.host(1), key, key, { w: 3 });
      const before = held().filter(({ role }) => role === 'hint').length;
      for (let i = 0; i < 3; i++) cluster.join();
      const moved = keys.filter((key) => !cluster.owners(key).includes(away));
      expect(moved.length).toBeGreaterThan(0);
      const strays = () => held().filter(({ key, role }) => role !== 'primary' && moved.includes(key));
      cluster.until(() => strays().length === 0, 'the hints to reach the new owners');
      expect(held().filter(({ role }) => role === 'hint').length).toBeLessThan(before);
    });
  });

  describe('an old hint', () => {
    const times = { hintAge: 10_000 };

    test('[HINT-4] is deleted once W other owners have it, and its owner gets it from them', () => {
      const { cluster, first, second, third, spare } = hintHeld(times);
      const newest = cluster.dots(spare, 'cart');
      cluster.until(() => cluster.onDisk(spare, 'cart').length === 0, 'the hint to go', 16_000);
      expect([cluster.mark('hint-expired'), cluster.mark('hint-delivered')]).toEqual([1, 2]);
      for (const owner of [first, second]) expect(cluster.onDisk(owner, 'cart')).toEqual(newest);
      cluster.restart(third);
      // Without the hint, and without a periodic comparison, the new links are enough.
      cluster.until(() => cluster.onDisk(third, 'cart').join() === newest.join(), 'the repair', 2000);
    });

    test('[HINT-1] does not age while its holder sleeps', () => {
      const { cluster, spare } = hintHeld(times);
      cluster.wait(3000);
      spare.pause();
      cluster.wait(60_000);
      spare.resume();
      cluster.wait(1000);
      expect(cluster.onDisk(spare, 'cart')).toHaveLength(1);
      cluster.until(() => cluster.onDisk(spare, 'cart').length === 0, 'the hint to go', 12_000);
    });

    test('[HINT-1] is given to owners that lack it before it is deleted', () => {
      const { cluster, second, third, spare } = hintHeld({ ...times, straggler: 1e6 });
      const newest = cluster.dots(spare, 'cart');
      cluster.wipe(second);
      cluster.until(() => {
        const gone = cluster.onDisk(spare, 'cart').length === 0;
        if (gone) expect(cluster.onDisk(second, 'cart')).toEqual(newest);
        return gone;
      }, 'the hint to go');
      cluster.restart(third);
      cluster.settle();
    });

    if (!isAlone)
      test('[HINT-4] stays while fewer than W owners can be reached, and raises an alarm', () => {
        const { cluster, first, third, spare } = hintHeld(times);
        const codes = () => cluster.view(spare).alarms.map(({ code }) => code);
        cluster.crash(first);
        cluster.wait(4000);
        expect(codes()).toEqual([]);
        cluster.wait(60_000);
        expect(cluster.onDisk(spare, 'cart')).toHaveLength(1);
        expect(cluster.view(spare).alarms).toMatchObject([
          { code: 'hints-old', message: expect.stringContaining(third.id) },
        ]);
        expect(cluster.mark('hint-expired')).toBe(0);
        cluster.restart(first);
        cluster.until(() => cluster.onDisk(spare, 'cart').length === 0, 'the hint to go', 5000);
        cluster.until(() => codes().length === 0, 'the alarm to end', 3000);
      });

    test('[HINT-1] stays while an owner has received it and not committed it', () => {
      const { cluster, second, spare } = hintHeld(times);
      cluster.freeze(second);
      cluster.wait(60_000);
      expect(cluster.onDisk(spare, 'cart')).toHaveLength(1);
      cluster.thaw(second);
      cluster.crash(second);
      cluster.restart(second);
      cluster.until(() => cluster.onDisk(spare, 'cart').length === 0, 'the hint to go');
    });

    test('[HINT-1] stays until W owners have all of it if it has grown meanwhile', () => {
      const { cluster, first, second, third, spare } = hintHeld(times);
      const seen = cluster.get(first, 'cart', 1);
      // Both owners lose the write, and only the holder can give it to them. Their disks are slow, but done before it
      // looks again.
      for (const owner of [first, second]) cluster.cut([owner], cluster.except(owner, spare));
      for (const owner of [first, second]) cluster.wipe(owner);
      for (const owner of [first, second]) owner.disk.latency = 1000;
      const since = cluster.world.now;
      const handed = () => cluster.arrivals('store', since).filter(({ message }) => message.reason === 'hint').length;
      cluster.until(() => handed() === 2, 'the handing over');
      // One owner and the holder have the newest write. The acks of the hand-over are still to come.
      const before = cluster.dots(spare, 'cart').join();
      cluster.begin(first, 'cart', 'pear', seen);
      cluster.until(() => cluster.dots(spare, 'cart').join() !== before, 'the hint to grow', 300);
      const newest = cluster.dots(spare, 'cart');
      expect(cluster.dots(second, 'cart')).not.toEqual(newest);
      cluster.until(
        () => {
          const gone = cluster.onDisk(spare, 'cart').length === 0;
          for (const owner of gone ? [first, second] : []) expect(cluster.onDisk(owner, 'cart')).toEqual(newest);
          return gone;
        },
        'the hint to go',
        120_000,
      );
      expect(cluster.mark('hint-expired')).toBe(1);
      cluster.heal();
      for (const owner of [first, second]) cluster.thaw(owner);
      cluster.restart(third);
      cluster.settle();
    });
  });

  describe('what is held for absent owners', () => {
    /** The third owner is down. Its fallback node has room for about four hints. */
    function withManyHints() {
      const cluster = new Cluster(6, { limits: { hintBytes: 1500 }, times: { syncInterval: 1e9 } });
      const away = cluster.host(5);
      cluster.crash(away);
      const keys = Array.from({ length: 300 }, (_, i) => `key${i}`).filter((key) => cluster.owners(key).includes(away));
      return { cluster, away, keys };
    }

    const bytes = (cluster: Cluster, host: Host) => {
      const { held, bytes: values } = cluster.view(host).hints;
      return values + held * 256;
    };

    test('[HINT-3] is bounded in bytes: a full fallback node refuses, and the coordinator asks the next one', () => {
      const { cluster, keys } = withManyHints();
      for (const key of keys.slice(0, 12)) {
        const [owner] = cluster.owners(key).filter(({ state }) => state === 'up');
        if (owner) expect(cluster.put(owner, key, key).quorum).toBe('met');
        for (const host of cluster.world.live()) expect(bytes(cluster, host)).toBeLessThanOrEqual(1500);
      }
      expect(cluster.mark('hint-refused')).toBeGreaterThan(0);
      const fallbacks = cluster.world.live().filter((host) => cluster.view(host).hints.held > 0);
      expect(fallbacks.length).toBeGreaterThan(1);
      const asked = cluster.sends('refused').map(({ message }) => message.id);
      const again = cluster
        .sends('store')
        .filter(({ message }) => asked.includes(message.id) && message.hintFor.length > 0);
      expect(again.length).toBeGreaterThan(asked.length);
    });

    test('[HINT-1] has no bound for the puts of the node’s own client', () => {
      const { cluster, away, keys } = withManyHints();
      const [one, ...others] = cluster.world.live();
      if (one === undefined) throw new Error('a node runs');
      for (const host of others) cluster.crash(host);
      for (const key of keys.slice(0, 20)) expect(cluster.put(one, key, key).acks).toEqual([one.id]);
      expect(bytes(cluster, one)).toBeGreaterThan(1500);
      expect(cluster.mark('hint-refused')).toBe(0);
      for (const host of [...others, away]) cluster.restart(host);
      cluster.settle();
      for (const key of keys.slice(0, 20)) expect(cluster.read(away, key, 3)).toEqual([key]);
    });
  });

  test('[HINT-1] a put with three acks stays on more than one disk after its hints are old, even if W is 1', () => {
    const replication = { n: 3, r: 1, w: 1 };
    const cluster = new Cluster(5, { replication, times: { hintAge: 10_000, outAfter: 0 } });
    const { first, second, third } = cluster.roles('cart');
    cluster.crash(second);
    cluster.crash(third);
    expect(cluster.put(first, 'cart', 'apple', { w: 3 })).toMatchObject({ quorum: 'met', needed: 3 });
    cluster.wait(60_000);
    cluster.world.damage(first, 'wiped');
    cluster.wait(5000);
    cluster.restart(second);
    cluster.restart(third);
    cluster.settle();
    expect(cluster.read(first, 'cart', 3)).toEqual(['apple']);
  });

  test.each(['filter', 'wall'] as const)('[HINT-1] an owner has hinted writes within 2 s after a cut (%s)', (kind) => {
    for (let seed = 1; seed <= 8; seed++) {
      const cluster = new Cluster(5, { seed });
      const { first, second, third, spare, outsider } = cluster.roles('cart');
      cluster.wait(5000);
      cluster.cut([third, outsider], [first, second, spare], kind);
      cluster.wait(3000);
      const { hinted } = cluster.put(outsider, 'cart', 'apple');
      expect(hinted.length).toBeGreaterThan(0);
      cluster.put(first, 'cart', 'pear');
      cluster.wait(3000);
      cluster.heal();
      const hasBoth = () => [first, second, third].every((owner) => cluster.onDisk(owner, 'cart').length === 2);
      cluster.until(hasBoth, 'each owner to have both', 2000);
    }
  });

  test('[XFER-1] a fallback node that has handed over its hints tells all others at once', () => {
    const cluster = new Cluster(5);
    const { first, second, spare } = cluster.roles('cart');
    cluster.crash(first);
    cluster.put(second, 'cart', 'apple');
    cluster.until(() => cluster.role(spare, 'cart') === 'hint', 'the hint');
    const lastWords = (): string[] =>
      cluster.except(spare, first).map(({ id }) => {
        const told = cluster.arrivals('status').filter(({ from, to }) => from === spare.id && to === id);
        return (told.at(-1)?.message.hints ?? []).join();
      });
    cluster.until(() => !lastWords().includes(''), 'all to hear of it', 120_000);
    cluster.restart(first);
    cluster.until(() => cluster.role(spare, 'cart') === undefined, 'the hand-over');
    cluster.wait(1000);
    expect(lastWords()).toEqual(['', '', '']);
  });
});
