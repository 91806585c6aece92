/**
 * Reads the metadata of Tabring 1 and 2 ([COLL-48]). It merges the old siblings of a key, and turns the result into entries. No code outside
 * this folder knows the format, and no edit writes it. A value without metadata is an old item whose fields are all foreign.
 *
 *   "v": 1, "seen" and "counters": see seen-format.ts, "seededAt": time,
 *   "fields": [[name, checksum of the value, stamp]  or  [name, checksum, [[stamp, counted, value], …]], …],
 *   "sets" and "longSets": [[name, tags], …], "arrays": [[name, base, [the stamps of further writes, …], tags], …],
 *   "counted": [[name, stamp of a write, [[device, sum], …]], …]
 */
import * as v from '../../../wire/validation/valibot.ts';
import { checksumText, isSameJson } from '../../json.ts';
import { checksumsOf } from '../arrays.ts';
import { countedIn } from '../count-since.ts';
import { totalOf } from '../counter.ts';
import { shownIn } from '../field.ts';
import { type Entry, emptyItem, type Item, type WriteKind } from '../item.ts';
import { hasSeen, noteSeen, seenStampsOf } from '../seen.ts';
import { countedBySchema, readSeen, seenSchema, stampSchema, sumSchema, timeSchema } from '../seen-format.ts';
import type { Described, Sibling } from '../sibling.ts';
import { automaticName, compareStamps, foreignName, type Stamp, stampIn, stampText } from '../stamp.ts';
import { mergeOldItems, valuesOf } from './merge.ts';
import {
  createdAt,
  emptyOldItem,
  isInitial,
  isOfSeed,
  isSet,
  isWeak,
  type OldItem,
  type OldWrite,
  seededStamp,
} from './old-item.ts';
import { isSeed, keepFirstCreation, keepIncrementsApart, withoutSeeds } from './origins.ts';
import { isWildcard, type PackedTags, packedTagsSchema, stampOf, stampsIn, type Tags, unpacked } from './tags.ts';
import { recordsName, setMark } from './upgrades.ts';

const setsSchema = v.optional(v.array(v.strictTuple([v.string(), packedTagsSchema])));
const writeSchema = v.strictTuple([stampSchema, sumSchema, v.unknown()]);
const metadataSchema = v.object({
  v: v.literal(1),
  ...seenSchema.entries,
  fields: v.array(v.strictTuple([v.string(), v.string(), v.union([stampSchema, v.array(writeSchema)])])),
  sets: setsSchema,
  longSets: setsSchema,
  arrays: v.optional(v.array(v.strictTuple([v.string(), v.string(), v.array(stampSchema), packedTagsSchema]))),
  seededAt: v.optional(timeSchema),
  counted: v.optional(v.array(v.strictTuple([v.string(), stampSchema, countedBySchema]))),
});
type Metadata = v.InferOutput<typeof metadataSchema>;

