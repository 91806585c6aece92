import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { json, raw } from './codec.ts';

fc.configureGlobal({ seed: 20_071_014 });

test('json returns the value that it was given', () => {
  return fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const codec = json<unknown>();
      expect(codec.decode(codec.encode(value))).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

/** Frameworks keep notes on an object under a symbol, or put a Proxy around it that shows them. */
const notes = Symbol('notes');
const waysOfFrameworks: [string, (plain: object) => object][] = [
  ['MobX and Solid', (plain) => new Proxy(Object.defineProperty(plain, notes, { value: new Map() }), {})],
  ['what was once given to Solid', (plain) => Object.defineProperty(plain, notes, { value: () => 1 })],
  [
    'Vue 2',
    (plain) =>
      Array.isArray(plain) ? Object.setPrototypeOf(plain, Object.create(Array.prototype, { push: {} })) : plain,
  ],
  ['another window', (plain) => runInNewContext(`JSON.parse(${JSON.stringify(JSON.stringify(plain))})`)],
  ['an object without a prototype', (plain) => (Array.isArray(plain) ? plain : Object.setPrototypeOf(plain, null))],
];

test.each(waysOfFrameworks)('json stores state of %s as the plain object that it looks like', async (_, kept) => {
  /** Applies the framework to each object and array of the value. */
  const deep = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    return kept(
      Array.isArray(value) ? value.map(deep) : Object.fromEntries(Object.entries(value).map(([k, v]) => [k, deep(v)])),
    );
  };
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const codec = json<unknown>();
      const plain: unknown = JSON.parse(JSON.stringify(value));
      expect(codec.decode(codec.encode(deep(plain)))).toEqual(plain);
    }),
  );
});

test('json takes a value only if the same value comes back', async () => {
  let taken = 0;
  const anything = fc.anything({
    values: [
      fc.boolean(),
      fc.integer(),
      fc.string(),
      fc.constantFrom(null, undefined, Number.NaN, Number.POSITIVE_INFINITY),
    ],
    withBigInt: true,
    withBoxedValues: true,
    withDate: true,
    withMap: true,
    withSet: true,
    withTypedArray: true,
    withSparseArray: true,
    withNullPrototype: true,
  });
  const encoded = (value: unknown): Uint8Array | undefined => {
    try {
      return json<unknown>().encode(value);
    } catch (error) {
      expect(error).toBeInstanceOf(TypeError);
      return undefined;
    }
  };
  await fc.assert(
    fc.property(anything, (value) => {
      const bytes = encoded(value);
      if (bytes === undefined) return;
      taken++;
      expect(json<unknown>().decode(bytes)).toEqual(value);
    }),
    { numRuns: 2000 },
  );
  expect(taken).toBeGreaterThan(100);
});

describe('json refuses a value that would come back changed:', () => {
  class Cart {
    readonly items = [];
  }
  const cycle: { self?: unknown } = {};
  cycle.self = cycle;
  test.each([
    ['undefined', undefined],
    ['a function', () => 1],
    ['a symbol', Symbol('s')],
    ['a bigint', 1n],
    ['NaN', Number.NaN],
    ['an infinity', Number.NEGATIVE_INFINITY],
    ['a Map', new Map([[1, 2]])],
    ['a Set', new Set([1])],
    ['a Date', new Date(0)],
    ['bytes', new Uint8Array(2)],
    ['a promise', Promise.resolve(1)],
    ['an instance of a class', new Cart()],
    ['an instance of a class of arrays', new (class extends Array {})()],
    ['an object that inherits its members', Object.create(Object.assign(Object.create(null), { price: 3 }))],
    ['an object that inherits, of no class', Object.create(Object.create(Object.create(null)))],
    ['an object that says something else of itself', { toJSON: () => 1 }],
    ['a hole', new Array(2)],
    ['a cycle', cycle],
    ['what only a symbol names', { [Symbol('price')]: 3 }],
    [
      'a list that is no array',
      Object.defineProperty({ 0: 'tea' }, Symbol.iterator, { value: Array.prototype.values }),
    ],
    ['a Map of another window', runInNewContext('new Map')],
    ['an instance of a class of another window', runInNewContext('new (class Cart { items = [] })')],
  ])('%s', (_, value) => {
    for (const each of [value, [value], { at: [{ depth: value }] }]) {
      expect(() => json<unknown>().encode(each)).toThrow(TypeError);
    }
  });

  test('the error names the value and its place', () => {
    expect(() => json<unknown>().encode({ a: [{ when: new Date(0) }] })).toThrow('a Date (at "when")');
  });
});

test('json throws if the bytes are no JSON', () => {
  expect(() => json<unknown>().decode(new Uint8Array([0xff]))).toThrow();
});

test('raw takes and returns only bytes', () => {
  const bytes = new Uint8Array([1, 2, 3]);
  expect(raw.decode(raw.encode(bytes))).toEqual(bytes);
  expect(raw.encode(runInNewContext('new Uint8Array([1, 2, 3]).subarray(1)'))).toEqual(bytes.subarray(1));
  const others = [JSON.parse('"text"'), [1], new ArrayBuffer(1), new DataView(new ArrayBuffer(1)), new Uint16Array(1)];
  for (const other of others) expect(() => raw.encode(other)).toThrow(TypeError);
});
