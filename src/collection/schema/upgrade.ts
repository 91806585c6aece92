/**
 * Reads items through the application's `migrate`, while older pages go on editing them ([COLL-17]). Here `migrate` renames `name` to `title`:
 *
 *   edit                        stored fields               record                     a new page reads
 *   an old page adds the item   name: 'tea'                 none                       title: 'tea'
 *   a new page sets the title   name: 'tea', title: 'rum'   retired: { name: 'tea' }   title: 'rum'
 *   an old page sets the name   name: 'gin', title: 'rum'   retired: { name: 'tea' }   title: 'gin', with the conflict 'rum'
 *
 * The second edit stores the upgraded field beside the old one, with a hidden record of the old value. After the third, `name` differs from
 * the record, so an older page has changed it. The reader upgrades both old states, and applies their difference, `title` from 'tea' to
 * 'gin': a three-way merge. A counter or a set keeps both changes: if it was 10, a new page adds 1 and an old page adds 5, a new page reads 16.
 *
 * The invariant: reading depends only on the stored item, and old fields are removed only if the item has no room for them.
 */
import * as v from '../../wire/validation/valibot.ts';
import { elementChangeOf } from '../editing/element-change.ts';
import { keptOf, textsOf } from '../item/arrays.ts';
import { differingFields, type Fields, fieldOf, isRecord, isSameJson, omitted, patched, picked } from '../json.ts';

/** The field that has the records, oldest first. */
const recordsName = '$tabring.upgrades';

/** An item as it was before one upgrade. */
interface UpgradeRecord {
  /** The fields that only older pages use, with their values. */
  readonly retired: Fields;
  /** The old values of the fields that the upgrade has changed under the same name. */
  readonly replaced: Fields;
  /** The names of the fields that both versions use. */
  readonly shared: readonly string[];
  readonly added: readonly string[];
}

const fieldsSchema = v.pipe(v.unknown(), v.check(isRecord));
const names = v.array(v.string());
const recordsSchema = v.array(v.object({ retired: fieldsSchema, replaced: fieldsSchema, shared: names, added: names }));
const areRecords = (value: unknown): value is UpgradeRecord[] =>
  value !== undefined && v.safeParse(recordsSchema, value).success;

export type Migrate = (item: Record<string, unknown>) => unknown;

export const withoutRecords = (stored: Fields): Fields =>
  Object.hasOwn(stored, recordsName) ? omitted(stored, [recordsName]) : stored;

const namesOnlyIn = (one: Fields, other: Fields): string[] =>
  Object.keys(one).filter((name) => !Object.hasOwn(other, name));

const fieldsAfter = ({ shared, added }: UpgradeRecord): string[] => [...shared, ...added];

/** If both versions have written a field, the upgrade asks the item's metadata how to merge it. */
export interface Metadata {
  /** Whether the field is a counter or a set. */
  merges(name: string): boolean;
  /** The fields that have nothing but a seed's value. */
  seeded(): readonly string[];
}

/** One stored item as this version of the application reads it. */
export class Upgrade {
  readonly fields: Fields;
  /** Whether both versions have written one field. Only then does `fields` depend on the metadata. */
  readonly isEditedByBoth: boolean = false;
  readonly #migrate: Migrate;
  readonly #stored: Fields;
  /** The stored fields without those that are retired, and the result of `migrate` for them. */
  #input: Fields;
  #output: Fields;
  /** The records, with the present values of the retired fields. */
  readonly #records: UpgradeRecord[] = [];
  /** The values of the fields that an earlier `migrate` has failed to make. */
  #missed: Fields = {};
  readonly #overruled = new Map<string, unknown>();

