/**
 * The list with a further item. Use the result in its place. It is for lists that exist by the thousand and mostly have one item:
 * the first `push` would reserve room for 17.
 */
export function appended<T>(list: T[], item: T): T[] {
  if (list.length === 0) return [item];
  list.push(item);
  return list;
}
