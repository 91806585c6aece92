import { describe, expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup } from './cluster.ts';

const keys = Array.from({ length: 8 }, (_, i) => `key${i}`);

/** Tabs that can link only with kept nodes, as behind symmetric NATs. */
class Star extends Cluster {
  readonly kept: Host;

  constructor(tabs: number, setup: Setup = {}) {
    super(1, { missingLinks: 1, ...setup });
    this.kept = this.host(0);
    for (let i = 0; i < tabs; i++) this.open();
    this.wait(3000);
  }

  get tabs(): Host[] {
    return this.world.live().filter(({ id }) => !this.world.mesh.kept.has(id));
  }

  tab(at: number): Host {
    return must(this.tabs.at(at), 'a tab');
  }

  open(host = this.world.addHost()): Host {
    this.world.start(host);
    this.until(() => host.joined, 'the tab to open');
    return host;
  }

  via(of: Host, peer: Host): Host | undefined {
    const { via } = this.view(of).relayed.find((way) => way.peer === peer.id) ?? {};
    return via === undefined ? undefined : this.of(via);
  }

  /** All that the running nodes say of the running members in so many ms. */
  verdicts(ms: number): string[] {
    const seen = new Set<string>();
    for (let passed = 0; passed < ms; passed += 250) {
      this.wait(250);
      const members = this.world.live().filter(({ isMember }) => isMember);
      for (const of of this.world.live()) {
        const statuses = new Map(this.view(of).members.map(({ id, status }) => [id, status]));
        for (const { id } of members) seen.add(statuses.get(id) ?? 'unknown');
      }
    }
    return [...seen];
  }

  expectMet(host: Host, value: string): void {
    for (const key of keys) {
      const { context } = this.get(host, key, 3);
      expect(this.put(host, key, value, { context, w: 3 })).toMatchObject({ quorum: 'met', hinted: [] });
    }
  }
}

describe('a star of tabs around a kept node', () => {
  test('[RELAY-1] [RELAY-2] is one ring: all members are up, puts are met, and no alarm is raised', () => {
    const star = new Star(5, { times: { outAfter: 5000 } });
    expect(star.world.network.linksOf(star.tab(0).id)).toEqual([star.kept.id]);
    expect(star.verdicts(20_000)).toEqual(['up']);
    for (const tab of star.tabs) star.expectMet(tab, tab.id);
    expect(star.hosts.flatMap((host) => star.view(host).alarms)).toEqual([]);
    expect(star.mark('suspect')).toBe(0);
  });

  test('[RELAY-1] says in its view through which member it reaches each peer', () => {
    const star = new Star(3);
    const [tab, ...others] = star.tabs;
    const { relayed } = star.view(must(tab, 'a tab'));
    expect(new Set(relayed)).toEqual(new Set(others.map(({ id }) => ({ peer: id, via: star.kept.id }))));
    expect(star.view(star.kept).relayed).toEqual([]);
  });

  test.each([
    ['a member', 3, 'now'],
    ['a visitor', 7, 'auto'],
    ['a visitor in a crowd', 16, 'auto'],
  ] as const)('[RELAY-2] lets %s read within 6 s, write, watch and list keys', (_, tabs, join) => {
    const star = new Star(tabs, { join });
    const long = 'long'.repeat(40_000);
    star.expectMet(star.tab(0), long);
    const since = star.world.now;
    const tab = star.open();
    expect(star.get(tab, 'key0')).toMatchObject({ quorum: 'met', siblings: [{ size: long.length }] });
    expect(star.world.now - since).toBeLessThan(6000);
    expect([tab.isMember, star.view(tab).crowd !== undefined]).toEqual([join === 'now', tabs > 12]);

    const watches = keys.map((key) => star.watch(tab, key));
    star.expectMet(star.tab(1), 'tea');
    star.until(() => watches.every(({ latest }) => latest()?.join() === 'tea'), 'the watches', 500);
    star.expectMet(tab, 'milk');
    // A list asks other visitors, too. The simulated signaling server names them only when the tab has opened.
    star.wait(2000);
    const listing = star.answer(tab, { kind: 'keys', prefix: 'key', after: '' });
    expect(listing).toMatchObject({ unreached: [], coverage: 1 });
    expect(star.verdicts(10_000)).toEqual(['up']);
  });

  test('[RELAY-2] [PUT-4] meets quorums with the kept node as its only member', () => {
    const star = new Star(3, { join: 'visit' });
    expect(star.put(star.tab(-1), 'cart', 'tea')).toMatchObject({ quorum: 'met', acks: [star.kept.id] });
    expect(star.view(star.tab(0)).visitors).toHaveLength(2);
  });

  test('[RELAY-2] delivers hints to a tab that returns, and takes over the data of one that leaves', () => {
    const star = new Star(5);
    const [away, leaver] = [star.tab(0), star.tab(1)];
    star.crash(away);
    const outcomes = keys.map((key) => star.put(leaver, key, 'tea', { w: 3 }));
    expect(outcomes.flatMap(({ hinted }) => hinted)).not.toEqual([]);
    star.restart(away);
    star.settle();
    star.world.leave(leaver);
    star.until(() => leaver.state === 'gone', 'the leave');
    star.settle();
    for (const key of keys) for (const owner of star.owners(key)) expect(star.onDisk(owner, key)).toHaveLength(1);
  });

  test('[RELAY-2] lets owners compare: a wiped tab gets its keys again', () => {
    const star = new Star(5);
    const key = star.keyOwnedBy((owners) => !owners.includes(star.kept));
    const owner = must(star.owners(key)[0], 'an owner');
    star.put(owner, key, 'tea', { w: 3 });
    star.wipe(owner);
    star.until(() => star.onDisk(owner, key).length === 1, 'the repair');
  });

  test('[RELAY-2] hears at once that a tab was closed', () => {
    const star = new Star(3);
    const [closed, other] = [star.tab(0), star.tab(1)];
    star.world.stop(closed, 'close');
    star.wait(100);
    expect(star.view(other).members.find(({ id }) => id === closed.id)).toMatchObject({ closed: true });
  });

  test('[RELAY-1] comes together though requests and offers were lost', () => {
    const star = new Star(2);
    const tab = star.tab(0);
    star.world.network.sever(tab.id, star.kept.id);
    star.until(() => !star.world.network.met(tab.id, star.kept.id), 'the link to close');
    star.until(() => star.world.network.whole(tab.id, star.kept.id), 'the link to open');
    star.wait(100);
    star.world.network.loss = 1;
    star.wait(1400);
    star.heal();
    star.wait(6000);
    expect(star.verdicts(2000)).toEqual(['up']);
  });
});