  /** Throws what `migrate` throws. */
  constructor(stored: Fields, migrate: Migrate, metadata: Metadata) {
    this.#migrate = migrate;
    this.#stored = stored;
    this.#input = withoutRecords(stored);
    const found = fieldOf(stored, recordsName);
    const records = areRecords(found) ? found : [];
    const changes = records.flatMap((record, at) => this.#retire(record, records.slice(at + 1)));
    this.#output = { ...this.#run(this.#input), ...this.#missed };
    const hiding = this.#hidingSeeds(metadata);
    if (hiding.length > 0) {
      this.isEditedByBoth = true;
      this.#input = omitted(this.#input, hiding);
      this.#output = { ...this.#run(this.#input), ...this.#missed };
    }
    this.fields = this.#output;
    for (const { name, from, to } of changes) {
      const own = fieldOf(this.fields, name);
      const isEdited = !isSameJson(own, from);
      this.isEditedByBoth ||= isEdited;
      const areOfElements = () => [own, to].every((value) => from !== undefined && elementChangeOf(from, value));
      const merged = isEdited && (areOfElements() || metadata.merges(name)) ? withChange(own, from, to) : undefined;
      if (isEdited && merged === undefined) this.#overruled.set(name, own);
      this.fields = patched(this.fields, { [name]: merged ?? to });
    }
  }

  /** For each field that was written under its old and its new name: the value that does not show. */
  conflicts(): [name: string, value: unknown][] {
    const rivals = this.#rivals().flatMap(([old, name]) =>
      [old, name].map((each): [string, unknown] => [name, this.#input[each]]),
    );
    return [...this.#overruled, ...rivals].filter(
      ([name, value]) => value !== undefined && !isSameJson(value, fieldOf(this.fields, name)),
    );
  }

  /** Whether a stored upgrade has taken the old field with its present value. Its conflicts are then those of older pages. */
  hasSettled(name: string): boolean {
    return !Object.hasOwn(this.#input, name) && this.fields === this.#output;
  }

  /** The changes that store the upgrade. `shown`: the schema's output, whose missing fields are retired, too. */
  implied(shown: unknown): Fields {
    const [input, output] = [this.#input, this.#output];
    const earlier = this.#records.flatMap(({ retired }) => Object.keys(retired));
    const unused = [...namesOnlyIn(input, output), ...(isRecord(shown) ? namesOnlyIn(input, shown) : [])];
    const retired = omitted(picked(input, unused), earlier);
    const added = [...namesOnlyIn(output, input), ...this.#rivals().map(([, name]) => name)];
    const shared = omitted(input, [...unused, ...added]);
    const record = {
      retired,
      replaced: picked(shared, differingFields(input, output)),
      shared: Object.keys(shared),
      added,
    };
    const records = Object.keys(retired).length > 0 ? [...this.#records, record] : this.#records;
    const wanted = {
      ...omitted(this.#stored, namesOnlyIn(output, this.fields)),
      ...this.fields,
      ...(records.length > 0 && { [recordsName]: records }),
    };
    return this.#changesTo(wanted);
  }

  /** The changes that store the item as if this version had created it, without old fields and records. */
  impliedAlone(): Fields {
    return this.#changesTo(this.fields);
  }

  #changesTo(wanted: Fields): Fields {
    return Object.fromEntries(differingFields(wanted, this.#stored).map((name) => [name, fieldOf(wanted, name)]));
  }

  /** A field for which `migrate` gives undefined stays as it is, so `{ title: item.name }` does not harm a new item. */
  #run(fields: Fields): Fields {
    const result = this.#migrate(JSON.parse(JSON.stringify(fields)));
    if (!isRecord(result) || result instanceof Promise)
      throw new TypeError('migrate must return the item, and no promise');
    const members = Object.entries(result).map(([name, value]) => [
      name,
      value === undefined ? fieldOf(fields, name) : value,
    ]);
    return JSON.parse(JSON.stringify(Object.fromEntries(members)));
  }

  /** Takes the record's retired fields out of the input. Returns what older pages have changed since, in upgraded form. */
  #retire(record: UpgradeRecord, later: readonly UpgradeRecord[]) {
    const old = [record, ...later].reduceRight(
      (fields, { added, replaced }) => ({ ...omitted(fields, added), ...replaced }),
      this.#input,
    );
    const inUse = [...record.shared, ...later.flatMap(({ retired }) => Object.keys(retired))];
    const upgraded = this.#run(old);
    const consumed = namesOnlyIn(omitted(old, inUse), upgraded);
    const retired = picked(old, [...Object.keys(record.retired), ...consumed]);
    const known = [...Object.keys(this.#stored), ...[record, ...later].flatMap(fieldsAfter)];
    const fresh = Object.keys(omitted(upgraded, known));
    const shared = picked(old, record.shared);
    const missed = fresh.length > 0 ? picked(this.#missedBy(record, shared), fresh) : {};
    const changes = this.#changesSince(record, shared, retired);
    // Once an edit has stored these fields, their absence is a removal.
    const made = fresh.filter((name) => Object.hasOwn(missed, name) || changes.some((change) => change.name === name));
    this.#missed = { ...this.#missed, ...missed };
    this.#input = omitted(this.#input, consumed);
    this.#records.push({ ...record, retired, added: [...record.added, ...made] });
    return changes;
  }

  /** What this `migrate` makes of the retired fields that the record's upgrade has made nothing of, as when it was mended since. */
  #missedBy(record: UpgradeRecord, shared: Fields): Fields {
    const old = { ...shared, ...record.retired };
    const upgraded = this.#run(old);
    // If an added field was renamed since, nothing says which old field it came from.
    if (!record.added.every((name) => Object.hasOwn(upgraded, name))) return {};
    const missed = namesOnlyIn(record.retired, upgraded)
      .map((name) => this.#madeOf(name, old, upgraded))
      .filter((made) => !made.some((name) => fieldsAfter(record).includes(name)));
    return picked(upgraded, missed.flat());
  }

  /** The upgraded fields that depend on this old one. None if `migrate` cannot do without it. */
  #madeOf(name: string, old: Fields, upgraded: Fields): string[] {
    try {
      return differingFields(upgraded, this.#run(omitted(old, [name])));
    } catch {
      return [];
    }
  }

  #changesSince(record: UpgradeRecord, shared: Fields, retired: Fields) {
    if (isSameJson(retired, record.retired)) return [];
    const [before, now] = [this.#run({ ...shared, ...record.retired }), this.#run({ ...shared, ...retired })];
    return differingFields(before, now)
      .filter((name) => !Object.hasOwn(retired, name))
      .map((name) => ({ name, from: fieldOf(before, name), to: fieldOf(now, name) }));
  }

  /** The fields that are stored under their old and their new name without a record, as when an older page has edited a new item. */
  #rivals(among: readonly string[] = Object.keys(this.#input)): [old: string, name: string][] {
    const kept = among.filter((name) => Object.hasOwn(this.#input, name) && Object.hasOwn(this.#output, name));
    return namesOnlyIn(this.#input, this.#output).flatMap((old) =>
      kept.filter((name) => this.#renames(old, name)).map((name): [string, string] => [old, name]),
    );
  }

  /** The seeded fields that would hide what the room has under their old names ([COLL-14]). */
  #hidingSeeds({ seeded }: Metadata): string[] {
    if (namesOnlyIn(this.#input, this.#output).length === 0) return [];
    // A seeded field that `migrate` renames too is one of the old version.
    const isRenamed = (name: string): boolean =>
      Object.keys(this.#output).some((other) => other !== name && this.#renames(name, other));
    return this.#rivals(seeded()).flatMap(([, name]) => (isRenamed(name) ? [] : name));
  }

  #renames(old: string, name: string): boolean {
    const probe = recordsName;
    try {
      return fieldOf(this.#run(patched(this.#input, { [old]: probe, [name]: undefined })), name) === probe;
    } catch {
      return false;
    }
  }
}

/** A counter or a set with the change that an older page has made. Undefined if the values are neither. */
function withChange(own: unknown, from: unknown, to: unknown): unknown {
  if (typeof own === 'number' && typeof from === 'number' && typeof to === 'number') return own + (to - from);
  if (!Array.isArray(own) || !Array.isArray(from) || !Array.isArray(to)) return undefined;
  const without = (all: unknown[], some: unknown[]) => {
    const texts = new Set(textsOf(some));
    return keptOf(all, (text) => !texts.has(text));
  };
  return [...without(own, without(from, to)), ...without(to, [...from, ...own])];
}
