/** The writes that Tabring makes of its own accord. They never make the page ask before it closes. */
import type { ByteStore, Store } from '../../api/api.ts';
import { attachmentsOf } from '../internals.ts';

export const asUpkeep = <T>(store: object, write: () => T): T => attachmentsOf(store).unsynced().saving.asUpkeep(write);

/** The store's bytes, for puts and deletes that are all upkeep, or that their caller counts itself. */
export const upkeepOf = (store: Pick<Store<unknown>, 'bytes'>): ByteStore => ({
  ...store.bytes,
  put: (...given) => asUpkeep(store, () => store.bytes.put(...given)),
  delete: (...given) => asUpkeep(store, () => store.bytes.delete(...given)),
});
