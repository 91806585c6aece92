/** Groups without a keeper: phones that meet with photos, and holders at rest. */
import { expect, test } from 'vitest';
import { defaultTimes } from '../../src/core/config.ts';
import { sizeOf } from '../../src/core/dynamo/version/state.ts';
import { allFiles, chunkKey } from '../../src/core/file-keys.ts';
import type { Host } from '../world/host.ts';
import { InternetConnection } from '../world/internet-connection.ts';
import { longValuesIn } from '../world/long-values.ts';
import { lengthOnWire } from '../world/wire.ts';
import { Cluster, must } from './cluster.ts';
import { holder, PrefixWatcher, trafficOf, valuesIn } from './prefix.fixture.ts';

const chunkBytes = 200_000;
const chunks = [0, 1, 2].map((index) => chunkKey('photo', index));
const connection = { up: 1, down: 8, roundTripMs: 120, bufferMs: 250 };
const hasPhoto = ({ disk }: Host): boolean => chunks.every((key) => disk.entry(key));

/** Six members meet. The first has added an item and a photo while it was alone. */
function meetingWithPhoto() {
  const cluster = new Cluster(6, { syncedBy: 'devices' });
  const { world, hosts } = cluster;
  const author = cluster.host(0);
  for (const host of hosts) cluster.answer(host, { kind: 'hold', prefix: allFiles });
  for (const host of cluster.except(author)) world.stop(host, 'close');
  cluster.put(author, 'todo/a', 'tea');
  for (const key of chunks) cluster.put(author, key, 'x'.repeat(chunkBytes), { isLocal: true });
  world.stop(author, 'close');
  for (const { id } of hosts) world.network.connections.set(id, new InternetConnection(connection));
  for (const host of hosts) world.start(host);
  const lists = hosts.map((host) => holder(cluster, host));
  const transfers = () => cluster.sent.filter(({ message }) => longValuesIn(message).length > 0);
  return { cluster, author, lists, transfers };
}

test('[NET-22] [BLOB-17] a photo follows the lists, goes to one peer, and is passed on', () => {
  const { cluster, author, lists, transfers } = meetingWithPhoto();
  for (const list of lists) list.shows(['todo/a=tea'], 2000);
  expect(transfers()).toEqual([]);
  // One copy takes 4.8 s, so the author alone would need 24 s.
  cluster.until(() => cluster.except(author).some(hasPhoto), 'the first copy', 8000);
  cluster.until(() => cluster.hosts.every(hasPhoto), 'all copies', 14_000);
  const copies = (sends = transfers()) =>
    sizeOf(sends.flatMap(({ message }) => longValuesIn(message))) / chunkBytes / chunks.length;
  expect(copies()).toBeLessThan(6);
  expect(copies(transfers().filter(({ from }) => from === author.id))).toBeLessThanOrEqual(3);
});

test.each(['crash', 'freeze'] as const)('[BLOB-17] after a %s of its taker, a photo goes to other peers', (fault) => {
  const { cluster } = meetingWithPhoto();
  const upload = () => cluster.sends('offer')[0];
  cluster.until(() => upload() !== undefined, 'the upload');
  const taker = cluster.of(upload()?.to ?? '');
  cluster[fault](taker);
  cluster.until(() => cluster.except(taker).every(hasPhoto), 'all copies');
});

function restingMesh(size: number, prefixes = 1) {
  const cluster = new Cluster(size);
  const lists = cluster.hosts.map((host) => holder(cluster, host));
  for (const host of cluster.hosts)
    for (let at = 1; at < prefixes; at++) new PrefixWatcher(cluster, host, `list${at}/`, [], true);
  cluster.wait(15_000);
  return { cluster, lists };
}

test('[NET-23] the traffic of a holder at rest grows neither with its peers nor with its prefixes', () => {
  const bytesOf = (size: number, prefixes: number): number => {
    const { cluster } = restingMesh(size, prefixes);
    const from = cluster.sent.length;
    cluster.wait(30_000);
    return cluster.sent.slice(from).reduce((sum, { message }) => sum + lengthOnWire(message), 0) / size;
  };
  const few = bytesOf(4, 2);
  expect(bytesOf(10, 2)).toBeLessThan(1.3 * few);
  expect(bytesOf(4, 10)).toBeLessThan(1.3 * few);
});

test.each([30, 60])('[NET-23] [AE-6] an owner that loses a value after %i s of rest soon counts again', (seconds) => {
  const cluster = new Cluster(8, { replication: { n: 5, r: 2, w: 4 }, limits: { cacheBytes: 0 } });
  for (const host of cluster.hosts) holder(cluster, host);
  const { context } = cluster.put(cluster.host(0), 'plain', 'tea');
  const owner = must(cluster.owners('plain').at(-1), 'an owner');
  // The last value stays in memory, from where the owner would write it again.
  cluster.put(owner, 'todo/a', 'milk');
  cluster.wait(seconds * 1000);
  cluster.world.damage(
    owner,
    'rotten',
    context.live.map(({ dot }) => dot),
  );
  cluster.until(() => cluster.mark('value-lost') > 0, 'the loss to be found', 120_000);
  cluster.wait(defaultTimes.syncInterval + 2000);
  expect(cluster.get(owner, 'plain', 5).quorum).toBe('met');
});

test('[NET-23] a mesh at rest passes a write on at once, and all notice a silent node', () => {
  const { cluster, lists } = restingMesh(8);
  cluster.wait(45_000);
  const since = cluster.world.now;
  cluster.put(cluster.host(0), 'todo/a', 'tea');
  for (const list of lists) list.shows(['todo/a=tea'], 100);
  cluster.wait(8000);
  // The first owner pushes to at most seven holders, and each other owner to its neighbours.
  expect(valuesIn(trafficOf(cluster, since))).toBeLessThanOrEqual(11);
  const silent = cluster.host(3);
  cluster.isolate(silent);
  cluster.until(
    () => cluster.except(silent).every((host) => cluster.status(host, silent) !== 'up'),
    'the verdicts',
    7000,
  );
});
