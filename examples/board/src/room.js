import { eraseRoom, pageInvitation, pageLink, pageRooms, revokeInvitation, UnsyncedError } from 'tabring';

/**
 * The options of `openStore` for the room in the address of the page. Without one, the tab returns to the last room of
 * this browser, or makes a new sealed room with this name. If the server runs with --keep, it keeps the room.
 */
export function roomOptions(name, more = {}) {
  const options = { ...pageInvitation(name, { sealed: true }), keep: 'auto', ...more };
  document.querySelector('#remove').addEventListener('click', () => removeRoom(options));
  document.querySelector('#rooms').addEventListener('toggle', () => showRooms(name));
  document.querySelector('#new-room').addEventListener('click', () => {
    pageInvitation(name, { newRoom: true });
    location.reload();
  });
  if (options.readOnly) document.querySelector('#error').textContent = notSealed;
  return options;
}

const notSealed = 'This room is not encrypted, so you can only read it. To write, choose a room under "Rooms".';

async function showRooms(name) {
  const others = (await pageRooms(name)).filter(({ link }) => link !== pageLink(name));
  const lines = others.map(({ link, openedAt }) => {
    const text = openedAt ? `The room that you opened on ${new Date(openedAt).toLocaleString()}` : 'An earlier room';
    const line = document.createElement('p');
    line.append(Object.assign(document.createElement('a'), { href: link, text }));
    return line;
  });
  document.querySelector('#rooms nav').replaceChildren(...lines);
}

async function removeRoom(options) {
  if (!confirm('Remove the room from this device? To return, you need its invitation.')) return;
  try {
    await eraseRoom(options);
  } catch (error) {
    if (!(error instanceof UnsyncedError)) throw error;
    const question = 'Some changes are only on this device. Remove the room, and lose them?';
    if (confirm(question)) await eraseRoom(options, { force: true });
  }
}

async function shutOut(store) {
  if (!confirm('Shut out all other devices? Only those to which you send the new invitation can return.')) return;
  await revokeInvitation(store);
  prompt(
    'The old invitation is void. Send this one to everybody who stays, by a way that the lost device cannot read:',
    location.href,
  );
}

/** Gives the store to the room's buttons, and empties the page when any tab of this browser removes the room. */
export function followRoom(store) {
  document.querySelector('#shut-out').addEventListener('click', () => shutOut(store), { signal: store.closed });
  store.closed.addEventListener('abort', () => {
    if (!store.view().alarms.some(({ code }) => code === 'erased')) return;
    document.body.replaceChildren('The room is removed from this device. Reload the page to continue in another one.');
  });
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
