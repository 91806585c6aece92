import { applyUpdateV2, type Doc, mergeUpdatesV2 } from 'yjs';

/** Yjs sorts its inputs again for each change, so merging many at once takes quadratic time. */
const atOnce = 16;

/** One update with the changes of all. */
export function merged(updates: readonly Uint8Array[]): Uint8Array {
  if (updates.length <= atOnce) return mergeUpdatesV2([...updates]);
  const size = Math.ceil(updates.length / atOnce);
  const groups = Array.from({ length: Math.ceil(updates.length / size) }, (_, at) =>
    updates.slice(at * size, (at + 1) * size),
  );
  return mergeUpdatesV2(groups.map(merged));
}

/** Applies updates that may come in any order. Yjs encodes all waiting changes anew for each early update, so it gets them as one. */
export function applyAll(doc: Doc, updates: readonly Uint8Array[]): void {
  applyUpdateV2(doc, merged(updates));
  // If the waiting changes of two clients build on each other, Yjs may not notice that they have become complete.
  const waiting = doc.store.pendingStructs;
  if (waiting) applyUpdateV2(doc, waiting.update);
}

/** Leaves out damaged updates, and returns the others. */
export function applyReadable(doc: Doc, updates: readonly Uint8Array[]): readonly Uint8Array[] {
  try {
    if (updates.length > 0) applyAll(doc, updates);
    return updates;
  } catch {
    return updates.length > 1 ? updates.flatMap((update) => applyReadable(doc, [update])) : [];
  }
}