describe('a relay that goes', () => {
  test.each(['close', 'crash'] as const)('[RELAY-3] by a %s is replaced by another one', (how) => {
    const star = new Star(4);
    star.open(star.world.addKeptNode());
    star.wait(3000);
    const key = star.keyOwnedBy((owners) => owners.every((owner) => star.tabs.includes(owner)));
    const tab = must(star.owners(key)[0], 'an owner');
    const put = star.begin(tab, key, 'tea', { w: 3 });
    star.wait(0);
    star.world.stop(star.kept, how);
    expect(star.outcome(put)).toMatchObject({ quorum: 'met' });
    star.wait(how === 'close' ? 0 : 5000);
    expect(star.verdicts(5000)).toEqual(['up']);
    expect(star.view(tab).relayed.map(({ via }) => via)).not.toContain(star.kept.id);
  });

  test('[RELAY-3] leaves the peers behind it unreachable until it is back', () => {
    const star = new Star(3);
    const [tab, other] = [star.tab(0), star.tab(1)];
    star.crash(star.kept);
    star.until(() => star.status(tab, other) === 'unreachable', 'the verdict', 3000);
    expect(star.put(tab, 'cart', 'tea')).toMatchObject({ quorum: 'under' });
    star.restart(star.kept);
    star.until(() => star.status(tab, other) === 'up', 'the relayed link', 3000);
    star.settle();
  });
});

