import { describe, expect, test } from 'vitest';
import type { KnownKey } from '../../src/core/client-requests.ts';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { joinSeen, type Seen, seenOf } from '../../src/core/dynamo/version/seen.ts';
import { bytesOf } from '../world/text.ts';
import { Cluster, must } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';
import { bytesIn, fill, PrefixWatcher, replace, trafficOf, valuesIn } from './prefix.fixture.ts';

const key = 'todo/a';
const forgetful = { day: 5000, reapMemory: 5000, alive: 1000 };

/** The content of a copy after it has watched the prefix. */
const copyOf = (cluster: Cluster): KnownKey[] => new PrefixWatcher(cluster, cluster.host(0)).until('live').close();

function forget(cluster: Cluster): void {
  const isForgotten = () => cluster.hosts.every((host) => host.disk.entry(key) === undefined);
  cluster.until(isForgotten, 'the delete to be forgotten', 120_000);
  cluster.wait(3000);
}

describe('the watcher of a prefix', () => {
  test('[PREFIX-1] gets the present keys, and then each change and deletion', () => {
    const cluster = new Cluster(5);
    const { first, second, outsider } = cluster.roles(key);
    for (const each of [key, 'todo/gone', 'todos', 'other']) cluster.put(first, each, 'tea');
    replace(cluster, first, 'todo/gone', undefined);
    cluster.settle();
    const watcher = new PrefixWatcher(cluster, outsider).until('live');
    cluster.put(second, 'todo/b', 'jam');
    cluster.put(second, 'other', 'jam');
    replace(cluster, second, key, 'rum');
    watcher.shows(['todo/a=rum', 'todo/b=jam'], 500);
    replace(cluster, second, key, undefined);
    watcher.shows(['todo/b=jam'], 500);
    expect(watcher.log).toEqual(['todo/a=tea', 'todo/b=jam', 'todo/a=rum', 'todo/a=']);
    expect(watcher.statuses).toEqual(['live']);
  });

  test.each(['filter', 'wall'] as const)('[PREFIX-1] [PREFIX-4] is offline in a cut (%s), and catches up', (how) => {
    const cluster = new Cluster(5);
    const { first, outsider } = cluster.roles(key);
    cluster.put(first, key, 'tea');
    const watcher = new PrefixWatcher(cluster, outsider).until('live');
    cluster.isolate(outsider, how);
    watcher.until('offline', 10_000);
    cluster.put(outsider, 'todo/own', 'jam');
    cluster.put(first, 'todo/b', 'rum');
    replace(cluster, first, key, undefined);
    cluster.wait(30_000);
    expect(watcher.items).toEqual(['todo/a=tea', 'todo/own=jam']);
    cluster.heal();
    expect(watcher.until('live').items).toEqual(['todo/b=rum', 'todo/own=jam']);
  });

  test('[PREFIX-1] gets a change whose messages are lost while the links stay', () => {
    const cluster = new Cluster(5, { times: { suspectAfter: 60_000 } });
    const { first, outsider } = cluster.roles(key);
    const watcher = new PrefixWatcher(cluster, outsider).until('live');
    cluster.isolate(outsider);
    cluster.put(first, key, 'tea');
    cluster.wait(500);
    cluster.heal();
    watcher.shows(['todo/a=tea'], 6000);
  });

  test('[PREFIX-1] gets writes that only fallback nodes have, from before and after it began', () => {
    const cluster = new Cluster(5);
    const { first, second, third, spare, outsider } = cluster.roles(key);
    for (const owner of [first, second, third]) cluster.crash(owner);
    cluster.put(spare, key, 'tea');
    const watcher = new PrefixWatcher(cluster, outsider).until('offline').shows(['todo/a=tea'], 500);
    replace(cluster, spare, key, 'jam');
    watcher.shows(['todo/a=jam'], 500);
  });

  test('[PREFIX-1] [PREFIX-3] stays live and loses no key while members join and leave', () => {
    const cluster = new Cluster(3);
    fill(cluster, 40);
    const watcher = new PrefixWatcher(cluster, cluster.host(0)).until('live');
    for (let i = 0; i < 3; i++) cluster.join();
    for (const host of [cluster.host(1), cluster.host(2)]) cluster.answer(host, { kind: 'leave' });
    cluster.put(cluster.host(5), key, 'jam');
    cluster.wait(500);
    expect(watcher.items).toHaveLength(41);
    expect(watcher.log).toHaveLength(41);
    expect(watcher.statuses).toEqual(['live']);
  });

  test('[PREFIX-1] ends its subscriptions with the watch', () => {
    const cluster = new Cluster(5);
    const watcher = new PrefixWatcher(cluster, cluster.host(0)).until('live');
    watcher.close();
    const since = cluster.world.now;
    cluster.put(cluster.host(1), key, 'tea');
    cluster.wait(20_000);
    expect([...trafficOf(cluster, since), ...watcher.log]).toEqual([]);
  });

  test('[PREFIX-2] gets nothing that is not on a disk', () => {
    const cluster = new Cluster(3);
    const early = new PrefixWatcher(cluster, cluster.host(0)).until('live');
    for (const host of cluster.hosts) cluster.freeze(host);
    cluster.begin(cluster.host(0), key, 'tea');
    cluster.wait(500);
    const late = new PrefixWatcher(cluster, cluster.host(1)).until('live');
    expect([...early.log, ...late.log]).toEqual([]);
  });

  test('[PREFIX-2] follows a key that always has a write under way', () => {
    const cluster = new Cluster(5);
    const { first, outsider } = cluster.roles(key);
    const watcher = new PrefixWatcher(cluster, outsider).until('live');
    for (const host of cluster.hosts) host.disk.latency = 30;
    const { actor } = cluster.view(first).self;
    for (let seq = 0; seq < 100; seq++) {
      const context = { seen: seq === 0 ? [] : [[actor, 0, [1, seq]] as const], live: [] };
      cluster.begin(first, key, `v${seq}`, { context });
      cluster.wait(10);
    }
    expect(watcher.log.length).toBeGreaterThan(10);
  });

  test('[PREFIX-2] [PREFIX-6] gets long values and many siblings whole, each value once', () => {
    const cluster = new Cluster(5);
    const { outsider } = cluster.roles(key);
    for (const [at, host] of cluster.hosts.entries()) cluster.put(host, key, `${at}`.repeat(400_000));
    cluster.settle();
    const since = cluster.world.now;
    const watcher = new PrefixWatcher(cluster, outsider).until('live');
    expect(watcher.states.get(key)?.live.map(({ value }) => value.length)).toEqual(Array(5).fill(400_000));
    expect(watcher.log).toHaveLength(1);
    expect(valuesIn(trafficOf(cluster, since))).toBe(5);
  });

  test('[PREFIX-1] gets the other changes of a key at once if the only source of a long value goes', () => {
    const cluster = new Cluster(5, { times: { suspectAfter: 60_000, watchLease: 600_000 } });
    const { first, second, outsider } = cluster.roles(key);
    const watcher = new PrefixWatcher(cluster, outsider).until('live');
    cluster.wait(1000);
    const since = cluster.world.now;
    cluster.cut([first], cluster.except(outsider));
    cluster.begin(first, key, 'x'.repeat(400_000));
    const isNamed = () => cluster.arrivals('prefix-changed', since).some(({ message }) => message.states.length > 0);
    cluster.until(isNamed, 'the name of the long value');
    cluster.isolate(first);
    cluster.put(second, key, 'tea');
    watcher.shows(['todo/a=tea'], 200);
  });

  test('[PREFIX-1] asks for the rest of the siblings if a change has brought the value that the answer brings', () => {
    // A page has room for one value.
    const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 }, limits: { prefixPageBytes: 1 } });
    const owner = must(cluster.owners(key)[0], 'an owner');
    const other = must(cluster.others(key)[0], 'another node');
    const watcher = new PrefixWatcher(cluster, other).until('live');
    cluster.wait(1000);
    cluster.world.network.slow(owner.id, other.id, 100);
    const since = cluster.world.now;
    const [first] = ['tea', 'jam', 'oil'].map((value) => cluster.put(owner, key, value));
    cluster.until(() => cluster.sends('prefix-changed', since).length === 2, 'the change with three siblings');
    cluster.put(owner, key, undefined, first);
    watcher.shows(['todo/a=jam,oil'], 1000);
  });

  test('[PREFIX-8] is told of a delete that has overtaken the receipt of its own put', () => {
    const cluster = new Cluster(5, { times: { suspectAfter: 60_000, hedgeAfter: 60_000 } });
    const { first, third, outsider } = cluster.roles(key);
    const watcher = new PrefixWatcher(cluster, outsider).until('live');
    cluster.wait(200);
    // The watcher hears only the name of the long value, and the receipt waits for the third owner.
    cluster.world.network.slow(third.id, outsider.id, 3000);
    for (const owner of cluster.except(third, outsider)) cluster.world.network.slow(owner.id, outsider.id, 200);
    const put = cluster.begin(outsider, key, 'x'.repeat(100_000), { w: 3 });
    cluster.wait(100);
    replace(cluster, first, key, undefined);
    expect(cluster.outcome(put).ok).toBe(true);
    cluster.wait(5000);
    expect(watcher.log.at(-1)).toBe('todo/a=');
  });

  test('[PREFIX-3] [VER-5] does not get a replaced version back if its sources together know too many writers', () => {
    const cluster = new Cluster(3, { limits: { writersMax: 2 } });
    const watcher = new PrefixWatcher(cluster, cluster.host(0)).until('live');
    cluster.wait(200);
    const source = cluster.host(1);
    const page = must(
      cluster.sends('prefix-changed', 0).findLast(({ from }) => from === source.id),
      'a page',
    ).message;
    const tell = (writer: string, at: number, replaced: Seen = []): void => {
      const live = [{ dot: [writer.repeat(10), 1] as const, size: 1, time: 0, value: bytesOf(writer) }];
      const seen = joinSeen(seenOf([[writer.repeat(10), 1]], at), replaced);
      cluster.host(0).feed({ type: 'message', from: source.id, message: { ...page, states: [{ key, seen, live }] } });
      cluster.wait(10);
    };
    // No source has more than two writers. The last one is behind.
    tell('b', 100, seenOf([['a'.repeat(10), 1]], 0));
    tell('c', 100);
    tell('a', 0);
    expect(watcher.log).toEqual(['todo/a=b', 'todo/a=b,c']);
  });

  test('[PREFIX-3] keeps its keys while the owners are wiped, and in a ring that never had them', () => {
    const cluster = new Cluster(3);
    fill(cluster, 10);
    const watcher = new PrefixWatcher(cluster, cluster.host(0)).until('live');
    for (const host of cluster.hosts) cluster.world.damage(host, 'wiped');
    cluster.wait(70_000);
    expect(watcher.log).toHaveLength(10);
    const alone = new Cluster(1, { seed: 2 });
    const returned = new PrefixWatcher(alone, alone.host(0), 'todo/', watcher.close()).until('live');
    alone.wait(70_000);
    expect(returned.log).toEqual([]);
    expect([...alone.host(0).disk.keys()]).toEqual([]);
  });

  test('[PREFIX-1] gets a value in the end if a delete that only the watch has heard of is on no disk any more', () => {
    const cluster = new Cluster(5);
    const { first, spare, outsider } = cluster.roles(key);
    const written = cluster.put(first, key, 'tea', { w: 3 });
    cluster.cut([spare, outsider], cluster.owners(key));
    cluster.put(spare, key, undefined, written);
    const watcher = new PrefixWatcher(cluster, outsider).until('offline');
    for (const host of [spare, outsider]) cluster.wipe(host);
    cluster.heal();
    watcher.until('live');
    expect(watcher.log).toEqual([]);
    watcher.shows(['todo/a=tea'], 90_000);
  });

  test('[PREFIX-3] [PREFIX-4] is not live with a value that only its own stale disk has', () => {
    const cluster = new Cluster(5);
    const { first, second } = cluster.roles(key);
    cluster.put(first, key, 'tea', { w: 3 });
    cluster.crash(first);
    replace(cluster, second, key, undefined);
    cluster.world.start(first);
    cluster.until(() => first.joined, 'the node to open');
    expect(new PrefixWatcher(cluster, first).until('live').items).toEqual([]);
  });

  test('[PREFIX-4] is live only with all keys, also in a new member that has none yet', () => {
    const cluster = new Cluster(3);
    fill(cluster, 200);
    const host = cluster.world.addHost();
    cluster.world.start(host);
    cluster.until(() => host.joined, 'the node to join');
    expect(new PrefixWatcher(cluster, host).until('live').sizeWhenLive).toBe(200);
  });

  test('[PREFIX-4] stays live without one owner, and is offline without two', () => {
    const cluster = new Cluster(3);
    const watcher = new PrefixWatcher(cluster, cluster.host(0)).until('live');
    cluster.crash(cluster.host(1));
    cluster.wait(20_000);
    expect(watcher.statuses).toEqual(['live']);
    cluster.crash(cluster.host(2));
    expect(watcher.status).toBe('offline');
  });

  test('[PREFIX-4] becomes live with what is left if the only owner has lost a value', () => {
    const cluster = new Cluster(1);
    const host = cluster.host(0);
    cluster.put(host, key, 'tea');
    cluster.world.stop(host, 'close');
    for (let tries = 0; tries < 50 && !host.disk.hasLost(key); tries++) host.disk.rot();
    cluster.restart(host);
    cluster.wait(60_000);
    expect(new PrefixWatcher(cluster, host).until('live').items).toEqual([]);
  });

  test('[PREFIX-4] [KEEP-3] is live if a kept node answers and all other members are away', () => {
    const cluster = new Cluster(3);
    const kept = cluster.world.addKeptNode(keeperZone);
    cluster.world.start(kept);
    fill(cluster, 20);
    cluster.settle();
    cluster.wait(5000);
    for (const host of cluster.except(kept)) cluster.crash(host);
    expect(new PrefixWatcher(cluster, kept).until('live').sizeWhenLive).toBe(20);
  });
});

