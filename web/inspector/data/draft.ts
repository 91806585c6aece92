/** An item that is being edited as JSON. Invariant: saving replaces no value that the user has not seen. */
import { isSet } from '../../../src/collection/item/item.ts';
import { readItem } from '../../../src/collection/item/item-format.ts';
import {
  canonicalOf,
  differingFields,
  type Fields,
  fieldOf,
  isRecord,
  patched,
  picked,
} from '../../../src/collection/json.ts';
import type { OpenCollection } from '../../../src/store/extensions/open-collection.ts';

/** Unlike `picked`, it keeps a missing field, as undefined. */
const valuesOf = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(names.map((name) => [name, fieldOf(fields, name)]));

const describe = (values: Fields): string =>
  Object.entries(values)
    .map(([name, value]) => `${name} is now ${JSON.stringify(value) ?? 'removed'}`)
    .join('; ');

/**
 * Whether an array's change is written as added and removed elements. An array becomes a set with the first `add` or `remove`, which
 * may still be on another device. Until then, its elements decide: strings are tags unless they are only reordered, numbers are one
 * value such as a point, and others, such as file references, may only be added or only be removed.
 */
function isChangeOfElements(before: unknown, after: unknown, isKnownSet: boolean): boolean {
  if (!Array.isArray(before) || !Array.isArray(after)) return false;
  const [had, has] = [new Set(before.map(canonicalOf)), new Set(after.map(canonicalOf))];
  if (had.size < before.length || has.size < after.length) return false;
  if (isKnownSet) return true;
  const elements = [...before, ...after];
  if (elements.some((element) => typeof element === 'number')) return false;
  if (elements.every((element) => typeof element === 'string'))
    return had.size !== has.size || [...has].some((element) => !had.has(element));
  const [shorter, longer] = had.size < has.size ? [had, has] : [has, had];
  return [...longer].filter((element) => shorter.has(element)).join() === [...shorter].join();
}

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
    const names = differingFields(this.before, after);
    if (names.length === 0) return '';
    const changes = valuesOf(after, names);
    const present = collection.input(id);
    if (!present && !collection.invalid().has(id)) throw new Error('the item was deleted meanwhile');
    this.#checkUnchanged(names, present ?? {}, replaceable);
    // A patch cannot replace a value that is no item.
    if (present) await collection.patch(id, changes, this.#arraysBefore(present, changes));
    else await collection.set(id, patched({}, changes));
    const stored = valuesOf(collection.input(id) ?? {}, names);
    return describe(valuesOf(stored, differingFields(changes, stored)));
  }

  #arraysBefore(present: Fields, changes: Fields): Fields {
    const item = readItem(this.#collection.siblings(this.#id));
    const names = Object.keys(changes).filter((name) =>
      isChangeOfElements(fieldOf(present, name), fieldOf(changes, name), isSet(item?.fields.get(name) ?? [])),
    );
    return picked(present, names);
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
