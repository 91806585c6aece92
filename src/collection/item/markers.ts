/** The values below a collection's prefix that are no items. They are JSON arrays, and an item is an object. */

/** Takes the place of a deleted item whose id was seeded. The store forgets a deletion, and a seed may come at any time ([COLL-14]). */
export const tombstone = '["$tabring","deleted"]';

/** [COLL-18] The value of the key with the id `minVersionId`. */
export const minVersionText = (version: number): string => `["$tabring","minVersion",${version}]`;
export const minVersionId = '$tabring.minVersion';

/** 0 for any other text. */
export const minVersionIn = (text: string): number =>
  Number(/^\["\$tabring","minVersion",(\d+)]$/.exec(text)?.[1] ?? 0);

export const isMarker = (text: string): boolean => text.startsWith('["$tabring",');
