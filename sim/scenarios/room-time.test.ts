/** How long the room has run, for nodes that were away, asleep or in a younger room ([DEL-3], [DEL-7]). */
import { describe, expect, test } from 'vitest';
import { defaultTimes } from '../../src/core/config.ts';
import { covers } from '../../src/core/dynamo/version/seen.ts';
import { type Version, writeOf } from '../../src/core/dynamo/version/state.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup } from './cluster.ts';
import { day, deleted, erase, keysOf, ownersRemember, remembers, short } from './forgetting.fixture.ts';
import { holder } from './prefix.fixture.ts';

describe('the time of the room', () => {
  test('[DEL-3] goes on for a node that is away while others run', () => {
    const cluster = new Cluster(5, short());
    const { first, third } = cluster.roles('cart');
    deleted(cluster);
    // Until its disk has a later time of the room.
    cluster.wait(3000);
    cluster.crash(third);
    cluster.until(() => !remembers(first), 'the others to forget', 4 * day);
    expect(remembers(third)).toBe(true);
    cluster.restart(third);
    cluster.until(() => !remembers(third), 'it to forget as well', 3000);
  });

  test('[DEL-3] goes on for an absent node, even if the founder had a clock that was weeks ahead', () => {
    const cluster = new Cluster(3);
    deleted(cluster);
    const owners = cluster.owners('cart');
    for (const [at, host] of owners.entries()) {
      // The room is 30 days old, but not by the clock of its founder. The first owner was away since the first day.
      host.clock.wallOffset = 4 * defaultTimes.day;
      const away = at === 0 ? 29 * defaultTimes.day : 0;
      const alive = { uptime: 30 * defaultTimes.day - away, at: host.clock.wall - away };
      host.disk.write({ id: 1e6, strict: true, writes: [{ kind: 'alive', alive }] }, () => undefined);
    }
    cluster.wait(100);
    for (const host of owners) cluster.world.stop(host, 'crash');
    for (const host of owners) cluster.world.start(host);
    cluster.until(() => !owners.some((host) => remembers(host)), 'all to forget', 20_000);
  });

  test('[DEL-3] does not shorten the memory of owners that were away, and hear of it after a deletion', () => {
    const cluster = new Cluster(4, short({ times: { reapMemory: 4 * day } }));
    const owners = cluster.owners('cart') as [Host, Host, Host];
    const others = cluster.others('cart');
    cluster.wait(2000);
    for (const host of owners) cluster.crash(host);
    cluster.wait(3 * day);
    cluster.cut(owners, others, 'wall');
    for (const host of owners) cluster.world.start(host);
    cluster.until(
      () => owners.every((host) => host === owners[0] || cluster.status(owners[0], host) === 'up'),
      'links',
    );
    const keys = keysOf(400).filter((key) => cluster.owners(key).every((host) => owners.includes(host)));
    for (const key of keys) cluster.put(owners[0], key, undefined, { w: 3 });
    cluster.heal();
    cluster.wait(3 * day);
    expect(owners.map((host) => keys.filter((key) => !remembers(host, key)))).toEqual([[], [], []]);
    cluster.until(() => owners.every((host) => !keys.some((key) => remembers(host, key))), 'them to forget', 6 * day);
  });

  test('[DEL-2] does not age a deletion that an absent node has got from a new tab after its return', () => {
    const cluster = new Cluster(2, short());
    const [staying, away] = [cluster.host(0), cluster.host(1)];
    cluster.wait(2000);
    cluster.world.stop(away, 'close');
    cluster.wait(5 * day);
    cluster.isolate(staying, 'wall');
    cluster.world.start(away);
    const tab = cluster.world.addHost();
    cluster.cut([tab], [staying], 'wall');
    cluster.world.start(tab);
    cluster.until(() => tab.joined, 'the new tab to join');
    cluster.put(tab, 'cart', undefined, cluster.put(tab, 'cart', 'apple'));
    cluster.until(() => remembers(away), 'the returned node to have the deletion');
    cluster.world.stop(tab, 'close');
    cluster.heal();
    cluster.wait(day);
    expect([staying, away].map((host) => remembers(host))).toEqual([true, true]);
  });

  test.each([
    { what: 'deletion', value: undefined },
    { what: 'replacement', value: 'pear' },
  ])('[DEL-11] does not age a $what that is under way while its receiver hears of it', ({ value }) => {
    const cluster = new Cluster(3, short({ times: { reapMemory: 4 * day } }));
    const [staying, receiver, writer] = [cluster.host(0), cluster.host(1), cluster.host(2)];
    const apple = cluster.put(writer, 'cart', 'apple', { w: 3 });
    const { dot } = must(apple.context.live[0], 'a version');
    cluster.wait(2000);
    for (const host of [receiver, writer]) cluster.world.stop(host, 'close');
    // The writer's date is then three days early, and has not had its time yet.
    cluster.wait(7 * day);
    cluster.isolate(staying, 'wall');
    for (const host of [receiver, writer]) cluster.world.start(host);
    cluster.until(() => cluster.status(writer, receiver) === 'up', 'a link');
    cluster.wait(1000);
    // The receiver hears the time of the room, and the writer's last words come after that.
    const status = must(
      cluster.sends('status', 0).findLast(({ from }) => from === staying.id),
      'a status',
    ).message;
    cluster.world.network.slow(writer.id, receiver.id, 200);
    cluster.begin(writer, 'cart', value, apple);
    cluster.wait(100);
    receiver.feed({ type: 'message', from: staying.id, message: { ...status, uptime: cluster.world.now } });
    cluster.wait(3 * day);
    const isRemembered = (host: Host): boolean => covers(host.disk.entry('cart')?.seen ?? [], dot);
    expect([receiver, writer].map(isRemembered)).toEqual([true, true]);
    expect(receiver.disk.hasReaped('cart', dot)).toBe(false);
  });

  test.each([
    { what: 'a version that it has', key: 'cart' },
    { what: 'a key that it has never had', key: 'other' },
  ])('[DEL-11] does not make a node reap at once what a hint with an old date says of $what', ({ key }) => {
    const cluster = new Cluster(2, short());
    const [receiver, sender] = [cluster.host(0), cluster.host(1)];
    const { context } = cluster.put(sender, 'cart', 'apple', { w: 2 });
    const { dot } = must(context.live[0], 'a version');
    cluster.wait(8 * day);
    // A hint may arrive before the first `status` of its sender, or after the second.
    const state = writeOf<Version>(context, ['aaaaaaaaaa', 1], undefined, 0);
    const message = { type: 'store', id: 1, key, ...state, hintFor: [], reason: 'hint', strict: true } as const;
    receiver.feed({ type: 'message', from: sender.id, message });
    cluster.wait(day);
    expect([remembers(receiver, key), receiver.disk.hasReaped(key, dot)]).toEqual([true, false]);
    cluster.until(() => !remembers(receiver, key), 'it to forget', 3 * day);
    receiver.feed({ type: 'message', from: sender.id, message });
    cluster.wait(1000);
    expect(remembers(receiver, key)).toBe(false);
  });

  test('[DEL-2] does not age what a node has deleted offline, if its clock was set back while it was away', () => {
    const cluster = new Cluster(2, short());
    const [staying, away] = [cluster.host(0), cluster.host(1)];
    cluster.wait(2000);
    cluster.world.stop(away, 'close');
    cluster.wait(3 * day);
    away.clock.wallOffset = -30 * day;
    cluster.isolate(staying, 'wall');
    cluster.world.start(away);
    cluster.until(() => away.joined, 'it to open');
    cluster.put(away, 'cart', undefined, cluster.put(away, 'cart', 'apple'));
    cluster.wait(2000);
    cluster.world.stop(away, 'close');
    away.clock.wallOffset = 0;
    cluster.heal();
    cluster.world.start(away);
    cluster.wait(day);
    expect(cluster.hosts.map((host) => remembers(host))).toEqual([true, true]);
  });

  test('[DEL-2] reaches a holder with the deletion of a tab whose disk does not have the new dates yet', () => {
    const cluster = new Cluster(1, short({ replication: { n: 1, r: 1, w: 1 }, times: { reapMemory: 7 * day } }));
    const older = cluster.host(0);
    holder(cluster, older).until('live');
    cluster.wait(5 * day);
    const younger = cluster.world.addHost();
    cluster.isolate(younger, 'wall');
    cluster.world.start(younger);
    cluster.until(() => younger.joined, 'it to found a room of its own');
    holder(cluster, younger);
    const keys = keysOf(20).map((key) => `todo/${key}`);
    for (const key of keys) cluster.put(younger, key, undefined, cluster.put(younger, key, 'apple'));
    younger.disk.latency = 1000;
    cluster.heal();
    cluster.until(() => keys.every((key) => remembers(older, key)), 'the holder to have the deletions');
    cluster.crash(younger);
    cluster.wait(4 * day);
    expect(keys.filter((key) => !remembers(older, key))).toEqual([]);
  });

  /** A tab has founded a room of its own beside one of five days, and has deleted the cart. */
  function foundedApart(older: number, setup: Setup = {}) {
    const cluster = new Cluster(older, short(setup));
    cluster.wait(5 * day);
    const younger = cluster.world.addHost();
    cluster.isolate(younger, 'wall');
    cluster.world.start(younger);
    cluster.until(() => younger.joined, 'it to found a room of its own');
    cluster.put(younger, 'cart', undefined, cluster.put(younger, 'cart', 'apple'));
    return { cluster, younger };
  }

  test('[DEL-2] does not shorten the memory of a deletion if the room is united with an older one', () => {
    const { cluster } = foundedApart(2);
    cluster.heal();
    cluster.until(() => cluster.agreed(), 'one ring');
    cluster.wait(day);
    expect(cluster.hosts.map((host) => remembers(host))).toEqual([true, true, true]);
  });

  test('[DEL-2] does not shorten it if the other room is older by less than a day', () => {
    const cluster = new Cluster(1, short());
    cluster.wait(0.8 * day);
    const younger = cluster.world.addHost();
    cluster.isolate(younger, 'wall');
    cluster.world.start(younger);
    cluster.wait(0.9 * day);
    cluster.put(younger, 'cart', undefined, cluster.put(younger, 'cart', 'apple'));
    cluster.heal();
    cluster.wait(2 * day);
    expect(cluster.hosts.map((host) => remembers(host))).toEqual([true, true]);
  });

  test('[DEL-2] does not shorten it if the younger tab crashes as soon as it has noted the older time', () => {
    const { cluster, younger } = foundedApart(1);
    cluster.heal();
    cluster.world.network.slow(younger.id, cluster.host(0).id, 100);
    cluster.until(() => younger.disk.uptime > 5 * day, 'it to note the older time');
    cluster.world.stop(younger, 'crash');
    cluster.restart(younger);
    cluster.wait(day);
    expect(cluster.hosts.map((host) => remembers(host))).toEqual([true, true]);
  });

  test('[DEL-2] [STO-2] does not shorten it if the disk of the younger tab is full at that moment', () => {
    const { cluster, younger } = foundedApart(1, { times: { reapMemory: 7 * day } });
    younger.disk.full = true;
    cluster.heal();
    cluster.until(() => remembers(cluster.host(0)), 'the older tab to have the deletion');
    cluster.crash(younger);
    cluster.wait(5 * day);
    expect(remembers(cluster.host(0))).toBe(true);
  });

  test('[DEL-2] [STO-2] does not shorten it if its database is opened again before it has the new dates', () => {
    const { cluster, younger } = foundedApart(1);
    younger.disk.full = true;
    cluster.heal();
    cluster.world.network.slow(younger.id, cluster.host(0).id, 100);
    cluster.until(() => cluster.arrivals('status').some(({ to }) => to === younger.id), 'it to hear the older time');
    cluster.wait(50);
    younger.loseDisk('closed');
    younger.disk.full = false;
    cluster.wait(day);
    expect(remembers(younger)).toBe(true);
  });

  test('[DEL-2] [HINT-1] does not shorten it for a hint whose owner has heard of the older time first', () => {
    const cluster = new Cluster(1, short({ replication: { n: 1, r: 1, w: 1 } }));
    cluster.wait(5 * day);
    const [older, owner, keeper] = [cluster.host(0), cluster.world.addHost(), cluster.world.addHost()];
    cluster.isolate(older, 'wall');
    for (const host of [owner, keeper]) {
      cluster.world.start(host);
      cluster.until(() => host.joined, 'it to be in the younger room');
    }
    cluster.wait(2000);
    cluster.isolate(keeper, 'wall');
    cluster.world.network.sever(owner.id, keeper.id);
    for (const key of keysOf(30)) cluster.put(keeper, key, undefined);
    cluster.heal();
    cluster.isolate(keeper, 'wall');
    cluster.until(() => cluster.agreed([older, owner]), 'the owner to be in the older room');
    cluster.heal();
    cluster.cut([keeper], [older], 'wall');
    cluster.until(() => cluster.view(keeper).hints.held === 0, 'the hints to be delivered');
    cluster.heal();
    cluster.settle();
    expect(keysOf(30).filter((key) => !ownersRemember(cluster, key).includes(true))).toEqual([]);
  });

  test('[DEL-2] is known to a tab that was closed before it had joined, and opens again offline', () => {
    const cluster = new Cluster(3, short());
    cluster.wait(5 * day);
    const tab = cluster.world.addHost();
    // The tab waits for a link to this host before it joins.
    cluster.cut([tab], [cluster.host(2)], 'wall');
    cluster.world.start(tab);
    cluster.wait(2000);
    expect([tab.joined, tab.disk.history.length > 0]).toEqual([false, true]);
    cluster.world.stop(tab, 'close');
    cluster.isolate(tab, 'wall');
    cluster.world.start(tab);
    cluster.wait(3000);
    cluster.put(tab, 'cart', undefined, cluster.put(tab, 'cart', 'apple'));
    tab.sleep();
    tab.wake(10 * day);
    cluster.heal();
    cluster.settle();
    expect(ownersRemember(cluster)).toEqual([true, true, true]);
  });

  test.each([1, 3, 20])('[DEL-1] [DEL-2] does not undo what a tab did offline after %i days away', (days) => {
    const cluster = new Cluster(5, short());
    const { first, third, spare } = cluster.roles('cart');
    // An owner of the key, then a node that keeps a hint for the owners.
    for (const away of [third, spare]) {
      for (const key of ['cart', 'list']) cluster.put(first, key, 'old', { ...cluster.get(first, key, 3), w: 3 });
      cluster.settle();
      cluster.wait(2000);
      cluster.world.stop(away, 'close');
      cluster.wait(days * day);
      cluster.isolate(away, 'wall');
      cluster.world.start(away);
      cluster.wait(3000);
      cluster.put(away, 'cart', undefined, cluster.get(third, 'cart', 1));
      cluster.put(away, 'list', 'new', cluster.get(first, 'list', 1));
      cluster.wait(500);
      cluster.heal();
      cluster.settle();
      for (const host of cluster.hosts)
        expect([cluster.read(host, 'cart', 3), cluster.read(host, 'list', 3)]).toEqual([[], ['new']]);
    }
  });

  test('[DEL-3] does not go back if a database that could not note it is opened again', () => {
    const cluster = new Cluster(3, short());
    const host = cluster.host(0);
    host.sleep();
    cluster.wait(5 * day);
    host.disk.full = true;
    host.wake(5 * day);
    cluster.wait(2000);
    cluster.isolate(host, 'wall');
    cluster.wait(5000);
    host.disk.full = false;
    const { actor } = cluster.view(host).self;
    host.loseDisk('closed');
    cluster.until(() => cluster.view(host).self.actor !== actor, 'it to be open again');
    cluster.put(host, 'cart', undefined, cluster.put(host, 'cart', 'apple'));
    expect(remembers(host)).toBe(true);
  });

  test('[DEL-3] stands still while all nodes sleep, so a node that was cut off brings nothing back', () => {
    const cluster = new Cluster(6, { seed: 5 });
    const { first, third, spare, outsider } = cluster.roles('cart');
    // The spare keeps a hint for the third owner, and is cut off before it can hand it over.
    cluster.isolate(third);
    cluster.wait(4000);
    cluster.put(first, 'cart', 'apple');
    cluster.wait(500);
    expect(cluster.role(spare, 'cart')).toBe('hint');
    cluster.isolate(spare, 'wall');
    cluster.wait(100);
    cluster.heal();
    cluster.isolate(spare, 'wall');
    cluster.wait(8000);
    erase(cluster, first);
    const awake = cluster.except(spare);
    for (const host of awake) host.sleep();
    for (const host of awake) host.wake(8 * defaultTimes.day);
    cluster.wait(3000);
    expect(ownersRemember(cluster)).toEqual([true, true, true]);
    cluster.heal();
    cluster.wait(15_000);
    expect(cluster.read(outsider, 'cart', 3)).toEqual([]);
  });

  test.each([0, 10])('[DEL-3] is not set by a node whose clock is %i years behind', (years) => {
    const cluster = new Cluster(
      4,
      short({ seed: 3, replication: { n: 2, r: 2, w: 2 }, times: { reapMemory: 12 * day } }),
    );
    cluster.wait(30 * day);
    const behind = cluster.world.addHost();
    behind.clock.wallOffset = -years * 365 * defaultTimes.day;
    cluster.world.start(behind);
    cluster.until(() => behind.joined && cluster.agreed(), 'it to be in');
    const key = cluster.keyOwnedBy((owners) => owners[0] === behind);
    const away = must(cluster.owners(key)[1], 'the other owner');
    cluster.put(behind, key, 'apple');
    cluster.settle();
    cluster.crash(away);
    cluster.answer(behind, { kind: 'remove', node: away.id });
    cluster.until(() => cluster.agreed(), 'the removal');
    cluster.settle();
    cluster.put(behind, key, undefined, cluster.get(behind, key));
    const before = cluster.world.live();
    cluster.join();
    cluster.join();
    for (const host of before) {
      expect(cluster.answer(host, { kind: 'leave' })).toEqual({ kind: 'done' });
      cluster.world.destroy(host, 'handed-over');
    }
    cluster.wait(5000);
    cluster.restart(away);
    cluster.settle();
    for (const host of cluster.world.live()) expect(cluster.read(host, key, 2)).toEqual([]);
  });
});

