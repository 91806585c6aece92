/**
 * Restores the items of collections, and plain keys ([BACK-2]). The invariant: each gets a new write, also if the room has it. So no
 * deletion that an absent device has made before removes it.
 */
import { roomKeys } from '../api/room-keys.ts';
import type { Edit } from '../collection/editing/edit.ts';
import { ItemWriter } from '../collection/editing/item-writer.ts';
import { fieldsOf, type Item, isSet } from '../collection/item/item.ts';
import { isSeedText, readItem } from '../collection/item/item-format.ts';
import { isMarker, tombstone } from '../collection/item/markers.ts';
import { canonicalOf, fieldOf, isSameJson } from '../collection/json.ts';
import { utf8Of } from '../core/utf8.ts';
import { isAmong } from '../room-file/changes.ts';
import type { KeyLine } from '../room-file/record.ts';
import { randomId } from '../runtime/random-id.ts';
import { checkValue } from '../store/validation.ts';
import type { RestoreCounts } from './api.ts';
import { type Run, read, write } from './run.ts';

type Values = readonly Uint8Array[];

const textsOf = (values: Values): string[] => values.map((value) => new TextDecoder().decode(value));

export async function restoreItem(run: Run, { key, values: saved }: KeyLine): Promise<void> {
  saved.forEach(checkValue);
  const { values: present, context } = await read(run, key);
  if (key.startsWith(roomKeys)) {
    // A room keeps the name that it has ([NAME-2]).
    if (present?.length === 0) await write(run, key, saved, context);
    return;
  }
  const texts = textsOf(saved);
  if (texts.some(isMarker) && readItem(texts) === undefined) {
    // A marker keeps a deleted seed away, or an outdated page. It replaces nothing that a user has written.
    if (present && textsOf(present).every(isSeedText)) await write(run, key, saved, context);
    return;
  }
  const [found, values] = present ? compare(key, saved, present) : (['changed', saved] as const);
  await write(run, key, found === 'changed' && run.keepChanges ? (present ?? []) : values, context);
  run.report.items[found] += 1;
}

function compare(key: string, saved: Values, present: Values): [found: keyof RestoreCounts, wanted: Values] {
  const [savedTexts, texts] = [textsOf(saved), textsOf(present)];
  const isDeleted = texts.includes(tombstone) && readItem(texts) === undefined;
  if (!isDeleted && isAmong(saved, present)) return ['present', present];
  // With its old metadata, the item merges with the edits of absent devices as if it had never been deleted.
  if (isDeleted || texts.every(isSeedText)) return ['missing', saved];
  const [before, now] = [readItem(savedTexts), readItem(texts)];
  const isOfCollection = [...savedTexts, ...texts].some((text) => text.includes('"$tabring":{'));
  if (!before || !now || !isOfCollection) return ['changed', saved];
  const edits = editsBack(before, now);
  if (edits.length === 0) return ['present', present];
  // The old metadata would lose in each merge with a sibling that has seen the change.
  const { text, errors } = new ItemWriter(key, randomId()).write(texts, edits, Date.now());
  if (text === undefined || errors.size > 0) throw errors.values().next().value;
  return ['changed', [utf8Of(text)]];
}

/** Fields that were added since stay, and so do the new elements of a set. */
function editsBack(before: Item, now: Item): Edit[] {
  const fields = fieldsOf(now);
  return Object.entries(fieldsOf(before)).flatMap(([field, saved]): Edit[] => {
    const present = fieldOf(fields, field);
    if (isSameJson(saved, present)) return [];
    if (!Array.isArray(saved) || !Array.isArray(present) || !isSet(now.fields.get(field) ?? []))
      return [{ kind: 'patch', fields: { [field]: saved } }];
    const elements = new Set(present.map((element) => canonicalOf(element)));
    return saved.flatMap((value, at) => (elements.has(canonicalOf(value)) ? [] : [{ kind: 'add', field, value, at }]));
  });
}
