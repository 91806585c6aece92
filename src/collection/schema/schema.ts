/** Checks items against a Standard Schema. A synchronous schema gives each result at once, an asynchronous one a promise. */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { InvalidItemError, type ItemIssue } from '../errors.ts';
import { type Fields, frozen } from '../json.ts';
import { isSameOutput } from './same-output.ts';

export type Checked<T> =
  | { readonly item: T; readonly error?: undefined }
  /** `standIn`: the output for the latest valid version of the item, if it has one ([COLL-41]). */
  | { readonly error: InvalidItemError; readonly standIn?: { readonly item: T } };

export type Eventually<T> = T | Promise<T>;

/** Like `then`, but at once if the value is there. */
export const andThen = <A, B>(value: Eventually<A>, next: (value: A) => Eventually<B>): Eventually<B> =>
  value instanceof Promise ? value.then(next) : next(value);

/** A computation that needs the schema: it yields fields, and gets their check. So one code serves both kinds of schemas. */
export type Checking<Result> = Generator<Fields, Result, Checked<unknown>>;

/** Throws the InvalidItemError of invalid fields. */
export function* validOutputOf(fields: Fields): Checking<unknown> {
  const checked = yield fields;
  if (checked.error) throw checked.error;
  return checked.item;
}

export function* readsAs(fields: Fields, item: unknown): Checking<boolean> {
  const checked = yield fields;
  return !checked.error && isSameOutput(checked.item, item);
}

export class ItemSchema<T> {
  readonly #schema: StandardSchemaV1<unknown, T> | undefined;

  constructor(schema: StandardSchemaV1<unknown, T> | undefined) {
    this.#schema = schema;
  }

  get isGiven(): boolean {
    return this.#schema !== undefined;
  }

  /** Never throws or rejects: if the schema does, the item is invalid. */
  check(id: string, fields: Fields): Eventually<Checked<T>> {
    if (this.#schema === undefined) return { item: frozen(fields) as T };
    const checked = (result: StandardSchemaV1.Result<T>): Checked<T> =>
      result.issues
        ? { error: new InvalidItemError(id, Array.from(result.issues, issueOf), fields) }
        : { item: frozen(result.value) };
    const thrown = (error: unknown): Checked<T> => checked({ issues: [{ message: `the schema threw ${error}` }] });
    try {
      // A schema may change its input.
      const result = this.#schema['~standard'].validate(JSON.parse(JSON.stringify(fields)));
      return 'then' in result ? Promise.resolve(result).then(checked, thrown) : checked(result);
    } catch (error) {
      return thrown(error);
    }
  }

  run<Result>(id: string, checking: Checking<Result>, from = checking.next()): Eventually<Result> {
    let step = from;
    while (!step.done) {
      const checked = this.check(id, frozen(step.value));
      if (checked instanceof Promise) return checked.then((result) => this.run(id, checking, checking.next(result)));
      step = checking.next(checked);
    }
    return step.value;
  }
}

function issueOf({ message, path = [] }: StandardSchemaV1.Issue): ItemIssue {
  return { message, path: Array.from(path, (step) => (typeof step === 'object' ? step.key : step)) };
}
