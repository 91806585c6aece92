import { expect, test } from 'vitest';
import type { ReplicaState } from '../../src/index.ts';
import { heldVersions } from './held-versions.ts';

/** A replica that has seen these writes, and holds these versions; without any, a deletion. */
const replica = (
  node: string,
  dots: readonly string[],
  seen: Record<string, number>,
  apart: string[] = [],
): ReplicaState => {
  const all = { context: '', seen, apart, bytes: 1 };
  const versions = dots.map((dot) => ({ dot, ...all, deleted: false }));
  const [last] = Object.entries(seen);
  return {
    node,
    role: 'primary',
    reachable: true,
    hintFor: [],
    versions: last && dots.length === 0 ? [{ dot: last.join(':'), ...all, deleted: true }] : versions,
  };
};
const told = (...replicas: ReplicaState[]) =>
  heldVersions(replicas).map(({ dot, deleted, isSibling, holders }) => {
    return `${deleted ? 'deletion' : dot}${isSibling ? '' : ' replaced'} ${holders.join('')}`;
  });

test('[VER-2] a version is replaced if a replica has seen it, and does not hold it', () => {
  expect(told(replica('x', ['a:2'], { a: 2 }), replica('y', ['a:1'], { a: 1 }))).toEqual(['a:2 x', 'a:1 replaced y']);
  expect(told(replica('x', ['b:1'], { b: 1 }, ['a:3']), replica('y', ['a:3'], {}, ['a:3']))).toEqual([
    'b:1 x',
    'a:3 replaced y',
  ]);
  expect(told(replica('x', ['b:1'], { b: 1 }, ['a:3']), replica('y', ['a:2'], { a: 2 }))).toEqual(['a:2 y', 'b:1 x']);
});

test('each version is listed once with its holders: the siblings by their dots, then versions that a replica still has', () => {
  const both = (node: string) => replica(node, ['b:9', 'b:10'], { a: 2, b: 10 });
  expect(told(both('x'), replica('y', ['a:2'], { a: 2 }), both('z'))).toEqual(['b:9 xz', 'b:10 xz', 'a:2 replaced y']);
  expect(told(replica('x', [], {}), { ...replica('y', [], {}), reachable: false })).toEqual([]);
});

test('[DEL-1] a deletion is one, by whatever write it is named, and no sibling of a version that is there', () => {
  const x = replica('x', [], { a: 2 });
  const y = replica('y', [], { b: 1, a: 2 });
  expect(told(x, y)).toEqual(['deletion xy']);
  expect(told(x, replica('z', ['a:1'], { a: 1 }))).toEqual(['deletion x', 'a:1 replaced z']);
  expect(told(x, replica('z', ['c:1'], { a: 2, c: 1 }))).toEqual(['c:1 z', 'deletion replaced x']);
});
