/** A delete does not overtake the earlier edits of its store's collections. */
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { StorageError } from '../../../src/api/errors.ts';
import type { CollectionOptions } from '../../../src/collection/api.ts';
import { type Todo, tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import { failWith, spyOnPuts } from '../../../src/collection/puts.fixture.ts';
import { utf8Of } from '../../../src/core/basics/utf8.ts';
import { orderLimits } from '../../../src/store/requests/write-order.ts';
import { ring, within } from '../../../src/store/store.fixture.ts';

const { putsAtOnce } = orderLimits;
const ids = Array.from({ length: putsAtOnce + 20 }, (_, at) => `${at}`);

/** A list with these items, an empty archive, and the keys that reach the node from then on. */
async function listAndArchive(items: readonly string[], options?: CollectionOptions<Todo>) {
  const { a: store } = await ring(1);
  const [list, archive] = [await todosOf(store, {}, 'list/'), await todosOf(store, options, 'archive/')];
  await within(Promise.all(items.map((id) => list.set(id, tea))));
  await within(store.put('plain', []));
  await vi.advanceTimersByTimeAsync(1000);
  const written: string[] = [];
  store.addEventListener('change', ({ detail }) => written.push(detail.key));
  const overtaken = () => items.filter((id) => written.indexOf(`list/${id}`) < written.indexOf(`archive/${id}`));
  return { store, list, archive, written, overtaken };
}

test('many deletes follow the many sets before them, and leave a few at a time', async () => {
  const { store, list, archive, overtaken } = await listAndArchive(ids);
  const put = spyOnPuts(store);
  const edits = [...ids.map((id) => archive.set(id, tea)), ...ids.map((id) => list.delete(id))];
  await Promise.resolve();
  expect(put.mock.calls.map(([{ key }]) => key)).toEqual(ids.slice(0, putsAtOnce).map((id) => `archive/${id}`));
  await within(Promise.all(edits));
  expect(overtaken()).toEqual([]);
});

test('a collection that closes sends the writes before its deletes too', async () => {
  const { store, list, archive, overtaken } = await listAndArchive(ids);
  const put = spyOnPuts(store);
  const edits = ids.toReversed().flatMap((id) => [archive.set(id, tea), list.delete(id)]);
  const closing = list.close();
  expect(put).toHaveBeenCalledTimes(2 * ids.length);
  await within(Promise.all([closing, ...edits]));
  expect(overtaken()).toEqual([]);
});

test('a single delete of an item or a plain key does not pass the backlog', async () => {
  const { store, list, archive, written } = await listAndArchive(['1']);
  const { context } = await within(store.get('plain'));
  const edits = ids.map((id) => archive.set(id, tea));
  await within(Promise.all([...edits, list.delete('1'), store.delete('plain', { context })]));
  const last = written.indexOf(`archive/${ids.at(-1)}`);
  for (const key of ['list/1', 'plain']) expect(written.indexOf(key)).toBeGreaterThan(last);
});

test('a delete waits for an edit in its pause, and for one that a schema checks', async () => {
  const slowly = () => new Promise((resolve) => setTimeout(resolve, 20, true));
  const schema = z.object({ title: z.string(), done: z.boolean(), likes: z.number() }).refine(slowly);
  const { list, archive, written } = await listAndArchive(['1', '2', '3'], { schema });
  await within(Promise.all([archive.set('1', tea), list.delete('1')]));
  expect(written.splice(0)).toEqual(['archive/1', 'list/1']);

  await vi.advanceTimersByTimeAsync(1000);
  void list.patch('2', { likes: 1 });
  await Promise.resolve();
  await within(Promise.all([list.patch('2', { likes: 2 }), list.delete('3')]));
  expect(written).toEqual(['list/2', 'list/2', 'list/3']);
});

test('an item that moves twice is in its last place before it leaves the first', async () => {
  const { store, list, archive, written } = await listAndArchive(['1']);
  const trash = await todosOf(store, {}, 'trash/');
  const edits = [archive.set('1', tea), list.delete('1'), trash.set('1', tea), archive.delete('1')];
  await within(Promise.all(edits));
  expect(written).toContain('list/1');
  expect(written[0]).toBe('trash/1');
});

test('a delete waits neither for later edits, nor for earlier ones that have failed', async () => {
  const { store, list, archive, written } = await listAndArchive(['1']);
  spyOnPuts(store).mockImplementationOnce(failWith(new StorageError('full')));
  const failing = [archive.set('full', tea), archive.patch('missing', {}), archive.set('no item', [] as never)];
  await within(Promise.allSettled(failing));
  await within(Promise.all([list.delete('1'), ...ids.map((id) => archive.set(id, tea))]));
  expect(written.slice(0, putsAtOnce)).toContain('list/1');
});

/** An asynchronous schema that accepts each item once `check` has resolved. */
const checkedBy = (check: () => Promise<unknown>) => ({
  schema: z.object({ title: z.string(), done: z.boolean(), likes: z.number() }).refine(() => check().then(() => true)),
});
const slow = checkedBy(() => new Promise((resolve) => setTimeout(resolve, 6000)));

test('a slow schema holds up the deletes of another list only for a moment', async () => {
  const { list, archive, written } = await listAndArchive(['1'], slow);
  const patch = list.patch('1', { likes: 1 });
  const checked = archive.set('1', tea);
  await within(Promise.all([patch, list.delete('1'), list.close()]), 1000);
  expect(written).toEqual(['list/1']);
  await within(checked);
});

test('a delete follows an edit whose slow schema has ended', async () => {
  let release = (): void => undefined;
  const gate = new Promise<void>((resolve) => {
    release = resolve;
  });
  const { list, archive, written } = await listAndArchive(
    ['1'],
    checkedBy(() => gate),
  );
  const edits = ids.map((id) => archive.set(id, tea));
  await vi.advanceTimersByTimeAsync(2000);
  const deleted = new Promise((resolve) => {
    const stop = archive.subscribe(({ items }) => {
      if (items.size < ids.length) return;
      stop();
      resolve(list.delete('1'));
    });
  });
  release();
  await within(Promise.all([...edits, deleted]));
  expect(written.at(-1)).toBe('list/1');
});

test('a read sees a delete that waits for a schema', async () => {
  const { store, list, archive } = await listAndArchive(
    ['1'],
    checkedBy(() => new Promise((resolve) => setTimeout(resolve, 300))),
  );
  const edits = [archive.set('1', tea), list.delete('1')];
  await Promise.resolve();
  expect((await within(store.get('list/1'))).values).toEqual([]);
  await within(Promise.all(edits));
});

test('a schema may await the delete of a plain key', async () => {
  const { store, archive } = await listAndArchive(
    [],
    checkedBy((): Promise<unknown> => store.delete('plain')),
  );
  await within(archive.set('1', tea), orderLimits.checkMs + 100);
});

test('a plain delete keeps its place before a get and a close', async () => {
  const { store, list } = await listAndArchive([]);
  const { context } = await within(store.get('plain'));
  const edits = [list.set('1', tea), store.delete('plain', { context })];
  expect((await within(store.get('plain'))).values).toEqual([]);
  edits.push(list.patch('1', { likes: 1 }), store.delete('plain', { context }));
  await within(Promise.all([store.close(), ...edits]));
});

test('a close that waits for edits also waits for the plain deletes behind them', async () => {
  const { store, list } = await listAndArchive([]);
  const edits = [list.set('1', tea), store.delete('plain'), ...ids.map((id) => store.delete(`plain/${id}`))];
  await within(Promise.all([store.close(), ...edits]));
});

test('deletes in a loop make no put for each edit, and those of Yjs leave the backlog alone', async () => {
  const { store, list, archive } = await listAndArchive(['1']);
  const { context } = await within(store.get('yjs/note/1'));
  const put = spyOnPuts(store);
  await within(Promise.all(ids.flatMap((id) => [list.increment('1', 'likes'), store.delete(`plain/${id}`)])));
  expect([put.mock.calls.length, list.get('1')?.likes]).toEqual([1, ids.length]);

  put.mockClear();
  const edits = [...ids.map((id) => archive.set(id, tea)), store.bytes.delete('yjs/note/1', { context })];
  await Promise.resolve();
  expect(put).toHaveBeenCalledTimes(putsAtOnce);
  await within(Promise.all(edits));
});

test.each([
  ['that is stored', '1', 0],
  ['that is stored, in a later task', '1', 1],
  ['that does not exist, in a later task', '2', 1],
])('a waiting delete and a later plain put of an item %s leave only the new value', async (_, id, ms) => {
  const { store, list, archive, written } = await listAndArchive(['1']);
  const coffee = { title: 'Coffee' };
  void archive.set('paused', tea);
  await Promise.resolve();
  const edits: Promise<unknown>[] = [archive.patch('paused', { likes: 1 }), list.delete(id)];
  if (ms > 0) await vi.advanceTimersByTimeAsync(ms);
  edits.push(store.bytes.put(`list/${id}`, utf8Of(JSON.stringify(coffee))));
  await within(Promise.all(edits));
  await vi.advanceTimersByTimeAsync(1000);
  expect([list.get(id), list.conflicts(id)]).toEqual([coffee, {}]);
  expect(written.lastIndexOf('archive/paused')).toBeLessThan(written.lastIndexOf(`list/${id}`));
});
