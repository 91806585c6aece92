/**
 * Schemas for data from other tabs, from the introducer and from the disk ([NET-3]). The invariant: a schema returns a
 * copy with only the fields that it names, or `misfit` at the first fault.
 *
 * Names and meaning are those of valibot, which the tests compare with. Valibot also explains each fault, which costs
 * time for each field of each message, and bytes in each page.
 */

const misfit = Symbol('misfit');

/** `type` and the further fields of each schema describe it to scripts/describe-schema.ts. */
interface Part<In, Out> {
  readonly type: string;
  readonly run: (input: In) => Out | typeof misfit;
}

export type GenericSchema<T = unknown> = Part<unknown, T>;
export type InferOutput<S extends GenericSchema> = S extends GenericSchema<infer T> ? T : never;
export type ObjectEntries = Readonly<Record<string, GenericSchema>>;

/** A field that an object may lack. */
export interface Optional<T> extends GenericSchema<T> {
  readonly wrapped: GenericSchema;
}

type Outputs<Items> = { -readonly [K in keyof Items]: Items[K] extends GenericSchema<infer T> ? T : never };
type OptionalNames<E> = { [K in keyof E]: E[K] extends Optional<unknown> ? K : never }[keyof E];
type Flat<T> = { [K in keyof T]: T[K] };
type Fields<E> = Flat<Outputs<Omit<E, OptionalNames<E>>> & Partial<Outputs<Pick<E, OptionalNames<E>>>>>;

/** The output; undefined if the input does not fit. */
export function parse<T>(schema: GenericSchema<T>, input: unknown): T | undefined {
  const output = schema.run(input);
  return output === misfit ? undefined : output;
}

export const is = <T>(schema: GenericSchema<T>, input: unknown): input is T => schema.run(input) !== misfit;

/** Passes on an input that fits, as it is. */
const guard = <In, Out = In>(type: string, fits: (input: In) => boolean, about?: object): Part<In, Out> => ({
  type,
  ...about,
  run: (input) => (fits(input) ? (input as unknown as Out) : misfit),
});

export const unknown = (): GenericSchema => guard('unknown', () => true);
export const boolean = (): GenericSchema<boolean> => guard('boolean', (input) => typeof input === 'boolean');
export const string = (): GenericSchema<string> => guard('string', (input) => typeof input === 'string');
export const number = (): GenericSchema<number> =>
  guard('number', (input) => typeof input === 'number' && !Number.isNaN(input));
export const literal = <const T>(literal: T): GenericSchema<T> =>
  guard('literal', (input) => input === literal, { literal });
export const picklist = <const T>(options: readonly T[]): GenericSchema<T> =>
  guard('picklist', (input) => options.includes(input as T), { options });
export const instance = <T>(made: NewableFunction & { readonly prototype: T }): GenericSchema<T> =>
  guard('instance', (input) => input instanceof made, { class: made });

/** A step of a pipe. */
type Action<T> = Part<T, T>;
type Long = { readonly length: number };

const bound = <T>(type: string, requirement: unknown, fits: (input: T) => boolean): Action<T> =>
  guard(type, fits, { requirement });

export const check = <T>(fits: (input: T) => boolean): Action<T> => bound('check', fits, fits);
export const integer = (): Action<number> => bound<number>('integer', Number.isInteger, Number.isInteger);
export const safeInteger = (): Action<number> =>
  bound<number>('safe_integer', Number.isSafeInteger, Number.isSafeInteger);
export const finite = (): Action<number> => bound<number>('finite', Number.isFinite, Number.isFinite);
export const regex = (pattern: RegExp): Action<string> => bound('regex', pattern, (input) => pattern.test(input));
export const minValue = (least: number): Action<number> => bound('min_value', least, (input) => input >= least);
export const maxValue = (most: number): Action<number> => bound('max_value', most, (input) => input <= most);
export const minLength = <T extends Long>(least: number): Action<T> =>
  bound('min_length', least, (input) => input.length >= least);
export const maxLength = <T extends Long>(most: number): Action<T> =>
  bound('max_length', most, (input) => input.length <= most);
