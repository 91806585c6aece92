import { createSecret } from 'tabring';

/**
 * The options of `openStore` for the room in the address of the page, such as `#/r/~list?s=SECRET`. Without one, the
 * tab returns to the last room of this browser, or makes a new room with this name and a new secret.
 */
export function roomOptions(name) {
  const invitation = location.hash || localStorage.getItem(name) || `#/r/~${name}?s=${createSecret()}`;
  const [path, query] = invitation.replace(/^#(\/r\/)?/, '').split('?');
  const room = decodeURIComponent(path);
  const secret = new URLSearchParams(query).get('s') ?? undefined;
  // By convention, the name of a room with a secret begins with ~.
  const isWhole = room.startsWith('~') ? secret?.length === 43 : room !== '' && secret === undefined;
  if (!isWhole) throw new Error('This invitation is cut off or changed. Ask for the whole link.');

  const showInvitation = (secret) => {
    history.replaceState(null, '', secret ? `#/r/${path}?s=${secret}` : `#/r/${path}`);
    localStorage.setItem(name, location.hash);
  };
  showInvitation(secret);
  return { room, secret, onSecret: showInvitation };
}

// The user has pasted another invitation into the address bar.
addEventListener('hashchange', () => location.reload());

document.querySelector('#invite').addEventListener('click', async ({ target }) => {
  try {
    await navigator.clipboard.writeText(location.href);
    target.textContent = 'Invitation copied';
  } catch {
    // Pages have a clipboard only on https and on localhost.
    prompt('Copy this invitation:', location.href);
  }
});
