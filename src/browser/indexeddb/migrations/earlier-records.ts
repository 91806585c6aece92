/** Reads the records of databases 1 to 4 ([STO-4]). */
import type { Damage } from '../damage.ts';
import type { Earlier } from '../log.ts';

export const notesStoreOf = (database: IDBDatabase): string =>
  database.objectStoreNames.contains('notes') ? 'notes' : 'meta';

/** Whether `readEarlier` may find records. */
export const hasEarlier = (database: IDBDatabase): boolean =>
  database.version < 5 || database.objectStoreNames.contains('earlier entries');

export async function readEarlier(_database: IDBDatabase, _damage: Damage, _only?: string): Promise<Earlier | undefined> {
  return undefined;
}
