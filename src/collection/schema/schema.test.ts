/** Collections with the schemas of Zod, Valibot and ArkType. */
import { type } from 'arktype';
import * as v from 'valibot';
import { expect, expectTypeOf, test, vi } from 'vitest';
import { z } from 'zod';
import { heal, isolate, ring, until, within } from '../../store/store.fixture.ts';
import { isLive, jsonBytes, type Todo, tea, todosOf } from '../collection.fixture.ts';
import { InvalidItemError } from '../errors.ts';
import { openCollection } from '../open-collection.ts';

const schemas = {
  Zod: z.object({ title: z.string().min(1), done: z.boolean(), likes: z.number().default(0) }),
  Valibot: v.object({ title: v.pipe(v.string(), v.minLength(1)), done: v.boolean(), likes: v.optional(v.number(), 0) }),
  ArkType: type({ title: 'string > 0', done: 'boolean', likes: 'number = 0', '+': 'delete' }),
};

test.each(Object.entries(schemas))('%s refuses bad edits, and bad items are left out', async (_, schema) => {
  const { a } = await ring(1);
  await within(a.bytes.put('todo/bad', jsonBytes({ title: 7, done: false })));
  await within(a.bytes.put('todo/binary', Uint8Array.of(0xff)));
  await within(a.bytes.put('todo/newer', jsonBytes({ title: 'tea', done: false, color: 'green' })));
  const onError = vi.fn();
  const todos = await todosOf(a, { schema, onError });
  expect(todos.snapshot().items).toEqual(new Map([['newer', tea]]));
  expect(onError.mock.calls.map(([, id]) => id).sort()).toEqual(['bad', 'binary']);
  expect(todos.invalid().get('bad')).toMatchObject({ issues: [{ path: ['title'] }], fields: { title: 7 } });

  const refused = todos.patch('newer', { title: '' });
  expect([todos.get('newer'), todos.snapshot().pending]).toEqual([tea, 0]);
  await expect(refused).rejects.toThrow(InvalidItemError);
  await expect(todos.unset('newer', 'done')).rejects.toThrow(InvalidItemError);

  await within(Promise.all([todos.patch('bad', { title: 'tea' }), todos.delete('binary')]));
  expect([todos.get('bad'), todos.invalid().size]).toEqual([tea, 0]);
  await within(Promise.all([todos.patch('newer', { done: true }), todos.increment('newer', 'likes')]));
  expect((await within(a.get('todo/newer'))).values).toMatchObject([{ color: 'green', done: true, likes: 1 }]);
});

test('types follow the schema', async () => {
  const { a } = await ring(1);
  type Shown = { title: string; done: boolean; likes: number } | undefined;
  const byZod = await openCollection(a, 'z/', { schema: schemas.Zod });
  expectTypeOf(byZod.get('')).toEqualTypeOf<Shown>();
  expectTypeOf((await openCollection(a, 'v/', { schema: schemas.Valibot })).get('')).toEqualTypeOf<Shown>();
  expectTypeOf((await openCollection(a, 'a/', { schema: schemas.ArkType })).get('')).toEqualTypeOf<Shown>();
  expectTypeOf((await openCollection<Todo>(a, 't/', { schema: schemas.Zod })).get('')).toEqualTypeOf<
    Todo | undefined
  >();
  expectTypeOf(byZod.increment).parameter(1).toEqualTypeOf<'likes'>();
  await within(byZod.set('1', { title: 'tea', done: false }));
  // @ts-expect-error: the title is text.
  await expect(byZod.patch('1', { title: 7 })).rejects.toThrow('title');
});

test('a default is stored once for all tabs, and a transform is applied once', async () => {
  const { a, b } = await ring(2);
  let made = 0;
  const schema = z.object({
    serial: z.number().default(() => ++made),
    due: z.string().transform((text) => new Date(text)),
    stock: z.number().default(10),
  });
  const [one, two] = [await openCollection(a, 'x/', { schema }), await openCollection(b, 'x/', { schema })];
  await within(one.set('1', { due: '2030-01-01' }));
  await within(one.unset('1', 'stock'));
  await within(one.increment('1', 'stock', -1));
  await until(() => two.get('1')?.stock === 9);
  for (const each of [one, two]) expect(each.get('1')).toEqual({ serial: 1, due: new Date('2030-01-01'), stock: 9 });
});

test('[COLL-41] an invalid merge of valid edits shows as its latest valid version until an edit repairs it', async () => {
  const { opened, a, b } = await ring(2);
  const schema = schemas.Zod.refine(({ likes }) => likes <= 1);
  const [one, two] = [await todosOf(a, { schema, onError: vi.fn() }), await todosOf(b, { schema, onError: vi.fn() })];
  await within(one.set('1', tea));
  await until(() => two.get('1') !== undefined);
  isolate(opened, a);
  await within(Promise.all([one.increment('1', 'likes'), two.increment('1', 'likes')]));
  heal(opened);
  await until(() => one.invalid().has('1') && two.invalid().has('1'));
  expect([one.get('1')?.likes, one.snapshot().leftOut, one.invalid().get('1')?.fields?.likes]).toEqual([1, 0, 2]);
  await within(one.increment('1', 'likes', -2));
  await until(() => two.get('1')?.likes === 0);
  expect(two.invalid().size).toBe(0);
});

test('with an asynchronous schema, edits keep their order, and `live` waits for the checks', async () => {
  const { a } = await ring(1);
  const schema = schemas.Zod.refine(async ({ title }) => {
    await new Promise((resolve) => setTimeout(resolve, title === 'tea' ? 500 : 10));
    return title !== 'poison';
  });
  await within(a.bytes.put('todo/old', jsonBytes(tea)));
  const todos = await todosOf(a, { schema });
  expect([isLive(todos), todos.get('old')]).toEqual([true, tea]);
  const edits = [todos.set('1', tea), todos.patch('1', { title: 'poison' }), todos.patch('1', { title: 'rum' })];
  const outcomes = Promise.allSettled(edits);
  await within(todos.close());
  expect((await outcomes).map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  expect((await within(a.get('todo/1'))).values).toMatchObject([{ ...tea, title: 'rum' }]);
});

test.each([
  ['throws', () => JSON.parse('')],
  ['rejects', () => Promise.reject(new SyntaxError())],
])('a schema that %s makes the item invalid', async (_, validate) => {
  const { a } = await ring(1);
  await within(a.bytes.put('todo/old', jsonBytes(tea)));
  const todos = await todosOf(a, {
    schema: { '~standard': { version: 1, vendor: 'test', validate } },
    onError: vi.fn(),
  });
  expect([...todos.invalid().keys()]).toEqual(['old']);
  await expect(todos.set('1', tea)).rejects.toThrow('the schema threw SyntaxError');
});

test('an edit checks no other item', async () => {
  const { a } = await ring(1);
  const validate = vi.fn((value: unknown) => ({ value: value as Todo }));
  const todos = await todosOf(a, { schema: { '~standard': { version: 1, vendor: 'test', validate } } });
  await within(Promise.all(Array.from({ length: 50 }, (_, at) => todos.set(`${at}`, tea))));
  validate.mockClear();
  await within(todos.patch('7', { done: true }));
  await vi.advanceTimersByTimeAsync(5000);
  expect(validate).toHaveBeenCalledOnce();
});
