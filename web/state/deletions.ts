/**
 * An item does not record that an edit has brought it back ([COLL-8]). So the tab that deletes an item notes which writes it had seen, and
 * the inspector compares the item with that note.
 */
import { emptyItem, type Item } from '../../src/collection/item/item.ts';
import { readItem } from '../../src/collection/item/item-format.ts';
import { hasSeen, noteSeen, seenStampsOf } from '../../src/collection/item/seen.ts';
import { deviceOf, stampIn, stampText } from '../../src/collection/item/stamp.ts';
import { checksumText } from '../../src/collection/json.ts';
import * as v from '../../src/wire/validation/valibot.ts';

/** The checksum of the item's key, and the stamps of its `seen`. */
export const deletionSchema = v.strictTuple([v.string(), v.array(v.string())]);
export type Deletion = v.InferOutput<typeof deletionSchema>;

export const deletionOf = (key: string, siblings: readonly string[]): Deletion => [
  checksumText(key),
  seenStampsOf(readItem(siblings) ?? emptyItem()).map(stampText),
];

interface Deleter {
  readonly storage: string;
  readonly deletions: readonly Deletion[];
}

/** What the tab had seen when it last deleted the item; nothing if it has not. */
function deletedBy({ deletions }: Deleter, key: string): Item {
  const [, stamps = []] = deletions.findLast(([checksum]) => checksum === checksumText(key)) ?? [];
  const deleted = emptyItem();
  for (const stamp of stamps) noteSeen(deleted, stampIn(stamp));
  return deleted;
}

/**
 * The storages with edits that the deleter had not seen; one of these edits has brought the item back. None if the item was created anew,
 * or if one of `tabs` has deleted the same writes and has written the item since, as an undo does. The deleter is among `tabs`.
 */
export function reviversOf(key: string, item: Item, deleter: Deleter, tabs: readonly Deleter[]): string[] {
  const deleted = deletedBy(deleter, key);
  const isSameItem = seenStampsOf(deleted).some((stamp) => item.seen.has(stamp.editor));
  const unseen = seenStampsOf(item).filter((stamp) => !hasSeen(deleted, stamp));
  const storages = new Set(unseen.flatMap(({ editor }) => deviceOf(editor) ?? []));
  const isUndone = tabs
    .filter(({ storage }) => storages.has(storage))
    .map((tab) => deletedBy(tab, key))
    .some((theirs) => seenStampsOf(deleted).every((stamp) => hasSeen(theirs, stamp)));
  return isSameItem && !isUndone ? [...storages] : [];
}
