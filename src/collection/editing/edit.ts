/**
 * The edits of an item. Each applies in two ways: to plain fields, for what the tab shows at once, and to the item, for the put.
 * The invariant: both ways give the same fields, unless the item has a write that the edit's author could not see.
 */
import type { CallKind } from '../../store/requests/write-order.ts';
import { MissingItemError } from '../errors.ts';
import { withElement, withoutElement } from '../item/arrays.ts';
import { forgetCreation, writeInitial } from '../item/initial-values.ts';
import {
  hasSeen,
  type Item,
  incrementField,
  isSet,
  noteSeen,
  seenStampsOf,
  valuesOf,
  type Write,
} from '../item/item.ts';
import { readItem } from '../item/item-format.ts';
import {
  confirmedStamp,
  impliedStamp,
  isAutomatic,
  isSeedEditor,
  type Stamp,
  seededStamp,
  seedStamp,
  stampText,
  undoStamp,
} from '../item/stamp.ts';
import { changedFields, type Fields, fieldOf, isSameJson, patched } from '../json.ts';
import { changeByHandOf, changedArray, type ElementChange, elementChangeOf } from './element-change.ts';
import {
  type Author,
  addElement,
  noteSeededElements,
  removeElement,
  valueFor,
  writeElements,
  writeField,
  writeZero,
} from './field-writes.ts';

type FieldsEdit =
  | {
      readonly kind: 'set';
      readonly fields: Fields;
      /** The fields that the tab showed. A set changes only fields that differ from them, so concurrent changes of others stay. */
      readonly before?: Fields | undefined;
    }
  /** An undefined value removes the field. `before`: the fields that the tab showed, from which an array's change is told. */
  | { readonly kind: 'patch'; readonly fields: Fields; readonly before?: Fields | undefined }
  | { readonly kind: 'unset'; readonly field: string };

/** `at`: the index for a new element; default: the end. */
export type ElementEdit =
  | { readonly kind: 'add'; readonly field: string; readonly value: unknown; readonly at?: number }
  | { readonly kind: 'remove'; readonly field: string; readonly value: unknown };

export type Edit = (
  | FieldsEdit
  | ElementEdit
  | { readonly kind: 'seed'; readonly fields: Fields }
  | { readonly kind: 'increment'; readonly field: string; readonly by: number }
  | { readonly kind: 'delete' }
) & {
  /** Values that the item shows without storing them, by a default or by `migrate`. They are stored first, as weak writes. */
  readonly implied?: Fields;
  /** Of an edit of fields: the item that it creates first if there is none ([COLL-40]). */
  readonly initial?: Fields | undefined;
  /** The edited fields as the schema has accepted them. Other versions may come before the put, and make the item invalid ([COLL-41]). */
  readonly checked?: Fields | undefined;
  /** The siblings that the tab had when the edit was made. Default: those that it has when the model takes the edit. */
  readonly saw?: readonly string[];
  /** Fields that `before` has from an edit which has failed since. A set writes them in any case, and their arrays are whole values. */
  readonly takenBack?: readonly string[];
  /** Whether the application could not see the item. The values that a set or a patch replaces then stay as conflicts. */
  readonly isBlind?: boolean;
  /** Whether the tab has only just made the item up, by a seed or by `initial`. A patch is then meant for the item that may exist elsewhere. */
  readonly isAssumed?: boolean;
  /** Whether other devices had the item as this tab showed it. No seed that comes later then changes its seeded values ([COLL-14]). */
  readonly isShared?: boolean;
  /** Whether a person has edited the item's JSON, so that more changes of an array count as changes of its elements. */
  readonly isByHand?: boolean;
  /** Whether the edit is an undo or a redo, whose writes are weak. */
  readonly isUndo?: boolean;
};

/** Whether the edit fails if there is no item. */
export const needsItem = ({ kind, initial }: Edit): boolean =>
  initial === undefined && kind !== 'set' && kind !== 'seed' && kind !== 'delete';

