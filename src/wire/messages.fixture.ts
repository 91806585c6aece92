/** Generators of sound messages, one for each type, for properties and for fuzzing. */
import * as fc from 'fast-check';
import { type Checkpoint, type ConfigEvent, compareStamps, type RingEvent } from '../core/dynamo/ring/history.ts';
import { joinSeen, type Seen, seenOf } from '../core/dynamo/version/seen.ts';
import { type KeyState, metadataOf, type Version, type VersionMetadata } from '../core/dynamo/version/state.ts';
import { compareDots, type Dot } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import type { Message, MessageOf, MessageType, Relayed, Told } from '../core/message.ts';

const name = fc.stringMatching(/^[a-z2-7]{12}$/);
/** Often one of a few names, so that several dots have the same actor. */
const actor = fc.oneof(
  fc.constantFrom('aaaaaaaaaa', 'aaaaaaaaab', 'zzzzzzzzzz', 'aaaaaaaaaaaaaaaaaa.1', 'zzzzzzzzzzzzaaaaaa.9999999999'),
  fc.stringMatching(/^[a-z2-7]{10}$/),
);
const counter = fc.maxSafeNat();
const dot: fc.Arbitrary<Dot> = fc.tuple(
  actor,
  fc.oneof(
    fc.integer({ min: 1, max: 9 }),
    counter.map((n) => n || 1),
  ),
);
const dots = fc.array(dot, { maxLength: 5 });
/** In seconds. */
const at = fc.integer({ min: -1, max: 400_000_000 });
const seen: fc.Arbitrary<Seen> = fc
  .array(fc.tuple(dots, at), { maxLength: 3 })
  .map((times) => times.reduce<Seen>((all, [dots, at]) => joinSeen(all, seenOf(dots, at)), []));

const fingerprint = fc.stringMatching(/^[0-9a-f]{16}$/);

const keyArbitrary = fc
  .string({ unit: 'grapheme', minLength: 1, maxLength: 60 })
  .filter((key) => new TextEncoder().encode(key).length <= 1024);
const bytes = fc.uint8Array({ maxLength: 400 });
const time = fc.oneof(fc.integer({ min: 0, max: 4e12 }), fc.double({ min: 0, max: 4e12, noNaN: true }));

const siblings: fc.Arbitrary<Version[]> = fc
  .uniqueArray(fc.record({ dot, time, value: bytes }), { maxLength: 4, selector: ({ dot }) => String(dot) })
  .map((raw) => raw.map((version) => ({ ...version, size: version.value.length })))
  .map((versions) => versions.toSorted((a, b) => compareDots(a.dot, b.dot)));

/** States in which each live version counts as seen. */
const stateOf = <T extends VersionMetadata>(versions: fc.Arbitrary<T[]>) =>
  fc.tuple(seen, versions, at).map(([others, live, at]) => {
    return {
      seen: joinSeen(
        others,
        seenOf(
          live.map(({ dot }) => dot),
          at,
        ),
      ),
      live,
    };
  });
const state = stateOf(siblings);
const told: fc.Arbitrary<KeyState<Told>> = stateOf(
  fc
    .tuple(siblings, fc.nat(3))
    .map(([versions, named]) => versions.map((version, at) => (at < named ? metadataOf(version) : version))),
);
const brief = stateOf(siblings.map((versions) => versions.map(metadataOf)));

const both = <A extends object, B extends object>(a: fc.Arbitrary<A>, b: fc.Arbitrary<B>): fc.Arbitrary<A & B> =>
  fc.tuple(a, b).map(([one, other]) => ({ ...one, ...other }));

const stamp = fc.tuple(fc.integer({ min: 0, max: 2 ** 48 }), name);
const copies = fc.integer({ min: 1, max: 9 });
const weight = fc.double({ min: 0.1, max: 100, noNaN: true });
const zone = fc.string({ unit: 'grapheme', maxLength: 30 });
const replication = fc.tuple(copies, copies, copies).map(([n, r, w]) => ({ n, r: Math.min(n, r), w: Math.min(n, w) }));
const ms = fc.integer({ min: 0, max: limits.timeMax });
const configured = fc.integer({ min: 1000, max: limits.timeMax });
const waited = fc.integer({ min: 1000, max: 60_000 });
const config: fc.Arbitrary<ConfigEvent> = fc
  .tuple(
    fc.record({ stamp, kind: fc.constant('config' as const) }),
    replication,
    fc.record({
      suspectAfter: waited,
      hedgeAfter: waited,
      requestTimeout: waited,
      tombstone: configured,
      reapMemory: configured,
      outAfter: configured,
      removeAfter: configured,
      heirAfter: configured,
      probation: configured,
    }),
  )
  .map(([event, counts, times]) => ({ ...event, ...counts, times }));
