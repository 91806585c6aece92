/** Finds the files whose chunks an export lacks ([BLOB-8]). Chunks have no owners, so the coverage of the ring says nothing about them. */
import { chunkKey, fileOf, isChunk } from '../../core/file-keys.ts';
import { standingRecord } from './imported-files.ts';

export class ExportedFiles {
  readonly #whole = new Map<string, { readonly name: unknown; readonly chunks: number }>();
  readonly #chunks = new Set<string>();

  listed(key: string): void {
    if (isChunk(key)) this.#chunks.add(key);
  }

  read(key: string, values: readonly Uint8Array[]): void {
    const id = fileOf(key);
    if (id === undefined || isChunk(key)) return;
    const { state, name, chunks } = standingRecord(values);
    if (state === 'whole' && Array.isArray(chunks)) this.#whole.set(id, { name: name || id, chunks: chunks.length });
  }

  /** The first missing chunk of each file. */
  *missing(prefix: string): Generator<{ key: string; error: string }> {
    for (const [id, { name, chunks }] of this.#whole) {
      const keys = Array.from({ length: chunks }, (_, index) => chunkKey(id, index));
      const key = keys.find((each) => each.startsWith(prefix) && !this.#chunks.has(each));
      if (key !== undefined) yield { key, error: `the nodes that have the file ${JSON.stringify(name)} are away` };
    }
  }
}