describe('a watcher with a copy', () => {
  test('[PREFIX-5] gets only what differs, with the values of all siblings', () => {
    const cluster = new Cluster(5);
    fill(cluster, 50);
    const known = copyOf(cluster);
    const writer = cluster.host(1);
    replace(cluster, writer, 'todo/1', 'jam');
    replace(cluster, writer, 'todo/2', undefined);
    cluster.put(writer, 'todo/3', 'rum');
    cluster.put(writer, 'todo/new', 'ham');
    const { log } = new PrefixWatcher(cluster, cluster.host(4), 'todo/', known).until('live');
    expect(log.sort()).toEqual(['todo/1=jam', 'todo/2=', 'todo/3=rum,tea', 'todo/new=ham']);
  });

  test.each([undefined, 'jam'])('[PREFIX-5] drops a value whose delete is forgotten (then written: %s)', (later) => {
    const cluster = new Cluster(5, { times: forgetful });
    const { first, outsider } = cluster.roles(key);
    cluster.put(first, key, 'tea');
    const known = copyOf(cluster);
    replace(cluster, first, key, undefined);
    forget(cluster);
    if (later) cluster.put(first, key, later);
    expect(new PrefixWatcher(cluster, outsider, 'todo/', known).until('live').log).toEqual([`todo/a=${later ?? ''}`]);
  });

  test('[PREFIX-5] [VER-5] drops a value whose writer the key has forgotten among many', () => {
    const cluster = new Cluster(3, { limits: { writersMax: 3 } });
    const writer = cluster.host(1);
    cluster.put(writer, key, 'tea');
    const known = copyOf(cluster);
    for (let load = 0; load < 6; load++) {
      cluster.world.stop(writer, 'crash');
      cluster.restart(writer);
      cluster.wait(40_000);
      replace(cluster, writer, key, `load ${load}`);
    }
    cluster.settle();
    const watcher = new PrefixWatcher(cluster, cluster.host(0), 'todo/', known).until('live');
    expect(watcher.log).toEqual(['todo/a=load 5']);
    // The entry has forgotten the first writer. The watcher has its proof from the reaped set.
    const first = known[0]?.[1].seen[0]?.[0];
    expect(writer.disk.entry(key)?.seen.map(([actor]) => actor)).not.toContain(first);
    expect(watcher.states.get(key)?.seen.map(([actor]) => actor)).toContain(first);
  });

  test('[PREFIX-4] [PREFIX-5] keeps its version beside a new sibling if the only owner is back just now', () => {
    const cluster = new Cluster(3, { replication: { n: 1, r: 1, w: 1 } });
    const owner = must(cluster.owners(key)[0], 'an owner');
    const other = must(cluster.others(key)[0], 'another node');
    cluster.put(owner, key, 'tea');
    const known = copyOf(cluster);
    cluster.crash(owner);
    cluster.put(other, key, 'jam');
    const watcher = new PrefixWatcher(cluster, other, 'todo/', known).until('offline');
    cluster.world.start(owner);
    expect(watcher.until('live').log).toEqual(['todo/a=jam,tea']);
  });

  test('[PREFIX-1] gets long siblings beside a long value that only its copy knows as deleted', () => {
    const cluster = new Cluster(3);
    for (const host of cluster.hosts) cluster.put(host, key, 'x'.repeat(300_000), { w: 3 });
    const dots = cluster.get(cluster.host(0), key).siblings.map(({ dot }) => dot);
    const known: KnownKey[] = [[key, { seen: seenOf(dots.slice(0, 1), 0), live: [] }]];
    const watcher = new PrefixWatcher(cluster, cluster.host(0), 'todo/', known).until('live');
    expect(watcher.states.get(key)?.live.map(({ dot }) => dot)).toEqual(dots.slice(1));
  });

  test('[PREFIX-5] gets the offline writes and deletes of its own node after a reload', () => {
    const cluster = new Cluster(5);
    const { first, outsider } = cluster.roles(key);
    const { context } = cluster.put(first, key, 'tea');
    const known = copyOf(cluster);
    for (const host of cluster.except(outsider)) cluster.crash(host);
    cluster.put(outsider, key, undefined, { context });
    cluster.put(outsider, 'todo/b', 'jam');
    cluster.world.stop(outsider, 'close');
    cluster.restart(outsider);
    const watcher = new PrefixWatcher(cluster, outsider, 'todo/', known).until('offline');
    expect(watcher.log.sort()).toEqual(['todo/a=', 'todo/b=jam']);
  });
});

