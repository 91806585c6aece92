import { describe, expect, test } from 'vitest';
import { Cluster, must } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';

const long = 'x'.repeat(100_000);

describe('links', () => {
  test('[CROWD-1] a room of few tabs is no crowd, and all its tabs are linked', () => {
    const crowd = new SmallCrowd(0, { limits: { crowdAbove: 12 } });
    crowd.keepVisiting();
    crowd.arrive(4);
    expect(crowd.visitors).toHaveLength(4);
    expect(crowd.hosts.map((host) => [crowd.view(host).crowd, crowd.linksOf(host).length])).toEqual(
      Array(12).fill([undefined, 11]),
    );
    crowd.arrive(1);
    expect(crowd.visitors.map((host) => crowd.linksOf(host).length)).toEqual([2, 2, 2, 2, 2]);
  });

  test('[CROWD-1] when a crowd has gone, its last visitor links to all members again', () => {
    const crowd = new SmallCrowd(0, { limits: { crowdAbove: 12 } });
    crowd.keepVisiting();
    crowd.arrive(8);
    expect(crowd.linksOf(must(crowd.visitors[0], 'a visitor'))).toHaveLength(2);
    for (const host of crowd.visitors.slice(1)) crowd.world.stop(host, 'close');
    crowd.until(() => crowd.world.live().every((host) => !crowd.view(host).crowd), 'the end of the crowd');
    crowd.until(() => crowd.agreed(), 'all links', 5000);
  });

  test('[CROWD-1] a newcomer knows of the crowd from the signaling server, before it has a link', () => {
    const crowd = new SmallCrowd();
    const newcomer = crowd.world.addHost();
    for (const host of crowd.members) host.pause();
    crowd.world.start(newcomer);
    crowd.wait(1000);
    expect(crowd.view(newcomer).crowd?.gateways).toBeDefined();
  });

  test('[CROWD-2] members link to each other, and each visitor to two of them', () => {
    const crowd = new SmallCrowd();
    expect([crowd.members.length, crowd.agreed(crowd.members)]).toEqual([8, true]);
    for (const host of crowd.visitors)
      expect(crowd.linksOf(host).map(({ isMember }) => isMember)).toEqual([true, true]);
    const served = crowd.view(crowd.visitor).crowd?.members.map(([, , visitors]) => visitors) ?? [];
    expect(served.reduce((sum, visitors) => sum + visitors, 0)).toBe(16);
  });

  test('[CROWD-2] a visitor replaces gateways that it cannot reach, and never has more than three links', () => {
    const crowd = new SmallCrowd();
    const { visitor } = crowd;
    const before = crowd.gatewaysOf(visitor);
    crowd.cut([visitor], before);
    const isReplaced = (): boolean => {
      expect(crowd.linksOf(visitor).length).toBeLessThanOrEqual(3);
      return crowd.gatewaysOf(visitor).filter((host) => !before.includes(host)).length === 2;
    };
    crowd.until(isReplaced, 'other gateways', 30_000);
  });

  test('[CROWD-2] a visitor takes a new gateway from a zone of which it has none', () => {
    const crowd = new SmallCrowd(4, { zones: 4 });
    for (const visitor of crowd.visitors) {
      const gone = crowd.homeOf(visitor);
      crowd.world.stop(gone, 'close');
      const kept = () => crowd.gatewaysOf(visitor).filter((host) => host !== gone);
      crowd.until(() => kept().length === 2, 'a second gateway');
      const zones = kept().map(({ zone }) => zone);
      expect(zones[0]).not.toBe(zones[1]);
      crowd.world.start(gone);
      crowd.wait(10_000);
    }
  });

  test('[CROWD-5] a member that is back gets its share of the visitors', () => {
    const crowd = new SmallCrowd(24);
    const member = crowd.host(3);
    crowd.world.stop(member, 'close');
    crowd.wait(5000);
    crowd.world.start(member);
    crowd.wait(15_000);
    const links = crowd.members.map((host) => crowd.linksOf(host).length - 7);
    expect([Math.min(...links), Math.max(...links)]).toEqual([6, 6]);
  });

  test('[CROWD-5] visitors that cannot link with one member still spread over the others', () => {
    const crowd = new SmallCrowd(0);
    const [behindNat, member] = [crowd.host(7), crowd.host(3)];
    const isVisitor = (node: string): boolean => crowd.hosts.indexOf(crowd.of(node)) > 7;
    crowd.world.mesh.allows = (...ends) => !(ends.includes(behindNat.id) && ends.some(isVisitor));
    crowd.keepVisiting();
    crowd.arrive(7);
    crowd.wait(60_000);
    crowd.world.stop(member, 'close');
    crowd.wait(20_000);
    crowd.world.start(member);
    const visitorsOf = () => crowd.visitors.filter((visitor) => crowd.gatewaysOf(visitor).includes(member));
    crowd.until(() => visitorsOf().length === 2, 'the member to have its share');
  });

  test('[CROWD-7] at rest, a tab in a larger crowd sends no more messages', () => {
    const crowd = new SmallCrowd(24);
    const rates = () => {
      for (const host of crowd.visitors) crowd.watch(host, 'poll');
      crowd.wait(12_000);
      const since = crowd.world.now;
      crowd.wait(30_000);
      const sent = crowd.sent.filter(({ at }) => at > since);
      const ofMembers = sent.filter(({ from }) => crowd.of(from).isMember).length;
      return [ofMembers / crowd.members.length, (sent.length - ofMembers) / crowd.visitors.length];
    };
    const [member = 0, visitor = 0] = rates();
    crowd.arrive(24);
    const larger = rates();
    expect(larger[0]).toBeLessThan(1.1 * member);
    expect(larger[1]).toBeLessThan(visitor);
  });
});

