/**
 * An item as the value of a key ([COLL-10]): a JSON object with the item's fields, and one more member for the metadata.
 *
 *   { "title": "tea", "likes": 3, "$tabring": {
 *       "v": 1,
 *       "seen": [stamp, …],
 *       "fields": [[name, checksum of the value above, stamp]  or  [name, checksum, [[stamp, counted, value], …]], …],
 *       "sets": [[name, [the tags of each element above, …]], …],
 *       "longSets": [[name, packed tags: see tag-format.ts], …],
 *       "arrays": [[name, base, [the stamps of further writes, …], packed tags], …],
 *       "horizons": [stamp with a device as its editor, …], "removedAt": time, "seededAt": time,
 *       "checked": [[name, value]  or  [name], …]: the fields that differ in what the author's schema has accepted,
 *       "counters", "steps" and "gaps": see counter-format.ts; "counted": see count-since.ts } }
 *
 * The invariant: the fields at the top level are the truth. A program that knows nothing of collections may change them, and keep or drop
 * the metadata. The checksums show which fields it has changed, and each such change counts as a *foreign* write.
 */
import * as v from '../../wire/validation/valibot.ts';
import {
  changedFields,
  checksumText,
  type Fields,
  fieldOf,
  isDeeperThan,
  isRecord,
  isSameJson,
  patched,
} from '../json.ts';
import { collectionLimits } from '../limits.ts';
import { textsOf } from './arrays.ts';
import { countedIn, countedSchema, readCounted, storedCounted } from './count-since.ts';
import { countersIn, countersSchema, stampSchema, storedCounters, sumSchema, timeSchema } from './counter-format.ts';
import { createdAt, keepFirstCreation } from './initial-values.ts';
import {
  emptyItem,
  fieldsOf,
  firstSeededAt,
  hasSeededValues,
  hasSeen,
  type Item,
  isSeeded,
  mergeItems,
  noteSeen,
  noteShown,
  seenStampsOf,
  sharedBaseOf,
  timeAfter,
  type Write,
} from './item.ts';
import { tombstone } from './markers.ts';
import { isSeedEditor, type Stamp, seededStamp, seedStamp, stampIn, stampText } from './stamp.ts';
import { type PackedTags, packed, packedTagsSchema, unpacked } from './tag-format.ts';
import { stampsIn } from './tagged-set.ts';
import { keepIncrementsApart } from './unrelated-items.ts';

const metadataName = '$tabring';
const formatVersion = 1;
/** How many levels deeper than at the top level the metadata has a value. */
const metadataDepth = 5;
/** A text of up to this length cannot be deep enough to overflow a stack, so a tab that loads a collection does not measure it. */
const shortTextLength = 1000;
/** A set of up to so many elements has plain tags. */
const shortSetLength = 32;

/** A field with the name of the metadata is stored with one more `$`, and so is each name that it could then be taken for. */
const escaped = (name: string): string => (/^\$+tabring$/.test(name) ? `$${name}` : name);
const unescaped = (name: string): string => (/^\$\$+tabring$/.test(name) ? name.slice(1) : name);

const setsSchema = v.optional(v.array(v.strictTuple([v.string(), packedTagsSchema])));
const writeSchema = v.strictTuple([stampSchema, sumSchema, v.unknown()]);
const checkedSchema = v.array(v.union([v.strictTuple([v.string()]), v.strictTuple([v.string(), v.unknown()])]));
const metadataSchema = v.object({
  v: v.literal(formatVersion),
  seen: v.array(stampSchema),
  fields: v.array(v.strictTuple([v.string(), v.string(), v.union([stampSchema, v.array(writeSchema)])])),
  sets: setsSchema,
  longSets: setsSchema,
  arrays: v.optional(v.array(v.strictTuple([v.string(), v.string(), v.array(stampSchema), packedTagsSchema]))),
  horizons: v.optional(v.array(stampSchema)),
  removedAt: v.optional(timeSchema),
  seededAt: v.optional(timeSchema),
  checked: v.optional(checkedSchema),
  counted: v.optional(countedSchema),
  ...countersSchema.entries,
});
type Metadata = v.InferOutput<typeof metadataSchema>;

