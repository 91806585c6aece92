/**
 * Hooks for React 18 and later: a store, and its collections, presence and keys.
 *
 * @module
 */
'use client';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { useEffect, useInsertionEffect, useMemo, useState, useSyncExternalStore } from 'react';
import type { Store } from '../api/api.ts';
import type { CollectionOptions } from '../collection/api.ts';
import type { PresenceOptions } from '../presence/open-presence.ts';
import { openUserName } from '../room/names/user-name.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import type { SyncState } from '../store/sync/api.ts';
import { type CollectionMethods, CollectionUse } from './collection-use.ts';
import { ConflictsReader } from './conflicts-reader.ts';
import { type Functions, forwarderOf } from './kept-functions.ts';
import { nobody, PresenceUse, type PresenceValues } from './presence-use.ts';
import { type CollectionValues, notOpen } from './shared-collection.ts';
import type { Opening, SharedStoreOptions } from './shared-store.ts';
import { StoreUse } from './store-use.ts';
import { checking, syncUseOf } from './sync-use.ts';
import { type KeyValues, loading, WatchedKey } from './watched-key.ts';

export type { CollectionMethods, CollectionValues, KeyValues, Opening, PresenceValues, SharedStoreOptions, SyncState };

/**
 * The result of `useKey`. `update` and `delete` are those of the store, for this key, and show their result at once.
 * They change with the key, the room or the store. When the store of an opening opens, they stay the same unless an edit was refused.
 */
export type UsedKey<T> = KeyValues<T> & Pick<WatchedKey<T>, 'update' | 'delete'>;

/**
 * Opens the store of a room. Components with the same `room`, `app`, `signaling` and `secret` share one store, and each uses it with its own
 * codec. The first component sets the store's other options. The store closes after the last component has unmounted and all calls have ended.
 *
 * Pass the result to the other hooks. The hook opens nothing and stays 'opening' while `options` is undefined, or has a property `secret`
 * that is undefined.
 */
export function useStore<T = Uint8Array>(options: SharedStoreOptions<T> | undefined): Opening<T> {
  const [held, hold] = useState(() => new StoreUse(options));
  const use = held.next(options);
  if (use !== held) hold(use);
  // An insertion effect runs before all other effects, including those of children, which may write with this render's codec.
  useInsertionEffect(() => use.commit(options));
  return useSyncExternalStore(use.follow, use.now, () => use.unopened);
}

/**
 * Follows a key. `source` is the result of `useStore`, or a store. With `merge`, such as `union.union`, the result also has a `value`: all
 * versions merged into one. `merge` gets an empty list while the key loads, and for a key without a value.
 */
export function useKey<T>(source: StoreSource<Store<T>>, key: string): UsedKey<T>;
export function useKey<T, V>(
  source: StoreSource<Store<T>>,
  key: string,
  merge: (siblings: T[]) => V,
): UsedKey<T> & { readonly value: V };
export function useKey<T>(source: StoreSource<Store<T>>, key: string, merge?: (siblings: T[]) => unknown): UsedKey<T> {
  const [held, hold] = useState(() => new WatchedKey(source, key));
  const watched = held.next(source, key);
  if (watched !== held) hold(watched);
  const now = useSyncExternalStore(watched.follow, watched.now, () => loading);
  const edits = useKept(watched, { update: watched.update, delete: watched.delete });
  return { ...now, ...edits, ...(merge && { value: watched.merged(merge) }) };
}

/**
 * The result of `useCollection`. Its methods change with the prefix, the room or the store, but not when the awaited store opens.
 * `conflicts` changes whenever it would give another answer than before.
 */
export type UsedCollection<T, Input = T> = CollectionValues<T> & CollectionMethods<T, Input>;

/**
 * Follows the items under a prefix, as `openCollection` does. `source` is the result of `useStore`, or a store. The edits for an opening wait
 * until its store is open, and those for an undefined store fail. The options may be written inline. The hook keeps the schema, `migrate` and the versions of the first render with this store and prefix.
 */
export function useCollection<Schema extends StandardSchemaV1>(
  source: StoreSource<Store<unknown>>,
  prefix: string,
  options: CollectionOptions<unknown> & { schema: Schema },
): UsedCollection<StandardSchemaV1.InferOutput<Schema>, StandardSchemaV1.InferInput<Schema>>;
export function useCollection<T = Record<string, unknown>, Input = T>(
  source: StoreSource<Store<unknown>>,
  prefix: string,
  options?: CollectionOptions<T>,
): UsedCollection<T, Input>;
export function useCollection(
  source: StoreSource<Store<unknown>>,
  prefix: string,
  options: CollectionOptions<unknown> = {},
): unknown {
  const [held, hold] = useState(() => new CollectionUse(source, prefix, options));
  const use = held.next(source, prefix, options);
  if (use !== held) hold(use);
  useInsertionEffect(() => {
    use.options = options;
  });
  const now = useSyncExternalStore(use.follow, use.now, () => notOpen);
  const conflicts = useMemo(() => new ConflictsReader(use.methods.conflicts, use.peekConflicts), [use]);
  return { ...now, ...useKept(use, use.methods), conflicts: conflicts.now() };
}

/** The result of `usePresence`. `set` changes with the name, the room or the store, but not when the awaited store opens. */
export type UsedPresence<T extends object> = PresenceValues<T> & Pick<PresenceUse<T>, 'set'>;

/**
 * Shows who is here. `source` is the result of `useStore`, or a store. Other tabs see `state` while the component is mounted; it may be
 * written inline. For a state that changes with each event, such as a cursor, leave it undefined and call `set`.
 */
export function usePresence<T extends object = Record<string, unknown>>(
  source: StoreSource<Store<unknown>>,
  state?: T,
  options: PresenceOptions<T> = {},
): UsedPresence<T> {
  const [held, hold] = useState(() => new PresenceUse(source, options));
  const use = held.next(source, options);
  if (use !== held) hold(use);
  useEffect(() => use.commit(state, options));
  const now = useSyncExternalStore(use.follow, use.now, () => nobody);
  return { ...now, ...useKept(use, { set: use.set }) };
}

/** Functions that call those of `use`, and stay the same when the store opens for which they have waited. */
function useKept<F extends Functions>(use: object, functions: F): F {
  const kept = forwarderOf(use, functions);
  useInsertionEffect(() => kept.pointTo(functions));
  return kept.functions;
}

/** Follows the sync state, as `openSync` gives it. `source` is the result of `useStore`, or a store. While it opens, `saved` is 'checking'. */
export function useSync(source: StoreSource<Store<unknown>>): SyncState {
  const { follow, now } = syncUseOf(storeOf(source));
  return useSyncExternalStore(follow, now, () => checking);
}

/** Follows the name of `openUserName`, and returns it with its setter. It can control a text field. A server renders ''. */
export function useUserName(): readonly [name: string, setName: (name: string) => Promise<void>] {
  const { subscribe, snapshot, set } = openUserName();
  return [useSyncExternalStore(subscribe, snapshot, () => ''), set];
}
