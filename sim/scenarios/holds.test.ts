import { describe, expect, test } from 'vitest';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { dotName } from '../../src/core/ids.ts';
import { hasCopyIn } from '../../src/core/lists/hold/lasting-prefixes.ts';
import type { Message } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import { Cluster, valuesOf } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';
import { forgetOverwrites } from './forgetting.fixture.ts';
import { fill, holder, PrefixWatcher, replace, trafficOf, valuesIn } from './prefix.fixture.ts';

const key = 'todo/a';
const prefix = 'todo/';

const storedBy = (host: Host): number => [...host.disk.keys()].filter((each) => host.disk.entry(each)?.live[0]).length;

/** By the note on the disk. */
const hasCopy = (host: Host, of: string): boolean => hasCopyIn(host.disk.note, of);

/** Closes all tabs, and opens these. */
function meet(cluster: Cluster, ...hosts: Host[]): void {
  for (const host of cluster.world.live()) cluster.world.stop(host, 'close');
  for (const host of hosts) cluster.world.start(host);
  cluster.until(() => hosts.every(({ joined }) => joined), 'the tabs to open');
}

/** A ring of five with one key, which the two nodes that do not own it hold. */
function heldByOutsiders(options = {}) {
  const cluster = new Cluster(5, options);
  const roles = cluster.roles(key);
  cluster.put(roles.first, key, 'tea', { w: 3 });
  for (const host of [roles.spare, roles.outsider]) holder(cluster, host).until('live').close();
  return { cluster, ...roles };
}

const forgetful = { times: { day: 5000, reapMemory: 5000, alive: 1000, outAfter: 0 } };

/** The writer replaces `todo/7`, reaps the old version as an earlier build does, and closes. Then `away` returns, and records overtake values. */
function replaceWhileAway(cluster: Cluster, writer: Host, away: Host): void {
  const { world } = cluster;
  cluster.crash(away);
  replace(cluster, writer, 'todo/7', 'jam');
  forgetOverwrites(cluster, writer, 'todo/7');
  world.stop(writer, 'close');
  cluster.restart(away);
  const send = world.network.send.bind(world.network);
  world.network.send = (from, to, message) => {
    if ('states' in message || 'live' in message) world.after(700, () => send(from, to, message));
    else send(from, to, message);
  };
}

/** Opens the host when the others have compared. It does not reach `far`. */
function returnToOne(cluster: Cluster, host: Host, far: Host): void {
  cluster.isolate(host);
  cluster.world.start(host);
  cluster.wait(8000);
  cluster.heal();
  cluster.cut([host], [far]);
}

