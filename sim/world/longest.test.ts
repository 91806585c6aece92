/** A node accepts every message that another node can send ([NET-3]): of each type, this tries the longest. */
import { expect, test } from 'vitest';
import { bytesOf } from '../../src/core/dynamo/replica/message-bytes.ts';
import type { RingEvent } from '../../src/core/dynamo/ring/history.ts';
import type { Sighting } from '../../src/core/dynamo/version/seen.ts';
import type { Version } from '../../src/core/dynamo/version/state.ts';
import type { Dot } from '../../src/core/ids.ts';
import { limits } from '../../src/core/limits.ts';
import type { Message, MessageOf, MessageType } from '../../src/core/message.ts';
import { decode, encode } from '../../src/wire/codec.ts';

const letters = '234567abcdefghijklmnopqrstuvwxyz';
const all = <T>(count: number, make: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));
/** Distinct names of this length, in order. */
const nameOf = (at: number, length: number): string =>
  [...at.toString(32).padStart(length, '0')].map((digit) => letters[Number.parseInt(digit, 32)]).join('');
const nodeOf = (at: number): string => nameOf(at, 12);
const longest = Number.MAX_SAFE_INTEGER;
const key = '聯'.repeat(Math.floor(limits.storedKeyBytes / 3));

/** The most writers that a node remembers of a key, each with as many gaps as siblings can leave. */
const seen = all(limits.writersAlarm * 2, (at): Sighting => [nameOf(at, 10), longest, all(200, (gap) => 2 * gap + 1)]);
const versionsOf = (count: number, size: number): Version[] =>
  all(count, (at) => ({ dot: [nameOf(at, 10), 1], size, time: 1.5, value: new Uint8Array(size) }));
/** The state as a sender cuts it: up to the limit, or a single version. */
const part = versionsOf(2, limits.valueBytes - 64);
const metadata = versionsOf(limits.siblingsMax * 10, 0).map(({ dot }) => ({ dot, size: limits.valueBytes, time: 1.5 }));
const dots = all(limits.siblingsMax * 10, (at): Dot => [nameOf(at, 10), longest]);
const partitions = all(limits.partitionsMax, (at) => at);
const nodes = all(limits.partitionsMax, nodeOf);
const hash = 'f'.repeat(32);
const digest = 'f'.repeat(64);
const zone = '聯'.repeat(256);
const members = all(limits.historyEvents, (at) => ({ node: nodeOf(at), weight: 0.1, zone }));
const events = all(limits.historyEvents - 1, (at): RingEvent => {
  return { stamp: [2 ** 48, nodeOf(at)], kind: 'join', node: nodeOf(at), weight: 0.1, zone };
});
const copies = { n: limits.partitionsMax, r: limits.partitionsMax, w: limits.partitionsMax };
const folded: RingEvent = {
  stamp: [1, nodeOf(1)],
  kind: 'checkpoint',
  digest: hash,
  folded: longest,
  partitions: limits.partitionsMax,
  ...copies,
  members,
  owners: all(limits.partitionsMax, () => 9999),
};

const entries = all(32, (at) => ({ key: `${key.slice(0, -2)}${at + 10}`, seen, live: metadata, stored: false }));

/** A page ends with the bucket in which it gets full. */
const states = [{ key, seen, live: part }, ...entries.slice(0, 8).map(({ key, seen, live }) => ({ key, seen, live }))];

const seenKeys = all(limits.pageKeys, () => ({ key, seen: seen.slice(0, limits.writersMax) }));

