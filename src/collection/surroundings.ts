/** What a collection needs of its store and its page beside requests: a place for its copy, and a warning before they close ([COLL-12]). */
import type { Store } from '../api/api.ts';
import { onAbort } from '../async/on-abort.ts';
import { attachmentsOf } from '../store/attachments.ts';
import { CollectionCopy } from './copy.ts';

/** The codec of the store does not matter. */
export type CollectionStore = Pick<Store<unknown>, 'bytes' | 'closed'>;

export interface SurroundingEvents {
  /** The store or the page may close now. The promise resolves when no edit would be lost. */
  flush(): Promise<unknown> | undefined;
  /** The page is being left, or is back from the back/forward cache. */
  pageLeft(isLeft: boolean): void;
  storeClosed(reason: unknown): void;
}

/** Undefined if the store's data are not in IndexedDB, as in Node. */
export function copyOf(store: CollectionStore, prefix: string): CollectionCopy | undefined {
  const names = attachmentsOf(store)?.copyDatabases;
  return names && new CollectionCopy(prefix, names);
}

/** Calls the events until `signal` aborts. */
export function followSurroundings(store: CollectionStore, signal: AbortSignal, events: SurroundingEvents): void {
  const stops = [onAbort([store.closed], events.storeClosed), attachmentsOf(store)?.beforeClose(events.flush)];
  if (typeof document !== 'undefined' && typeof addEventListener === 'function') {
    // A phone may end a hidden page without any further event.
    stops.push(listen(document, 'visibilitychange', () => document.hidden && events.flush()));
    stops.push(listen(globalThis, 'pageshow', () => events.pageLeft(false)));
    stops.push(
      listen(globalThis, 'pagehide', () => {
        events.pageLeft(true);
        void events.flush();
      }),
    );
  }
  onAbort([signal], () => {
    for (const stop of stops) stop?.();
  });
}

type Target = Pick<EventTarget, 'addEventListener' | 'removeEventListener'>;

function listen(target: Target, type: string, listener: () => unknown): () => void {
  target.addEventListener(type, listener);
  return () => target.removeEventListener(type, listener);
}
