/** Applies an edit to an item, for its put. */
import { MissingItemError } from '../errors.ts';
import { checksumsOf, withElement } from '../item/arrays.ts';
import { fieldIn, type Loser, losersOf, shownIn, usersPartOf, writesOf } from '../item/field.ts';
import {
  type Entry,
  emptyItem,
  firstStart,
  type Item,
  idOf,
  isSameStart,
  isUsers,
  type Start,
  setEntries,
} from '../item/item.ts';
import { readItem } from '../item/item-format.ts';
import { noteSeen } from '../item/seen.ts';
import { deviceOf } from '../item/stamp.ts';
import type { Migrate } from '../item/upgrade.ts';
import { checksumText, type Fields, fieldOf, isIdenticalJson, isSameJson } from '../json.ts';
import {
  appends,
  arrayIn,
  changesOf,
  type Edit,
  type ElementEdit,
  editedFields,
  type FieldsEdit,
  needsItem,
  numberIn,
} from './edit.ts';
import {
  type Author,
  addElement,
  copyDefault,
  dropLosers,
  incrementField,
  noteRemoval,
  removeElement,
  retractElement,
  seenField,
  undoField,
  writeField,
  writeUnder,
} from './field-writes.ts';
import { upgradedFieldsOf, withUpgrade } from './upgrade-writes.ts';

/** An item while edits are applied to it. A deleted one has no fields, and still knows the puts that a new item replaces. */
export interface Draft {
  readonly item: Item;
  readonly migrate: Migrate | undefined;
  exists: boolean;
  /** For each field that this tab's last delete has removed, the checksum of its entries. */
  deletedEntries: ReadonlyMap<string, string>;
}

const checksumOfEntries = (item: Item, name: string): string =>
  checksumText(fieldIn(item, name).entries.map(idOf).sort());

/** Changes the draft. Throws like `editedFields`, and then has changed nothing that shows. */
export function applyEdit(id: string, draft: Draft, edit: Exclude<Edit, { kind: 'seed' }>, author: Author): void {
  const { item, exists } = draft;
  if (!exists && needsItem(edit)) throw new MissingItemError(id);
  if (edit.kind === 'delete') deleteItem(draft, author);
  else if (edit.kind === 'set' && edit.undoes && !exists) restoreItem(draft, edit, author);
  else if (edit.kind === 'set' && (edit.creates || !exists)) createItem(draft, edit.fields, author);
  else {
    if (!exists) {
      // An edit that does not fit the initial item throws here, before the item has changed.
      editedFields(id, undefined, edit);
      startItem(item, { kind: 'default', stamp: author.stamp }, edit.initial ?? {});
    }
    withUpgrade(item, draft.migrate, edit, author, () => editFields(id, item, edit, author));
  }
  draft.exists = edit.kind !== 'delete';
  item.isEdited = true;
}

/** The item takes the start as it would in a merge ([COLL-47]). */
export function startItem(item: Item, start: Start, fields: Fields): void {
  const isFirst = firstStart(item.start, start) === start;
  if (isFirst) item.start = start;
  if (isFirst)
    for (const [name, entries] of item.fields)
      setEntries(
        item,
        name,
        entries.filter(({ kind }) => kind !== 'default'),
      );
  for (const [name, value] of Object.entries(fields))
    item.fields.set(name, [...fieldIn(item, name).entries, { ...start, value, counted: 0 }]);
  noteSeen(item, start.stamp);
}

/** A tab remembers what it has deleted until it reloads. A new set then replaces that. */
function createItem({ item, exists }: Draft, fields: Fields, author: Author): void {
  const isAgain = !exists && item.start !== undefined;
  for (const [name, entries] of item.fields)
    setEntries(
      item,
      name,
      entries.filter((entry) => entry.kind !== 'creation' || !author.made(entry)),
    );
  startItem(item, { kind: 'creation', stamp: author.stamp }, isAgain ? {} : fields);
  if (isAgain) for (const [name, value] of Object.entries(fields)) writeField(item, name, 'edit', value, author);
}

function deleteItem(draft: Draft, author: Author): void {
  const { item } = draft;
  if (!draft.exists) return;
  draft.deletedEntries = new Map([...item.fields.keys()].map((name) => [name, checksumOfEntries(item, name)]));
  item.fields.clear();
  // If the item is set again, a concurrent increment counts alone.
  for (const name of item.counters.keys()) writeField(item, name, 'yielding', undefined, author);
  noteRemoval(item, author);
}

/**
 * Gives each field the entries that it had before the delete, so concurrent edits merge as if there had been none. Only the entries of the
 * last delete qualify: an item that was set since an earlier one has replaced them.
 */
function restoreItem({ item, migrate, deletedEntries }: Draft, edit: Edit & { kind: 'set' }, author: Author): void {
  const deleted = readItem(edit.undoes ?? []) ?? emptyItem();
  item.start ??= { kind: 'creation', stamp: author.stamp };
  for (const [name, entries] of deleted.fields)
    if (deletedEntries.get(name) === checksumOfEntries(deleted, name)) {
      item.fields.delete(name);
      item.fields.set(name, entries);
    }
  const before = upgradedFieldsOf(item, migrate);
  const rest = { ...edit, before };
  withUpgrade(item, migrate, rest, author, () => {
    for (const [name, value] of changesOf(rest)) writeField(item, name, 'yielding', value, author);
  });
}

