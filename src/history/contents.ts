/** Splits values into parts that can be compared: the fields of an object, the elements of a list, the lines of a cart. */

import { readFields, readItem } from '../collection/item/item-format.ts';
import { hasSeen, seenStampsOf } from '../collection/item/seen.ts';
import * as addWinsMap from '../reconcile/add-wins-map.ts';

export interface Part {
  /** The field or the cart's item that it sets. Undefined for an element, which no other part takes the place of. */
  readonly name?: string;
  readonly text: string;
  /** Set for a counter, and for a quantity in a cart. A merge adds up their concurrent changes, and chooses no winner. */
  readonly isSum?: true;
  /** Set for a field with a number. */
  readonly isNumber?: true;
}

export interface Content {
  readonly parts: readonly Part[];
  /** The whole value. */
  readonly text: string;
  /** The decoded value. */
  readonly value: unknown;
}

const deepest = 4;

/** How values are shown. */
export interface Wording {
  textOf(value: unknown): string;
  /** The name of an item of a cart. */
  itemName?(item: string): string;
}

/** `value`: as its codec or `JSON.parse` gives it. */
export function contentOf(value: unknown, { textOf, itemName = (item) => item }: Wording): Content {
  if (!addWinsMap.isAddWinsMap(value)) {
    const counters = itemOf(value)?.counters;
    const marked = (part: Part): Part => (counters?.has(part.name ?? '') ? { ...part, isSum: true } : part);
    const fields = (isItem(value) && readFields([JSON.stringify(value)])) || value;
    return { value, text: textOf(fields), parts: partsOf(fields, '', 0, textOf).map(marked) };
  }
  const parts = addWinsMap
    .entries(value)
    .map(({ item, quantity }) => ({ name: item, text: `${quantity} × ${itemName(item)}`, isSum: true as const }));
  return { value, parts, text: parts.map(({ text }) => text).join(', ') || textOf(value) };
}

/** Whether the value has the metadata of a collection's item ([COLL-10]). */
export const isItem = (value: unknown): value is object => Array.isArray(Object(value).$tabring?.seen);

export const itemOf = (value: unknown) => (isItem(value) ? readItem([JSON.stringify(value)]) : undefined);

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));

function partsOf(value: unknown, path: string, depth: number, textOf: Wording['textOf']): Part[] {
  const label = path && `${path}: `;
  if (Array.isArray(value) || value instanceof Set) return [...value].map((each) => ({ text: label + textOf(each) }));
  const fields = isRecord(value) && depth < deepest ? Object.entries(value) : [];
  if (fields.length === 0)
    return [{ name: path, text: label + textOf(value), ...(typeof value === 'number' && { isNumber: true }) }];
  return fields.flatMap(([name, member]) => partsOf(member, path ? `${path}.${name}` : name, depth + 1, textOf));
}

/** The parts of `some` that `others` lack. A part that is there twice counts twice. */
export function lacking(some: readonly Part[], others: readonly Part[]): Part[] {
  const counts = new Map<string, number>();
  for (const { text } of others) counts.set(text, (counts.get(text) ?? 0) + 1);
  return some.filter(({ text }) => {
    const left = counts.get(text) ?? 0;
    counts.set(text, left - 1);
    return left <= 0;
  });
}

/** The parts that each of the lists has. */
export const inAll = ([first = [], ...others]: readonly (readonly Part[])[]): readonly Part[] =>
  others.reduce((left, parts) => lacking(left, lacking(left, parts)), first);

/** The parts that any of the lists has. */
export function inAny(lists: readonly (readonly Part[])[]): readonly Part[] {
  const all: Part[] = [];
  const counts = new Map<string, number>();
  for (const parts of lists) {
    const own = new Map<string, number>();
    for (const part of parts) {
      const count = (own.get(part.text) ?? 0) + 1;
      own.set(part.text, count);
      if (count <= (counts.get(part.text) ?? 0)) continue;
      counts.set(part.text, count);
      all.push(part);
    }
  }
  return all;
}

/** Items and carts have clocks of their own, which tell whether one has all edits of another. Undefined for other values. */
export function hasEditsOf({ value: later }: Content, { value: earlier }: Content): boolean | undefined {
  if (addWinsMap.isAddWinsMap(later) && addWinsMap.isAddWinsMap(earlier))
    return JSON.stringify(addWinsMap.merge(later, earlier)) === JSON.stringify(addWinsMap.merge(later, later));
  const [one, other] = [later, earlier].map(itemOf);
  return one && other && seenStampsOf(other).every((stamp) => hasSeen(one, stamp));
}