/** `checked`: as in an `Edit`. */
export function textOf(item: Item, checked?: Fields): string {
  const shown = fieldsOf(item);
  const fields = Object.entries(shown);
  const metadata: Metadata = {
    v: formatVersion,
    seen: seenStampsOf(item).map(stampText),
    fields: fields.map(([name, value]) => [name, checksumText(value), storedWrites(item, name, value)]),
    ...storedCounters(item.counters),
  };
  for (const [name, value] of fields) storeTags(metadata, item, name, value);
  if (item.horizons.size > 0)
    metadata.horizons = Array.from(item.horizons, ([editor, time]) => stampText({ editor, time }));
  if (item.removedAt > 0) metadata.removedAt = item.removedAt;
  if (item.seededAt > 0) metadata.seededAt = item.seededAt;
  const counted = storedCounted(item);
  if (counted.length > 0) metadata.counted = counted;
  const unchecked = checked ? changedFields(checked, shown) : [];
  if (checked && unchecked.length > 0)
    metadata.checked = unchecked.map((name) => (Object.hasOwn(checked, name) ? [name, checked[name]] : [name]));
  const mayCollide = fields.some(([name]) => name.startsWith('$'));
  const members = mayCollide ? Object.fromEntries(fields.map(([name, value]) => [escaped(name), value])) : shown;
  return JSON.stringify({ ...members, [metadataName]: metadata });
}

/** Most fields have one write, whose value is the one at the top level. */
function storedWrites({ fields, counters }: Item, name: string, topValue: unknown): Metadata['fields'][number][2] {
  const writes = fields.get(name) ?? [];
  const [only] = writes;
  if (only?.base !== undefined) return stampText(only.stamp);
  if (only && writes.length === 1 && !counters.has(name) && isSameJson(only.value, topValue))
    return stampText(only.stamp);
  return writes.map(({ stamp, counted, value }) => [stampText(stamp), counted, value]);
}

function storeTags(metadata: Metadata, item: Item, name: string, value: unknown): void {
  const tags = item.tags.get(name);
  if (tags === undefined || !Array.isArray(value)) return;
  const writes = item.fields.get(name) ?? [];
  const lists = textsOf(value).map((text) => tags.get(text) ?? []);
  const base = sharedBaseOf(writes);
  const further = writes.slice(1).map(({ stamp }) => stampText(stamp));
  if (base !== undefined) metadata.arrays = [...(metadata.arrays ?? []), [name, base, further, packed(lists)]];
  else if (lists.length > shortSetLength) metadata.longSets = [...(metadata.longSets ?? []), [name, packed(lists)]];
  else metadata.sets = [...(metadata.sets ?? []), [name, lists]];
}

interface Sibling {
  readonly fields: Fields;
  /** Not checked yet. */
  readonly metadata: unknown;
}

/** Undefined if the text is no JSON object, or too deep. */
function siblingIn(text: string): Sibling | undefined {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isRecord(data)) return undefined;
  if (text.length > shortTextLength && isDeeperThan(data, collectionLimits.depth + metadataDepth)) return undefined;
  const metadata = fieldOf(data, metadataName);
  if (metadata === undefined) return { fields: data, metadata };
  const { [metadataName]: _, ...stored } = data;
  if (!Object.keys(stored).some((name) => name.startsWith('$$'))) return { fields: stored, metadata };
  const members = Object.entries(stored).map(([name, value]) => [unescaped(name), value]);
  return { fields: Object.fromEntries(members), metadata };
}

/** None if a tombstone stands beside nothing but seeds ([COLL-14]). */
function siblingsIn(texts: readonly string[]): Sibling[] {
  const siblings = texts.map(siblingIn).filter((sibling) => sibling !== undefined);
  return texts.includes(tombstone) && siblings.map(describedPartOf).every(isSeed) ? [] : siblings;
}

