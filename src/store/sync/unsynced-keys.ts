/** The unsynced keys of a store: those that its node names, and those with a put or an edit under way. A change costs the same at any size. */
import { Saving } from './saving.ts';

type Listener = (key: string, isUnsynced: boolean) => void;

export class UnsyncedKeys {
  readonly saving = new Saving();
  /** By key, the number of reasons. */
  readonly #reasons = new Map<string, number>();
  readonly #listeners = new Set<Listener>();

  get size(): number {
    return this.#reasons.size;
  }

  keys(): Iterable<string> {
    return this.#reasons.keys();
  }

  has(key: string): boolean {
    return this.#reasons.has(key);
  }

  /** Adds a reason for the key, or takes one back. */
  count(key: string, change: 1 | -1): void {
    const before = this.#reasons.get(key) ?? 0;
    const after = before + change;
    if (after > 0) this.#reasons.set(key, after);
    else this.#reasons.delete(key);
    if (before === 0 || after === 0) for (const listener of this.#listeners) listener(key, after > 0);
  }

  /** Counts a call of the application, and its key, until `end`. The node names the key before it gives the receipt. */
  begin(call: { readonly key: string }): void {
    this.saving.begin(call);
    this.count(call.key, 1);
  }

  end(call: { readonly key: string }): void {
    this.saving.end(call);
    this.count(call.key, -1);
  }

  async during<T>(key: string, write: () => Promise<T>): Promise<T> {
    this.count(key, 1);
    try {
      return await this.saving.during(write);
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
