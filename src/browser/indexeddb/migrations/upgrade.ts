/**
 * The object stores of each version of a node's database, and the change to the present version ([STO-4]).
 *
 *   1   meta, clocks, values    0.1.0
 *   2   meta, entries, values   0.2.0; versions with a context each, reapRecord; the times tombstone and reapMemory
 *   3   meta, entries, values   states: seen, live. It may still have entries of version 2
 *   4   meta, entries, values   deleted keys under `[key]`; packed lists; checksums from 1.8.0 on
 *   5   those of schema.ts      the log. `earlier entries` has the records that compaction has yet to move
 *
 * The invariant: the change of the version touches no key, so it takes little time and space. reader.ts reads the keys.
 *
 * Version 5 has `entries` and no `meta` on purpose. In a tab of 1.8.0, `eraseRoom` then fails, instead of finding no unsynced write.
 */
import { StorageFailure } from '../../../api/ports.ts';
import { resultOf } from '../reading.ts';
import { recordBytes } from '../records.ts';
import { createStores } from '../schema.ts';
import { commitEarly, writeAtOnce } from '../writing.ts';
import { earlierEntries } from './reader.ts';
import { historyFromOne } from './version-one.ts';

const newNames = { meta: 'notes', clocks: earlierEntries, entries: earlierEntries };

/** Runs within the transaction that upgrades a database of this version (0: none) to the present one. */
export function upgrade(database: IDBDatabase, transaction: IDBTransaction, from: number): void {
  for (const [name, newName] of Object.entries(newNames))
    if (database.objectStoreNames.contains(name)) transaction.objectStore(name).name = newName;
  createStores(database);
  if (from === 0) return;
  const notes = transaction.objectStore('notes');
  if (from === 1) {
    const history = notes.get('history');
    history.addEventListener('success', () => {
      const events = resultOf(history);
      if (Array.isArray(events)) notes.put(historyFromOne(events), 'history');
    });
    return;
  }
  // The packed lists were copies of the records.
  notes.delete('packed');
  notes.delete(IDBKeyRange.bound(['pack'], ['pack', []]));
  commitEarly(transaction);
}

/** Fails a write to a database whose upgrade the disk has refused. If the disk takes writes by now, the database counts as lost, so that its node opens it again. */
export async function refuseBeforeUpgrade(database: IDBDatabase): Promise<never> {
  await writeAtOnce(database, ['meta'], false, (transaction) => {
    transaction.objectStore('meta').put(new Uint8Array(recordBytes), 'probe');
    transaction.objectStore('meta').delete('probe');
  });
  throw new StorageFailure('lost', 'the database has not been upgraded yet');
}