export const transform = <T>(operation: (input: T) => T): Action<T> & { readonly operation: unknown } => ({
  type: 'transform',
  operation,
  run: operation,
});

/** The schema, then each action on its output. */
export const pipe = <S extends GenericSchema>(schema: S, ...actions: readonly Action<InferOutput<S>>[]): S => ({
  ...schema,
  pipe: [schema, ...actions],
  run(input) {
    let output = schema.run(input);
    for (const action of actions) if (output !== misfit) output = action.run(output as InferOutput<S>);
    return output;
  },
});

/** The field may be missing, but not undefined. */
export const exactOptional = <T>(wrapped: GenericSchema<T>): Optional<T> =>
  ({ type: 'exact_optional', wrapped, default: undefined, run: wrapped.run }) as Optional<T>;

/** The field may be missing or undefined. Then it is `standard`, if there is one. */
export function optional<T>(wrapped: GenericSchema<T>): Optional<T | undefined>;
export function optional<T>(wrapped: GenericSchema<T>, standard: T): GenericSchema<T>;
export function optional(wrapped: GenericSchema, standard?: unknown): GenericSchema {
  const run = (input: unknown = standard): unknown => (input === undefined ? input : wrapped.run(input));
  return { type: 'optional', wrapped, default: standard, run } as GenericSchema;
}

/** `schemaAt`: the schema of each item. */
function itemsOf(input: readonly unknown[], length: number, schemaAt: (at: number) => GenericSchema | undefined) {
  const output: unknown[] = [];
  for (let at = 0; at < length; at++) {
    const item = schemaAt(at)?.run(input[at]);
    if (item === misfit) return misfit;
    output.push(item);
  }
  return output;
}

export function array<T>(item: GenericSchema<T>): GenericSchema<T[]> {
  const schemaAt = () => item;
  const run = (input: unknown) => (Array.isArray(input) ? itemsOf(input, input.length, schemaAt) : misfit);
  return { type: 'array', item, run } as GenericSchema<T[]>;
}

const tupleOf =
  (type: string, isStrict: boolean) =>
  <const Items extends readonly GenericSchema[]>(items: Items): GenericSchema<Outputs<Items>> => {
    const schemaAt = (at: number) => items[at];
    const run = (input: unknown) =>
      Array.isArray(input) && !(isStrict && input.length > items.length)
        ? itemsOf(input, items.length, schemaAt)
        : misfit;
    return { type, items, run } as GenericSchema<Outputs<Items>>;
  };

/** Leaves out further items. */
export const tuple = tupleOf('tuple', false);
/** Refuses further items. */
export const strictTuple = tupleOf('strict_tuple', true);

const objectOf =
  (type: string, isStrict: boolean) =>
  <const E extends ObjectEntries>(entries: E): GenericSchema<Fields<E>> & { readonly entries: E } => {
    const fields = Object.entries<GenericSchema & { wrapped?: unknown; default?: unknown }>(entries);
    const run = (input: unknown) => {
      if (typeof input !== 'object' || input === null) return misfit;
      if (isStrict) for (const name in input) if (!(name in entries)) return misfit;
      const output: Record<string, unknown> = {};
      for (const [name, field] of fields) {
        if (name in input || field.default !== undefined) {
          const value = field.run((input as typeof output)[name]);
          if (value === misfit) return misfit;
          output[name] = value;
        } else if (field.wrapped === undefined) return misfit;
      }
      return output as Fields<E>;
    };
    return { type, entries, run };
  };

/** Leaves out further fields. */
export const object = objectOf('object', false);
/** Refuses further fields. */
export const strictObject = objectOf('strict_object', true);

/** The first option that fits. */
export const union = <const Options extends readonly GenericSchema[]>(options: Options) =>
  ({
    type: 'union',
    options,
    run(input) {
      for (const option of options) {
        const output = option.run(input);
        if (output !== misfit) return output;
      }
      return misfit;
    },
  }) as GenericSchema<Outputs<Options>[number]>;

/** A union of objects that differ in the field `key`. */
export const variant = <const Options extends readonly GenericSchema[]>(key: string, options: Options) =>
  ({ ...union(options), type: 'variant', key }) as GenericSchema<Outputs<Options>[number]>;
