/** An item that is being edited as JSON. Invariant: saving replaces no value that the user has not seen. */
import {
  changedFields,
  differingFields,
  type Fields,
  fieldOf,
  isRecord,
  patched,
} from '../../../src/collection/json.ts';
import type { OpenCollection } from '../../../src/store/extensions/open-collection.ts';

/** Unlike `picked`, it keeps a missing field, as undefined. */
const valuesOf = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(names.map((name) => [name, fieldOf(fields, name)]));

const describe = (values: Fields): string =>
  Object.entries(values)
    .map(([name, value]) => `${name} is now ${JSON.stringify(value) ?? 'removed'}`)
    .join('; ');

export class Draft {
  /** The item when the editing began. */
  readonly before: Fields;
  /** The newer values that the last save has refused to replace. */
  newer: Fields | undefined;
  readonly #collection: OpenCollection;
  readonly #id: string;

  constructor(collection: OpenCollection, id: string) {
    this.#collection = collection;
    this.#id = id;
    this.before = collection.input(id) ?? {};
  }

  /**
   * Writes the fields in which `text` differs from `before`, as one edit. `replaceable`: newer values that the user has chosen to replace.
   * Says which of these fields are not as typed afterwards, as when the schema fills in a default; '' if all are.
   */
  async save(text: string, replaceable: Fields = {}): Promise<string> {
    const [collection, id] = [this.#collection, this.#id];
    this.newer = undefined;
    const after: unknown = JSON.parse(text);
    if (!isRecord(after)) throw new TypeError('an item is a JSON object, such as {"title": "tea"}');
    const names = changedFields(this.before, after);
    if (names.length === 0) return '';
    const changes = valuesOf(after, names);
    const present = collection.input(id);
    if (!present && !collection.invalid().has(id)) throw new Error('the item was deleted meanwhile');
    this.#checkUnchanged(names, present ?? {}, replaceable);
    // A patch cannot replace a value that is no item.
    if (present) await collection.patch(id, changes);
    else await collection.set(id, patched({}, changes));
    const stored = valuesOf(collection.input(id) ?? {}, names);
    return describe(valuesOf(stored, differingFields(changes, stored)));
  }

  #checkUnchanged(names: readonly string[], present: Fields, replaceable: Fields): void {
    const changedSince = (seen: Fields) => differingFields(seen, present).filter((name) => names.includes(name));
    if (changedSince(patched(this.before, replaceable)).length === 0) return;
    this.newer = valuesOf(present, [...Object.keys(replaceable), ...changedSince(this.before)]);
    throw new Error(
      `the item was edited meanwhile: ${describe(this.newer)}. Add what you want to keep, and press “Overwrite”`,
    );
  }
}
