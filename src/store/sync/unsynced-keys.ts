/** The unsynced keys of a store: those that its node names, and those with a put or an edit under way. A change costs the same at any size. */
import { Saving, type WriteKind } from './saving.ts';

type Listener = (key: string, isUnsynced: boolean) => void;

export class UnsyncedKeys {
  readonly saving = new Saving();
  /** By key, the number of reasons. */
  readonly #reasons = new Map<string, number>();
  /** By key, the number of calls of `during` that have not ended. */
  readonly #writes = new Map<string, number>();
  readonly #listeners = new Set<Listener>();

  get size(): number {
    return this.#reasons.size;
  }

  keys(): Iterable<string> {
    return this.#reasons.keys();
  }

  writesOf(key: string): number {
    return this.#writes.get(key) ?? 0;
  }

  /** Adds a reason for the key, or takes one back. `kind` is set if the reason is a write under way. */
  count(key: string, change: 1 | -1, kind?: WriteKind): void {
    if (kind) this.saving.count(kind, change);
    const before = this.#reasons.get(key) ?? 0;
    const after = before + change;
    if (after > 0) this.#reasons.set(key, after);
    else this.#reasons.delete(key);
    if (before === 0 || after === 0) for (const listener of this.#listeners) listener(key, after > 0);
  }

  /** Counts the key until the write has ended. The node names the key before it gives the receipt. */
  async during<T>(key: string, write: () => Promise<T>, kind: WriteKind = 'put'): Promise<T> {
    this.#writes.set(key, this.writesOf(key) + 1);
    this.count(key, 1, kind);
    try {
      return await write();
    } finally {
      if (this.writesOf(key) > 1) this.#writes.set(key, this.writesOf(key) - 1);
      else this.#writes.delete(key);
      this.count(key, -1, kind);
    }
  }

  /** Returns a function that ends the calls. */
  listen(listener: Listener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }
}
