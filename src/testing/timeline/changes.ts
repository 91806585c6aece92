/** Puts into words how a write differs from the version that it has replaced. */
import { fieldIn, writesOf } from '../../collection/item/field.ts';
import { isSameJson } from '../../collection/json.ts';
import { type Content, itemOf, type Part } from '../../history/contents.ts';
import type { Changes } from '../../history/story.ts';

/** `stock: 5 → 4` for a part with a name, and `+"tea"` or `-"tea"` for one that is new or gone. */
export function changesInWords(changes: Changes, before: Content | undefined, after: Content | undefined): string[] {
  const removed = changes.dropped.flatMap(({ parts }) => parts);
  const namesakeIn = (parts: readonly Part[], { name }: Part) =>
    name === undefined ? undefined : parts.find((part) => part.name === name);
  const added = changes.added.map((part) => {
    const old = namesakeIn(removed, part);
    if (old === undefined) return signed('+', part);
    const label = `${part.name}: `;
    const value = part.text.startsWith(label) ? part.text.slice(label.length) : part.text;
    return `${old.text} → ${value}${isIncrement(part, before, after) ? ' by increment' : ''}`;
  });
  return [...added, ...removed.filter((part) => !namesakeIn(changes.added, part)).map((part) => signed('-', part))];
}

/** Before a bare number, a sign would read as arithmetic. */
function signed(sign: '+' | '-', { name, text }: Part): string {
  const isWholeValue = name === '';
  if (isWholeValue) return sign === '+' ? text : `no longer ${text}`;
  return /^-?\d/.test(text) ? `${sign}(${text})` : sign + text;
}

/** An increment changes a field's counter, and leaves the field's winning write as it is. */
function isIncrement({ name = '', isSum }: Part, ...contents: (Content | undefined)[]): boolean {
  const [before, after] = contents.map((content) => {
    const item = itemOf(content?.value);
    return item && writesOf(fieldIn(item, name))[0]?.stamp;
  });
  return isSum === true && before !== undefined && isSameJson(before, after);
}
