/** Warns a collection before its store or its page closes. */
import type { Store } from '../api/api.ts';
import { onAbort } from '../async/on-abort.ts';
import { nodeIdOf, randomId } from '../runtime/random-id.ts';
import { attachmentsOf } from '../store/internals.ts';
import { editorName } from './item/stamp.ts';

/** The codec of the store does not matter. */
export type CollectionStore = Pick<Store<unknown>, 'bytes' | 'closed'>;

export interface SurroundingEvents {
  /** The store is about to close or leave. It waits for the promise. */
  storeClosing(): Promise<unknown> | undefined;
  /** The page may end without any further event, as on a phone. */
  pageMayEnd(): void;
  /** The page is being left, or is back from the back/forward cache. */
  pageLeft(isLeft: boolean): void;
  storeClosed(reason: unknown): void;
}

/** The device is named after the storage, not the node: a node whose storage was cleared lacks its earlier edits. */
export const deviceNameOf = (store: object): string => nodeIdOf(attachmentsOf(store).storeId()).slice(0, 8);

export const newEditorOf = (store: CollectionStore): string => editorName(deviceNameOf(store), randomId().slice(0, 8));

const hasPage = (): boolean => typeof document !== 'undefined' && typeof addEventListener === 'function';

/** Calls the events until `signal` aborts. */
export function followSurroundings(store: CollectionStore, signal: AbortSignal, events: SurroundingEvents): void {
  const stops = [onAbort([store.closed], events.storeClosed), attachmentsOf(store).beforeClose(events.storeClosing)];
  if (hasPage()) {
    stops.push(listen(document, 'visibilitychange', () => document.hidden && events.pageMayEnd()));
    stops.push(
      listen(globalThis, 'pagehide', () => {
        // The store outlives the collection, which may close before the page is back.
        addEventListener('pageshow', () => events.pageLeft(false), { once: true });
        events.pageLeft(true);
        events.pageMayEnd();
      }),
    );
  }
  onAbort([signal], () => {
    for (const stop of stops) stop();
  });
}

/**
 * Calls the listener when the page is about to be left, until the returned function is called. The store still has its links then, unlike
 * at `pagehide`. Listen only while edits are pending: Firefox keeps no page with such a listener in its back/forward cache.
 */
export const beforeUnload = (listener: () => void): (() => void) | undefined =>
  hasPage() ? listen(globalThis, 'beforeunload', listener) : undefined;

/** Calls the listener before those of the page's elements, until `signal` aborts. */
export function listenToPage(type: string, signal: AbortSignal, listener: (event: Event) => unknown): void {
  if (!hasPage()) return;
  const page = document;
  page.addEventListener(type, listener, true);
  onAbort([signal], () => page.removeEventListener(type, listener, true));
}

type Target = Pick<EventTarget, 'addEventListener' | 'removeEventListener'>;

function listen(target: Target, type: string, listener: () => unknown): () => void {
  target.addEventListener(type, listener);
  return () => target.removeEventListener(type, listener);
}
