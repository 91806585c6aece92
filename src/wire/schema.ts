/**
 * One schema for each type of message. It accepts only a `Message`, and every `Message` within the bounds. Unknown
 * fields are left out. A change of any schema is a new protocol: see version.ts.
 */

import { limits } from '../core/limits.ts';
import type { MessageType } from '../core/message.ts';
import { REAPED_SHARDS } from '../core/storage.ts';
import { groupStatus, listedTabs } from './group-schema.ts';
import { checksums, keyedStates, prefixQuery, pushedStates, sourceSummary } from './prefix-schema.ts';
import {
  actor,
  branch,
  counter,
  digest,
  dots,
  hash,
  history,
  isSound,
  key,
  keyOrNone,
  leaf,
  leafCount,
  lease,
  listMax,
  listOf,
  nodeId,
  nodeIds,
  partition,
  partitions,
  periodSummaries,
  reapedPeriods,
  reapedRecords,
  runs,
  seen,
  seenAt,
  shard,
  siblings,
  syncedBy,
  told,
  uptime,
  value,
  versions,
  wallTime,
  zone,
} from './schema-parts.ts';
import * as v from './validation/valibot.ts';

const message = <T extends MessageType, const E extends v.ObjectEntries>(type: T, entries: E) =>
  v.object({ type: v.literal(type), ...entries });

const id = counter;
/** In ms. */
const duration = v.pipe(v.number(), v.minValue(0), v.maxValue(limits.timeMax));
const leaves = listOf(leaf, leafCount);

/** No page has more links. */
const links = v.pipe(counter, v.maxValue(4096));
const hosted = v.strictTuple([nodeId, links, links]);

const presenceEntry = v.strictTuple([
  nodeId,
  counter,
  v.pipe(value, v.maxLength(limits.presenceBytes + limits.sealBytes)),
]);

const wantedKey = v.strictTuple([key, dots]);

const seenKeys = listOf(v.object({ key, seen }), limits.pageKeys);

const pagedStates = listOf(
  v.pipe(
    v.object({ key, seen, live: siblings }),
    v.check((told) => isSound(told)),
  ),
  limits.pageKeys,
);

const placeInRound = v.pipe(counter, v.maxValue(limits.pageKeys));

const toldState = v.pipe(
  v.object({ seen, live: told }),
  v.check((state) => isSound(state)),
);