describe('a node that holds a prefix', () => {
  test('[HOLD-1] [HOLD-2] stores all its keys and no others, and shows them alone after a restart', () => {
    const cluster = new Cluster(5);
    fill(cluster, 30);
    const { first, outsider } = cluster.roles('other');
    holder(cluster, outsider).until('live');
    cluster.put(first, 'other', 'tea');
    cluster.wait(6000);
    expect(storedBy(outsider)).toBe(30);
    meet(cluster, outsider);
    expect(holder(cluster, outsider).until('offline').items).toHaveLength(30);
  });

  test('[NET-18] reads a long value from its own disk while it stands in for an owner', () => {
    const { cluster, first, third, spare } = heldByOutsiders();
    const long = 'x'.repeat(100_000);
    replace(cluster, first, key, long);
    cluster.world.stop(third, 'close');
    cluster.wait(10_000);
    const since = cluster.world.now;
    expect(cluster.read(spare, key)).toEqual([long]);
    expect(cluster.sends('load', since).filter(({ from, to }) => from !== to)).toEqual([]);
  });

  test('[NET-18] [HINT-1] stands in for a put without getting its long value again', () => {
    const { cluster, first, second, third, spare } = heldByOutsiders();
    for (const host of [second, third]) cluster.freeze(host);
    const since = cluster.world.now;
    const { hinted } = cluster.put(first, key, 'x'.repeat(200_000));
    expect(hinted.map(({ by }) => by)).toContain(spare.id);
    expect(spare.disk.entry(key)?.hintFor).toEqual([second.id]);
    expect(cluster.sends('store', since).filter(({ to }) => to === spare.id)).toEqual([]);
  });

  test('[HOLD-1] follows the prefix after a restart, though no client watches', () => {
    const { cluster, first, outsider } = heldByOutsiders();
    meet(cluster, ...cluster.hosts);
    replace(cluster, first, key, 'jam');
    cluster.wait(3000);
    meet(cluster, outsider);
    expect(valuesOf(cluster.get(outsider, key).siblings)).toEqual(['jam']);
  });

  test('[HOLD-2] shows a write of another node only when its own disk has it', () => {
    const { cluster, first, outsider } = heldByOutsiders();
    const watcher = holder(cluster, outsider).until('live');
    cluster.freeze(outsider);
    replace(cluster, first, key, 'jam');
    cluster.wait(1000);
    expect(watcher.items).toEqual(['todo/a=tea']);
  });

  test('[HOLD-2] [HOLD-4] has its own write on disk at the receipt, which does not count that disk', () => {
    const { cluster, outsider } = heldByOutsiders();
    outsider.disk.latency = 200;
    const { acks } = cluster.put(outsider, key, 'jam');
    expect(outsider.disk.entry(key)?.live).toHaveLength(2);
    expect(acks).not.toContain(outsider.id);
  });

  test('[HOLD-3] passes keys and deletions along a chain of meetings of two', () => {
    const cluster = new Cluster(5);
    fill(cluster, 20);
    holder(cluster, cluster.host(0)).until('live');
    holder(cluster, cluster.host(4)).until('live');
    meet(cluster, cluster.host(0));
    for (let at = 0; at < 20; at++) replace(cluster, cluster.host(0), `todo/${at}`, at < 10 ? 'jam' : undefined);
    const expected = Array.from({ length: 10 }, (_, at) => `todo/${at}=jam`);
    for (let at = 1; at < 5; at++) {
      meet(cluster, cluster.host(at - 1), cluster.host(at));
      holder(cluster, cluster.host(at)).shows(expected, 3000);
      cluster.wait(1000);
    }
  });

  test('[HOLD-3] gets from another holder the deletion of a key that neither has had', () => {
    const cluster = new Cluster(5);
    const { first, spare, outsider } = cluster.roles(key);
    for (const host of [spare, outsider]) holder(cluster, host).until('live');
    for (const host of [spare, outsider]) cluster.crash(host);
    for (const value of ['tea', undefined]) replace(cluster, first, key, value);
    cluster.wait(1000);
    meet(cluster, spare, outsider);
    returnToOne(cluster, first, outsider);
    cluster.wait(15_000);
    expect(outsider.disk.entry(key)?.live).toEqual([]);
  });

  test('[HOLD-3] serves a watcher that holds nothing, while all owners are away', () => {
    const cluster = new Cluster(5);
    const { first, spare, outsider } = cluster.roles(key);
    cluster.put(first, key, 'tea');
    holder(cluster, spare).until('live');
    meet(cluster, spare, outsider);
    new PrefixWatcher(cluster, outsider).shows(['todo/a=tea'], 3000);
    expect(storedBy(outsider)).toBe(0);
  });

  test('[HOLD-3] refills a new keeper in one visit, with the deletions', () => {
    const cluster = new Cluster(5);
    fill(cluster, 40);
    for (let at = 0; at < 10; at++) replace(cluster, cluster.host(0), `todo/${at}`, undefined);
    holder(cluster, cluster.host(0)).until('live');
    cluster.wait(500);
    const kept = cluster.world.addKeptNode(keeperZone);
    meet(cluster, cluster.host(0), kept);
    cluster.wait(3000);
    expect([storedBy(kept), [...kept.disk.keys()].length]).toEqual([30, 40]);
  });

  describe('beside a keeper that has refused its keys for a while', () => {
    function refusedHolder() {
      const cluster = new Cluster(5);
      const kept = cluster.world.addKeptNode(keeperZone);
      const [host, other] = [cluster.host(0), cluster.host(1)];
      fill(cluster, 40);
      for (const each of [host, other]) holder(cluster, each).until('live');
      meet(cluster, host, other, kept);
      cluster.wait(10_000);
      kept.disk.full = true;
      for (let at = 0; at < 10; at++) replace(cluster, host, `todo/${at}`, 'jam');
      cluster.wait(90_000);
      const storesSince = (since: number) =>
        cluster.sends('store', since).filter(({ from, to }) => from === host.id && to === kept.id);
      return { cluster, host, other, kept, storesSince };
    }

    test('[RETRY-1] [RETRY-2] does not keep refilling it, but does when that has space', () => {
      const { cluster, host, kept, storesSince } = refusedHolder();
      const since = cluster.world.now;
      cluster.wait(150_000);
      expect(storesSince(since)).toEqual([]);
      kept.disk.full = false;
      replace(cluster, host, 'todo/10', undefined);
      const isKept = (key: string): boolean => `${cluster.onDisk(kept, key)}` === `${cluster.onDisk(host, key)}`;
      cluster.until(() => [...host.disk.keys()].every(isKept), 'the refills', 10_000);
    });

    test("[HOLD-3] still passes another device's delete on, which may free space", () => {
      const { cluster, host, other, kept, storesSince } = refusedHolder();
      const since = cluster.world.now;
      const { context } = cluster.get(other, 'todo/20');
      cluster.cut([other], [kept]);
      cluster.begin(other, 'todo/20', undefined, { context });
      cluster.until(() => cluster.onDisk(host, 'todo/20').length === 0, 'the delete');
      cluster.world.stop(other, 'close');
      cluster.until(() => storesSince(since).some(({ message }) => message.key === 'todo/20'), 'the refill', 30_000);
    });
  });

  test('[HOLD-3] refills owners through its home, as a visitor in a crowd', () => {
    const crowd = new SmallCrowd(4);
    crowd.keepVisiting();
    const { context } = crowd.put(crowd.host(0), 'other', 'tea');
    const live = context.live.map(({ dot }) => ({ dot, size: 1, time: 0, value: Uint8Array.of(65) }));
    crowd.answer(crowd.visitor, { kind: 'hold', prefix, states: [{ key, seen: context.seen, live }] });
    holder(crowd, crowd.visitor);
    crowd.until(() => crowd.owners(key).every(({ disk }) => disk.entry(key)), 'the owners to have the key', 15_000);
  });

  test('[HOLD-3] [REAP-2] drops a value whose delete was forgotten while it was away, and brings nothing back', () => {
    const { cluster, first, outsider } = heldByOutsiders({ times: { day: 5000, reapMemory: 5000, alive: 1000 } });
    cluster.crash(outsider);
    replace(cluster, first, key, undefined);
    cluster.until(() => cluster.except(outsider).every(({ disk }) => !disk.entry(key)), 'the forgetting', 120_000);
    cluster.restart(outsider);
    holder(cluster, outsider).until('live').shows([], 1000);
    expect(cluster.hosts.map(storedBy)).toEqual([0, 0, 0, 0, 0]);
  });

  test('[REAP-7] never shows a key as deleted that was replaced long ago', () => {
    const cluster = new Cluster(2, forgetful);
    const [host, writer] = [cluster.host(0), cluster.host(1)];
    fill(cluster, 300);
    holder(cluster, host).until('live').close();
    replaceWhileAway(cluster, writer, host);
    const watcher = holder(cluster, host).until('offline');
    cluster.restart(writer);
    cluster.wait(5000);
    const shown = watcher.log.filter((change) => change.startsWith('todo/7='));
    expect([shown.includes('todo/7='), shown.at(-1)]).toEqual([false, 'todo/7=jam']);
  });

  test('[REAP-7] gets the replacing write before the record from a holder that has just fetched both', () => {
    const { cluster, first, second, spare, outsider } = heldByOutsiders(forgetful);
    for (const host of [spare, outsider]) cluster.crash(host);
    replace(cluster, second, key, 'jam');
    cluster.until(() => first.disk.entry(key)?.seen.length === 2, 'the new version');
    forgetOverwrites(cluster, first, key);
    meet(cluster, spare, outsider);
    const watcher = holder(cluster, outsider).until('offline');
    returnToOne(cluster, first, outsider);
    watcher.shows([`${key}=jam`]);
    expect(watcher.log).not.toContain(`${key}=`);
  });

  test('[REAP-7] gives an owner without holds the replacing write before the record', () => {
    const cluster = new Cluster(2, forgetful);
    const [owner, writer] = [cluster.host(0), cluster.host(1)];
    fill(cluster, 30);
    holder(cluster, writer).until('live').close();
    replaceWhileAway(cluster, writer, owner);
    const versions = () => owner.disk.entry('todo/7')?.live.map(({ dot }) => dotName(dot)) ?? [];
    const [old = ''] = versions();
    cluster.restart(writer);
    cluster.until(() => !versions().includes(old), 'the end of the old version');
    expect(versions()).toHaveLength(1);
  });

  test('[HOLD-8] pushes a key that it has taken over from a closed tab', () => {
    const { cluster, spare, outsider } = heldByOutsiders();
    const watcher = holder(cluster, spare).until('live');
    holder(cluster, outsider).until('live');
    const { context } = cluster.get(outsider, key);
    cluster.ask(outsider, {
      kind: 'inherit',
      states: [{ key, seen: context.seen, live: [], heldOnly: true }],
      reaped: [],
    });
    watcher.shows([], 300);
  });

  test('[HOLD-4] adds its value to a get, and nothing to the quorum', () => {
    const { cluster, spare, outsider } = heldByOutsiders();
    for (const owner of cluster.owners(key)) cluster.crash(owner);
    const { siblings, quorum, replicas } = cluster.get(outsider, key);
    expect(replicas).toContain(spare.id);
    expect([valuesOf(siblings), quorum]).toEqual([['tea'], 'under']);
  });

  test('[HOLD-4] puts a held key into its Merkle tree when it becomes the owner', () => {
    const { cluster, outsider } = heldByOutsiders();
    const partition = outsider.core?.explain(key).partition ?? 0;
    expect(outsider.core?.root(partition)).toBe('');
    const others = cluster.except(outsider);
    for (const host of others) cluster.crash(host);
    for (const { id } of others) cluster.answer(outsider, { kind: 'remove', node: id });
    cluster.wait(100);
    expect(outsider.core?.root(partition)).not.toBe('');
  });

  test('[HOLD-5] keeps a key whose hint it has delivered', () => {
    const { cluster, outsider } = heldByOutsiders();
    meet(cluster, outsider);
    replace(cluster, outsider, key, 'jam');
    meet(cluster, ...cluster.hosts);
    cluster.until(() => (outsider.disk.entry(key)?.hintFor.length ?? 0) === 0, 'the delivery');
    expect(outsider.disk.entry(key)?.heldOnly).toBe(true);
  });

  test('[HOLD-5] drops a released key only when its owners have it', () => {
    const { cluster, outsider } = heldByOutsiders();
    meet(cluster, outsider);
    cluster.answer(outsider, { kind: 'release', prefix });
    cluster.wait(20_000);
    expect(storedBy(outsider)).toBe(1);
    meet(cluster, ...cluster.hosts);
    cluster.until(() => storedBy(outsider) === 0, 'the key to go', 20_000);
  });

  test('[HOLD-5] hands over a key that only it has before it leaves', () => {
    const { cluster, spare, outsider } = heldByOutsiders();
    const owners = cluster.owners(key);
    cluster.crash(spare);
    cluster.isolate(outsider);
    for (const owner of owners) cluster.world.damage(owner, 'wiped');
    cluster.wait(3000);
    cluster.heal();
    cluster.answer(outsider, { kind: 'leave' });
    expect(owners.filter((owner) => storedBy(owner) === 1).length).toBeGreaterThanOrEqual(2);
  });

  test('[HOLD-6] shows changes while its disk is full, and stores them later by itself', () => {
    const { cluster, first, outsider } = heldByOutsiders();
    const watcher = holder(cluster, outsider).until('live');
    outsider.disk.full = true;
    replace(cluster, first, key, 'jam');
    watcher.shows(['todo/a=jam'], 500);
    for (const host of cluster.except(outsider)) cluster.crash(host);
    outsider.disk.full = false;
    cluster.wait(12_000);
    meet(cluster, outsider);
    holder(cluster, outsider).shows(['todo/a=jam'], 500);
  });

  test('[HOLD-6] gets a receipt while its disk stalls', () => {
    const { cluster, outsider } = heldByOutsiders();
    cluster.freeze(outsider);
    expect(cluster.put(outsider, key, 'jam').quorum).toBe('met');
  });

  test('[HOLD-7] parks the watched prefix that was not used for longest, and none that it was asked to hold', () => {
    const cluster = new Cluster(1, { limits: { heldPrefixes: 2, askedPrefixes: 1 } });
    const host = cluster.host(0);
    const watch = (each: string) => cluster.answer(host, { kind: 'hold', prefix: each, was: 'watched' });
    cluster.answer(host, { kind: 'hold', prefix: 'asked/' });
    for (const each of ['asked/', 'a/', 'b/', 'a/']) watch(each);
    meet(cluster, host);
    watch('c/');
    expect(cluster.answer(host, { kind: 'hold', prefix: 'd/' })).toEqual({ kind: 'failed', error: 'holds' });
    const held = ['asked/', 'a/', 'b/', 'c/', 'd/'].filter((each) => host.core?.env.holds.covers(each));
    expect(held).toEqual(['asked/', 'a/', 'c/']);
  });

  test('[HOLD-7] keeps a parked prefix without messages, shows it alone, and catches up when it is watched again', () => {
    const { cluster, first, outsider } = heldByOutsiders({ limits: { heldPrefixes: 1 } });
    new PrefixWatcher(cluster, outsider, 'other/', [], true).until('live').close();
    const since = cluster.world.now;
    replace(cluster, first, key, 'jam');
    cluster.wait(90_000);
    const watches = cluster.sends('prefix-watch', since).filter(({ from }) => from === outsider.id);
    expect(new Set(watches.map(({ message }) => message.prefix))).toEqual(new Set(['other/']));
    meet(cluster, outsider);
    const watcher = holder(cluster, outsider).shows(['todo/a=tea'], 500);
    expect(hasCopy(outsider, prefix)).toBe(true);
    for (const host of cluster.except(outsider)) cluster.world.start(host);
    watcher.shows(['todo/a=jam']);
  });

  test('[HOLD-7] keeps its own put of a parked key', () => {
    const { cluster, outsider } = heldByOutsiders({ limits: { heldPrefixes: 1 } });
    new PrefixWatcher(cluster, outsider, 'other/', [], true).until('live').close();
    replace(cluster, outsider, key, 'jam');
    cluster.wait(30_000);
    expect(outsider.disk.entry(key)?.heldOnly).toBe(true);
    meet(cluster, outsider);
    holder(cluster, outsider).shows(['todo/a=jam'], 500);
  });

  test('[HOLD-7] [HOLD-21] releases the parked prefixes that do not fit, and keeps the small ones', () => {
    const cluster = new Cluster(5, { limits: { heldPrefixes: 1, parkedBytes: 20_000 } });
    const { outsider: host, first } = cluster.roles(key);
    cluster.put(first, key, 'x'.repeat(30_000), { w: 3 });
    const prefixes = ['a/', 'b/', prefix, 'c/', 'd/'];
    for (const each of prefixes) new PrefixWatcher(cluster, host, each, [], true).until('live').close();
    cluster.wait(90_000);
    expect(host.disk.entry(key)).toBeUndefined();
    meet(cluster, host);
    expect(prefixes.filter((each) => hasCopy(host, each))).toEqual(['a/', 'b/', 'c/', 'd/']);
  });

  test('[HOLD-21] has no copy of a prefix that it has only watched alone, until another holder has sent it', () => {
    const { cluster, spare, outsider } = heldByOutsiders();
    cluster.answer(outsider, { kind: 'release', prefix });
    cluster.wait(30_000);
    meet(cluster, outsider);
    holder(cluster, outsider).until('offline').close();
    meet(cluster, outsider);
    const watcher = holder(cluster, outsider).until('offline');
    expect(hasCopy(outsider, prefix)).toBe(false);
    cluster.world.start(spare);
    cluster.until(() => hasCopy(outsider, prefix), 'the copy');
    watcher.shows(['todo/a=tea'], 500);
  });

  test('[HOLD-21] gets a copy of a prefix that it holds without a watcher', () => {
    const cluster = new Cluster(5);
    const host = cluster.host(0);
    cluster.answer(host, { kind: 'hold', prefix });
    cluster.until(() => hasCopy(host, 'todo/inner/'), 'the copy');
    expect(hasCopy(host, 'other/')).toBe(false);
  });

  test('[HOLD-8] hears of a write from its owners, and not from the other holders', () => {
    const cluster = new Cluster(8);
    const watchers = cluster.hosts.map((host) => holder(cluster, host).until('live'));
    const since = cluster.world.now;
    cluster.put(cluster.host(0), key, 'tea');
    cluster.wait(500);
    expect(watchers.map(({ items }) => items.join())).toEqual(Array(8).fill('todo/a=tea'));
    const pages = cluster.sends('prefix-changed', since).filter(({ message }) => message.states.length > 0);
    expect(new Set(pages.map(({ from }) => from))).toEqual(new Set(cluster.owners(key).map(({ id }) => id)));
  });
});

