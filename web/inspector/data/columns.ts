/** The columns of a table. Invariant: a column has room for its tags beside its values, so no tag hides a value. */
import { fieldOf } from '../../../src/collection/json.ts';
import { byField, byId, cellText, fieldNamesOf, isFile } from './arrange.ts';
import type { Row } from './source.ts';

export interface Column {
  readonly name: string;
  readonly sortBy: string;
  /** In px. */
  readonly width: number;
}

/** An item's own view has all fields. */
const columnsMax = 50;
/** So many rows decide the width of a column. */
const sampleSize = 100;
/** In px, with the gap beside it: a count such as "+1", and a word such as "conflict". */
const tagWidth = { count: 44, word: 72 };

/** Random ids differ at their end. */
export const shortId = (id: string): string => (/^(?=.*\d)[\w.~-]{20,}$/.test(id) ? `…${id.slice(-5)}` : id || '""');

/** `conflicted`: the names of the fields that have a conflict in some row. */
export function columnsOf(rows: readonly Row[], conflicted: ReadonlySet<string>): Column[] {
  const sample = [...rows.slice(0, sampleSize / 2), ...rows.slice(-sampleSize / 2)];
  const column = (name: string, sortBy: string, lengthIn: (row: Row) => number, tags: number): Column => {
    const characters = Math.min(24, Math.max(name.length + 2, ...sample.map(lengthIn)));
    return { name, sortBy, width: 18 + Math.ceil(7.5 * characters) + tags };
  };
  const lengthOf = (value: unknown): number => cellText(value).length + (isFile(value) ? 5 : 0);
  const names = fieldNamesOf(rows).slice(0, columnsMax);
  const hasInvalid = rows.some(({ problem }) => problem !== undefined);
  const tagsOf = (name: string, at: number): number =>
    (conflicted.has(name) ? tagWidth.count : 0) + (at === 0 && hasInvalid ? tagWidth.word : 0);
  return [
    column('id', byId, ({ id }) => shortId(id).length + 2, conflicted.size > 0 ? tagWidth.word : 0),
    ...names.map((name, at) =>
      column(name, byField(name), ({ fields }) => lengthOf(fieldOf(fields, name)), tagsOf(name, at)),
    ),
  ];
}
