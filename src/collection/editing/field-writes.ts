/** Writes one field of an item. The invariant: a write replaces only the values and tags that its author could see ([COLL-6]). */
import { withElement, withoutElement } from '../item/arrays.ts';
import { countedIn } from '../item/count-since.ts';
import { createdAt } from '../item/initial-values.ts';
import {
  baseOfSet,
  baseOfValue,
  hasSeen,
  type Item,
  isSet,
  latestFirst,
  noteSeen,
  sharedBaseOf,
  tagsOf,
  valuesOf,
  withoutBase,
} from '../item/item.ts';
import {
  compareStamps,
  initialStamp,
  isInitial,
  isSeedEditor,
  type Stamp,
  seededStamp,
  seedOriginStamp,
  setStamp,
  untaggedSeedStamp,
} from '../item/stamp.ts';
import {
  addTag,
  removeTags,
  stampsIn,
  type Tags,
  unionOfTags,
  wildcardStampsIn,
  wildcardsOf,
  withoutTags,
} from '../item/tagged-set.ts';
import { canonicalOf, isIdenticalJson, isSameJson } from '../json.ts';
import { changedArray, type ElementChange } from './element-change.ts';

export interface Author {
  readonly stamp: Stamp;
  /** Whether the tab had this write when the edit was made. More writes may have come while the edit waited for its put. */
  saw(stamp: Stamp): boolean;
}

/** The writes of a field that a write of this author does not replace. */
const unseenWrites = ({ fields }: Item, name: string, { stamp, saw }: Author) =>
  (fields.get(name) ?? []).filter((write) => !saw(write.stamp) && compareStamps(write.stamp, stamp) !== 0);

/** Undefined removes the field. If the field has this value and no other, nothing changes, so a concurrent change of it stays. */
export function writeField(item: Item, name: string, value: unknown, author: Author): void {
  const { stamp, saw } = author;
  const values = valuesOf(item, name);
  if (values.length > 0 && values.every((known) => isIdenticalJson(known, value))) return;
  const isReplaced = (other: Stamp): boolean => saw(other) || compareStamps(other, stamp) === 0;
  const own = value === undefined ? [] : [{ stamp, value, ...countedIn(item.counters.get(name), value) }];
  const unseen = unseenWrites(item, name, author).map(withoutBase);
  noteSeededElements(item, name);
  if (isSet(unseen)) item.tags.set(name, unionOfTags([withoutTags(tagsOf(item, name), isReplaced), wildcardsOf(own)]));
  else item.tags.delete(name);
  if (own.length + unseen.length > 0) item.fields.set(name, latestFirst([...own, ...unseen]));
  else item.fields.delete(name);
  noteSeen(item, stamp);
}

/**
 * Gives a missing field the zero that increments count from. A seed or an initial item stands for an item that may have the field elsewhere.
 * There the zero is an initial value, so it replaces no number ([COLL-40]).
 */
export function writeZero(item: Item, name: string, author: Author): void {
  const stamp = initialStamp(name, baseOfValue(0));
  // An item that has seen the stamp has removed that write.
  const isAssumed = (hasSeen(item, seededStamp) || createdAt(item) > 0) && !hasSeen(item, stamp);
  writeField(item, name, 0, isAssumed ? { ...author, stamp } : author);
}

/** The field's value. After an edit of a set in the same put, that is the array which it has written. */
export function valueFor(item: Item, name: string, { stamp }: Author): unknown {
  const [write, other] = item.fields.get(name) ?? [];
  return write && !other && compareStamps(write.stamp, setStamp(stamp)) === 0 ? write.value : valuesOf(item, name)[0];
}

/** Call it before an element loses its tags. A different seed that has the element too then does not bring it back ([COLL-14]). */
function noteIfSeeded(item: Item, name: string, tags: Tags, element: string): void {
  if (stampsIn([tags.get(element) ?? []]).some(({ editor }) => isSeedEditor(editor)))
    noteSeen(item, untaggedSeedStamp(name, element));
}

/** Call it before all elements of a field lose their tags. */
export function noteSeededElements(item: Item, name: string): void {
  const tags = item.tags.get(name);
  if (tags) for (const element of tags.keys()) noteIfSeeded(item, name, tags, element);
}

