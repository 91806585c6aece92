/** A set of prefixes that finds those of a key without looking at each. It takes one look-up for each length that its prefixes have. */
export class PrefixSet {
  readonly #prefixes = new Set<string>();
  /** By length, how many prefixes have it. */
  readonly #counts = new Map<number, number>();
  /** The keys of `#counts`, in ascending order. */
  #lengths: number[] = [];

  get size(): number {
    return this.#prefixes.size;
  }

  /** In the order in which they were added. */
  [Symbol.iterator](): Iterator<string> {
    return this.#prefixes.values();
  }

  has(prefix: string): boolean {
    return this.#prefixes.has(prefix);
  }

  add(prefix: string): void {
    if (this.has(prefix)) return;
    this.#prefixes.add(prefix);
    this.#count(prefix.length, 1);
  }

  delete(prefix: string): boolean {
    const wasThere = this.#prefixes.delete(prefix);
    if (wasThere) this.#count(prefix.length, -1);
    return wasThere;
  }

  /** The shortest of the prefixes with which the key begins. */
  prefixOf(key: string): string | undefined {
    for (const length of this.#lengths) {
      if (length > key.length) break;
      const prefix = key.slice(0, length);
      if (this.#prefixes.has(prefix)) return prefix;
    }
    return undefined;
  }

  #count(length: number, change: number): void {
    const count = (this.#counts.get(length) ?? 0) + change;
    if (count === 0) this.#counts.delete(length);
    else this.#counts.set(length, count);
    if (this.#counts.size !== this.#lengths.length) this.#lengths = [...this.#counts.keys()].sort((a, b) => a - b);
  }
}