describe('requests of a visitor', () => {
  test('[CROWD-3] reach owners to which it has no link', () => {
    const crowd = new SmallCrowd();
    const { visitor } = crowd;
    const key = crowd.keyFarFrom(visitor);
    const owners = crowd.owners(key).map(({ id }) => id);
    const { acks, hinted, quorum } = crowd.put(visitor, key, long, { w: 3 });
    expect([acks.toSorted(), hinted, quorum]).toEqual([owners.toSorted(), [], 'met']);
    expect(crowd.read(visitor, key, 3)).toEqual([long]);
    const keys = crowd.answer(visitor, { kind: 'keys', prefix: '', after: '' });
    expect(keys.kind === 'keys' && keys.listed.size).toBe(9);
  });

  test.each([700, 1100, 1500])(
    '[CROWD-3] go to a fallback node at once, even if the news of a lost owner was cut off for %d ms',
    (cutMs) => {
      const crowd = new SmallCrowd();
      const { visitor } = crowd;
      const key = crowd.keyFarFrom(visitor);
      const owner = must(crowd.owners(key)[0], 'an owner');
      // If the cut hides the last news, only a reminder tells the visitor.
      crowd.cut(crowd.members, [visitor], 'filter', true);
      crowd.world.stop(owner, 'close');
      crowd.wait(cutMs);
      crowd.heal();
      crowd.wait(1500);
      const since = crowd.world.now;
      expect(crowd.put(visitor, key, 'tea', { w: 3 }).hinted.map((hint) => hint.for)).toEqual([owner.id]);
      expect(crowd.world.now - since).toBeLessThan(200);
    },
  );

  test('[CROWD-3] hand over what it has kept while it was cut off', () => {
    const crowd = new SmallCrowd();
    const { visitor } = crowd;
    crowd.isolate(visitor);
    crowd.until(() => crowd.gatewaysOf(visitor).length === 0, 'the visitor to notice');
    const keys = Array.from({ length: 20 }, (_, at) => `key${at}`);
    for (const key of keys) expect(crowd.put(visitor, key, key).acks).toEqual([visitor.id]);
    crowd.heal();
    crowd.until(() => crowd.view(visitor).keys === 0, 'the hand-over');
    for (const key of keys) expect(crowd.owners(key).map((host) => crowd.onDisk(host, key).length)).toEqual([1, 1, 1]);
    expect(crowd.linksOf(visitor).length).toBeLessThanOrEqual(3);
  });

  test('[GET-9] ask old owners that only the new owner knows of, also for long values', () => {
    const crowd = new SmallCrowd(16, { replication: { n: 1, r: 1, w: 1 } });
    const { visitor } = crowd;
    const owner = must(crowd.owners(crowd.keyFarFrom(visitor))[0], 'an owner');
    const keys = Array.from({ length: 800 }, (_, at) => `key${at}`).filter((key) => crowd.owners(key)[0] === owner);
    for (const key of keys) crowd.put(owner, key, long);
    // The hand-over is long, and no disk takes it.
    for (const host of crowd.members) if (host !== owner) host.disk.latency = 20_000;
    crowd.ask(owner, { kind: 'leave' });
    crowd.until(() => crowd.status(visitor, owner) === 'left', 'the visitor to hear of it');
    expect(keys.filter((key) => crowd.read(visitor, key)[0] !== long)).toEqual([]);
  });

  test('[CROWD-3] under way go on through another gateway when theirs closes', () => {
    const crowd = new SmallCrowd();
    const { visitor } = crowd;
    const key = crowd.keyFarFrom(visitor);
    const since = crowd.world.now;
    const put = crowd.begin(visitor, key, 'tea', { w: 3 });
    crowd.wait(0);
    crowd.world.stop(crowd.homeOf(visitor), 'close');
    expect(crowd.outcome(put)).toMatchObject({ quorum: 'met', hinted: [] });
    expect(crowd.world.now - since).toBeLessThan(200);
  });

  test('[CROWD-3] a member takes no message that another node relays in the name of a member', () => {
    const crowd = new SmallCrowd();
    const [a, b, c] = [crowd.host(0), crowd.host(1), crowd.host(2)];
    const since = crowd.world.now;
    crowd.world.lie(a.id, b.id, { type: 'relay', from: c.id, message: { type: 'fetch', id: 1, key: 'k' } });
    crowd.wait(500);
    expect([crowd.arrivals('relay', since).length, crowd.sends('fetched', since)]).toEqual([1, []]);
  });
});

