/** Rooms with short days, and keys that are deleted in them. */

import { digest } from '../../src/core/basics/utf8.ts';
import type { Sighting } from '../../src/core/dynamo/version/seen.ts';
import { partOf } from '../../src/core/dynamo/version/state.ts';
import { fingerprintOf } from '../../src/core/forgetting/reaped-set.ts';
import type { Host } from '../world/host.ts';
import { type Cluster, must, type Setup } from './cluster.ts';

export const day = 10_000;
const times = { day, reapMemory: 2 * day, alive: 1000, outAfter: 0 };
export const short = (setup: Setup = {}): Setup => ({ ...setup, times: { ...times, ...setup.times } });

export const keysOf = (count: number): string[] => Array.from({ length: count }, (_, i) => `key${i}`);
export const remembers = (host: Host, key = 'cart'): boolean => host.disk.entry(key) !== undefined;
export const ownersRemember = (cluster: Cluster, key = 'cart'): boolean[] =>
  cluster.owners(key).map((host) => remembers(host, key));

/** Deletes the key at all its owners, by a client that has read it. */
export const erase = (cluster: Cluster, host: Host, key = 'cart') =>
  cluster.put(host, key, undefined, { ...cluster.get(host, key), w: 3 });

/** Writes the key to all its owners, and deletes it. */
export function deleted(cluster: Cluster, key = 'cart'): void {
  const host = must(cluster.owners(key)[0], 'an owner');
  cluster.put(host, key, 'apple', { w: 3 });
  erase(cluster, host, key);
}

export const recordsOn = ({ disk }: Host): number =>
  (disk.backup().reaped ?? []).flatMap(({ records }) => records).length;

/** Adds records of no key to the host's reaped set. */
export function addRecords(host: Host, from: Host, name: string, count: number, date = 0): void {
  const records = Array.from({ length: count }, (_, at): Sighting => [digest(`${name} ${at}`), date, [1, 1]]);
  host.feed({ type: 'message', from: from.id, message: { type: 'reaped', id: 0, digests: [], periods: [], records } });
}

/** Gives the host the records that an earlier build makes of the key's overwrites, and waits until its entry has forgotten them. */
export function forgetOverwrites(cluster: Cluster, host: Host, key: string): void {
  const { seen } = partOf(must(host.disk.entry(key), 'an entry'), []);
  const reaped = seen.map(([writer, at, spans]): Sighting => [fingerprintOf(key, writer), at, spans]);
  cluster.answer(host, { kind: 'inherit', states: [], reaped });
  cluster.until(() => host.disk.entry(key)?.seen.length === 1, 'the forgetting', 120_000);
}