test('[PREFIX-12] a put reaches each holder at once by one message, and by the other owners if the first is frozen', () => {
  const cluster = new Cluster(6);
  const watchers = new Map(cluster.hosts.map((host) => [host, holder(cluster, host).until('live')]));
  const { first, third, spare } = cluster.roles(key);
  const pushes = (since: number) =>
    cluster.sends('prefix-changed', since).filter(({ message }) => message.states.length > 0);
  // A tick may send the keys that wait at any moment, so not each put shows it.
  const counts = ['a', 'b', 'c', 'd', 'e'].map((value) => {
    cluster.wait(1130);
    const since = cluster.world.now;
    replace(cluster, third, key, value);
    for (const watcher of watchers.values()) watcher.shows([`${key}=${value}`], 100);
    return pushes(since).length;
  });
  expect(Math.min(...counts)).toBe(3);
  cluster.wait(1000);
  const read = cluster.get(third, key);
  cluster.freeze(first);
  cluster.put(third, key, 'rum', read);
  watchers.get(spare)?.shows([`${key}=rum`], 600);
});

test('[PREFIX-13] a holder on slow links does not compare with a dozen peers one after the other', () => {
  const cluster = new Cluster(12);
  fill(cluster, 40);
  for (const host of cluster.hosts) holder(cluster, host).until('live').close();
  const [host, ...others] = cluster.hosts as [Host, ...Host[]];
  for (const [at, other] of others.entries()) {
    meet(cluster, other);
    cluster.put(other, `todo/${at}`, 'jam');
  }
  meet(cluster, host);
  for (const other of others) {
    cluster.world.start(other);
    for (const peer of others) if (peer !== other) cluster.cut([other], [peer], 'wall');
    cluster.world.network.slow(other.id, host.id, 200);
  }
  const watcher = holder(cluster, host);
  const jams = () => watcher.items.filter((item) => item.includes('jam')).length;
  cluster.until(() => jams() === others.length, 'the edits of all peers', 3500);
});