/** Call it before a change of elements replaces the field's writes. A different seed then does not seem to have removed elements ([COLL-14]). */
function noteSeedOrigin(item: Item, name: string): void {
  const seed = item.fields.get(name)?.find((write) => isSeedEditor(write.stamp.editor));
  if (seed) noteSeen(item, seedOriginStamp(name, seed.value));
}

/** `array`: the field as it is. The element gets a new tag in any case, so the addition wins against a concurrent removal. */
export function addElement(
  item: Item,
  name: string,
  array: unknown[],
  { value, at }: { readonly value: unknown; readonly at?: number },
  author: Author,
): void {
  const [tags, text] = [tagsOf(item, name), canonicalOf(value)];
  noteIfSeeded(item, name, tags, text);
  addTag(tags, text, setStamp(author.stamp), author.saw);
  writeSet(item, name, withElement(array, value, at), tags, author.stamp);
}

/** `array`: the field as it is. */
export function removeElement(item: Item, name: string, array: unknown[], element: unknown, author: Author): void {
  const [tags, text] = [tagsOf(item, name), canonicalOf(element)];
  noteIfSeeded(item, name, tags, text);
  // The initial item stands for one that another device may have seeded ([COLL-40]).
  if (stampsIn([tags.get(text) ?? []]).some(isInitial)) noteSeen(item, untaggedSeedStamp(name, text));
  removeTags(tags, text, author.saw);
  writeSet(item, name, tags.has(text) ? array : withoutElement(array, element), tags, author.stamp);
}

/**
 * Adds and removes elements in one write. The others keep their tags, so a concurrent removal of one stays. If the field has got a whole
 * value that the author has not seen, the array is written beside it as a whole. `tagStamp` is never weak, so that horizons cover it.
 */
export function writeElements(item: Item, name: string, change: ElementChange, author: Author, tagStamp: Stamp): void {
  const writes = item.fields.get(name) ?? [];
  const unseen = unseenWrites(item, name, author);
  const array = valueFor(item, name, author) ?? (change.before.length === 0 ? [] : undefined);
  const base = isSet(writes) ? baseOfSet : sharedBaseOf(writes);
  const tags = base !== undefined ? tagsOf(item, name) : wildcardsOf(writes.slice(0, 1));
  const knowsBase = () => base !== undefined && wildcardStampsIn(tags).every(author.saw);
  const merges = isSet(writes) || unseen.length === 0 || knowsBase();
  // Like each write of the same value, it only ends a conflict.
  const isSame = isIdenticalJson(change.before, change.after);
  if (!Array.isArray(array) || !merges || (isSame && unseen.length === 0)) {
    writeField(item, name, change.after, author);
    return;
  }
  if (isSame) return;
  for (const text of change.removed) noteIfSeeded(item, name, tags, text);
  for (const text of change.removed) removeTags(tags, text, author.saw);
  // A concurrent whole value conflicts with the change, whereas a set would silently take its elements.
  const staysSet = isSet(writes) && (unseen.length > 0 || change.isByHand);
  for (const text of change.added) addTag(tags, text, staysSet ? setStamp(tagStamp) : tagStamp, author.saw);
  const value = changedArray(array, change, (text) => tags.has(text));
  if (staysSet) {
    writeSet(item, name, value, tags, tagStamp);
    return;
  }
  noteSeedOrigin(item, name);
  const merged = { value, counted: 0, base: base ?? baseOfValue(array) };
  item.fields.set(name, latestFirst([author, ...unseen].map(({ stamp }) => ({ stamp, ...merged }))));
  item.tags.set(name, tags);
  noteSeen(item, author.stamp);
}

/** Makes one write of the concurrent writes of each set, so that the stored field is the array that tabs show. */
export function joinSets(item: Item, stamp: Stamp): void {
  for (const [name, writes] of item.fields) {
    if (!isSet(writes) || !writes.every(({ value }) => Array.isArray(value))) continue;
    const [array] = valuesOf(item, name);
    if (!writes.every(({ value }) => isSameJson(value, array))) writeSet(item, name, array, tagsOf(item, name), stamp);
  }
}

/** Each element of `value` has a tag. */
function writeSet(item: Item, name: string, value: unknown, tags: Tags, editStamp: Stamp): void {
  const stamp = setStamp(editStamp);
  noteSeedOrigin(item, name);
  item.fields.set(name, [{ stamp, value, counted: 0 }]);
  item.tags.set(name, tags);
  noteSeen(item, stamp);
}
