/** Random calls on one key, most of them not awaited, against a Map. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { slowPair } from '../../../src/collection/call-order.fixture.ts';
import { MissingItemError } from '../../../src/collection/errors.ts';
import { openCollection } from '../../../src/collection/open-collection.ts';
import { within } from '../../../src/store/store.fixture.ts';

type Item = Record<string, number>;

/** The calls of a group keep their order without being awaited. */
const groups = {
  set: 'collection',
  patch: 'collection',
  increment: 'collection',
  delete: 'collection',
  update: 'reads first',
  drop: 'reads first',
  put: undefined,
} as const;
type Kind = keyof typeof groups;

const gap = fc.constantFrom('none', 'none', 'none', 'microtask', 1, 20, 200);
const callsOf = (...kinds: Kind[]) =>
  fc.array(fc.record({ kind: fc.constantFrom(...kinds), gap }), { minLength: 2, maxLength: 8 });
const anyCalls = callsOf(...(Object.keys(groups) as Kind[]));

function fieldsOf(versions: object[]): Item {
  const { $tabring: _, ...fields } = Object.assign({}, ...versions);
  return fields;
}

const slowSchema = z.record(z.string(), z.number()).refine(() => new Promise((end) => setTimeout(end, 15, true)));

async function setUp(hasSchema: boolean, ms = 40, backMs = 0) {
  const { store, other } = await slowPair(ms, backMs);
  const theirs = await within(openCollection<Item>(other, 'list/'));
  const list = await within(openCollection<Item>(store, 'list/', hasSchema ? { schema: slowSchema } : {}));
  const map = new Map<string, Item>();
  /** The ids that were ever written or deleted. A seed of one does nothing. */
  const used = new Set<string>();
  const asking: Promise<unknown>[] = [];
  let ids = 0;

  async function newId(exists: boolean): Promise<string> {
    const id = `${++ids}`;
    if (exists) await within(list.set(id, { first: 1 }));
    if (exists) map.set(id, { first: 1 });
    return id;
  }

  /** The id of an item that the other device has stored, and that is still on its way. */
  async function arrivingId(): Promise<string> {
    const id = await newId(false);
    void theirs.set(id, { first: 1, count: 10 });
    await vi.advanceTimersByTimeAsync(5);
    expect(list.get(id)).toBeUndefined();
    map.set(id, { first: 1, count: 10 });
    used.add(id);
    return id;
  }

  function seed(id: string, n: number): Promise<unknown> {
    if (!used.has(id)) map.set(id, { seeded: n });
    return list.seed(id, { seeded: n });
  }

  /** Makes the call, and says how it must end. */
  function edit(kind: Kind | 'seed', id: string, n: number) {
    const mayAsk = kind === 'seed' || (list.get(id) === undefined && (kind === 'patch' || kind === 'increment'));
    const expected = !map.has(id) && (kind === 'patch' || kind === 'increment') ? 'missing' : 'done';
    const outcome = (kind === 'seed' ? seed(id, n) : call(kind, id, n)).then(
      () => 'done',
      (error) => (error instanceof MissingItemError ? 'missing' : `${error}`),
    );
    if (expected === 'done') used.add(id);
    if (mayAsk) asking.push(outcome);
    return { outcome, expected };
  }

  /** A set or a seed does not wait for the edits that ask other nodes, and no edit waits for a seed. So they would not see their answers. */
  async function awaitAnswers(kind: Kind | 'seed', first?: Kind | 'seed'): Promise<void> {
    if (asking.length > 0 && (kind === 'set' || kind === 'seed' || first === 'seed'))
      await within(Promise.all(asking.splice(0)));
  }

  /** Makes the call on the Map and on the store. A put has no context, so it only creates a key. */
  function call(kind: Kind, id: string, n: number): Promise<unknown> {
    const [key, before] = [`list/${id}`, map.get(id)];
    const calls: Record<Kind, () => [Item | undefined, Promise<unknown>]> = {
      set: () => [{ [`set${n}`]: n }, list.set(id, { [`set${n}`]: n })],
      patch: () => [before && { ...before, patched: n }, list.patch(id, { patched: n })],
      increment: () => [before && { ...before, count: (before.count ?? 0) + n }, list.increment(id, 'count', n)],
      delete: () => [undefined, list.delete(id)],
      update: () => [
        { ...before, [`update${n}`]: n },
        store.update(key, (all) => ({ ...fieldsOf(all), [`update${n}`]: n })),
      ],
      drop: () => [undefined, store.delete(key)],
      put: () => (before ? [before, Promise.resolve()] : [{ [`put${n}`]: n }, store.put(key, { [`put${n}`]: n })]),
    };
    const [after, done] = calls[kind]();
    if (after) map.set(id, after);
    else map.delete(id);
    return done;
  }

  /** The item as the collection shows it, and its versions on the other device. */
  async function outcomeOf(id: string) {
    await vi.advanceTimersByTimeAsync(300);
    const { values } = await within(other.get(`list/${id}`));
    return { shown: list.get(id), elsewhere: values.map((value) => fieldsOf([value])) };
  }

  /** The item as the collections of both devices show it. */
  async function shownOn(id: string) {
    await vi.advanceTimersByTimeAsync(ms + backMs);
    return [list.get(id), theirs.get(id)];
  }
  return { map, newId, arrivingId, call, edit, awaitAnswers, outcomeOf, shownOn };
}