const direct = {
  store: v.pipe(
    message('store', {
      id,
      key,
      seen,
      live: siblings,
      omitted: v.exactOptional(seen),
      hintFor: nodeIds,
      strict: v.boolean(),
      reason: v.picklist(['put', 'repair', 'hint', 'sync']),
      restores: v.exactOptional(v.literal(true)),
      also: v.exactOptional(nodeIds),
      standIns: v.exactOptional(listOf(v.object({ for: nodeId, by: nodeId }), limits.partitionsMax)),
      all: v.exactOptional(digest),
    }),
    v.check((told) => isSound(told)),
  ),
  offer: v.pipe(
    message('offer', {
      id,
      key,
      seen,
      live: told,
      omitted: v.exactOptional(seen),
      hintFor: v.exactOptional(nodeIds),
      strict: v.boolean(),
      reason: v.picklist(['repair', 'hint', 'sync']),
    }),
    v.check((told) => isSound(told)),
  ),
  lacking: message('lacking', { id, dots }),
  stored: message('stored', { id, strict: v.boolean() }),
  refused: message('refused', { id, why: v.exactOptional(v.picklist(['siblings', 'seen'])) }),
  fetch: message('fetch', {
    id,
    key,
    brief: v.exactOptional(v.literal(true)),
    knows: v.exactOptional(digest),
    writers: v.exactOptional(listOf(actor, listMax)),
  }),
  fetched: v.pipe(
    message('fetched', {
      id,
      seen,
      all: v.exactOptional(digest),
      live: told,
      settled: v.boolean(),
      lost: v.exactOptional(v.literal(true)),
      hintFor: v.exactOptional(nodeIds),
      holders: v.exactOptional(nodeIds),
    }),
    v.check((told) => told.all !== undefined || isSound(told)),
  ),
  load: message('load', { id, key, dots, stores: v.exactOptional(v.literal(true)) }),
  loaded: v.pipe(
    message('loaded', {
      id,
      key: v.exactOptional(key),
      seen,
      live: siblings,
      others: v.exactOptional(v.object({ seen, live: versions })),
    }),
    v.check((told) => isSound(told) && (told.others === undefined || isSound(told.others))),
  ),
  round: message('round', {
    puts: v.exactOptional(v.object({ id, states: pagedStates, strict: v.boolean() })),
    gets: v.exactOptional(
      v.object({
        id,
        keys: v.pipe(listOf(v.strictTuple([key, v.boolean()]), limits.pageKeys), v.minLength(1)),
        writers: v.exactOptional(listOf(listOf(actor, limits.writersMax), limits.pageKeys)),
      }),
    ),
    mayWait: v.exactOptional(v.literal(true)),
    acks: v.exactOptional(v.object({ id, count: placeInRound })),
    answers: v.exactOptional(
      v.object({ id, first: placeInRound, states: listOf(v.union([toldState, v.literal(false)]), limits.pageKeys) }),
    ),
  }),
  watch: message('watch', {
    key,
    told: v.exactOptional(v.strictObject({ of: digest, settled: v.boolean() })),
    lease,
    shared: v.exactOptional(counter),
  }),
  changed: v.pipe(
    message('changed', {
      key,
      seen,
      all: v.exactOptional(digest),
      live: told,
      settled: v.boolean(),
      lost: v.exactOptional(v.literal(true)),
      shared: v.exactOptional(counter),
    }),
    v.check((told) => told.all !== undefined || isSound(told)),
  ),
  presence: message('presence', {
    has: v.exactOptional(counter),
    lease: v.exactOptional(lease),
    update: v.exactOptional(
      v.object({
        seq: counter,
        after: counter,
        entries: listOf(presenceEntry, limits.presenceNodes),
        gone: listOf(nodeId, limits.presenceNodes),
      }),
    ),
  }),
  'prefix-watch': message('prefix-watch', {
    id,
    prefix: keyOrNone,
    lease,
    shared: v.boolean(),
    holds: v.boolean(),
    checksums: v.exactOptional(checksums),
  }),
  'prefix-changed': message('prefix-changed', {
    id,
    seq: counter,
    since: v.exactOptional(counter),
    states: pushedStates,
    summary: v.exactOptional(sourceSummary),
  }),
  'prefix-confirm': message('prefix-confirm', { id, seq: counter }),
  'prefix-refused': message('prefix-refused', { id }),
  'prefix-fetch': message('prefix-fetch', { id, seq: counter, query: prefixQuery }),
  'prefix-fetched': message('prefix-fetched', {
    id,
    seq: counter,
    checksums,
    states: keyedStates,
    next: counter,
    reaped: v.exactOptional(hash),
    busy: v.exactOptional(v.literal(true)),
    spares: v.exactOptional(v.literal(true)),
  }),
  status: message('status', {
    digest,
    stored: v.boolean(),
    extras: partitions,
    hints: partitions,
    hidden: v.boolean(),
    leaves: v.boolean(),
    uptime,
    minute: v.exactOptional(counter),
    mayLag: v.exactOptional(v.literal(true)),
    hasManyKeys: v.exactOptional(v.literal(true)),
    zone: v.exactOptional(zone),
    runs: v.exactOptional(runs),
    group: v.exactOptional(groupStatus),
    census: v.exactOptional(
      v.object({
        members: listOf(hosted, limits.partitionsMax),
        relayed: v.exactOptional(listOf(v.strictTuple([nodeId, nodeId]), limits.partitionsMax)),
        empty: v.exactOptional(nodeIds),
        confirm: v.exactOptional(counter),
        moveTo: v.exactOptional(nodeId),
        join: v.exactOptional(v.literal(true)),
      }),
    ),
    visit: v.exactOptional(
      v.object({
        gateways: nodeIds,
        confirms: v.exactOptional(counter),
        joins: v.exactOptional(v.picklist(['stayed', 'early'])),
      }),
    ),
  }),
  history: message('history', { events: history }),
  news: message('news', { events: history, after: digest, digest }),
  ping: message('ping', {
    seq: counter,
    rttMs: v.exactOptional(duration),
    isMarker: v.exactOptional(v.literal(true)),
    announces: v.exactOptional(counter),
  }),
  pong: message('pong', { seq: counter }),
  probe: message('probe', { target: nodeId }),
  probed: message('probed', { target: nodeId, alive: v.boolean() }),
  absence: message('absence', { node: nodeId, ms: duration }),
  'absence-vote': message('absence-vote', { node: nodeId, agrees: v.boolean() }),
  compare: message('compare', {
    id,
    uptime,
    roots: listOf(v.strictTuple([partition, hash]), limits.partitionsMax),
    brief: v.exactOptional(v.object({ partitions, digest })),
    strict: v.boolean(),
    partial: v.exactOptional(partitions),
  }),
  compared: message('compared', {
    id,
    uptime: v.exactOptional(uptime),
    needsRoots: v.exactOptional(v.literal(true)),
    partial: v.exactOptional(partitions),
    differ: listOf(v.object({ partition, branches: listOf(hash, 16) }), limits.partitionsMax),
    foreign: partitions,
  }),
  descend: message('descend', { id, partition, branches: listOf(branch, 16) }),
  leaves: message('leaves', { id, partition, leaves: listOf(v.strictTuple([leaf, hash]), leafCount) }),
  list: message('list', {
    id,
    partition,
    leaves,
    after: keyOrNone,
    strict: v.boolean(),
    prefix: v.exactOptional(keyOrNone),
    runs: v.exactOptional(listOf(v.strictTuple([key, key, digest]), limits.listKeys)),
  }),
  listed: message('listed', {
    id,
    partition,
    entries: listOf(
      v.pipe(
        v.object({ key, seen, live: versions, stored: v.boolean() }),
        v.check((told) => isSound(told)),
      ),
    ),
    more: v.boolean(),
    left: v.exactOptional(counter),
    omitted: v.exactOptional(listOf(counter, limits.listKeys)),
    partial: v.exactOptional(partitions),
  }),
  // Of 64 keys at most, see WINDOW in comparison.ts.
  want: message('want', { id, keys: listOf(wantedKey) }),
  synced: message('synced', { partitions, equal: v.exactOptional(partitions) }),
  pull: message('pull', {
    id,
    partitions,
    after: keyOrNone,
    except: v.exactOptional(listOf(keyOrNone, limits.heldPrefixes + limits.prefixWatches)),
  }),
  page: message('page', {
    id,
    states: pagedStates,
    done: counter,
    after: keyOrNone,
  }),
  reaped: message('reaped', {
    id,
    digests: listOf(digest, REAPED_SHARDS),
    records: reapedRecords,
    periods: reapedPeriods,
  }),
  unsynced: message('unsynced', { states: seenKeys, copies: seenKeys }),
  confirmed: message('confirmed', {
    states: seenKeys,
    by: syncedBy,
    runs: v.exactOptional(runs),
    at: v.exactOptional(wallTime),
    wants: v.exactOptional(listOf(wantedKey, limits.pageKeys)),
  }),
  'reaped-ack': message('reaped-ack', {
    id,
    differ: listOf(shard, REAPED_SHARDS),
    summaries: periodSummaries,
    since: v.exactOptional(seenAt),
  }),
};

