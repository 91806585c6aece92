/** The columns, the search and the order of a table. */
import { type Fields, fieldOf } from '../../../src/collection/json.ts';
import type { FileReference } from '../../../src/files/api.ts';
import { isId } from '../../../src/files/keys.ts';
import { valueText } from '../../words/value-text.ts';
import type { Row } from './source.ts';

/** `sortBy`: `byId`, the result of `byField`, or '' for the order of the source. */
export type Order = { readonly sortBy: string; readonly isDescending: boolean };
export const byId = 'id';
export const byField = (name: string): string => `.${name}`;

/** In characters. */
const cellLength = 120;
const searchedDepth = 20;

export function isFile(value: unknown): value is FileReference {
  const { id, name, type, size } = Object(value);
  return isId(id) && typeof name === 'string' && typeof type === 'string' && typeof size === 'number';
}

export function cellText(value: unknown): string {
  if (value === undefined) return '';
  if (typeof value === 'string') return value.slice(0, cellLength);
  if (typeof value !== 'object') return String(value);
  return isFile(value) ? value.name : valueText(value, cellLength).text;
}

/** Each field of any row, in the order in which they first appear. */
export function fieldNamesOf(rows: readonly Row[]): string[] {
  const names = new Set<string>();
  for (const { fields } of rows) for (const name of Object.keys(fields)) names.add(name);
  return [...names];
}

const searchTexts = new WeakMap<Fields, string>();

/** Only values: the name of a field would match every row. A schema may make objects that contain themselves. */
function wordsIn(value: unknown, around: readonly unknown[] = []): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Date || value instanceof Uint8Array) return cellText(value);
  if (around.length === searchedDepth || around.includes(value)) return '';
  const members = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  const path = [...around, value];
  return members.map((member) => wordsIn(member, path)).join('\n');
}

/** The rows that have each word in a value, or whose key has the whole text. Case does not matter. */
export function matching(rows: readonly Row[], search: string): readonly Row[] {
  const sought = search.trim().toLowerCase();
  if (sought === '') return rows;
  const words = sought.split(/\s+/);
  return rows.filter(({ key, id, fields }) => {
    const text = searchTexts.get(fields) ?? wordsIn(fields).toLowerCase();
    searchTexts.set(fields, text);
    return words.every((word) => text.includes(word)) || id.toLowerCase().includes(sought) || key === search.trim();
  });
}

/** "Card 2" comes before "card 10". A collator would do that work again for each comparison. */
function rankOf(value: unknown): number | string {
  if (typeof value === 'number') return value;
  return cellText(value)
    .toLowerCase()
    .normalize('NFD')
    .replace(/\d+/g, (digits) => digits.padStart(16, '0'));
}

/** Numbers come before texts. Rows without a value are last in both directions. */
export function sorted(rows: readonly Row[], { sortBy, isDescending }: Order): readonly Row[] {
  if (sortBy === '') return rows;
  const [name, sign] = [sortBy.slice(1), isDescending ? -1 : 1];
  const ranked = rows.map((row) => ({ row, rank: sortBy === byId ? row.id : rankOf(fieldOf(row.fields, name) ?? '') }));
  ranked.sort(({ rank: a }, { rank: b }) => {
    if (a === b) return 0;
    if (a === '' || b === '') return a === '' ? 1 : -1;
    return (typeof a === typeof b ? a < b : typeof a === 'number') ? -sign : sign;
  });
  return ranked.map(({ row }) => row);
}
