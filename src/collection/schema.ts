/** Checks items against a Standard Schema ([COLL-11]). A synchronous schema gives each result at once, an asynchronous one a promise. */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { checkedCopyOf } from '../api/codec.ts';
import { InvalidItemError, type ItemIssue } from './errors.ts';
import { type Fields, frozen, isRecord, isSameJson } from './json.ts';

export type Checked<T> = { readonly item: T; readonly error?: undefined } | { readonly error: InvalidItemError };

export type Eventually<T> = T | Promise<T>;

/** Like `then`, but at once if the value is there. */
export const andThen = <A, B>(value: Eventually<A>, next: (value: A) => Eventually<B>): Eventually<B> =>
  value instanceof Promise ? value.then(next) : next(value);

export class ItemSchema<T> {
  readonly #schema: StandardSchemaV1<unknown, T> | undefined;

  constructor(schema: StandardSchemaV1<unknown, T> | undefined) {
    this.#schema = schema;
  }

  /** Never throws or rejects: if the schema does, the item is invalid. */
  check(id: string, fields: Fields): Eventually<Checked<T>> {
    if (this.#schema === undefined) return { item: fields as T };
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

  /**
   * The fields with the schema's defaults, so that all tabs see the same default also if it is a time or random. `item` is the schema's
   * output for the fields. If the schema would read the defaults as something else, as after a transform, they are not added.
   */
  withDefaults(id: string, fields: Fields, item: T): Eventually<Fields> {
    const added = Object.entries(isRecord(item) ? item : {}).filter(
      ([name, value]) => !Object.hasOwn(fields, name) && isJson(value),
    );
    if (added.length === 0) return fields;
    const filled = checkedCopyOf({ ...fields, ...Object.fromEntries(added) });
    return andThen(this.check(id, filled), (again) => {
      const read = new Map(again.error === undefined && isRecord(again.item) ? Object.entries(again.item) : []);
      const isKept = added.every(([name, value]) => isJson(read.get(name)) && isSameJson(read.get(name), value));
      return isKept ? filled : fields;
    });
  }
}

function issueOf({ message, path = [] }: StandardSchemaV1.Issue): ItemIssue {
  return { message, path: Array.from(path, (step) => (typeof step === 'object' ? step.key : step)) };
}

function isJson(value: unknown): boolean {
  try {
    checkedCopyOf(value);
    return true;
  } catch {
    return false;
  }
}