async function pause(length: string | number): Promise<void> {
  if (length === 'microtask') await null;
  else if (typeof length === 'number') await vi.advanceTimersByTimeAsync(length);
}

test.each([
  ['without a schema', false],
  ['with an asynchronous schema', true],
])('calls that follow the rule of the guide have the effect of their order, %s', async (_, hasSchema) => {
  const { map, newId, edit, awaitAnswers, outcomeOf } = await setUp(hasSchema);
  const programs = fc.oneof(anyCalls, callsOf('update', 'drop'), callsOf('set', 'patch', 'increment', 'delete'));
  const property = fc.property(programs, fc.boolean(), async (program, exists) => {
    const id = await newId(exists);
    const made: { kind: Kind; outcome: Promise<string>; expected: string }[] = [];
    for (const [at, { kind, gap }] of program.entries()) {
      const others = made.filter((each) => groups[kind] === undefined || groups[each.kind] !== groups[kind]);
      if (others.length > 0) await within(Promise.all(others.map(({ outcome }) => outcome)));
      await awaitAnswers(kind);
      made.push({ kind, ...edit(kind, id, at + 1) });
      await pause(gap);
    }
    expect(await within(Promise.all(made.map(({ outcome }) => outcome)))).toEqual(made.map(({ expected }) => expected));
    expect(await outcomeOf(id)).toEqual({ shown: map.get(id), elsewhere: map.has(id) ? [map.get(id)] : [] });
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test.each([
  ['without a schema', false],
  ['with an asynchronous schema', true],
])('a delete and the calls before it leave the write that follows, %s', async (_, hasSchema) => {
  const { newId, call, outcomeOf } = await setUp(hasSchema);
  const callOf = (...kinds: Kind[]) => fc.record({ kind: fc.constantFrom(...kinds), gap });
  const deleting = fc.oneof(
    fc.tuple(callsOf('set', 'patch', 'increment', 'delete'), callOf('delete')),
    fc.tuple(callsOf('put', 'update', 'drop'), callOf('drop')),
  );
  const writing = callOf('put', 'set', 'update');
  const property = fc.property(deleting, writing, fc.boolean(), async ([earlier, remove], write, exists) => {
    const id = await newId(exists);
    const made: Promise<unknown>[] = [];
    for (const { kind, gap } of [...earlier, remove, write]) {
      made.push(call(kind, id, made.length + 1).catch(() => undefined));
      await pause(gap);
    }
    await within(Promise.all(made));
    const written = expect.objectContaining({ [`${write.kind}${made.length}`]: made.length });
    expect(await outcomeOf(id)).toEqual({ shown: written, elsewhere: expect.arrayContaining([written]) });
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

const editOf = (...kinds: (Kind | 'seed')[]) =>
  fc.record({ kind: fc.constantFrom(...kinds), gap: fc.constantFrom('none', 'none', 'microtask', 20, 200, 400) });

test.each([
  ['a quick connection', 30, false],
  ['a slow connection', 300, false],
  ['a slow connection, with an asynchronous schema', 300, true],
])('edits of an item that has not loaded have the effect of their order on %s', async (_, ms, hasSchema) => {
  const { map, newId, arrivingId, edit, awaitAnswers, shownOn } = await setUp(hasSchema, ms, ms);
  // A set that comes first reads nothing, so it is concurrent with the item that is on its way.
  const first = editOf('delete', 'delete', 'patch', 'increment', 'seed');
  const rest = fc.array(editOf('set', 'set', 'patch', 'increment', 'delete', 'seed'), { minLength: 1, maxLength: 4 });
  const property = fc.property(first, rest, fc.nat(3), async (head, tail, luck) => {
    const id = await (luck > 0 ? arrivingId() : newId(false));
    const made: { outcome: Promise<string>; expected: string }[] = [];
    for (const { kind, gap } of [head, ...tail]) {
      if (made.length > 0) await awaitAnswers(kind, head.kind);
      made.push(edit(kind, id, made.length + 1));
      await pause(gap);
    }
    expect(await within(Promise.all(made.map(({ outcome }) => outcome)))).toEqual(made.map(({ expected }) => expected));
    expect(await shownOn(id)).toEqual([map.get(id), map.get(id)]);
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});
