import type { Store } from '../api/api.ts';

/**
 * A store, as far as following a key needs it. A test double or a wrapper needs only `get`, `watch`, `update` and `delete`, whatever
 * `Store` gains in later versions. It may have the other members of a store, which are not used.
 */
export type KeyStore<T> = Pick<Store<T>, 'get' | 'watch' | 'update' | 'delete'> &
  Partial<Record<keyof Store<unknown>, unknown>>;
