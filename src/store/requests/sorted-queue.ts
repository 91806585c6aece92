/** Values in the order of a number, such as a time. Values with equal numbers stay in the order in which they were added. */
export class SortedQueue<T> {
  readonly #entries: { readonly at: number; readonly value: T }[] = [];

  add(at: number, value: T): void {
    const entries = this.#entries;
    let [low, high] = [0, entries.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((entries[middle]?.at ?? at) <= at) low = middle + 1;
      else high = middle;
    }
    entries.splice(low, 0, { at, value });
  }

  /** The lowest number, or Infinity. First drops the leading values that are obsolete. */
  first(isObsolete?: (value: T) => boolean): number {
    const entries = this.#entries;
    while (entries[0] && isObsolete?.(entries[0].value)) entries.shift();
    return entries[0]?.at ?? Number.POSITIVE_INFINITY;
  }

  /** Removes and returns the values whose numbers are at most `limit`. */
  takeUpTo(limit: number): T[] {
    const end = this.#entries.findIndex(({ at }) => at > limit);
    return this.#entries.splice(0, end === -1 ? this.#entries.length : end).map(({ value }) => value);
  }
}
