/**
 * Components of one room share a store, but each may have its own codec. So the shared store reads and writes bytes, and a component's
 * `store` is a *handle*: a wrapper that adds the component's latest codec to each call. The handle also keeps the shared store open until each
 * call has ended.
 */

import type { Store } from '../api/api.ts';
import { internalsOf, type WithInternals } from '../store/internals.ts';
import { awaitable } from '../store/requests/batch.ts';
import type { NodeStore } from '../store/store.ts';
import type { CodecSlot } from './codec-slot.ts';
import type { PendingCalls } from './pending-calls.ts';

/** The store behind a handle. */
export interface HandleParts {
  readonly store: Store<unknown>;
  readonly slot: CodecSlot;
  readonly calls: PendingCalls;
}

const parts = new WeakMap<object, HandleParts>();

/** Undefined for a store that is no handle, such as one from `openStore`. */
export const partsOf = (store: object): HandleParts | undefined => parts.get(store);

/** `shared` is a result of `openStore`. */
export function handleOf(shared: Store<unknown>, slot: CodecSlot, calls: PendingCalls): Store<unknown> {
  const store = shared as NodeStore<unknown>;
  const internals = internalsOf(store);
  const attachments = { ...internals.attachments(), keepOpen: calls.hold };
  // Reads keep the store open too: the application may read a key in order to write it.
  const methods: Partial<Store<unknown> & WithInternals> = {
    '~internals': { ...internals, attachments: () => attachments },
    get: (key, options) => calls.promise(store.get(key, options, slot.codec)),
    put: (key, value, options) => calls.promise(store.put(key, value, options, slot.codec)),
    update: (key, change, options) => calls.promise(store.update(key, change, options, slot.codec)),
    inspect: (key, options) => calls.promise(store.inspect(key, options, slot.codec)),
    getMany: (keys, options) => calls.loop(store.getMany(keys, options, slot.codec)),
    putMany: (entries, options) => awaitable('putMany', calls.loop(store.putMany(entries, options, slot.codec))),
    watch: (key, options) => store.watch(key, options, slot.codec),
    watchPrefix: (prefix, options) => store.watchPrefix(prefix, options, slot.codec),
    delete: (key, options) => calls.promise(store.delete(key, options)),
    getCopy: (key, options) => calls.promise(store.getCopy(key, options)),
    putCopy: (key, copy, options) => calls.promise(store.putCopy(key, copy, options)),
    configure: (change) => calls.promise(store.configure(change)),
    remove: (node) => calls.promise(store.remove(node)),
    rotate: () => calls.promise(store.rotate()),
    keep: (options) => calls.promise(store.keep(options)),
    leave: (options) => calls.promise(store.leave(options)),
    bytes: {
      get: (key, options) => calls.promise(store.bytes.get(key, options)),
      put: (key, value, options) => calls.promise(store.bytes.put(key, value, options)),
      delete: (key, options) => calls.promise(store.bytes.delete(key, options)),
      watchPrefix: store.bytes.watchPrefix,
    },
    // The handle copies the store's other methods, which are own properties and already bound. These three are not.
    removeEventListener: store.removeEventListener.bind(store),
    dispatchEvent: store.dispatchEvent.bind(store),
    [Symbol.asyncDispose]: () => store.close(),
  };
  const handle: Store<unknown> = Object.assign(Object.create(Object.getPrototypeOf(store)), store, methods);
  parts.set(handle, { store, slot, calls });
  return handle;
}
