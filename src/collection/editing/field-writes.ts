/** Writes one field of an item. The invariant: a write replaces only the values and tags that its author could see ([COLL-6]). */
import { totalOf } from '../item/counter.ts';
import { type Item, isSet, latestFirst, noteSeen, tagsOf, valuesOf } from '../item/item.ts';
import { compareStamps, type Stamp, setStamp } from '../item/stamp.ts';
import { elementsOf, type Tags, tagOf, unionOfTags, wildcardsOf, withoutTags } from '../item/tagged-set.ts';
import { canonicalOf, isSameJson } from '../json.ts';

export interface Author {
  readonly stamp: Stamp;
  /** Whether the tab had this write when the edit was made. More writes may have come while the edit waited for its put. */
  saw(stamp: Stamp): boolean;
}

/** Undefined removes the field. If the field has this value and no other, nothing changes, so a concurrent change of it stays. */
export function writeField(item: Item, name: string, value: unknown, { stamp, saw }: Author): void {
  const values = valuesOf(item, name);
  if (values.length > 0 && values.every((known) => isSameJson(known, value))) return;
  const isReplaced = (other: Stamp): boolean => saw(other) || compareStamps(other, stamp) === 0;
  const own = value === undefined ? [] : [{ stamp, value, counted: totalOf(item.counters.get(name)) }];
  const unseen = (item.fields.get(name) ?? []).filter((write) => !isReplaced(write.stamp));
  if (isSet(unseen)) item.tags.set(name, unionOfTags([withoutTags(tagsOf(item, name), isReplaced), wildcardsOf(own)]));
  else item.tags.delete(name);
  if (own.length + unseen.length > 0) item.fields.set(name, latestFirst([...own, ...unseen]));
  else item.fields.delete(name);
  noteSeen(item, stamp);
}

/** `array`: the field with the element. The element gets a new tag in any case, so the addition wins against a concurrent removal. */
export function addElement(item: Item, name: string, array: unknown[], element: unknown, author: Author): void {
  const tags = unionOfTags([untagged(item, name, element, author), tagOf(element, setStamp(author.stamp))]);
  writeSet(item, name, array, tags, author.stamp);
}

/** `array`: the field as it is. */
export function removeElement(item: Item, name: string, array: unknown[], element: unknown, author: Author): void {
  writeSet(item, name, array, untagged(item, name, element, author), author.stamp);
}

/** Adds and removes elements in one write. The others keep their tags, so a concurrent removal of one stays. */
export function writeElements(item: Item, name: string, before: unknown[], after: unknown[], author: Author): void {
  const [had, has] = [new Set(before.map(canonicalOf)), new Set(after.map(canonicalOf))];
  const kept = withoutTags(tagsOf(item, name), (stamp, element) => !has.has(element) && author.saw(stamp));
  const added = after.filter((element) => !had.has(canonicalOf(element)));
  const tags = unionOfTags([kept, ...added.map((element) => tagOf(element, setStamp(author.stamp)))]);
  writeSet(item, name, [...after, ...valuesOf(item, name).flat()], tags, author.stamp);
}

/** Makes one write of the concurrent writes of each set, so that the stored field is the array that tabs show. */
export function joinSets(item: Item, stamp: Stamp): void {
  for (const [name, writes] of item.fields) {
    if (!isSet(writes) || !writes.every(({ value }) => Array.isArray(value))) continue;
    const [array] = valuesOf(item, name);
    if (!writes.every(({ value }) => isSameJson(value, array))) writeSet(item, name, array, tagsOf(item, name), stamp);
  }
}

function untagged(item: Item, name: string, element: unknown, { saw }: Author): Tags {
  const text = canonicalOf(element);
  return withoutTags(tagsOf(item, name), (stamp, other) => other === text && saw(stamp));
}

function writeSet(item: Item, name: string, array: unknown, tags: Tags, editStamp: Stamp): void {
  const stamp = setStamp(editStamp);
  item.fields.set(name, [{ stamp, value: elementsOf([{ stamp, value: array }], tags), counted: 0 }]);
  item.tags.set(name, tags);
  noteSeen(item, stamp);
}
