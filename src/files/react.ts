/**
 * A hook for React 18 and later that shows a file.
 *
 * @module
 */
'use client';
import { useEffect, useState } from 'react';
import type { Store } from '../index.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import type { FileReference } from './api.ts';
import { type FileUrl, noFile, showFile } from './shown-file.ts';

export type { FileUrl };

/** Fetches a file, and gives its URL while the component is mounted. `source` is the result of `useStore`, or a store. */
export function useFileUrl(source: StoreSource<Store<unknown>>, reference: FileReference | null | undefined): FileUrl {
  const store = storeOf(source);
  const [shown, setShown] = useState<{ store: unknown; id: string; state: FileUrl }>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: each change of an item brings a new reference to the same file.
  useEffect(() => {
    if (!store || !reference) return;
    const stop = showFile(store, reference, (state) => setShown({ store, id: reference.id, state }));
    return () => {
      stop();
      setShown(undefined);
    };
  }, [store, reference?.id]);
  return shown && shown.store === store && shown.id === reference?.id ? shown.state : noFile;
}
