/**
 * The invitation with which the page was loaded. A router may remove the hash before the page opens its room, as Nuxt does while
 * it hydrates. So this module notes the hash when it is imported.
 *
 * The invariant: the hash counts only if the user has just followed it, and only until the page has dealt with it. So it undoes no logout
 * and no change to another room.
 */
import { takeFollowed } from '../../api/followed-link.ts';
import { watchLinks } from './address-changes.ts';
import { type Invitation, readInvitation as read, roomOfLink } from './invitation.ts';
import { removeMark } from './logged-out.ts';

export interface LoadedAddress {
  /** The hash of the address when the page imported Tabring. */
  readonly hash: string;
  /** False after a reload or the Back button, which load whatever the tab's history has: that may be the previous account's room. */
  readonly isFollowed: boolean;
  /** The page has passed the hash to `readInvitation`. It may then remove the hash on purpose, as when its user declines. */
  readonly isRead: boolean;
  /**
   * The hash of the browser's navigation entry. It shows that a router was quicker than the import, but must open no room: in WebKit,
   * the entry of a cached page can have the hash of an earlier visit.
   */
  readonly reportedHash: string;
}

/** A page may have several copies of this module. */
const key = Symbol.for('tabring.loaded-address');
const page: typeof globalThis & { [key]?: { loaded?: LoadedAddress | undefined } } = globalThis;

/** The DOM of a test has none, and may lack the method. */
export const navigationEntry = (): { readonly name: string; readonly type?: string } | undefined =>
  globalThis.performance?.getEntriesByType?.('navigation')?.[0];

function loadedNow(): LoadedAddress {
  const entry = navigationEntry();
  const hash = globalThis.location?.hash ?? '';
  const isNoted = hash !== '' && takeFollowed() === hash;
  const isFollowed = entry?.type === 'navigate' || isNoted;
  // Neither can wait for `pageInvitation`: the page may first show its login, and reload.
  if (isFollowed) removeMark(roomOfLink(hash));
  watchLinks();
  return {
    hash,
    isFollowed,
    isRead: false,
    reportedHash: /#.*/s.exec(entry?.name ?? '')?.[0] ?? '',
  };
}

page[key] ??= { loaded: loadedNow() };
const state = page[key];

/** Empty once the invitation is spent. */
export const loadedHash = (): string => state.loaded?.hash ?? '';

/** Spends the invitation, so only the first call returns the address. */
export function takeLoaded(): LoadedAddress | undefined {
  const { loaded } = state;
  state.loaded = undefined;
  return loaded;
}

/**
 * Reads an invitation from `location.hash`, from a whole link, or from a message with one. The link may be broken into lines, be encoded
 * once more, or have tracking parameters. Throws an InvitationError.
 */
export function readInvitation(text: string | URL): Invitation {
  const { loaded } = state;
  if (loaded?.hash && String(text).includes(loaded.hash)) state.loaded = { ...loaded, isRead: true };
  return read(text);
}
