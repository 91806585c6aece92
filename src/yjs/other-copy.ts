/** Yjs tells its types apart by their classes. So a `Doc` of another copy of Yjs misreads the updates that this copy applies. */
import { Doc, getState, parseUpdateMetaV2 } from 'yjs';

export const isOfOtherCopy = (doc: object): boolean => !(doc instanceof Doc);

/** A damaged update has none. */
export function hasInsertionsOf(doc: Doc, update: Uint8Array): boolean {
  try {
    return [...parseUpdateMetaV2(update).to].every(([client, clock]) => clock <= getState(doc.store, client));
  } catch {
    return true;
  }
}

export const otherCopyError = (): Error =>
  new Error(
    'TabringProvider: the Doc comes from a second copy of Yjs, so it may not show stored text. ' +
      "In CommonJS, write `await import('yjs')` in place of `require('yjs')`. Otherwise install and bundle only one copy: `npm ls yjs` lists them",
  );
