/**
 * Edits an item that `migrate` upgrades ([COLL-17]). A write of a new field drops the old fields that it came from, and stores each other
 * field that needs them. A change leaves them, so that the changes of older pages still count.
 */
import { fieldIn, fieldsOf } from '../item/field.ts';
import { withoutRecords } from '../item/format-1/upgrades.ts';
import { type Item, idOf, isChange as isChangeEntry, overruledDrop } from '../item/item.ts';
import { type Migrate, Upgrade } from '../item/upgrade.ts';
import { differingFields, type Fields, fieldOf } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { appends, type Edit, writtenBy } from './edit.ts';
import { type Author, keepLosers, noteRemoval, writeField, writeUnder } from './field-writes.ts';

/** Undefined without `migrate`, and if it throws: an edit may then repair the stored fields. */
function upgradeOf(item: Item, migrate: Migrate | undefined, author?: Author): Upgrade | undefined {
  try {
    return migrate && new Upgrade(item, migrate, author?.stamp);
  } catch {
    return undefined;
  }
}

export const upgradedFieldsOf = (item: Item, migrate: Migrate | undefined): Fields =>
  upgradeOf(item, migrate)?.fields ?? withoutRecords(fieldsOf(item));

/** Calls `apply` when the fields that the edit writes are stored as the page shows them. */
export function withUpgrade(
  item: Item,
  migrate: Migrate | undefined,
  edit: Edit,
  author: Author,
  apply: () => void,
): void {
  const read = (): Upgrade | undefined => upgradeOf({ ...item, fields: new Map(item.fields) }, migrate, author);
  let upgrade = migrate && read();
  if (upgrade === undefined) return apply();
  if (differingFields(upgrade.stored, fieldsOf(item)).length > 0) {
    item.fields.clear();
    for (const [name, entries] of upgrade.item.fields) item.fields.set(name, entries);
    noteRemoval(item, author);
  }
  const names = [...writtenBy(edit), ...Object.keys(edit.implied ?? {})];
  for (const name of names) {
    if (upgrade === undefined) break;
    const isUnwritten =
      upgrade.supplied.has(name) || (!Object.hasOwn(upgrade.stored, name) && Object.hasOwn(upgrade.fields, name));
    // An item forgets old removals, and `migrate` would supply their elements again.
    const removals = fieldIn(item, name).entries.filter(({ kind }) => kind === 'removal').length;
    if (upgrade.converts(name)) store(item, upgrade, differingFields(upgrade.stored, upgrade.fields), author);
    else if (isChange(edit, name, fieldOf(upgrade.fields, name)) && removals < limits.removals) {
      if (isUnwritten) writeUnder(item, name, 'supplied', underlyingOf(upgrade, name), author);
      continue;
    } else if (isUnwritten || upgrade.sourcesOf(name).length > 0) detach(item, upgrade, name, author, read);
    else continue;
    upgrade = read();
  }
  apply();
  // A `migrate` that tests for a marker would convert the new value, unless the marker is stored too.
  if (upgrade && names.some((name) => read()?.converts(name)))
    store(
      item,
      upgrade,
      differingFields(upgrade.stored, upgrade.fields).filter((name) => !names.includes(name)),
      author,
    );
}

/** Whether the edit leaves the field's written value. An element in the middle of an array needs a write. */
function isChange(edit: Edit, name: string, shown: unknown): boolean {
  if (Object.hasOwn(edit.implied ?? {}, name)) return false;
  if (edit.kind === 'add') return edit.at === undefined || !Array.isArray(shown) || edit.at >= shown.length;
  return edit.kind === 'increment' || edit.kind === 'remove' || appends(edit, name);
}

/** The field's value without its changes. */
const underlyingOf = ({ supplied, fields }: Upgrade, name: string): unknown =>
  supplied.get(name) ?? fieldOf(fields, name);

/** A change that has come since the edit keeps the old field, as it would in a merge. */
function drop(item: Item, name: string, author: Author): void {
  const [{ entries }, mark] = [fieldIn(item, name), overruledDrop(author.stamp)];
  if (entries.filter(isChangeEntry).every(author.saw)) writeField(item, name, 'implied', undefined, author, []);
  else if (!entries.some((entry) => idOf(entry) === idOf(mark))) item.fields.set(name, [...entries, mark]);
}

/** Stores these fields as the upgrade shows them, with its conflicts. */
function store(item: Item, upgrade: Upgrade, names: readonly string[], author: Author): void {
  const losers = upgrade.losers();
  for (const name of names) {
    const value = fieldOf(upgrade.fields, name);
    if (value === undefined) drop(item, name, author);
    else if (upgrade.converts(name)) writeField(item, name, 'implied', value, author, []);
    else if (upgrade.supplied.has(name) || !Object.hasOwn(upgrade.stored, name))
      writeUnder(item, name, 'implied', underlyingOf(upgrade, name), author);
  }
  for (const [name, all] of losers)
    if (names.includes(name) || upgrade.sourcesOf(name).some((old) => names.includes(old)))
      keepLosers(item, name, all, author);
}

/** Stores the field, and drops its old fields. The page shows the same afterwards. */
function detach(item: Item, before: Upgrade, name: string, author: Author, read: () => Upgrade | undefined): void {
  store(item, before, [name, ...before.sourcesOf(name)], author);
  // A field of an even earlier version may lie under a dropped one.
  for (let left = before.oldNames.length - 1; left > 0; left--) {
    const sources = read()?.sourcesOf(name) ?? [];
    if (sources.length === 0) break;
    store(item, before, sources, author);
  }
  const changed = (): string[] => differingFields(read()?.fields ?? {}, before.fields);
  store(item, before, changed(), author);
  if (changed().length > 0) store(item, before, differingFields(before.stored, before.fields), author);
}