/** Whether the text is a seed that was never edited. */
export const isSeedText = (text: string): boolean => siblingsIn([text]).map(describedPartOf).some(isSeed);

/** Whether the item's id was ever seeded. It takes less time than `readItem`. */
export function wasSeeded(text: string): boolean {
  const { seen } = Object(siblingIn(text)?.metadata);
  return Array.isArray(seen) && seen.includes(stampText(seededStamp));
}

/** False if each field has one write. It takes less time than `readItem`. */
export const mayHaveRivals = (text: string): boolean => /",\[\["[0-9a-z]+\./.test(text);

/** Whether a collection has written the text. */
export const hasMetadata = (text: string): boolean => isRecord(siblingIn(text)?.metadata);

/** The fields that the author of a sibling has checked; undefined if they are the sibling's own. */
export function checkedFieldsIn(text: string): Fields | undefined {
  const { fields = {}, metadata } = siblingIn(text) ?? {};
  const parsed = v.safeParse(checkedSchema, Object(metadata).checked);
  return parsed.success ? patched(fields, Object.fromEntries(parsed.output)) : undefined;
}

/** The merged fields of a key's siblings; undefined if none is a JSON object. A single sibling needs no look at its metadata. */
export function readFields(texts: readonly string[]): Fields | undefined {
  const siblings = siblingsIn(texts);
  return siblings.length > 1 ? fieldsOf(mergeSiblings(siblings)) : siblings[0]?.fields;
}

/** The merge of a key's siblings; undefined if none is a JSON object. */
export function readItem(texts: readonly string[]): Item | undefined {
  const siblings = siblingsIn(texts);
  return siblings.length > 0 ? mergeSiblings(siblings) : undefined;
}

/** The part of a sibling that its metadata describes. Foreign fields are in `item.fields` without writes, which keeps their order. */
interface Described {
  readonly item: Item;
  readonly foreign: readonly (readonly [name: string, value: unknown])[];
}

const isSeed = ({ item, foreign }: Described): boolean =>
  foreign.length === 0 && item.seen.size > 0 && [...item.seen.keys()].every(isSeedEditor);

/** Whether an edit has created the item without knowing of a seed. A seed then counts as the item that existed before ([COLL-40]). */
const yieldsToSeeds = ({ item }: Described): boolean => createdAt(item) > 0 && !hasSeen(item, seededStamp);

/** Beside any other item, seeds only say that the id was seeded, and which values it began with if they are the earlier ones. */
function withoutSeeds(all: readonly Described[]): readonly Described[] {
  const others = all.filter((each) => !isSeed(each));
  if (others.length === all.length || others.every(yieldsToSeeds)) return all;
  const item = emptyItem();
  noteSeen(item, seededStamp);
  const seeded = others.map((each) => each.item).filter(hasSeededValues);
  const earlier = all.filter((each) => isSeed(each) && each.item.seededAt < firstSeededAt(seeded));
  for (const { fields, seen } of earlier.map((each) => each.item))
    for (const name of fields.keys()) {
      if (seeded.some((other) => other.fields.get(name)?.some(isSeeded))) continue;
      fields.delete(name);
      // A seed that has seen the field and lacks it would seem to have removed the seeded elements of a set.
      seen.delete(seedStamp(name).editor);
    }
  return [...others, ...earlier, { item, foreign: [] }];
}

function mergeSiblings(siblings: readonly Sibling[]): Item {
  const described = withoutSeeds(siblings.map(describedPartOf));
  const items = described.map(({ item }) => item);
  keepIncrementsApart(items);
  keepFirstCreation(items);
  // All stamps are made before the first is added, so that the order of the siblings does not matter.
  const foreignWrites = described.flatMap(({ item, foreign }) => {
    const time = timeAfter(item);
    return foreign.map(([name, value]) => ({ item, name, value, ...foreignStamp(items, name, value, time) }));
  });
  for (const { item, name, value, stamp, replaces } of foreignWrites) {
    item.fields.set(name, [{ stamp, value, ...countedIn(item.counters.get(name), value) }]);
    for (const each of [stamp, ...replaces]) noteSeen(item, each);
  }
  return mergeItems(items);
}

