// The browser remembers the current account with its invitations, so that the page opens offline.
const loggedOut = 'null';

/** `{ user, lists, guests, paused, guestsBySecret }`, or null. */
export const remembered = () => JSON.parse(localStorage.getItem('account'));

/** Rejects with a message for the user. */
export async function post(path, fields = {}) {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(fields) };
  const response = await fetch(`/api/${path}`, request).catch(() => undefined);
  if (!response || response.status >= 500) throw new Error('The server cannot be reached. Try again later.');
  if (!response.ok) throw new Error(await response.text());
}

const changed = new EventTarget();

/** Asks the backend for the account, and remembers it. Resolves with 'ok', 'ended' or 'unknown'. */
export async function refreshAccount() {
  const before = localStorage.getItem('account');
  const response = await fetch('/api/account', { signal: AbortSignal.timeout(30_000) }).catch(() => undefined);
  const account = response?.ok && (await response.json().catch(() => undefined));
  // A tab may have logged out meanwhile, or have a newer answer.
  if (before === loggedOut || localStorage.getItem('account') !== before) return 'unknown';
  if (!account) return response?.status === 401 ? 'ended' : 'unknown';
  // A restored backend needs to know who still had access under a newer invitation.
  const guestsBySecret = { ...remembered()?.guestsBySecret, [account.lists[0].secret]: account.guests };
  localStorage.setItem('account', JSON.stringify({ ...account, guestsBySecret }));
  changed.dispatchEvent(new Event('change'));
  return 'ok';
}

/** Resolves with null if the user must log in. A remembered account does not wait for the network. */
export async function currentAccount() {
  if (localStorage.getItem('account') === loggedOut) {
    // After a logout without a network, the next visit tries again.
    await fetch('/api/logout', { method: 'POST', signal: AbortSignal.timeout(5000) }).catch(() => undefined);
    return null;
  }
  if (!remembered()) await refreshAccount();
  return remembered();
}

export const forgetAccount = () => localStorage.removeItem('account');

export async function logIn(fields) {
  await post('login', fields);
  forgetAccount();
}

/** Forgets the invitations. The rooms stay on this device, since they may have unsynced edits. */
export const logOut = () => localStorage.setItem('account', loggedOut);

export const hasLoggedOut = () => localStorage.getItem('account') === loggedOut;

/** Calls the listener when any tab may have changed the account, also if this page was in the back/forward cache. */
export function onAccount(listener) {
  changed.addEventListener('change', listener);
  addEventListener('pageshow', listener);
  addEventListener('storage', ({ key }) => (key === 'account' || key === null) && listener());
}
