/** The unsynced keys of a store: those that its node names, and those with a put or an edit under way. A change costs the same at any size. */

type Listener = (key: string, isUnsynced: boolean) => void;

export class UnsyncedKeys {
  /** By key, the number of reasons. */
  readonly #reasons = new Map<string, number>();
  readonly #listeners = new Set<Listener>();

  get size(): number {
    return this.#reasons.size;
  }

  keys(): Iterable<string> {
    return this.#reasons.keys();
  }

  /** Adds a reason for the key, or takes one back. */
  count(key: string, change: 1 | -1): void {
    const before = this.#reasons.get(key) ?? 0;
    const after = before + change;
    if (after > 0) this.#reasons.set(key, after);
    else this.#reasons.delete(key);
    if (before === 0 || after === 0) for (const listener of this.#listeners) listener(key, after > 0);
  }

  /** Counts the key until the write has ended. The node names the key before it gives the receipt. */
  async during<T>(key: string, write: () => Promise<T>): Promise<T> {
    this.count(key, 1);
    try {
      return await write();
    } finally {
      this.count(key, -1);
    }
  }

  /** Returns a function that ends the calls. */
  listen(listener: Listener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }
}