const member: fc.Arbitrary<Checkpoint['members'][number]> = fc.oneof(
  fc.record({ node: name, weight, zone }),
  fc.record({ node: name, weight, zone, onProbation: fc.constant(true as const) }),
);
const checkpoint: fc.Arbitrary<Checkpoint> = fc
  .record({
    stamp,
    config: fc.option(config, { nil: undefined }),
    digest: fc.stringMatching(/^[0-9a-f]{32}$/),
    folded: counter,
    since: fc.integer({ min: 0, max: 2 ** 48 }),
    departures: fc.record({ after: fc.nat(), nodes: fc.array(fc.tuple(name, fc.nat()), { maxLength: 3 }) }),
    bits: fc.integer({ min: 0, max: 5 }),
    counts: replication,
    members: fc.array(member, { maxLength: 5 }),
    place: fc.nat(100),
  })
  .map(({ bits, counts, config, place, members, ...rest }) => ({
    ...rest,
    ...counts,
    kind: 'checkpoint',
    partitions: 2 ** bits,
    members,
    ...(config && { config }),
    owners: Array.from({ length: 2 ** bits }, (_, at) => ((place + at) % (members.length + 1)) - 1),
  }));
const ringEvent: fc.Arbitrary<RingEvent> = fc.oneof(
  config,
  checkpoint,
  fc.record({
    stamp,
    kind: fc.constant('found' as const),
    partitions: fc.integer({ min: 0, max: 12 }).map((bits) => 2 ** bits),
    n: copies,
    r: copies,
    w: copies,
  }),
  fc
    .tuple(fc.record({ stamp, kind: fc.constant('join' as const) }), member)
    .map(([event, joins]) => ({ ...event, ...joins })),
  fc.record({ stamp, kind: fc.constantFrom('leave' as const, 'remove' as const), node: name }),
  fc.record({ stamp, kind: fc.constant('weight' as const), node: name, weight }),
  fc.record({ stamp, kind: fc.constant('zone' as const), node: name, zone }),
);

/** In the order of stamps, without duplicates, and with a checkpoint first. */
export const history: fc.Arbitrary<RingEvent[]> = fc.array(ringEvent, { maxLength: 8 }).map((events) => {
  const sorted = events.toSorted((a, b) => compareStamps(a.stamp, b.stamp));
  return sorted.filter(({ kind, stamp }, at) => {
    const before = sorted[at - 1];
    return before === undefined || (kind !== 'checkpoint' && compareStamps(before.stamp, stamp) < 0);
  });
});

const names = fc.array(name, { maxLength: 5 });
const partition = fc.integer({ min: 0, max: 4095 });
const partitions = fc.array(partition, { maxLength: 20 });
const hash = fc.stringMatching(/^[0-9a-f]{0,32}$/);
const leaf = fc.integer({ min: 0, max: 255 });
const type = <T extends MessageType>(of: T) => fc.constant(of);

const keyedStates = fc.array(both(told, fc.record({ key: keyArbitrary })), { maxLength: 3 });
const bucketRanges = fc
  .uniqueArray(fc.nat(4095), { maxLength: 10 })
  .map((buckets) => buckets.toSorted((a, b) => a - b).map((bucket) => [bucket, bucket + 1] as const));
const completeness = fc.oneof(
  fc.record({ kind: fc.constant('replica' as const), ring: hash, partial: partitions }),
  fc.record({ kind: fc.constant('gateway' as const), status: fc.constantFrom('loading', 'live', 'offline') }),
);
const prefixQuery = fc.oneof(
  fc.record({ kind: fc.constant('checksums' as const), ranges: bucketRanges }),
  fc.record({ kind: fc.constant('list' as const), ranges: bucketRanges, brief: fc.boolean() }),
  fc.record({
    kind: fc.constant('keys' as const),
    keys: fc.array(fc.tuple(keyArbitrary, dots, dots), { maxLength: 3 }),
  }),
);

