/** One component's use of the sync state ([SYNC-10]). */
import type { Store } from '../api/api.ts';
import type { Sync, SyncState } from '../store/sync/api.ts';
import { openSync } from '../store/sync/open-sync.ts';

/** The state while the store opens, and the one that a server renders. */
export const checking: SyncState = {
  saved: 'checking',
  unsynced: 0,
  reach: 'nobody',
  keeper: 'none',
  waiting: false,
  replaced: false,
  syncedAt: undefined,
  freshness: 'stale',
  heardAt: undefined,
};

export interface SyncUse {
  readonly now: Sync['snapshot'];
  readonly follow: (changed: () => void) => () => void;
}

const withoutStore: SyncUse = { now: () => checking, follow: () => () => undefined };
const uses = /* @__PURE__ */ new WeakMap<Sync, SyncUse>();

/** The same object for all handles of a store. */
export function syncUseOf(store: Pick<Store<unknown>, 'closed'> | undefined): SyncUse {
  if (store === undefined) return withoutStore;
  const sync = openSync(store);
  const use = uses.get(sync) ?? { now: sync.snapshot, follow: sync.subscribe };
  uses.set(sync, use);
  return use;
}