test('[VER-8] whatever numbers a gateway says, its visitors keep running', () => {
  const crowd = new SmallCrowd();
  const { visitor } = crowd;
  const home = crowd.homeOf(visitor);
  const status = must(
    crowd.sends('status').findLast(({ from, to }) => from === home.id && to === visitor.id),
    'a status',
  ).message;
  for (const many of [4096, Number.MAX_SAFE_INTEGER]) {
    const members = Array.from({ length: 4096 }, () => [home.id, many, many] as const);
    crowd.world.lie(home.id, visitor.id, { ...status, census: { members } });
  }
  crowd.wait(3000);
  expect(crowd.mark('refused lie: status')).toBe(1);
  for (const host of crowd.members) crowd.world.stop(host, 'close');
  crowd.until(() => crowd.members.length > 0, 'a new member');
});

describe('watchers', () => {
  function watched(visitors = 16) {
    const crowd = new SmallCrowd(visitors);
    const key = crowd.keyFarFrom(crowd.visitor);
    const watchers = crowd.visitors.map((host) => crowd.watch(host, key));
    crowd.wait(1000);
    const allHave = (value: string) => (): boolean => watchers.every(({ latest }) => latest()?.join() === value);
    const write = (value: string, by = must(crowd.owners(key)[0], 'an owner')) =>
      crowd.put(by, key, value, crowd.get(by, key));
    return { crowd, key, allHave, write };
  }

  test('[CROWD-4] a write costs an owner one message for each member, and each visitor one', () => {
    const { crowd, key, allHave, write } = watched(32);
    const since = crowd.world.now;
    write('tea');
    crowd.until(allHave('tea'), 'all watchers', 500);
    const sent = crowd.sends('changed', since);
    for (const { id } of crowd.owners(key))
      expect(sent.filter(({ from, to }) => from === id && crowd.of(to).isMember).length).toBeLessThanOrEqual(8);
    expect(sent.filter(({ to }) => !crowd.of(to).isMember)).toHaveLength(32);
  });

  test.each([2, 20])('[CROWD-4] a slow visitor skips states, and gets the last of %i', (writes) => {
    const { crowd, allHave, write } = watched();
    const { visitor } = crowd;
    crowd.world.network.slow(crowd.homeOf(visitor).id, visitor.id, 400);
    const since = crowd.world.now;
    for (let value = 1; value <= writes; value++) write(`${value}`);
    crowd.until(allHave(`${writes}`), 'all watchers', 2000);
    expect(crowd.sends('changed', since).filter(({ to }) => to === visitor.id).length).toBeLessThan(6);
  });

  test('[CROWD-4] a state that a short cut has dropped is repeated', () => {
    const { crowd, allHave, write } = watched();
    crowd.isolate(crowd.visitor);
    write('tea');
    crowd.wait(200);
    crowd.heal();
    crowd.until(allHave('tea'), 'all watchers', 2000);
  });

  test('[CROWD-4] a watch whose first message is lost begins soon', () => {
    const crowd = new SmallCrowd();
    crowd.put(crowd.host(0), 'poll', 'tea');
    crowd.isolate(crowd.visitor);
    const { latest } = crowd.watch(crowd.visitor, 'poll');
    crowd.wait(200);
    crowd.heal();
    crowd.until(() => latest()?.join() === 'tea', 'the watcher', 2000);
  });

  test('[CROWD-4] a long value comes from the home, not from the owners', () => {
    const { crowd, key, allHave, write } = watched();
    const since = crowd.world.now;
    write(long);
    crowd.until(allHave(long), 'all watchers', 2000);
    const { id } = crowd.visitor;
    expect(
      crowd
        .sends('loaded', since)
        .filter(({ to }) => to === id)
        .map(({ from }) => from),
    ).toEqual([crowd.homeOf(crowd.visitor).id]);
    expect(crowd.owners(key)).not.toContain(crowd.homeOf(crowd.visitor));
  });

  test('[CROWD-4] a home ends its watch when its last visitor has', () => {
    const crowd = new SmallCrowd();
    const [one, other] = [crowd.visitor, must(crowd.visitors[0], 'a visitor')];
    const { id } = crowd.watch(one, 'poll');
    crowd.watch(other, 'poll');
    crowd.wait(1000);
    crowd.ask(one, { kind: 'unwatch', watch: id });
    crowd.world.stop(other, 'close');
    crowd.wait(1000);
    const since = crowd.world.now;
    crowd.wait(11_000);
    expect(crowd.sends('watch', since)).toEqual([]);
  });

  test('[CROWD-3] a visitor hears from its other gateway that its home has crashed', () => {
    const { crowd, allHave, write } = watched(96);
    const home = crowd.homeOf(crowd.visitor);
    crowd.world.stop(home, 'crash');
    crowd.until(() => crowd.members.every((host) => crowd.status(host, home) !== 'up'), 'the members to notice');
    crowd.until(() => crowd.visitors.every((host) => !crowd.gatewaysOf(host).includes(home)), 'its visitors', 2000);
    write('tea', must(crowd.members[0], 'a member'));
    crowd.until(allHave('tea'), 'all watchers', 2000);
  });
});