const seenKeys = keyedStates.map((states) => states.map(({ key, seen }) => ({ key, seen })));

const direct: { [T in Relayed['type']]: fc.Arbitrary<MessageOf<T>> } = {
  store: both(
    state,
    fc.record(
      {
        type: type('store'),
        id: counter,
        key: keyArbitrary,
        all: hash,
        omitted: seen,
        hintFor: names,
        reason: fc.constantFrom('put', 'repair', 'hint', 'sync'),
        strict: fc.boolean(),
      },
      { requiredKeys: ['type', 'id', 'key', 'hintFor', 'reason', 'strict'] },
    ),
  ),
  offer: both(
    told,
    fc.record(
      {
        type: type('offer'),
        id: counter,
        key: keyArbitrary,
        omitted: seen,
        hintFor: names,
        reason: fc.constantFrom('repair', 'hint', 'sync'),
        strict: fc.boolean(),
      },
      { requiredKeys: ['type', 'id', 'key', 'reason', 'strict'] },
    ),
  ),
  lacking: fc.record({ type: type('lacking'), id: counter, dots }),
  stored: fc.record({ type: type('stored'), id: counter, strict: fc.boolean() }),
  refused: fc.record(
    { type: type('refused'), id: counter, why: fc.constantFrom('siblings', 'seen') },
    { requiredKeys: ['type', 'id'] },
  ),
  fetch: fc.record(
    {
      type: type('fetch'),
      id: counter,
      key: keyArbitrary,
      brief: fc.constant(true as const),
      knows: hash,
      writers: fc.array(actor, { maxLength: 3 }),
    },
    { requiredKeys: ['type', 'id', 'key'] },
  ),
  fetched: both(
    told,
    fc.record(
      {
        type: type('fetched'),
        id: counter,
        all: hash,
        settled: fc.boolean(),
        lost: fc.constant(true as const),
        hintFor: names,
        holders: names,
      },
      { requiredKeys: ['type', 'id', 'settled'] },
    ),
  ),
  load: fc.record(
    { type: type('load'), id: counter, key: keyArbitrary, dots, stores: fc.constant(true) },
    { requiredKeys: ['type', 'id', 'key', 'dots'] },
  ),
  loaded: both(
    state,
    fc.record(
      { type: type('loaded'), id: counter, key: keyArbitrary, others: brief },
      { requiredKeys: ['type', 'id'] },
    ),
  ),
  round: fc.record(
    {
      type: type('round'),
      puts: fc.record({
        id: counter,
        states: fc.array(both(state, fc.record({ key: keyArbitrary })), { maxLength: 3 }),
        strict: fc.boolean(),
      }),
      gets: fc.record(
        {
          id: counter,
          keys: fc.array(fc.tuple(keyArbitrary, fc.boolean()), { minLength: 1, maxLength: 3 }),
          writers: fc.array(fc.array(actor, { maxLength: 2 }), { maxLength: 3 }),
        },
        { requiredKeys: ['id', 'keys'] },
      ),
      mayWait: fc.constant(true as const),
      acks: fc.record({ id: counter, count: fc.nat(4) }),
      answers: fc.record({
        id: counter,
        first: fc.nat(3),
        states: fc.array(fc.oneof(told, fc.constant(false as const)), { maxLength: 3 }),
      }),
    },
    { requiredKeys: ['type'] },
  ),
  watch: fc.record(
    {
      type: type('watch'),
      key: keyArbitrary,
      told: fc.record({ of: hash, settled: fc.boolean() }),
      lease: fc.integer({ min: 0, max: 60_000 }),
      shared: counter,
    },
    { requiredKeys: ['type', 'key', 'lease'] },
  ),
  changed: both(
    told,
    fc.record(
      { type: type('changed'), key: keyArbitrary, all: hash, settled: fc.boolean(), shared: counter },
      { requiredKeys: ['type', 'key', 'settled'] },
    ),
  ),
  'prefix-watch': fc.record({
    type: type('prefix-watch'),
    holds: fc.boolean(),
    id: counter,
    prefix: fc.oneof(fc.constant(''), keyArbitrary),
    lease: fc.integer({ min: 0, max: 60_000 }),
    shared: fc.boolean(),
    checksums: fc.array(counter, { maxLength: 16 }),
  }),
  'prefix-changed': fc.record(
    {
      type: type('prefix-changed'),
      id: counter,
      seq: counter,
      since: counter,
      states: keyedStates,
      summary: fc.record({ checksum: counter, completeness }),
    },
    { requiredKeys: ['type', 'id', 'seq', 'states'] },
  ),
  'prefix-confirm': fc.record({ type: type('prefix-confirm'), id: counter, seq: counter }),
  'prefix-refused': fc.record({ type: type('prefix-refused'), id: counter }),
  'prefix-fetch': fc.record({ type: type('prefix-fetch'), id: counter, seq: counter, query: prefixQuery }),
  'prefix-fetched': fc.record(
    {
      type: type('prefix-fetched'),
      id: counter,
      seq: counter,
      checksums: fc.array(counter, { maxLength: 16 }),
      states: keyedStates,
      next: counter,
      reaped: hash,
      spares: fc.constant(true),
    },
    { requiredKeys: ['type', 'id', 'seq', 'checksums', 'states', 'next'] },
  ),
  status: fc.record(
    {
      type: type('status'),
      digest: hash,
      stored: fc.boolean(),
      extras: partitions,
      hints: partitions,
      hidden: fc.boolean(),
      leaves: fc.boolean(),
      uptime: ms,
      minute: fc.nat(),
      mayLag: fc.constant(true as const),
      hasManyKeys: fc.constant(true as const),
      zone,
      runs: fc.array(fc.stringMatching(/^[0-9a-v]{6}$/), { maxLength: 3 }),
      census: fc.record(
        {
          members: fc.array(fc.tuple(name, partition, partition)),
          confirm: counter,
          moveTo: name,
          join: fc.constant(true as const),
        },
        { requiredKeys: ['members'] },
      ),
      visit: fc.record(
        { gateways: names, confirms: counter, joins: fc.constantFrom('stayed', 'early') },
        { requiredKeys: ['gateways'] },
      ),
    },
    { requiredKeys: ['type', 'digest', 'stored', 'extras', 'hints', 'hidden', 'leaves', 'uptime'] },
  ),
  history: fc.record({ type: type('history'), events: history }),
  news: fc.record({ type: type('news'), events: history, after: hash, digest: hash }),
  ping: fc.record(
    { type: type('ping'), seq: counter, rttMs: ms, isMarker: fc.constant(true), announces: counter },
    { requiredKeys: ['type', 'seq'] },
  ),
  pong: fc.record({ type: type('pong'), seq: counter }),
  probe: fc.record({ type: type('probe'), target: name }),
  probed: fc.record({ type: type('probed'), target: name, alive: fc.boolean() }),
  absence: fc.record({ type: type('absence'), node: name, ms }),
  'absence-vote': fc.record({ type: type('absence-vote'), node: name, agrees: fc.boolean() }),
  compare: fc.record(
    {
      type: type('compare'),
      id: counter,
      uptime: ms,
      roots: fc.array(fc.tuple(partition, hash), { maxLength: 30 }),
      brief: fc.record({ partitions, digest: hash }),
      strict: fc.boolean(),
      partial: partitions,
    },
    { requiredKeys: ['type', 'id', 'uptime', 'roots', 'strict'] },
  ),
  compared: fc.record(
    {
      type: type('compared'),
      needsRoots: fc.constant(true as const),
      id: counter,
      uptime: ms,
      differ: fc.array(fc.record({ partition, branches: fc.array(hash, { minLength: 16, maxLength: 16 }) }), {
        maxLength: 3,
      }),
      foreign: partitions,
      partial: partitions,
    },
    { requiredKeys: ['type', 'id', 'differ', 'foreign'] },
  ),
  descend: fc.record({
    type: type('descend'),
    id: counter,
    partition,
    branches: fc.array(fc.integer({ min: 0, max: 15 }), { maxLength: 16 }),
  }),
  leaves: fc.record({
    type: type('leaves'),
    id: counter,
    partition,
    leaves: fc.array(fc.tuple(leaf, hash), { maxLength: 20 }),
  }),
  list: fc.record(
    {
      type: type('list'),
      id: counter,
      partition,
      leaves: fc.array(leaf, { maxLength: 20 }),
      after: fc.oneof(fc.constant(''), keyArbitrary),
      strict: fc.boolean(),
      prefix: fc.oneof(fc.constant(''), keyArbitrary),
    },
    { requiredKeys: ['type', 'id', 'partition', 'leaves', 'after', 'strict'] },
  ),
  listed: fc.record(
    {
      type: type('listed'),
      id: counter,
      partition,
      entries: fc.array(both(brief, fc.record({ key: keyArbitrary, stored: fc.boolean() })), { maxLength: 3 }),
      more: fc.boolean(),
      left: counter,
      partial: partitions,
    },
    { requiredKeys: ['type', 'id', 'partition', 'entries', 'more'] },
  ),
  want: fc.record({ type: type('want'), id: counter, keys: fc.array(fc.tuple(keyArbitrary, dots), { maxLength: 5 }) }),
  presence: fc.record(
    {
      type: type('presence'),
      has: counter,
      update: fc.record({
        seq: counter,
        after: counter,
        entries: fc.array(fc.tuple(name, counter, bytes), { maxLength: 4 }),
        gone: fc.array(name, { maxLength: 4 }),
      }),
    },
    { requiredKeys: ['type'] },
  ),
  synced: fc.record({ type: type('synced'), partitions, equal: partitions }),
  pull: fc.record(
    {
      type: type('pull'),
      id: counter,
      partitions,
      after: fc.oneof(fc.constant(''), keyArbitrary),
      except: fc.array(keyArbitrary, { maxLength: 3 }),
    },
    { requiredKeys: ['type', 'id', 'partitions', 'after'] },
  ),
  page: fc.record({
    type: type('page'),
    id: counter,
    states: fc.array(both(state, fc.record({ key: keyArbitrary })), { maxLength: 3 }),
    done: counter,
    after: fc.oneof(fc.constant(''), keyArbitrary),
  }),
  reaped: fc.record({
    type: type('reaped'),
    id: counter,
    digests: fc.array(fingerprint, { maxLength: 16 }),
    records: fc
      .tuple(fc.array(fc.tuple(fingerprint, fc.integer({ min: 1, max: 9 })), { maxLength: 5 }), at)
      .map(([dots, at]) => seenOf(dots, at)),
    periods: fc.array(
      fc.tuple(fingerprint, at).map((end) => [end, end] as const),
      { maxLength: 1 },
    ),
  }),
  unsynced: fc.record({ type: type('unsynced'), states: seenKeys, copies: seenKeys }),
  confirmed: fc.record({
    type: type('confirmed'),
    states: seenKeys,
    by: fc.oneof(fc.constant('devices'), name),
    wants: fc.array(fc.tuple(keyArbitrary, dots), { maxLength: 3 }),
  }),
  'reaped-ack': fc.record({
    type: type('reaped-ack'),
    id: counter,
    summaries: fc.array(fc.tuple(counter, fingerprint), { maxLength: 3 }),
    since: at,
    differ: fc.array(fc.nat(15), { maxLength: 16 }),
  }),
};

