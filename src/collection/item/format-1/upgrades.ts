/**
 * In format 1, an edit of a field that `migrate` had made kept the old fields, with a record of their values in a hidden field. If an old
 * field differs from its record, an older page has changed it since. That change then counts on top of the new field ([COLL-48]).
 */
import * as v from '../../../wire/validation/valibot.ts';
import { differingFields, type Fields, fieldOf, isRecord, isSameJson, omitted, patched, picked } from '../../json.ts';
import { checksumsOf, keptOf } from '../arrays.ts';
import { countedIn } from '../count-since.ts';
import { fieldIn, fieldsOf, losersOf, writesOf } from '../field.ts';
import type { Entry, Item } from '../item.ts';
import type { Stamp } from '../stamp.ts';

/** The field that has the records, oldest first. */
export const recordsName = '$tabring.upgrades';

const fieldsSchema = v.custom<Fields>(isRecord);
const names = v.array(v.string());
/** `retired`: the fields that only older pages use. `replaced`: the old values of those that the upgrade has changed under the same name. */
const recordsSchema = v.array(v.object({ retired: fieldsSchema, replaced: fieldsSchema, shared: names, added: names }));
type UpgradeRecord = v.InferOutput<typeof recordsSchema>[number];
type Run = (fields: Fields) => Fields;

export const withoutRecords = (stored: Fields): Fields =>
  Object.hasOwn(stored, recordsName) ? omitted(stored, [recordsName]) : stored;

/** Whether a default hides behind the field's old name: an old seed does, and an old initial value does not. Undefined for other defaults. */
export const oldDefaultYields = ({ time }: Stamp, isChanged: boolean): boolean | undefined =>
  time > 2 ? undefined : time === 1 && !isChanged;

/** Says that `add` or `remove` has made the field a set. It hides no element. */
export const setMark = (stamp: Stamp): Entry => ({ kind: 'removal', stamp, checksum: '' });
const isSetMark = (entry: Entry): boolean => entry.kind === 'removal' && entry.checksum === '';

const namesOnlyIn = (one: Fields, other: Fields): string[] => Object.keys(omitted(one, Object.keys(other)));
const fieldsAfter = ({ shared, added }: UpgradeRecord): string[] => [...shared, ...added];

/** A copy of the item without the records and their old fields, or the item itself if it has none. Throws what `run` throws. */
export function withRecordsApplied(item: Item, run: Run, stamp: Stamp): Item {
  if (!item.fields.has(recordsName)) return item;
  const stored = fieldsOf(item);
  const parsed = v.safeParse(recordsSchema, stored[recordsName]);
  const records = parsed.success ? parsed.output : [];
  let input = withoutRecords(stored);
  let missed: Fields = {};
  const changes = records.flatMap((record, at) => {
    const later = records.slice(at + 1);
    const old = [record, ...later].reduceRight(
      (fields, { added, replaced }) => ({ ...omitted(fields, added), ...replaced }),
      input,
    );
    const upgraded = run(old);
    const inUse = [...record.shared, ...later.flatMap(({ retired }) => Object.keys(retired))];
    const consumed = namesOnlyIn(omitted(old, inUse), upgraded);
    // An edit of format 2 leaves an unset where it has dropped an old field.
    const dropped = picked(record.retired, [...item.fields.keys()]);
    const retired = { ...dropped, ...picked(old, [...Object.keys(record.retired), ...consumed]) };
    const shared = picked(old, record.shared);
    const fresh = Object.keys(omitted(upgraded, [...Object.keys(stored), ...[record, ...later].flatMap(fieldsAfter)]));
    if (fresh.length > 0) missed = { ...missed, ...picked(missedBy(record, shared, run), fresh) };
    input = omitted(input, consumed);
    if (isSameJson(retired, record.retired)) return [];
    const [before, now] = [run({ ...shared, ...record.retired }), run({ ...shared, ...retired })];
    return differingFields(before, now)
      .filter((name) => !Object.hasOwn(retired, name))
      .map((name) => ({ name, from: fieldOf(before, name), to: fieldOf(now, name) }));
  });
  const overruled = new Map<string, unknown>();
  let fields: Fields = { ...run(input), ...missed };
  for (const { name, from, to } of changes) {
    const own = fieldOf(fields, name);
    const merges =
      item.counters.has(name) ||
      fieldIn(item, name).entries.some(isSetMark) ||
      [own, to].every((each) => isOfElements(from, each));
    const merged = isSameJson(own, from) ? to : merges ? withChange(own, from, to) : undefined;
    if (merged === undefined && !isSameJson(own, from)) overruled.set(name, own);
    fields = patched(fields, { [name]: merged ?? to });
  }
  const applied = { ...item, fields: new Map(item.fields) };
  for (const name of differingFields(fields, stored)) {
    const [field, value] = [fieldIn(item, name), fieldOf(fields, name)];
    const origin = writesOf(field)[0]?.stamp ?? stamp;
    const losers = value === undefined ? [] : [{ value: overruled.get(name), origin }, ...losersOf(field)];
    const lost = losers.flatMap((loser): Entry[] =>
      loser.value === undefined ? [] : [{ ...loser, kind: 'lost', stamp }],
    );
    applied.fields.set(name, [{ kind: 'implied', stamp, value, ...countedIn(field.counter, value) }, ...lost]);
  }
  applied.fields.delete(recordsName);
  return applied;
}

/** The result of this `migrate` for the retired fields that the record's upgrade has ignored, as when `migrate` was fixed since. */
function missedBy(record: UpgradeRecord, shared: Fields, run: Run): Fields {
  const old = { ...shared, ...record.retired };
  const upgraded = run(old);
  // If an added field was renamed since, nothing says which old field it came from.
  if (!record.added.every((name) => Object.hasOwn(upgraded, name))) return {};
  const madeOf = (name: string): string[] => {
    try {
      return differingFields(upgraded, run(omitted(old, [name])));
    } catch {
      return [];
    }
  };
  const missed = namesOnlyIn(record.retired, upgraded).map(madeOf);
  return picked(upgraded, missed.filter((made) => !made.some((name) => fieldsAfter(record).includes(name))).flat());
}

function without(all: unknown[], some: unknown[]): unknown[] {
  const checksums = new Set(checksumsOf(some));
  return keptOf(all, (checksum) => !checksums.has(checksum));
}

/** Whether one array is the other with more strings or objects. */
const isOfElements = (one: unknown, other: unknown): boolean =>
  Array.isArray(one) &&
  Array.isArray(other) &&
  [...one, ...other].every((element) => typeof element === 'string' || typeof element === 'object') &&
  (isSameJson(one, without(other, without(other, one))) || isSameJson(other, without(one, without(one, other))));

/** A counter or a set with the change that an older page has made. Undefined if the values are neither. */
function withChange(own: unknown, from: unknown, to: unknown): unknown {
  if (typeof own === 'number' && typeof from === 'number' && typeof to === 'number') return own + (to - from);
  if (!Array.isArray(own) || !Array.isArray(from) || !Array.isArray(to)) return undefined;
  return [...without(own, without(from, to)), ...without(to, [...from, ...own])];
}
