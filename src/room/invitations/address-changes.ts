/** Follows the changes of an open page's address, and keeps the invitations of a logout out of it. */
import { noteFollowed } from '../../api/followed-link.ts';
import { replaceAddress } from './address.ts';
import { roomOfLink } from './invitation.ts';
import { isLoggedOut, removeMark } from './logged-out.ts';

/** The fields that are used of the Navigation API's event. */
interface NavigateEvent extends Event {
  readonly hashChange: boolean;
  readonly navigationType: 'push' | 'replace' | 'reload' | 'traverse';
  readonly destination: { readonly url: string };
}

/** Only the Navigation API tells a link that is followed within the page from the Back button. Its event comes before `hashchange`. */
export function watchLinks(): void {
  const { navigation }: { navigation?: EventTarget } = Object(globalThis);
  navigation?.addEventListener?.('navigate', navigates);
}

/** A further call adds no listener. */
export function watchAddress(): void {
  globalThis.addEventListener?.('hashchange', hashChanged);
  // Another tab has logged out, perhaps while this page was in the browser's cache.
  for (const type of ['storage', 'pageshow']) globalThis.addEventListener?.(type, dropLoggedOut);
}

function navigates(event: Event): void {
  const { hashChange, navigationType, destination } = event as NavigateEvent;
  if (hashChange && navigationType !== 'traverse') removeMark(roomOfLink(destination.url));
}

function hashChanged({ newURL }: HashChangeEvent): void {
  if (isLoggedOut(roomOfLink(newURL))) dropLoggedOut();
  else noteFollowed(newURL);
}

function dropLoggedOut(): void {
  if (isLoggedOut(roomOfLink(location.hash))) replaceAddress({ hash: '' });
}
