/** The way to a proxy's login, and back to the room. */
import { replaceAddress } from './address.ts';

/** The page's service worker asks the server for an address with this parameter. */
const parameter = 'tabring-login';
const note = 'tabring/before-login';

/** Whether this page calls `pageInvitation`. No code would give a page with its own router its hash back. */
let restoresHash = false;

/**
 * Loads this page from its server and not from the service worker, so that a proxy can show its login. Afterwards `pageInvitation` returns
 * to the same room, whose unsynced edits have stayed on this device. A page that does not call `pageInvitation` keeps its hash.
 * Close the store first.
 */
export function goToLogin(): void {
  const address = new URL(location.href);
  address.searchParams.set(parameter, String(Date.now()));
  try {
    if (restoresHash) {
      sessionStorage.setItem(note, address.hash);
      // Redirects pass the hash on, so a login page at another site could read the room's secret.
      address.hash = '';
    }
  } catch {
    // The address may have the only copy of the secret.
  }
  location.assign(address);
}

/** Restores the address that the page had before `goToLogin`. */
export function returnFromLogin(): void {
  restoresHash = true;
  const hash = takeNote();
  const search = location.search.replace(new RegExp(`[?&]${parameter}=[^&]*`), '').replace(/^&/, '?');
  if (!hash && search === location.search) return;
  // Some logins add a hash of their own.
  const isKept = !hash || location.hash.startsWith('#/r/');
  replaceAddress({ search, hash: isKept ? location.hash : hash });
}

function takeNote(): string | null {
  try {
    const hash = sessionStorage.getItem(note);
    sessionStorage.removeItem(note);
    return hash;
  } catch {
    return null;
  }
}
