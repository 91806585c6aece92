import { describe, expect, test } from 'vitest';
import { type AddWinsMap, addWinsMap } from '../../src/index.ts';
import { nameMembers } from '../words/animals.ts';
import { undoTag } from './added-by.ts';
import { mergeView } from './merge-view.ts';
import { briefChanges, reasonsOf } from './merge-words.ts';

const { add, emptyMap, remove, setQuantity } = addWinsMap;
const five = add(emptyMap(), 'lemon', 5, 'a.1#1');

const viewOf = (before: AddWinsMap | undefined, ...carts: AddWinsMap[]) =>
  mergeView({ sides: carts.map((cart) => ({ cart, isOwn: false })), before, isFromCut: true, apart: true });

function said(before: AddWinsMap | undefined, ...carts: AddWinsMap[]): string[] {
  const view = viewOf(before, ...carts);
  return view ? reasonsOf(view).map(({ items, sentence }) => `${items.join(' ')}: ${sentence}`) : [];
}

type Edit = (node: string) => AddWinsMap;
const more =
  (quantity: number): Edit =>
  (node) =>
    add(five, 'lemon', quantity, `${node}.1#1`);
const set =
  (quantity: number): Edit =>
  (node) =>
    setQuantity(five, 'lemon', quantity, `${node}.1#1`);
const removed: Edit = () => remove(five, 'lemon');
const renewed: Edit = (node) => add(remove(five, 'lemon'), 'lemon', 5, `${node}.1#1`);
const restored: Edit = (node) => setQuantity(remove(five, 'lemon'), 'lemon', 5, undoTag(`${node}.1#1`));
const exchanged =
  (taken: number, added: number): Edit =>
  (node) =>
    add(more(-taken)(node), 'lemon', added, `${node}.1#2`);
const onlySeen = 'a side takes out only what it has seen';
const sidesOf = (edits: readonly Edit[]) => edits.map((edit, at) => edit(`node${at}`));
const seen = 'a removal takes only what its side has seen';

describe('the sentence of a line that had 5', () => {
  test.each([
    [[more(1), more(2)], 'Side A added 1 and Side B added 2; every change counts, so the cart has 8 instead of 5.'],
    [[more(1), more(-1)], 'Side A added 1 and Side B took 1 out; every change counts, so the cart has 5.'],
    [[more(-4), more(-3)], 'Side A took 4 out and Side B took 3 out; every change counts, so the cart has none.'],
    [[removed, more(1)], `Side A removed this and Side B added 1; ${seen}, so the cart has 1.`],
    [[removed, more(-1)], 'Side A removed this and Side B took 1 out, so the cart has none.'],
    [[renewed, more(-1)], `Side A removed all, then added 5 and Side B took 1 out; ${onlySeen}, so the cart has 5.`],
    [[set(1), more(-1)], `Side A set the quantity to 1 and Side B took 1 out; ${onlySeen}, so the cart has 1.`],
    [
      [removed, exchanged(1, 1)],
      `Side A removed this and Side B took 1 out, then added 1; ${onlySeen}, so the cart has 1.`,
    ],
    [
      [exchanged(4, 1), more(-3)],
      `Side A took 4 out, then added 1 and Side B took 3 out; ${onlySeen}, so the cart has 1 instead of 5.`,
    ],
    [
      [exchanged(1, 2), more(-1)],
      'Side A took 1 out, then added 2 and Side B took 1 out; every change counts, so the cart has 5.',
    ],
    [[removed, set(2)], `Side A removed this and Side B set the quantity to 2; ${seen}, so the cart has 2.`],
    [[removed, renewed], `Side A removed this and Side B removed all, then added 5; ${seen}, so the cart has 5.`],
    [
      [set(2), set(3)],
      'Side A set the quantity to 2 and Side B set the quantity to 3; the larger number holds, so the cart has 3.',
    ],
    [[restored, removed], `Side A removed this, then put it back and Side B removed this; ${seen}, so the cart has 5.`],
    [
      [(node: string) => add(restored(node), 'lemon', 1, `${node}.2#1`), more(1)],
      'Side A undid a removal, ending with 6 and Side B added 1; every change counts, so the cart has 7.',
    ],
    [
      [(node: string) => add(set(2)(node), 'lemon', 1, `${node}.1#2`), more(1)],
      'Side A set the quantity to 2, then changed it to 3 and Side B added 1; every change counts, so the cart has 4.',
    ],
    [[set(2), more(1)], 'Side A set the quantity to 2 and Side B added 1; every change counts, so the cart has 3.'],
    [
      [more(1), removed, more(2)],
      `Side A added 1, Side B removed this, and Side C added 2; ${seen}, so the cart has 3.`,
    ],
  ])('tells what each side did, and which rule decided: %#', (edits, sentence) => {
    expect(said(five, ...sidesOf(edits))).toEqual([`lemon: ${sentence}`]);
  });

  test.each([
    [[more(1), more(2)], 'Side A added 1 and Side B added 2; every change counts, so the cart has 8.'],
    [[more(-4), more(-3)], 'Side A took some out and Side B took some out; every change counts, so the cart has none.'],
    [[removed, more(1)], `Side A removed this and Side B added 1; ${seen}, so the cart has 1.`],
    [[renewed, more(-1)], 'Side A removed all, then added 5, so the cart has 5.'],
    [
      [exchanged(4, 1), more(-3)],
      `Side A took some out, then added 1 and Side B took some out; ${onlySeen}, so the cart has 1.`,
    ],
  ])('claims no earlier quantity if this tab has not seen it, %#', (edits, sentence) => {
    expect(said(undefined, ...sidesOf(edits))).toEqual([`lemon: ${sentence}`]);
  });

  test('names no rule that does not lead to its quantity', () => {
    const [line] = viewOf(five, add(set(2)('b'), 'lemon', 3, 'b.1#2'), set(3)('c'))?.result ?? [];
    expect(line).toMatchObject({ quantity: 6, rule: undefined });
  });
});

