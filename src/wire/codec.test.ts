import { encode as pack } from '@msgpack/msgpack';
import { describe, expect, test } from 'vitest';
import { limits } from '../core/limits.ts';
import type { Message } from '../core/message.ts';
import { decode, encode } from './codec.ts';

const reasonOf = (bytes: Uint8Array): string | undefined => {
  const result = decode(bytes);
  return result.type === 'rejected' ? result.reason : undefined;
};

/** The reason to refuse a message. It may be anything, since a peer may ignore the types. */
const reason = (value: unknown): string | undefined => reasonOf(pack(value));

const actor = (name: string): string => name.repeat(10);
const version = { dot: [actor('a'), 2], size: 3, time: 0, value: Uint8Array.of(1, 2, 3) };
const seen = [[actor('a'), 7, [1, 2]]];
const store = { type: 'store', id: 1, key: 'k', seen, live: [version], hintFor: [], reason: 'put', strict: true };
const withVersion = (change: object) => ({ ...store, live: [{ ...version, ...change }] });
const withSeen = (...seen: readonly unknown[]) => ({ ...store, seen, live: [] });

describe('round trip', () => {
  test('a value of the longest kind passes', () => {
    const value = new Uint8Array(limits.valueBytes).fill(7);
    const result = decode(pack(withVersion({ value, size: value.length })));
    expect(result.type).toBe('store');
  });

  test('a put takes 100 bytes beside its key and value', () => {
    const result = decode(pack({ ...withVersion({ time: 1.8e12 }), id: 4503599621079044 }));
    if (result.type !== 'store') throw new Error(`${result.type}`);
    expect(encode(result).length).toBeLessThan(100);
    expect(decode(encode(result))).toEqual(result);
  });

  test('a decoded value does not keep the buffer that it came in', () => {
    const result = decode(pack(withVersion({})));
    if (result.type !== 'store') throw new Error(`${result.type}`);
    expect(result.live[0]?.value.buffer.byteLength).toBe(3);
  });
});

describe('[NET-3] hostile bytes are a rejection, never an exception', () => {
  test('a length that lies allocates nothing', () => {
    const claims = [
      [0xdd, 0x00, 0x00, 0xff, 0xff],
      [0xdd, 0xff, 0xff, 0xff, 0xff],
      [0xdf, 0xff, 0xff, 0xff, 0xff],
      [0xdb, 0xff, 0xff, 0xff, 0xff],
      [0xc6, 0xff, 0xff, 0xff, 0xff],
    ];
    for (const claim of claims) expect(reasonOf(Uint8Array.from(claim))).toBe('malformed');
    // Two million lists inside one another. Each claims 65,535 items, which would take half a megabyte.
    const nested = new Uint8Array(6_000_000).map((_, i) => (i % 3 === 0 ? 0xdc : 0xff));
    expect(reasonOf(nested)).toBe('malformed');
  });

  test('a list of very many nothings', () => {
    const list = new Uint8Array(4_000_000).fill(0x90);
    list.set([0xdd, 0x00, 0x3d, 0x08, 0xfb]);
    expect(reasonOf(list)).toBe('malformed');
  });

  test('extensions, nil and trailing bytes', () => {
    expect(reason(new Date(0))).toBe('malformed');
    expect(reason({ type: 'ping', seq: null })).toBe('malformed');
    expect(reasonOf(Uint8Array.from([...encode({ type: 'ping', seq: 1 }), 0]))).toBe('malformed');
    expect(reasonOf(new Uint8Array())).toBe('malformed');
  });

  test('[KEY-1] bytes above the longest message', () => {
    expect(reasonOf(new Uint8Array(limits.messageBytes + 1))).toBe('oversized');
  });

  test('a value that is no message', () => {
    for (const value of [1, 'ping', [], {}, { type: 7 }]) expect(reason(value)).toBe('malformed');
    for (const type of ['nonsense', 'constructor', '']) expect(reason({ type })).toBe('unknown-type');
  });

  test('__proto__ at every depth', () => {
    const smuggled = ['{"__proto__":{"seq":2},"type":"ping","seq":1}', '{"type":"ping","seq":{"__proto__":{"seq":2}}}'];
    for (const text of smuggled) expect(reason(JSON.parse(text))).toBe('malformed');
    expect(reason(withVersion({ ['__proto__']: { deleted: true } }))).toBe('malformed');
    expect(Object.hasOwn(Object.prototype, 'seq')).toBe(false);
  });
});

describe('fields that this build does not know', () => {
  const unknown = {
    constructor: { seq: 2 },
    prototype: 1,
    toString: [1],
    extra: { deep: [true] },
    hasOwnProperty: 'x',
  };

  test('are left out at every depth, and change nothing else', () => {
    expect(decode(pack({ ...unknown, type: 'ping', seq: 1 }))).toEqual({ type: 'ping', seq: 1 });
    const decoded = decode(pack({ ...unknown, ...withVersion(unknown) }));
    expect(decoded).toEqual(store);
    expect(decoded).toEqual(decode(pack(store)));
    if (decoded.type !== 'store') throw new Error(decoded.type);
    const parts = [decoded, ...decoded.live];
    for (const part of parts) {
      expect(Object.getPrototypeOf(part)).toBe(Object.prototype);
      for (const name of Object.keys(unknown)) expect(Object.hasOwn(part, name)).toBe(false);
    }
  });

  test('are within the bounds that hold for all messages', () => {
    const fields = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`field ${at}`, at]));
    expect(reason({ type: 'ping', seq: 1, ...fields(62) })).toBeUndefined();
    expect(reason({ type: 'ping', seq: 1, ...fields(63) })).toBe('malformed');
    expect(reason({ type: 'ping', seq: 1, long: 'x'.repeat(limits.storedKeyBytes + 1) })).toBe('malformed');
    expect(reason({ type: 'ping', seq: 1, nothing: null })).toBe('malformed');
  });

  test('do not stand in for required ones', () => {
    expect(reason({ type: 'ping', sequence: 1 })).toBe('schema');
    expect(reason({ type: 'fetch', id: 1, keys: ['k'] })).toBe('schema');
  });
});

