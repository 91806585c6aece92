/** Shutting devices out of a room ([SEC-21]), and what the remaining ones do afterwards ([SEC-22], [SEC-27]). */
import type { Store } from '../../api/api.ts';
import type { Revocation } from '../../api/ports.ts';
import { internalsOf, type RevokePort } from '../internals.ts';

type AnyStore = Pick<Store<unknown>, 'closed'>;

const portOf = (caller: string, store: AnyStore): RevokePort => internalsOf(store, caller).revocations();

/**
 * Shuts all other devices out of the room, as after the loss of a phone. Resolves with the new secret, which `onSecret` gets too. Unlike
 * `rotate()`, it tells that only to the server's keeper and to the tabs of this browser profile. So send the new invitation to all who stay:
 * their data comes along when they open it. In a sealed room, only the new secret reads later values ([SEAL-8]), so keep it.
 *
 * Rejects with a KeepError unless the room's keeper has confirmed it, or the server says that the room has none. If the sync state then says
 * `revoking`, the outcome is unknown, and the device goes on asking. Also rejects with a StorageError or a ClosedError, and with a TypeError if
 * the store is `readOnly`, has no secret, or only a keeper's.
 */
export async function revokeInvitation(store: Pick<Store<unknown>, 'closed'>): Promise<string> {
  return portOf('revokeInvitation', store).revoke();
}

/** The revocation that this device has begun, or by which it has made the present secret. No other device may have that secret yet. */
export function revocationOf(store: Pick<Store<unknown>, 'closed'>): Revocation | undefined {
  return portOf('revocationOf', store).revocation();
}

/**
 * Decides about the keys that the sync state counts as `setAside`. Ask the user first: a device that was shut out may have written them.
 * 'bring' adds their versions to the room, and deletes no key. 'discard' deletes them from this device. Rejects with a StorageError or a
 * ClosedError, and with a TypeError if the store is `readOnly`.
 */
export async function resolveSetAside(
  store: Pick<Store<unknown>, 'closed'>,
  decision: 'bring' | 'discard',
): Promise<void> {
  if (decision !== 'bring' && decision !== 'discard')
    throw new TypeError("resolveSetAside: the second argument must be 'bring' or 'discard'");
  return portOf('resolveSetAside', store).decide(decision);
}

/**
 * If the sync state says `branched`, moves the data of the other branch into this room, and revokes that branch's invitation. Ask the user first
 * whether the present invitation comes from a member who stays: a device that was shut out can make such an invitation too. The branch's deletes
 * come along too. Data that such a device may have changed is set aside instead. Rejects as `resolveSetAside` does.
 */
export async function joinBranches(store: Pick<Store<unknown>, 'closed'>): Promise<void> {
  return portOf('joinBranches', store).joinBranches();
}
