/** The type of store that `useKey` and `KeyController` accept. It is narrower than `Store`, so that test doubles and wrappers keep compiling. */
import type { Store } from '../api/api.ts';

type Needed = 'get' | 'watch' | 'update' | 'delete';
type Unused = Exclude<keyof Store<unknown>, Needed>;

/**
 * A store, as far as following a key needs it. A test double or a wrapper needs only `get`, `watch`, `update` and `delete`, whatever
 * `Store` gains in later versions. It may have the other members of a store, which are not used.
 */
export interface KeyStore<T> extends Pick<Store<T>, Needed>, Partial<Record<Unused, unknown>> {}
