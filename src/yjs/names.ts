import type { ByteStore, PrefixChanges } from '../index.ts';
import { allDocuments } from '../store/extensions/document-tools.ts';
import { internalsOf } from '../store/internals.ts';
import { limits } from './limits.ts';

/** Throws a TypeError for wrong arguments. `call`: how the caller should have written it. */
export function prefixOf(store: unknown, name: unknown, caller: string, call: string): string {
  internalsOf(store, caller);
  if (typeof name !== 'string' || name === '' || name.length > limits.nameLength)
    throw new TypeError(
      `${caller}: the second argument is not a name of 1 to ${limits.nameLength} characters: write \`${call}\``,
    );
  // No prefix may begin with that of another document.
  return `${allDocuments}${name.replace(/[%/]/g, encodeURIComponent)}/`;
}

/** All documents share one hold ([YJS-12]). */
export const watchDocument = (
  store: ByteStore,
  prefix: string,
  signal?: AbortSignal,
): AsyncIterable<PrefixChanges<Uint8Array>> =>
  store.watchPrefix(prefix, { hold: true, within: allDocuments, ...(signal && { signal }) });
