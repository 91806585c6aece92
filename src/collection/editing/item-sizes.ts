/** The bytes of a collection's items as JSON. Items are measured only once the limit may be near, so most lists never are. */
import type { Fields } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { bytesOf } from './item-limits.ts';

/** The most bytes of JSON for a character of a stored value: `1e20` has 21 digits. */
const bytesOfCharacter = 6;

export class ItemSizes {
  readonly #items: ReadonlyMap<string, Fields>;
  readonly #measured = new Map<string, number>();
  /** The ids whose items have changed since they were measured. Undefined until the first measurement. */
  #stale: Set<string> | undefined;
  #total = 0;
  /** An upper bound of the total: all that was ever loaded or admitted. */
  #bound = 0;

  constructor(items: ReadonlyMap<string, Fields>) {
    this.#items = items;
  }

  changed(id: string): void {
    this.#stale?.add(id);
  }

  loaded(siblings: readonly string[]): void {
    for (const { length } of siblings) this.#bound += bytesOfCharacter * length;
  }

  /** Whether an edit may give the item this size. An item may always shrink. */
  admit(id: string, bytes: number): boolean {
    this.#bound += bytes;
    if (this.#bound <= limits.bytes) return true;
    this.#measure();
    const growth = bytes - (this.#measured.get(id) ?? 0);
    return growth <= 0 || this.#total + growth <= limits.bytes;
  }

  #measure(): void {
    for (const id of this.#stale ?? this.#items.keys()) {
      const bytes = bytesOf(this.#items.get(id));
      this.#total += bytes - (this.#measured.get(id) ?? 0);
      if (bytes > 0) this.#measured.set(id, bytes);
      else this.#measured.delete(id);
    }
    this.#stale = new Set();
  }
}
