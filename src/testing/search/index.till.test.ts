/** A point of sale with the obvious code, under the faults of the search. `SEEDS` and `SEEDS_FROM` choose other histories. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { InvalidItemError, openCollection, type Store } from '../../index.ts';
import { type Calls, search } from './index.ts';

const lineSchema = v.object({
  quantity: v.pipe(v.number(), v.minValue(1)),
  waiter: v.string(),
  notes: v.optional(v.array(v.string()), []),
  seats: v.array(v.number()),
});
const productSchema = v.object({ stock: v.pipe(v.number(), v.minValue(0)) });
const newLine = { initial: { quantity: 0, waiter: 'nobody', seats: [3, 3, 5] } };
const newProduct = { initial: { stock: 1 } };

async function openTill(store: Store<unknown>) {
  const onError = (): void => undefined;
  const lines = await openCollection(store, 'line/', { schema: lineSchema, onError });
  const products = await openCollection(store, 'product/', { schema: productSchema, onError });
  const colas = () => [lines.get('cola') ?? []].flat();
  /** Resolves with the change of the stock. */
  const changeStock = (by: number) =>
    products.increment('cola', 'stock', by, newProduct).then(
      () => by,
      (error) => (error instanceof InvalidItemError ? 0 : Promise.reject(error)),
    );
  return { lines, products, colas, changeStock };
}

/** The calls of an action that must have happened, and all that may have. */
function callsOf({ acknowledged, uncertain }: Calls, name: string) {
  const [sure = [], unsure = []] = [acknowledged, uncertain].map((calls) =>
    calls.filter(({ action }) => action === name),
  );
  return { sure, unsure, all: [...sure, ...unsure] };
}

function expectBetween(value: number, least: number, most: number): void {
  expect(value).toBeGreaterThanOrEqual(least);
  expect(value).toBeLessThanOrEqual(most);
}

test(
  '[COLL-40] [COLL-41] under any faults, a till keeps each unit, note and sale, and hides no product',
  { timeout: 0 },
  () =>
    search({
      seed: Number(process.env.SEEDS_FROM ?? 1),
      runs: Number(process.env.SEEDS ?? 12),
      steps: 20,
      open: openTill,
      actions: {
        order: ({ lines }) => lines.increment('cola', 'quantity', 1, newLine),
        orderRum: ({ lines }) => lines.increment('rum', 'quantity', 1, newLine),
        cancelRum: ({ lines }, { pick }) => lines.delete(pick(lines.get('rum') ? ['rum'] : [])),
        note: ({ lines, colas }, { id, pick }) =>
          lines.patch('cola', { notes: [...pick(colas()).notes, `note ${id}`] }),
        dropNote: ({ lines, colas }, { pick }) => lines.remove('cola', 'notes', pick(pick(colas()).notes)),
        seat: ({ lines, colas }, { id, pick }) => pick(colas()) && lines.add('cola', 'seats', 100 + id),
        serve: ({ lines, colas }, { id, pick }) => lines.set('cola', { ...pick(colas()), waiter: `waiter ${id}` }),
        sell: ({ changeStock }) => changeStock(-1),
        deliver: ({ changeStock }) => changeStock(1),
      },
      read: ({ lines, products }) => ({
        cola: lines.get('cola'),
        rum: lines.get('rum'),
        shownStock: products.get('cola')?.stock,
        stock: products.invalid().get('cola')?.fields?.stock ?? products.get('cola')?.stock,
        leftOut: lines.snapshot().leftOut + products.snapshot().leftOut,
      }),
      check({ cola, rum, shownStock, stock = 1, leftOut }, calls) {
        const of = (action: string) => callsOf(calls, action);
        expect(leftOut).toBe(0);
        expectBetween(cola?.quantity ?? 0, of('order').sure.length, of('order').all.length);
        const leastRum = of('cancelRum').all.length > 0 ? 0 : of('orderRum').sure.length;
        expectBetween(rum?.quantity ?? 0, leastRum, of('orderRum').all.length);

        const known = [...of('sell').sure, ...of('deliver').sure].reduce((sum, { result }) => sum + result, 1);
        expectBetween(Number(stock), known - of('sell').unsure.length, known + of('deliver').unsure.length);
        expect(shownStock ?? 0).toBeGreaterThanOrEqual(0);

        const isDropped = (note: string, { picks }: { picks: readonly unknown[] }) => picks[1] === note;
        for (const note of of('note').sure.map(({ id }) => `note ${id}`)) {
          const { sure, all } = of('dropNote');
          if (sure.some((call) => isDropped(note, call))) expect(cola?.notes).not.toContain(note);
          else if (!all.some((call) => isDropped(note, call))) expect(cola?.notes).toContain(note);
        }
        for (const { id } of of('seat').sure) expect(cola?.seats).toContain(100 + id);
        if (cola) expect(cola.seats.filter((seat) => seat < 100)).toEqual(newLine.initial.seats);
        if (of('serve').sure.length > 0) expect(cola?.waiter).toMatch(/^waiter/);
      },
    }),
);
