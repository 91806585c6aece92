import { expect, test } from 'vitest';
import { decodePayload, encodeDigest, whatDoYouSee } from './digest-messages.ts';

const id = (at: number): string => at.toString(2).padStart(12, '0').replaceAll('0', 'a').replaceAll('1', 'b');
const member = (at: number) => ({ id: id(at), status: 'unreachable', to: 'connecting', from: 'connecting' }) as const;
const digest = {
  members: [member(1)],
  hints: [{ for: id(2), held: 3 }],
  keys: 4,
  p99: { get: 1.5, put: 0 },
  actor: 'a',
  commits: [{ key: 'k', dots: ['a:1'], msAgo: 2.5 }],
};
const bytesOf = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));

test('questions and answers arrive as they were, without unknown fields', () => {
  expect(decodePayload(whatDoYouSee)).toEqual({ type: 'ask' });
  expect(decodePayload(encodeDigest(digest))).toEqual({ type: 'digest', digest });
  expect(decodePayload(bytesOf({ type: 'digest', digest: { ...digest, later: 1 }, later: 1 }))).toEqual({
    type: 'digest',
    digest,
  });
});

test('the answer for a room that is too large has a part of it', () => {
  const members = Array.from({ length: 3000 }, (_, at) => member(at));
  const hints = members.map(({ id }) => ({ for: id, held: 1_000_000 }));
  const bytes = encodeDigest({ ...digest, members, hints });
  expect(bytes.length).toBeLessThanOrEqual(65_536);
  const decoded = decodePayload(bytes);
  expect(decoded?.type === 'digest' && decoded.digest.members.length).toBeGreaterThan(200);
});

test('a malformed or too large payload is refused, and throws nothing', () => {
  const changes = [
    { keys: -1 },
    { keys: 0.5 },
    { p99: { get: '1', put: 0 } },
    { hints: [{ for: 'x', held: 1 }] },
    { members: [{ ...member(1), status: 'fine' }] },
    { members: [{ ...member(1), id: '<b>' }] },
    { members: Array.from({ length: 1001 }, () => ({ ...member(1), to: 'cut', from: 'cut', status: 'up' })) },
  ];
  const others = [null, 1, 'ask', [], {}, { type: 'digest' }, { type: 'other', digest }];
  for (const wrong of [...others, ...changes.map((change) => ({ type: 'digest', digest: { ...digest, ...change } }))])
    expect(decodePayload(bytesOf(wrong)), JSON.stringify(wrong).slice(0, 200)).toBeUndefined();
  expect(decodePayload(Uint8Array.of(255, 0, 123))).toBeUndefined();
  expect(decodePayload(bytesOf({ type: 'ask', more: 'x'.repeat(65_536) }))).toBeUndefined();
});

test('commits that are too many for one answer are left out', () => {
  const commit = (count: number) => ({
    key: 'k',
    dots: Array.from({ length: count }, (_, at) => `aaaaaaaaaaaa.1:${at}`),
    msAgo: 1,
  });
  const told = (...counts: number[]) => {
    const payload = decodePayload(encodeDigest({ ...digest, commits: counts.map(commit) }));
    return payload?.type === 'digest' ? payload.digest.commits.map(({ dots }) => dots.length) : undefined;
  };
  expect(told(1, 2000, 3)).toEqual([1, 2000, 3]);
  expect(told(...Array.from({ length: 49 }, () => 500), 7)?.at(-1)).toBe(7);
  expect(told(9000)).toEqual([]);
});
