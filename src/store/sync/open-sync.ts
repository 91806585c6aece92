import type { Store } from '../../api/api.ts';
import { internalsOf } from '../internals.ts';
import type { Sync } from './api.ts';

/**
 * Says whether the writes of this device are saved elsewhere, and whom this tab reaches. The store may have any codec.
 * Each call for a store returns the same object, which needs no closing. Throws a TypeError if the argument is no store.
 */
export function openSync(store: Pick<Store<unknown>, 'closed'>): Sync {
  return internalsOf(store, 'openSync').sync();
}
