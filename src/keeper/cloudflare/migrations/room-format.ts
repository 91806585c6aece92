/**
 * The format of a room's object, in its table `listing` ([EDGE-10]). Up to 1.8.0, a room had format 3, and 3.5 while it had inline
 * values. Format 4 has the same tables, with or without such values.
 */
import type { ObjectSqlite } from '../object-sqlite.ts';

export const roomFormat = 4;

/** Throws for a higher format. */
export function migrateRoom(sqlite: ObjectSqlite, format: number): void {
  if (format > roomFormat) throw new Error('a newer version of Tabring has written this room: deploy that one again');
  try {
    if (format < roomFormat) sqlite.exec('update listing set format = ?', roomFormat);
  } catch {
    // The plan's writes are used up. The room can still be read, and its next opening tries again.
  }
}
