/** A collection shows, and can delete, the items of each list whose prefix begins with its own. So it refuses such prefixes. */
import type { OpenCollection } from '../store/extensions/open-collection.ts';

const quoted = JSON.stringify;

/** Throws a TypeError for a prefix such as 'task', with which the prefix of any later list may begin. */
export function checkEnding(prefix: string): void {
  if (!/[\p{L}\p{N}]\p{M}*$/u.test(prefix)) return;
  throw new TypeError(
    `openCollection: the prefix ${quoted(prefix)} ends in a letter or digit, so the list would show, and could delete, the items of ${quoted(`${prefix}Archive/`)}: ` +
      `for a new list, use ${quoted(`${prefix}/`)}. If items are stored under this prefix, keep it, and pass { allowOverlap: true }`,
  );
}

/** Whether one prefix begins with the other. The same prefix is the same list. */
export const areNested = (one: string, other: string): boolean =>
  one !== other && (one.startsWith(other) || other.startsWith(one));

/** Throws a TypeError if an open collection has a longer or shorter prefix that overlaps this one. */
export function checkOverlaps(prefix: string, open: Iterable<OpenCollection>): void {
  for (const other of open) {
    if (!areNested(prefix, other.prefix) || !other.refusesOverlaps()) continue;
    const [outer, inner] = [prefix, other.prefix].sort();
    throw new TypeError(
      `openCollection: the prefixes ${quoted(outer)} and ${quoted(inner)} overlap, so the first list would show, and could delete, the items of the second: ` +
        'choose prefixes so that none begins with another. If the overlap is intended, or items are stored under both, pass { allowOverlap: true }',
    );
  }
}