/** The edit's kind among the write calls of a store. */
export const kindOf = (edit: Edit): CallKind =>
  edit.kind === 'delete' ? 'delete' : needsItem(edit) ? 'change' : 'value';

/** The names of the fields that the edit writes. */
export function writtenBy(edit: Edit): string[] {
  if (edit.kind === 'set') return changedFields(edit.fields, edit.before ?? {});
  if ('fields' in edit) return Object.keys(edit.fields);
  return 'field' in edit ? [edit.field] : [];
}

/** Whether a set leaves an item with these fields as it is. A set writes only fields that differ, so it ends no conflict. */
export const changesNothing = (edit: Edit & { kind: 'set' }, fields: Fields): boolean =>
  writtenBy({ before: fields, ...edit }).length + Object.keys(edit.implied ?? {}).length === 0;

/** The new value of each field that the edit writes; undefined removes a field. `names`: the fields that the item has. */
function changesOf(edit: Edit & FieldsEdit, names: string[] | undefined) {
  if (edit.kind === 'patch') return Object.entries(edit.fields);
  if (edit.kind === 'unset') return [[edit.field, undefined] as const];
  const { fields, before, takenBack = [] } = edit;
  if (names === undefined && takenBack.length === 0) return Object.entries(fields);
  const written = before && names ? changedFields(fields, before) : [...Object.keys(fields), ...(names ?? [])];
  return [...new Set([...written, ...takenBack])].map((name) => [name, fieldOf(fields, name)] as const);
}

/** Undefined if the edit writes this value as a whole ([COLL-35]). `isOfSet`: whether the field is known to be a set. */
export function elementChangeIn(edit: Edit, name: string, isOfSet = false): ElementChange | undefined {
  if ((edit.kind !== 'set' && edit.kind !== 'patch') || !edit.before || edit.isBlind) return undefined;
  if (edit.takenBack?.includes(name)) return undefined;
  const [before, after] = [fieldOf(edit.implied ?? {}, name) ?? fieldOf(edit.before, name), fieldOf(edit.fields, name)];
  if (!edit.isByHand) return elementChangeOf(before, after);
  const change = elementChangeOf(before, after) ?? changeByHandOf(before, after, isOfSet);
  return change && { ...change, isByHand: true };
}

/** The value that an edit gives a field. It keeps the elements that other tabs have changed since the edit was made. */
function editedValue(edit: Edit & FieldsEdit, name: string, value: unknown, present: unknown): unknown {
  const isOvertaken =
    'before' in edit && Array.isArray(present) && !isSameJson(present, fieldOf(edit.before ?? {}, name));
  const change = isOvertaken ? elementChangeIn(edit, name) : undefined;
  return isOvertaken && change ? changedArray(present, change) : value;
}

const describeField = (id: string, field: string): string =>
  `the field ${JSON.stringify(field)} of the item ${JSON.stringify(id)}`;

function numberIn(id: string, field: string, value: unknown = 0): number {
  if (typeof value === 'number') return value;
  throw new TypeError(
    `${describeField(id, field)} is no number, so it cannot be incremented: patch it with a number first`,
  );
}

function arrayIn(id: string, field: string, value: unknown = []): unknown[] {
  if (Array.isArray(value)) return value;
  throw new TypeError(`${describeField(id, field)} is no array, so it has no elements: patch it with an array first`);
}

/** An edit is applied several times on its way. Equal results would then be compared element by element, and identical ones are not. */
let lastEdited: { readonly array: unknown[]; readonly edit: ElementEdit; readonly result: unknown[] } | undefined;

const isSameEdit = (one: ElementEdit, other: ElementEdit): boolean =>
  one.value === other.value &&
  (one.kind === 'add' ? other.kind === 'add' && one.at === other.at : other.kind === 'remove');

function editedArray(array: unknown[], edit: ElementEdit): unknown[] {
  if (lastEdited?.array === array && isSameEdit(lastEdited.edit, edit)) return lastEdited.result;
  const result = edit.kind === 'add' ? withElement(array, edit.value, edit.at) : withoutElement(array, edit.value);
  lastEdited = { array, edit, result };
  return result;
}