describe('two members that lose their link', () => {
  function parted() {
    const cluster = new Cluster(4);
    const [one, other] = [cluster.host(0), cluster.host(1)];
    cluster.cut([one], [other], 'wall');
    cluster.world.network.sever(one.id, other.id);
    cluster.until(() => cluster.view(one).relayed.length + cluster.view(other).relayed.length === 2, 'a relay', 3000);
    return { cluster, one, other };
  }

  test('[RELAY-10] use the direct link again as soon as it opens, and then send nothing about relays', () => {
    const { cluster, one, other } = parted();
    cluster.heal();
    cluster.until(() => cluster.agreed(), 'the link');
    expect([cluster.view(one).relayed, cluster.view(other).relayed]).toEqual([[], []]);
    cluster.wait(2000);
    const since = cluster.world.now;
    cluster.put(one, 'cart', 'tea', { w: 3 });
    cluster.wait(30_000);
    expect(cluster.sent.filter(({ at, message }) => at >= since && message.type.startsWith('relay'))).toEqual([]);
  });

  test('[RELAY-10] come back to their direct link, though the relays have not heard that it is open', () => {
    const { cluster, one, other } = parted();
    const relays = cluster.except(one, other);
    cluster.heal();
    cluster.cut([one, other], relays, 'filter', true);
    cluster.until(() => cluster.world.network.whole(one.id, other.id), 'the link');
    cluster.wait(1000);
    cluster.heal();
    cluster.cut([one], [other]);
    cluster.wait(5000);
    cluster.heal();
    cluster.wait(10_000);
    expect([cluster.view(one).relayed, cluster.view(other).relayed]).toEqual([[], []]);
    expect(cluster.status(one, other)).toBe('up');
  });
});

test('[RELAY-12] two peers that ping each other through different relays answer with pongs only', () => {
  const star = new Star(2);
  const relays = [star.kept, star.open(star.world.addKeptNode())];
  star.wait(5000);
  const [one, other] = [star.tab(0), star.tab(1)];
  const since = star.world.now;
  const ping = (from: Host, to: Host, through: readonly Host[]): void => {
    const message = { type: 'relay', from: from.id, message: { type: 'ping', seq: 0 } } as const;
    for (const relay of through) to.feed({ type: 'message', from: relay.id, message });
  };
  ping(one, other, relays);
  ping(other, one, relays.toReversed());
  expect([star.via(one, other), star.via(other, one)]).toEqual(relays);
  star.wait(0);
  const relayed = star.sends('relay', since).map(({ message }) => message.message.type);
  expect(new Set(relayed)).toEqual(new Set(['pong']));
  expect(star.verdicts(5000)).toEqual(['up']);
});

test('[RELAY-10] a fully linked ring sends nothing about relays, also while it forms', () => {
  const cluster = new Cluster(6);
  cluster.wait(20_000);
  expect(cluster.sent.filter(({ message }) => message.type.startsWith('relay'))).toEqual([]);
});

test('[RELAY-7] a member cannot speak for a peer whose direct link works, even with an offer', () => {
  const cluster = new Cluster(3);
  const [liar, victim, other] = [cluster.host(0), cluster.host(1), cluster.host(2)];
  cluster.wait(5000);
  const since = cluster.world.now;
  cluster.world.lie(liar.id, victim.id, { type: 'relay-offer', nodes: [other.id] });
  cluster.world.lie(liar.id, victim.id, { type: 'relay', from: other.id, message: { type: 'fetch', id: 1, key: 'k' } });
  cluster.wait(500);
  expect([cluster.arrivals('relay', since).length, cluster.sends('fetched', since)]).toEqual([1, []]);
  expect(cluster.view(victim).relayed).toEqual([]);
});

test('[RELAY-5] each visitor of a crowd with missing links reaches all members', () => {
  const star = new Star(20, { join: 'auto', missingLinks: 0.4 });
  star.wait(40_000);
  expect(star.verdicts(20_000)).toEqual(['up']);
  for (const tab of star.tabs.slice(-4)) star.expectMet(tab, tab.id);
});

test('[RELAY-5] a visitor that cannot link with the relay of its gateways tries other members', () => {
  const star = new Star(0, { join: 'auto', limits: { crowdAbove: 4 } });
  const { world } = star;
  const [first, second, far, bridge] = [world.addHost(), world.addHost(), world.addHost(), world.addHost()];
  const visitor = world.addHost(undefined, { onlyVisits: true });
  // Only `kept` can relay from the gateways to `far`, and only `bridge` from the visitor.
  const blocked = new Map([
    [first.id, [far.id, bridge.id]],
    [second.id, [far.id, bridge.id]],
    [visitor.id, [far.id, star.kept.id, bridge.id]],
  ]);
  world.mesh.allows = (a, b) => !blocked.get(a)?.includes(b) && !blocked.get(b)?.includes(a);
  for (const host of [first, second, far, bridge]) star.open(host);
  star.until(() => star.tabs.every(({ isMember }) => isMember), 'all to join', 600_000);
  star.open(visitor);
  star.until(() => star.view(visitor).crowd?.gateways.length === 2, 'two gateways');
  expect(star.status(visitor, far)).toBe('unreachable');

  blocked.set(visitor.id, [far.id, star.kept.id]);
  star.until(() => star.status(visitor, far) === 'up', 'a way to the far member', 120_000);
  expect(star.verdicts(5000)).toEqual(['up']);
  star.expectMet(visitor, 'reached');
});

