import { expect, test, vi } from 'vitest';
import { ReapedSet } from '../core/forgetting/reaped-set.ts';
import { limits } from '../core/limits.ts';
import { unparsedShardsIn } from './shards.ts';
import type { Sqlite } from './sqlite.ts';

const write = ['writer', 7, [1, 2, 4, 4]] as const;
const keys = Array.from({ length: 200 }, (_, at) => `key ${at}`);

/** A set with a record for each key, and the same set after a sleep. */
function woken(damage = (json: string) => json) {
  const rows: object[] = [];
  const before = new ReapedSet(
    {
      writeReaped: (shards) =>
        rows.push(...shards.map((each) => ({ name: `reaped ${each.shard}`, value: damage(JSON.stringify(each)) }))),
    },
    limits,
  );
  before.add(keys.flatMap((key) => before.lacking(key, [write], 0)));
  before.save(false);
  const shards = unparsedShardsIn({ prepare: () => ({ all: () => rows }) } as unknown as Sqlite, before.digests());
  const reads = shards.map((shard) => vi.spyOn(shard, 'records', 'get'));
  const after = new ReapedSet({ writeReaped: () => 1 }, limits);
  after.open(shards);
  return { before, after, parsed: () => reads.filter(({ mock }) => mock.calls.length > 0).length };
}

test('[REAP-12] a keeper finds each record without parsing a shard, and parses one to add to it', () => {
  const { before, after, parsed } = woken();
  expect([...keys, 'other'].filter((key) => after.has(key, write))).toEqual(keys);
  expect([after.add([]), after.save(true), after.digest, parsed()]).toEqual([false, undefined, before.digest, 0]);
  for (const set of [before, after]) set.add(set.lacking('other', [write], 0));
  expect([after.digest, parsed()]).toEqual([before.digest, 1]);
  expect(after.oldestFirst).toEqual(before.oldestFirst);
});

test('[REAP-12] [STO-14] a damaged shard has no records, and no longer its digest once it is parsed', () => {
  const { after } = woken((json) => json.replaceAll(',7,', ',?,'));
  expect(keys.filter((key) => after.has(key, write))).toEqual([]);
  after.parse();
  expect(after.digest).toBe('');
});