test('[PREFIX-13] a source whose answers are stuck does not keep a holder from the edits of another', () => {
  const cluster = new Cluster(3);
  fill(cluster, 10);
  const [watcher] = cluster.hosts.map((host) => holder(cluster, host).until('live'));
  const [stuck, fast] = [cluster.host(1), cluster.host(2)];
  // Only a comparison of the watch brings a write.
  const withoutWrites = (message: Message): Message[] => {
    if (message.type === 'prefix-changed') return [{ ...message, states: [] }];
    return message.type === 'store' ? [] : [message];
  };
  const { lies } = cluster.world;
  lies.begin(fast.id, { says: withoutWrites, hears: () => true });
  lies.begin(stuck.id, { says: withoutWrites, hears: (_, { type }) => type !== 'prefix-fetch' });
  cluster.put(stuck, 'todo/stuck', 'rum', { w: 1 });
  cluster.wait(6000);
  cluster.put(fast, 'todo/fast', 'jam', { w: 1 });
  cluster.wait(7000);
  expect(watcher?.items.join()).toContain('jam');
});

test('[HOLD-8] a new holder gets each value once, and catches up without the keys that were deleted earlier', () => {
  const cluster = new Cluster(5);
  const [writer, host] = [cluster.host(0), cluster.host(4)];
  fill(cluster, 320);
  for (let at = 20; at < 320; at++) replace(cluster, writer, `todo/${at}`, undefined);
  cluster.wait(500);
  const [began, owned] = [cluster.world.now, storedBy(host)];
  holder(cluster, host).until('live');
  expect(valuesIn(trafficOf(cluster, began))).toBe(20 - owned);
  cluster.crash(host);
  for (let at = 0; at < 5; at++) replace(cluster, writer, `todo/${at}`, 'jam');
  const since = cluster.world.now;
  cluster.restart(host);
  const { items } = holder(cluster, host).until('live');
  expect(items.filter((item) => item.endsWith('jam'))).toHaveLength(5);
  const states = trafficOf(cluster, since).flatMap((message) => ('states' in message ? message.states : []));
  expect(states.filter(({ live }) => live.length === 0).length).toBeLessThan(20);
});

