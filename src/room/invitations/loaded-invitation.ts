/**
 * The invitation with which the page was loaded ([INV-6]). A router may remove the hash before the page opens its room, as Nuxt does while
 * it hydrates. The browser's navigation entry still has it.
 *
 * The invariant: it counts only until the page has dealt with it, so it undoes no logout and no change to another room.
 */
import { type Invitation, readInvitation as read } from './invitation.ts';
import { isOfTab } from './keyring.ts';

/** `read`: the page has passed it to `readInvitation`. A page may have several copies of this module. */
const key = Symbol.for('tabring.loaded-invitation');
const page: typeof globalThis & { [key]?: 'read' | 'spent' } = globalThis;

/** The DOM of a test may lack this method. */
const navigation = (): (PerformanceEntry & { readonly type?: string }) | undefined =>
  globalThis.performance?.getEntriesByType?.('navigation')?.[0];

/** Empty once the invitation is spent. */
export function loadedHash(): string {
  return page[key] === 'spent' ? '' : (/#.*/s.exec(navigation()?.name ?? '')?.[0] ?? '');
}

/** This is decided at the import, since a logout may clear the tab's storage. */
const isReturn = loadedHash() !== '' && navigation()?.type !== 'navigate' && isOfTab(loadedHash());

export interface LoadedAddress {
  readonly hash: string;
  /** A page that has read it may have removed it on purpose, as when its user declines the invitation. */
  readonly isRead: boolean;
  /** A reload or the Back button has loaded the hash that `pageInvitation` wrote. It invites nobody, such as the next account. */
  readonly isReturn: boolean;
}

/** Spends the invitation. */
export function takeLoaded(): LoadedAddress {
  const loaded = { hash: loadedHash(), isRead: page[key] === 'read', isReturn: isReturn && page[key] !== 'spent' };
  page[key] = 'spent';
  return loaded;
}

/**
 * Reads an invitation from `location.hash`, from a whole link, or from a message with one. The link may be broken into lines, be encoded
 * once more, or have tracking parameters. Throws an InvitationError.
 */
export function readInvitation(text: string | URL): Invitation {
  const hash = loadedHash();
  if (hash !== '' && String(text).includes(hash)) page[key] = 'read';
  return read(text);
}
