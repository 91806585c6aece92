/** Faults while a store takes over the copies of 1.0.0. e2e/compatibility has profiles that 1.0.0 itself has written. */
import { openDB } from 'idb';
import { expect, test } from 'vitest';
import { checksumOf } from '../../../core/basics/utf8.ts';
import { seenOf } from '../../../core/dynamo/version/seen.ts';
import { dotName } from '../../../core/ids.ts';
import { encodeToken } from '../../../wire/token.ts';
import { copiesOf } from './collection-caches.ts';
import 'fake-indexeddb/auto';

const dot = ['aaaaaaaaaa', 1] as const;

function recordOf(id: string) {
  const context = encodeToken(`todo/${id}`, { seen: seenOf([dot], 0), live: [{ dot }] });
  const rows = JSON.stringify([[id, ['{"title":"tea"}'], [dotName(dot)], context]]);
  return { rows, checksum: checksumOf(rows) ^ checksumOf('todo/') };
}

const databases = async (): Promise<string[]> => (await indexedDB.databases()).flatMap(({ name }) => name ?? []);

test('[HOLD-9] a copy stays until the node has committed it, and a damaged record costs only its own items', async () => {
  const database = await openDB('copies of room', 1, { upgrade: (made) => void made.createObjectStore('buckets') });
  for (const [at, record] of [recordOf('a'), { ...recordOf('b'), checksum: 0 }, 7, recordOf('c')].entries())
    await database.put('buckets', record, ['todo/', at]);
  database.close();
  const copies = copiesOf(['new secret', 'room'], await databases());

  await copies.moveTo(() => Promise.reject(new Error('the disk is full')));
  expect(await databases()).toEqual(['copies of room']);

  const held: string[] = [];
  await copies.moveTo(async (prefix, states) => void held.push(prefix, ...states.map(({ key }) => key)));
  expect([held, await databases()]).toEqual([['todo/', 'todo/a', 'todo/c'], []]);
});
