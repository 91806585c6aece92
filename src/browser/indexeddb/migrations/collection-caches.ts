/**
 * Reads the database in which 1.0.0 kept the copies of a room's collections ([HOLD-9]). A copy may be the last holder of an item.
 * The invariant: the database is deleted only when the node has committed all its sound records.
 *
 *   buckets   [prefix, number] → { rows, checksum }, where `rows` is the JSON of a list of [id, texts, dots, context]
 */
import { deleteDB, openDB, unwrap } from 'idb';
import { withTimeout } from '../../../async/timeout.ts';
import { checksumOf, utf8Of } from '../../../core/basics/utf8.ts';
import { dotName } from '../../../core/ids.ts';
import type { PagedState } from '../../../core/message.ts';
import type { Copies } from '../../../runtime/host.ts';
import { decodeToken } from '../../../wire/token.ts';
import { readAtOnce } from '../reading.ts';

/** In ms. A frozen tab that has the database open delays its deletion, which the browser then completes by itself. */
const deletionMs = 1000;

/** In ms. If the database has not answered by then, the store opens without it. */
const answerMs = 5000;

/** The keys that the node merges in one step. */
const keysAtOnce = 500;

type Row = [id: string, texts: readonly string[], dots: readonly string[], context: string];

/** `prefixes`: those of the room's namespace, also under earlier secrets. `existing`: the names of the profile's databases. */
export function copiesOf(prefixes: readonly string[], existing: readonly string[]): Copies {
  // The prefix of 0.1.0 is left out, since the rooms of several servers share it.
  const names = prefixes.filter((prefix) => !prefix.startsWith('tabring/')).map((prefix) => `copies of ${prefix}`);
  // A browser that has no list of its databases tries each name.
  const present = typeof indexedDB.databases === 'function' ? names.filter((name) => existing.includes(name)) : names;
  return {
    areThere: present.length > 0,
    moveTo: async (hold) => void (await Promise.allSettled(present.map((name) => move(name, hold)))),
    remove: async () => void (await Promise.allSettled(names.map(remove))),
  };
}

const remove = async (name: string): Promise<void> => withTimeout(deletionMs, deleteDB(name), () => undefined);

async function move(name: string, hold: Parameters<Copies['moveTo']>[0]): Promise<void> {
  const records = await withTimeout(answerMs, read(name), () => undefined);
  if (records === undefined) return;
  const rowsByPrefix = new Map<string, Row[]>();
  for (const [prefix, record] of records)
    rowsByPrefix.set(prefix, [...(rowsByPrefix.get(prefix) ?? []), ...rowsIn(prefix, record)]);
  for (const [prefix, rows] of rowsByPrefix) {
    for (let at = 0; at < rows.length; at += keysAtOnce) {
      const states = rows.slice(at, at + keysAtOnce).flatMap((row) => stateOf(prefix, row) ?? []);
      await hold(prefix, states);
    }
  }
  await remove(name);
}

/** Rejects if there is no such database, and makes none. */
async function read(name: string): Promise<(readonly [prefix: string, record: unknown])[]> {
  const database = await openDB(name, 1, {
    upgrade(_, __, ___, transaction) {
      transaction.done.catch(() => undefined);
      transaction.abort();
    },
  });
  try {
    const [keys, records] = (await readAtOnce(unwrap(database), ['buckets'], (transaction) => [
      transaction.objectStore('buckets').getAllKeys(),
      transaction.objectStore('buckets').getAll(),
    ])) as [IDBValidKey[], unknown];
    if (!Array.isArray(records)) throw new Error('the browser cannot read the copies');
    return keys.map((key, at) => [String(Object(key)[0]), records[at]]);
  } finally {
    database.close();
  }
}

/** A damaged record has no rows. */
function rowsIn(prefix: string, record: unknown): Row[] {
  const { rows, checksum } = Object(record);
  return typeof rows === 'string' && checksum === (checksumOf(rows) ^ checksumOf(prefix)) ? JSON.parse(rows) : [];
}

/** Undefined if a value was no text, of which the copy kept nothing. A node that has the write keeps its own time ([VER-8]). */
function stateOf(prefix: string, [id, texts, dots, context]: Row): PagedState | undefined {
  const key = prefix + id;
  const state = decodeToken(context, key);
  if (state === undefined) return undefined;
  const live = state.live.map(({ dot }) => {
    const value = utf8Of(texts[dots.indexOf(dotName(dot))] ?? '');
    return { dot, size: value.length, time: 0, value };
  });
  return live.every(({ size }) => size > 0) ? { key, seen: state.seen, live } : undefined;
}
