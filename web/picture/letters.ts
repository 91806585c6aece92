/** Short forms of names. Invariant: a name is cut only between two characters as a reader sees them, so an emoji stays whole. */

const segmenter = new Intl.Segmenter();

const charactersOf = (text: string): string[] => Array.from(segmenter.segment(text), ({ segment }) => segment);

const isLetter = (character: string): boolean => /^\p{L}/u.test(character);
const isLetterOrDigit = (character: string): boolean => /^[\p{L}\p{N}]/u.test(character);

/** "Ada Lovelace" gives "AL", "Helper 2" gives "H2", "Otter 47" gives "O", and "🦊 Fox" gives "🦊". */
export function initialsOf(name: string): string {
  const [first = [], ...others] = name.trim().split(/\s+/).map(charactersOf);
  const initial = first.find((character) => !/^\p{P}/u.test(character)) ?? first[0] ?? '';
  if (!isLetterOrDigit(initial)) return initial;
  // A longer number has no initial: "O4" would look like a code.
  const last = others.findLast(([start = '', next]) => isLetter(start) || (isLetterOrDigit(start) && !next));
  return capital(initial) + capital(last?.[0] ?? '');
}

/** The capital of "ß" has two letters, so only the first one stays. */
const capital = (character: string): string => charactersOf(character.toUpperCase())[0] ?? '';
