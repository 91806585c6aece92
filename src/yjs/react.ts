/**
 * A hook for React 18 and later that opens a Yjs document.
 *
 * @module
 */
'use client';
import { checkNames } from '../api/options.ts';
import './provide-tools.ts';
import { useEffect, useRef, useState } from 'react';
import { Doc } from 'yjs';
import type { Store } from '../index.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import { type ProviderOptions, type ProviderStatus, TabringProvider } from './provider.ts';
import type { RestoreConflict } from './restores/open-conflicts.ts';

/** The result of `useDocument`. The provider stays the same object, so render these fields and not its getters. */
export interface UsedDocument {
  /** It has `doc` and `awareness`. Undefined until the store is open and the component is mounted. */
  readonly provider: TabringProvider | undefined;
  readonly synced: boolean;
  readonly status: ProviderStatus;
  /** The provider's last error, or the reason why there is no provider. */
  readonly error: Error | undefined;
  /** The versions with edits that were concurrent with a restore. */
  readonly conflicts: readonly RestoreConflict[];
  /** Whether a newer page has declared this one outdated. Later edits are not stored, so make the editor read-only. */
  readonly outdated: boolean;
}

type DocumentOptions = Pick<ProviderOptions, 'seed' | 'version' | 'minVersion'>;

const opening: UsedDocument = {
  provider: undefined,
  synced: false,
  status: 'connecting',
  error: undefined,
  conflicts: [],
  outdated: false,
};

/**
 * Opens the document of this name while the component is mounted, and stores its last edits afterwards. `source` is the result of
 * `useStore`, or a store. Another store, name or version gives a new provider with a new `Doc`.
 */
export function useDocument(
  source: StoreSource<Store<unknown>>,
  name: string,
  given: DocumentOptions = {},
): UsedDocument {
  checkNames('useDocument: options', given, ['seed', 'version', 'minVersion']);
  const { seed, version = 1, minVersion = version } = given;
  const store = storeOf(source);
  // Each render brings a new function, which must not open the document anew.
  const latestSeed = useRef(seed);
  useEffect(() => {
    latestSeed.current = seed;
  });
  const [shown, setShown] = useState<{ store: unknown; name: string; state: UsedDocument }>();
  useEffect(() => {
    if (!store) return;
    const options = { seed: latestSeed.current, version, minVersion };
    const stop = follow(store, name, options, (state) => setShown({ store, name, state }));
    return () => {
      stop?.();
      setShown(undefined);
    };
  }, [store, name, version, minVersion]);
  return shown && shown.store === store && shown.name === name ? shown.state : opening;
}

function follow(
  store: Store<unknown>,
  name: string,
  options: DocumentOptions,
  show: (state: UsedDocument) => void,
): (() => void) | undefined {
  if (store.closed.aborted) return void show({ ...opening, status: 'disconnected', error: store.closed.reason });
  const provider = new TabringProvider(store, name, new Doc(), options);
  let error: Error | undefined;
  const changed = (): void => {
    const { synced, status, conflicts, outdated } = provider;
    show({ provider, synced, status, error, conflicts, outdated });
  };
  const failed = (reason: Error): void => {
    error = reason;
    changed();
  };
  provider.on('status', changed);
  provider.on('synced', changed);
  provider.on('conflicts', changed);
  provider.on('outdated', changed);
  provider.on('error', failed);
  changed();
  return () => {
    provider.off('status', changed);
    provider.off('synced', changed);
    provider.off('conflicts', changed);
    provider.off('outdated', changed);
    provider.off('error', failed);
    // React cleans up children after their parent, and an editor may make a last edit then.
    queueMicrotask(() => provider.doc.destroy());
  };
}
