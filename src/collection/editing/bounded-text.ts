/** Fits an item with its metadata into a value ([COLL-13]). */
import { utf8Of } from '../../core/basics/utf8.ts';
import { limits } from '../../core/limits.ts';
import { forgetCounted } from '../item/count-since.ts';
import { type Item, isSet, trim } from '../item/item.ts';
import { textOf } from '../item/item-format.ts';
import { isConfirmation } from '../item/stamp.ts';
import type { Fields } from '../json.ts';
import { collectionLimits } from '../limits.ts';

export interface Bounded {
  readonly text: string;
  /** Whether the tags of the item's sets leave no room to grow. */
  readonly isFull: boolean;
}

/** A code unit takes at most three bytes, so most texts need not be encoded to be measured. */
const fits = (text: string, bytes: number): boolean => 3 * text.length <= bytes || utf8Of(text).length <= bytes;

/** If an item is still too large without its checked fields, the writer makes these cuts in order. Without its tags, an array that is no set is one value again. */
const cuts: readonly ((item: Item) => void)[] = [
  (item) => trim(item, collectionLimits.valuesOfField),
  forgetCounted,
  ({ seen }) => {
    for (const editor of seen.keys()) if (isConfirmation(editor)) seen.delete(editor);
  },
  ({ fields, tags }) => {
    for (const [name, writes] of fields) if (!isSet(writes)) tags.delete(name);
  },
  (item) => trim(item, 1),
];

/** Changes the item. A set loses its tags only if the item cannot be stored otherwise, since its removed elements may then return. */
export function boundedTextOf(item: Item, checked: Fields | undefined): Bounded {
  const hasSets = [...item.fields.values()].some(isSet);
  const room = limits.valueBytes - (hasSets ? collectionLimits.setReserveBytes : 0);
  let text = '';
  for (const cut of cuts) {
    cut(item);
    text = textOf(item, cut === cuts[0] ? checked : undefined);
    if (fits(text, room)) return { text, isFull: false };
  }
  if (fits(text, limits.valueBytes)) return { text, isFull: true };
  item.tags.clear();
  return { text: textOf(item), isFull: hasSets };
}
