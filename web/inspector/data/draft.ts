/** An item that is being edited as JSON. Invariant: saving replaces no value that the user has not seen ([INSP-9]). */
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

/**
 * Whether an array's change is written as added and removed elements. An array becomes a set with the first `add` or `remove`, which
 * may still be on another device. Until then, an array in which an element is replaced or moved, such as a point, is one value.
 */
function isChangeOfElements(before: unknown, after: unknown, isKnownSet: boolean): boolean {
  if (!Array.isArray(before) || !Array.isArray(after)) return false;
  const [had, has] = [new Set(before.map(canonicalOf)), new Set(after.map(canonicalOf))];
  if (had.size < before.length || has.size < after.length) return false;
  const [shorter, longer] = had.size < has.size ? [had, has] : [has, had];
  return isKnownSet || [...longer].filter((element) => shorter.has(element)).join() === [...shorter].join();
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

  /** Writes the fields in which `text` differs from `before`, as one edit. `replaceable`: newer values that the user has chosen to replace. */
  async save(text: string, replaceable: Fields = {}): Promise<void> {
    const [collection, id] = [this.#collection, this.#id];
    this.newer = undefined;
    const after: unknown = JSON.parse(text);
    if (!isRecord(after)) throw new TypeError('an item is a JSON object, such as {"title": "tea"}');
    const names = differingFields(this.before, after);
    if (names.length === 0) return;
    const changes = valuesOf(after, names);
    const present = collection.input(id);
    if (!present && !collection.invalid().has(id)) throw new Error('the item was deleted meanwhile');
    this.#checkUnchanged(names, present ?? {}, replaceable);
    const arraysBefore = this.#arraysBefore(present ?? {}, changes);
    // A patch cannot remove a field, or replace a value that is no item.
    if (present && names.every((name) => Object.hasOwn(after, name))) await collection.patch(id, changes, arraysBefore);
    else await collection.set(id, patched(present ?? {}, changes), arraysBefore);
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
    const news = Object.entries(this.newer).map(
      ([name, value]) => `${name} is now ${JSON.stringify(value) ?? 'removed'}`,
    );
    throw new Error(
      `the item was edited meanwhile: ${news.join('; ')}. Add what you want to keep, and press “Overwrite”`,
    );
  }
}
