/** Holding a prefix without watching it, and releasing it ([HOLD-1]). */
import type { Store } from '../../api/api.ts';
import type { HoldPort } from '../edge/holds.ts';
import { internalsOf } from '../internals.ts';
import { checkKey } from '../validation.ts';

/** The codec of the store does not matter. */
type AnyStore = Pick<Store<unknown>, 'closed'>;

/**
 * Makes this tab's node store all keys that begin with `prefix`, whoever owns them. Its gets and watches then find these keys also
 * while it is alone. It passes them on to the tabs that it meets, and refills owners and keepers that lack some. The hold lasts through
 * reloads, until `releasePrefix`. A collection holds its prefix by itself.
 *
 * Resolves when the hold is on disk; the keys follow. Rejects with a KeyError, a StorageError, a ClosedError, or an
 * OverloadedError if the tab holds too many prefixes.
 */
export async function holdPrefix(store: AnyStore, prefix: string): Promise<void> {
  return portOf('holdPrefix', store, prefix)({ kind: 'hold', prefix });
}

/**
 * Ends the hold of exactly this prefix, as soon as no collection or watch of the store uses it. The node drops each key that it does not
 * own once its owners have it, so nothing is lost. Rejects as `holdPrefix` does.
 */
export async function releasePrefix(store: AnyStore, prefix: string): Promise<void> {
  return portOf('releasePrefix', store, prefix)({ kind: 'release', prefix });
}

function portOf(caller: string, store: AnyStore, prefix: string): HoldPort {
  const port = internalsOf(store, caller).hold;
  if (prefix !== '') checkKey(prefix);
  return port;
}
