import { expect, test } from 'vitest';
import { DEPARTURES_REMEMBERED, departuresOf, droppedFacts } from './dropped-events.ts';
import { checkpoint, foldHistory } from './fold.ts';
import { checkpointOf, digestOf, type MembershipHistory, type RingEvent, unite } from './history.ts';

const join = (lamport: number, node: string): RingEvent => ({
  stamp: [lamport, node],
  kind: 'join',
  node,
  weight: 1,
  zone: node,
});
const leave = (lamport: number, node: string): RingEvent => ({ stamp: [lamport, node], kind: 'leave', node });

const common = [join(1, 'a'), join(2, 'b')];
const withLeave = [...common, leave(3, 'b')];
const dropped = (part: MembershipHistory, other: MembershipHistory) => droppedFacts(part, unite(part, other));

/** The history as a build without tombstones folds it, stores it and passes it on. */
function withoutTombstones(history: MembershipHistory): MembershipHistory {
  const folded = checkpointOf(checkpoint(history));
  if (folded === undefined) throw new Error('an empty history has no checkpoint');
  const { departures: _, ...rest } = folded;
  return [rest];
}

test('[RING-16] a leave is repeated if a later checkpoint has never seen it', () => {
  const other = checkpoint([...common, join(9, 'c')]);
  expect(dropped(withLeave, other)).toEqual([{ kind: 'remove', node: 'b' }]);
  expect(dropped(checkpoint(withLeave), other)).toEqual([{ kind: 'remove', node: 'b' }]);
});

test('[RING-16] a leave is not repeated if the node has joined again, on either side', () => {
  const other = checkpoint([...common, join(9, 'c')]);
  expect(dropped(withLeave, checkpoint([...withLeave, join(4, 'b')]))).toEqual([]);
  expect(dropped(withLeave, [...other, join(10, 'b')])).toEqual([]);
  expect(dropped([...withLeave, join(4, 'b')], other)).toEqual([]);
});

test('[RING-16] a leave is not repeated if its tombstone may have been forgotten', () => {
  const many = Array.from({ length: DEPARTURES_REMEMBERED }, (_, at) => leave(5 + at, `node${at}`));
  const other = checkpoint([...withLeave, join(4, 'b'), ...many]);
  expect(departuresOf(other).nodes).toHaveLength(DEPARTURES_REMEMBERED);
  expect(dropped(withLeave, other)).toEqual([]);
});

test('[RING-16] [STO-4] a checkpoint without tombstones gives the same ring, and nothing before it is repeated', () => {
  const history = [...withLeave, join(4, 'b')];
  const earlier = withoutTombstones(history);
  expect(digestOf(earlier)).toBe(digestOf(checkpoint(history)));
  expect(foldHistory(earlier).hash).toBe(foldHistory(checkpoint(history)).hash);
  expect(dropped(withLeave, earlier)).toEqual([]);
  expect(dropped(withLeave, checkpoint([...earlier, join(9, 'c')]))).toEqual([]);
});
