/** The conflicts that a snapshot lists, and that the elements show. */
import { expect, test, vi } from 'vitest';
import { itemConflictsOf } from '../../store/internals.ts';
import { heal, isolate, nobody, ring, until, within } from '../../store/store.fixture.ts';
import { tea, todosOf } from '../collection.fixture.ts';
import { openLiveCollection } from '../open-collection.ts';

test.each(['gin', 'rum'])('an element finds a conflict, and ends it by keeping %s', async (kept) => {
  const { opened: all, a, b } = await ring(2);
  const [ofAda, changed] = [itemConflictsOf(a), vi.fn()];
  ofAda.addEventListener('change', changed);
  const [ada, ben] = [await todosOf(a), await todosOf(b)];
  expect(ofAda.collections.map(({ prefix }) => prefix)).toEqual(['todo/']);
  await within(Promise.all([ada.set('one', tea), ada.set('two', tea)]));
  await until(() => ben.get('two') !== undefined);
  isolate(all, a);
  await within(ada.patch('two', { title: 'gin' }));
  await vi.advanceTimersByTimeAsync(10);
  await within(ben.patch('two', { title: 'rum' }));
  changed.mockClear();
  heal(all);
  await until(() => [ada, ben].every((todos) => todos.snapshot().conflicted.length > 0));
  expect([ada.snapshot().conflicted, changed.mock.calls.length > 0]).toEqual([['two'], true]);
  const conflict = { id: 'two', field: 'title', winner: 'rum' };
  expect(ofAda.all()).toMatchObject([{ ...conflict, losers: [{ value: 'gin', isOwn: true }] }]);
  expect(itemConflictsOf(b).all()).toMatchObject([{ ...conflict, losers: [{ value: 'gin', isOwn: false }] }]);

  await within((ofAda.collections[0] ?? nobody()).keep('two', [{ field: 'title', value: kept, drops: ['gin'] }]));
  await until(() => ben.snapshot().conflicted.length === 0);
  expect([ben.get('two')?.title, ben.conflicts('two'), ofAda.all()]).toEqual([kept, {}, []]);
  changed.mockClear();
  await ada.close();
  expect([ofAda.collections, changed.mock.calls.length]).toEqual([[], 1]);
});

test('keeping the value that has won takes back no concurrent edit of it', async () => {
  const { opened: all, a, b } = await ring(2);
  const [ada, ben] = [await todosOf(a), await todosOf(b)];
  await within(ada.set('one', tea));
  await until(() => ben.get('one') !== undefined);
  async function apart(...edits: (() => Promise<unknown>)[]): Promise<void> {
    isolate(all, a);
    for (const edit of edits) await within(edit()).then(() => vi.advanceTimersByTimeAsync(10));
    heal(all);
    await vi.advanceTimersByTimeAsync(30_000);
  }
  await apart(
    () => ada.patch('one', { title: 'gin' }),
    () => ben.patch('one', { title: 'rum' }),
  );
  const { keep } = itemConflictsOf(a).collections[0] ?? nobody();
  await apart(
    () => ben.patch('one', { title: 'dark rum' }),
    () => keep('one', [{ field: 'title', value: 'rum', drops: ['gin'] }]),
  );
  for (const todos of [ada, ben]) expect([todos.get('one')?.title, todos.conflicts('one')]).toEqual(['dark rum', {}]);
});

test('[COLL-20] a value that a component of its own device has replaced is a conflict, but no lost edit', async () => {
  const { a, b } = await ring(2);
  async function visit(store: typeof a, page: string) {
    const list = await within(openLiveCollection(store, 'ui/', {}));
    await vi.advanceTimersByTimeAsync(2000);
    await within(list.setUnseen('last', { page }));
    const losers = itemConflictsOf(store).all()[0]?.losers;
    await within(list.close());
    return losers;
  }
  await visit(a, 'home');
  expect(await visit(a, 'cart')).toEqual([{ value: 'home', isOwn: false }]);
  await visit(b, 'help');
  expect(await visit(a, 'help')).toContainEqual({ value: 'cart', isOwn: true });
});
