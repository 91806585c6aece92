import { encode as pack } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type KeyContext, nothing, writeOf } from '../core/dynamo/version/state.ts';
import { limits } from '../core/limits.ts';
import { decodeToken, encodeToken } from './token.ts';

fc.configureGlobal({ seed: 20_071_014 });

/** In their order. */
const words = Array.from({ length: 26 * 26 }, (_, i) => String.fromCharCode(97 + Math.floor(i / 26), 97 + (i % 26)));

const dot = (actor: string, seq: number) => ({ dot: [actor, seq] as const });

const sample: KeyContext = {
  seen: [
    ['aaaaaaaaaa', 3, [1, 7, 9, 9]],
    ['bbbbbbbbbb', 0, [2 ** 53 - 1, 2 ** 53 - 1]],
  ],
  live: [dot('aaaaaaaaaa', 5), dot('aaaaaaaaaa', 9)],
};

const url = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64url');

test('a token returns what was put in, in characters that need no escaping', async () => {
  await fc.assert(
    fc.property(fc.string({ minLength: 1 }), fc.nat(20), fc.nat(), (key, length, seq) => {
      const seen = Array.from({ length }, (_, i) => [`aaaaaaaa${words[i]}`, i, [1, seq + 1]] as const);
      const context = { seen, live: seen.map(([actor]) => dot(actor, seq + 1)) };
      const token = encodeToken(key, context);
      expect(token).toMatch(/^[A-Za-z0-9_-]+$/);
      expect(decodeToken(token, key)).toEqual(context);
    }),
  );
  expect(decodeToken(encodeToken('k', sample), 'k')).toEqual(sample);
  expect(decodeToken(encodeToken('k', nothing), 'k')).toEqual(nothing);
});

test('another key’s token is none', () => {
  expect(decodeToken(encodeToken('cart:1', sample), 'cart:2')).toBeUndefined();
});

test('[VER-5] the largest context has a token', () => {
  const seen = Array.from({ length: limits.writersAlarm }, (_, i) => {
    return [`aaaaaaaa${words[i]}`, 20_000, [1, 2 ** 40, 2 ** 53 - 1, 2 ** 53 - 1]] as const;
  });
  const context = { seen, live: seen.map(([actor]) => dot(actor, 2 ** 53 - 1)) };
  expect(decodeToken(encodeToken('k', context), 'k')).toEqual(context);
});

const [a, b] = ['lkfcjl7d3o2o7dc4ui.1', 'ns3asg6lqtmjrlg7c5.1'];

/** Each token with all writes that it names as seen, and with the last one of each writer. */
test.each([
  [
    'a get of siblings',
    'siblings',
    'lQGwNzA5OTYxZTQ1ZDY4MDhjN5KStGxrZmNqbDdkM28ybzdkYzR1aS4xAZK0bnMzYXNnNmxxdG1qcmxnN2M1LjECkKxrdzUzc3QycGlhN3k',
    [`${a} 1-1`, `${b} 1-2`],
    [dot(a, 1), dot(b, 2)],
  ],
  [
    'a put that went on from its receipt, beside a sibling',
    'goes on from its receipt',
    'lQGwMzc5NzZhZGQxYTFhNTJmYpCSkrRsa2Zjamw3ZDNvMm83ZGM0dWkuMQOStGxrZmNqbDdkM28ybzdkYzR1aS4xBKxrdzUzc3QycGlhN3k',
    [`${a} 3-4`],
    [dot(a, 4)],
  ],
  [
    'a get of what was reaped, which names a write',
    'reaped',
    'lgKwY2QwN2NmMzQyZThlN2UyMZKStGZ4cHpraDMzZ3FhbmR1OWllMy4xAZK0cWdjNTRoc2lkaWJrOG5paGhvLjEBkKwyZ2pwajZtbmR6dGyR2SVsa2Zjamw3ZDNvMm83ZGM0dWkuMS8zODIwNzUwMDQ1NzA4Mjky',
    ['fxpzkh33gqandu9ie3.1 1-1', 'qgc54hsidibk8nihho.1 1-1'],
    [dot('fxpzkh33gqandu9ie3.1', 1), dot('qgc54hsidibk8nihho.1', 1)],
  ],
  [
    'a reader of forwarded writes',
    'siblings',
    'lwOwNzA5OTYxZTQ1ZDY4MDhjN5GStGxrZmNqbDdkM28ybzdkYzR1aS4xAZGStG5zM2FzZzZscXRtanJsZzdjNS4xAqxrdzUzc3QycGlhN3mQkdklbGtmY2psN2QzbzJvN2RjNHVpLjEvMzgyMDc1MDA0NTcwODMxMQ',
    [`${a} 1-1`, `${b} 2-2`],
    [dot(a, 1), dot(b, 2)],
  ],
])('[STO-4] a context that 0.2.0 has made goes on to be good: of %s', (_, key, token, seen, live) => {
  const context = decodeToken(token, key);
  expect(context?.seen.map(([actor, , spans]) => `${actor} ${spans.join('-')}`)).toEqual(seen);
  expect(context?.live).toEqual(live);
  expect(decodeToken(token, 'k')).toBeUndefined();
  // A write with this context gives its own time to all writes that the context has seen.
  const { seen: after } = writeOf(context ?? nothing, ['aaaaaaaaaa', 1], undefined, 7);
  expect(after.map(([, at]) => at)).toEqual(['aaaaaaaaaa', ...seen].map(() => 7));
});

test('an invalid text is undefined, never an exception', async () => {
  const token = encodeToken('k', sample);
  const bad = [
    '',
    '!',
    'A',
    `${token}A`,
    `${token}=`,
    token.slice(1),
    token.slice(0, -1),
    ' ',
    'é',
    'A'.repeat(10 ** 6),
  ];
  for (const text of bad) expect(decodeToken(text, 'k')).toBeUndefined();
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.base64String(), fc.uint8Array().map(url)), (text) => {
      expect(decodeToken(text, 'k')).toBeUndefined();
    }),
    { numRuns: 20_000 },
  );
  const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
  await fc.assert(
    fc.property(fc.nat(token.length - 1), fc.nat(63), (at, char) => {
      decodeToken(token.slice(0, at) + alphabet[char] + token.slice(at + 1), 'k');
    }),
    { numRuns: 5000 },
  );
});

test('well-packed nonsense is refused', () => {
  const tag = '8ce4b16b22b58894';
  const { seen } = sample;
  const read = sample.live.map(({ dot }) => dot);
  expect(encodeToken('k', sample)).toBe(url(pack([4, tag, seen, read])));
  const [one] = read;
  const nonsense = [
    [4, tag, seen],
    [4, tag, seen, read, 0],
    [5, tag, seen, read],
    [4, tag, [['x', 0, [1, 1]]], []],
    [4, tag, [...seen].reverse(), []],
    [4, tag, [['aaaaaaaaaa', 0, [1, 3, 4, 5]]], []],
    [4, tag, [['aaaaaaaaaa', 0, [3, 1]]], []],
    [4, tag, seen, [['aaaaaaaaaa', 8]]],
    [4, tag, seen, [...read].reverse()],
    [4, tag, seen, [one, one]],
    [1, tag, [], []],
    [1, tag, [['x', 1]], [], ''],
    [
      1,
      tag,
      [
        ['bbbbbbbbbbbbbbbbbb.1', 1],
        ['aaaaaaaaaaaaaaaaaa.1', 1],
      ],
      [],
      '',
    ],
    { 0: 4, 1: tag, 2: [], 3: [] },
  ];
  for (const content of nonsense) expect(decodeToken(url(pack(content)), 'k')).toBeUndefined();
});
