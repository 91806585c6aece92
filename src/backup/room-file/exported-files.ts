/** Finds the files whose chunks an export lacks ([BLOB-8]). Chunks have no owners, so the coverage of the ring says nothing about them. */
import { chunkKey, fileOf, isChunk } from '../../core/file-keys.ts';
import { standingRecord } from './imported-files.ts';

export class ExportedFiles {
  readonly #whole = new Map<
    string,
    { readonly name: unknown; readonly chunks: number; readonly isRestored: boolean }
  >();
  readonly #chunks = new Set<string>();
  readonly #deletedChunks = new Set<string>();

  listed(key: string): void {
    if (isChunk(key)) this.#chunks.add(key);
  }

  read(key: string, values: readonly Uint8Array[]): void {
    const id = fileOf(key);
    if (isChunk(key) && values.length === 0) this.#deletedChunks.add(key);
    if (id === undefined || isChunk(key)) return;
    const { state, name, chunks, restoredBy } = standingRecord(values);
    if (state === 'whole' && Array.isArray(chunks))
      this.#whole.set(id, { name: name || id, chunks: chunks.length, isRestored: restoredBy !== undefined });
  }

  /** The first missing chunk of each file. */
  *missing(prefix: string): Generator<{ key: string; error: string }> {
    for (const [id, { name, chunks, isRestored }] of this.#whole) {
      // The manifest of a restore arrives before its chunks ([BACK-3]). Any other file with deleted chunks is being deleted.
      const isMissing = (key: string): boolean =>
        !this.#chunks.has(key) || (isRestored && this.#deletedChunks.has(key));
      const keys = Array.from({ length: chunks }, (_, index) => chunkKey(id, index));
      const key = keys.find((each) => each.startsWith(prefix) && isMissing(each));
      if (key !== undefined) yield { key, error: `the nodes that have the file ${JSON.stringify(name)} are away` };
    }
  }
}
