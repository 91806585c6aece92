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

/** Whether a reload or the Back button has loaded a hash. */
const isRevisit = (): boolean => loadedHash() !== '' && navigation()?.type !== 'navigate';

/** This is decided at the import, since a logout may clear the tab's storage. */
const isReturn = isRevisit() && isOfTab(loadedHash());

/** The browser records an input only after the next paint, which is too late for a login by one click. */
let hasSeenInput = false;
if (isRevisit()) {
  const seen = (): void => {
    hasSeenInput = true;
  };
  for (const type of ['pointerdown', 'keydown'])
    globalThis.addEventListener?.(type, seen, { capture: true, once: true });
}

/** Also knows the inputs before the import. `hasBeenActive` comes second, since a browser may carry it over from the page before. */
const hasRecordedInput = (): boolean =>
  globalThis.PerformanceObserver?.supportedEntryTypes?.includes('first-input')
    ? performance.getEntriesByType('first-input').length > 0
    : globalThis.navigator?.userActivation?.hasBeenActive === true;

export interface LoadedAddress {
  readonly hash: string;
  /** A page that has read it may have removed it on purpose, as when its user declines the invitation. */
  readonly isRead: boolean;
  /** A reload or the Back button has loaded the hash that `pageInvitation` wrote. It invites nobody, such as the next account. */
  readonly isReturn: boolean;
  /**
   * The user has acted since a reload or the Back button loaded the hash, and may have logged in. The hash may be the previous account's,
   * even if the tab's storage does not have it: a logout may have cleared that.
   */
  readonly isStale: boolean;
}

/** Spends the invitation. */
export function takeLoaded(): LoadedAddress {
  const loaded = {
    hash: loadedHash(),
    isRead: page[key] === 'read',
    isReturn: isReturn && page[key] !== 'spent',
    isStale: isRevisit() && (hasSeenInput || hasRecordedInput()),
  };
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
