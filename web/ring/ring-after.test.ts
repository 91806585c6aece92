import { expect, test } from 'vitest';
import { foldHistory, type Ring } from '../../src/core/dynamo/ring/fold.ts';
import {
  type ConfigEvent,
  type MembershipHistory,
  nextStamp,
  type RingEvent,
} from '../../src/core/dynamo/ring/history.ts';
import { primariesOf } from '../../src/core/dynamo/ring/preference.ts';
import type { NodeView } from '../../src/index.ts';
import { keepersAfter, type PlannedRing } from './ring-after.ts';

type Said = RingEvent extends infer E ? (E extends RingEvent ? Omit<E, 'stamp'> : never) : never;
const say = (history: MembershipHistory, said: Said): MembershipHistory => [
  ...history,
  { ...said, stamp: nextStamp(history, 'node', 0) },
];

/** The view that a node would have. */
function viewOf(ring: Ring): Pick<NodeView, 'ring' | 'members'> {
  const members = [...ring.known].map((id) => {
    const { weight = 0, zone = '' } = ring.members.get(id) ?? {};
    const status = ring.left.has(id) ? ('left' as const) : ('up' as const);
    return { id, status, closed: false, weight, zone, heardMsAgo: 0, rttMs: 0 };
  });
  const primaries = primariesOf(ring).map((nodes) => [...nodes]);
  return { members, ring: { ...ring, owners: [...ring.owners], primaries } as unknown as NodeView['ring'] };
}

const configured = (n: number): Said => ({ kind: 'config', n, r: 1, w: 1, times: {} as ConfigEvent['times'] });

/** Rings of many sizes that have grown and shrunk, with weights and zones; in some, nodes are on probation, or n was changed. */
const rings = Array.from({ length: 48 }, (_, seed): MembershipHistory => {
  const founded = say([], { kind: 'found', partitions: 64, n: 3, r: 2, w: 2 });
  const size = 2 + (seed % 12);
  const grown = Array.from({ length: size }, (_, at) => at).reduce((history, at) => {
    const zone = seed % 3 === 0 ? `zone ${at % 2}` : `zone ${at}`;
    const isLate = seed % 4 > 0 && at >= seed % 4;
    const weight = seed % 5 === 0 ? 1 + (at % 3) : 1;
    return say(history, { kind: 'join', node: `${seed} ${at}`, weight, zone, ...(isLate && { onProbation: true }) });
  }, founded);
  const shrunk = size > 4 ? say(grown, { kind: 'leave', node: `${seed} 1` }) : grown;
  return seed % 7 === 0 ? say(shrunk, configured(2)) : shrunk;
});

test('[RING-2] the keepers after a change are those of the core’s own table, whatever the ring', () => {
  for (const history of rings) {
    const before = foldHistory(history);
    const node = [...before.members.keys()].at(-1) ?? '';
    const changes: PlannedRing[] = [
      { kind: 'leave', node },
      { kind: 'remove', node },
      { kind: 'weight', node, weight: 2.5 },
    ];
    for (const planned of changes)
      expect(keepersAfter(viewOf(before), planned), planned.kind).toEqual(
        primariesOf(foldHistory(say(history, planned))),
      );
  }
});
