/** The counts and the files of a room, without the keys in which its pages command each other. */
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
  return withMethod(store, 'keys', keys);
}

/** The store as the target of an import. The files of `tabring export` and the server's backups have the commands. */
export function importedPart(store: Store<unknown>): Store<unknown> {
  const putCopy = async (...copy: Parameters<Store<unknown>['putCopy']>) =>
    isCommandKey(copy[0]) ? undefined : store.putCopy(...copy);
  return withMethod(store, 'putCopy', putCopy);
}

const withMethod = (store: Store<unknown>, replaced: keyof Store<unknown>, method: unknown): Store<unknown> =>
  new Proxy(store, { get: (_, name) => (name === replaced ? method : Reflect.get(store, name)) });
