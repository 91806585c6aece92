/**
 * An editor deletes the blocks that its schema lacks. So a document has a `minVersion`, and a page of a lower version stores no change
 * ([YJS-15]). Each stored update carries it as a stamp (restores/stamps.ts). So it arrives with the text that needs it, and a page that
 * only reads writes nothing.
 */
import { applyUpdateV2, type Doc } from 'yjs';
import { OutdatedError } from '../index.ts';
import { marksOf, minVersionOf } from './restores/stamps.ts';

export class AppVersion {
  readonly #doc: Doc;
  readonly #version: number;

  /** The document gets `minVersion` before any edit, so that other providers also deliver it first. */
  constructor(doc: Doc, origin: unknown, version: number, minVersion: number) {
    this.#doc = doc;
    this.#version = version;
    if (minVersion > minVersionOf(doc)) applyUpdateV2(doc, marksOf([], minVersion), origin);
  }

  /** From then on, the editor may have damaged the document. So nothing that is stored may be read from it. */
  readonly isOutdated = (): boolean => minVersionOf(this.#doc) > this.#version;

  error(): OutdatedError {
    return new OutdatedError(this.#version, minVersionOf(this.#doc));
  }
}
