/**
 * Sets that merge by union, as the cart of the Dynamo paper does (P§4.4). No addition is lost, but a removed item comes back if another
 * writer had not seen the removal. A set is a sorted array without duplicates, so equal sets have equal texts.
 *
 * @module
 */

/** Merges sets into one. Throws a TypeError for items that are neither text nor numbers. */
export function union<T extends string | number>(siblings: readonly (readonly T[])[]): T[] {
  const items = siblings.flat();
  for (const item of items)
    if (typeof item !== 'string' && typeof item !== 'number')
      throw new TypeError(`union: an item must be a string or a number, not ${item}`);
  return [...new Set(items)].sort(compare);
}

/** Numbers before texts: `1` and `'1'` are two items, in one order. NaN, which is like no number, comes last of them. */
function compare(a: string | number, b: string | number): number {
  if (typeof a !== typeof b) return typeof a === 'number' ? -1 : 1;
  if (Number.isNaN(a) || Number.isNaN(b)) return Number(Number.isNaN(a)) - Number(Number.isNaN(b));
  return a < b ? -1 : Number(a > b);
}

/** The set with one more item. */
export function withItem<T extends string | number>(set: readonly T[], item: T): T[] {
  return union([set, [item]]);
}

/** The set without an item. */
export function withoutItem<T extends string | number>(set: readonly T[], item: T): T[] {
  return set.filter((other) => ![item].includes(other));
}