/** False if each field has one write. */
export const mayHaveOldConflicts = (text: string): boolean =>
  text.includes('{"v":1,') && /",\[\["[0-9a-z]+\.[^"]+",/.test(text);

/** The caller adds the foreign writes to `described`, and then asks for the merge. */
export function format1Of(siblings: readonly Sibling[]): { described: readonly Described<OldItem>[]; merged(): Item } {
  const all = siblings.map(describedPartOf);
  const [isEdited, described] = [!all.every(isSeed), withoutSeeds(all)];
  const items = described.map(({ item }) => item);
  keepIncrementsApart(items);
  keepFirstCreation(items);
  return { described, merged: () => itemOf(mergeOldItems(items), isEdited) };
}

/** Metadata that is damaged, or of a later format, is ignored. */
function describedPartOf({ fields, metadata }: Sibling): Described<OldItem> {
  const parsed = v.safeParse(metadataSchema, metadata);
  const stored: Metadata = parsed.success ? parsed.output : { v: 1, seen: [], fields: [] };
  const item = { ...emptyOldItem(), seededAt: stored.seededAt ?? 0 };
  readSeen(item, stored);
  const byName = new Map(stored.fields.map((field) => [field[0], field]));
  for (const [name, top] of Object.entries(fields)) {
    const [, checksum, known = []] = byName.get(name) ?? [];
    const listed = checksum !== checksumText(top) ? [] : typeof known === 'string' ? [[known, 0, top] as const] : known;
    const total = totalOf(item.counters.get(name));
    const writes = listed.map(([stamp, counted, value], at): OldWrite => {
      const countedBy = stored.counted?.find((each) => each[0] === name && each[1] === stamp)?.[2];
      const isRounded =
        at === 0 && typeof top === 'number' && typeof value === 'number' && value + (total - counted) !== top;
      return {
        stamp: stampIn(stamp),
        value,
        counted,
        ...(countedBy && { countedBy }),
        ...(isRounded && { shown: { number: top, total } }),
      };
    });
    item.fields.set(name, writes);
    for (const { stamp } of writes) noteSeen(item, stamp);
  }
  const readTags = (name: string, tags: unknown): boolean => {
    const array = item.fields.get(name)?.length ? fields[name] : undefined;
    const lists = Array.isArray(array) && unpacked(tags as PackedTags, array.length);
    if (!lists) return false;
    item.tags.set(name, new Map(checksumsOf(array).map((element, at) => [element, lists[at] ?? []])));
    for (const stamp of stampsIn(lists)) noteSeen(item, stamp);
    return true;
  };
  for (const [name, tags] of [...(stored.sets ?? []), ...(stored.longSets ?? [])]) readTags(name, tags);
  for (const [name, base, further, tags] of stored.arrays ?? []) {
    const [write] = item.fields.get(name) ?? [];
    if (!write || !readTags(name, tags)) continue;
    const stamps = [write.stamp, ...further.map(stampIn)];
    item.fields.set(
      name,
      stamps.map((stamp) => ({ stamp, value: write.value, counted: 0, base })),
    );
  }
  return { item, foreign: Object.entries(fields).filter(([name]) => item.fields.get(name)?.length === 0) };
}

const renamed = (stamp: Stamp): Stamp =>
  stamp.editor.startsWith('==') ? { ...stamp, editor: automaticName(stamp.editor) } : stamp;

const kindOf = (stamp: Stamp): WriteKind =>
  isOfSeed(stamp) || isInitial(stamp) ? 'default' : isWeak(stamp) ? 'implied' : 'edit';

/** Each device makes the same entries of an old put, so they merge as one. */
function itemOf(old: OldItem, isEdited: boolean): Item {
  const { horizons, removedAt, counters } = old;
  const item = { ...emptyItem(), horizons, removedAt, counters, isEdited, isSeeded: hasSeen(old, seededStamp) };
  const isMark = ({ editor }: Stamp): boolean => /^(!$|!!|!&|![0-9a-z]+:|==@)/.test(editor);
  for (const stamp of seenStampsOf(old)) if (!isMark(stamp)) noteSeen(item, renamed(stamp));
  for (const name of old.fields.keys()) item.fields.set(name, entriesOf(old, name));
  const hasSeeds =
    !isEdited || [...item.fields.values()].flat().some(({ stamp }) => stamp.time === 1 && isOfSeed(stamp));
  const time = hasSeeds ? old.seededAt : createdAt(old);
  const kind = hasSeeds || time > 0 ? 'default' : 'creation';
  return { ...item, start: { kind, stamp: { time, editor: foreignName('') } } };
}

function entriesOf(old: OldItem, name: string): Entry[] {
  const [writes = [], tags, counter] = [old.fields.get(name), old.tags.get(name), old.counters.get(name)];
  const [values, stamp = seededStamp] = [valuesOf(old, name), writes[0]?.stamp];
  const [shown] = values;
  const isMerged = (at: number): boolean => tags !== undefined && Array.isArray(shown) && Array.isArray(values[at]);
  const entries: Entry[] = writes
    .filter((_, at) => !isMerged(at))
    .map(({ stamp, value, counted, countedBy }) => ({
      kind: kindOf(stamp),
      stamp: renamed(stamp),
      value,
      counted,
      ...(countedBy && { countedBy }),
    }));
  if (tags && Array.isArray(shown)) entries.push(...arrayEntriesOf(shown, tags, stamp));
  const isLastAdd = (entry: Entry): boolean => entry.kind === 'add' && compareStamps(entry.stamp, stamp) === 0;
  if (isSet(writes) && Array.isArray(shown) && old.fields.has(recordsName)) entries.push(setMark(stamp));
  // This entry says that the elements have changed, even if none was added. A seed is then no longer a bare default.
  else if (tags && (entries.some((entry) => isOfSeed(entry.stamp)) || !(isWeak(stamp) || entries.some(isLastAdd))))
    entries.push({ kind: 'removal', stamp, checksum: '!' });
  const read = shownIn({ entries, counter });
  if (isSameJson(read, shown)) return entries;
  if (writes[0]?.shown && typeof read === 'number')
    return [...entries, { kind: 'increment', stamp: renamed(stamp), rounding: [read, Number(shown)] }];
  // The new order of writes would show another value.
  const lost = writes.flatMap((write, at): Entry[] =>
    at > 0 && !isWeak(write.stamp)
      ? [{ kind: 'lost', stamp: renamed(stamp), origin: write.stamp, value: values[at] }]
      : [],
  );
  return [{ kind: kindOf(stamp), stamp: renamed(stamp), value: shown, ...countedIn(counter, shown) }, ...lost];
}

/** The array is a write of the put that it began with, which keeps its order. Each other tag is an `add`. `latest`: the field's last write. */
function arrayEntriesOf(array: unknown[], tags: Tags, latest: Stamp): Entry[] {
  const wholes = new Set([...tags.values()].flat().filter(isWildcard));
  const [whole = stampText(latest)] = wholes.size === 1 ? wholes : [];
  const entries: Entry[] = [];
  let place = 0;
  for (const [checksum, value] of new Map(checksumsOf(array).map((each, at) => [each, array[at]]))) {
    const stamps = (tags.get(checksum) ?? []).filter((tag) => !isWildcard(tag)).map(stampOf);
    if (stamps.length > 0) place = Math.max(place + 1, Math.min(...stamps.map(({ time }) => time)));
    for (const stamp of stamps) entries.push({ kind: 'add', stamp, value, checksum, place });
  }
  const stamp = stampOf(whole);
  const isOnlyAdded = wholes.size === 0 && tags.size === array.length;
  return [
    {
      kind: isOnlyAdded ? 'implied' : kindOf(stamp),
      stamp: renamed(stamp),
      value: isOnlyAdded ? [] : array,
      counted: 0,
    },
    ...entries,
  ];
}
