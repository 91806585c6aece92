import { beforeEach, expect, test } from 'vitest';
import { Cluster } from '../scenarios/cluster.ts';
import type { Host } from './host.ts';
import type { World } from './world.ts';

let cluster: Cluster;
let world: World;

beforeEach(() => {
  cluster = new Cluster(3);
  world = cluster.world;
});

function newcomer(): Host {
  const host = world.addHost();
  world.start(host);
  return host;
}

test('[SIG-11] without the signaling server, a newcomer founds a ring alone, which later unites with the others', () => {
  world.signalingServer.mood = 'gone';
  const host = newcomer();
  cluster.until(() => host.joined, 'the newcomer to go on');
  expect(cluster.view(host).members).toHaveLength(1);
  world.signalingServer.mood = 'honest';
  cluster.until(() => cluster.agreed(), 'one ring');
  expect(cluster.view(host).members).toHaveLength(4);
});

test('[SIG-1] if the signaling server never answers, a newcomer waits until it does', () => {
  world.signalingServer.mood = 'grey';
  const host = newcomer();
  cluster.wait(20_000);
  expect(host.joined).toBe(false);
  world.signalingServer.mood = 'honest';
  cluster.until(() => host.joined && cluster.agreed(), 'the newcomer to join');
});

test.each(['gone', 'grey'] as const)(
  '[SIG-1] with the signaling server %s, members find each other through a third one',
  (mood) => {
    const a = cluster.host(0);
    const b = cluster.host(1);
    world.signalingServer.mood = mood;
    world.network.sever(a.id, b.id);
    cluster.wait(100);
    expect(world.network.met(a.id, b.id)).toBe(false);
    cluster.until(() => world.network.whole(a.id, b.id), 'the link to be back');
    expect(world.marks.get('introduced by a peer')).toBeGreaterThan(0);
  },
);

test('[SIG-1] without the signaling server, nodes with a history open again, but do not meet', () => {
  const a = cluster.host(0);
  const b = cluster.host(1);
  const c = cluster.host(2);
  world.signalingServer.mood = 'gone';
  for (const host of [a, b, c]) world.stop(host, 'crash');
  for (const host of [a, b]) world.start(host);
  cluster.wait(10_000);
  expect([a.joined, b.joined]).toEqual([true, true]);
  expect(world.network.met(a.id, b.id)).toBe(false);
});

test('[PUT-4] a peer that left before a newcomer could meet it does not count as unlinked', () => {
  const gone = cluster.host(0);
  const host = world.addHost();
  cluster.cut([host], [gone], 'wall');
  const shown: string[] = [];
  world.observe({
    stepped: (stepped, input) => {
      if (stepped === host && input.type === 'unlinked') shown.push(...input.peers);
    },
  });
  world.start(host);
  cluster.wait(200);
  world.stop(gone, 'crash');
  cluster.until(() => host.joined, 'the newcomer to join');
  expect(shown).toEqual([]);
});

test('[PUT-4] in a crowd, a visitor to which a node wants no link does not count as unlinked', () => {
  const crowd = new Cluster(0, {
    join: 'auto',
    limits: { crowdAbove: 8, membersMax: 3 },
    times: { probation: 600_000 },
  });
  const arrive = (): Host => {
    const tab = crowd.world.addHost();
    crowd.world.start(tab);
    crowd.wait(1000);
    return tab;
  };
  for (let tabs = 0; tabs < 6; tabs++) arrive();
  const visitor = arrive();
  const host = crowd.world.addHost();
  crowd.cut([host], [visitor], 'wall');
  let shown: readonly string[] = [];
  crowd.world.observe({
    stepped: (stepped, input) => {
      if (stepped === host && input.type === 'unlinked') shown = input.peers;
    },
  });
  crowd.world.start(host);
  crowd.until(() => shown.includes(visitor.id), 'the newcomer to miss the other tab');
  for (let tabs = 0; tabs < 4; tabs++) arrive();
  crowd.wait(10_000);
  expect([visitor.isMember, host.dial.has(visitor.id)]).toEqual([false, false]);
  expect(shown).toEqual([]);
});

test('[PUT-4] after the signaling server becomes honest, invented peers do not count', () => {
  world.signalingServer.mood = 'lying';
  const hosts = Array.from({ length: 4 }, newcomer);
  // The hosts have heard the lie, and have no links yet.
  cluster.wait(60);
  const waiting = hosts.filter(({ joined }) => !joined);
  expect(waiting).not.toEqual([]);
  const shown: string[] = [];
  world.observe({
    stepped: (_host, input) => {
      if (input.type === 'unlinked') shown.push(...input.peers);
    },
  });
  world.signalingServer.mood = 'honest';
  cluster.until(() => waiting.every(({ joined }) => joined), 'them to join');
  expect(shown.filter((peer) => !world.hosts.some(({ id }) => id === peer))).toEqual([]);
});

test('[RING-2] newcomers that found rings because of a lie are united with the others', () => {
  world.signalingServer.mood = 'lying';
  const hosts = Array.from({ length: 4 }, newcomer);
  cluster.until(() => hosts.every(({ joined }) => joined), 'all to join');
  world.signalingServer.mood = 'honest';
  cluster.until(() => cluster.agreed(), 'one ring');
  expect(cluster.view(cluster.host(0)).members).toHaveLength(7);
});
