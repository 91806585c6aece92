/** Keeps the stored values that a page's schema hides, so that an older page does not erase the fields of a newer one ([COLL-20]). */
import { changedFields, type Fields, fieldOf, isIdenticalJson, isRecord, omitted, patched } from '../json.ts';
import { isIdenticalOutput, isSameOutput } from './same-output.ts';
import { type Checking, readsAs } from './schema.ts';

/** The edited fields, with all of `stored` that changes nothing in their output `item`. `shown`: the output for `stored`. */
export function* withHidden(edited: Fields, item: unknown, stored: Fields, shown: Fields): Checking<Fields> {
  let fields = edited;
  for (const name of changedFields(edited, stored)) {
    const [given, old, seen] = [edited, stored, shown].map((each) => fieldOf(each, name));
    const kept = patched(fields, { [name]: restored(given, old, seen) });
    if (!isIdenticalJson(fieldOf(kept, name), given) && (yield* readsAs(kept, item))) fields = kept;
  }
  return fields;
}

/** For an item that the page does not show: the given fields, with each stored one that the schema accepts beside them. */
export function* withUnseen(given: Fields, stored: Fields): Checking<Fields> {
  let fields = given;
  for (const [name, value] of Object.entries(omitted(stored, Object.keys(given)))) {
    const kept = { ...fields, [name]: value };
    if (!(yield kept).error) fields = kept;
  }
  return fields;
}

function restored(given: unknown, stored: unknown, shown: unknown): unknown {
  if (isIdenticalOutput(stored, shown)) return given;
  if (isIdenticalOutput(given, shown)) return stored;
  if (isRecord(given) && isRecord(stored) && isRecord(shown)) {
    const members = Object.entries(stored).map(([name, old]) => [
      name,
      restored(fieldOf(given, name), old, fieldOf(shown, name)),
    ]);
    return patched(given, Object.fromEntries(members));
  }
  if (!Array.isArray(given) || !Array.isArray(stored) || !Array.isArray(shown) || stored.length !== shown.length)
    return given;
  return given.map((element, at) => {
    const origin = originOf(given, at, shown);
    return origin < 0 ? element : restored(element, stored[origin], shown[origin]);
  });
}

/** The index that an element had: that of an equal one, of one with its `id`, or its own if it was changed in place. Else -1. */
function originOf(given: readonly unknown[], at: number, shown: readonly unknown[]): number {
  const element = given[at];
  if (isSameOutput(element, shown[at])) return at;
  const fromEnd = at + shown.length - given.length;
  if (isSameOutput(element, shown[fromEnd])) return fromEnd;
  const id = isRecord(element) ? element.id : undefined;
  if (id !== undefined) return shown.findIndex((other) => isRecord(other) && other.id === id);
  const equal = shown.findIndex((other) => isSameOutput(element, other));
  if (equal >= 0) return equal;
  return given.length === shown.length && !given.some((other) => isSameOutput(other, shown[at])) ? at : -1;
}