/** The longest message that a node sends of each type. */
const longestOf: { readonly [T in MessageType]: MessageOf<T> } = {
  store: {
    type: 'store',
    id: longest,
    key,
    seen,
    all: digest,
    live: part,
    omitted: seen,
    hintFor: nodes,
    reason: 'repair',
    strict: false,
  },
  offer: {
    type: 'offer',
    id: longest,
    key,
    seen,
    live: part,
    omitted: seen,
    hintFor: nodes,
    reason: 'repair',
    strict: false,
  },
  lacking: { type: 'lacking', id: longest, dots: metadata.map(({ dot }) => dot) },
  stored: { type: 'stored', id: longest, strict: false },
  refused: { type: 'refused', id: longest, why: 'siblings' },
  fetch: { type: 'fetch', id: longest, key, brief: true, knows: digest, writers: dots.map(([writer]) => writer) },
  fetched: {
    type: 'fetched',
    id: longest,
    seen,
    all: digest,
    live: metadata,
    settled: false,
    lost: true,
    hintFor: nodes,
  },
  round: {
    type: 'round',
    puts: { id: longest, states: [{ key, seen, live: part }], strict: false },
    gets: {
      id: longest,
      keys: all(limits.pageKeys, () => [key, false] as const),
      writers: all(limits.pageKeys, () => all(limits.writersMax, (at) => nameOf(at, 10))),
    },
    mayWait: true,
    acks: { id: longest, count: limits.pageKeys },
    answers: { id: longest, first: limits.pageKeys, states: states.map(({ seen, live }) => ({ seen, live })) },
  },
  load: { type: 'load', id: longest, key, dots },
  loaded: { type: 'loaded', id: longest, seen, live: part, others: { seen, live: metadata } },
  watch: { type: 'watch', key, told: { of: digest, settled: false }, lease: 86_400_000 },
  changed: { type: 'changed', key, seen, all: digest, live: metadata, settled: false },
  status: {
    type: 'status',
    digest,
    stored: false,
    extras: partitions,
    hints: partitions,
    hidden: false,
    leaves: false,
    uptime: longest,
    census: { members: nodes.map((node) => [node, 4096, 4096]), confirm: longest, moveTo: nodeOf(1), join: true },
  },
  relay: { type: 'relay', to: nodeOf(1), message: { type: 'listed', id: longest, partition: 0, more: false, entries } },
  'relay-request': { type: 'relay-request', nodes },
  group: {
    type: 'group',
    checksum: longest,
    tabs: nodes.slice(0, limits.presenceNodes).map((node) => ({ node, digest, rank: longest, parent: node })),
    gone: nodes,
  },
  'hub-lost': { type: 'hub-lost', node: nodeOf(1) },
  'relay-offer': { type: 'relay-offer', nodes, closed: nodeOf(1) },
  history: { type: 'history', events: [folded, ...events] },
  news: { type: 'news', events: [folded, ...events], after: digest, digest },
  ping: { type: 'ping', seq: longest },
  pong: { type: 'pong', seq: longest },
  probe: { type: 'probe', target: nodeOf(1) },
  absence: { type: 'absence', node: nodeOf(0), ms: limits.timeMax },
  'absence-vote': { type: 'absence-vote', node: nodeOf(0), agrees: false },
  probed: { type: 'probed', target: nodeOf(1), alive: false },
  compare: {
    type: 'compare',
    id: longest,
    uptime: longest,
    partial: partitions,
    roots: partitions.map((partition) => [partition, hash] as const),
    strict: false,
  },
  compared: {
    type: 'compared',
    id: longest,
    foreign: partitions,
    differ: partitions.map((partition) => ({ partition, branches: all(16, () => hash) })),
  },
  descend: { type: 'descend', id: longest, partition: 4095, branches: all(16, (at) => at) },
  leaves: { type: 'leaves', id: longest, partition: 4095, leaves: all(256, (at) => [at, hash] as const) },
  list: {
    type: 'list',
    id: longest,
    partition: 4095,
    leaves: all(256, (at) => at),
    after: key,
    strict: false,
    prefix: key,
  },
  listed: {
    type: 'listed',
    id: longest,
    partition: 4095,
    more: false,
    left: longest,
    partial: partitions,
    entries,
  },
  want: { type: 'want', id: longest, keys: all(32, () => [key, dots] as const) },
  'prefix-watch': { type: 'prefix-watch', id: longest, prefix: key, lease: 86_400_000, shared: true, holds: true },
  'prefix-changed': {
    type: 'prefix-changed',
    id: longest,
    seq: longest,
    since: longest,
    states,
    summary: { checksum: longest, completeness: { kind: 'replica', ring: hash, partial: partitions } },
  },
  'prefix-confirm': { type: 'prefix-confirm', id: longest, seq: longest },
  'prefix-refused': { type: 'prefix-refused', id: longest },
  'prefix-fetch': {
    type: 'prefix-fetch',
    id: longest,
    seq: longest,
    query: { kind: 'keys', keys: all(limits.prefixPageKeys, () => [key, dots.slice(0, 100), []] as const) },
  },
  'prefix-fetched': { type: 'prefix-fetched', id: longest, seq: longest, checksums: partitions, states, next: longest },
  presence: {
    type: 'presence',
    has: longest,
    update: {
      seq: longest,
      after: longest,
      entries: all(5, () => ['aaaaaaaaaaaa', longest, new Uint8Array(limits.presenceBytes)] as const),
      gone: all(limits.presenceNodes, () => 'aaaaaaaaaaaa'),
    },
  },
  synced: { type: 'synced', partitions },
  pull: { type: 'pull', id: longest, partitions, after: key },
  page: {
    type: 'page',
    id: longest,
    states: all(limits.pageKeys, () => ({
      key,
      seen: seen.slice(0, 1),
      live: versionsOf(1, limits.pageBytes / limits.pageKeys),
    })),
    done: limits.partitionsMax,
    after: key,
  },
  reaped: {
    type: 'reaped',
    id: longest,
    digests: all(16, () => digest),
    periods: [],
    records: all(limits.reapedMax / 16, (at): Sighting => [at.toString(16).padStart(16, '0'), longest, [1, longest]]),
  },
  unsynced: { type: 'unsynced', states: seenKeys, copies: seenKeys },
  confirmed: { type: 'confirmed', states: seenKeys, by: 'aaaaaaaaaaaa' },
  'reaped-ack': { type: 'reaped-ack', id: longest, differ: all(16, (at) => at), summaries: [] },
};

test.each(Object.entries(longestOf))('[NET-3] a node accepts the longest %s', (_, message: Message) => {
  const encoded = encode(message);
  expect(encoded.length).toBeLessThanOrEqual(limits.messageBytes);
  const taken = decode(encoded);
  expect(taken.type === 'rejected' ? taken : taken.type).toBe(message.type);
});

test('[VER-4] a part of a state takes no more bytes than its sender reckons', () => {
  expect(bytesOf(part)).toBeLessThanOrEqual(limits.partBytes);
  expect(encode({ type: 'loaded', id: 1, seen: [], live: part }).length).toBeLessThan(bytesOf(part) + 100);
});
