/** Tabs of several devices around the keeper of their room. */

import { expect, test } from 'vitest';
import type { Message } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import { bytesOf } from '../world/text.ts';
import { must } from './cluster.ts';
import { Club } from './group.fixture.ts';
import { holder } from './prefix.fixture.ts';

const hasValue = (message: Message): boolean => JSON.stringify(message).includes('"value"');

test('[GROUP-1] [GROUP-2] [GROUP-6] twenty tabs reach each other by the keeper and at most three further links each', () => {
  const club = new Club(20);
  for (const tab of club.tabs) {
    expect(club.world.network.whole(tab.id, club.keeper.id)).toBe(true);
    expect([2, 3, 4]).toContain(club.linksOf(tab));
    expect(tab.core?.syncView().others.filter(({ isReached, zone }) => isReached && zone)).toHaveLength(20);
    expect(club.lists.get(tab)?.status).toBe('live');
  }
  const closed = club.host(0);
  club.world.stop(closed, 'close');
  club.until(() => club.tabs.every((tab) => club.status(tab, closed) !== 'up'), 'all to hear of it', 1000);
  club.wait(15_000);
  const standbyEnds = club.tabs.reduce((sum, tab) => sum + club.linksOf(tab) - 1, 0);
  expect(standbyEnds).toBe(2 * (club.tabs.length - 1));
});

test('[GROUP-3] a tab that returns gets the presence of the others once', () => {
  const club = new Club(3);
  const [first, tab] = [club.host(0), club.last];
  const say = (host: Host, time: number) => host.feed({ type: 'presence', own: { state: bytesOf('here'), time } });
  for (const each of club.tabs) say(each, 1);
  club.wait(2000);
  club.world.stop(tab, 'close');
  club.wait(2000);
  say(first, 5);
  club.wait(1000);
  const since = club.world.now;
  club.world.start(tab);
  say(tab, 5);
  club.wait(5000);
  const told = club
    .sends('presence', since)
    .flatMap(({ to, message }) => (to === tab.id ? (message.update?.entries ?? []) : []));
  expect(told.filter(([node, version]) => node === first.id && version === 5)).toHaveLength(1);
});

test.each([2, 14])('[GROUP-3] at rest, each of %i tabs talks only with the keeper', (size) => {
  const club = new Club(size);
  for (const tab of club.tabs) tab.feed({ type: 'presence', own: { state: bytesOf('here'), time: 1 } });
  club.wait(10_000);
  const since = club.world.now;
  club.wait(40_000);
  for (const tab of club.tabs) {
    const traffic = club.trafficOf(tab, since);
    expect(
      traffic.filter(({ from, to, message }) => ![from, to].includes(club.keeper.id) || message.type === 'relay'),
    ).toEqual([]);
    expect(traffic.length).toBeLessThan(30);
  }
});

test('[GROUP-4] an edit crosses each connection once, and its receipt names only nodes that have committed it', () => {
  const club = new Club(8);
  const stalled = must(
    club.owners('todo/a').find((owner) => owner !== club.keeper),
    'an owner',
  );
  stalled.disk.latency = 300;
  const since = club.world.now;
  const { acks, quorum } = club.put(club.last, 'todo/a', 'tea');
  expect(quorum).toBe('met');
  for (const node of acks) expect(club.onDisk(club.of(node), 'todo/a')).toHaveLength(1);
  club.allShow('todo/a=tea', 1000);
  club.wait(2000);
  for (const tab of club.tabs)
    expect(club.trafficOf(tab, since).filter(({ message }) => hasValue(message))).toHaveLength(1);
});

test('[GROUP-4] the receipt of an edit waits for the commit of the hub', () => {
  const club = new Club(6);
  club.keeper.disk.latency = 60;
  expect(club.put(club.last, 'todo/a', 'tea')).toMatchObject({ quorum: 'met', kept: true });
  expect(club.onDisk(club.keeper, 'todo/a')).toHaveLength(1);
});

test('[GROUP-4] an edit leaves once also if a fallback node stands in for an owner', () => {
  const club = new Club(6);
  const absent = must(
    club.owners('todo/a').find((owner) => owner !== club.keeper),
    'an owner',
  );
  club.crash(absent);
  const since = club.world.now;
  expect(club.put(club.last, 'todo/a', 'tea', { w: 3 }).hinted).toMatchObject([{ for: absent.id }]);
  expect(club.tabs.filter((tab) => club.role(tab, 'todo/a') === 'hint')).toHaveLength(1);
  expect(club.trafficOf(club.last, since).filter(({ message }) => hasValue(message))).toHaveLength(1);
});