export const messages: { [T in MessageType]: fc.Arbitrary<MessageOf<T>> } = {
  ...direct,
  relay: fc.record(
    {
      type: type('relay'),
      to: name,
      from: name,
      message: fc.oneof(...Object.values<fc.Arbitrary<Relayed>>(direct)),
    },
    { requiredKeys: ['type', 'message'] },
  ),
  group: fc.record(
    {
      type: type('group'),
      after: fc.nat(),
      checksum: fc.nat(),
      tabs: fc.array(
        fc.record(
          { node: name, digest: hash, zone, extras: partitions, rank: fc.nat(), parent: name },
          { requiredKeys: ['node'] },
        ),
        { maxLength: 4 },
      ),
      gone: fc.array(name, { maxLength: 4 }),
    },
    { requiredKeys: ['type', 'checksum', 'tabs'] },
  ),
  'hub-lost': fc.record({ type: type('hub-lost'), node: name }),
  'relay-request': fc.record({ type: type('relay-request'), nodes: fc.array(name, { maxLength: 4 }) }),
  'relay-offer': fc.record(
    { type: type('relay-offer'), nodes: fc.array(name, { maxLength: 4 }), closed: name },
    { requiredKeys: ['type', 'nodes'] },
  ),
};

export const anyMessage: fc.Arbitrary<Message> = fc.oneof(...Object.values(messages));
