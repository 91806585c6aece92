/** Shutting devices out of a room ([SEC-21]). */
import type { Store } from '../api/api.ts';

/** The key under which a store takes this request. A copy of the store, such as a component's, takes it too. */
export const revokePort: unique symbol = Symbol.for('tabring.revoke');

/**
 * Shuts all other devices out of the room, as after the loss of a phone. Resolves with the new secret, which `onSecret` gets too. Unlike
 * `rotate()`, it tells that only to the server's keeper and to the tabs of this browser profile. So send the new invitation to all who stay:
 * their own changes come along when they open it.
 *
 * Rejects with a KeepError if the server is out of reach or of an earlier version, or if another device has replaced the invitation. Also
 * rejects with a StorageError or a ClosedError, and with a TypeError if the store has no secret, or only a keeper's.
 */
export async function revokeInvitation(store: Pick<Store<unknown>, 'closed'>): Promise<string> {
  const port: (() => Promise<string>) | undefined = Reflect.get(Object(store), revokePort);
  if (port === undefined)
    throw new TypeError('revokeInvitation: the first argument is no store: pass the result of `await openStore(…)`');
  store.closed.throwIfAborted();
  return port();
}
