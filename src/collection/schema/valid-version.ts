/**
 * Two valid edits may have an invalid merge, as when two tabs sell the last unit. The list then shows the latest valid version of the
 * item ([COLL-41]). The invariant: that version is only shown. Edits apply to the merge, so none of the merged edits is lost.
 */
import type { Edit } from '../editing/edit.ts';
import type { InvalidItemError } from '../errors.ts';
import { emptyItem, firstStart, isSameStart } from '../item/item.ts';
import { checkedFieldsIn, readItem } from '../item/item-format.ts';
import { timeAfter } from '../item/seen.ts';
import type { ItemReader } from '../item/upgrade.ts';
import { compareTexts, differingFields, type Fields, fieldOf, patched } from '../json.ts';
import type { Checking } from './schema.ts';

/** The fields that the authors of these siblings have seen, latest first. All tabs find the same order. */
export function versionsIn(siblings: readonly string[], reader: ItemReader): Fields[] {
  const all = siblings
    .map((text) => ({ text, item: readItem([text]) ?? emptyItem() }))
    .filter(({ item }) => item.isEdited);
  const start = all.map(({ item }) => item.start).reduce(firstStart, undefined);
  // The author of an item whose start has lost has not seen the item that has existed before.
  const dated = all.map(({ text, item }) => ({ text, time: timeAfter(item), isFirst: isSameStart(item.start, start) }));
  dated.sort(
    (one, other) =>
      Number(other.isFirst) - Number(one.isFirst) || other.time - one.time || compareTexts(one.text, other.text),
  );
  return dated.flatMap(({ text }) => {
    const checked = checkedFieldsIn(text);
    return [reader.read([text]).fields ?? [], checked ? reader.upgraded(checked) : []].flat();
  });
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
  const changed = differingFields(edit.fields, version);
  const refused = issues.flatMap(({ path }) => path.slice(0, 1).map(String));
  for (const names of [changed, [...changed, ...refused]]) {
    const fields = patched(merged, Object.fromEntries(names.map((name) => [name, fieldOf(edit.fields, name)])));
    if (!(yield fields).error) return { ...edit, fields };
  }
  return edit;
}
