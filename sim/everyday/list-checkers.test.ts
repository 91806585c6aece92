import { expect, test, vi } from 'vitest';
import { counterId, type ListEdit, listEdit, type ShownList } from './list.ts';
import { checkCounter, checkSameList, Witness } from './list-checkers.ts';

const title = (name: string, ...shown: ListEdit[]) => listEdit({ id: 'note', kind: 'write', name }, shown);
const deleteNote = (...shown: ListEdit[]) => listEdit({ id: 'note', kind: 'delete', name: 'a delete' }, shown);

/** A list whose only note has these concurrent titles. */
function listOf(...edits: ListEdit[]): ShownList {
  const value = edits.map(({ name }) => name).join(' or ');
  return { by: 'a tab', editing: new Set(), items: new Map(edits.length > 0 ? [['note', { value, edits }]] : []) };
}

/** The checkers that object if one node shows these lists, one after the other. */
function objections(...lists: ShownList[]): string[] {
  const witness = new Witness('this node');
  const found: string[] = [];
  for (const list of lists) {
    witness.check(list, (checker) => found.push(checker));
    witness.saw(list);
  }
  return found;
}

test('lists that differ in an item or a title are found', () => {
  const [tea, milk, report] = [title('tea'), title('milk'), vi.fn()];
  checkSameList(listOf(tea), listOf(tea), report);
  checkSameList(listOf(), listOf(tea), report);
  checkSameList(listOf(tea), listOf(milk), report);
  expect(report.mock.calls).toEqual([
    ['same-list', expect.stringContaining('note is missing on a tab, and tea on a tab')],
    ['same-list', expect.stringContaining('note is tea on a tab, and milk on a tab')],
  ]);
});

test('a title may give way only to an edit or a delete that had seen it', () => {
  const tea = title('tea');
  expect(objections(listOf(tea), listOf(title('coffee', title('milk', tea))))).toEqual([]);
  expect(objections(listOf(tea), listOf(title('concurrent')))).toEqual(['shown-lost']);
  expect(objections(listOf(tea), listOf())).toEqual(['shown-lost']);
  deleteNote(tea);
  expect(objections(listOf(tea), listOf())).toEqual([]);
});

test('a deleted or replaced title that shows again is found', () => {
  const tea = title('tea');
  const milk = title('milk', tea);
  expect(objections(listOf(milk), listOf(milk, tea))).toEqual(['came-back']);
  deleteNote(tea);
  expect(objections(listOf(tea), listOf(), listOf(tea))).toEqual(['came-back']);
  expect(objections(listOf(tea), listOf(), listOf(milk))).toEqual([]);
});

test('a device misses what one of its nodes has shown', () => {
  const [node, device, report] = [new Witness('a node'), new Witness('the device'), vi.fn()];
  node.saw(listOf(title('tea')));
  device.learn(node);
  device.check(listOf(), report);
  expect(report.mock.calls).toEqual([['shown-lost', expect.stringContaining('the device had tea')]]);
});

test.each([
  [2, ['counter']],
  [3, []],
  [4, ['counter']],
])('a counter of %i after three increments violates %j', (value, violated) => {
  const increment = (...shown: ListEdit[]) => listEdit({ id: counterId, kind: 'increment', name: '' }, shown);
  const first = increment();
  const items = new Map([[counterId, { value, edits: [increment(first), increment(first)] }]]);
  const found: string[] = [];
  checkCounter({ ...listOf(), items }, (checker) => found.push(checker));
  expect(found).toEqual(violated);
});
