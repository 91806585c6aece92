import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { heal, isolate, ring, until, within } from '../../store/store.fixture.ts';
import { tea, todosOf } from '../collection.fixture.ts';
import { add, deletion, increment, meet, patch, set } from '../editing/model.fixture.ts';
import { inverseOf } from '../editing/undo.ts';
import { Page } from './lens.fixture.ts';

const product = z
  .object({
    name: z.string(),
    stock: z.number().min(0),
    tags: z.array(z.string()).max(1),
    from: z.number(),
    to: z.number(),
  })
  .refine(({ from, to }) => from <= to);
const cola = { name: 'cola', stock: 1, tags: [], from: 0, to: 10 };
const sale = increment('stock', -1);

/** The clock of the second page is ahead. */
function twoPages(): [Page, Page] {
  const first = new Page(1, product).call(set(cola));
  const second = new Page(2, product).hear(first);
  second.now += 1000;
  return [first, second];
}

function oversold(): Page {
  const [a, b] = twoPages();
  meet(a.call(sale, patch({ name: 'renamed' })), b.call(sale));
  return a;
}

test.each([
  [sale, sale, { stock: 0 }],
  [add('a'), add('b'), { tags: ['b'] }],
  [patch({ from: 8 }), patch({ to: 2 }), { to: 2 }],
])('[COLL-41] all tabs show the later of two valid edits whose merge is invalid: %j', (earlier, later, change) => {
  const [a, b] = twoPages();
  meet(a.call(earlier), b.call(later));
  for (const page of [a, b, new Page(3, product).hear(a)])
    expect([page.shown, page.listed]).toEqual([undefined, { ...cola, ...change }]);
});

test('[COLL-41] an item stays if the other version comes between an edit and its put', () => {
  const [a, b] = twoPages();
  a.queue(a.plan(sale).edit);
  a.hear(b.call(sale));
  expect(a.listed?.stock).toBe(0);
  b.hear(a.edit());
  expect([b.texts.length, b.item?.stock, b.listed?.stock]).toEqual([1, -1, 0]);
  expect(b.call(increment('stock', 5)).texts[0]).not.toContain('checked');
});

test('[COLL-41] an edit applies to the merge, and its refusal speaks of the edit', () => {
  expect(oversold().call(increment('stock', 5)).shown).toEqual({ ...cola, name: 'renamed', stock: 4 });
  expect(oversold().call(patch({ stock: 0 })).shown).toEqual({ ...cola, name: 'renamed', stock: 0 });
  expect(() => oversold().call(sale)).toThrow(/^the edit was refused.*stock.*was already invalid/);
  expect(() => twoPages()[0].call(sale, sale)).toThrow(/^the edit was refused.*stock.*pass other values$/);
});

test('[COLL-41] a set of the shown version repairs the item, and keeps the valid edits that it did not show', () => {
  const page = oversold();
  expect(page.listed?.name).toBe('cola');
  expect(page.call(set({ ...page.listed, to: 20 })).shown).toEqual({ ...cola, name: 'renamed', stock: 0, to: 20 });
});

test('[COLL-41] the undo of a delete brings an invalid merge back with its valid version', () => {
  const page = oversold().call(deletion);
  page.call(...page.changes.slice(-1).flatMap((change) => inverseOf(change, page.model) ?? []));
  expect([page.item?.stock, page.listed?.stock]).toEqual([-1, 0]);
});

test('[COLL-41] with an asynchronous schema, the item never leaves the list, and the merge is reported once', async () => {
  const { opened, a, b } = await ring(2);
  const schema = z
    .object({ title: z.string(), done: z.boolean(), likes: z.number() })
    .refine(({ likes }) => new Promise((resolve) => setTimeout(resolve, 20, likes <= 1)));
  const onError = vi.fn();
  const [one, two] = [await todosOf(a, { schema, onError }), await todosOf(b, { schema, onError: vi.fn() })];
  await within(one.set('1', tea));
  await until(() => two.get('1') !== undefined);
  const sizes = new Set<number>();
  one.subscribe(({ items }) => sizes.add(items.size));
  isolate(opened, a);
  await within(Promise.all([one.increment('1', 'likes'), two.increment('1', 'likes')]));
  heal(opened);
  await until(() => one.invalid().has('1') && two.invalid().has('1'));
  await within(two.patch('1', { likes: 0 }));
  await until(() => one.get('1')?.likes === 0);
  expect([[...sizes], onError.mock.calls.map(([{ message }]) => message)]).toEqual([
    [1],
    [expect.stringContaining('invalid after concurrent edits')],
  ]);
});

test('[COLL-41] an edit of another field is taken, shows, and leaves the merge as it is', () => {
  const page = oversold().call(patch({ to: 20 }), add('new'));
  for (const each of [page, new Page(3, product).hear(page)])
    expect([each.listed, each.item]).toEqual([
      { ...cola, stock: 0, to: 20, tags: ['new'] },
      { ...cola, name: 'renamed', stock: -1, to: 20, tags: ['new'] },
    ]);
  expect(() => page.call(patch({ from: 30 }))).toThrow('the edit was refused');
});

test('[COLL-41] a set that equals the shown version is written, since it repairs the item', () => {
  const page = oversold();
  expect(page.call(set({ ...page.listed }), increment('stock', 5)).shown?.stock).toBe(5);
});
