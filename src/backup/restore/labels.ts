/** Keys mean nothing to users, so the preview of a restore lists items and documents by a short title or excerpt of their content. */
import type { Fields } from '../../collection/json.ts';

const titleFields = ['title', 'name', 'label', 'subject', 'text'];

/** One line of at most 80 characters. */
export const shortened = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^(.{79}).{2,}$/u, '$1…');

/** The item's title, or else the text field with the most letters in whole words. Ids and dates contain no words, so they are never chosen. */
export function titleOf(fields: Fields): string | undefined {
  const isText = (value: unknown): value is string => typeof value === 'string' && value.trim() !== '';
  const letters = (text: string): number => text.match(/(?<!\S)\p{L}+(?![\w\p{L}-])/gu)?.join('').length ?? 0;
  const texts = Object.values(fields).filter(isText).map(shortened);
  const title = titleFields.map((name) => fields[name]).find(isText);
  return title ? shortened(title) : texts.filter(letters).sort((one, other) => letters(other) - letters(one))[0];
}