test('lines with one story share a sentence, and contested lines come first', () => {
  const before = add(add(five, 'loaf', 1, 'a.1#2'), 'fish', 2, 'a.1#3');
  const one = add(add(remove(before, 'lemon'), 'milk', 1, 'b.1#1'), 'pear', 1, 'b.1#2');
  expect(said(before, one, add(before, 'lemon', 1, 'c.1#1'))).toEqual([
    `lemon: Side A removed this and Side B added 1; ${seen}, so the cart has 1.`,
    'milk pear: Side A added 1, so the cart has 1 of each.',
    'fish loaf: No side changed these.',
  ]);
});

test('a line that all sides have removed is explained, too', () => {
  const gone = remove(five, 'lemon');
  expect(said(five, add(gone, 'milk', 1, 'b.1#1'), add(gone, 'pear', 1, 'c.1#1'))[0]).toBe(
    'lemon: Side A removed this and Side B removed this, so the cart has none.',
  );
});

test('a side that never had an item has not removed it', () => {
  const carts = [add(five, 'honey', 1, 'b.1#1'), remove(five, 'lemon'), add(emptyMap(), 'pear', 1, 'd.1#1')];
  expect(said(undefined, ...carts)).toContain('lemon: Side B removed this, so the cart has none.');
});

test('sides that look like their merge need no explanation', () => {
  expect(viewOf(five, set(2)('b'), set(2)('c'))).toBeUndefined();
});

test('a line of the cart credits an addition to its tab, and a removal only to its side', () => {
  const addedBy = (...nodes: string[]) => nodes.reduce((cart, node) => add(cart, 'lemon', 1, `${node}.1#1`), five);
  const brief = (...carts: AddWinsMap[]) =>
    viewOf(five, ...carts)?.result.map((line) => briefChanges(line, (id) => ({ ...nameMembers([])(id), name: id })));
  expect(brief(addedBy('b'), addedBy('c'))).toEqual(['1 added by b, 1 added by c']);
  expect(brief(addedBy('b', 'c'), addedBy('d', 'e'))).toEqual(['4 added by 4 tabs']);
  expect(brief(addedBy('b', 'c'), more(-1)('d'))).toEqual(['2 added by 2 tabs, changed on Side B']);
  expect(brief(removed('b'), addedBy('c'))).toEqual(['1 added by c, removed on Side A']);
});
