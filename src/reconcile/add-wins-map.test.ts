import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type AddWinsMap,
  add,
  addWins,
  emptyMap,
  entries,
  isAddWinsMap,
  merge,
  remove,
  setQuantity,
} from './add-wins-map.ts';

fc.configureGlobal({ seed: 20_071_014 });

/** The model: each unit that was ever added, each unit that was subtracted with the units that its editor saw, and what was removed. */
interface Model {
  /** `typedBy`: the edit that has typed the unit's number. */
  readonly units: ReadonlyMap<string, { readonly item: string; readonly typedBy?: string }>;
  readonly subtractions: ReadonlyMap<string, { readonly item: string; readonly saw: readonly string[] }>;
  readonly gone: ReadonlySet<string>;
}
interface Pair {
  readonly map: AddWinsMap;
  readonly model: Model;
}

const nothing: Pair = { map: emptyMap(), model: { units: new Map(), subtractions: new Map(), gone: new Set() } };
const mergePairs = (a: Pair, b: Pair): Pair => ({
  map: merge(a.map, b.map),
  model: {
    units: new Map([...a.model.units, ...b.model.units]),
    subtractions: new Map([...a.model.subtractions, ...b.model.subtractions]),
    gone: new Set([...a.model.gone, ...b.model.gone]),
  },
});
const live = <T extends { item: string }>(all: ReadonlyMap<string, T>, { gone }: Model, item: string) =>
  [...all].filter(([id, each]) => each.item === item && !gone.has(id));
const idsOf = (pairs: readonly (readonly [string, unknown])[]) => pairs.map(([id]) => id);
const singles = <T>(tag: string, length: number, each: T) =>
  Array.from({ length }, (_, index) => [`${tag}/${index}`, each] as const);

function without(model: Model, item: string): Model {
  const seen = idsOf([...live(model.units, model, item), ...live(model.subtractions, model, item)]);
  return { ...model, gone: new Set([...model.gone, ...seen]) };
}
const withUnits = (model: Model, tag: string, quantity: number, unit: { item: string; typedBy?: string }): Model => ({
  ...model,
  units: new Map([...model.units, ...singles(tag, quantity, unit)]),
});
function added(model: Model, item: string, present: number, quantity: number, tag: string): Model {
  if (present + quantity <= 0) return without(model, item);
  if (quantity > 0) return withUnits(present === 0 ? without(model, item) : model, tag, quantity, { item });
  const saw = idsOf(live(model.units, model, item));
  return { ...model, subtractions: new Map([...model.subtractions, ...singles(tag, -quantity, { item, saw })]) };
}

/** The units that are left if as many subtractions as possible each take a unit that they saw: a maximum matching. */
function leftOf(units: ReadonlySet<string>, subtractions: readonly (readonly string[])[]): number {
  const takers = new Map<string, readonly string[]>();
  const take = (saw: readonly string[], tried: Set<string>): boolean =>
    saw.some((unit) => {
      if (!units.has(unit) || tried.has(unit)) return false;
      tried.add(unit);
      const taker = takers.get(unit);
      if (taker && !take(taker, tried)) return false;
      takers.set(unit, saw);
      return true;
    });
  return units.size - subtractions.filter((saw) => take(saw, new Set())).length;
}

/** One typed number holds, so each is tried. */
function boundsOf(model: Model, item: string): { least: number; most: number } {
  const units = live(model.units, model, item);
  const subtractions = live(model.subtractions, model, item).map(([, { saw }]) => saw);
  const exposed = new Set([...model.subtractions.values()].flatMap(({ saw }) => saw));
  const choices = [undefined, ...new Set(units.map(([, { typedBy }]) => typedBy))].map((holds) =>
    idsOf(units.filter(([, { typedBy }]) => typedBy === undefined || typedBy === holds)),
  );
  const least = choices.flatMap((ids) => [
    ids.filter((id) => !exposed.has(id)).length,
    ids.length - [...model.subtractions.values()].filter((each) => each.item === item).length,
  ]);
  return {
    least: Math.max(...least),
    most: Math.max(...choices.map((ids) => leftOf(new Set(ids), subtractions))),
  };
}

const quantityOf = (map: AddWinsMap, item: string): number =>
  entries(map).find((line) => line.item === item)?.quantity ?? 0;
const items = ['apple', '__proto__', ''];

