/**
 * The edits of an item. Each applies in two ways: to plain fields, for what the tab shows at once, and to the item, for the put.
 * The invariant: both ways give the same fields.
 */
import { MissingItemError } from './errors.ts';
import { type Item, incrementField, valuesOf, writeField } from './item.ts';
import { differingFields, type Fields, fieldOf } from './json.ts';
import type { Stamp } from './stamp.ts';

export type Edit =
  | {
      readonly kind: 'set';
      readonly fields: Fields;
      /** The fields that the tab showed. A set changes only fields that differ from them, so concurrent changes of others stay. */
      readonly before?: Fields | undefined;
      /** Fields that `before` has from an edit which has failed since. The set writes them in any case. */
      readonly takenBack?: readonly string[];
    }
  | { readonly kind: 'patch'; readonly fields: Fields }
  | { readonly kind: 'unset'; readonly field: string }
  /** `initial`: the value of a field that the item does not have; default 0. */
  | { readonly kind: 'increment'; readonly field: string; readonly by: number; readonly initial?: number }
  | { readonly kind: 'delete' };

/** Whether the edit fails if there is no item. */
export const needsItem = ({ kind }: Edit): boolean => kind !== 'set' && kind !== 'delete';

/** The new value of each field that the edit writes; undefined removes a field. `names`: the fields that the item has. */
function changesOf(edit: Exclude<Edit, { kind: 'increment' | 'delete' }>, names: string[] | undefined) {
  if (edit.kind === 'patch') return Object.entries(edit.fields);
  if (edit.kind === 'unset') return [[edit.field, undefined] as const];
  const { fields, before, takenBack = [] } = edit;
  const written = before && names ? differingFields(fields, before) : [...Object.keys(fields), ...(names ?? [])];
  return [...new Set([...written, ...takenBack])].map((name) => [name, fieldOf(fields, name)] as const);
}

function checkNumber(id: string, field: string, value: unknown): asserts value is number {
  if (typeof value === 'number') return;
  const where = `the field ${JSON.stringify(field)} of the item ${JSON.stringify(id)}`;
  throw new TypeError(`${where} is no number, so it cannot be incremented: patch it with a number first`);
}

/** Undefined stands for no item. Throws a MissingItemError, or a TypeError for an increment of what is no number. */
export function editedFields(id: string, fields: Fields | undefined, edit: Edit): Fields | undefined {
  if (edit.kind === 'delete') return undefined;
  if (fields === undefined && needsItem(edit)) throw new MissingItemError(id);
  const edited = new Map(Object.entries(fields ?? {}));
  if (edit.kind === 'increment') {
    const value = edited.has(edit.field) ? edited.get(edit.field) : (edit.initial ?? 0);
    checkNumber(id, edit.field, value);
    edited.set(edit.field, value + edit.by);
    return Object.fromEntries(edited);
  }
  for (const [name, value] of changesOf(edit, fields && Object.keys(fields))) {
    if (value === undefined) edited.delete(name);
    else edited.set(name, value);
  }
  return Object.fromEntries(edited);
}

/** An item while edits are applied to it. A deleted one has no fields, and still knows the writes that a new item replaces. */
export interface Draft {
  readonly item: Item;
  exists: boolean;
}

/** Changes the draft. Throws like `editedFields`, and then has changed nothing. */
export function applyEdit(id: string, draft: Draft, edit: Edit, stamp: Stamp): void {
  const { item, exists } = draft;
  if (!exists && needsItem(edit)) throw new MissingItemError(id);
  if (edit.kind === 'delete') {
    item.fields.clear();
  } else if (edit.kind === 'increment') {
    if (!item.fields.has(edit.field)) writeField(item, edit.field, edit.initial ?? 0, stamp);
    checkNumber(id, edit.field, valuesOf(item, edit.field)[0]);
    incrementField(item, edit.field, edit.by, stamp);
  } else {
    for (const [name, value] of changesOf(edit, exists ? [...item.fields.keys()] : undefined)) {
      if (value === undefined) item.fields.delete(name);
      else writeField(item, name, value, stamp);
    }
  }
  draft.exists = edit.kind !== 'delete';
}
