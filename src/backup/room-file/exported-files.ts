/** Finds the files whose chunks an export lacks ([BLOB-8]). Chunks have no owners, so the coverage of the ring says nothing about them. */
import { chunkKey, fileOf, isChunk } from '../../core/file-keys.ts';
import { standingRecord } from './imported-files.ts';

export interface PartialFile {
  readonly name: string;
  /** The keys of the chunks that the export lacks. */
  readonly keys: readonly string[];
  readonly error: string;
}

export class ExportedFiles {
  readonly #whole = new Map<string, { readonly name: string; readonly chunks: number; readonly isRestored: boolean }>();
  readonly #chunks = new Map<string, 'present' | 'deleted'>();
  /** By id, the chunks that could not be read, and the last reason. */
  readonly #unread = new Map<string, { readonly keys: string[]; readonly reason: string }>();

  read(key: string, values: readonly Uint8Array[]): void {
    const id = fileOf(key);
    if (isChunk(key)) this.#chunks.set(key, values.length > 0 ? 'present' : 'deleted');
    if (id === undefined || isChunk(key)) return;
    const { state, name, chunks, restoredBy } = standingRecord(values);
    if (state === 'whole' && Array.isArray(chunks))
      this.#whole.set(id, { name: String(name || id), chunks: chunks.length, isRestored: restoredBy !== undefined });
  }

  unread(chunk: string, reason: string): void {
    const id = fileOf(chunk) ?? chunk;
    this.#unread.set(id, { keys: [...(this.#unread.get(id)?.keys ?? []), chunk], reason });
  }

  hasLine(chunk: string): boolean {
    return this.#chunks.has(chunk);
  }

  *partial(prefix: string): Generator<PartialFile> {
    for (const id of new Set([...this.#whole.keys(), ...this.#unread.keys()])) {
      const { name = id, chunks = 0, isRestored = false } = this.#whole.get(id) ?? {};
      const unread = this.#unread.get(id);
      // The manifest of a restore arrives before its chunks ([BACK-3]). Any other file with deleted chunks is being deleted.
      const isMissing = (key: string): boolean =>
        key.startsWith(prefix) && (!this.#chunks.has(key) || (isRestored && this.#chunks.get(key) === 'deleted'));
      const missing = Array.from({ length: chunks }, (_, index) => chunkKey(id, index)).filter(isMissing);
      const keys = [...new Set([...missing, ...(unread?.keys ?? [])])];
      const file = `the file ${JSON.stringify(name)}`;
      const error = unread ? `${file} could not be read: ${unread.reason}` : `the nodes that have ${file} are away`;
      if (keys.length > 0) yield { name, keys, error };
    }
  }
}
