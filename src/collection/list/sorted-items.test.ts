import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ring, within } from '../../store/store.fixture.ts';
import { tea, todosOf } from '../collection.fixture.ts';
import { SortedItems } from './sorted-items.ts';

test('each version has the items of its moment in order, however late it is read', async () => {
  const run = fc.record({ from: fc.nat(600), length: fc.nat(400), isDelete: fc.boolean() });
  const property = fc.property(fc.array(run, { maxLength: 8 }), (runs) => {
    const [items, model] = [new SortedItems<number>(), new Map<string, number>()];
    const versions = runs.map(({ from, length, isDelete }, value) => {
      for (const id of Array.from({ length }, (_, at) => `${from + at}`)) {
        expect(items.get(id)).toBe(model.get(id));
        for (const each of [items, model]) isDelete ? each.delete(id) : each.set(id, value);
      }
      return { read: items.version(), expected: [...model.keys()].sort().map((id) => [id, model.get(id)]) };
    });
    for (const { read, expected } of versions) expect([...read()]).toEqual(expected);
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});

test('a snapshot has a real Map, which later edits leave as it is', async () => {
  const todos = await todosOf((await ring(1)).a);
  await within(todos.set('b', tea));
  const before = todos.snapshot();
  await within(todos.set('a', tea));
  expect(structuredClone(before).items).toStrictEqual(new Map([['b', tea]]));
  expect(before.items).toBe(before.items);
  expect([...todos.snapshot().items.keys()]).toEqual(['a', 'b']);
});

test('an edit copies no unsynced ids, and a snapshot that is read late has those of its moment', async () => {
  const todos = await todosOf((await ring(1)).a);
  await within(todos.set('first', tea));
  const before = todos.snapshot();
  let copies = 0;
  vi.stubGlobal(
    'Set',
    class extends Set {
      override add(value: unknown): this {
        if (value === 'first') copies++;
        return super.add(value);
      }
    },
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  todos.subscribe(() => undefined);
  await within(todos.set('second', tea));
  expect(copies).toBe(0);
  expect([...before.unsynced]).toEqual(['first']);
  expect(before.unsynced).toBe(before.unsynced);
  expect([...todos.snapshot().unsynced]).toEqual(['first', 'second']);
});