test('[PREFIX-11] [HOLD-3] a holder asks a new member about no key, and sends it no key by itself', () => {
  const cluster = new Cluster(1);
  fill(cluster, 600);
  holder(cluster, cluster.host(0)).until('live');
  const since = cluster.world.now;
  const newcomer = cluster.join();
  cluster.until(() => storedBy(newcomer) === 600, 'the new member to have all keys');
  cluster.wait(1000);
  const questions = trafficOf(cluster, since).filter((each) => 'query' in each && each.query.kind === 'keys');
  expect([questions.length, cluster.sends('store', since).length]).toEqual([0, 0]);
});

test('[HOLD-5] a former owner stops handing its held keys over when the owners within reach have them', () => {
  const cluster = new Cluster(3);
  fill(cluster, 60);
  const host = cluster.host(0);
  holder(cluster, host).until('live');
  cluster.crash(cluster.host(1));
  cluster.world.start(cluster.world.addHost());
  cluster.wait(10_000);
  expect([cluster.view(host).extras, storedBy(host)]).toEqual([[], 60]);
  expect(cluster.view(cluster.host(2)).extras).not.toEqual([]);
});

test('[KEY-9] [HOLD-8] a kept node gets no held hint again, and lists only the runs that differ', () => {
  const cluster = new Cluster(5, { limits: { listKeys: 30 } });
  const [host, kept] = [cluster.host(0), cluster.world.addKeptNode(keeperZone)];
  meet(cluster, host, kept);
  holder(cluster, host);
  fill(cluster, 40);
  cluster.wait(5000);
  const since = cluster.world.now;
  meet(cluster, host, kept);
  cluster.wait(5000);
  expect(cluster.view(host).hints.held).toBeGreaterThan(0);
  expect(cluster.sends('store', since)).toEqual([]);

  const listOfKept = () => {
    const reply = cluster.answer(host, { kind: 'keys', prefix: '', after: '' });
    const sent = cluster.sends('listed', since).at(-1)?.message.entries.length;
    return { sent, keys: reply.kind === 'keys' ? reply.listed.get(kept.id)?.entries.map(({ key }) => key) : [] };
  };
  const keys = [...kept.disk.keys()].sort().slice(0, 30);
  expect(listOfKept()).toEqual({ sent: 0, keys });
  cluster.freeze(kept);
  cluster.begin(host, 'todo/1', 'jam');
  cluster.wait(100);
  expect(listOfKept()).toEqual({ sent: 30, keys });
});

