/** Plain keys in a kept room whose tabs stop without notice. sim/histories/lock-stories.ts has pages that say when they freeze. */
import { expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { must, type Setup, valuesOf } from './cluster.ts';
import { Club } from './group.fixture.ts';

/** Three tabs own `key`, whose value is 'apple'. The keeper is beyond the N, and `reader` has no replica. */
function roomOf(setup: Setup = {}, size = 4) {
  const club = new Club(size, { join: 'now', ...setup });
  const key = club.keyOwnedBy((owners) => owners.length === 4);
  const owners = club.owners(key).filter((owner) => owner !== club.keeper);
  const owner = (at: number): Host => must(owners[at], 'an owner');
  const { context } = club.put(owner(2), key, 'apple');
  club.wait(2000);
  return { club, key, owners, owner, context, reader: must(club.others(key).at(-1), 'a tab that is no owner') };
}

function lock(club: Club, tabs: readonly Host[]): void {
  for (const tab of tabs) tab.feed({ type: 'hidden', hidden: true });
  club.wait(100);
  for (const tab of tabs) tab.pause();
  club.wait(1000);
}

/** These nodes get no write from now on, and notice nothing. */
function missWrites(hosts: readonly Host[]): void {
  for (const host of hosts) {
    const feed = host.feed.bind(host);
    host.feed = (input) => {
      if (input.type !== 'message' || !/"type":"store(-page)?"/.test(JSON.stringify(input.message))) feed(input);
    };
  }
}

function pauseFor(club: Club, hosts: readonly Host[], ms: number): void {
  for (const host of hosts) {
    host.pause();
    club.world.after(ms, () => host.resume());
  }
}

test.each([false, true])(
  '[KEEP-14] a get waits for the keeper, and sees a kept put that R owners lack (in bulk: %s)',
  (isBulk) => {
    const { club, key, owners, owner, context, reader } = roomOf({ isBulk });
    club.get(reader, key);
    club.wait(2000);
    missWrites(owners.slice(0, 2));
    expect(club.put(owner(2), key, 'pear', { context })).toMatchObject({ kept: true });
    pauseFor(club, [club.keeper, owner(2)], 1000);
    const { replies } = club.beginGet(reader, key);
    expect(club.read(reader, key, 2)).toEqual(['apple']);
    club.until(() => replies.length > 0, 'the answer to the get');
    expect(replies.map((reply) => reply.kind === 'get' && valuesOf(reply.outcome.siblings))).toEqual([['pear']]);
    expect(club.mark('get-round') > 0).toBe(isBulk);
  },
);

test.each([false, true])('[KEEP-14] a get under way asks a keeper that comes within reach (in bulk: %s)', (isBulk) => {
  const { club, key, owners, owner, context, reader } = roomOf({ isBulk });
  club.get(reader, key);
  club.wait(2000);
  missWrites(owners.slice(0, 2));
  expect(club.put(owner(2), key, 'pear', { context })).toMatchObject({ kept: true });
  club.crash(owner(2));
  reader.feed({ type: 'peer-down', peer: club.keeper.id, saidGoodbye: true });
  const since = club.world.now;
  const gets = [club.beginGet(reader, key), club.beginGet(reader, key)];
  club.until(() => club.sends(isBulk ? 'round' : 'fetch', since).length > 0, 'the questions');
  club.wait(1);
  reader.feed({ type: 'peer-up', peer: club.keeper.id });
  club.wait(1000);
  for (const { replies } of gets)
    expect(replies.map((reply) => reply.kind === 'get' && valuesOf(reply.outcome.siblings))).toEqual([['pear']]);
  expect(club.mark('get-round') > 0).toBe(isBulk);
});

test('[KEEP-14] the owners meet a get when the keeper has fallen silent', () => {
  const { club, key, owner } = roomOf();
  club.keeper.pause();
  expect(club.get(owner(2), key).quorum).toBe('met');
});

test.each(['missed', 'refused'])(
  '[KEEP-3] [KEEP-15] a get waits for slow owners with a put that the keeper has %s',
  (how) => {
    const { club, key, owners, owner, context, reader } = roomOf();
    club.keeper.disk.full = how === 'refused';
    missWrites(how === 'missed' ? [owner(0), club.keeper] : [owner(0)]);
    const { quorum, hinted, kept } = club.put(owner(2), key, 'pear', { context });
    expect([quorum, hinted, kept]).toEqual(['met', [], undefined]);
    pauseFor(club, owners.slice(1), how === 'missed' ? 600 : 1500);
    expect(club.read(reader, key)).toEqual(['pear']);
  },
);

test('[KEEP-15] many gets at once all ask the last owner before the keeper answers for a silent one', () => {
  const { club, key, owner, context, reader } = roomOf();
  missWrites([owner(0), club.keeper]);
  club.put(owner(2), key, 'pear', { context });
  lock(club, [owner(1)]);
  const gets = Array.from({ length: 10 }, () => club.beginGet(reader, key));
  club.wait(1000);
  for (const { replies } of gets)
    expect(replies.map((reply) => reply.kind === 'get' && valuesOf(reply.outcome.siblings))).toEqual([['pear']]);
});

test('[KEEP-15] with all owners and the next fallback node locked, a get and a put are met within a second', () => {
  const { club, key, context, reader } = roomOf({}, 5);
  lock(club, club.except(reader, club.keeper));
  const since = club.world.now;
  const explicit = club.beginGet(reader, key, 2);
  const get = club.beginGet(reader, key);
  expect(club.put(reader, key, 'pear', { context })).toMatchObject({ quorum: 'met', kept: true });
  club.until(() => get.replies.length > 0, 'the answer to the get');
  expect(club.world.now - since).toBeLessThan(1000);
  expect([get.replies, explicit.replies]).toMatchObject([[{ outcome: { quorum: 'met' } }], []]);
});

test('[WATCH-8] a watcher talks only with the keeper, and makes no link', () => {
  const { club, key, owner, context, reader } = roomOf();
  club.wait(75_000);
  const links = club.linksOf(reader);
  const watch = club.watch(reader, key);
  club.get(reader, key);
  club.wait(1000);
  const since = club.world.now;
  club.wait(30_000);
  const withTabs = club
    .trafficOf(reader, since)
    .filter(({ from, to, message }) => ![from, to].includes(club.keeper.id) || message.type === 'relay');
  expect([withTabs, club.linksOf(reader)]).toEqual([[], links]);
  club.put(owner(2), key, 'pear', { context });
  club.until(() => watch.latest()?.join() === 'pear', 'the watcher to see the put', 100);
});

test.each(['full', 'dead', 'cut off from the writer'])(
  '[WATCH-8] a watcher turns to the owners if the keeper is %s',
  (how) => {
    const { club, key, owner, context, reader } = roomOf();
    const watch = club.watch(reader, key);
    club.wait(10_000);
    if (how === 'full') club.keeper.disk.full = true;
    else if (how === 'dead') club.world.stop(club.keeper, 'crash');
    else {
      club.cut([owner(2)], [club.keeper], 'wall');
      missWrites([club.keeper]);
      club.wait(25_000);
    }
    club.put(owner(2), key, 'pear', { context });
    // Without the server, the tabs first have to link ([GROUP-7]).
    club.until(() => watch.latest()?.join() === 'pear', 'the watcher to see the put', how === 'dead' ? 10_000 : 2000);
  },
);

test('[GROUP-10] the standby links of the visible tabs need no hidden tab', () => {
  const club = new Club(7);
  const [locked, others] = [club.tabs.slice(0, 2), club.tabs.slice(2)];
  lock(club, locked);
  club.wait(2000);
  const reached = new Set([club.last]);
  for (const tab of reached)
    for (const other of others) if (club.world.network.whole(tab.id, other.id)) reached.add(other);
  expect(reached.size).toBe(others.length);
});
