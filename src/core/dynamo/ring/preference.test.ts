import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../ids.ts';
import { foldHistory, type Member, type Ring } from './fold.ts';
import type { RingEvent } from './history.ts';
import { preferenceOf, type WalkStep, walk } from './preference.ts';

fc.configureGlobal({ seed: 20_071_014 });

/** A ring by hand: its owners in order, such as 'abac', and the zone of each node ('' by default). */
function ringOf(owners: string, zones: Readonly<Record<NodeId, string>> = {}, idle = ''): Ring {
  const nodes = [...new Set(owners + idle)].sort();
  const members = new Map(nodes.map((node): [NodeId, Member] => [node, { weight: 1, zone: zones[node] ?? '' }]));
  return {
    ...foldHistory([]),
    partitions: owners.length,
    owners: [...owners],
    members,
    zones: new Set([...owners].map((node) => zones[node] ?? '')).size,
  };
}
const show = (steps: readonly WalkStep[]) =>
  steps.map(({ node, role, reason }) => `${node} ${role}${reason ? `: ${reason}` : ''}`);

function listOf(...where: Parameters<typeof preferenceOf>) {
  const { primaries, fallbacks } = preferenceOf(...where);
  return { primaries, fallbacks };
}

describe('the walk', () => {
  test('[RING-3] goes from the owner clockwise, around the end of the table', () => {
    expect(show(walk(ringOf('abcde'), 3))).toEqual(['d primary', 'e primary', 'a primary', 'b fallback', 'c fallback']);
  });

  test('[RING-3] skips a node that it has met, until the primaries are found', () => {
    expect(show(walk(ringOf('aabacbad'), 0))).toEqual([
      'a primary',
      'a skipped: same node as stop 1',
      'b primary',
      'a skipped: same node as stop 1',
      'c primary',
      'd fallback',
    ]);
  });

  test('[RING-3] tells a long run of one node as one stop', () => {
    expect(show(walk(ringOf('aaaaaaab'), 0))).toEqual(['a primary', 'a skipped: same node as stop 1', 'b primary']);
  });

  test('[RING-3] passes over a zone that has a primary while others remain', () => {
    const zones = { a: 'x', b: 'x', c: 'y', d: 'y', e: 'z', f: 'z' };
    expect(show(walk(ringOf('abcdef', zones), 0))).toEqual([
      'a primary',
      'b skipped: same zone as stop 1',
      'c primary',
      'd skipped: same zone as stop 3',
      'e primary',
      'b fallback',
      'd fallback',
      'f fallback',
    ]);
  });

  test('[RING-3] fills up the primaries with those passed over if there are fewer zones than N', () => {
    const zones = { a: 'x', b: 'x', c: 'x', d: 'y' };
    expect(show(walk(ringOf('abcd', zones), 0))).toEqual([
      'a primary',
      'b skipped: same zone as stop 1',
      'c skipped: same zone as stop 1',
      'd primary',
      'b primary',
      'c fallback',
    ]);
    expect(listOf(ringOf('adbc', zones), 0).primaries).toEqual(['a', 'd', 'b']);
  });

  test('[RING-3] in one zone is a plain walk', () => {
    expect(listOf(ringOf('abcd', { a: 'x', b: 'x', c: 'x', d: 'x' }), 1)).toEqual({
      primaries: ['b', 'c', 'd'],
      fallbacks: ['a'],
    });
  });

  test('[RING-3] does not wait for the zone of a member that owns nothing', () => {
    expect(listOf(ringOf('abcd', { z: 'far' }, 'z'), 0)).toEqual({
      primaries: ['a', 'b', 'c'],
      fallbacks: ['d', 'z'],
    });
  });

  test('[RING-3] [MEM-7] meets members on probation last', () => {
    const late = (ring: Ring, ...nodes: NodeId[]): Ring => ({
      ...ring,
      members: new Map(
        [...ring.members].map(([node, member]) => [
          node,
          nodes.includes(node) ? { ...member, onProbation: true } : member,
        ]),
      ),
    });
    expect(show(walk(late(ringOf('abcde'), 'a', 'c', 'd'), 0))).toEqual([
      'a skipped: on probation',
      'b primary',
      'c skipped: on probation',
      'd skipped: on probation',
      'e primary',
      'a primary',
      'c fallback',
      'd fallback',
    ]);
    const all = ringOf('abcde');
    expect(listOf(late(all, ...'abcde'), 1)).toEqual(listOf(all, 1));
    // d and e are on probation, but their zones have no other node.
    const zones = { a: 'x', b: 'x', c: 'x', d: 'y', e: 'z' };
    expect(listOf(late(ringOf('abcde', zones), 'b', 'd', 'e'), 1)).toEqual({
      primaries: ['c', 'd', 'e'],
      fallbacks: ['a', 'b'],
    });
  });

  test('with fewer members than N, N is their number; with none the list is empty', () => {
    expect(listOf(ringOf('abab'), 1)).toEqual({ primaries: ['b', 'a'], fallbacks: [] });
    expect(listOf(ringOf('aaaa'), 1)).toEqual({ primaries: ['a'], fallbacks: [] });
    expect(walk(foldHistory([]), 0)).toEqual([]);
  });
});

describe('any ring', () => {
  const anyRing = fc
    .array(fc.tuple(fc.integer({ min: 1, max: 500 }), fc.constantFrom('x', 'y', 'z')), { minLength: 1, maxLength: 12 })
    .map((nodes) => {
      const events = nodes.map(([weight, zone], i): RingEvent => {
        const node = `node${String(i).padStart(2, '0')}`;
        return { stamp: [i + 2, node], kind: 'join', node, weight, zone };
      });
      return foldHistory([{ stamp: [1, 'a'], kind: 'found', partitions: 64, n: 3, r: 2, w: 2 }, ...events]);
    });

  test('[RING-3] every member is exactly once a primary or a fallback, and N entries are distinct', async () => {
    await fc.assert(
      fc.property(anyRing, fc.nat({ max: 63 }), (ring, partition) => {
        const { primaries, fallbacks } = preferenceOf(ring, partition);
        expect([...primaries, ...fallbacks].sort()).toEqual([...ring.members.keys()]);
        expect(primaries).toHaveLength(Math.min(3, ring.members.size));
        expect(primaries[0]).toBe(ring.owners[partition]);
      }),
    );
  });

  test('[RING-3] the primaries are of as many zones as there are owners for', async () => {
    await fc.assert(
      fc.property(anyRing, fc.nat({ max: 63 }), (ring, partition) => {
        const { primaries } = preferenceOf(ring, partition);
        const zones = new Set(primaries.map((node) => ring.members.get(node)?.zone));
        expect(zones.size).toBeGreaterThanOrEqual(Math.min(primaries.length, ring.zones));
      }),
    );
  });
});

test('[RING-3] partitions share a list only if their walks agree', async () => {
  const zone = fc.constantFrom('x', 'y', 'z');
  const zones = fc.record({ a: zone, b: zone, c: zone, d: zone });
  await fc.assert(
    fc.property(fc.stringMatching(/^[a-d]{1,24}$/), zones, fc.constantFrom('', 'e'), (owners, zones, idle) => {
      const ring = ringOf(owners, zones, idle);
      for (const partition of ring.owners.keys()) {
        const { primaries, fallbacks } = preferenceOf(ring, partition);
        const met = walk(ring, partition).filter(({ role }) => role !== 'skipped');
        expect([...primaries, ...fallbacks]).toEqual(met.map(({ node }) => node));
      }
    }),
  );
});
