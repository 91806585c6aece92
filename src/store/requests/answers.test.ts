import { expect, test } from 'vitest';
import { raw } from '../../api/codec.ts';
import {
  ClosedError,
  DecodeError,
  OverloadedError,
  QuorumError,
  SiblingsTooLargeError,
  StorageError,
  UnknownOutcomeError,
} from '../../api/errors.ts';
import type { GetOutcome } from '../../core/client-requests.ts';
import { type Seen, seenOf } from '../../core/dynamo/version/seen.ts';
import { metadataOf, nothing, type Version } from '../../core/dynamo/version/state.ts';
import type { PutError, PutOutcome } from '../../core/message.ts';
import { receiptOf, replicaStateOf, seenIn, versionsOf } from './answers.ts';

const writer = 'aaaaaaaaaa';
const version = (seq: number, value: number): Version => ({
  dot: [writer, seq],
  size: 1,
  time: 0,
  value: new Uint8Array([value]),
});
const outcome = (...siblings: Version[]): GetOutcome => ({
  siblings,
  context: {
    seen: seenOf(
      siblings.map(({ dot }) => dot),
      0,
    ),
    live: siblings.map(({ dot }) => ({ dot })),
  },
  replicas: ['aaaaaaaaaaaa'],
  quorum: 'met',
});

test('[VER-1] each value comes with the dot of its version', () => {
  const { values, dots } = versionsOf('k', outcome(version(2, 5), version(3, 5), version(7, 6)), raw);
  expect([values.flatMap((bytes) => [...bytes]), dots]).toEqual([
    [5, 5, 6],
    [`${writer}:2`, `${writer}:3`, `${writer}:7`],
  ]);
});

test('[DEL-1] a key is deleted if writes of it were seen and none is live', () => {
  const seen = seenOf([[writer, 1]], 0);
  expect(versionsOf('k', outcome(version(1, 5)), raw).found).toBe('value');
  expect(versionsOf('k', { ...outcome(), context: { seen, live: [] } }, raw).found).toBe('deleted');
  expect(versionsOf('k', outcome(), raw).found).toBe('never');
});

const replica = { node: 'n', role: 'primary', reachable: true, hintFor: [] } as const;
const seen: Seen = [
  ['a', 5, [1, 3, 7, 7]],
  ['b', 8, [1, 2]],
  ['c', 5, [4, 5]],
];

test('[VER-2] an inspection says which writes a replica has seen', () => {
  const versions = [{ dot: ['b', 1] as const, size: 1, time: 0, value: new Uint8Array([7]) }];
  const told = {
    dot: 'b:1',
    context: 'a:3 b:2 a:7 c:4 c:5',
    deleted: false,
    bytes: 1,
    seen: { a: 3, b: 2 },
    apart: ['a:7', 'c:4', 'c:5'],
  };
  const brief = replicaStateOf('k', { ...replica, seen, versions: versions.map(metadataOf) }, raw);
  expect(brief).toEqual({ ...replica, versions: [told] });
  expect(replicaStateOf('k', { ...replica, seen, versions }, raw).versions).toEqual([
    { ...told, value: new Uint8Array([7]) },
  ]);
});

test('[DEL-1] an inspection shows a deleted key as one deletion', () => {
  expect(replicaStateOf('k', { ...replica, seen, versions: [] }, raw).versions).toMatchObject([
    { dot: 'b:2', seen: { a: 3, b: 2 }, deleted: true, bytes: 0 },
  ]);
  expect(replicaStateOf('k', { ...replica, seen: [], versions: [] }, raw).versions).toEqual([]);
});

test('[VER-8] an inspection lists a bounded number of seen writes', () => {
  const absurd: Seen = [['a', 0, [2, 2 ** 53 - 1]]];
  expect(replicaStateOf('k', { ...replica, seen: absurd, versions: [] }, raw).versions[0]?.apart).toHaveLength(1000);
});

test('a get rejects if the codec refuses a value', () => {
  const broken = {
    encode: raw.encode,
    decode: (): Uint8Array => {
      throw new Error('not one of mine');
    },
  };
  expect(() => versionsOf('k', outcome(version(1, 1)), broken)).toThrow(DecodeError);
});

test('a codec that returns promises is refused', () => {
  const promising = { encode: raw.encode, decode: async (bytes: Uint8Array) => bytes } as unknown as typeof raw;
  expect(() => versionsOf('k', outcome(version(1, 1)), promising)).toThrow(DecodeError);
});

test('[VER-18] a partial answer is an error with the context that replaces all siblings', () => {
  const context = { seen: [[writer, 3, [1, 9]]], live: [{ dot: [writer, 9] }] } as const;
  const caught = (): unknown => {
    try {
      return versionsOf('k', { ...outcome(version(1, 5)), context, lacksSiblings: true }, raw);
    } catch (error) {
      return error;
    }
  };
  const error = caught();
  if (!(error instanceof SiblingsTooLargeError)) throw new Error(`no SiblingsTooLargeError: ${error}`);
  expect(error.values).toEqual([new Uint8Array([5])]);
  expect(seenIn(error.context, 'k')).toEqual(context);
  expect(seenIn(undefined, 'k')).toBe(nothing);
});

test.each([
  ['quorum', QuorumError],
  ['siblings', OverloadedError],
  ['storage', StorageError],
  ['unknown', UnknownOutcomeError],
  ['closed', ClosedError],
] satisfies [PutError, unknown][])('a put refused for %s throws its named error', (error, type) => {
  const refused: PutOutcome = { ok: false, error, acks: ['aaaaaaaaaaaa'], needed: 2 };
  expect(() => receiptOf('k', refused)).toThrow(type);
});

test('[PUT-4] a QuorumError says who has committed, how many were needed, and that it may have been applied', () => {
  const acks = ['aaaaaaaaaaaa'];
  const caught = (): unknown => {
    try {
      return receiptOf('k', { ok: false, error: 'quorum', acks, needed: 2 });
    } catch (error) {
      return error;
    }
  };
  expect(caught()).toMatchObject({ name: 'QuorumError', code: 'quorum', acks, needed: 2, mayHaveApplied: true });
});
