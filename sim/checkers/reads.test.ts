import { expect, test } from 'vitest';
import type { GetOutcome } from '../../src/core/client-requests.ts';
import { seenOf } from '../../src/core/dynamo/version/seen.ts';
import type { Dot } from '../../src/core/ids.ts';
import { nothingTracked } from '../world/operation-log.ts';
import { bytesOf } from '../world/text.ts';
import { found, strangers, versionOf, written } from './fixture.ts';
import { ReadsChecker } from './reads.ts';

const { world } = strangers(1);
const first = written(world, 'ok');
const one = versionOf(world, first, ['a', 1]);
const second = written(world, 'ok', { seen: [first] });
const two = versionOf(world, second, ['a', 2]);
const beside = versionOf(world, written(world, 'ok'), ['b', 1]);

/** Returns the violations that the checker finds in a read. Its session had seen the writes of `seen`. */
function read(siblings: GetOutcome['siblings'], dots: readonly Dot[], seen: readonly number[] = [], session = 1) {
  world.violations.length = 0;
  const about = { key: 'k', node: 'a', session, invokedAt: 0, r: 0, seen: { ...nothingTracked, past: new Set(seen) } };
  const context = { seen: seenOf(dots, 0), live: siblings };
  const outcome = { siblings, context, replicas: ['a'], quorum: 'met' } as const;
  new ReadsChecker(world).answered(world.log.beginRead(about), { kind: 'get', outcome });
  return found(world);
}

test('[S6] a context that misses a returned version, and a value that no client wrote, are found', () => {
  expect(read([two], [one.dot, two.dot])).toEqual([]);
  expect(read([two], [one.dot])).toContain('S6');
  expect(read([{ ...two, value: bytesOf('other') }], [one.dot, two.dot])).toEqual(['S6']);
});

test('[S3] a context that claims a live write without showing it is found', () => {
  expect(read([two], [one.dot, two.dot, beside.dot])).toEqual(['S3']);
});

test('[S5] a version beside one that replaced it is found', () => {
  expect(read([one, two], [one.dot, two.dot])).toEqual(['S5']);
});

test('[GET-4] a read that misses what its session had seen is found, with the name of the broken rule', () => {
  expect(read([one], [one.dot], [second.index])).toEqual(['read-your-writes']);
  expect(read([one], [one.dot], [second.index], 2)).toEqual(['monotonic-reads']);
  expect(read([two], [one.dot, two.dot], [first.index, second.index])).toEqual([]);
});

test('[GET-4] a read that shows a write, but not what its writer had read, is found', () => {
  const third = versionOf(world, written(world, 'ok', { seen: [second] }), ['c', 1]);
  expect(read([third], [one.dot, two.dot, third.dot])).toEqual([]);
  expect(read([third], [third.dot])).toEqual(['writes-follow-reads', 'writes-follow-reads']);
});
