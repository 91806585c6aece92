/**
 * An item as the value of a key ([COLL-10]): a JSON object with the item's fields, and one more member for the metadata.
 *
 *   { "title": "tea", "likes": 3, "$tabring": {
 *       "v": 2, "seen", "counters" and more: see seen-format.ts,
 *       "start": stamp, "from": "default" unless a set has created the item, "seeded": 1, or 2 for a seed without edits,
 *       "fields": [[name, checksum of the value above, stamp of its one edit, or none if the value is that of the start], …],
 *       "entries": [[name, checksum, or "" if the item lacks the field, [see entry-format.ts]], …]: the other fields,
 *       "conflicts": 1 if a field has any,
 *       "checked": [[name, value]  or  [name], …]: the fields that differ in what the author's schema has accepted } }
 *
 * The invariant: the fields at the top level are the truth. A program that knows nothing of collections may change them, and keep or drop
 * the metadata. The checksums show which fields it has changed, and each such change counts as a *foreign* write.
 */
import * as v from '../../wire/validation/valibot.ts';
import { changedFields, checksumText, type Fields, fieldOf, isRecord, isSameJson, patched } from '../json.ts';
import { countedIn } from './count-since.ts';
import { entriesIn, entrySchema, storedEntries } from './entry-format.ts';
import { fieldIn, fieldsOf, losersOf, shownIn } from './field.ts';
import { format1Of, mayHaveOldConflicts } from './format-1/read.ts';
import { type Entry, emptyItem, type Item, isWrite, mergeItems, type Write } from './item.ts';
import { tombstone } from './markers.ts';
import { hasSeen, noteSeen, type Seen, timeAfter } from './seen.ts';
import { readSeen, seenSchema, stampSchema, storedSeen } from './seen-format.ts';
import { type Described, escaped, metadataName, type Sibling, siblingIn } from './sibling.ts';
import { compareStamps, foreignName, isForeign, type Stamp, stampIn, stampText } from './stamp.ts';

const formatVersion = 2;

const checkedSchema = v.array(v.union([v.strictTuple([v.string()]), v.strictTuple([v.string(), v.unknown()])]));
const metadataSchema = v.object({
  v: v.literal(formatVersion),
  ...seenSchema.entries,
  start: stampSchema,
  from: v.optional(v.literal('default')),
  seeded: v.optional(v.number()),
  fields: v.array(v.strictTuple([v.string(), v.string(), v.optional(stampSchema)])),
  entries: v.optional(v.array(v.strictTuple([v.string(), v.string(), v.array(entrySchema)]))),
});

const checksumOfTop = (value: unknown): string => (value === undefined ? '' : checksumText(value));

/** `checked`: as in an `Edit`. */
export function textOf(item: Item, checked?: Fields): string {
  const { start = { kind: 'creation', stamp: { time: 0, editor: foreignName('') } } } = item;
  const shown = fieldsOf(item);
  const [fields, entries]: [unknown[], unknown[]] = [[], []];
  let hasConflicts = false;
  for (const [name, [only, other]] of item.fields) {
    const top = fieldOf(shown, name);
    const isAlone = only && !other && top !== undefined && !item.counters.has(name);
    if (isAlone && only.kind === 'edit') fields.push([name, checksumText(top), stampText(only.stamp)]);
    else if (isAlone && only.kind === start.kind && compareStamps(only.stamp, start.stamp) === 0)
      fields.push([name, checksumText(top)]);
    else {
      entries.push([name, checksumOfTop(top), storedEntries(fieldIn(item, name), top)]);
      hasConflicts ||= losersOf(fieldIn(item, name)).length > 0;
    }
  }
  const metadata: Record<string, unknown> = {
    v: formatVersion,
    ...storedSeen(item),
    start: stampText(start.stamp),
    fields,
  };
  if (start.kind === 'default') metadata.from = start.kind;
  if (item.isSeeded) metadata.seeded = item.isEdited ? 1 : 2;
  if (entries.length > 0) metadata.entries = entries;
  if (hasConflicts) metadata.conflicts = 1;
  const unchecked = checked ? changedFields(checked, shown) : [];
  if (checked && unchecked.length > 0)
    metadata.checked = unchecked.map((name) => (Object.hasOwn(checked, name) ? [name, checked[name]] : [name]));
  const mayCollide = Object.keys(shown).some((name) => name.startsWith('$'));
  const members = mayCollide
    ? Object.fromEntries(Object.entries(shown).map(([name, value]) => [escaped(name), value]))
    : shown;
  return JSON.stringify({ ...members, [metadataName]: metadata });
}

/** Whether the text is a seed that was never edited. */
export const isSeedText = (text: string): boolean => readItem([text])?.isEdited === false;

/** Whether a collection has written the text. */
export const hasMetadata = (text: string): boolean => isRecord(siblingIn(text)?.metadata);

/** False if no field has a conflict. It parses nothing. */
export const mayHaveConflicts = (texts: readonly string[]): boolean =>
  texts.length > 1 || texts.some((text) => text.includes('"conflicts":1') || mayHaveOldConflicts(text));

