/** Arrays whose elements are known by their canonical JSON, their *texts*. No function changes an array that it is given. */
import { canonicalOf, frozen } from '../json.ts';

const knownTexts = new WeakMap<readonly unknown[], readonly string[]>();

function withTexts(array: unknown[], texts: readonly string[]): unknown[] {
  knownTexts.set(array, texts);
  return array;
}

/** An array that this module makes inherits its texts, so an edit of one element does not encode the others again. */
export function textsOf(array: readonly unknown[]): readonly string[] {
  const texts = knownTexts.get(array) ?? array.map(canonicalOf);
  knownTexts.set(array, texts);
  return texts;
}

/** The array itself if it has the element. */
export function withElement(array: unknown[], element: unknown, at = array.length): unknown[] {
  const [texts, text] = [textsOf(array), canonicalOf(element)];
  if (texts.includes(text)) return array;
  const longer = [...array];
  longer.splice(at, 0, frozen(element));
  // `frozen` then need not visit the other elements.
  if (Object.isFrozen(array)) Object.freeze(longer);
  return withTexts(longer, texts.toSpliced(at, 0, text));
}

/** The array itself if all elements are kept. */
export function keptOf(array: unknown[], isKept: (text: string) => boolean): unknown[] {
  const texts = textsOf(array);
  if (texts.every(isKept)) return array;
  const kept = [...array].filter((_, at) => isKept(texts[at] ?? ''));
  if (Object.isFrozen(array)) Object.freeze(kept);
  return withTexts(kept, texts.filter(isKept));
}

/** Removes each copy of the element. */
export function withoutElement(array: unknown[], element: unknown): unknown[] {
  const text = canonicalOf(element);
  return keptOf(array, (other) => other !== text);
}

/** The first array, with the elements that it lacks of the others. A repeated element is there as often as in any one of them. */
export const unionOf = ([first = [], ...others]: readonly unknown[][]): unknown[] => others.reduce(joined, first);

type Entry = readonly [text: string, element: unknown];

/** A new element comes before the one that follows it in `other`, so a prepended one stays in front. */
function joined(array: unknown[], other: unknown[]): unknown[] {
  const places = new Map<string, number[]>();
  for (const [at, text] of textsOf(array).entries()) {
    if (!places.has(text)) places.set(text, []);
    places.get(text)?.push(at);
  }
  const inserted = new Map<number, Entry[]>();
  let waiting: Entry[] = [];
  for (const [at, text] of textsOf(other).entries()) {
    const place = places.get(text)?.shift();
    if (place === undefined) waiting.push([text, other[at]]);
    else if (waiting.length > 0) {
      inserted.set(place, waiting);
      waiting = [];
    }
  }
  if (inserted.size + waiting.length === 0) return array;
  const entries = textsOf(array)
    .flatMap((text, at): Entry[] => [...(inserted.get(at) ?? []), [text, array[at]]])
    .concat(waiting);
  return withTexts(
    entries.map(([, element]) => element),
    entries.map(([text]) => text),
  );
}
