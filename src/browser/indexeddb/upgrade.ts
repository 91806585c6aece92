/**
 * The contents of each version of a node's database, and the upgrade to the next one ([STO-4]).
 *
 *   1   meta, clocks, values    0.1.0
 *   2   meta, entries, values   0.2.0; versions with a context each, reapRecord; the times tombstone and reapMemory
 *   3   meta, entries, values   states: seen, live. Entries of version 2 stay as they are, and are upgraded as they are read
 *                               (src/wire/stored-legacy.ts)
 *   4   meta, entries, values   deleted keys under `[key]`. Those of version 3 move there at their next write
 *
 * The invariant: an upgrade runs within IndexedDB's transaction for it, so that a database is of one version as a whole,
 * whatever ends the tab. A record that does not fit its version is kept as it is, and is found damaged when it is read.
 */
import { wrap } from 'idb';
import { joinSeen } from '../../core/version/seen.ts';
import { partOf } from '../../core/version/state.ts';
import { soundEntry } from '../../wire/stored.ts';
import { createStores } from './schema.ts';

/** Runs within the transaction that upgrades a database of this version (0: none) to the present one. */
export async function upgrade(database: IDBDatabase, transaction: IDBTransaction, from: number): Promise<void> {
  if (from < 1) {
    createStores(database);
    return;
  }
  if (from < 2) await fromOne(database, transaction);
}

async function fromOne(database: IDBDatabase, transaction: IDBTransaction): Promise<void> {
  const entries = database.createObjectStore('entries');
  const before = wrap(transaction);
  for await (const { key, value } of before.objectStore('clocks')) entries.put(entryOf(value), key);
  database.deleteObjectStore('clocks');
  const history: unknown = await before.objectStore('meta').get('history');
  if (Array.isArray(history)) transaction.objectStore('meta').put(history.map(eventOf), 'history');
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

function entryOf(stored: unknown): unknown {
  if (!isObject(stored) || !('clocks' in stored)) return stored;
  const { clocks, owners, grave } = stored;
  const entry = soundEntry({ versions: versionsOf(clocks), hintFor: owners });
  if (entry === undefined) return stored;
  // The state of the key when some of it was reaped. A version that was there then is there still, or was replaced since.
  const reaped = isObject(grave) ? soundEntry({ versions: versionsOf(grave.clocks), hintFor: [] }) : undefined;
  return reaped ? { ...entry, seen: joinSeen(entry.seen, partOf(reaped, []).seen) } : entry;
}

function versionsOf(clocks: unknown): unknown {
  if (!Array.isArray(clocks)) return clocks;
  return clocks.map((clock: unknown) => {
    if (!isObject(clock)) return clock;
    const { context, beyond, ...rest } = clock;
    return { ...rest, context: { vector: context, dots: beyond } };
  });
}

function eventOf(event: unknown): unknown {
  if (!isObject(event)) return event;
  if (event.kind === 'checkpoint' && 'config' in event) return { ...event, config: eventOf(event.config) };
  if (event.kind !== 'config' || !isObject(event.times)) return event;
  const { grace, grave, ...times } = event.times;
  return { ...event, times: { ...times, tombstone: grace, reapMemory: grave } };
}
