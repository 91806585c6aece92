/**
 * The writes of a key that a client has seen, by their index. These are mostly all writes up to some time, and each
 * write has such a past. So this stores runs of writes. Invariant: the runs are sorted and do not touch. They count
 * places in the order of the key's writes.
 */
export interface Past extends Iterable<number> {
  has(index: number): boolean;
}

/** All writes of the key, in order. The list grows. */
type Order = readonly { readonly index: number }[];

/** The places from `from` to before `to`. */
type Run = readonly [from: number, to: number];

export class WriteRanges implements Past {
  readonly #order: Order;
  readonly #runs: readonly Run[];

  private constructor(order: Order, runs: readonly Run[]) {
    this.#order = order;
    this.#runs = runs;
  }

  /** The writes that are in one of the pasts, and these writes. */
  static of(order: Order, pasts: Iterable<Past>, writes: Iterable<number> = []): WriteRanges {
    const runs: Run[] = [];
    const add = (index: number): void => {
      const place = placeOf(order, index);
      if (place !== undefined) runs.push([place, place + 1]);
    };
    for (const past of pasts) {
      if (past instanceof WriteRanges) runs.push(...past.#runs);
      else for (const index of past) add(index);
    }
    for (const index of writes) add(index);
    return new WriteRanges(order, joined(runs));
  }

  has(index: number): boolean {
    const place = placeOf(this.#order, index);
    return place !== undefined && this.#runs.some(([from, to]) => from <= place && place < to);
  }

  *[Symbol.iterator](): Iterator<number> {
    for (const [from, to] of this.#runs) for (const { index } of this.#order.slice(from, to)) yield index;
  }
}

function placeOf(order: Order, index: number): number | undefined {
  let low = 0;
  let high = order.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((order[middle]?.index ?? 0) < index) low = middle + 1;
    else high = middle;
  }
  return order[low]?.index === index ? low : undefined;
}

function joined(runs: readonly Run[]): readonly Run[] {
  const found: [number, number][] = [];
  for (const [from, to] of runs.toSorted((a, b) => a[0] - b[0])) {
    const last = found.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else found.push([from, to]);
  }
  return found;
}