test('[PREFIX-6] each value travels once, and neither rest nor catching up grows with the keys', () => {
  const costsOf = (count: number) => {
    const cluster = new Cluster(5, { partitions: 256, join: 'auto' });
    fill(cluster, count);
    const host = cluster.host(4);
    const during = (work: () => void) => {
      const since = cluster.world.now;
      work();
      return trafficOf(cluster, since);
    };
    const watcher = new PrefixWatcher(cluster, host);
    const loading = during(() => watcher.until('live'));
    expect(watcher.sizeWhenLive).toBe(count);
    expect(valuesIn(loading)).toBe(count - [...host.disk.keys()].length);
    cluster.wait(1000);
    const rest = during(() => cluster.wait(30_000));
    expect(rest.filter(({ type }) => type === 'prefix-fetch')).toEqual([]);
    const known = watcher.close();
    for (let i = 0; i < 10; i++) replace(cluster, cluster.host(0), `todo/${i}`, 'jam');
    cluster.wait(100);
    const catchingUp = during(() =>
      expect(new PrefixWatcher(cluster, host, 'todo/', known).until('live').log).toHaveLength(10),
    );
    return { rest: bytesIn(rest), catchingUp: bytesIn(catchingUp) };
  };
  const few = costsOf(300);
  const many = costsOf(3000);
  expect(many.rest).toBeLessThan(1.2 * few.rest);
  expect(many.catchingUp).toBeLessThan(1.5 * few.catchingUp);
});

