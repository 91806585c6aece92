// The hook alone cannot remove a guest, whose open tab syncs directly with other tabs. So the backend revokes the list's invitation.
import { openStore, revokeInvitation } from 'tabring/node';
import { guestsOf, listsOf, pausedOf, removeGuest } from './accounts.js';

/** The last revocation of each owner's list. The next one needs its secret. */
const revocations = new Map();

/** If the invitation cannot be revoked, this rejects and the guest stays, so that the owner can try again. */
export function unshare(owner, guest, signaling) {
  const next = () => revoke(owner, guest, signaling);
  revocations.set(owner, Promise.resolve(revocations.get(owner)).then(next, next));
  return revocations.get(owner);
}

async function revoke(owner, guest, signaling) {
  if (![...guestsOf(owner), ...pausedOf(owner)].includes(guest)) return;
  const [{ room, secret }] = listsOf(owner);
  const onSecret = (successor) => removeGuest(owner, guest, { room, secret: successor });
  const store = await openStore({ room, secret, signaling, onSecret });
  try {
    // The keeper tells devices about the revocation, so it needs even an unused list. A full or deleted list is revoked all the same.
    await store.keep().catch(console.warn);
    await revokeInvitation(store);
  } finally {
    // This store has written nothing, and must not stay open if the keeper has refused the list.
    await store.close({ force: true });
  }
}
