/** A set that changes nothing, as when an application saves all items of its own state. */
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { StorageError } from '../../../src/api/errors.ts';
import type { Context } from '../../../src/api/request-options.ts';
import type { Collection } from '../../../src/collection/api.ts';
import { jsonBytes, type Todo, tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import type { LiveCollection } from '../../../src/collection/collection.ts';
import { failWith, spyOnPuts } from '../../../src/collection/puts.fixture.ts';
import { heal, idOf, isolate, newDisk, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { pass, Server, synced } from '../../../src/store/sync/sync.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

const saveAll = (todos: Collection<Todo>) =>
  Promise.all([...todos.snapshot().items].map(([id, item]) => todos.set(id, structuredClone(item))));

const schema = z.object({ title: z.string(), done: z.boolean(), likes: z.number() });

test.each([
  ['without a schema', {}],
  ['with an asynchronous schema', { schema: schema.refine(async () => true) }],
  ['with migrate', { migrate: (item: object) => ({ tags: [], ...item }) }],
])('an offline tab that saves all items brings no deleted one back, %s', async (_, options) => {
  const { opened, a, b } = await ring(2);
  const [laptop, phone] = [await todosOf(a), await todosOf(b, options)];
  await within(Promise.all([laptop.set('set', tea), laptop.seed('seeded', tea), laptop.patch('seeded', { likes: 1 })]));
  await until(() => phone.snapshot().items.size === 2 && phone.get('seeded')?.likes === 1);
  isolate(opened, b);
  await within(Promise.all([laptop.delete('set'), laptop.delete('seeded')]));
  await within(Promise.all([saveAll(phone), phone.set('new', tea)]));
  heal(opened);
  for (const todos of [laptop, phone]) await until(() => `${[...todos.snapshot().items.keys()]}` === 'new');
});

test('a set whose author could not see the item is an edit, even if the item was equal', async () => {
  const { opened, a, b } = await ring(2);
  const [laptop, phone] = [await todosOf(a), await todosOf(b)];
  await within(laptop.set('1', tea));
  await until(() => phone.get('1') !== undefined);
  isolate(opened, b);
  await within(
    Promise.all([laptop.delete('1'), (phone as unknown as LiveCollection<Todo>).setUnseen('1', { ...tea })]),
  );
  heal(opened);
  await until(() => laptop.get('1') !== undefined);
});

test('[COLL-6] an unchanged set keeps a conflict, and a patch of the same value ends it', async () => {
  const { opened, a, b } = await ring(2);
  const [one, two] = [await todosOf(a), await todosOf(b)];
  isolate(opened, b);
  await within(Promise.all([one.set('1', tea), two.set('1', { ...tea, title: 'milk' })]));
  heal(opened);
  await until(() => one.conflicts('1').title !== undefined);
  await within(saveAll(one));
  expect(one.conflicts('1').title).toHaveLength(1);
  await within(one.patch('1', { title: one.get('1')?.title ?? '' }));
  expect(one.conflicts('1')).toEqual({});
});

test('an unchanged set shares the receipt of the put under way, and writes if that put fails', async () => {
  const { a } = await ring(1);
  const todos = await todosOf(a);
  const put = spyOnPuts(a);
  const setTwice = async (id: string) => {
    const first = todos.set(id, tea);
    await Promise.resolve();
    return within(Promise.allSettled([first, todos.set(id, tea)]));
  };
  const [first, second] = await setTwice('1');
  expect([second, put.mock.calls.length]).toEqual([first, 1]);

  put.mockImplementationOnce(failWith(new StorageError('full'), 10));
  expect(await setTwice('2')).toMatchObject([{ status: 'rejected' }, { status: 'fulfilled' }]);
  expect((await within(a.get('todo/2'))).values).toMatchObject([tea]);
  expect(todos.snapshot().pending).toBe(0);
});

test('a set writes an empty item, and one that was just deleted or changed', async () => {
  const { a } = await ring(1);
  const todos = await todosOf(a);
  await within(Promise.all([todos.set('empty', {} as Todo), todos.set('1', tea), todos.set('2', tea)]));
  await within(
    Promise.all(
      [todos.delete('1'), todos.patch('2', { done: true })].concat(['1', '2'].map((id) => todos.set(id, tea))),
    ),
  );
  const reads = await within(Promise.all(['empty', '1', '2'].map((id) => a.get(`todo/${id}`))));
  expect(reads).toMatchObject([{ values: [{}] }, { values: [tea] }, { values: [tea] }]);
});

test.each([1, 3])(
  'in a ring of %i, a set writes an item that the tab has just deleted in another way',
  async (size) => {
    vi.spyOn(console, 'warn').mockReturnValue();
    const { a } = await ring(size);
    const [todos, other] = [await todosOf(a), await todosOf(a)];
    await within(todos.set('1', tea));
    for (const remove of [() => a.delete('todo/1'), () => other.delete('1')]) {
      await until(() => other.get('1') !== undefined);
      await within(remove().then(() => todos.set('1', tea)));
      expect((await within(a.get('todo/1'))).values).toMatchObject([tea]);
    }
  },
);

test('the receipt of an unchanged set has the context of the item, and says whether it is kept', async () => {
  const server = new Server();
  const store = await server.tab({ keep: true });
  const todos = await todosOf(store);
  await within(todos.set('1', tea));
  await synced(store);
  const { context, ...receipt } = await within(todos.set('1', tea));
  expect(receipt).toMatchObject({ quorum: 'met', kept: true });

  await server.stop();
  await pass(1000);
  await within(todos.set('2', tea));
  expect(await within(todos.set('2', tea))).not.toHaveProperty('kept');
  await within(store.delete('todo/1', { context }));
  await until(() => todos.get('1') === undefined);
});

test('a set writes an item whose delete is pending elsewhere in the store', async () => {
  vi.spyOn(console, 'warn').mockReturnValue();
  const { a } = await ring(1);
  const [todos, other] = [await todosOf(a), await todosOf(a)];
  const slowly = schema.refine(() => new Promise((resolve) => setTimeout(resolve, 300, true)));
  const slow = await todosOf(a, { schema: slowly }, 'slow/');
  const removals: ((context: Context) => Promise<unknown>)[] = [
    () => other.delete('1'),
    () => Promise.all([slow.set('1', tea), other.delete('1')]),
    () => a.delete('todo/1'),
    (context) => a.delete('todo/1', { context }),
    (context) => a.bytes.put('todo/1', jsonBytes({}), { context }),
  ];
  for (const remove of removals) {
    const { context } = await within(todos.set('1', tea));
    await pass(1000);
    await within(Promise.all([remove(context), todos.set('1', tea)]));
    await pass(1000);
    expect(todos.get('1'), `${remove}`).toEqual(tea);
  }
});

test('an unchanged set is under quorum on a full disk, and offline', async () => {
  const [hub, disk] = [new MemoryHub(), newDisk()];
  const opened = [await open(hub, disk), await open(hub)] as const;
  const [one, two] = [await todosOf(opened[0]), await todosOf(opened[1])];
  await until(() => opened.every((store) => store.view().members.length === 2));
  await within(one.set('1', tea));
  await until(async () => (await one.set('1', tea)).quorum === 'met');
  disk.fill();
  await within(two.set('2', tea));
  await until(() => one.get('2') !== undefined);
  expect(await within(one.set('2', tea))).toMatchObject({ quorum: 'under', acks: [], durable: 0 });

  isolate(opened, opened[1]);
  await pass(10_000);
  expect(await within(two.set('1', tea))).toMatchObject({ quorum: 'under', acks: [idOf(opened[1])] });
});

test('[COLL-49] a set that equals a seed or its base writes nothing, even after a delete', async () => {
  const { a } = await ring(1);
  const todos = await todosOf(a);
  await within(Promise.all([todos.seed('seeded', tea), todos.set('gone', tea)]));
  await within(todos.delete('gone'));
  const put = spyOnPuts(a);
  await within(Promise.all([todos.set('seeded', tea), todos.set('gone', tea, { base: { ...tea } })]));
  expect([put.mock.calls, todos.get('gone')]).toEqual([[], undefined]);
});
