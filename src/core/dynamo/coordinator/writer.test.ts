import { expect, test } from 'vitest';
import { limits } from '../../limits.ts';
import { Random } from '../../step/random.ts';
import { seenOf } from '../version/seen.ts';
import { Writer } from './writer.ts';

function open(epoch = 1, seed = 1, most = 3): Writer {
  const writer = new Writer({ ...limits, countedKeys: most }, new Random(seed));
  writer.open({ storeId: 'store', epoch });
  return writer;
}

test('[VER-1] a writer numbers its writes of each key from 1', () => {
  const writer = open();
  const dots = ['a', 'a', 'b', 'a'].map((key) => writer.next(key, []));
  expect(dots).toEqual([1, 2, 1, 3].map((seq) => [writer.actor, seq]));
});

test('[VER-1] no opening of a storage, and no copy of it, reuses the name of a writer', () => {
  const names = [open(1, 1), open(2, 1), open(1, 2), open(2, 2)].map(({ actor }) => actor);
  expect(new Set(names).size).toBe(4);
  for (const name of names) expect(name).toMatch(/^[a-z2-7]{10}$/);
});

test('[VER-1] a writer with too many keys to count takes another name', () => {
  const writer = open();
  const dots = Array.from({ length: 40 }, (_, at) => `${at % 5} ${writer.next(`key${at % 5}`, []).join()}`);
  expect(new Set(dots).size).toBe(40);
});

test('[VER-11] a writer that rewrites 100,000 keys keeps its name', () => {
  const writer = open(1, 1, limits.countedKeys);
  const { actor } = writer;
  const keys = [...Array.from({ length: 100_000 }, (_, at) => `key${at}`), 'long'.repeat(100), 'long'.repeat(101)];
  for (const round of [1, 2]) {
    const dots = new Set(keys.map((key) => writer.next(key, []).join()));
    expect([...dots]).toEqual([`${actor},${round}`]);
  }
});

test('[VER-20] a writer gives up a name under which a peer has made up a write', () => {
  const writer = open();
  const { actor } = writer;
  const [other] = writer.next('key', [seenOf([[actor, 1]], 0)]);
  expect(other).not.toBe(actor);
  expect(writer.next('key', [])).toEqual([other, 2]);
});