test('[HOLD-10] a visitor that has only read leaves while the owners are away', () => {
  const cluster = new Cluster(5, { join: 'auto' });
  fill(cluster, 10);
  const visitor = cluster.world.addHost();
  cluster.world.start(visitor);
  cluster.until(() => visitor.joined, 'the tab to open');
  holder(cluster, visitor).until('live');
  expect([cluster.view(visitor).self.visits, storedBy(visitor)]).toEqual([true, 10]);
  for (const host of cluster.except(visitor)) cluster.world.stop(host, 'close');
  expect(cluster.answer(visitor, { kind: 'leave' })).toEqual({ kind: 'done' });
});

test('[HOLD-3] the watcher of a shorter prefix gets a key that a holder has from elsewhere', () => {
  const cluster = new Cluster(5);
  const { spare, outsider } = cluster.roles(key);
  const { context } = cluster.put(spare, 'other', 'tea');
  meet(cluster, spare, outsider);
  holder(cluster, spare);
  const watcher = new PrefixWatcher(cluster, outsider, 'to', [], true).until('offline');
  const live = context.live.map(({ dot }) => ({ dot, size: 1, time: 0, value: Uint8Array.of(65) }));
  cluster.answer(spare, { kind: 'hold', prefix, states: [{ key, seen: context.seen, live }] });
  watcher.shows(['todo/a=A'], 6000);
});