/** Edits start from any version ever made, also from one that lacks the editor's own last edit. */
const anyAction = fc.record({
  kind: fc.constantFrom('add', 'add', 'add', 'add', 'set', 'remove', 'merge', 'merge'),
  /** How many versions before the last one. */
  base: fc.oneof(fc.constant(0), fc.nat(3), fc.nat()),
  other: fc.nat(),
  editor: fc.constantFrom('ann', 'bob', 'a#b'),
  item: fc.constantFrom('apple', 'apple', 'apple', ...items),
  quantity: fc.integer({ min: 1, max: 5 }),
  isLess: fc.boolean(),
});
const anyVersions = fc.array(anyAction, { minLength: 1, maxLength: 40, size: 'max' }).map((actions) => {
  const versions: Pair[] = [nothing];
  const counters = new Map<string, number>();
  const pick = (n: number) => versions[n % versions.length] ?? nothing;
  for (const { kind, base, other, editor, item, quantity, isLess } of actions) {
    const from = pick(versions.length - 1 - (base % versions.length));
    const { map, model } = from;
    if (kind === 'merge') versions.push(mergePairs(from, pick(other)));
    if (kind === 'remove') versions.push({ map: remove(map, item), model: without(model, item) });
    if (kind === 'merge' || kind === 'remove') continue;
    const counter = (counters.get(editor) ?? 0) + 1;
    counters.set(editor, counter);
    const tag = `${editor}#${counter}`;
    if (kind === 'add') {
      const [present, delta] = [quantityOf(map, item), isLess ? -Math.ceil(quantity / 2) : quantity];
      versions.push({ map: add(map, item, delta, tag), model: added(model, item, present, delta, tag) });
    } else {
      const set = withUnits(without(model, item), tag, quantity, { item, typedBy: tag });
      versions.push({ map: setQuantity(map, item, quantity, tag), model: set });
    }
  }
  return versions;
});
const runs = { numRuns: 500 };