const isEmpty = (fields: Fields = {}): boolean => Object.keys(fields).length === 0;

/** Undefined stands for no item. Throws a MissingItemError, or a TypeError if the field's type does not fit the edit. */
export function editedFields(id: string, stored: Fields | undefined, edit: Edit): Fields | undefined {
  if (stored === undefined && needsItem(edit)) throw new MissingItemError(id);
  if (stored === undefined && edit.kind === 'set' && isEmpty(edit.before)) return edit.fields;
  const fields = stored && edit.implied ? patched(stored, edit.implied) : (stored ?? edit.initial ?? {});
  switch (edit.kind) {
    case 'delete':
      return undefined;
    case 'seed':
      return stored ?? edit.fields;
    case 'increment':
      return { ...fields, [edit.field]: numberIn(id, edit.field, fieldOf(fields, edit.field)) + edit.by };
    case 'add':
    case 'remove':
      if (edit.kind === 'remove' && !Object.hasOwn(fields, edit.field)) return fields;
      return { ...fields, [edit.field]: editedArray(arrayIn(id, edit.field, fieldOf(fields, edit.field)), edit) };
    default: {
      const changes = changesOf(edit, stored && Object.keys(fields));
      const values = changes.map(([name, value]) => [name, editedValue(edit, name, value, fieldOf(fields, name))]);
      return patched(fields, Object.fromEntries(values));
    }
  }
}

/** An item while edits are applied to it. A deleted one has no fields, and still knows the writes that a new item replaces. */
export interface Draft {
  readonly item: Item;
  /** The stamp of increments, which is later than all writes of the item. */
  readonly lastStamp: Stamp;
  exists: boolean;
  /** For each field that this tab's last delete has removed, the stamps of its writes. */
  deletedWrites: ReadonlyMap<string, string>;
}

const stampsOf = (writes: readonly Write[]): string => writes.map(({ stamp }) => stampText(stamp)).join();

/** Changes the draft. Throws like `editedFields`, and then has changed nothing that shows. */
export function applyEdit(id: string, draft: Draft, edit: Edit, author: Author): void {
  const { item, exists } = draft;
  if (!exists && needsItem(edit)) throw new MissingItemError(id);
  if (!exists) beginItem(id, item, edit, author);
  else if (edit.implied) writeImplied(item, edit.implied, author);
  if (edit.isShared) item.seededAt = 0;
  switch (edit.kind) {
    case 'delete':
      // An edit that has come meanwhile keeps the item ([COLL-8]). A tab that had no item deletes whatever there is ([DEL-4]).
      if (edit.saw?.length && !seenStampsOf(item).every(author.saw)) return;
      if (exists) draft.deletedWrites = new Map([...item.fields].map(([name, writes]) => [name, stampsOf(writes)]));
      for (const name of item.tags.keys()) noteSeededElements(item, name);
      item.fields.clear();
      item.tags.clear();
      break;
    case 'seed':
      if (!exists) writeSeed(item, edit.fields, author.stamp.time);
      break;
    case 'increment':
      if (!item.fields.has(edit.field)) writeZero(item, edit.field, author);
      numberIn(id, edit.field, valuesOf(item, edit.field)[0]);
      confirmSeeds(item, { [edit.field]: item.fields.get(edit.field)?.[0]?.value }, 2);
      incrementField(item, edit.field, edit.by, draft.lastStamp);
      break;
    case 'add':
    case 'remove': {
      const array = arrayIn(id, edit.field, valueFor(item, edit.field, author));
      if (edit.kind === 'add') addElement(item, edit.field, array, edit, author);
      else if (item.fields.has(edit.field)) removeElement(item, edit.field, array, edit.value, author);
      break;
    }
    default:
      writeChanges(draft, edit, author);
  }
  draft.exists = edit.kind !== 'delete';
}