function editFields(id: string, item: Item, edit: Exclude<Edit, { kind: 'seed' | 'delete' }>, author: Author): void {
  for (const [name, value] of Object.entries(edit.implied ?? {})) {
    const field = fieldIn(item, name);
    if (field.entries.length === 0) writeUnder(item, name, 'default', value, author);
    else if (field.entries.every(author.saw)) writeField(item, name, 'implied', value, author);
  }
  if (edit.kind === 'increment') {
    const shown = shownIn(fieldIn(item, edit.field));
    numberIn(id, edit.field, shown);
    copyDefault(item, edit.field, author);
    incrementField(item, edit.field, shown as number | undefined, edit.by, author);
  } else if (edit.kind === 'add' || edit.kind === 'remove') editElement(id, item, edit, author);
  else for (const [name, value] of changesOf(edit)) assign(item, name, value, edit, author);
}

function editElement(id: string, item: Item, edit: ElementEdit, author: Author): void {
  const { field: name, value } = edit;
  const field = fieldIn(item, name);
  const last = field.entries.at(-1);
  // Of a put's run of these edits, only the first reads the field.
  if (last?.stamp !== author.stamp || !('checksum' in last)) {
    if (!Array.isArray(writesOf(field)[0]?.value)) arrayIn(id, name, shownIn(field));
    copyDefault(item, name, author);
  }
  if (edit.kind === 'remove') return removeElement(item, name, value, author);
  const array = edit.at === undefined ? [] : arrayIn(id, name, shownIn(seenField(item, name, author)));
  if ((edit.at ?? 0) < array.length) {
    // Only a written array has places in its middle. The adds and removals of other elements stay, in case another write wins.
    const restored = withElement(array, value, edit.at);
    const has = new Set(checksumsOf(restored));
    const stays = (entry: Entry): boolean =>
      entry.kind === 'add' || (entry.kind === 'removal' && !has.has(entry.checksum));
    writeField(
      item,
      name,
      'yielding',
      restored,
      { ...author, saw: (entry) => author.saw(entry) && !stays(entry) },
      losersOf(seenField(item, name, author)),
    );
  }
  addElement(item, name, 'add', value, author);
}

/** Whether these earlier siblings had the value from the item's seed or `initial`. An undo does not make it a user's choice ([COLL-47]). */
function wasDefault(item: Item, name: string, value: unknown, siblings: readonly string[]): boolean {
  const earlier = item.start?.kind === 'default' ? readItem(siblings) : undefined;
  if (earlier === undefined || !isSameStart(earlier.start, item.start)) return false;
  const field = fieldIn(earlier, name);
  return field.entries.every(({ kind }) => kind === 'default') && isSameJson(shownIn(field), value);
}

/** The conflicts that the application has not read stay, unless the field is removed ([COLL-6]). */
function assign(item: Item, name: string, value: unknown, edit: Edit & FieldsEdit, author: Author): void {
  const retracted = fieldOf(edit.retracts ?? {}, name);
  if (retracted !== undefined && retractElement(item, name, retracted, author)) return;
  const [field, seen] = [fieldIn(item, name), seenField(item, name, author)];
  const [present = [], shown] = [shownIn(field), shownIn(seen)];
  const read = readValuesOf(edit, name);
  if (edit.isChoice && isIdenticalJson(value, shown) && dropLosers(item, name, read, author)) return;
  if (Array.isArray(value) && Array.isArray(present) && appends(edit, name)) {
    copyDefault(item, name, author);
    return addElement(item, name, 'append', value.at(-1), author);
  }
  if (edit.undoes)
    return undoField(item, name, wasDefault(item, name, value, edit.undoes) ? 'default' : 'yielding', value, author);
  if (value === undefined) return writeField(item, name, 'yielding', undefined, author);
  const isUnread = (loser: Loser): boolean => ![value, ...read].some((each) => isSameJson(each, loser.value));
  const [losers, [write]] = [losersOf(seen), writesOf(seen)];
  const isChosen = write !== undefined && isUsers(write) && seen.entries.length === field.entries.length;
  if (isChosen && losers.every(isUnread) && isIdenticalJson(value, shown)) return;
  const parts = usersPartOf(seen);
  const last = parts.at(-1);
  // If a write has come since the edit, it may have replaced the value that the tab showed, and have left a loser on top.
  const mayBeUnread = edit.overtakes?.includes(name)
    ? edit.base !== undefined || !parts.every(author.made)
    : !writesOf(field).every(author.saw);
  if (last && mayBeUnread && shown !== undefined) {
    // With this put's stamp, the conflict says that the device has replaced its own value.
    const isOwn = edit.isBlind && deviceOf(last.stamp.editor) === deviceOf(author.stamp.editor);
    losers.unshift({ value: shown, origin: last.stamp, ...(last === write && !isOwn && { stamp: last.stamp }) });
  }
  writeField(item, name, 'edit', value, author, losers.filter(isUnread));
}

/** The values of a field that the application knew when it made the edit. */
function readValuesOf(edit: Edit & FieldsEdit, name: string): unknown[] {
  const shown = 'before' in edit && !edit.overtakes?.includes(name) ? edit.before : undefined;
  const conflicts = fieldOf(edit.read ?? {}, name) ?? [];
  return [shown, edit.base, edit.earlier].map((fields = {}) => fieldOf(fields, name)).concat(conflicts);
}
