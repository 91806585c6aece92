/**
 * The edits of an item. Each applies in two ways: here to plain fields, for what the tab shows at once, and to the item, for the put
 * (apply-edit.ts). The invariant: both ways give the same fields, unless the item has an entry that the edit's author could not see.
 */
import type { CallKind } from '../../store/requests/call.ts';
import { MissingItemError } from '../errors.ts';
import { isAppend, withElement, withoutElement } from '../item/arrays.ts';
import { differingFields, type Fields, fieldOf, patched } from '../json.ts';

/** `before`: the fields that the tab showed. An array with one more element is an append, and a set writes only the fields that differ. */
export type FieldsEdit =
  | { readonly kind: 'set'; readonly fields: Fields; readonly before?: Fields | undefined }
  /** An undefined value removes the field. */
  | { readonly kind: 'patch'; readonly fields: Fields; readonly before?: Fields | undefined }
  | { readonly kind: 'unset'; readonly field: string };

/** `at`: the index for a new element; default: the end. */
export type ElementEdit =
  | { readonly kind: 'add'; readonly field: string; readonly value: unknown; readonly at?: number }
  | { readonly kind: 'remove'; readonly field: string; readonly value: unknown };

export type Edit = (
  | FieldsEdit
  | ElementEdit
  /** `time`: the wall time of the call; default: that of the put. */
  | { readonly kind: 'seed'; readonly fields: Fields; readonly time?: number }
  | { readonly kind: 'increment'; readonly field: string; readonly by: number }
  | { readonly kind: 'delete' }
) & {
  /** The schema's defaults that the item shows without storing them. They are stored first. */
  readonly implied?: Fields;
  /** Of an edit of fields: the item that it creates first if there is none ([COLL-40]). */
  readonly initial?: Fields | undefined;
  /** The edited fields as the schema has accepted them. Other versions may come before the put, and make the item invalid ([COLL-41]). */
  readonly checked?: Fields | undefined;
  /** The siblings that the tab had when the edit was made. Default: those that it has when the model takes the edit. */
  readonly saw?: readonly string[];
  /** Fields that `before` has from an edit which has failed since. A set writes them in any case, and their arrays are whole values. */
  readonly takenBack?: readonly string[];
  /** Of a set: the item from which the application has made it ([COLL-49]). The lens turns it into `overtakes`. */
  readonly base?: Fields;
  /** The values that the edit continues (earlier-values.ts). They do not stay as conflicts. */
  readonly earlier?: Fields | undefined;
  /** Of a set: whether the application could not see any item yet. The set removes no field, and overtakes the others ([COLL-20]). */
  readonly isBlind?: boolean;
  /** Fields whose present values the application has not seen. They stay as conflicts. */
  readonly overtakes?: readonly string[];
  /** The conflicts that the application has read. A write of their field ends them ([COLL-6]). */
  readonly read?: Readonly<Record<string, readonly unknown[]>> | undefined;
  /** Of a patch: whether a user has chosen between the values of a conflict. If she keeps the one that shows, it is not written again. */
  readonly isChoice?: boolean;
  /** Of a set: whether the application saw no item. The set is a creation, also if the tab has the item by the time of the put ([COLL-47]). */
  readonly creates?: boolean;
  /** Set for an undo or a redo: the siblings that the tab had before the edit that it takes back. It leaves later writes alone. */
  readonly undoes?: readonly string[];
  /** Of an undo: by field, the element whose append it takes back. */
  readonly retracts?: Fields;
};

/** Whether the edit fails if there is no item. */
export const needsItem = ({ kind, initial }: Edit): boolean =>
  initial === undefined && kind !== 'set' && kind !== 'seed' && kind !== 'delete';

/** The edit's kind among the write calls of a store. */
export const kindOf = (edit: Edit): CallKind =>
  edit.kind === 'delete' ? 'delete' : needsItem(edit) ? 'change' : 'value';

/** The names of the fields that the edit writes. */
export function writtenBy(edit: Edit): string[] {
  if (edit.kind === 'set') return differingFields(edit.fields, edit.before ?? {});
  if ('fields' in edit) return Object.keys(edit.fields);
  return 'field' in edit ? [edit.field] : [];
}

/** Whether a set leaves an item with these fields as it is. A set writes only fields that differ, so it ends no conflict. */
export const changesNothing = (edit: Edit & { kind: 'set' }, fields: Fields): boolean =>
  writtenBy({ before: fields, ...edit }).length + Object.keys(edit.implied ?? {}).length === 0;

/** The new value of each field that the edit writes; undefined removes a field. */
export function changesOf(edit: Edit & FieldsEdit): (readonly [name: string, value: unknown])[] {
  if (edit.kind === 'unset') return [[edit.field, undefined]];
  const names =
    edit.kind === 'set' ? new Set([...writtenBy(edit), ...(edit.takenBack ?? [])]) : Object.keys(edit.fields);
  return Array.from(names, (name) => [name, fieldOf(edit.fields, name)]);
}

/** Whether the edit gives this field an append, and no whole value ([COLL-35]). */
export function appends(edit: Edit, name: string): boolean {
  if (
    (edit.kind !== 'set' && edit.kind !== 'patch') ||
    [edit.takenBack, edit.overtakes].some((names) => names?.includes(name))
  )
    return false;
  if (edit.read && Object.hasOwn(edit.read, name)) return false;
  return isAppend(fieldOf(edit.implied ?? {}, name) ?? fieldOf(edit.before ?? {}, name), fieldOf(edit.fields, name));
}

const describeField = (id: string, field: string): string =>
  `the field ${JSON.stringify(field)} of the item ${JSON.stringify(id)}`;

export function numberIn(id: string, field: string, value: unknown = 0): number {
  if (typeof value === 'number') return value;
  throw new TypeError(
    `${describeField(id, field)} is not a number, so it cannot be incremented: patch it with a number first`,
  );
}

export function arrayIn(id: string, field: string, value: unknown = []): unknown[] {
  if (Array.isArray(value)) return value;
  throw new TypeError(
    `${describeField(id, field)} is not an array, so it has no elements: patch it with an array first`,
  );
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

/** Undefined stands for no item. Throws a MissingItemError, or a TypeError if the field's type does not fit the edit. */
export function editedFields(id: string, stored: Fields | undefined, edit: Edit): Fields | undefined {
  if (stored === undefined && needsItem(edit)) throw new MissingItemError(id);
  if (stored === undefined && edit.kind === 'set') return edit.fields;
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
    default:
      return patched(fields, Object.fromEntries(changesOf(edit.kind === 'set' ? { before: fields, ...edit } : edit)));
  }
}
