/** Data of an earlier build in an application's own storage: plain data, without a version number. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { Versions } from '../../../src/api/api.ts';
import { type Dot, dotName } from '../../../src/core/ids.ts';
import type { Write } from '../../../src/core/storage.ts';
import { idOf, open, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryDisk } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';
import { recordedDisks } from '../../releases/disks.ts';
import { heldBy, type RecordedNode, recordingOf } from '../../releases/recording.ts';

const { at, zone, away, got, inspected, nodes } = recordingOf('tabring-12d161e');
const keys = Object.keys(got);

beforeEach(() => vi.setSystemTime(at + 60_000));

interface EarlierEntry {
  readonly versions: readonly { readonly dot: Dot; readonly size: number }[];
  readonly values?: [string, string][];
}

const bytesOf = (base64: unknown): Uint8Array => new Uint8Array(Buffer.from(String(base64), 'base64'));
const metaOf = ({ stores }: RecordedNode): Record<string, unknown> =>
  Object.fromEntries((stores.meta ?? []).map(([name, value]) => [String(name), value]));

/** The storage as that build's writes have left it. */
function diskOf(node: RecordedNode): MemoryDisk {
  const { storeId, epoch, history, alive } = metaOf(node);
  const disk = new MemoryDisk(() => String(storeId));
  const large = new Map((node.stores.values ?? []).map(([name, value]) => [String(name), value]));
  for (const [name, record] of node.stores.entries ?? []) {
    const key = String(name);
    const { values: small = [], ...entry } = record as EarlierEntry;
    const inEntry = new Map<string, unknown>(small);
    const values = entry.versions.flatMap(({ dot, size }) => {
      const value = inEntry.get(dotName(dot)) ?? large.get(`${key},${dotName(dot)}`);
      return size === 0 ? [] : [[dot, bytesOf(value)] as const];
    });
    disk.apply({ kind: 'key', key, entry, values, drop: [] } as unknown as Write);
  }
  for (const write of [
    { kind: 'epoch', epoch },
    { kind: 'history', history },
    { kind: 'alive', alive },
  ])
    disk.apply(write as Write);
  return disk;
}

/** Leaves out which nodes have answered. A miss may be under quorum while an owner is away ([GET-6]). */
function answerOf({ values, dots, found, quorum }: Versions<unknown>, key: string) {
  return { key, values, dots, found, quorum: values.length > 0 ? quorum : undefined };
}

test('[STO-4] [ID-1] this build opens the ring of an earlier one, with the same nodes and all their data', async () => {
  const hub = new MemoryHub();
  const stores = await Promise.all(nodes.map((node) => open(hub, diskOf(node), { zone })));
  expect(stores.map(idOf)).toEqual(nodes.map(({ node }) => node));
  expect(stores.map((store) => store.view().self.epoch)).toEqual(nodes.map((node) => Number(metaOf(node).epoch) + 1));
  await until(() => stores.every((store) => store.view().members.filter(({ status }) => status === 'up').length === 4));

  for (const store of stores) {
    for (const key of keys) {
      const was = got[key];
      if (was === undefined) throw new Error(key);
      expect(answerOf(await within(store.get(key)), key)).toEqual(answerOf(was, key));
      // If two coordinators took a write, only one copy of it is left.
      if (key.startsWith('retried')) continue;
      const replicas = heldBy(await within(store.inspect(key)));
      expect({ key, replicas }).toEqual({ key, replicas: heldBy(inspected[key] ?? []) });
    }
    const { alarms, members, ring } = store.view();
    expect(alarms).toEqual([]);
    expect(members.find(({ id }) => id === away)?.status).toBe('unreachable');
    expect(ring.config).toMatchObject({ n: 3, hedgeAfterMs: 401, reapMemoryMs: 604_800_000 });
  }
  const hints = nodes.map(({ stores }) => JSON.stringify(stores.entries).split(`"hintFor":["${away}"`).length - 1);
  expect(hints.reduce((sum, count) => sum + count)).toBeGreaterThan(0);
  expect(stores.map((store) => store.view().hints.held)).toEqual(hints);

  // A context that the earlier build returned replaces the versions seen with it, siblings and tombstones too.
  for (const [at, key] of keys.entries()) {
    const context = got[key]?.context ?? '';
    await within(stores[at % stores.length]?.put(key, ['replaced'], { context }) ?? Promise.reject());
  }
  for (const store of stores)
    for (const key of keys) expect((await within(store.get(key))).values).toEqual([['replaced']]);
});

test('[REAP-2] [REAP-3] a device that returns to a ring of 1.4.0 brings back no write that the ring has forgotten', async () => {
  const { at, disks } = recordedDisks('tabring-1.4.0');
  vi.setSystemTime(at);
  const hub = new MemoryHub();
  const stores = await Promise.all(Object.entries(disks).map(([zone, disk]) => open(hub, disk, { zone })));
  await vi.advanceTimersByTimeAsync(60_000);
  for (const store of stores) {
    const all = await within(Promise.all(['kept', 'overwritten', 'deleted'].map((key) => store.get(key, { r: 3 }))));
    expect(all.map(({ values }) => values)).toEqual([[['first']], [['second']], []]);
  }
});