test('[GROUP-2] a get finds a met put that only former owners behind the hub have', () => {
  const club = new Club(3, { join: 'now' });
  club.keeper.disk.full = true;
  const keys = Array.from({ length: 12 }, (_, at) => `key${at}`);
  for (const key of keys) expect(club.put(club.last, key, 'tea').quorum).toBe('met');
  for (let left = 5; left > 0; left--) club.enter();
  for (const key of keys) expect(club.read(club.last, key)).toEqual(['tea']);
});

test('[GROUP-5] plain keys take one hop, and their links close when they are no longer used', () => {
  const club = new Club(8);
  expect(club.put(club.last, 'cart', 'tea').quorum).toBe('met');
  club.wait(3000);
  const since = club.world.now;
  club.put(club.last, 'cart', 'milk');
  expect(
    club
      .sends('store', since)
      .map(({ to }) => to)
      .sort(),
  ).toEqual(
    club
      .owners('cart')
      .map(({ id }) => id)
      .sort(),
  );
  club.wait(75_000);
  expect(club.linksOf(club.last)).toBe(2);
});

test('[GROUP-5] a tab that has read a plain key sees a cut within seconds', () => {
  const club = new Club(4);
  club.get(club.last, 'cart');
  club.wait(30_000);
  club.cut([club.last], [club.host(0)]);
  club.wait(4000);
  expect([club.status(club.last, club.host(0)), club.status(club.host(0), club.last)]).not.toContain('up');
});

test.each([5, 16])('[GROUP-7] %i tabs go on when the keeper falls silent, and return to it', (size) => {
  const club = new Club(size);
  club.isolate(club.keeper);
  club.begin(club.last, 'todo/a', 'tea');
  club.allShow('todo/a=tea', 10_000);
  club.heal();
  club.until(() => club.onDisk(club.keeper, 'todo/a').length === 1, 'the keeper to have the edit');
  club.until(() => club.tabs.every((tab) => club.linksOf(tab) <= 4), 'the links to close');
});

test.each([8, 14])('[GROUP-7] edits of %i tabs travel along the standby links if no other link opens', (size) => {
  const club = new Club(size);
  for (const tab of club.tabs)
    club.cut(
      [tab],
      club.tabs.filter(({ id }) => !club.world.network.whole(tab.id, id)),
      'wall',
    );
  club.world.stop(club.keeper, 'crash');
  club.begin(club.last, 'todo/a', 'tea');
  club.allShow('todo/a=tea', 10_000);
  club.wait(3000);
  club.begin(club.last, 'todo/b', 'milk');
  club.allShow('todo/b=milk', 1000);
});

test('[GROUP-8] edits reach all tabs while the keeper is full', () => {
  const club = new Club(8);
  club.keeper.disk.full = true;
  club.put(club.last, 'todo/a', 'tea');
  club.allShow('todo/a=tea', 2000);
  expect(club.linksOf(club.last)).toBe(2);
});

test('[GROUP-9] a tab without a link to the keeper exchanges edits with the others, which stay a group', () => {
  const club = new Club(6);
  const tab = club.last;
  const outsider = club.world.addHost();
  club.cut([outsider], [club.keeper], 'wall');
  club.world.start(outsider);
  club.until(() => outsider.joined, 'the tab to open');
  club.lists.set(outsider, holder(club, outsider));
  club.put(outsider, 'todo/a', 'tea');
  club.put(tab, 'todo/b', 'milk');
  for (const item of ['todo/a=tea', 'todo/b=milk']) club.allShow(item, 10_000);
  expect(club.sends('group').filter(({ to }) => to === outsider.id)).toEqual([]);
  expect(club.linksOf(tab)).toBeLessThanOrEqual(3);
});

test('[CROWD-6] a group has no more members than a crowd', () => {
  const club = new Club(10, { limits: { membersMax: 6 }, times: { probation: 20_000 } });
  club.wait(30_000);
  expect(club.hosts.filter(({ isMember }) => isMember)).toHaveLength(6);
});
