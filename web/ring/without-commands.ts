/** The counts of a room, without the keys in which its pages command each other. */

import { isCommandKey } from '../../src/api/command-keys.ts';
import { type NodeView, openSync, type Store, type SyncState } from '../../src/index.ts';
import { faultPortOf } from '../../src/store/internals.ts';

const commandsIn = (keys: Iterable<string> = []): number => [...keys].filter(isCommandKey).length;

/** How many keys this tab stores. */
export const keysHere = (store: Store<unknown>, view: NodeView): number =>
  Math.max(0, view.keys - commandsIn(faultPortOf(store).keys()));

export function syncStateOf(store: Store<unknown>): SyncState {
  const sync = openSync(store);
  const state = sync.snapshot();
  return { ...state, unsynced: Math.max(0, state.unsynced - commandsIn(sync.keys())) };
}
