/** Removes what names a room in this tab's web storage and address: notes of its nodes, its links and its secrets. */
import { replaceAddress } from '../../room/invitations/address.ts';
import type { RoomOfLink } from '../../room/invitations/invitation-url.ts';
import { isDangling, roomsInKeyrings, tabFolder } from '../../room/invitations/keyring.ts';
import { loadedHash, takeLoaded } from '../../room/invitations/loaded-invitation.ts';
import { isSecret, keysOf } from '../../room/secret/keys.ts';
import { nodeOf, nodePattern } from './identity.ts';

/** A room on this device. The names of a room with a secret are unknown if it has no record. */
export interface RoomHere {
  readonly prefixes: readonly string[];
  readonly app?: string | undefined;
  readonly room?: string | undefined;
}

/** The room's invitations that `pageInvitation` has opened, and so has put into the browser's history. */
export const invitationsOf = (here: RoomHere): RoomOfLink[] => roomsInKeyrings((link) => leadsTo(here, link));

/** An entry that has more than one link or secret belongs to the application, and stays. */
export function forgetRoom(here: RoomHere): void {
  for (const name of ['localStorage', 'sessionStorage'] as const) {
    try {
      const storage = globalThis[name];
      const keys = Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? '');
      const isOfRoom = (key: string): boolean =>
        here.prefixes.some((prefix) => key.endsWith(prefix)) ||
        leadsTo(here, storage.getItem(key) ?? '') ||
        (key.startsWith(tabFolder) && isDangling(storage.getItem(key) ?? ''));
      for (const key of keys.filter(isOfRoom)) storage.removeItem(key);
      forgetInspected(storage, keys);
    } catch {
      // A storage that is switched off has nothing.
    }
  }
  const namesRoom = (hash: string): boolean => leadsTo(here, hash) || isDangling(hash);
  if (namesRoom(loadedHash())) takeLoaded();
  // With its link in the address, a tab that the browser restores would enter the room again.
  if (globalThis.history && namesRoom(location.hash)) replaceAddress({ hash: '' });
}

/**
 * The inspector notes searches by node. Only those of the tab's nodes in other rooms stay: a tab may have had several nodes in
 * this room, as a duplicated one has.
 */
function forgetInspected(storage: Storage, keys: readonly string[]): void {
  const nodes = new Set(keys.filter((key) => /^tabring.+\/$/s.test(key)).map((prefix) => storage.getItem(prefix)));
  for (const key of keys) {
    const node = nodeOf(key);
    if (key.startsWith('tabring-inspector/') && nodePattern.test(node) && !nodes.has(node)) storage.removeItem(key);
  }
}

/** In characters. Longer values are not looked at. */
const longestLink = 4096;

/** Whether the text is a link of the room, or a secret of it. */
function leadsTo({ prefixes, app = '', room }: RoomHere, text: string): boolean {
  if (text.length > longestLink) return false;
  const isOpen = room !== undefined && !prefixes.some((prefix) => prefix.startsWith('tabring+secret:'));
  if (isOpen) return text.replace(/\?opened=\d+$/, '') === `#/r/${encodeURIComponent(room)}`;
  const [, named = '', secret = text] = /^[^\s"#]*#\/r\/([^/?]+)[^\s"#]*[?&]s=([\w.-]+)$/.exec(text) ?? [];
  if (!isSecret(secret)) return false;
  const end = `/${keysOf(secret, app, room ?? named).room}/`;
  return prefixes.some((prefix) => prefix.endsWith(end));
}
