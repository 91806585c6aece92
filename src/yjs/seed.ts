/** The initial content of a document ([YJS-13]). */
import { sha256 } from '@noble/hashes/sha2.js';
import { Doc, encodeStateAsUpdateV2 } from 'yjs';

/**
 * The update's client is a hash of the content. So equal seeds are the same changes, which Yjs takes once, and different seeds share no
 * clock. The hash has 24 bits and other clients have 32, so that a user's value of a map's key mostly wins against a seed's.
 */
export function seedUpdate(fill: (doc: Doc) => void): Uint8Array {
  const madeBy = (clientID: number): Uint8Array => {
    const doc = Object.assign(new Doc(), { clientID });
    const result: unknown = doc.transact(() => fill(doc));
    if (result instanceof Promise) throw new TypeError('seed must fill the document at once: load its content first');
    return encodeStateAsUpdateV2(doc);
  };
  return madeBy(
    sha256(madeBy(0))
      .subarray(0, 3)
      .reduce((hash, byte) => 256 * hash + byte),
  );
}