describe('in a crowd', () => {
  test('[PREFIX-7] each home subscribes once, and a write costs each visitor one message and its confirmation', () => {
    const crowd = new SmallCrowd();
    crowd.keepVisiting();
    fill(crowd, 20);
    const watchers = crowd.visitors.map((host) => new PrefixWatcher(crowd, host));
    for (const watcher of watchers) expect(watcher.until('live').sizeWhenLive).toBe(20);
    const homes = new Set(crowd.visitors.map((host) => crowd.homeOf(host)));
    const since = crowd.world.now;
    crowd.put(crowd.host(0), key, 'jam');
    crowd.until(() => watchers.every(({ items }) => items.length === 21), 'all visitors to have the write', 500);
    crowd.wait(500);
    const pages = crowd.sends('prefix-changed', since).filter(({ message }) => message.states.length > 0);
    const toVisitors = pages.filter(({ to }) => !crowd.of(to).isMember);
    expect(toVisitors).toHaveLength(watchers.length);
    expect(pages.length - toVisitors.length).toBeLessThanOrEqual(3 * homes.size);
  });

  test('[PREFIX-7] a visitor that does not confirm gets one page, and later the final states', () => {
    const crowd = new SmallCrowd(4, { times: { suspectAfter: 60_000 } });
    crowd.keepVisiting();
    const { visitor } = crowd;
    const watcher = new PrefixWatcher(crowd, visitor).until('live');
    crowd.wait(200);
    crowd.cut([visitor], crowd.except(visitor), 'filter', true);
    const since = crowd.world.now;
    for (let i = 0; i < 20; i++) replace(crowd, crowd.host(0), key, `v${i}`);
    expect(crowd.sends('prefix-changed', since).filter(({ to }) => to === visitor.id)).toHaveLength(1);
    crowd.heal();
    watcher.shows(['todo/a=v19']);
  });

  test('[PREFIX-1] [PREFIX-5] a visitor catches up from its copy, and goes on when its home closes', () => {
    const crowd = new SmallCrowd(4);
    crowd.keepVisiting();
    const { visitor } = crowd;
    const writer = must(
      crowd.members.find((host) => host !== crowd.homeOf(visitor)),
      'another member',
    );
    fill(crowd, 20);
    const known = copyOf(crowd);
    replace(crowd, writer, 'todo/1', undefined);
    const watcher = new PrefixWatcher(crowd, visitor, 'todo/', known).until('live');
    expect(watcher.log).toEqual(['todo/1=']);
    crowd.world.stop(crowd.homeOf(visitor), 'close');
    replace(crowd, writer, 'todo/2', undefined);
    crowd.wait(10_000);
    expect([watcher.status, ...watcher.log]).toEqual(['live', 'todo/1=', 'todo/2=']);
  });

  test('[PREFIX-4] [CROWD-14] is live if owners that were out are back as visitors without data', () => {
    const crowd = new SmallCrowd(8, { times: { outAfter: 20_000 } });
    crowd.keepVisiting();
    const owners = crowd.owners(key);
    const member = must(crowd.others(key)[0], 'another member');
    for (const host of owners) crowd.world.stop(host, 'close');
    crowd.until(() => owners.every((host) => crowd.status(member, host) === 'out'), 'them to be out');
    const watcher = new PrefixWatcher(crowd, member).until('offline');
    // Only two members that do not own the key can be their gateways.
    const gateways = crowd.others(key).slice(0, 2);
    crowd.cut(owners, crowd.except(...gateways), 'wall');
    for (const host of owners) crowd.world.start(host);
    crowd.until(() => owners.every((host) => crowd.gatewaysOf(host).length === 2), 'them to visit', 200_000);
    watcher.until('live', 20_000);
    expect(owners.map((host) => crowd.status(member, host))).toEqual(['out', 'out', 'out']);
    expect(crowd.get(member, key).quorum).toBe('met');
  });

  test('[PREFIX-9] a home refuses a prefix above its limit, and serves the others', () => {
    const crowd = new SmallCrowd(4, { limits: { sharedPrefixes: 1 } });
    crowd.keepVisiting();
    const served = new PrefixWatcher(crowd, crowd.visitor).until('live');
    const refused = new PrefixWatcher(crowd, crowd.visitor, 'note/');
    crowd.until(() => refused.refusal === 'peer', 'the refusal', 200);
    crowd.put(crowd.host(0), key, 'tea');
    served.shows(['todo/a=tea'], 500);
    served.close();
    new PrefixWatcher(crowd, crowd.visitor, 'note/').until('live');
  });
});

test.each([{ prefixKeys: 10 }, { prefixBytes: 30 }])('[PREFIX-9] a watch ends above %o', (limits) => {
  const cluster = new Cluster(3, { limits });
  fill(cluster, 10);
  const watcher = new PrefixWatcher(cluster, cluster.host(0)).until('live');
  cluster.put(cluster.host(1), key, 'tea');
  cluster.until(() => watcher.refusal === 'size', 'the refusal', 200);
});
