import { expect, test } from 'vitest';
import { addWinsMap } from '../../src/index.ts';
import { mergeView } from './merge-view.ts';

const { add, emptyMap, remove } = addWinsMap;
const five = add(emptyMap(), 'lemon', 5, 'a.1#1');

test('a side that never had an item has not removed it', () => {
  const carts = [add(five, 'honey', 1, 'b.1#1'), remove(five, 'lemon'), add(emptyMap(), 'pear', 1, 'd.1#1')];
  expect(mergeView(carts)?.removed).toEqual([{ item: 'lemon', by: [1] }]);
});

test('if each side took some and none took all, no side has removed the item', () => {
  const carts = [add(five, 'lemon', -4, 'b.1#1'), add(five, 'lemon', -3, 'c.1#1')];
  expect(mergeView(carts)).toMatchObject({ result: [], removed: [{ item: 'lemon', by: [] }] });
});

test('if one side removes an item and the other adds one, the result says what each has changed', () => {
  const one = add(emptyMap(), 'honey', 1, 'a.1#1');
  expect(mergeView([remove(one, 'honey'), add(one, 'honey', 1, 'b.1#1')])?.result).toEqual([
    {
      item: 'honey',
      quantity: 1,
      changes: [
        { side: 0, more: -1 },
        { side: 1, more: 1 },
      ],
    },
  ]);
});

test('a version that continues another one was not edited apart from it', () => {
  const more = add(five, 'honey', 1, 'b.1#1');
  expect(mergeView([five, more])).toBeUndefined();
  expect(mergeView([remove(five, 'lemon'), five])).toBeUndefined();
  const other = add(five, 'pear', 1, 'c.1#1');
  expect(mergeView([five, more, other])?.sides.map(({ editors }) => editors)).toEqual([['b'], ['c']]);
});
