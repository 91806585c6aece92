/**
 * An application's store as the commands of a room need it: with JSON values, whatever its own codec. Invariant: without `roomFaults`,
 * no command is heard.
 */
import { json, type RequestOptions, type Store, type Versions } from '../../src/index.ts';
import type { OwnCuts } from './own-cuts.ts';

const codec = json<unknown>();

export function commandStoreOf(store: Store<unknown>, cuts: OwnCuts, roomFaults: boolean): Store<unknown> {
  const get: Store<unknown>['get'] = async (key, options) => {
    const versions = await store.bytes.get(key, options);
    return { ...versions, values: decoded(versions.values) };
  };

  /** The store's bytes can be watched only by prefix. */
  async function* watch(key: string, options?: RequestOptions): AsyncGenerator<Versions<unknown>> {
    if (!roomFaults) return;
    let isFirst = true;
    for await (const { changes, status } of store.bytes.watchPrefix(key, options)) {
      if (isFirst ? status === 'loading' : !changes.has(key)) continue;
      isFirst = false;
      yield await get(key, options);
    }
  }

  // The methods of a store are its own members, and bound to it.
  return {
    ...store,
    get,
    watch,
    put: (key, value, options) => store.bytes.put(key, codec.encode(value), options),
    faults: { ...store.faults, cut: cuts.cut, heal: cuts.heal },
  };
}

/** Any program in the room may write the key, so values that are no JSON are left out. */
function decoded(values: readonly Uint8Array[]): unknown[] {
  return values.flatMap((bytes) => {
    try {
      return [codec.decode(bytes)];
    } catch {
      return [];
    }
  });
}
