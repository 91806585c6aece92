/** Hand-made histories for the tests of checkers. Each checker must be seen to fail. */

import { seenOf } from '../../src/core/dynamo/version/seen.ts';
import type { Version } from '../../src/core/dynamo/version/state.ts';
import type { Dot } from '../../src/core/ids.ts';
import { RingNode } from '../../src/core/node.ts';
import type { Ready } from '../../src/core/ready.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import type { Host } from '../world/host.ts';
import { nothingTracked, type WriteOperation, type WriteReceipt } from '../world/operation-log.ts';
import { makePlan } from '../world/plan.ts';
import { bytesOf } from '../world/text.ts';
import { World } from '../world/world.ts';

/** A new world. Its hosts run, but do not know each other. */
export function strangers(count: number): { readonly world: World; readonly hosts: readonly [Host, ...Host[]] } {
  const plan = makePlan(1, count, 0);
  const node = {
    ...plan.node,
    replication: { n: 3, r: 2, w: 2 },
    underQuorum: 'accept',
    durability: 'strict',
  } as const;
  const world = new World({ ...plan, node }, (options) => new RingNode(options));
  const [first, ...rest] = Array.from({ length: count }, () => world.addHost());
  if (first === undefined) throw new RangeError('a world of no hosts');
  for (const host of [first, ...rest]) host.start();
  return { world, hosts: [first, ...rest] };
}

/** Names of the checkers that have found something. */
export const found = (world: World): string[] => world.violations.map(({ checker }) => checker);

/** A write of key `k` by a client that had seen these writes. */
export function written(
  world: World,
  status: WriteOperation['status'],
  { kind = 'put', seen = [] }: { kind?: WriteOperation['kind']; seen?: readonly WriteOperation[] } = {},
): WriteOperation {
  const past = new Set(seen.flatMap(({ index, token }) => [index, ...token.past]));
  const about = { kind, key: 'k', node: 'a', session: 1, invokedAt: 0, w: 0, token: { ...nothingTracked, past } };
  const write = world.log.beginWrite(about, (index) => `${index}`);
  write.status = status;
  return write;
}

/** The version of a write, after a node has given it this dot. */
export function versionOf(world: World, write: WriteOperation, dot: Dot): Version {
  world.log.named(write.key, dot, write.time, world.now);
  const value = bytesOf(write.value);
  return { dot, size: value.length, time: write.time, value };
}

export const receipt = (parts: Partial<WriteReceipt>): WriteReceipt => ({
  ok: true,
  context: { seen: [], live: [] },
  acks: [],
  hinted: [],
  quorum: 'met',
  durable: 0,
  needed: 2,
  ...parts,
});

export const ready = (parts: Partial<Ready> = {}): Ready => ({
  writes: undefined,
  reads: [],
  sends: [],
  replies: [],
  notices: [],
  dial: undefined,
  wakeAt: 0,
  ...parts,
});

/**
 * A batch that stores these versions of key `k`. If `live` is undefined, it drops the key. `gone`: dots that were seen,
 * and are not live.
 */
export function batch(
  id: number,
  live: readonly Version[] | undefined,
  hintFor: readonly string[] = [],
  gone: readonly Dot[] = [],
): WriteBatch {
  const dots = [...(live ?? []).map(({ dot }) => dot), ...gone];
  const entry = live && { seen: seenOf(dots, 0), live, hintFor };
  const values = (live ?? []).map(({ dot, value }) => [dot, value] as const);
  return { id, strict: true, writes: [{ kind: 'key', key: 'k', entry, values, drop: [] }] };
}