/** Prepares an item without fields for the edit that creates it. */
function beginItem(id: string, item: Item, edit: Edit, { stamp }: Author): void {
  if (edit.kind === 'delete' || edit.isUndo) return;
  forgetCreation(item);
  if (edit.initial === undefined) return;
  // An edit that does not fit the initial item throws here, before the item has changed.
  const edited = editedFields(id, undefined, edit) ?? {};
  writeInitial(item, edit.initial, stamp.time);
  // A patch is meant for the item that may exist elsewhere, so it also writes the values that the initial item has.
  if (edit.kind !== 'patch') return;
  for (const name of Object.keys(edit.fields))
    if (isSameJson(fieldOf(edited, name), fieldOf(edit.initial, name))) item.fields.delete(name);
}

function writeChanges(draft: Draft, edit: Edit & FieldsEdit, editor: Author): void {
  const { item, exists } = draft;
  const author = edit.isUndo ? { ...editor, stamp: undoStamp(editor.stamp, item.seen) } : editor;
  const ofValues = edit.isBlind ? { ...author, saw: () => false } : author;
  const deleted = edit.isUndo && !exists ? readItem(edit.saw ?? []) : undefined;
  const changes = changesOf(edit, exists ? [...item.fields.keys()] : undefined);
  for (const [name, value] of changes) {
    if (deleted) restoreWrites(draft, deleted, name);
    if (edit.kind === 'patch' && edit.isAssumed && isOnlyAssumed(item, name, value)) item.fields.delete(name);
    const isRestored = deleted && isSameJson(valuesOf(item, name)[0], value);
    const change = exists || edit.initial ? elementChangeIn(edit, name, isSet(item.fields.get(name) ?? [])) : undefined;
    if (change) writeElements(item, name, change, author, editor.stamp);
    else if (!isRestored) writeField(item, name, value, value === undefined ? author : ofValues);
  }
  if ('fields' in edit && !edit.isUndo)
    confirmSeeds(item, edit.fields, edit.kind === 'set' && changes.length > 0 ? 1 : 2);
}

/** Whether the field has this value, though no user has chosen it. */
const isOnlyAssumed = (item: Item, name: string, value: unknown): boolean =>
  (item.fields.get(name) ?? []).every(({ stamp }) => isAutomatic(stamp)) && isSameJson(valuesOf(item, name)[0], value);

/** The seeded values among these fields keep their writes, so that they still lose against each concurrent edit ([COLL-14]). */
function confirmSeeds(item: Item, fields: Fields, rank: 1 | 2): void {
  for (const [name, value] of Object.entries(fields))
    if (item.fields.get(name)?.some((write) => isSeedEditor(write.stamp.editor) && isSameJson(write.value, value)))
      noteSeen(item, confirmedStamp(name, value, rank));
}

/**
 * Gives a field the writes that it had before the delete, so concurrent edits merge as if there had been none. Only the writes of the last
 * delete qualify: an item that was set since an earlier one has replaced its writes.
 */
function restoreWrites({ item, deletedWrites }: Draft, deleted: Item, name: string): void {
  const [writes = [], tags] = [deleted.fields.get(name), deleted.tags.get(name)];
  if (deletedWrites.get(name) !== stampsOf(writes)) return;
  item.fields.set(name, writes);
  if (tags) item.tags.set(name, tags);
}

export function writeSeed(item: Item, fields: Fields, time: number): void {
  item.seededAt = time;
  noteSeen(item, seededStamp);
  for (const [name, value] of Object.entries(fields))
    writeField(item, name, value, { stamp: seedStamp(name), saw: () => true });
}

function writeImplied(item: Item, fields: Fields, author: Author): void {
  const shared = impliedStamp(fields);
  // In a merge, a stamp that was seen before would count as replaced.
  const stamp = hasSeen(item, shared) ? undoStamp(author.stamp, item.seen) : shared;
  for (const [name, value] of Object.entries(fields))
    if ((item.fields.get(name) ?? []).every((write) => author.saw(write.stamp)))
      writeField(item, name, value, { ...author, stamp });
}