describe('members', () => {
  test('[CROWD-6] a member that has closed is replaced by one visitor, though all have stayed', () => {
    const crowd = new SmallCrowd(16, { times: { outAfter: 40_000 } });
    const before = crowd.members;
    crowd.world.stop(crowd.host(3), 'close');
    crowd.wait(30_000);
    expect([crowd.members.length, crowd.members.filter((host) => !before.includes(host)).length]).toEqual([8, 1]);
    expect(crowd.view(crowd.host(0)).members.filter(({ status }) => status === 'left')).toEqual([]);
  });

  test('[CROWD-6] a crowd calls visitors that have not stayed only as it needs them', () => {
    const crowd = new SmallCrowd(0, { limits: { membersMax: 12, visitorsEach: 3 } });
    crowd.keepVisiting();
    crowd.arrive(20);
    expect(crowd.members).toHaveLength(8);
    crowd.arrive(12);
    crowd.wait(10_000);
    expect(crowd.members.length).toBeGreaterThanOrEqual(10);
    expect(crowd.members.length).toBeLessThan(12);
  });

  test('[CROWD-10] visitors that have filled in during a cut own nothing, and step down after it', () => {
    const crowd = new SmallCrowd();
    const before = crowd.members;
    const side = crowd.hosts.filter((_, at) => at % 2 === 0);
    crowd.cut(side, crowd.except(...side), 'wall');
    crowd.until(() => crowd.members.length === 10, 'a fifth member on each side', 90_000);
    crowd.heal();
    crowd.until(() => crowd.agreed(crowd.members), 'one ring');
    const owners = new Set(crowd.view(crowd.host(0)).ring.primaries.flat());
    expect([crowd.members.length, [...owners].filter((node) => !before.includes(crowd.of(node)))]).toEqual([10, []]);
    crowd.wait(20_000);
    expect(crowd.members.map(({ id }) => id)).toEqual(before.map(({ id }) => id));
  });

  test('[CROWD-6] tabs that come all at once join only as far as they are called', () => {
    const crowd = new Cluster(1, { join: 'auto' });
    for (let tab = 0; tab < 40; tab++) crowd.world.after(20 * tab, () => crowd.world.start(crowd.world.addHost()));
    // A busy member answers late, so no newcomer hears of the ring before the room is a crowd.
    crowd.host(0).pause();
    crowd.wait(1000);
    crowd.host(0).resume();
    crowd.wait(15_000);
    const { members, ring } = crowd.view(crowd.host(0));
    expect([members.length, ring.history]).toEqual([5, 6]);
    expect(crowd.hosts.filter((host) => crowd.view(host).crowd?.gateways.length === 2)).toHaveLength(36);
  });

  test('[CROWD-13] tabs that founded rings while the signaling server was away become visitors when they meet the crowd', () => {
    const crowd = new SmallCrowd(0, { limits: { membersMax: 16 } });
    crowd.keepVisiting();
    crowd.arrive(8);
    const before = crowd.members.length;
    crowd.world.signalingServer.mood = 'gone';
    const strays = [1, 2, 3].map(() => crowd.world.addHost());
    for (const host of strays) crowd.world.start(host);
    crowd.wait(500);
    for (const [at, host] of strays.entries()) crowd.put(host, `key${at}`, 'tea');
    expect(crowd.members).toHaveLength(before + 3);
    crowd.world.signalingServer.mood = 'honest';
    crowd.until(() => strays.every((host) => !host.isMember && crowd.linksOf(host).length === 2), 'gateways', 20_000);
    expect(strays.map((_, at) => crowd.read(crowd.host(0), `key${at}`))).toEqual([['tea'], ['tea'], ['tea']]);
  });

  test('[CROWD-13] a newcomer that reaches none of the named members waits for other names, and founds no ring', () => {
    const crowd = new SmallCrowd();
    const newcomer = crowd.world.addHost();
    crowd.cut([newcomer], crowd.members, 'wall');
    const founded = crowd.mark('found');
    crowd.world.start(newcomer);
    const named = crowd.world.discovery.namedTo(newcomer);
    crowd.heal();
    crowd.cut([newcomer], named, 'wall');
    crowd.until(() => newcomer.joined, 'the newcomer to open', 30_000);
    expect([named.length, crowd.mark('found'), newcomer.isMember]).toEqual([2, founded, false]);
  });

  test('[CROWD-13] a newcomer whose members are silent waits long for them, and then opens alone', () => {
    const crowd = new SmallCrowd();
    const [newcomer, founded] = [crowd.world.addHost(), crowd.mark('found')];
    crowd.world.start(newcomer);
    crowd.cut([newcomer], crowd.members, 'filter');
    crowd.wait(40_000);
    expect([crowd.mark('found'), newcomer.joined]).toEqual([founded, false]);
    crowd.until(() => newcomer.joined, 'the newcomer to open alone', 15_000);
    expect(crowd.mark('found')).toBe(founded + 1);
  });

  test('[CROWD-6] without probation, 16 tabs that come at once are all members within 15 s', () => {
    const crowd = new Cluster(1, { join: 'auto', times: { probation: 0 } });
    for (let tab = 1; tab < 16; tab++) crowd.world.start(crowd.world.addHost());
    crowd.until(() => crowd.hosts.every(({ isMember }) => isMember) && crowd.agreed(), 'a ring of all', 15_000);
  });

  test('[CROWD-6] members that are slow to answer are not replaced', () => {
    const crowd = new SmallCrowd();
    for (const host of crowd.members.slice(2)) host.pause();
    crowd.wait(25_000);
    expect(crowd.members).toHaveLength(8);
  });

  test('[CROWD-6] visitors that lose their network do not join', () => {
    const crowd = new SmallCrowd();
    for (const host of crowd.visitors) crowd.isolate(host, 'wall');
    crowd.wait(90_000);
    expect(crowd.members).toHaveLength(8);
    crowd.heal();
    crowd.until(() => crowd.visitors.every((host) => crowd.gatewaysOf(host).length === 2), 'gateways', 5000);
  });

  test('[CROWD-6] if all members close, a few visitors join, and the others find them', () => {
    const crowd = new SmallCrowd(32);
    for (const host of crowd.members) crowd.world.stop(host, 'close');
    const isServed = (): boolean => {
      expect(crowd.members.length).toBeLessThanOrEqual(12);
      return crowd.members.length >= 5 && crowd.visitors.every((host) => crowd.gatewaysOf(host).length === 2);
    };
    for (let second = 0; second < 90 && !isServed(); second++) crowd.wait(1000);
    expect(isServed()).toBe(true);
    crowd.until(() => crowd.members.length <= 8, 'the others to step down', 15_000);
    expect(crowd.put(crowd.visitor, 'cart', 'tea').quorum).toBe('met');
  });
});
