/** The counts and the file of a room, without the keys in which its pages command each other. */
import { type NodeView, openSync, type Store, type SyncState } from '../../src/index.ts';
import { faultPortOf } from '../../src/store/internals.ts';
import { isCommandKey } from '../command-keys.ts';

const commandsIn = (keys: Iterable<string> = []): number => [...keys].filter(isCommandKey).length;

/** How many keys this tab stores. */
export const keysHere = (store: Store<unknown>, view: NodeView): number =>
  Math.max(0, view.keys - commandsIn(faultPortOf(store).keys()));

export function syncStateOf(store: Store<unknown>): SyncState {
  const sync = openSync(store);
  const state = sync.snapshot();
  return { ...state, unsynced: Math.max(0, state.unsynced - commandsIn(sync.keys())) };
}

/** The store as the source of an export. A restored command would split the room again. */
export function exportedPart(store: Store<unknown>): Store<unknown> {
  const keys: Store<unknown>['keys'] = (options) => {
    const all = store.keys(options);
    async function* data(): AsyncGenerator<string, undefined> {
      for await (const key of all) if (!isCommandKey(key)) yield key;
    }
    return Object.create(all, { [Symbol.asyncIterator]: { value: data } });
  };
  return new Proxy(store, { get: (_, name) => (name === 'keys' ? keys : Reflect.get(store, name)) });
}
