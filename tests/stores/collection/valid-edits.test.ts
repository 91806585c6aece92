/** An edit that a tab has accepted leaves the item valid there, whatever its put makes of it. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { StorageError } from '../../../src/api/errors.ts';
import { tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import type { Edit } from '../../../src/collection/editing/edit.ts';
import { add, deletion, increment, meet, patch, remove, set } from '../../../src/collection/editing/model.fixture.ts';
import { inverseOf } from '../../../src/collection/editing/undo.ts';
import { InvalidItemError, MissingItemError } from '../../../src/collection/errors.ts';
import { failWith, spyOnPuts } from '../../../src/collection/puts.fixture.ts';
import { Page } from '../../../src/collection/schema/lens.fixture.ts';
import { ring, within } from '../../../src/store/store.fixture.ts';

const purse = z
  .object({ title: z.string(), sum: z.number().min(0), limit: z.number(), tags: z.array(z.string()).max(2) })
  .refine(({ sum, limit }) => sum <= limit);
const empty = { title: 'purse', sum: 0, limit: 100, tags: [] };
const amount = fc.tuple(fc.nat(99), fc.constantFrom(1, 3, 10, 100)).map(([count, parts]) => count / parts);

test('a tab can take out the amount that it shows, and all tabs then show 0', async () => {
  const law = fc.property(amount, fc.array(amount, { minLength: 1 }), (sum, amounts) => {
    const [page, other] = [new Page(1, purse).call(set({ ...empty, sum, limit: 1e6 })), new Page(2, purse)];
    for (const [at, by] of amounts.entries()) (at % 2 ? other.hear(page) : page.hear(other)).call(increment('sum', by));
    meet(page, other);
    page.call(increment('sum', -Number(page.shown?.sum)));
    expect(page.shown?.sum).toBe(0);
    meet(page, other.call(patch({ title: 'concurrent' })));
    expect(other.shown?.sum).toBe(0);
    expect(other.call(patch({ title: 'later' })).shown?.sum).toBe(0);
    expect(page.call(increment('sum', 0.1)).shown?.sum).toBe(0.1);
  });
  await fc.assert(law, { seed: 19, numRuns: 40, examples: [[0.7, [2.3]]] });
});

const tag = fc.constantFrom('a', 'b', 'c', 'd');
const action = fc.oneof(
  fc.constantFrom(...(['empty', 'fill', 'undo'] as const)),
  fc.constantFrom<Edit | 'undo'>(deletion, 'undo', patch({ title: 'other' })),
  amount.chain((by) => fc.constantFrom(increment('sum', by), increment('sum', -by))),
  amount.chain((sum) => fc.constantFrom(patch({ sum }), patch({ limit: sum }), patch({ sum, limit: sum }))),
  tag.map(add),
  tag.chain((tag) => fc.constantFrom(remove(tag), patch({ tags: [tag] }), set({ ...empty, tags: [tag] }))),
);

function editOf(page: Page, action: Edit | 'empty' | 'fill' | 'undo'): Edit | undefined {
  const { sum, limit } = page.shown ?? empty;
  if (action === 'empty') return increment('sum', -Number(sum));
  if (action === 'fill') return increment('sum', Number(limit) - Number(sum));
  if (action !== 'undo') return action;
  const change = page.changes.pop();
  return change && inverseOf(change, page.model);
}

/** Queues the edit. Returns false if the page refuses it. */
function accepts(page: Page, given: Edit): boolean {
  try {
    const isValid = page.shown !== undefined;
    const change = page.queue(page.plan(given).edit);
    // An invalid item that was deleted comes back as it was.
    if (isValid && !given.undoes) page.changes.push(change);
    return true;
  } catch (error) {
    if (error instanceof InvalidItemError || error instanceof MissingItemError) return false;
    throw error;
  }
}

test('after any history, accepted edits leave the item valid, and their put stores what the tab has shown', async () => {
  const turn = fc.tuple(fc.constantFrom(0, 1), fc.array(action, { maxLength: 4 }), fc.boolean());
  let puts = 0;
  const law = fc.property(fc.array(turn, { minLength: 8, maxLength: 16 }), (turns) => {
    const first = new Page(1, purse).call(set({ ...empty, sum: 0.7, tags: ['a'] }));
    const pages = [first, new Page(2, purse).hear(first)] as const;
    for (const [at, actions, isMeeting] of turns) {
      const page = pages[at];
      for (const action of actions) {
        const edit = editOf(page, action);
        if (edit && accepts(page, edit) && edit.kind !== 'delete') expect(page.listed).toBeDefined();
      }
      if (page.model.pending > 0) {
        const { shown } = page;
        expect(page.edit().shown).toEqual(shown);
        puts += 1;
      }
      if (isMeeting) meet(...pages);
    }
  });
  await fc.assert(law, { seed: 19, numRuns: 100 });
  expect(puts).toBeGreaterThan(300);
});

test('an undo behind the waiting undo of a delete leaves the element that another tab has written', () => {
  const page = new Page(1, purse).call(set(empty));
  const other = new Page(2, purse).hear(page).call(patch({ tags: ['c', 'd'] }));
  page.call(add('c')).hear(other).call(deletion);
  for (const change of page.changes.slice(1).reverse()) {
    const inverse = inverseOf(change, page.model);
    if (inverse) accepts(page, inverse);
  }
  expect([page.shown?.tags, page.edit().shown?.tags]).toEqual([
    ['c', 'd'],
    ['c', 'd'],
  ]);
});

const todo = z.object({ title: z.string(), done: z.boolean(), likes: z.number().min(0) });
const checkedAfter = (ms: number) => todo.refine(() => new Promise((resolve) => setTimeout(resolve, ms, true)));

test.each([
  ['at once', todo],
  ['before the failure', checkedAfter(10)],
  ['during the failure', checkedAfter(900)],
])('an edit that is valid only after a failed one fails too, if it is checked %s', async (_, schema) => {
  const { a } = await ring(1);
  const todos = await todosOf(a, { schema });
  await within(todos.set('tea', { ...tea, likes: 1 }));
  const put = spyOnPuts(a);
  for (const [by, status, likes] of [
    [-3, 'rejected', 1],
    [-1, 'fulfilled', 0],
  ] as const) {
    const later = new Promise((resolve) => {
      put.mockImplementationOnce((made) => {
        queueMicrotask(() => resolve(todos.increment('tea', 'likes', by)));
        return failWith(new StorageError('the disk is full'), 500)(made);
      });
    });
    const outcomes = await within(Promise.allSettled([todos.increment('tea', 'likes', 5), later]));
    await vi.advanceTimersByTimeAsync(2000);
    expect([...outcomes.map(({ status }) => status), todos.get('tea')?.likes]).toEqual(['rejected', status, likes]);
  }
});
