import { expect, test } from 'vitest';
import { byField, fieldNamesOf, matching, sorted } from './arrange.ts';
import type { Row } from './source.ts';

const rows: Row[] = [
  { title: 'card 10', likes: -1 },
  { title: 'Card 2', likes: 10, tags: [{ name: 'Urgent' }] },
  { likes: 2, note: `${'long '.repeat(1000)}end` },
  { title: 'Äpfel', likes: null },
].map((fields, at) => ({ key: `card/id${at}`, id: `id${at}`, fields }));
const places = (found: readonly Row[]): number[] => found.map((row) => rows.indexOf(row));

test('each field of any row is a column', () => {
  expect(fieldNamesOf(rows)).toEqual(['title', 'likes', 'tags', 'note']);
});

test.each([
  ['CARD', [0, 1]],
  ['urgent card', [1]],
  ['end', [2]],
  ['card/id3', [3]],
  ['title', []],
])('the search for %j looks at whole values and ids', (search, found) => {
  expect(places(matching(rows, search))).toEqual(found);
});

test('numbers and texts sort naturally, and missing values are last', () => {
  expect(places(sorted(rows, { sortBy: byField('title'), isDescending: false }))).toEqual([3, 1, 0, 2]);
  expect(places(sorted(rows, { sortBy: byField('likes'), isDescending: true }))).toEqual([1, 2, 0, 3]);
});
