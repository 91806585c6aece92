import { expect, test } from 'vitest';
import { defaultOptions } from '../../config.ts';
import { RingNode } from '../../node.ts';
import { compose } from '../../wiring/compose.ts';
import { asCopy } from '../replica/opened.fixture.ts';
import type { RingEvent } from '../ring/history.ts';
import { HandOff } from './hand-off.ts';

const names = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb', 'cccccccccccc', 'dddddddddddd', 'eeeeeeeeeeee'];

/** A node with a copy of a key that it does not own. */
function holder() {
  const [self = ''] = names;
  const options = { ...defaultOptions, self, seed: 1 };
  const parts = compose(options);
  const node = new RingNode(options, parts);
  const history: RingEvent[] = [
    { stamp: [1, self], kind: 'found', partitions: 16, n: 3, r: 2, w: 2 },
    ...names.map((name, i): RingEvent => ({ stamp: [i + 2, name], kind: 'join', node: name, weight: 1, zone: name })),
  ];
  const opened = { storeId: self, epoch: 1, history, entries: [] };
  node.step(1, { type: 'opened', opened });
  const { replica } = parts;
  const handOff = new HandOff(parts.env, replica, parts.refusing);
  const isForeign = (key: string) =>
    !parts.env.placement.preference(replica.place(key).partition).primaries.includes(self);
  const key = Array.from({ length: 50 }, (_, i) => `key${i}`).find(isForeign) ?? '';
  const { partition } = replica.place(key);
  const state = { seen: [['x', 0, [1, 1]]], live: [] } as const;
  replica.ended(replica.merge(key, state, asCopy) ?? 0, true, 0);
  const { primaries } = parts.env.placement.preference(partition);
  const cover = () => {
    for (const peer of primaries) handOff.cover(peer, partition, replica.revision(partition));
  };
  return { handOff, primaries, cover, replica, key };
}

test('[XFER-1] a copy that a peer has taken over counts until the ring changes', () => {
  const { handOff, primaries, cover } = holder();
  expect(handOff.uncovered()).toEqual(new Set(primaries));
  cover();
  expect(handOff.uncovered()).toEqual(new Set());
  handOff.ringChanged();
  expect(handOff.uncovered()).toEqual(new Set(primaries));
});

test('[XFER-1] a copy that a peer has taken over counts until the peer is out of reach', () => {
  const { handOff, primaries, cover } = holder();
  const [gone = ''] = primaries;
  cover();
  handOff.outOfReach(gone);
  expect(handOff.uncovered()).toEqual(new Set([gone]));
});

test('[XFER-1] a copy that the owners have taken over stays if a further write of it is on its way to the disk', () => {
  const { handOff, cover, replica, key } = holder();
  cover();
  const later = { seen: [['x', 0, [1, 2]]], live: [] } as const;
  replica.merge(key, later, asCopy);
  handOff.dropHandedOver();
  expect(replica.state(key).seen).toEqual(later.seen);
});

const joins = names.map((name, i): RingEvent => {
  return { stamp: [i + 2, name], kind: 'join', node: name, weight: 1, zone: name };
});

/** A member to which all others are linked. */
function member(found: RingEvent) {
  const [self = '', ...peers] = names;
  const options = { ...defaultOptions, self, seed: 1 };
  const parts = compose(options);
  const node = new RingNode(options, parts);
  const opened = { storeId: self, epoch: 1, history: [found, ...joins], entries: [] };
  node.step(1, { type: 'opened', opened });
  for (const peer of peers) node.step(2, { type: 'peer-up', peer });
  const { replica } = parts;
  const handOff = new HandOff(parts.env, replica, parts.refusing);
  handOff.ringChanged();
  const owned = () =>
    Array.from({ length: 16 }, (_, p) => p).filter((p) => parts.env.placement.preference(p).primaries.includes(self));
  return { node, parts, replica, handOff, owned, peers };
}

test('[XFER-1] a single owner has all again once the node that brought its data has nothing more', () => {
  const found: RingEvent = { stamp: [1, names[0] ?? ''], kind: 'found', partitions: 16, n: 1, r: 1, w: 1 };
  const { parts, replica, handOff, owned, peers } = member(found);
  // A new owner trusts itself only after every peer has said that it holds nothing of others.
  const report = { digest: 'the same', extras: [], hints: [] };
  for (const peer of peers) parts.membership.partitionReports.reported(peer, report, report.digest);
  const [partition = 0] = owned();
  expect(handOff.isWhole(partition)).toBe(true);
  replica.losses.add('key', partition);
  expect(handOff.isWhole(partition)).toBe(false);
  handOff.learnt(partition, peers[0] ?? '', true);
  expect(handOff.isWhole(partition)).toBe(true);
});

test('[XFER-1] a settled partition is settled only in a ring with the same number of partitions', () => {
  const founded = (lamport: number, partitions: number): RingEvent => {
    return { stamp: [lamport, names[0] ?? ''], kind: 'found', partitions, n: 3, r: 2, w: 2 };
  };
  const { node, parts, handOff, owned, peers } = member(founded(1, 16));
  const before = owned();
  for (const partition of before) for (const peer of peers) handOff.learnt(partition, peer, true);
  expect(before.every((partition) => handOff.isWhole(partition))).toBe(true);
  // The same ring, with an earlier founding event, which replaces the known one.
  const message = { type: 'history', events: [founded(0, 32), founded(1, 16), ...joins] } as const;
  node.step(3, { type: 'message', from: peers[0] ?? '', message });
  expect(parts.env.ring.partitions).toBe(32);
  handOff.ringChanged();
  const still = owned().filter((partition) => before.includes(partition));
  expect(still.length).toBeGreaterThan(0);
  expect(still.filter((partition) => handOff.isWhole(partition))).toEqual([]);
});

test('[GET-13] a former owner says that it has all only until it drops the partition', () => {
  const found: RingEvent = { stamp: [1, names[0] ?? ''], kind: 'found', partitions: 16, n: 3, r: 2, w: 2 };
  const { node, parts, replica, handOff, owned, peers } = member(found);
  const before = owned();
  for (const partition of before) for (const peer of peers) handOff.learnt(partition, peer, true);
  const state = { seen: [['x', 0, [1, 1]]], live: [] } as const;
  for (let i = 0; i < 100; i++) {
    if (before.includes(replica.place(`key${i}`).partition))
      replica.ended(replica.merge(`key${i}`, state, asCopy) ?? 0, true, 0);
  }

  const successor = 'ffffffffffff';
  const join: RingEvent = { stamp: [9, successor], kind: 'join', node: successor, weight: 4, zone: successor };
  node.step(3, { type: 'peer-up', peer: successor });
  node.step(4, { type: 'message', from: successor, message: { type: 'history', events: [found, ...joins, join] } });
  handOff.ringChanged();
  const lost = parts.env.inventory.extras();
  expect(lost.length).toBeGreaterThan(0);
  expect(handOff.partial(lost)).toEqual({});

  for (const partition of lost) {
    for (const peer of parts.env.placement.preference(partition).primaries)
      handOff.cover(peer, partition, replica.revision(partition));
  }
  handOff.dropHandedOver();
  expect(handOff.partial(lost)).toEqual({ partial: lost });
});
