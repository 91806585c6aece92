/** Decides whether a new value of an array is a change of its elements, which merges with others, or a whole value ([COLL-35]). */
import { keptOf, unionOf } from '../item/arrays.ts';
import { canonicalOf, isIdenticalJson } from '../json.ts';

export interface ElementChange {
  readonly before: unknown[];
  readonly after: unknown[];
  /** The canonical JSON of these elements. */
  readonly added: ReadonlySet<string>;
  readonly removed: ReadonlySet<string>;
  /** Whether a person has edited the item's JSON. A set then stays one. */
  readonly isByHand?: boolean;
}

/** Numbers, booleans and null mean something by their place, as in a point or a row of checkboxes. */
const standsAlone = (element: unknown): boolean =>
  typeof element === 'string' || (typeof element === 'object' && element !== null);

const hasRepeats = (array: readonly unknown[]): boolean => new Set(array.map(canonicalOf)).size < array.length;

/** Undefined unless `after` only adds distinct elements, or only removes some. `had` is undefined if the field was missing. */
export function elementChangeOf(had: unknown, after: unknown): ElementChange | undefined {
  if (!Array.isArray(after)) return undefined;
  // Several elements in a new field may be one value, such as a range of dates.
  const before = had === undefined && after.length === 1 ? [] : had;
  if (!Array.isArray(before)) return undefined;
  const [shorter, longer] = before.length < after.length ? [before, after] : [after, before];
  if (!longer.every(standsAlone)) return undefined;
  const others = new Set<string>();
  let shared = 0;
  for (const element of longer) {
    if (isIdenticalJson(element, shorter[shared])) shared += 1;
    else others.add(canonicalOf(element));
  }
  if (shared < shorter.length || hasRepeats(longer)) return undefined;
  const none = new Set<string>();
  return { before, after, added: longer === after ? others : none, removed: longer === after ? none : others };
}

/** A person who edits an item's JSON may also replace strings, and change the elements of a set in any way. */
export function changeByHandOf(before: unknown, after: unknown, isSet: boolean): ElementChange | undefined {
  if (!Array.isArray(before) || !Array.isArray(after) || hasRepeats(before) || hasRepeats(after)) return undefined;
  const [had, has] = [new Set(before.map(canonicalOf)), new Set(after.map(canonicalOf))];
  const added = new Set([...has].filter((text) => !had.has(text)));
  const removed = new Set([...had].filter((text) => !has.has(text)));
  const replacesStrings = added.size > 0 && [...before, ...after].every((element) => typeof element === 'string');
  return isSet || replacesStrings ? { before, after, added, removed } : undefined;
}

/** Makes the change in an array that other tabs may have changed meanwhile. `isKept`: which of the array's elements stay. */
export function changedArray(
  array: unknown[],
  { before, after, added, removed }: ElementChange,
  isKept = (text: string) => !removed.has(text),
): unknown[] {
  // The history keeps `after` for long, and would keep its texts too.
  if (isIdenticalJson(array, before) && ![...removed].some(isKept)) return [...after];
  const had = new Set(array.map(canonicalOf));
  return keptOf(unionOf([array, [...after]]), (text) => added.has(text) || (had.has(text) && isKept(text)));
}