describe('the alarm late-return', () => {
  const codes = (cluster: Cluster, host: Host): string[] => cluster.view(host).alarms.map(({ code }) => code);

  test('[DEL-7] is raised by a node that was closed for longer than deletions are remembered', () => {
    const cluster = new Cluster(3, short());
    const host = cluster.host(0);
    cluster.wait(2000);
    cluster.crash(host);
    cluster.wait(3 * day);
    cluster.restart(host);
    cluster.wait(1000);
    expect(codes(cluster, host)).toContain('late-return');
  });

  test('[DEL-3] is raised by a node that was cut off for so long, whether it was reloaded meanwhile or not', () => {
    const cluster = new Cluster(3, short());
    const host = cluster.host(2);
    const cutOff = (...waits: readonly number[]): void => {
      cluster.isolate(host, 'wall');
      for (const ms of waits) {
        cluster.wait(ms);
        cluster.world.stop(host, 'crash');
        cluster.world.start(host);
      }
      cluster.heal();
      cluster.until(() => cluster.agreed(), 'the links');
      cluster.wait(1000);
    };
    cutOff(10_000);
    expect(codes(cluster, host)).toEqual([]);
    cutOff(12_000, 12_000);
    expect(codes(cluster, host)).toEqual(['late-return']);
    const other = cluster.host(1);
    cluster.isolate(other);
    cluster.wait(25_000);
    cluster.heal();
    cluster.until(() => codes(cluster, other).includes('late-return'), 'the alarm');
  });

  test.each([
    ['ran on', true],
    ['stood still', false],
  ])('[DEL-3] is raised by one whose machine slept for so long, if its clock %s', (_, ranOn) => {
    const cluster = new Cluster(3, { times: { reapMemory: defaultTimes.day } });
    const [brief, long] = [cluster.host(0), cluster.host(1)];
    for (const host of [brief, long]) host.sleep();
    brief.wake(defaultTimes.day / 2, ranOn);
    long.wake(2 * defaultTimes.day, ranOn);
    cluster.wait(2000);
    expect([codes(cluster, brief), codes(cluster, long)]).toEqual([[], ['late-return']]);
  });
});
