/** Messages that pass each schema, and that no honest member would send ([VER-8]). */
import { expect, test } from 'vitest';
import { checkpoint } from '../../src/core/dynamo/ring/fold.ts';
import { digestOf, type RingEvent, type Stamp } from '../../src/core/dynamo/ring/history.ts';
import { limits } from '../../src/core/limits.ts';
import type { Message } from '../../src/core/message.ts';
import { decode, encode, isSendable } from '../../src/wire/codec.ts';
import { soundHistory } from '../../src/wire/valid-history.ts';
import { Cluster } from '../scenarios/cluster.ts';
import type { Host } from './host.ts';

const ghost = 'xxxxxxxxxxxx';
const liar = 4;
/** The digest of another history, so the others ask for it. */
const digest = 'f'.repeat(32);

/** Delivers the message in the form that the wire gives it. */
function tell(cluster: Cluster, host: Host, said: Message): void {
  const message = decode(encode(said));
  if (message.type === 'rejected') throw new Error(`no peer takes it: ${message.reason}`);
  host.feed({ type: 'message', from: cluster.host(liar).id, message });
}

test('[RING-2] a checkpoint of 2^53 - 1 events is folded into one that peers and disks accept', () => {
  const cluster = new Cluster(5, { limits: { historyLength: 2 } });
  const [known] = checkpoint(cluster.host(0).disk.history);
  if (known?.kind !== 'checkpoint') throw new Error('a checkpoint');
  const stamp: Stamp = [known.stamp[0] + 1, ghost];
  tell(cluster, cluster.host(0), {
    type: 'history',
    events: [{ ...known, stamp, digest, folded: Number.MAX_SAFE_INTEGER }],
  });
  cluster.until(() => cluster.hosts.every((host) => cluster.view(host).ring.history > 1e15), 'all to believe it');
  for (let i = 0; i < 3; i++) cluster.answer(cluster.host(0), { kind: 'configure', config: configOf(cluster, i) });
  cluster.until(() => cluster.hosts.every(({ disk }) => disk.history.length < 3), 'all to have folded it');
  const { history } = cluster.host(1).disk;
  const message: Message = { type: 'history', events: history };
  expect(soundHistory(history)).toEqual({ events: history, unsound: 0 });
  expect(isSendable(message, encode(message))).toBe(true);
});

function configOf(cluster: Cluster, i: number) {
  const { n, r, w, times } = cluster.view(cluster.host(0)).ring;
  const { suspectAfter, requestTimeout, tombstone, reapMemory, removeAfter, outAfter, probation, heirAfter } = times;
  const rest = { suspectAfter, requestTimeout, tombstone, reapMemory, removeAfter, outAfter, probation, heirAfter };
  return { n, r, w, times: { ...rest, hedgeAfter: 400 + i } };
}

test('[AE-1] if a peer wants one key many times over, the key is read once', () => {
  const cluster = new Cluster(5);
  const { first } = cluster.roles('cart');
  cluster.put(first, 'cart', 'apple', { w: 3 });
  cluster.settle();
  // After a restart, the value is not in memory.
  cluster.crash(first);
  cluster.restart(first);
  let reads = 0;
  cluster.world.observe({
    stepped: (host, _, ready) => {
      if (host === first) reads += ready.reads.length;
    },
  });
  tell(cluster, first, { type: 'want', id: 1, keys: Array.from({ length: 32 }, () => ['cart', []] as const) });
  cluster.wait(100);
  expect(reads).toBeLessThan(50);
});

test('[MEM-6] an invented member goes out after a while, even if a checkpoint names it as out', () => {
  const cluster = new Cluster(5, { times: { outAfter: 20_000 } });
  const [known] = checkpoint(cluster.host(0).disk.history);
  if (known?.kind !== 'checkpoint') throw new Error('a checkpoint');
  const members = [...known.members, { node: ghost, weight: 1, zone: '' }];
  const stamp: Stamp = [known.stamp[0] + 1, ghost];
  tell(cluster, cluster.host(0), { type: 'history', events: [{ ...known, stamp, members, out: [ghost] }] });
  cluster.wait(120_000);
  expect(cluster.view(cluster.host(1)).ring.owners).not.toContain(ghost);
});

test('[DEL-2] a room with an absurd age still counts its time', () => {
  const cluster = new Cluster(5);
  const [known] = checkpoint(cluster.host(0).disk.history);
  if (known?.kind !== 'checkpoint') throw new Error('a checkpoint');
  const stamp: Stamp = [known.stamp[0] + 1, ghost];
  tell(cluster, cluster.host(0), { type: 'history', events: [{ ...known, stamp, digest, since: limits.lamportMax }] });
  cluster.until(
    () => cluster.hosts.every(({ disk }) => JSON.stringify(disk.history).includes(digest)),
    'all to believe it',
  );
  const status = { stored: true, extras: [], hints: [], hidden: false, leaves: false, digest };
  tell(cluster, cluster.host(0), { type: 'status', ...status, uptime: Number.MAX_VALUE });
  const uptime = () => cluster.sends('status').findLast(({ from }) => from === cluster.host(1).id)?.message.uptime ?? 0;
  cluster.wait(30_000);
  const before = uptime();
  cluster.wait(60_000);
  expect(uptime() - before).toBeGreaterThan(30_000);
});

test('[MEM-2] a new tab opens even if its first peer sends the highest possible stamp', () => {
  const cluster = new Cluster(0);
  const alone = cluster.world.addHost();
  cluster.world.start(alone);
  const events: RingEvent[] = [{ stamp: [limits.lamportMax, ghost], kind: 'leave', node: ghost }];
  const status = {
    stored: true,
    extras: [],
    hints: [],
    hidden: false,
    leaves: false,
    uptime: 0,
    digest: digestOf(events),
  };
  alone.feed({ type: 'message', from: ghost, message: { type: 'status', ...status } });
  alone.feed({ type: 'message', from: ghost, message: { type: 'history', events } });
  cluster.until(() => alone.joined, 'it to join');
});

test('[VER-4] a value of 100 KiB can be read while other nodes write it ten times a second', () => {
  const cluster = new Cluster(5);
  const { first, outsider } = cluster.roles('doc');
  let context = cluster.put(first, 'doc', 'x'.repeat(100_000), { w: 3 }).context;
  const found: string[] = [];
  let asked = cluster.beginGet(outsider, 'doc');
  for (let i = 0; i < 150; i++) {
    const put = cluster.begin(first, 'doc', `${i}`.padEnd(100_000, 'y'), { context });
    cluster.wait(30);
    const outcome = cluster.outcome(put);
    if (outcome.ok) context = outcome.context;
    const [got] = asked.replies;
    if (got?.kind !== 'get') continue;
    found.push(`${got.outcome.quorum} ${got.outcome.lacksSiblings ?? 'whole'} ${got.outcome.siblings.length}`);
    asked = cluster.beginGet(outsider, 'doc');
  }
  expect(found.length).toBeGreaterThan(20);
  expect(new Set(found)).toEqual(new Set(['met whole 1']));
});
