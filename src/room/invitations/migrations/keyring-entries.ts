/** Before the keyring, a browser remembered only two links for a page: its last room, and the last that it had made. */
import type { RoomOfLink } from '../invitation-url.ts';

interface Entries {
  has(room: RoomOfLink): boolean;
  add(room: RoomOfLink, openedAt: number): void;
}

/** Gives each of these rooms an entry, before a further room replaces its link. */
export function migrateToKeyring(remembered: readonly (RoomOfLink | undefined)[], keyring: Entries): void {
  for (const room of remembered) if (room !== undefined && !keyring.has(room)) keyring.add(room, 0);
}
