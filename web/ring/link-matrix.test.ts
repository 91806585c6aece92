import { describe, expect, test } from 'vitest';
import type { NodeDigest } from '../../src/index.ts';
import { cellOf, missedBy } from './link-matrix.ts';

type Member = NodeDigest['members'][number];

const open = (id: string, change: Partial<Member> = {}): Member => ({
  id,
  status: 'up',
  to: 'open',
  from: 'open',
  ...change,
});
const digest = (node: string, members: Member[], at = 0): [string, NodeDigest] => [
  node,
  { node, at, members, hints: [], keys: 0, p99: { get: 0, put: 0 }, actor: '', commits: [] },
];
const cell = (way: string, ...digests: [string, NodeDigest][]) => {
  const [from = '', to = ''] = way.split('→');
  return cellOf(from, to, new Map(digests), 1000).state;
};

describe('the table of links', () => {
  test('one end that gets answers proves both ways', () => {
    const a = digest('a', [open('b')]);
    expect([cell('a→b', a), cell('b→a', a)]).toEqual(['open', 'open']);
    expect(cell('b→c', a)).toBe('unknown');
  });

  test('a cut one way is one cell, also if the other end knows nothing of it', () => {
    const a = digest('a', [open('b', { status: 'suspect', to: 'cut' })]);
    const b = digest('b', [open('a', { status: 'suspect' })]);
    expect([cell('a→b', a, b), cell('b→a', a, b)]).toEqual(['one-way', 'open']);
    expect([cell('a→b', a), cell('b→a', a)]).toEqual(['one-way', 'unknown']);
    expect([cell('a→b', b), cell('b→a', b)]).toEqual(['unknown', 'unknown']);
  });

  test('a cut both ways is two cells, made at one end or each at its own', () => {
    const silent = { status: 'unreachable' } as const;
    const both = digest('a', [open('b', { ...silent, to: 'cut', from: 'cut' })]);
    const a = digest('a', [open('b', { ...silent, to: 'cut' })]);
    const b = digest('b', [open('a', { ...silent, to: 'cut' })]);
    for (const digests of [[both], [a, b]]) {
      expect([cell('a→b', ...digests), cell('b→a', ...digests)]).toEqual(['cut', 'cut']);
    }
  });

  test('a link that is being made is none at either end', () => {
    const a = digest('a', [open('b', { status: 'unreachable', to: 'connecting', from: 'connecting' })]);
    expect([cell('a→b', a, digest('b', [open('a')])), cell('b→a', a)]).toEqual(['connecting', 'connecting']);
  });

  test('if one end has not answered for 5 s, what the other end says since counts', () => {
    const stale = digest('a', [open('b', { status: 'unreachable', to: 'cut', from: 'cut' })], 500);
    const fresh = digest('b', [open('a')], 6000);
    expect([cell('a→b', stale, fresh), cell('b→a', stale, fresh)]).toEqual(['open', 'open']);
    expect(cell('a→b', stale)).toBe('cut');
  });

  test('a state that neither end has reported for 5 s is old', () => {
    const old = (...digests: [string, NodeDigest][]) => cellOf('a', 'b', new Map(digests), 6000).isOld;
    expect(old(digest('a', [open('b')], 500))).toBe(true);
    expect(old(digest('a', [open('b')], 500), digest('b', [open('a')], 2000))).toBe(false);
    expect(old()).toBe(false);
  });
});

test('a node misses the members that do not answer it, unless they are out', () => {
  const statuses = ['up', 'suspect', 'unreachable', 'hidden', 'out'] as const;
  const [, digested] = digest(
    'a',
    statuses.map((status) => open(status, { status })),
  );
  expect(missedBy(digested)).toEqual(['suspect', 'unreachable']);
});

test('tabs that reach each other through the keeper are relayed, and only those', () => {
  const noLink = { to: 'closed', from: 'closed' } as const;
  const gone = open('gone', { ...noLink, status: 'unreachable' });
  const digests = new Map([
    digest('a', [open('keeper'), open('b', noLink), open('c', noLink), gone]),
    digest('keeper', [open('a'), open('b'), open('c'), gone]),
  ]);
  const state = (from: string, to: string) => cellOf(from, to, digests, 1000, 'keeper').state;
  expect([state('a', 'keeper'), state('a', 'b'), state('b', 'c')]).toEqual(['open', 'relayed', 'relayed']);
  expect([state('a', 'gone'), state('b', 'gone')]).toEqual(['closed', 'unknown']);
});
