import fc from 'fast-check';
import * as valibot from 'valibot';
import { expect, test } from 'vitest';
import { anyMessage } from '../wire/messages.fixture.ts';
import { schemaByType } from '../wire/schema.ts';
import * as v from './schema.ts';

/** The same schema, made by valibot from the fields that describe it. */
function inValibot(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(inValibot);
  if (typeof part !== 'object' || part === null || part instanceof RegExp) return part;
  const { type, run: _, ...about } = Object(part);
  if (typeof type !== 'string')
    return Object.fromEntries(Object.entries(part).map(([name, of]) => [name, inValibot(of)]));
  if (about.pipe) return Reflect.apply(valibot.pipe, undefined, about.pipe.map(inValibot));
  const make = Reflect.get(
    valibot,
    type.replace(/_(.)/, (_, letter) => letter.toUpperCase()),
  );
  const parameters = type === 'variant' ? [about.key, about.options] : Object.values(about);
  return make(...parameters.map(inValibot));
}

/** Returns whether the input fits. */
function expectSame(schema: v.GenericSchema, input: unknown): boolean {
  const theirs = valibot.safeParse(inValibot(schema) as valibot.GenericSchema, input, { abortEarly: true });
  expect(v.is(schema, input)).toBe(theirs.success);
  if (theirs.success) expect(v.parse(schema, input)).toStrictEqual(theirs.output);
  return theirs.success;
}

const odd = [undefined, null, true, Number.NaN, Number.POSITIVE_INFINITY, -1, 0, 0.5, 1, 2, 3, 2 ** 53, '', 'a', 'abc'];
const inputs = [
  ...odd,
  ...[[], {}, new Uint8Array(1), new Uint16Array(1), [1, 2, 3], { b: 1 }],
  ...odd.flatMap((item) => [[item], [1, item], { a: item }, { a: 1, b: item }]),
];
const { number, string, pipe } = v;

test.for(
  Object.entries<v.GenericSchema>({
    ...{ boolean: v.boolean(), string: string(), number: number(), instance: v.instance(Uint8Array) },
    ...{ literal: v.literal(1), picklist: v.picklist([1, 'a']), union: v.union([string(), v.array(number())]) },
    ...{ integer: pipe(number(), v.integer()), safe: pipe(number(), v.safeInteger()) },
    ...{ finite: pipe(number(), v.finite()), range: pipe(number(), v.minValue(1), v.maxValue(2)) },
    ...{ length: pipe(string(), v.minLength(1), v.maxLength(1)), regex: pipe(string(), v.regex(/^a$/)) },
    ...{ tuple: v.tuple([number(), number()]), strictTuple: v.strictTuple([number(), number()]) },
    ...{ object: v.object({ a: number() }), strictObject: v.strictObject({ a: number() }) },
    ...{ unknown: v.object({ a: v.unknown() }), exactOptional: v.object({ a: v.exactOptional(number()) }) },
    ...{ optional: v.object({ a: v.optional(number()) }), default: v.object({ a: v.optional(number(), 0) }) },
    variant: v.variant('a', [v.object({ a: v.literal(1), b: string() }), v.object({ a: v.literal(2) })]),
    transform: pipe(
      number(),
      v.transform((input) => input + 1),
      v.check((input) => input < 3),
    ),
  }),
)('[NET-3] %s takes and refuses what valibot does', ([, schema]) => {
  expect(new Set(inputs.map((input) => expectSame(schema, input)))).toEqual(new Set([true, false]));
});

/** Replaces one part of the data, which `turns` leads to. */
function damaged(data: unknown, [turn, ...turns]: readonly number[], by: unknown): unknown {
  if (turn === undefined || typeof data !== 'object' || data === null || data instanceof Uint8Array) return by;
  const names = Object.keys(data);
  const name = names[turn % names.length] ?? 0;
  return Object.assign(structuredClone(data), { [name]: damaged(Reflect.get(data, name), turns, by) });
}

test('[NET-3] messages, whole or damaged, are taken and refused as by valibot', () => {
  const turns = fc.array(fc.nat(100), { minLength: 1, maxLength: 5 });
  const property = fc.property(anyMessage, turns, fc.constantFrom(...inputs), (message, turns, by) => {
    const schema = schemaByType.get(message.type) ?? v.literal(0);
    expect(expectSame(schema, message)).toBe(true);
    expectSame(schema, damaged(message, turns, by));
  });
  fc.assert(property, { numRuns: 300 });
});
