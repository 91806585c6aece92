import { expect, test } from 'vitest';
import { columnsOf } from './columns.ts';
import type { Row } from './source.ts';

const row: Row = { key: 'list/1', id: '1', fields: { n: 12, title: 'a title that is longer than any column' } };
const widthsOf = (rows: readonly Row[], ...conflicted: string[]) =>
  columnsOf(rows, new Set(conflicted)).map(({ width }) => width);
const wider = (widths: readonly number[]) => widthsOf([row]).map((plain, at) => (widths[at] ?? 0) > plain);

test('the marks of a conflict have room beside the id and the winning value', () => {
  expect(wider(widthsOf([row], 'n'))).toEqual([true, true, false]);
  expect(wider(widthsOf([row], 'title'))).toEqual([true, false, true]);
});

test('the mark of an invalid item has room beside its first value', () => {
  expect(wider(widthsOf([{ ...row, problem: 'no number' }]))).toEqual([false, true, false]);
});
