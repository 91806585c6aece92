/** Gives `useSync` and `SyncController` the sync state of a store, or a placeholder while the store opens. */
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

/** Returns the same object for all handles of a store (store-handle.ts), so that a component does not subscribe again at each render. */
export function syncUseOf(store: Pick<Store<unknown>, 'closed'> | undefined): SyncUse {
  if (store === undefined) return withoutStore;
  const sync = openSync(store);
  const use = uses.get(sync) ?? { now: sync.snapshot, follow: sync.subscribe };
  uses.set(sync, use);
  return use;
}