/** True if each field is one written value, without changes. It parses nothing. */
export const hasOnlyWrites = (texts: readonly string[]): boolean =>
  !mayHaveConflicts(texts) && !texts.some((text) => text.includes('"entries":'));

/** The fields that the author of a sibling has checked; undefined if they are the sibling's own. */
export function checkedFieldsIn(text: string): Fields | undefined {
  const { fields = {}, metadata } = siblingIn(text) ?? {};
  const parsed = v.safeParse(checkedSchema, Object(metadata).checked);
  return parsed.success ? patched(fields, Object.fromEntries(parsed.output)) : undefined;
}

/** The merged fields of a key's siblings; undefined if there is no item. A single sibling needs no look at its metadata. */
export function readFields(texts: readonly string[]): Fields | undefined {
  if (texts.length < 2) return texts[0] === undefined ? undefined : siblingIn(texts[0])?.fields;
  const item = readItem(texts);
  return item && fieldsOf(item);
}

/** The merge of a key's siblings; undefined if none is a JSON object, or if a tombstone stands beside nothing but seeds ([COLL-14]). */
export function readItem(texts: readonly string[]): Item | undefined {
  const current: Described<Item>[] = [];
  const older: Sibling[] = [];
  for (const sibling of texts.flatMap((text) => siblingIn(text) ?? [])) {
    const described = describedPartOf(sibling);
    if (described) current.push(described);
    else older.push(sibling);
  }
  const old = older.length > 0 ? format1Of(older) : undefined;
  addForeignWrites([...current, ...(old?.described ?? [])]);
  const items = [...current.map(({ item }) => item), ...(old ? [old.merged()] : [])];
  const item = items.length > 1 ? mergeItems(items) : items[0];
  if (item === undefined || !texts.includes(tombstone)) return item;
  item.isSeeded = true;
  return item.isEdited ? item : undefined;
}

interface Stamped extends Seen {
  readonly fields: {
    get(name: string): readonly { stamp: Stamp }[] | undefined;
    set(name: string, writes: Write[]): unknown;
  };
}

/**
 * A foreign write is named after its content, so all tabs give it the same stamp. If no sibling has seen it, it replaces the foreign
 * writes of the field that an edit has merged earlier: most likely the same program has changed the field again.
 */
function addForeignWrites(siblings: readonly Described<Stamped>[]): void {
  // All stamps are made before the first is added, so that the order of the siblings does not matter.
  const writes = siblings.flatMap(({ item, foreign }) =>
    foreign.map(([name, value]) => {
      const stamp = { editor: foreignName(checksumText([name, value])), time: timeAfter(item) };
      const replaces = (siblings.some((other) => hasSeen(other.item, stamp)) ? [] : siblings)
        .flatMap((other) => other.item.fields.get(name) ?? [])
        .map((entry) => entry.stamp)
        .filter((known) => isForeign(known) && known.time <= stamp.time);
      return { item, name, value, replaces, stamp: replaces.length > 0 ? { ...stamp, time: stamp.time + 1 } : stamp };
    }),
  );
  for (const { item, name, value, stamp, replaces } of writes) {
    item.fields.set(name, [{ kind: 'edit', stamp, value, ...countedIn(item.counters.get(name), value) }]);
    for (const each of [stamp, ...replaces]) noteSeen(item, each);
  }
}

/** Undefined if the metadata is missing, damaged or of another format. */
function describedPartOf({ fields, metadata }: Sibling): Described<Item> | undefined {
  const parsed = Object(metadata).v === formatVersion ? v.safeParse(metadataSchema, metadata) : undefined;
  if (!parsed?.success) return undefined;
  const stored = parsed.output;
  const item = emptyItem();
  readSeen(item, stored);
  const start = { kind: stored.from ?? 'creation', stamp: stampIn(stored.start) } as const;
  item.start = start;
  for (const name of Object.keys(fields)) item.fields.set(name, []);
  const take = (name: string, checksum: string, entriesOf: (top: unknown) => Entry[]): void => {
    const top = fieldOf(fields, name);
    if (checksum !== checksumOfTop(top)) return;
    const entries = entriesOf(top);
    const isPlain =
      entries.length === 1 &&
      entries.every((entry) => isWrite(entry) && entry.value === top) &&
      !item.counters.has(name);
    if (!isPlain && !isSameJson(shownIn({ entries, counter: item.counters.get(name) }), top)) return;
    if (entries.length > 0) item.fields.set(name, entries);
    for (const { stamp } of entries) noteSeen(item, stamp);
  };
  for (const [name, checksum, stamp] of stored.fields)
    take(name, checksum, (value) => [
      stamp ? { kind: 'edit', stamp: stampIn(stamp), value, counted: 0 } : { ...start, value, counted: 0 },
    ]);
  for (const [name, checksum, entries] of stored.entries ?? []) take(name, checksum, (top) => entriesIn(entries, top));
  const foreign = Object.entries(fields).filter(([name]) => item.fields.get(name)?.length === 0);
  item.isSeeded = stored.seeded !== undefined;
  item.isEdited = stored.seeded !== 2 || foreign.length > 0;
  return { item, foreign };
}
