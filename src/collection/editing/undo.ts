/**
 * The edit that takes back an earlier edit of this tab ([COLL-16]). The invariant: it changes nothing that another tab has written since.
 * It leaves out the writes that this tab has, and its own writes are weak, so they lose against those that come later.
 */

import { totalOf } from '../item/counter.ts';
import { emptyItem, type Item, isSet, mergesElements, seenStampsOf, tagsOf, valuesOf } from '../item/item.ts';
import { readItem } from '../item/item-format.ts';
import { isOfSet, isSeedEditor, type Stamp } from '../item/stamp.ts';
import { stampsIn, wildcardStampsIn } from '../item/tagged-set.ts';
import { canonicalOf, changedFields, type Fields, fieldOf, isIdenticalJson, isSameJson } from '../json.ts';
import { type Edit, type ElementEdit, elementChangeIn } from './edit.ts';
import { changedArray } from './element-change.ts';
import type { Change, CollectionModel } from './model.ts';

/** The item at the time of the undo. */
interface Present {
  readonly fields: Fields;
  readonly item: Item;
  /** Whether the write is another tab's, and has come since the change. */
  isNews(stamp: Stamp): boolean;
}

/** Undefined if nothing of the change is left to take back. */
export function inverseOf<Ticket>(change: Change, model: CollectionModel<Ticket>): Edit | undefined {
  const { id, before, after, saw } = change;
  const fields = model.items.get(id);
  if (after === undefined) return before && !fields ? { kind: 'set', fields: before, saw, isUndo: true } : undefined;
  if (fields === undefined) return undefined;
  const hadSeen = model.sightOf(id, saw);
  const isNews = (stamp: Stamp): boolean => !hadSeen(stamp);
  // The undo of a delete may wait for its put, and brings back the writes of other tabs too.
  const item = readItem(model.siblingsOf(id)) ?? readItem(model.rehearse(id)) ?? emptyItem();
  const inverse = inverseIn({ fields, item, isNews }, change);
  return inverse && { ...inverse, saw, isUndo: true };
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
  const [write] = item.fields.get(field) ?? [];
  const isReplaced = write && isNews(write.stamp) && write.counted !== totalBefore;
  return isReplaced || typeof fieldOf(fields, field) !== 'number' ? undefined : { kind: 'increment', field, by: -by };
}

/** If the item has existed elsewhere, or another tab has edited it, it stays, and only the edit itself is taken back ([COLL-40]). */
function inverseOfCreation(present: Present, change: Change, initial: Fields): Edit | undefined {
  const { item, isNews } = present;
  const stamps = seenStampsOf(item);
  const isSeeded = [...item.fields.values()].flat().some(({ stamp }) => isSeedEditor(stamp.editor));
  if (!isSeeded && !stamps.some(isNews)) return { kind: 'delete' };
  if (!('field' in change.edit) || change.edit.kind === 'unset')
    return inverseIn(present, { ...change, before: initial });
  // A number or an array that was written before this tab's edits has replaced none of them.
  const editedAt = stamps.reduce((latest, stamp) => (isNews(stamp) ? latest : Math.max(latest, stamp.time)), 0);
  const isLater = (stamp: Stamp): boolean => isNews(stamp) && stamp.time >= editedAt;
  return inverseIn({ ...present, isNews: isLater }, { ...change, before: initial, saw: [] });
}

function inverseOfFields(present: Present, change: Change): Edit | undefined {
  const { edit, before = {}, after = {} } = change;
  const inverses = changedFields(before, after).flatMap((name) => {
    const inverse = inverseOfArray(present, change, name) ?? inverseOfValue(present, change, name);
    return inverse && !isIdenticalJson(inverse.from, inverse.to) ? [{ name, ...inverse }] : [];
  });
  if (inverses.length === 0) return undefined;
  const side = (end: 'from' | 'to') => Object.fromEntries(inverses.map((each) => [each.name, each[end]]));
  return { kind: 'patch', before: side('from'), fields: side('to'), ...(edit.isByHand && { isByHand: true }) };
}

interface Inverse {
  readonly from: unknown;
  readonly to: unknown;
}

/** Takes back a change of elements, also in an array whose other elements have changed since. */
function inverseOfArray(
  { fields, item, isNews }: Present,
  { edit, before }: Change,
  name: string,
): Inverse | undefined {
  const [from, writes = []] = [fieldOf(fields, name), item.fields.get(name)];
  const change = before && elementChangeIn(edit, name, isSet(writes));
  if (!change || !Array.isArray(from) || !mergesElements(writes)) return undefined;
  const tags = tagsOf(item, name);
  if (wildcardStampsIn(tags).some(isNews)) return undefined;
  const inverse = { before: change.after, after: change.before, added: change.removed, removed: change.added };
  const isKept = (text: string) => !change.added.has(text) || stampsIn([tags.get(text) ?? []]).some(isNews);
  const to = changedArray(from, inverse, isKept);
  return { from, to: to.length === 0 && fieldOf(before, name) === undefined ? undefined : to };
}

function inverseOfValue(
  { fields, item, isNews }: Present,
  { before, after = {} }: Change,
  name: string,
): Inverse | undefined {
  const from = fieldOf(fields, name);
  // A concurrent value that has lost against the change takes its place. A new item that another tab has edited keeps its fields.
  const other = (item.fields.get(name) ?? []).findIndex(({ stamp }) => isNews(stamp));
  const to = other >= 0 ? valuesOf(item, name)[other] : fieldOf(before ?? after, name);
  return isIdenticalJson(from, fieldOf(after, name)) ? { from, to } : undefined;
}

function inverseOfElement(
  { fields, item, isNews }: Present,
  { kind, field, value }: ElementEdit,
  before: unknown,
): Edit | undefined {
  const indexIn = (array: unknown): number =>
    Array.isArray(array) ? array.findIndex((each) => isSameJson(each, value)) : -1;
  const array = fieldOf(fields, field);
  const news = (item.fields.get(field) ?? []).map(({ stamp }) => stamp).filter(isNews);
  if (!Array.isArray(array) || !news.every(isOfSet)) return undefined;
  const [at, isThere] = [indexIn(before), indexIn(array) >= 0];
  if (kind === 'remove') return at >= 0 && !isThere ? { kind: 'add', field, value, at } : undefined;
  const isAddedAgain = stampsIn([tagsOf(item, field).get(canonicalOf(value)) ?? []]).some(isNews);
  if (at >= 0 || !isThere || isAddedAgain) return undefined;
  const hasMadeField = before === undefined && array.length === 1 && news.length === 0;
  return hasMadeField ? { kind: 'unset', field } : { kind: 'remove', field, value };
}
