/**
 * Hooks for React 18 and later: a store, and a key of it.
 *
 * @module
 */
'use client';
import { useInsertionEffect, useState, useSyncExternalStore } from 'react';
import type { Store } from '../api/api.ts';
import { notYet, type Opening, type SharedStoreOptions } from './shared-store.ts';
import { StoreUse } from './store-use.ts';
import { type KeyValues, loading, WatchedKey } from './watched-key.ts';

export type { KeyValues, Opening, SharedStoreOptions };

/**
 * The result of `useKey`. `update` and `delete` are those of the store, for this key, and show their result at once.
 * They change only with the key or the store.
 */
export type UsedKey<T> = KeyValues<T> & Pick<WatchedKey<T>, 'update' | 'delete'>;

/**
 * Opens the store of a room. Components with the same `room`, `app`, `signaling` and `secret` share one store, and each uses it with its own
 * codec. The first component sets its other options. It closes after the last component has gone and its calls have ended.
 */
export function useStore<T = Uint8Array>(options: SharedStoreOptions<T>): Opening<T> {
  const [held, hold] = useState(() => new StoreUse(options));
  const use = held.next(options);
  if (use !== held) hold(use);
  // Before all other effects, also those of children: they may write with this render's codec.
  useInsertionEffect(() => use.commit(options));
  return useSyncExternalStore(use.follow, use.now, () => notYet);
}

/**
 * Follows a key. `store` is undefined while the store opens. With `merge`, such as `union.union`, the result also has a `value`: all
 * versions merged into one. `merge` gets an empty list while the key loads, and for a key without a value.
 */
export function useKey<T>(store: Store<T> | undefined, key: string): UsedKey<T>;
export function useKey<T, V>(
  store: Store<T> | undefined,
  key: string,
  merge: (siblings: T[]) => V,
): UsedKey<T> & { readonly value: V };
export function useKey<T>(store: Store<T> | undefined, key: string, merge?: (siblings: T[]) => unknown): UsedKey<T> {
  const [held, hold] = useState(() => new WatchedKey(store, key));
  const watched = held.next(store, key);
  if (watched !== held) hold(watched);
  const now = useSyncExternalStore(watched.follow, watched.now, () => loading);
  const { update, delete: remove } = watched;
  return { ...now, update, delete: remove, ...(merge && { value: watched.merged(merge) }) };
}