describe('an add-wins map', () => {
  test('[MAP-1] [MAP-2] keeps each unit that no subtraction has seen, and each subtraction takes a unit if it can', async () => {
    await fc.assert(
      fc.property(anyVersions, (versions) => {
        const merged = versions.slice(1).map((version, index) => mergePairs(version, versions[index] ?? nothing));
        for (const { map, model } of [...versions, ...merged, versions.reduce(mergePairs, nothing)])
          for (const item of items) {
            const { least, most } = boundsOf(model, item);
            expect(quantityOf(map, item)).toBeGreaterThanOrEqual(least);
            expect(quantityOf(map, item)).toBeLessThanOrEqual(most);
          }
      }),
      runs,
    );
  });

  test('[MAP-2] after any merge, an edit changes the quantity by exactly its amount', async () => {
    await fc.assert(
      fc.property(anyVersions, (versions) => {
        let map = emptyMap();
        for (const version of versions) {
          map = merge(map, version.map);
          const present = quantityOf(map, 'apple');
          for (const by of [-2, -1, 1])
            expect(quantityOf(add(map, 'apple', by, 'eve#1'), 'apple')).toBe(Math.max(0, present + by));
        }
      }),
      runs,
    );
  });

  test('[MAP-1] merges commutatively, associatively and idempotently', async () => {
    await fc.assert(
      fc.property(anyVersions, fc.nat(), fc.nat(), fc.nat(), (versions, i, j, k) => {
        const pick = (n: number) => versions[n % versions.length]?.map ?? emptyMap();
        const [a, b, c] = [pick(i), pick(j), pick(k)];
        expect(merge(a, b)).toEqual(merge(b, a));
        expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)));
        expect(merge(a, a)).toEqual(a);
        expect(addWins([a, b, c])).toEqual(merge(merge(c, a), b));
      }),
      runs,
    );
  });

  test('is JSON, in one form that is recognised', async () => {
    await fc.assert(
      fc.property(anyVersions, (versions) => {
        for (const { map } of versions) {
          const copy: unknown = JSON.parse(JSON.stringify(map));
          expect(copy).toEqual(map);
          expect(isAddWinsMap(copy)).toBe(true);
        }
      }),
      { numRuns: 50 },
    );
  });

  test('[MAP-1] two maps merge into one, even if their editors had the same names', async () => {
    await fc.assert(
      fc.property(anyVersions, anyVersions, fc.nat(), fc.nat(), (some, others, i, j) => {
        const [a, b] = [some[i % some.length]?.map ?? emptyMap(), others[j % others.length]?.map ?? emptyMap()];
        expect(isAddWinsMap(merge(a, b))).toBe(true);
        expect(merge(a, b)).toEqual(merge(b, a));
      }),
      runs,
    );
  });

  test('an item that no reader takes is refused', () => {
    for (const item of [7, undefined, null, {}] as unknown as string[]) {
      expect(() => add(emptyMap(), item, 1, 'ann#1')).toThrow(TypeError);
      expect(() => setQuantity(emptyMap(), item, 1, 'ann#1')).toThrow(TypeError);
    }
  });

  test('[MAP-1] quantities that no number holds exactly are refused, and − always works', () => {
    const most = Number.MAX_SAFE_INTEGER;
    const once = add(emptyMap(), 'apple', most - 10, 'ann#1');
    expect(() => add(once, 'apple', 11, 'ann#2')).toThrow(RangeError);
    const met = merge(remove(once, 'apple'), add(once, 'apple', 5, 'ann#2'));
    const more = add(met, 'apple', 100, 'ann#3');
    expect([isAddWinsMap(more), entries(more)]).toEqual([true, [{ item: 'apple', quantity: 105 }]]);
    const two = merge(setQuantity(emptyMap(), 'apple', most, 'ann#1'), add(emptyMap(), 'apple', most, 'bob#1'));
    expect(isAddWinsMap(add(two, 'apple', -1, 'eve#1'))).toBe(true);
  });

  const apples = (map: AddWinsMap): number => entries(map)[0]?.quantity ?? 0;
  const five = setQuantity(emptyMap(), 'apple', 5, 'zoe#1');
  const press =
    (by: number, editor: string, counter = 1) =>
    (map: AddWinsMap) =>
      add(map, 'apple', by, `${editor}#${counter}`);
  const type = (quantity: number, editor: string) => (map: AddWinsMap) =>
    setQuantity(map, 'apple', quantity, `${editor}#1`);
  const takeAway = (map: AddWinsMap): AddWinsMap => remove(map, 'apple');
  const inTurn =
    (...edits: ((map: AddWinsMap) => AddWinsMap)[]) =>
    (map: AddWinsMap) =>
      edits.reduce((map, edit) => edit(map), map);

  /**
   * The table of docs/design/data-types.md: two people change five apples at the same time, and then there are
   * this many.
   */
  test.each([
    ['+ and +', press(1, 'ann'), press(1, 'bob'), 7],
    ['− and −', press(-1, 'ann'), press(-1, 'bob'), 3],
    ['+ and −', press(1, 'ann'), press(-1, 'bob'), 5],
    ['3 typed, and 4 typed', type(3, 'ann'), type(4, 'bob'), 4],
    ['3 typed, and +', type(3, 'ann'), press(1, 'bob'), 4],
    ['3 typed, and −', type(3, 'ann'), press(-1, 'bob'), 3],
    ['removed, and +', takeAway, press(1, 'bob'), 1],
    ['removed, and −', takeAway, press(-1, 'bob'), 0],
    ['removed then +, and −', inTurn(takeAway, press(1, 'ann')), press(-1, 'bob'), 1],
    ['removed then + + −, and −', inTurn(takeAway, press(2, 'ann'), press(-1, 'eve')), press(-1, 'bob'), 1],
    ['removed, and − then +', takeAway, inTurn(press(-1, 'bob'), press(1, 'bob', 2)), 1],
    ['removed, and + then −', takeAway, inTurn(press(1, 'bob'), press(-1, 'bob', 2)), 0],
    ['− − − then +, and − − −', inTurn(press(-3, 'ann'), press(1, 'ann', 2)), press(-3, 'bob'), 1],
    ['4 typed then − − −, and 3 typed', inTurn(type(4, 'ann'), press(-3, 'ann', 2)), type(3, 'bob'), 3],
    ['removed, and 3 typed', takeAway, type(3, 'bob'), 3],
    ['removed, and removed', takeAway, takeAway, 0],
    ['all taken by −, and +', press(-5, 'ann'), press(1, 'bob'), 1],
    ['more taken by − than there is', press(-3, 'ann'), press(-3, 'bob'), 0],
  ])('%s', (_, one, other, together) => {
    expect(apples(merge(one(five), other(five)))).toBe(together);
    expect(apples(merge(other(five), one(five)))).toBe(together);
  });

  test('[MAP-1] a removal takes away an editor’s own additions only as far as it has seen them', () => {
    const three = press(3, 'ann')(emptyMap());
    const six = press(3, 'ann', 2)(three);
    expect(apples(merge(takeAway(three), six))).toBe(3);
    expect(apples(merge(type(10, 'bob')(three), six))).toBe(13);
    expect(apples(merge(takeAway(six), six))).toBe(0);
  });

  test('below zero is zero: the next addition counts from there', () => {
    const none = merge(press(-4, 'ann')(five), press(-4, 'bob')(five));
    expect(entries(none)).toEqual([]);
    expect(apples(press(2, 'ann', 2)(none))).toBe(2);
    expect(apples(press(-1, 'ann', 2)(none))).toBe(0);
    expect(apples(merge(press(2, 'ann', 2)(none), press(3, 'bob', 2)(none)))).toBe(5);
  });

  test('an editor that missed its own last edit does not undo it', () => {
    const missed = press(1, 'ann')(emptyMap());
    const next = remove(add(emptyMap(), 'pear', 1, 'ann#2'), 'pear');
    expect(entries(merge(missed, next))).toEqual([{ item: 'apple', quantity: 1 }]);
    expect(merge(missed, next).seen).toEqual([['ann', [[1, 2]]]]);
    const apart = merge(press(1, 'ann', 2)(missed), press(1, 'ann', 3)(missed));
    expect(apples(apart)).toBe(3);
  });

  test('[MAP-1] reads maps of 0.1.0, and goes on with them', () => {
    const seen = [
      ['old.1', [[1, 4]]],
      ['old.2', [[1, 1]]],
    ];
    const old: unknown = {
      entries: [
        [
          'apple',
          [
            ['old.1#2', 3],
            ['old.1#4', 1],
            ['old.2#1', 1],
          ],
        ],
      ],
      seen,
    };
    if (!isAddWinsMap(old)) throw new Error('a map of 0.1.0 is a map');
    expect(apples(old)).toBe(5);
    expect(apples(merge(press(1, 'ann')(old), press(1, 'bob')(old)))).toBe(7);
    expect(apples(merge(type(3, 'ann')(old), press(1, 'bob')(old)))).toBe(4);
    expect(apples(add(old, 'apple', 1, 'old.2#2'))).toBe(6);
    expect(takeAway(old)).toEqual({ entries: [], seen });
    expect(apples(merge(takeAway(old), old))).toBe(0);
  });

  test('[MAP-2] maps of 1.8.0 keep their quantities, and later additions to them are safe', () => {
    // Zoe typed 5. Ann added 3 and took 1, and Bob took 3.
    const stored: unknown = JSON.parse(
      '{"entries":[["apple",[["ann#1",[2,2,0,0]],["bob#1",[1,-3,0,0]],["zoe#1",{"typed":5}]]]],' +
        '"seen":[["ann",[[1,2]]],["bob",[[1,1]]],["zoe",[[1,1]]]]}',
    );
    if (!isAddWinsMap(stored)) throw new Error('a map of 1.8.0 is a map');
    expect(apples(stored)).toBe(4);
    expect(addWins([stored, stored])).toEqual(stored);
    expect(apples(merge(press(-1, 'ann', 3)(stored), press(-1, 'eve')(stored)))).toBe(2);
    expect(apples(merge(press(1, 'ann', 3)(takeAway(stored)), press(-1, 'eve')(stored)))).toBe(1);
    expect(
      apples(addWins([press(-3, 'ann', 3), press(-3, 'bob', 2), press(1, 'eve')].map((edit) => edit(stored)))),
    ).toBe(1);
  });

  test('a merge reads each line a bounded number of times', () => {
    function readsFor(length: number): number {
      let reads = 0;
      const counting = <T extends object>(list: T): T =>
        new Proxy(list, { get: (...access) => ++reads && Reflect.get(...access) });
      const names = Array.from({ length }, (_, index) => `${index}`).sort();
      const mapOf = (editor: string): AddWinsMap => ({
        entries: counting(names.map((name) => [name, [[`${editor}${name}#1`, [1, 1, 0, 0, 0, 0, 1]]]] as const)),
        seen: counting(names.map((name) => [editor + name, [[1, 1]]] as const)),
      });
      const [one, other] = [mapOf('ann'), mapOf('bob')];
      expect([entries(one).length, entries(addWins([one, other])).length]).toEqual([length, length]);
      return reads;
    }
    expect(readsFor(2000)).toBeLessThan(15 * readsFor(200));
  });

  test('a repeated edit changes nothing, before and after its item was removed', () => {
    const once = add(emptyMap(), 'apple', 1, 'ann#1');
    expect(add(once, 'apple', 1, 'ann#1')).toBe(once);
    const removed = remove(once, 'apple');
    expect(setQuantity(removed, 'apple', 1, 'ann#1')).toBe(removed);
  });

  test('[MAP-1] does not grow with presses, nor with removals: it has two counts per editor and item', () => {
    const size = (map: AddWinsMap): number => JSON.stringify(map).length;
    let map = five;
    for (let i = 1; i <= 1000; i++) map = press(i % 3 === 0 ? -1 : 1, i % 2 ? 'ann' : 'bob', Math.ceil(i / 2))(map);
    expect(apples(map)).toBe(5 + 667 - 333);
    expect(map.entries.map(([, shares]) => shares.length)).toEqual([1 + 2 * 2]);
    for (let i = 501; i <= 1000; i++) {
      map = takeAway(map);
      for (const editor of ['ann', 'bob'])
        map = setQuantity(press(2, editor, 2 * i)(map), 'apple', 1, `${editor}#${2 * i + 1}`);
    }
    expect(size(map)).toBeLessThan(2 * 180);
    for (let i = 2002; i <= 3000; i++) map = remove(add(map, `item ${i}`, 1, `ann#${i}`), `item ${i}`);
    expect(map.entries.map(([item]) => item)).toEqual(['apple', 'item 3000']);
  });

  test('refuses invalid quantities and tags', () => {
    for (const quantity of [0, 1.5, Number.NaN, 2 ** 53]) {
      expect(() => add(emptyMap(), 'apple', quantity, 'ann#1')).toThrow(RangeError);
    }
    expect(() => add(add(emptyMap(), 'apple', 2 ** 53 - 1, 'ann#1'), 'apple', 1, 'ann#2')).toThrow(RangeError);
    for (const quantity of [0, -1, 1.5]) {
      expect(() => setQuantity(emptyMap(), 'apple', quantity, 'ann#1')).toThrow(RangeError);
    }
    for (const tag of ['ann', '#1', 'ann#', 'ann#0', 'ann#01', 'ann#-1', 'ann#1e3']) {
      expect(() => add(emptyMap(), 'apple', 1, tag), tag).toThrow(TypeError);
    }
    // A caller without types can pass this.
    expect(() => Reflect.apply(add, undefined, [emptyMap(), 'apple', 1])).toThrow(/createEditor.*not undefined/);
  });

  test('values of other kinds are not taken for maps', () => {
    const seen = [['ann', [[1, 3]]]];
    const entry = ['apple', [['ann#1', 1]]];
    const of = (share: unknown) => ({ entries: [['apple', [['ann#2', share]]]], seen });
    for (const value of [{ entries: [entry], seen }, of({ typed: 2 }), of([3, -1, 0, 0]), of([3, 2, 2, 1])]) {
      expect(isAddWinsMap(value), JSON.stringify(value)).toBe(true);
    }
    const strangers: unknown[] = [
      undefined,
      null,
      'map',
      [],
      {},
      { entries: [] },
      { entries: {}, seen: [] },
      { entries: [entry], seen: [] },
      { entries: [entry, entry], seen },
      { entries: [['apple', []]], seen },
      { entries: [['apple', [['ann#1', 0]]]], seen },
      { entries: [['apple', [['ann#1', '1']]]], seen },
      { entries: [['apple', [['ann#4', 1]]]], seen },
      ...[{ typed: 0 }, { typed: 1, more: 1 }, [], [3], [4, 1, 0, 0], [1, 1, 0, 0], [3, 1, 1, 1], [3, 1, 4, 1]].map(of),
      ...[[3, 1, 0, 1], [3, '1', 0, 0], [3, 0.5, 0, 0], [3, 1, -1, 0], [3, 1, 0, 0, 0], null].map(of),
      { entries: [[1, [['ann#1', 1]]]], seen },
      { entries: [], seen: [['ann', [[2, 1]]]] },
      {
        entries: [],
        seen: [
          [
            'ann',
            [
              [1, 2],
              [3, 4],
            ],
          ],
        ],
      },
      { entries: [], seen: [['ann', [[0, 2]]]] },
      { entries: [], seen: [['ann', []]] },
      {
        entries: [],
        seen: [
          ['bob', [[1, 1]]],
          ['ann', [[1, 1]]],
        ],
      },
    ];
    for (const value of strangers) expect(isAddWinsMap(value), JSON.stringify(value)).toBe(false);
  });

  test('[MAP-1] a sibling that is no map is refused by name', () => {
    const others: unknown[] = [
      null,
      ['tea'],
      { entries: [], seen: 'all' },
      { entries: [['tea', [['ann#1', 1]]]], seen: [] },
    ];
    for (const other of others)
      expect(() => addWins([emptyMap(), other as AddWinsMap])).toThrow(/^addWins: .* isAddWinsMap/);
  });
});
