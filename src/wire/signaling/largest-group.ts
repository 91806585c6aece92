/** The items that share the most common key, in their order. Of groups of one size, the first counts. */
export function largestGroup<T>(items: Iterable<T>, keyOf: (item: T) => unknown): T[] {
  const groups = new Map<unknown, T[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return [...groups.values()].reduce((largest, group) => (group.length > largest.length ? group : largest), []);
}
