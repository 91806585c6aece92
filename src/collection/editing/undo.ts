/**
 * The edit that takes back an earlier edit of this tab. The invariant: it changes nothing that another tab has written since.
 * It leaves out the writes that this tab has, and its own writes yield to those that come later.
 */
import { isAppend } from '../item/arrays.ts';
import { totalOf } from '../item/counter.ts';
import { type Field, fieldIn, shownIn, withChanges, writesOf } from '../item/field.ts';
import { emptyItem, type Item, isChange, isUsers } from '../item/item.ts';
import { readItem } from '../item/item-format.ts';
import { seenStampsOf } from '../item/seen.ts';
import { isAutomatic, type Stamp } from '../item/stamp.ts';
import { changedFields, type Fields, fieldOf, isIdenticalJson, isSameJson } from '../json.ts';
import type { Edit, ElementEdit } from './edit.ts';
import { ownAppendOf } from './field-writes.ts';
import type { Change, CollectionModel } from './model.ts';

/** The item at the time of the undo. */
interface Present {
  readonly fields: Fields;
  readonly item: Item;
  /** Whether the put is another tab's, and has come since the change. */
  isNews(stamp: Stamp): boolean;
  isOwn(stamp: Stamp): boolean;
}

/** Undefined if nothing of the change is left to take back. */
export function inverseOf<Ticket>(change: Change, model: CollectionModel<Ticket>): Edit | undefined {
  const { id, edit, before, after, saw } = change;
  const fields = model.items.get(id);
  if (after === undefined) return before && !fields ? { kind: 'set', fields: before, undoes: saw } : undefined;
  if (fields === undefined) return undefined;
  const [hadSeen, isKnown] = [model.sightOf(id, saw), model.sightOf(id, [])];
  // An append that waits for its put is no entry yet, and the undo of a delete brings back the entries of other tabs too.
  const hasAppend =
    'fields' in edit &&
    Object.keys(edit.fields).some((name) =>
      isAppend(fieldOf(before ?? edit.initial ?? {}, name), fieldOf(after, name)),
    );
  const item = (!hasAppend && readItem(model.siblingsOf(id))) || readItem(model.rehearse(id)) || emptyItem();
  const present = {
    fields,
    item,
    isNews: (stamp: Stamp) => !hadSeen(stamp),
    isOwn: (stamp: Stamp) => isKnown(stamp) && !isAutomatic(stamp),
  };
  const inverse = inverseIn(present, change);
  return inverse && { ...inverse, undoes: saw };
}

function inverseIn(present: Present, change: Change): Edit | undefined {
  const { fields, item, isNews } = present;
  const { edit, before, saw } = change;
  if (before === undefined && edit.initial) return inverseOfCreation(present, change, edit.initial);
  if (before === undefined && !seenStampsOf(item).some(isNews)) return { kind: 'delete' };
  if (edit.kind === 'add' || edit.kind === 'remove') {
    const array = fieldOf(before ?? {}, edit.field);
    // An `add` would bring back only one copy of a repeated element.
    const isRepeated = Array.isArray(array) && array.filter((each) => isSameJson(each, edit.value)).length > 1;
    return isRepeated ? inverseOfFields(present, change) : inverseOfElement(present, edit, array);
  }
  if (edit.kind !== 'increment') return inverseOfFields(present, change);
  const { field, by } = edit;
  const totalBefore = totalOf(readItem(saw)?.counters.get(field));
  const [write] = writesOf(fieldIn(item, field));
  const isReplaced = write && isNews(write.stamp) && write.counted !== totalBefore;
  return isReplaced || typeof fieldOf(fields, field) !== 'number' ? undefined : { kind: 'increment', field, by: -by };
}

/** If the item has existed elsewhere, or another tab has edited it, it stays, and only the edit itself is taken back ([COLL-40]). */
function inverseOfCreation(present: Present, change: Change, initial: Fields): Edit | undefined {
  const { item, isNews } = present;
  const stamps = seenStampsOf(item);
  const isSeed = item.start !== undefined && isAutomatic(item.start.stamp);
  if (!isSeed && !stamps.some(isNews)) return { kind: 'delete' };
  if (!('field' in change.edit) || change.edit.kind === 'unset')
    return inverseIn(present, { ...change, before: initial });
  // A number or an array that was written before this tab's edits has replaced none of them.
  const editedAt = stamps.reduce((latest, stamp) => (present.isOwn(stamp) ? Math.max(latest, stamp.time) : latest), 0);
  const isLater = (stamp: Stamp): boolean => isNews(stamp) && stamp.time >= editedAt;
  return inverseIn({ ...present, isNews: isLater }, { ...change, before: initial, saw: [] });
}