const foreignMark = '~';

/**
 * A foreign write is named after its content, so all tabs give it the same stamp. If no sibling has seen it, it replaces the foreign
 * writes of the field that an edit has merged earlier: most likely the same program has changed the field again.
 */
function foreignStamp(items: readonly Item[], name: string, value: unknown, time: number) {
  const stamp: Stamp = { editor: foreignMark + checksumText([name, value]), time };
  if (items.some((item) => hasSeen(item, stamp))) return { stamp, replaces: [] };
  const replaces = items
    .flatMap(({ fields }) => fields.get(name) ?? [])
    .map((write) => write.stamp)
    .filter((known) => known.editor.startsWith(foreignMark) && known.time <= time);
  return { stamp: replaces.length > 0 ? { editor: stamp.editor, time: time + 1 } : stamp, replaces };
}

/** Metadata that is damaged, or of a later format, is ignored: the sibling then counts as a plain object. */
function describedPartOf({ fields, metadata }: Sibling): Described {
  const parsed = v.safeParse(metadataSchema, metadata);
  const {
    seen = [],
    fields: stored = [],
    sets = [],
    longSets = [],
    arrays = [],
    horizons = [],
    removedAt = 0,
    seededAt = 0,
    counted = [],
    ...counters
  }: Partial<Metadata> = parsed.success ? parsed.output : {};
  const item = emptyItem();
  for (const text of seen) noteSeen(item, stampIn(text));
  for (const { editor: device, time } of horizons.map(stampIn)) item.horizons.set(device, time);
  item.removedAt = removedAt;
  item.seededAt = seededAt;
  for (const [name, counter] of countersIn(counters)) item.counters.set(name, counter);
  const storedByName = new Map(stored.map((field) => [field[0], field]));
  const foreign: [string, unknown][] = [];
  for (const [name, value] of Object.entries(fields)) {
    const [, checksum, known = []] = storedByName.get(name) ?? [];
    const writes = checksum === checksumText(value) ? writesIn(known, value) : [];
    item.fields.set(name, writes);
    if (typeof value === 'number' && item.counters.has(name)) noteShown(item, name, value);
    for (const { stamp } of writes) noteSeen(item, stamp);
    if (writes.length === 0) foreign.push([name, value]);
  }
  for (const [name, tags] of [...sets, ...longSets]) readTags(item, name, fieldOf(fields, name), tags);
  for (const [name, base, further, tags] of arrays) {
    const [write] = item.fields.get(name) ?? [];
    if (!write || !readTags(item, name, write.value, tags)) continue;
    const stamps = [write.stamp, ...further.map(stampIn)];
    item.fields.set(
      name,
      stamps.map((stamp) => ({ stamp, value: write.value, counted: 0, base })),
    );
  }
  readCounted(item, counted);
  return { item, foreign };
}

/** Returns whether the tags fit the array. Others are ignored. */
function readTags(item: Item, name: string, array: unknown, stored: unknown): boolean {
  if (!item.fields.get(name)?.length || !Array.isArray(array)) return false;
  const lists = unpacked(stored as PackedTags, array.length);
  if (lists === undefined) return false;
  item.tags.set(name, new Map(textsOf(array).map((text, at) => [text, lists[at] ?? []])));
  for (const stamp of stampsIn(lists)) noteSeen(item, stamp);
  return true;
}

function writesIn(stored: Metadata['fields'][number][2], topValue: unknown): Write[] {
  if (typeof stored === 'string') return [{ stamp: stampIn(stored), counted: 0, value: topValue }];
  return stored.map(([stamp, counted, value]) => ({ stamp: stampIn(stamp), counted, value }));
}
