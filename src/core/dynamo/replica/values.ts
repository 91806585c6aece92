/**
 * A cache of values that saves reads from the disk. It is bounded in bytes, and evicts the least recently used value ([STO-3]).
 * The invariant: a value that is not yet on disk is never evicted, so that a value that is not here can be read from storage.
 */
import { type Dot, dotName } from '../../ids.ts';

interface Cached {
  readonly bytes: Uint8Array;
  /** The write that stores the value; 0 if it was read from storage. */
  readonly write: number;
}

export class ValueCache {
  readonly #limit: number;
  /** In order of use, the oldest first. */
  readonly #cached = new Map<string, Cached>();
  #bytes = 0;
  #storedUpTo = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  static #name(key: string, dot: Dot): string {
    return `${dotName(dot)}/${key}`;
  }

  get(key: string, dot: Dot): Uint8Array | undefined {
    const name = ValueCache.#name(key, dot);
    const cached = this.#cached.get(name);
    if (cached === undefined) return undefined;
    this.#cached.delete(name);
    this.#cached.set(name, cached);
    return cached.bytes;
  }

  /** `write`: 0 if the value is on disk already. */
  set(key: string, dot: Dot, bytes: Uint8Array, write: number): void {
    const name = ValueCache.#name(key, dot);
    this.#remove(name);
    this.#cached.set(name, { bytes, write });
    this.#bytes += bytes.length;
    this.#evict();
  }

  delete(key: string, dot: Dot): void {
    this.#remove(ValueCache.#name(key, dot));
  }

  #remove(name: string): void {
    const cached = this.#cached.get(name);
    if (cached === undefined) return;
    this.#cached.delete(name);
    this.#bytes -= cached.bytes.length;
  }

  /** This write and all earlier ones are complete: their values may be evicted. */
  stored(write: number): void {
    this.#storedUpTo = write;
  }

  /** The last write of the key has failed: drops a value that only this write would have stored. */
  refused(key: string, dot: Dot): void {
    const name = ValueCache.#name(key, dot);
    if (this.#isUnderWay(this.#cached.get(name))) this.#remove(name);
  }

  #isUnderWay(cached: Cached | undefined): boolean {
    return cached !== undefined && cached.write > this.#storedUpTo;
  }

  clear(): void {
    this.#cached.clear();
    this.#bytes = 0;
  }

  #evict(): void {
    if (this.#bytes <= this.#limit) return;
    for (const [name, cached] of this.#cached) {
      if (this.#bytes <= this.#limit) return;
      if (this.#isUnderWay(cached)) continue;
      this.#cached.delete(name);
      this.#bytes -= cached.bytes.length;
    }
  }
}
