/**
 * Lists the chunks of files that this node stores, so that other parts need not scan all keys. The replica's index keeps it up to date.
 */

import type { UnownedKeys } from '../dynamo/extensions/copies.ts';
import { include } from '../dynamo/replica/key-index.ts';
import { allFiles, chunksPrefixOf, isChunk } from '../file-keys.ts';
import type { Entry } from '../storage.ts';

export class ChunkIndex implements UnownedKeys {
  readonly all = new Set<string>();
  /** The chunks that are not `heldOnly`, which the node must send to a node that stores all files ([BLOB-10]). */
  readonly owed = new Set<string>();
  /** Whether this node has met a key of any file. */
  hasFiles = false;
  /** By the prefix of their file. */
  readonly #byFile = new Map<string, Set<string>>();

  includes(key: string): boolean {
    return isChunk(key);
  }

  /** The chunks of the file within which the prefix lies. Undefined for any other prefix. */
  at(prefix: string): Iterable<string> | undefined {
    const file = chunksPrefixOf(prefix);
    return file === undefined ? undefined : (this.#byFile.get(file) ?? []);
  }

  set(key: string, entry: Entry | undefined): void {
    this.hasFiles ||= key.startsWith(allFiles);
    if (!this.hasFiles || !isChunk(key)) return;
    include(this.all, key, entry !== undefined);
    include(this.owed, key, entry !== undefined && !entry.heldOnly);
    const file = chunksPrefixOf(key);
    if (file === undefined) return;
    const ofFile = this.#byFile.get(file) ?? new Set<string>();
    include(ofFile, key, entry !== undefined);
    if (ofFile.size > 0) this.#byFile.set(file, ofFile);
    else this.#byFile.delete(file);
  }

  clear(): void {
    for (const keys of [this.all, this.owed, this.#byFile]) keys.clear();
  }
}
