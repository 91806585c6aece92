/** Reads the shards of the reaped set, which are rows of JSON in `meta`. A damaged shard is left out: every member has a copy. */

import type { Seen } from '../core/dynamo/version/seen.ts';
import type { UnparsedShard } from '../core/forgetting/reaped-shard.ts';
import type { ReapedShard } from '../core/storage.ts';
import { soundShard } from '../wire/stored.ts';
import type { Sqlite } from './sqlite.ts';

export function shardsIn(sqlite: Sqlite): ReapedShard[] {
  const rows = sqlite.prepare("select value from meta where name like 'reaped %' and json_valid(value)").all();
  return rows.map((row) => JSON.parse(Object(row).value));
}

/** For a keeper that wakes ([REAP-12]). `digests`: those of its summary, by shard. */
export function unparsedShardsIn(sqlite: Sqlite, digests: readonly string[]): UnparsedShard[] {
  const rows = sqlite.prepare("select name, value from meta where name like 'reaped %'").all();
  return digests.flatMap((digest, shard) => {
    const row = rows.find((each) => Object(each).name === `reaped ${shard}`);
    return row === undefined ? [] : [unparsed(shard, digest, String(Object(row).value))];
  });
}

const unparsed = (shard: number, digest: string, json: string): UnparsedShard => ({
  shard,
  digest,
  get records() {
    return recordsIn(json);
  },
  find(fingerprint) {
    // A record reads ["fingerprint",date,[spans]].
    const start = json.indexOf(`["${fingerprint}"`);
    if (start < 0) return undefined;
    const record = json.slice(start, json.indexOf(']]', start) + 2);
    return recordsIn(`{"shard":${shard},"records":[${record}]}`)[0];
  },
});

function recordsIn(json: string): Seen {
  try {
    return soundShard(JSON.parse(json))?.records ?? [];
  } catch {
    return [];
  }
}
