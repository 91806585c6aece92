/**
 * The data that a node keeps on disk, as schemas. An earlier run has stored it, perhaps of another build, and
 * the disk may have damaged it ([STO-14]). The invariant: data that passes is as the core wrote it, and other
 * data is lost. A change of any schema is a new version of the database: see src/browser/indexeddb/migrations/upgrade.ts.
 */

import { bytesOf } from '../core/basics/bytes.ts';
import type { KeeperNote } from '../core/notes/keeper-note.ts';
import type { Entry, ReapedShard } from '../core/storage.ts';
import {
  counter,
  history,
  isSound,
  key,
  keyOrNone,
  nodeId,
  nodeIds,
  partition,
  reapedRecords,
  runs,
  seen,
  shard,
  syncedBy,
  uptime,
  versions,
  wallTime,
} from './schema-parts.ts';
import { earlierEntry } from './stored-legacy.ts';
import { parse } from './validation/parse.ts';
import * as v from './validation/valibot.ts';

/** By place: the names in `meta`, and the records of each key. */
export const storedSchemas = {
  meta: {
    storeId: nodeId,
    epoch: counter,
    history,
    alive: v.object({
      uptime,
      at: wallTime,
      missed: v.exactOptional(uptime),
      born: v.exactOptional(v.pipe(v.number(), v.finite())),
      partial: v.exactOptional(v.array(partition)),
      ring: v.exactOptional(v.string()),
      holds: v.exactOptional(v.array(keyOrNone)),
      watched: v.exactOptional(v.array(keyOrNone)),
      unloaded: v.exactOptional(v.array(keyOrNone)),
      roll: v.exactOptional(
        v.object({
          at: wallTime,
          nodes: v.array(v.object({ node: nodeId, metAt: v.exactOptional(wallTime), missed: counter, ms: uptime })),
        }),
      ),
      runs: v.exactOptional(runs),
      secondHand: v.exactOptional(v.array(keyOrNone)),
      heardAt: v.exactOptional(wallTime),
      synced: v.exactOptional(
        v.object({
          by: syncedBy,
          runs: v.exactOptional(runs),
          upTo: counter,
          except: v.array(counter),
          at: v.exactOptional(wallTime),
        }),
      ),
    }),
    reaped: v.pipe(
      v.object({ shard, records: reapedRecords }),
      v.check(({ shard, records }) => records.every(([fingerprint]) => fingerprint.startsWith(shard.toString(16)))),
    ),
  },
  entry: v.pipe(
    v.object({
      seen,
      live: versions,
      hintFor: nodeIds,
      heldOnly: v.exactOptional(v.literal(true)),
      serial: v.exactOptional(counter),
    }),
    v.check((state) => isSound(state)),
  ),
  value: v.instance(Uint8Array),
};

const { meta, entry, value } = storedSchemas;

/** No browser's database has the further fields. */
const keeperNote = v.object({
  ...meta.alive.entries,
  peerRuns: v.exactOptional(v.array(v.strictTuple([nodeId, runs]))),
  summary: v.exactOptional(
    v.object({
      epoch: counter,
      size: counter,
      roots: v.array(v.pipe(v.string(), v.regex(/^([0-9a-f]{16})?$/))),
      oldest: v.number(),
      nextToExpire: v.exactOptional(v.number()),
      log: v.exactOptional(v.array(key)),
      reaped: v.exactOptional(v.object({ digests: v.array(v.string()), spared: v.array(nodeId) })),
      prefixes: v.array(
        v.object({
          prefix: keyOrNone,
          plain: counter,
          exact: counter,
          ranges: v.exactOptional(v.array(v.strictTuple([counter, counter]))),
        }),
      ),
      subscriptions: v.array(
        v.object({ node: nodeId, id: counter, prefix: keyOrNone, holds: v.boolean(), since: counter, seq: counter }),
      ),
    }),
  ),
});

/** Each is undefined for unsound data. An entry of an earlier build is upgraded as it is read. */
export const soundEntry = (stored: unknown): Entry | undefined => parse(entry, stored) ?? earlierEntry(stored);
export const soundValue = (stored: unknown): Uint8Array | undefined => parse(value, bytesOf(stored));
export const isKey = (stored: unknown): stored is string => v.is(key, stored);
export const soundShard = (stored: unknown): ReapedShard | undefined => parse(meta.reaped, stored);
export const soundAlive = (stored: unknown): KeeperNote | undefined =>
  parse(keeperNote, stored) ?? parse(meta.alive, stored);
