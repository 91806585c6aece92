/**
 * Two valid edits may have an invalid merge, as when two tabs sell the last unit. The list then shows the latest valid version of the
 * item ([COLL-41]). The invariant: that version is only shown. Edits apply to the merge, so none of the merged edits is lost.
 */
import type { Edit } from '../editing/edit.ts';
import type { InvalidItemError } from '../errors.ts';
import { createdAt } from '../item/initial-values.ts';
import { emptyItem, timeAfter } from '../item/item.ts';
import { checkedFieldsIn, isSeedText, readFields, readItem } from '../item/item-format.ts';
import { changedFields, compareTexts, type Fields, fieldOf, patched } from '../json.ts';
import type { Checking } from './schema.ts';

/** The stored fields that the authors of these siblings have seen, latest first. All tabs find the same order. */
export function versionsIn(siblings: readonly string[]): Fields[] {
  const dated = siblings
    .filter((text) => !isSeedText(text))
    .map((text) => {
      const item = readItem([text]) ?? emptyItem();
      return { text, time: timeAfter(item), isAssumed: createdAt(item) > 0 };
    });
  // The author of an item with initial values has not seen the item that has existed before.
  dated.sort(
    (one, other) =>
      Number(one.isAssumed) - Number(other.isAssumed) || other.time - one.time || compareTexts(one.text, other.text),
  );
  return dated.flatMap(({ text }) => [readFields([text]) ?? [], checkedFieldsIn(text) ?? []].flat());
}

/**
 * A set that the application has made of a valid version, for the invalid merge. It writes the fields that its user has changed, and of the
 * others as few as will make the item valid. Both `version` and `merged` are the schema's input.
 */
export function* setOnMerge(
  edit: Edit & { kind: 'set' },
  version: Fields,
  merged: Fields,
  { issues }: InvalidItemError,
): Checking<Edit> {
  const changed = changedFields(edit.fields, version);
  const refused = issues.flatMap(({ path }) => path.slice(0, 1).map(String));
  for (const names of [changed, [...changed, ...refused]]) {
    const fields = patched(merged, Object.fromEntries(names.map((name) => [name, fieldOf(edit.fields, name)])));
    if (!(yield fields).error) return { ...edit, fields };
  }
  return edit;
}
