import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { tea, todosOf } from '../../src/collection/collection.fixture.ts';
import { openCollection } from '../../src/collection/open-collection.ts';
import { itemConflictsOf } from '../../src/store/internals.ts';
import { heal, isolate, ring, until, within } from '../../src/store/store.fixture.ts';
import { textOf } from './lost-edit-view.ts';
import { choose, lostEditsOf } from './lost-edits.ts';
import { noticesOf } from './notices.ts';
import { Words } from './words.ts';

const lostOn = (store: object) => lostEditsOf(itemConflictsOf(store).all(), undefined);

test('of three writers, each loser decides on her own value, outside of undo', async () => {
  const { opened: all, a, b, c } = await ring(3);
  const lists = [await todosOf(a), await todosOf(b), await todosOf(c)] as const;
  await within(lists[0].set('one', tea));
  await until(() => lists.every((list) => list.get('one')));
  for (const store of [a, b]) isolate(all, store);
  for (const [at, title] of ['gin', 'rum', 'ale'].entries()) {
    await within(Promise.resolve(lists[at]?.patch('one', { title })));
    await vi.advanceTimersByTimeAsync(10);
  }
  heal(all);
  await until(() => [a, b].every((store) => itemConflictsOf(store).all()[0]?.losers.length === 2));
  const lost = (own: string, winner: string) => [
    { key: 'todo/one', title: winner, fields: [{ label: 'title', own, winner, others: [] }] },
  ];
  expect([a, b, c].map(lostOn)).toMatchObject([lost('gin', 'ale'), lost('rum', 'ale'), []]);

  await within(lists[0].set('two', tea));
  await within(choose(lostOn(a), 'own'));
  await until(() => lists.every((list) => list.get('one')?.title === 'gin'));
  expect([a, b, c].map(lostOn)).toMatchObject([[], lost('rum', 'gin'), []]);
  await within(choose(lostOn(b), 'winner'));
  await until(() => lists.every((list) => list.snapshot().conflicted.length === 0));

  await within(lists[0].undo());
  expect([...lists[0].snapshot().items]).toEqual([['one', { ...tea, title: 'gin' }]]);
});

test('a choice writes its fields in one edit, so a schema checks them together', async () => {
  const { opened: all, a, b } = await ring(3);
  const schema = v.pipe(
    v.object({ from: v.number(), to: v.number() }),
    v.check(({ from, to }) => from <= to),
  );
  const mine = await within(openCollection(a, 'stay/', { schema }));
  const theirs = await within(openCollection(b, 'stay/', { schema }));
  await within(mine.set('one', { from: 1, to: 2 }));
  await until(() => theirs.get('one') !== undefined);
  isolate(all, a);
  await within(mine.patch('one', { from: 7, to: 8 }));
  await vi.advanceTimersByTimeAsync(10);
  await within(theirs.patch('one', { from: 3, to: 4 }));
  heal(all);
  await until(() => lostOn(a).length === 1);

  await within(choose(lostOn(a), 'own'));
  expect([mine.get('one'), mine.conflicts('one')]).toEqual([{ from: 7, to: 8 }, {}]);
});

test('a page that cannot write offers no choice', () => {
  const situation = { state: undefined, alarms: [], isClosed: false, hasNewVersion: false, options: undefined };
  const tells = (change: object): boolean =>
    noticesOf({ ...situation, hasLostEdit: true, ...change }).some(({ text }) => text === 'lostEdit');
  expect([{}, { isClosed: true }, { options: { readOnly: true } }].map(tells)).toEqual([true, false, false]);
});

test.each<[unknown, string]>([
  ['"tea"', '"tea"'],
  [0, '0'],
  [false, 'No'],
  [' ', '(empty)'],
  [null, '(empty)'],
  [undefined, '(empty)'],
  [[], '(empty)'],
  [['tea', { from: 1, to: [2, 3] }], 'tea, (from: 1, to: (2, 3))'],
  [{ id: 'x', name: 'bill.png', type: 'image/png', size: 2000 }, 'bill.png (2 kB)'],
])('the value %j reads as %s', (value, text) => {
  expect(textOf(value, new Words('en'))).toBe(text);
});
