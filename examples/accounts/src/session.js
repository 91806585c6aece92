// The browser remembers the current account with its invitations, so that the page opens offline.
const loggedOut = 'null';
const remembered = () => JSON.parse(localStorage.getItem('account'));

/** Rejects with a message for the user. */
export async function post(path, fields = {}) {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(fields) };
  const response = await fetch(`/api/${path}`, request).catch(() => undefined);
  if (!response || response.status >= 500) throw new Error('The server cannot be reached. Try again later.');
  if (!response.ok) throw new Error(await response.text());
}

/** Resolves with `{ user, lists }`, or with null if the user must log in. */
export async function currentAccount() {
  if (localStorage.getItem('account') === loggedOut) {
    // After a logout without a network, the next visit tries again.
    await fetch('/api/logout', { method: 'POST', signal: AbortSignal.timeout(5000) }).catch(() => undefined);
    return null;
  }
  const signal = remembered() && AbortSignal.timeout(5000);
  const response = await fetch('/api/account', { signal }).catch(() => undefined);
  const account = response?.ok && (await response.json().catch(() => undefined));
  // Another tab may have logged out meanwhile.
  if (localStorage.getItem('account') === loggedOut) return null;
  if (account) localStorage.setItem('account', JSON.stringify(account));
  if (response?.status === 401) localStorage.removeItem('account');
  return remembered();
}

export async function logIn(fields) {
  await post('login', fields);
  localStorage.removeItem('account');
}

/** Forgets the invitations. The rooms stay on this device, since they may have unsynced edits. */
export const logOut = () => localStorage.setItem('account', loggedOut);

/** Calls the listener when another tab has logged in or out, also if this page was in the back/forward cache. */
export function onOtherUser(user, listener) {
  for (const type of ['storage', 'pageshow']) addEventListener(type, () => remembered()?.user === user || listener());
}
