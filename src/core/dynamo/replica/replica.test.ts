import { beforeEach, describe, expect, test } from 'vitest';
import { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { Dot } from '../../ids.ts';
import { type Limits, limits } from '../../limits.ts';
import { Outbox } from '../../step/outbox.ts';
import type { Entry, WriteBatch } from '../../storage.ts';
import { covers, seenOf } from '../version/seen.ts';
import { contextOf, type KeyState, merge, metadataOf, nothing, type Version, writeOf } from '../version/state.ts';
import { asCopy, asHint, open } from './opened.fixture.ts';
import { Replica } from './replica.ts';

const value = new Uint8Array([7, 7]);
const opened = (entries: [string, Entry][] = [], epoch = 1) => {
  return { storeId: 'store', epoch, history: [], entries };
};
const version = (...dot: Dot): Version => ({ dot, size: 2, time: 0, value });
const versions = (...all: Version[]): KeyState<Version> => ({
  seen: seenOf(
    all.map(({ dot }) => dot),
    0,
  ),
  live: all,
});

let out: Outbox;
let replica: Replica;
const replicaWith = (its: Limits) => new Replica(out, its, { reaped: new ReapedSet(out, its) });
const dots = (key = 'cart') => replica.state(key).live.map(({ dot }) => dot.join(':'));
const batch = (): WriteBatch | undefined => out.take(0).writes;
const store = (state: KeyState<Version>, hintFor: string[] = []) => {
  const write = replica.merge('cart', state, asHint(hintFor));
  batch();
  return write ?? 0;
};
/** The write of a client. Unless it is blind, the client has seen all versions of this replica. */
let seq = 0;
const put = (isBlind = false) => {
  const next = version('a', ++seq);
  return store(writeOf(isBlind ? nothing : contextOf(replica.state('cart')), next.dot, next, 0));
};

beforeEach(() => {
  seq = 0;
  out = new Outbox('self');
  replica = replicaWith(limits);
  open(replica, opened());
});

describe('a write that the disk refuses', () => {
  test('[STO-2] leaves what the disk has', () => {
    replica.ended(put(), true, 0);
    const before = replica.state('cart');
    const refused = put();
    expect(dots()).toEqual(['a:2']);
    replica.ended(refused, false, 0);
    expect(replica.state('cart')).toEqual(before);
    expect(replica.uncommitted('cart')).toBeUndefined();
  });

  test('[STO-2] with a later one under way, ends as the later one does', () => {
    const [first, second] = [put(true), put(true)];
    replica.ended(first, false, 0);
    expect(dots()).toEqual(['a:1', 'a:2']);
    replica.ended(second, true, 0);
    expect(dots()).toEqual(['a:1', 'a:2']);
    const [third, fourth] = [put(true), put(true)];
    replica.ended(third, false, 0);
    replica.ended(fourth, false, 0);
    expect(dots()).toEqual(['a:1', 'a:2']);
  });

  test('[STO-2] after a successful one leaves the successful one', () => {
    const [first, second] = [put(true), put(true)];
    replica.ended(first, true, 0);
    replica.ended(second, false, 0);
    expect(dots()).toEqual(['a:1']);
  });
});

describe('the Merkle forest', () => {
  test('[AE-1] shows what is on disk, not what is on its way there', () => {
    const { partition } = replica.place('cart');
    const write = put();
    expect(replica.forest.root(partition)).toBe('');
    const revision = replica.revision(partition);
    replica.ended(write, true, 0);
    expect(replica.forest.root(partition)).not.toBe('');
    expect(replica.revision(partition)).toBeGreaterThan(revision);
  });

  test('[AE-1] shows what is on disk also when the number of partitions changes during a write', () => {
    replica.ended(put(), true, 0);
    const root = replica.forest.root(replica.place('cart').partition);
    const second = put();
    replica.repartition(32);
    const { partition } = replica.place('cart');
    expect(replica.forest.root(partition)).toBe(root);
    replica.ended(second, false, 0);
    expect([dots(), replica.forest.root(partition)]).toEqual([['a:1'], root]);
  });

  test('[AE-1] leaves out hints, and the times of dots', () => {
    const { partition } = replica.place('cart');
    replica.ended(store(versions(version('x', 1)), ['owner']), true, 0);
    expect(replica.forest.root(partition)).toBe('');
    expect([...replica.hints.keys()]).toEqual(['cart']);
    replica.ended(store(versions(version('x', 1))), true, 0);
    const root = replica.forest.root(partition);
    replica.ended(store({ seen: [['x', 99, [1, 1]]], live: [version('x', 1)] }), true, 0);
    expect([root === '', replica.forest.root(partition)]).toEqual([false, root]);
  });
});

describe('a state that comes', () => {
  test('[PUT-3] without news needs no write, but waits for the one that is under way', () => {
    const state = versions(version('x', 1));
    const write = replica.merge('cart', state, asCopy);
    batch();
    expect(replica.merge('cart', state, asCopy)).toBe(write);
    replica.ended(write ?? 0, true, 0);
    expect(replica.merge('cart', state, asCopy)).toBeUndefined();
    expect(batch()).toBeUndefined();
  });

  test('[HINT-1] for more owners is kept for all of them; a plain copy ends the hint', () => {
    const state = versions(version('x', 1));
    const owners = () => replica.indexed('cart')?.entry.hintFor;
    store(state, ['a']);
    store(state, ['b']);
    expect(owners()).toEqual(['a', 'b']);
    store(state);
    expect(owners()).toEqual([]);
    store(state, ['a']);
    expect(owners()).toEqual([]);
  });

  test('[AE-1] and is empty makes no key', () => {
    expect(replica.merge('cart', nothing, { ...asCopy, confirm: true })).toBeUndefined();
    expect([batch(), replica.size, replica.forest.partitions()]).toEqual([undefined, 0, []]);
  });

  test('is written with the new values, and without those that it made obsolete', () => {
    replica.ended(store(versions(version('x', 1), version('y', 1))), true, 0);
    replica.merge('cart', writeOf({ seen: [], live: [{ dot: ['x', 1] }] }, ['z', 1], version('z', 1), 0), asCopy);
    const [write] = batch()?.writes ?? [];
    expect(write).toMatchObject({ values: [[['z', 1], value]], drop: [['x', 1]] });
    expect(dots()).toEqual(['y:1', 'z:1']);
  });
});

test('[STO-2] a key that is written all the time drops only values that may still be on disk', () => {
  let write = put();
  for (let at = 0; at < 20; at++) {
    const next = version('a', ++seq);
    replica.merge('cart', writeOf(contextOf(replica.state('cart')), next.dot, next, 0), asCopy);
    const made = batch();
    const drop = at === 0 ? [['a', 1]] : [at, at + 1].map((old) => ['a', old]);
    expect(made?.writes).toMatchObject([{ drop }]);
    replica.ended(write, true, 0);
    write = made?.id ?? 0;
  }
});

test('[STO-2] a value that comes back while its key is being dropped is written again', () => {
  const elder = version('a', 1);
  replica.ended(store(versions(elder)), true, 0);
  replica.drop('cart');
  batch();
  replica.merge('cart', versions(elder), asCopy);
  expect(batch()?.writes).toMatchObject([{ values: [[elder.dot, value]] }]);
});

test('[STO-3] a value that was read stays in memory while a write that stores it again is under way', () => {
  replica = replicaWith({ ...limits, cacheBytes: 0 });
  open(replica, opened());
  const elder = version('a', 1);
  replica.ended(store(versions(elder)), true, 0);
  replica.drop('cart');
  replica.merge('cart', versions(elder), asCopy);
  replica.writes.cache('cart', elder.dot, elder.value);
  replica.merge('other', versions(version('a', 2)), asCopy);
  batch();
  replica.merge('cart', versions(version('b', 1)), asCopy);
  const values = [elder.dot, ['b', 1]].map((dot) => [dot, value]);
  expect(batch()?.writes).toMatchObject([{ values }]);
});

describe('a replaced or deleted write', () => {
  const deleted = (actor: string, at: number): KeyState<Version> =>
    writeOf<Version>(nothing, [actor, 1], undefined, at);

  test('[DEL-2] is forgotten with the last write of its deleted key, and does not come back from a node that still knows it', () => {
    store(deleted('a', 10));
    store(deleted('b', 20));
    replica.retention.oldest = 15;
    replica.forget('cart');
    expect(replica.state('cart').seen.map(([actor]) => actor)).toEqual(['a', 'b']);
    replica.retention.oldest = 25;
    replica.forget('cart');
    expect(replica.indexed('cart')).toBeUndefined();
    store(deleted('a', 10));
    expect(replica.indexed('cart')).toBeUndefined();
  });

  test('[STO-1] [REAP-1] is acknowledged only by a write with the entry, if it comes beside a write that is under way', () => {
    replica.retention.oldest = 15;
    replica.reaped.add(replica.reaped.lacking('cart', deleted('a', 10).seen, 0));
    const refused = store(deleted('b', 20));
    const awaited = store(merge(deleted('a', 10), deleted('b', 20)));
    replica.ended(refused, false, 0);
    replica.ended(awaited, true, 0);
    expect(replica.storedEntry('cart')?.seen.map(([actor]) => actor)).toEqual(['b']);
  });

  test('[DEL-2] leaves no empty key if another old write comes before it is forgotten', () => {
    store(deleted('a', 10));
    replica.retention.oldest = 15;
    store(deleted('b', 11));
    expect(replica.indexed('cart')).toBeUndefined();
  });

  test('[DEL-2] is taken however old it is while its writer has a version here', () => {
    store(versions(version('a', 1)));
    replica.retention.oldest = 15;
    store({ seen: [['a', 10, [2, 4]]], live: [] });
    expect(replica.state('cart').seen).toEqual([['a', 10, [1, 4]]]);
  });

  test('[REAP-11] [VER-13] is forgotten if the disk loses the only version of its writer', () => {
    const state = versions(version('a', 2), version('b', 1));
    replica.ended(
      store({
        ...state,
        seen: [
          ['a', 10, [1, 2]],
          ['b', 10, [1, 1]],
        ],
      }),
      true,
      0,
    );
    replica.retention.oldest = 15;
    replica.reaped.add(replica.reaped.lacking('cart', deleted('a', 10).seen, 0));
    replica.lost('cart', [['a', 2]]);
    expect(replica.state('cart').seen.map(([actor]) => actor)).toEqual(['b']);
  });

  test('[REAP-9] [VER-13] can come back if the disk loses the only version of its key', () => {
    replica.ended(store({ seen: [['a', 10, [1, 2]]], live: [version('a', 2)] }), true, 0);
    replica.lost('cart', [['a', 2]]);
    store(versions(version('a', 1)));
    expect(replica.state('cart').live).toMatchObject([{ dot: ['a', 1] }]);
  });

  test('[VER-5] is forgotten if corrected dates put too many writers after it', () => {
    const few = replicaWith({ ...limits, writersMax: 2 });
    open(few, opened());
    for (const [writer, at] of [
      ['a', 10],
      ['b', 30],
      ['c', 30],
    ] as const)
      few.merge('cart', deleted(writer, at), asCopy);
    // Of a deleted key, only the latest date would move.
    few.merge('cart', { seen: [['c', 30, [2, 2]]], live: [version('c', 2)] }, asCopy);
    few.stalled();
    few.date('cart', 1000, { from: 20, by: 0 });
    expect(few.state('cart').seen.map(([actor]) => actor)).toEqual(['b', 'c']);
  });

  test('[VER-5] is remembered for the last writers, if there are too many', () => {
    const few = replicaWith({ ...limits, writersMax: 3 });
    open(few, opened());
    for (let at = 0; at < 10; at++) few.merge('cart', deleted(`w${at}`, at * 100), asCopy);
    expect(few.state('cart').seen.map(([actor]) => actor)).toEqual(['w7', 'w8', 'w9']);
    expect(few.merge('cart', deleted('w1', 100), asCopy)).toBe(few.uncommitted('cart'));
    expect(few.state('cart').seen).toHaveLength(3);
  });
});

describe('a storage that is opened again', () => {
  test('[STO-2] is the truth: writes on their way to the old one are void', () => {
    const write = put();
    const kept = versions(version('x', 1));
    open(replica, opened([['kept', { ...kept, hintFor: [] }]], 5));
    expect([dots(), dots('kept'), replica.epoch]).toEqual([[], ['x:1'], 5]);
    replica.ended(write, true, 0);
    replica.ended(write, false, 0);
    expect([dots(), dots('kept')]).toEqual([[], ['x:1']]);
  });
});

test('[VER-13] keeps the rest when a value is lost, and counts that one as not seen', () => {
  const state = versions(version('x', 2), version('x', 3), version('y', 1));
  replica.ended(store(state), true, 0);
  replica.lost('cart', [['x', 2]]);
  expect(dots()).toEqual(['x:3', 'y:1']);
  expect(batch()?.writes).toMatchObject([{ drop: [['x', 2]] }]);
  const { seen } = replica.state('cart');
  expect([covers(seen, ['x', 2]), covers(seen, ['x', 3])]).toEqual([false, true]);
  expect(replica.losses.of(replica.place('cart').partition)).toBeGreaterThan(0);
  store(state);
  expect(dots()).toEqual(['x:2', 'x:3', 'y:1']);
});

test('[VER-8] of two writes under one dot, all nodes keep the same one', () => {
  const [older, newer] = [version('a', 1), { ...version('a', 1), size: 1, time: 5, value: value.slice(1) }];
  const both = [
    [older, newer],
    [newer, older],
  ].map((order) => {
    const one = replicaWith(limits);
    open(one, opened());
    for (const each of order) one.merge('cart', versions(each), asCopy);
    const [kept] = one.state('cart').live;
    return [kept, kept && one.writes.value('cart', kept)];
  });
  expect(both).toEqual([newer, newer].map((each) => [metadataOf(each), each.value]));
  expect(merge<Version>(versions(older), versions(newer)).live).toEqual([newer]);
});
