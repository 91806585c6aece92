/** The files of a room, without the keys in which its pages command each other. */
import { isCommandKey } from '../../src/api/command-keys.ts';
import type { Store } from '../../src/index.ts';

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