function inverseOfFields(present: Present, change: Change): Edit | undefined {
  const { before = {}, after = {} } = change;
  const inverses = changedFields(before, after).flatMap((name) => {
    const [from, field] = [fieldOf(present.fields, name), fieldIn(present.item, name)];
    const inverse =
      (Array.isArray(from) && inverseOfAppend(present, change, name, field, from)) ||
      inverseOfValue(present, change, name, field);
    return inverse && !isIdenticalJson(from, inverse.to) ? [{ name, from, ...inverse }] : [];
  });
  if (inverses.length === 0) return undefined;
  const side = (end: 'from' | 'to' | 'retracted') => Object.fromEntries(inverses.map((each) => [each.name, each[end]]));
  return { kind: 'patch', before: side('from'), fields: side('to'), retracts: side('retracted') };
}

interface Inverse {
  readonly to: unknown;
  readonly retracted?: unknown;
}

/** Takes back an append, or makes it again, also in an array whose other elements have changed since. */
function inverseOfAppend(
  { isOwn }: Present,
  { edit, before, after = {} }: Change,
  name: string,
  field: Field,
  from: unknown[],
): Inverse | undefined {
  const retracted = fieldOf(edit.retracts ?? {}, name);
  if (retracted !== undefined) return { to: [...from, retracted] };
  const array = fieldOf(after, name);
  const own =
    before && isAppend(fieldOf(before, name), array) && ownAppendOf(field, array.at(-1), ({ stamp }) => isOwn(stamp));
  if (!own) return undefined;
  const rest = field.entries.filter((entry) => entry !== own);
  // The append has made the field, and only this tab's removals would keep it.
  const isNew = fieldOf(before, name) === undefined && rest.some(({ kind }) => kind === 'removal');
  if (isNew && from.length === 1 && rest.every(({ stamp }) => isOwn(stamp))) return undefined;
  return { to: shownIn({ ...field, entries: rest }), retracted: own.value };
}

function inverseOfValue(
  { fields, isNews }: Present,
  { before, after = {} }: Change,
  name: string,
  field: Field,
): Inverse | undefined {
  // The elements that other tabs have added or removed since stay so. A number that they have incremented is theirs.
  const news = {
    entries: field.entries.filter((entry) => isChange(entry) && 'checksum' in entry && isNews(entry.stamp)),
    counter: undefined,
  };
  const withNews = (value: unknown): unknown => (Array.isArray(value) ? withChanges(news, { value }) : value);
  if (!isIdenticalJson(fieldOf(fields, name), withNews(fieldOf(after, name)))) return undefined;
  // A concurrent value that has lost against the change takes its place. A new item that another tab has edited keeps its fields.
  const other = writesOf(field).find((write) => isUsers(write) && isNews(write.stamp));
  const old = fieldOf(before ?? after, name);
  return { to: other ? withChanges(field, other) : withNews(old === undefined && news.entries.length > 0 ? [] : old) };
}

function inverseOfElement(
  { fields, item, isNews }: Present,
  { kind, field, value }: ElementEdit,
  before: unknown,
): Edit | undefined {
  const indexIn = (array: unknown): number =>
    Array.isArray(array) ? array.findIndex((each) => isSameJson(each, value)) : -1;
  const array = fieldOf(fields, field);
  const news = fieldIn(item, field).entries.filter(
    (entry) => isUsers(entry) && entry.kind !== 'lost' && isNews(entry.stamp),
  );
  if (!Array.isArray(array) || !news.every(isChange)) return undefined;
  const [at, isThere] = [indexIn(before), indexIn(array) >= 0];
  if (kind === 'remove') return at >= 0 && !isThere ? { kind: 'add', field, value, at } : undefined;
  const isAddedAgain = news.some((entry) => 'value' in entry && isSameJson(entry.value, value));
  if (at >= 0 || !isThere || isAddedAgain) return undefined;
  const hasMadeField = before === undefined && array.length === 1 && news.length === 0;
  return hasMadeField ? { kind: 'unset', field } : { kind: 'remove', field, value };
}