test('[HOLD-4] a visitor in a crowd does not read a value from a resting hold after its delete is forgotten', () => {
  const crowd = new SmallCrowd(4, { times: { day: 5000, reapMemory: 5000, alive: 1000 } });
  crowd.keepVisiting();
  const { visitor } = crowd;
  crowd.put(crowd.host(0), key, 'tea', { w: 3 });
  holder(crowd, visitor).until('live').close();
  crowd.wait(2000);
  replace(crowd, crowd.host(0), key, undefined);
  crowd.until(() => crowd.owners(key).every(({ disk }) => !disk.entry(key)), 'the forgetting', 120_000);
  expect([storedBy(visitor), crowd.get(visitor, key).siblings]).toEqual([1, []]);
});

test('[PREFIX-9] a prefix that is too large to watch is released', () => {
  const cluster = new Cluster(3, { limits: { prefixKeys: 5 } });
  fill(cluster, 10);
  const watcher = holder(cluster, cluster.host(0));
  cluster.until(() => watcher.refusal === 'size', 'the refusal');
  expect(cluster.host(0).core?.env.holds.covers(key)).toBe(false);
});

test('[PREFIX-4] a holder that finds a value lost while it loads is live only when it has that value again', () => {
  const cluster = new Cluster(2);
  const tab = cluster.host(1);
  fill(cluster, 3);
  holder(cluster, tab).until('live');
  cluster.crash(tab);
  expect(tab.disk.rot(tab.disk.entry('todo/0')?.live.map(({ dot }) => dot))).toBeGreaterThan(0);
  tab.disk.latency = 300;
  cluster.world.start(tab);
  cluster.until(() => tab.joined, 'the node to open');
  expect(holder(cluster, tab).until('live').sizeWhenLive).toBe(3);
});

test('[NET-18] a holder does not fetch the long value of its own put', () => {
  const { cluster, second, third, spare, outsider } = heldByOutsiders();
  for (const { disk } of [second, third, spare, outsider]) disk.latency = 300;
  const since = cluster.world.now;
  cluster.put(outsider, key, 'x'.repeat(100_000));
  expect(cluster.sends('prefix-fetch', since).filter(({ from, to }) => from === outsider.id && to !== from)).toEqual(
    [],
  );
});