const schemas = {
  ...direct,
  relay: message('relay', {
    to: v.exactOptional(nodeId),
    from: v.exactOptional(nodeId),
    message: v.variant('type', Object.values(direct)),
  }),
  group: message('group', {
    after: v.exactOptional(counter),
    checksum: counter,
    tabs: listedTabs,
    gone: v.exactOptional(nodeIds),
    closed: v.exactOptional(nodeIds),
    lacksKeys: v.exactOptional(v.literal(true)),
  }),
  'hub-lost': message('hub-lost', { node: nodeId }),
  'relay-request': message('relay-request', { nodes: nodeIds }),
  'relay-offer': message('relay-offer', { nodes: nodeIds, closed: v.exactOptional(nodeId) }),
};

type Schemas = typeof schemas;
type Output = { [T in keyof Schemas]: v.InferOutput<Schemas[T]> }[keyof Schemas];
type DeepReadonly<T> = T extends Uint8Array ? T : { readonly [K in keyof T]: DeepReadonly<T[K]> };

/** The messages that the schemas accept. The codec uses them as `Message` and the other way round, so the types must be equal. */
export type WireMessage = DeepReadonly<Output>;

/** By type, so that a message costs one schema and not a search through all of them. */
export const schemaByType: ReadonlyMap<string, Schemas[keyof Schemas]> = new Map(Object.entries(schemas));