test('[RELAY-5] a visitor tries other members also if it cannot link with several relays', () => {
  const star = new Star(0, { join: 'auto', limits: { crowdAbove: 4 } });
  const { world } = star;
  const add = () => world.addHost();
  const [first, second, left, right, far, bridge] = [add(), add(), add(), add(), add(), add()];
  const visitor = world.addHost(undefined, { onlyVisits: true });
  // The gateways reach `far` through different relays, and the visitor can link with neither.
  const blocked = new Map([
    [first, [far, bridge, right]],
    [second, [far, bridge, left]],
    [far, [star.kept]],
    [bridge, [star.kept]],
    [visitor, [far, left, right, star.kept, bridge]],
  ]);
  const blocks = (a: string, b: string) => blocked.get(star.of(a))?.includes(star.of(b));
  world.mesh.allows = (a, b) => !blocks(a, b) && !blocks(b, a);
  for (const host of [first, second, left, right, far, bridge]) star.open(host);
  star.until(() => star.tabs.every(({ isMember }) => isMember), 'all to join', 700_000);
  star.open(visitor);
  star.until(() => star.view(visitor).crowd?.gateways.length === 2, 'two gateways', 200_000);
  expect(star.status(visitor, far)).toBe('unreachable');

  blocked.set(visitor, [far, left, right, star.kept]);
  star.until(() => star.status(visitor, far) === 'up', 'a way to the far member', 300_000);
});

test('[CROWD-15] a visitor that finds no second gateway dials rarely, and at once when a member comes', () => {
  const star = new Star(4, { join: 'auto', limits: { crowdAbove: 4 } });
  const { world } = star;
  const visitor = star.open(world.addHost(undefined, { onlyVisits: true }));
  star.wait(180_000);
  for (let second = 0; second < 30; second++) {
    star.wait(1000);
    expect([...visitor.dial]).toEqual([star.kept.id]);
  }

  star.open(world.addKeptNode());
  star.until(() => star.view(visitor).crowd?.gateways.length === 2, 'a second gateway', 10_000);
});

test('[CROWD-5] [CROWD-15] visitors behind NATs try no member again when another joins, and the redirects end', () => {
  const star = new Star(3, { join: 'auto', limits: { crowdAbove: 4 } });
  const { world } = star;
  const second = world.addKeptNode();
  const visitors = Array.from({ length: 4 }, () => star.open(world.addHost(undefined, { onlyVisits: true })));
  star.wait(150_000);
  star.open(second);
  const dialled = new Set<string>();
  for (let seconds = 0; seconds < 40; seconds++) {
    star.wait(1000);
    for (const { dial } of visitors) for (const node of dial) dialled.add(node);
  }
  expect(dialled).toEqual(new Set([star.kept.id, second.id]));
  expect(star.sends('status', world.now - 10_000).filter(({ message }) => message.census?.moveTo)).toEqual([]);
});

test('[MEM-27] a new tab says when relays reach the last member that is present', () => {
  const star = new Star(2);
  const members = star.tabs;
  const newcomer = star.world.addHost();
  const statuses: string[][] = [];
  star.world.observe({
    stepped: (host, _, { notices }) => {
      if (host === newcomer && notices.some(({ kind }) => kind === 'members-reached'))
        statuses.push(members.map((member) => star.status(newcomer, member)));
    },
  });
  star.world.start(newcomer);
  star.until(() => newcomer.core?.env.ring.members.size === 3, 'the history');
  // A browser tells its node at once whom the signaling server lists. The simulator does so only when the node joins.
  newcomer.feed({ type: 'unlinked', peers: members.map(({ id }) => id) });
  star.until(() => statuses.length > 0, 'the notice', 3000);
  star.wait(3000);
  expect(statuses).toEqual([['up', 'up']]);
});
