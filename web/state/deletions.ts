/**
 * An item does not record that an edit has brought it back ([COLL-8]). So the tab that deletes an item notes which writes it had seen, and
 * the inspector compares the item with that note ([INSP-13]).
 */
import { emptyItem, hasSeen, type Item, noteSeen, seenStampsOf } from '../../src/collection/item/item.ts';
import { readItem } from '../../src/collection/item/item-format.ts';
import { deviceOf, seededStamp, stampIn, stampText } from '../../src/collection/item/stamp.ts';
import { checksumText } from '../../src/collection/json.ts';
import * as v from '../../src/wire/validation/valibot.ts';

/** The checksum of the item's key, and the stamps of its `seen`. */
export const deletionSchema = v.strictTuple([v.string(), v.array(v.string())]);
export type Deletion = v.InferOutput<typeof deletionSchema>;

export const deletionOf = (key: string, siblings: readonly string[]): Deletion => [
  checksumText(key),
  seenStampsOf(readItem(siblings) ?? emptyItem()).map(stampText),
];

/**
 * The storages with edits that the deleter had not seen; one of these edits has brought the item back. None if the item was created anew,
 * or if the deleter has written it since, as an undo does.
 */
export function reviversOf(
  key: string,
  item: Item,
  deleter: { storage: string; deletions: readonly Deletion[] },
): string[] {
  const [, stamps = []] = deleter.deletions.findLast(([checksum]) => checksum === checksumText(key)) ?? [];
  const deleted = emptyItem();
  for (const stamp of stamps) noteSeen(deleted, stampIn(stamp));
  const isSameItem = [...deleted.seen.keys()].some(
    (editor) => editor !== seededStamp.editor && !editor.startsWith('==') && item.seen.has(editor),
  );
  const unseen = seenStampsOf(item).filter((stamp) => !hasSeen(deleted, stamp));
  const storages = new Set(unseen.flatMap(({ editor }) => deviceOf(editor) ?? []));
  return isSameItem && !storages.has(deleter.storage) ? [...storages] : [];
}
