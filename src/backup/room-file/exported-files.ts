/** Finds the files whose chunks an export lacks. Chunks have no owners, so the coverage of the ring says nothing about them. */
import { chunkKey, fileOf, isChunk } from '../../core/file-keys.ts';
import { standingRecord } from './imported-files.ts';

export interface PartialFile {
  readonly name: string;
  /** The keys of the chunks that the export lacks. */
  readonly keys: readonly string[];
  readonly error: string;
}

export class ExportedFiles {
  readonly #whole = new Map<string, { readonly key: string; readonly name: string; readonly chunks: number }>();
  readonly #chunks = new Map<string, 'present' | 'deleted'>();
  /** By id, the chunks that could not be read, and the last reason. */
  readonly #unread = new Map<string, { readonly keys: string[]; readonly reason: string }>();

  read(key: string, values: readonly Uint8Array[]): void {
    const id = fileOf(key);
    if (isChunk(key)) this.#chunks.set(key, values.length > 0 ? 'present' : 'deleted');
    if (id === undefined || isChunk(key)) return;
    const { state, name, chunks } = standingRecord(values);
    if (state === 'whole' && Array.isArray(chunks))
      this.#whole.set(id, { key, name: String(name || id), chunks: chunks.length });
    else this.#whole.delete(id);
  }

  unread(chunk: string, reason: string): void {
    const id = fileOf(chunk) ?? chunk;
    this.#unread.set(id, { keys: [...(this.#unread.get(id)?.keys ?? []), chunk], reason });
  }

  /** Whether the key is a deleted chunk of a file that is not deleted. */
  isHole(key: string): boolean {
    return this.#chunks.get(key) === 'deleted' && this.#whole.has(fileOf(key) ?? '');
  }

  /** The keys of the records of the files that have such a chunk. */
  recordsWithHoles(): Set<string> {
    const holes = [...this.#chunks.keys()].filter((key) => this.isHole(key));
    return new Set(holes.flatMap((hole) => this.#whole.get(fileOf(hole) ?? '')?.key ?? []));
  }

  hasLine(chunk: string): boolean {
    return this.#chunks.has(chunk);
  }

  *partial(prefix: string): Generator<PartialFile> {
    for (const id of new Set([...this.#whole.keys(), ...this.#unread.keys()])) {
      const { name = id, chunks = 0 } = this.#whole.get(id) ?? {};
      const unread = this.#unread.get(id);
      const isMissing = (key: string): boolean => key.startsWith(prefix) && this.#chunks.get(key) !== 'present';
      const missing = Array.from({ length: chunks }, (_, index) => chunkKey(id, index)).filter(isMissing);
      const keys = [...new Set([...missing, ...(unread?.keys ?? [])])];
      const file = `the file ${JSON.stringify(name)}`;
      const absence = keys.some((key) => this.hasLine(key))
        ? `a part of ${file} is deleted`
        : `the nodes that have ${file} are away`;
      const error = unread ? `${file} could not be read: ${unread.reason}` : absence;
      if (keys.length > 0) yield { name, keys, error };
    }
  }
}
