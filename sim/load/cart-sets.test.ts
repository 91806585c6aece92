import { expect, test } from 'vitest';
import { add, emptyMap } from '../../src/reconcile/add-wins-map.ts';
import { found, strangers, written } from '../checkers/fixture.ts';
import { CartSets } from './cart-sets.ts';
import type { Edit } from './carts.ts';

const { world } = strangers(1);
const added = written(world, 'ok');
const removed = written(world, 'ok', { seen: [added] });
/** Before its edit, the writer had read all writes that the edit has seen. */
const edit = (kind: Edit['kind'], item: string, quantity: number, write: Edit['write']): Edit => {
  return { kind, item, quantity, write, seen: write.token.past, tagsSeen: [...write.token.past].length };
};
const apple = edit('add', 'apple', 1, added);
const holding = (items: readonly string[], quantity: number) =>
  items.reduce((cart, item, at) => add(cart, item, quantity, `x#${at + 1}`), emptyMap());

function judge(edits: readonly Edit[], items: readonly string[], quantity = 1) {
  const { world } = strangers(1);
  const checker = new CartSets(world, { edits: new Map([['cart0', [...edits]]]) });
  checker.judge('cart0', holding(items, quantity), 'a read');
  return { found: found(world), counts: checker.counts };
}

test('a cart with all added items is accepted', () => {
  expect(judge([apple], ['apple'])).toMatchObject({ found: [], counts: { attempted: 1, acked: 1, lost: 0 } });
});

test('a lost item is found and counted', () => {
  expect(judge([apple], [])).toMatchObject({ found: ['cart'], counts: { lost: 1 } });
});

test('an item that no session added is found and counted', () => {
  expect(judge([apple], ['apple', 'pear'])).toMatchObject({ found: ['cart'], counts: { unexpected: 1 } });
});

test('an item that returns after its removal is found and counted', () => {
  const edits: Edit[] = [apple, edit('remove', 'apple', 0, removed)];
  expect(judge(edits, [])).toMatchObject({ found: [] });
  expect(judge(edits, ['apple'])).toMatchObject({ found: ['cart'], counts: { removedButPresent: 1 } });
});

test('an item whose addition had no answer may be there, and counts as recovered', () => {
  const unsure: Edit = edit('add', 'fig', 1, written(world, 'unknown'));
  expect(judge([unsure], ['fig'])).toMatchObject({ found: [], counts: { acked: 0, recovered: 1 } });
  expect(judge([unsure], [])).toMatchObject({ found: [], counts: { lost: 0 } });
});

/** Six apples are typed. Then three sessions that have seen that change the number apart: four apples are left. */
function apart(): Edit[] {
  const typed: Edit = edit('set', 'apple', 6, written(world, 'ok', { seen: [added] }));
  const after = (quantity: number): Edit => {
    const write = written(world, 'ok', { seen: [added, typed.write] });
    return edit('add', 'apple', quantity, write);
  };
  return [apple, typed, after(1), after(-2), after(-1)];
}

test('a quantity is the last typed number, plus and minus the later edits', () => {
  expect(judge(apart(), ['apple'], 4)).toMatchObject({ found: [] });
  for (const wrong of [3, 5, 6, 7]) expect(judge(apart(), ['apple'], wrong)).toMatchObject({ found: ['cart'] });
});

test('an edit without an answer leaves a range of quantities', () => {
  const answered = apart();
  const write = written(world, 'unknown', { seen: answered.map((each) => each.write) });
  const edits = [...answered, edit('add', 'apple', -3, write)];
  for (const quantity of [1, 4]) expect(judge(edits, ['apple'], quantity)).toMatchObject({ found: [] });
  for (const quantity of [5, 7]) expect(judge(edits, ['apple'], quantity)).toMatchObject({ found: ['cart'] });
  expect(judge(edits, [])).toMatchObject({ found: ['cart'], counts: { lost: 1 } });
});

test('of numbers that were typed apart, the largest counts', () => {
  const typed = (quantity: number): Edit => edit('set', 'apple', quantity, written(world, 'ok'));
  expect(judge([typed(3), typed(4)], ['apple'], 4)).toMatchObject({ found: [] });
  for (const wrong of [3, 7]) {
    expect(judge([typed(3), typed(4)], ['apple'], wrong)).toMatchObject({ found: ['cart'] });
  }
});
