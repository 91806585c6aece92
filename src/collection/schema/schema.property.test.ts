/** The laws of edits under a schema, for Zod, Valibot and ArkType. */
import { type } from 'arktype';
import * as fc from 'fast-check';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { add, increment, meet, patch, remove, set, unset } from '../editing/model.fixture.ts';
import { InvalidItemError } from '../errors.ts';
import { Page } from './lens.fixture.ts';

const runs = { seed: 19, numRuns: 30 };
let count = 0;
const next = (): number => ++count;
const double = (number: number): number => number * 2;
const toDate = (time: number): Date => new Date(time);

const schemas = Object.entries({
  Zod: z.object({
    title: z.string().trim().min(1),
    serial: z.number().default(next),
    price: z.number().transform(double).prefault(4),
    stock: z.number().min(0).default(1),
    made: z.number().transform(toDate).prefault(next),
    meta: z.object({ key: z.number().default(next) }),
    tags: z
      .array(z.object({ name: z.string(), key: z.number().default(next) }))
      .max(2)
      .default([]),
  }),
  Valibot: v.object({
    title: v.pipe(v.string(), v.trim(), v.minLength(1)),
    serial: v.optional(v.number(), next),
    price: v.optional(v.pipe(v.number(), v.transform(double)), 4),
    stock: v.optional(v.pipe(v.number(), v.minValue(0)), 1),
    made: v.optional(v.pipe(v.number(), v.transform(toDate)), next),
    meta: v.object({ key: v.optional(v.number(), next) }),
    tags: v.optional(
      v.pipe(v.array(v.object({ name: v.string(), key: v.optional(v.number(), next) })), v.maxLength(2)),
      [],
    ),
  }),
  ArkType: type({
    title: type('string.trim').to('string > 0'),
    serial: type('number').default(next),
    price: type('number').pipe(double).default(4),
    stock: 'number >= 0 = 1',
    made: type('number').pipe(toDate).default(next),
    meta: { key: type('number').default(next) },
    tags: type({ name: 'string', key: type('number').default(next) })
      .array()
      .atMostLength(2)
      .default(() => []),
    '+': 'delete',
  }),
});

const least = { title: 'tea', meta: {} };
const fields = fc.record(
  {
    title: fc.constantFrom('', ' ', ' rum ', 7),
    price: fc.nat(3),
    meta: fc.constant({}),
    tags: fc.constant([{ name: 'a' }]),
  },
  { requiredKeys: [], noNullPrototype: true },
);
const element = fc.constantFrom({ name: 'a' }, { name: 'b', key: 1 }, 7);
const anyEdit = fc.oneof(
  fields.map((some) => set({ ...least, ...some })),
  fields.map(patch),
  fc.constantFrom('title', 'serial', 'price', 'stock', 'made', 'tags').map(unset),
  fc
    .tuple(fc.constantFrom('stock', 'price'), fc.constantFrom(1, -1, -0.1, -0.9))
    .map(([name, by]) => increment(name, by)),
  element.map(add),
  element.map(remove),
);

test.each(schemas)('with %s, an accepted edit leaves a valid item, which all tabs read alike', async (_, schema) => {
  let accepted = 0;
  const law = fc.property(fc.array(anyEdit), (edits) => {
    const [page, other] = [new Page(1, schema).call(set(least)), new Page(2, schema)];
    for (const given of edits) {
      let expected = page.shown;
      try {
        const { edit, valid } = page.plan(given);
        page.edit(edit);
        expected = valid?.item;
        accepted += 1;
      } catch (error) {
        expect(error).toBeInstanceOf(InvalidItemError);
        expect(String(error)).not.toContain('a different value each time');
      }
      expect([page.shown, other.hear(page).shown]).toEqual([expected, page.shown]);
    }
  });
  await fc.assert(law, runs);
  expect(accepted).toBeGreaterThan(runs.numRuns);
});

test.each(schemas)('with %s, an edit of a field that the schema ignores is refused', async (_, schema) => {
  const page = new Page(1, schema).call(set(least));
  const law = fc.property(fc.stringMatching(/^x\w*$/), fc.nat(), (field, value) => {
    for (const edit of [patch({ [field]: value }), increment(field), { ...add(value), field }])
      expect(() => page.call(edit)).toThrow('would have no effect');
  });
  await fc.assert(law, runs);
});

test('a value that differs each time and cannot be stored is refused', () => {
  for (const made of [z.date().default(() => new Date()), z.number().transform(double).prefault(next)])
    expect(() => new Page(1, z.object({ made })).call(set({}))).toThrow('made: the schema gives a different value');
});

test('an increment is refused if it leaves the bounds, or if rounding swallows it', () => {
  const page = new Page(1, z.object({ sum: z.number().min(0) })).call(set({ sum: 0.1 }), increment('sum', 0.2));
  expect(() => page.call(increment('sum', -0.3000000000000001))).toThrow(InvalidItemError);
  expect(() => page.call(patch({ sum: 1e20 }), increment('sum'))).toThrow('too small');
});

const older = Object.entries({
  Zod: z.object({
    title: z.string(),
    note: z.string().optional(),
    tags: z.array(z.object({ id: z.number(), name: z.string() })),
  }),
  Valibot: v.object({
    title: v.string(),
    note: v.optional(v.string()),
    tags: v.array(v.object({ id: v.number(), name: v.string() })),
  }),
  ArkType: type({
    title: 'string',
    'note?': 'string',
    tags: type({ id: 'number', name: 'string' }).array(),
  }).onDeepUndeclaredKey('delete'),
});

test.each(older)('[COLL-20] with %s, an older page keeps what its schema hides, at every depth', (_, schema) => {
  const tags = [1, 2, 3].map((id) => ({ id, name: 'a', color: id }));
  const newer = new Page(1).call(set({ title: 'tea', note: 'hot', due: 'Friday', tags }));
  const page = new Page(2, schema).hear(newer).call(
    set({
      title: 'rum',
      tags: [
        { id: 3, name: 'c' },
        { id: 2, name: 'a' },
      ],
    }),
  );
  meet(page.call(remove({ id: 2, name: 'a' })), newer);
  expect(newer.shown).toEqual({ title: 'rum', due: 'Friday', tags: [{ id: 3, name: 'c', color: 3 }] });
});

test('[COLL-20] a set of an item that the page leaves out keeps its values', () => {
  const newer = new Page(1).call(set({ theme: 'sepia', owner: 'Ada' }));
  meet(new Page(2, z.object({ theme: z.enum(['light', 'dark']) })).hear(newer).call(set({ theme: 'light' })), newer);
  expect([newer.shown, newer.conflicts]).toEqual([{ theme: 'light', owner: 'Ada' }, { theme: ['sepia'] }]);
});
