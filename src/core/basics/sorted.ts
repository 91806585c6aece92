/** Helpers for sorted lists: binary search, and the smallest items of a list without sorting all of it. */

/** The place in a sorted list of the first item for which `isBefore` is false; the list's length if there is none. */
export function placeIn<T>(sorted: readonly T[], isBefore: (item: T) => boolean): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const item = sorted[middle];
    if (item !== undefined && isBefore(item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The `most` smallest of these texts, sorted. One pass is enough, however many there are. */
export function firstOf(texts: readonly string[], most: number): string[] {
  let first: string[] = [];
  let last: string | undefined;
  for (const text of texts) {
    if (last !== undefined && text > last) continue;
    if (first.push(text) < 2 * most) continue;
    first = first.sort().slice(0, most);
    last = first.at(-1);
  }
  return first.sort().slice(0, most);
}
