import { differingFields, type Fields, fieldOf, isRecord, patched } from '../../../src/collection/json.ts';
import type { OpenCollection } from '../../../src/store/extensions/open-collection.ts';

/** Writes the fields in which `text` differs from `before`, as one edit. So edits that have arrived while the user typed stay ([INSP-9]). */
export async function saveEdit(collection: OpenCollection, id: string, before: Fields, text: string): Promise<void> {
  const after: unknown = JSON.parse(text);
  if (!isRecord(after)) throw new TypeError('an item is a JSON object, such as {"title": "tea"}');
  const names = differingFields(before, after);
  if (names.length === 0) return;
  const changes = Object.fromEntries(names.map((name) => [name, fieldOf(after, name)]));
  const present = collection.input(id);
  if (!present && !collection.invalid().has(id)) throw new Error('the item was deleted meanwhile');
  // A patch cannot remove a field, or replace a value that is no item.
  if (present && names.every((name) => Object.hasOwn(after, name))) await collection.patch(id, changes);
  else await collection.set(id, patched(present ?? {}, changes));
}
