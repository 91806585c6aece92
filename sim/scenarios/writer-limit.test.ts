/** Keys with more writers than they remember: which writers go, and that all owners agree on them ([VER-5]). */
import { expect, test } from 'vitest';
import { copiedWrite } from '../../src/core/dynamo/version/copy.ts';
import { covers, dateOf, includes, type Seen, type Sighting, seenOf } from '../../src/core/dynamo/version/seen.ts';
import { type Version, writeOf } from '../../src/core/dynamo/version/state.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must } from './cluster.ts';

const hours = 3600;
const setup = { limits: { writersMax: 12 }, times: { outAfter: 0 } };

/** Up to 26 writers, one second apart. */
const writers = (count: number, from: number, letter = 'a'): Seen =>
  Array.from({ length: count }, (_, index): Sighting => {
    return [letter.repeat(9) + String.fromCharCode(97 + index), from + index, [1, 1]];
  });

/** The host gets these writes, as by anti-entropy. Those without a version in `live` are replaced. */
function tell(cluster: Cluster, host: Host, seen: Seen, live: readonly Version[] = []): void {
  const from = cluster.except(host)[0]?.id ?? '';
  const message = {
    type: 'store',
    id: 1,
    key: 'cart',
    seen,
    live,
    hintFor: [],
    reason: 'sync',
    strict: true,
  } as const;
  host.feed({ type: 'message', from, message });
  cluster.wait(100);
}

/** Tabs that were closed overnight have written the cart: their dates are 12 hours later than those of a new tab. */
function writtenAfterANight() {
  const cluster = new Cluster(5, setup);
  for (const owner of cluster.owners('cart')) tell(cluster, owner, writers(20, 12 * hours));
  return { cluster, ...cluster.roles('cart') };
}

test.each(['a get', 'the receipt of a put without a context'])(
  '[VER-22] [DEL-1] the newest delete of a key holds if earlier writers have later clocks, with the context of %s',
  (source) => {
    const { cluster, first, second, third, outsider } = writtenAfterANight();
    const receipt = cluster.put(outsider, 'cart', 'a mistake', { w: 3 });
    const { context } = source === 'a get' ? cluster.get(outsider, 'cart') : receipt;
    for (const host of cluster.except(first, second, outsider)) cluster.crash(host);
    cluster.put(outsider, 'cart', undefined, { context });
    // Only the owners know of the delete, and no hint.
    cluster.crash(outsider);
    cluster.wait(120_000);
    cluster.restart(third);
    cluster.wait(30_000);
    expect([first, second, third].map((owner) => cluster.dots(owner, 'cart'))).toEqual([[], [], []]);
  },
);

test('[VER-22] [PUT-3] owners remember an early-dated delete of a version that has not reached them yet', () => {
  const { cluster, outsider } = writtenAfterANight();
  const dot = ['zzzzzzzzzz', 1] as const;
  cluster.put(outsider, 'cart', undefined, { context: { seen: seenOf([dot], 0), live: [{ dot }] }, w: 3 });
  // The reaped set is not enough: it drops the records with the earliest dates first.
  const inEntries = cluster.owners('cart').map(({ disk }) => covers(disk.entry('cart')?.seen ?? [], dot));
  expect(inEntries).toEqual([true, true, true]);
});

test('[VER-22] [VER-9] a write is dated after the writers in its context, so owners need only its news', () => {
  const { cluster, outsider } = writtenAfterANight();
  const since = cluster.world.now;
  const { context } = cluster.put(outsider, 'cart', 'apple', { ...cluster.get(outsider, 'cart'), w: 3 });
  expect(dateOf(context.seen, cluster.view(outsider).self.actor)).toBeGreaterThan(12 * hours);
  expect(cluster.sends('refused', since)).toEqual([]);
});

test('[VER-9] a put that has waited names its own writer, although its node has taken a new name since', () => {
  const cluster = new Cluster(2, { limits: { writersTold: 2 } });
  const host = cluster.host(0);
  const context = { seen: writers(8, hours), live: [] };
  const version = { dot: ['formername', 1], size: 1, time: 1, value: Uint8Array.of(1) } as const;
  const write = writeOf(context, version.dot, version, 0);
  const request = {
    kind: 'put',
    key: 'cart',
    value: version.value,
    deleted: false,
    w: 0,
    time: 1,
    context,
    write,
  } as const;
  const { sends } = must(host.core, 'a node').step(host.localNow, { type: 'request', id: 9000, request });
  const stores = sends.flatMap(({ message }) => (message.type === 'store' ? [message] : []));
  expect(stores.map(({ seen, all }) => [covers(seen, version.dot), all !== undefined])).toEqual([[true, true]]);
});

test('[VER-5] [AE-1] owners whose dates differ end with the same writers, and then send nothing', () => {
  const cluster = new Cluster(3, setup);
  for (const host of cluster.hosts) tell(cluster, host, [...writers(5, 0), ...writers(12, 10, 'b')]);
  // The same writes with later dates: the Merkle trees would not show that, but the owner forgets five writers.
  tell(cluster, cluster.host(0), writers(12, 100, 'b'));
  cluster.settle();
  expect(cluster.hosts.map(({ disk }) => disk.entry('cart')?.seen.length)).toEqual([12, 12, 12]);
  cluster.wait(5000);
  const since = cluster.world.now;
  cluster.wait(30_000);
  expect(cluster.sends('store', since)).toEqual([]);
});

test.each([0, 2])(
  '[VER-5] [AE-1] owners end with the same writers if only the date of a live version differs (owner %i)',
  (at) => {
    const cluster = new Cluster(3, setup);
    cluster.put(cluster.host(1), 'cart', 'apple', { w: 3 });
    const { siblings } = cluster.get(cluster.host(1), 'cart');
    for (const host of cluster.hosts) tell(cluster, host, [...writers(5, 200), ...writers(11, 1000, 'b')]);
    // With this date, the version's writer is the twelfth of the newest, and the owner forgets five writers.
    const host = cluster.host(at);
    const dots = siblings.map(({ dot }) => dot);
    tell(cluster, host, seenOf(dots, 1000), siblings);
    cluster.settle();
    expect(cluster.hosts.map(({ disk }) => disk.entry('cart')?.seen.length)).toEqual([12, 12, 12]);
    expect(cluster.read(host, 'cart')).toEqual(['apple']);
  },
);

test('[VER-5] time alone does not change which writers an owner keeps', () => {
  const cluster = new Cluster(1, setup);
  const host = cluster.host(0);
  for (let load = 0; load < 15; load++) {
    cluster.put(host, 'cart', `load ${load}`, cluster.get(host, 'cart'));
    cluster.world.stop(host, 'close');
    cluster.restart(host);
  }
  const before = host.disk.entry('cart')?.seen;
  cluster.wait(200_000);
  expect(host.disk.entry('cart')?.seen).toEqual(before);
});

test('[VER-5] [COPY-1] importing an old copy, again and again, does not make a key forget its latest writer', () => {
  const cluster = new Cluster(5, setup);
  const { first } = cluster.roles('cart');
  const old = writers(20, hours);
  const latest = writers(1, hours + 20, 'z');
  for (const owner of cluster.owners('cart')) tell(cluster, owner, [...old, ...latest]);
  const copies = Array.from({ length: 10 }, () => copiedWrite({ seen: old, live: [] }, []));
  for (const write of copies) cluster.answer(first, { kind: 'put', key: 'cart', w: 3, ...write });
  const remembered = cluster.owners('cart').map(({ disk }) => includes(disk.entry('cart')?.seen ?? [], latest));
  expect(remembered).toEqual([true, true, true]);
});
