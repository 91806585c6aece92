/** Reads the notes of a node's database, whatever its version. */
import { historyIn, notesStoreOf } from './migrations/reader.ts';
import { readAtOnce, readRecords } from './reading.ts';

/** The name of the note with an ending page's open commits ([STO-44]). The next epoch removes it. */
export const lastCommitsNote = 'last commits';

/** As `readRecords`. */
export async function readStoredNotes(database: IDBDatabase, names: readonly string[]): Promise<unknown[]> {
  const store = notesStoreOf(database);
  const notes = await readRecords(
    database,
    names.map((name) => [store, name]),
  );
  return notes.map((note, at) => (names[at] === 'history' ? historyIn(database, note) : note));
}

/** The shards of the reaped set, unchecked. None if they cannot be read. */
export async function readStoredShards(database: IDBDatabase): Promise<unknown[]> {
  const store = notesStoreOf(database);
  const [records] = await readAtOnce(database, [store], (transaction) => [
    transaction.objectStore(store).getAll(IDBKeyRange.bound('reaped ', 'reaped ~')),
  ]).catch(() => []);
  return Array.isArray(records) ? records : [];
}

export const isNotesStore = (database: IDBDatabase, store: string): boolean => store === notesStoreOf(database);