describe('bounds', () => {
  test('the sample they start from is sound', () => {
    expect(reason(store)).toBeUndefined();
    expect(reason(withVersion({}))).toBeUndefined();
  });

  test('[KEY-1] stored names are 1–1700 bytes of well-formed UTF-8', () => {
    const keyed = (key: string) => reason({ type: 'fetch', id: 1, key });
    expect(keyed('')).toBe('schema');
    expect(keyed('x'.repeat(1700))).toBeUndefined();
    expect(keyed('x'.repeat(1701))).toBe('malformed');
    expect(keyed('é'.repeat(850))).toBeUndefined();
    expect(keyed('é'.repeat(851))).toBe('malformed');
    // A lone surrogate, which the encoder would write as it is.
    const bytes = encode({ type: 'fetch', id: 1, key: 'abc' });
    bytes.set([0xed, 0xa0, 0x80], bytes.length - 3);
    expect(reasonOf(bytes)).toBe('schema');
  });

  test.each([
    ['a counter that is no integer', { ...store, id: 1.5 }],
    ['a negative counter', { ...store, id: -1 }],
    ['a counter above 2^53-1', { ...store, id: 2 ** 53 }],
    ['a counter that is no number', { ...store, id: Number.NaN }],
    ['a field that is nothing', { ...store, strict: undefined }],
    ['a missing field', { type: 'stored', id: 1 }],
    ['an unknown reason', { ...store, reason: 'because' }],
    ['a bad node id', { ...store, hintFor: ['ABCDEFGHIJKL'] }],
    ['a bad actor', withVersion({ dot: ['aaaaaaaaaaaa', 1] })],
    ['a seq of 0', withVersion({ dot: [actor('a'), 0] })],
    ['a dot of three', withVersion({ dot: [actor('a'), 1, 1] })],
    ['a size that is not the value’s', withVersion({ size: 4 })],
    ['a version that was not seen', withVersion({ dot: [actor('a'), 3] })],
    ['versions out of order', { ...store, live: [version, { ...version, dot: [actor('a'), 1] }] }],
    ['the same version twice', { ...store, live: [version, version] }],
    ['writers out of order', withSeen([actor('c'), 0, [1, 1]], [actor('b'), 0, [1, 1]])],
    ['a writer twice', withSeen([actor('b'), 0, [1, 1]], [actor('b'), 0, [3, 3]])],
    ['a writer of whom nothing was seen', withSeen([actor('b'), 0, []])],
    ['a span without its end', withSeen([actor('b'), 0, [1, 2, 4]])],
    ['a span that ends before it begins', withSeen([actor('b'), 0, [2, 1]])],
    ['spans that are one', withSeen([actor('b'), 0, [1, 2, 3, 4]])],
    ['spans out of order', withSeen([actor('b'), 0, [7, 8, 1, 2]])],
    ['a time that is no number', withSeen([actor('b'), 'today', [1, 1]])],
    ['a partition too high', { type: 'synced', partitions: [limits.partitionsMax] }],
    ['a hash of 33 digits', { type: 'compare', id: 1, uptime: 0, roots: [[1, 'a'.repeat(33)]], strict: false }],
    ['a hash that is no hex', { type: 'compare', id: 1, uptime: 0, roots: [[1, 'xyz']], strict: false }],
    ['a lamport time that nobody reaches', history({ stamp: [2 ** 48 + 1, 'aaaaaaaaaaaa'] })],
    ['a weight of nothing', history({ weight: 0 })],
    ['an unknown event', history({ kind: 'promote' })],
  ])('%s is refused', (_, value) => {
    expect(['schema', 'malformed']).toContain(reason(value));
  });

  test('[VER-5] of a key more writers may have been seen than one node remembers; 65,537 are refused', () => {
    const writers = (length: number) =>
      Array.from({ length }, (_, i) => [`${'b'.repeat(18)}.${i + 100_000}`, 0, [1, 1]] as const);
    expect(reason(withSeen(...writers(20 * limits.writersAlarm)))).toBeUndefined();
    expect(reason(withSeen(...writers(65_537)))).toBe('malformed');
  });

  test('[RING-2] a history of 10,000 events passes, of 10,001 not', () => {
    const events = (length: number): Message => ({
      type: 'history',
      events: Array.from({ length }, (_, i) => ({ stamp: [i, 'aaaaaaaaaaaa'], kind: 'leave', node: 'bbbbbbbbbbbb' })),
    });
    expect(reason(events(limits.historyEvents))).toBeUndefined();
    expect(reason(events(limits.historyEvents + 1))).toBe('schema');
  });

  test('[VER-4] [VER-6] a key has as many siblings as the replicas have, whatever one node took', () => {
    const length = 20 * limits.siblingsMax;
    const live = Array.from({ length }, (_, i) => ({ ...version, dot: [actor('a'), i + 1] }));
    expect(reason({ ...store, seen: [[actor('a'), 0, [1, length]]], live })).toBeUndefined();
  });
});

function history(change: object) {
  const join = { stamp: [1, 'aaaaaaaaaaaa'], kind: 'join', node: 'aaaaaaaaaaaa', weight: 1, zone: 'z' };
  return { type: 'history', events: [{ ...join, ...change }] };
}
