/**
 * Keeps a file from counting as synced while other devices have only parts of it: two devices could each confirm half of a file that neither can
 * open. It tracks the unsynced keys of each file, and which *witnesses* (nodes of other devices) have each key.
 * The invariant: the keys of a file become synced together, when one witness has all of them ([BLOB-11]).
 */

import { fileOf } from '../../file-keys.ts';
import type { NodeId } from '../../ids.ts';

export class UnsyncedFiles {
  /** By file and key. */
  readonly #witnesses = new Map<string, Map<string, Set<NodeId>>>();

  /** The key has a write that no witness has. */
  add(key: string): void {
    const file = fileOf(key);
    if (file !== undefined) this.#witnesses.set(file, (this.#witnesses.get(file) ?? new Map()).set(key, new Set()));
  }

  remove(key: string): void {
    const keys = this.#besides(key);
    if (keys?.delete(key) && keys.size === 0) this.#witnesses.delete(fileOf(key) ?? '');
  }

  has(file: string): boolean {
    return this.#witnesses.has(file);
  }

  isAt(witness: NodeId, key: string): boolean {
    return this.#besides(key)?.get(key)?.has(witness) === true;
  }

  /** The witness has the key. Returns the keys that this makes synced; undefined if the key belongs to no file. */
  witnessed(witness: NodeId, key: string): string[] | undefined {
    const keys = this.#besides(key);
    if (keys === undefined) return undefined;
    keys.get(key)?.add(witness);
    return [...keys.values()].every((nodes) => nodes.has(witness)) ? [...keys.keys()] : [];
  }

  unsent(file: string): string[] {
    const parts = [...(this.#witnesses.get(file) ?? [])];
    let fewest = parts;
    for (const witness of new Set(parts.flatMap(([, nodes]) => [...nodes]))) {
      const lacking = parts.filter(([, nodes]) => !nodes.has(witness));
      if (lacking.length < fewest.length) fewest = lacking;
    }
    return fewest.map(([key]) => key);
  }

  #besides(key: string): Map<string, Set<NodeId>> | undefined {
    const file = fileOf(key);
    return file === undefined ? undefined : this.#witnesses.get(file);
  }
}
