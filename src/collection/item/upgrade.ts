/**
 * Reads an item through the application's `migrate` ([COLL-17]). Its values lie under the writes and changes of a field. Here it renames
 * `votes` to `likes`:
 *
 *   entries of `votes`      of `likes`       the page reads
 *   10, and an increment    none             likes: 11
 *   10, and an increment    an increment     likes: 12
 *   a write of 20           a write of 0     likes: 0, with the conflict 20
 *
 * A write of `likes` drops the `votes` that it has seen (editing/upgrade-writes.ts), so the last line needs a concurrent edit.
 */
import { differingFields, type Fields, fieldOf, isRecord, isSameJson, omitted } from '../json.ts';
import {
  distinctLosers,
  fieldIn,
  fieldsOf,
  type Loser,
  type Losers,
  losersIn,
  losersOf,
  withChanges,
  writesOf,
} from './field.ts';
import { oldDefaultYields, withoutRecords, withRecordsApplied } from './format-1/upgrades.ts';
import { emptyItem, type Item, isChange, isUsers, isWrite } from './item.ts';
import { hasOnlyWrites, mayHaveConflicts, readFields, readItem } from './item-format.ts';
import { automaticName, type Stamp } from './stamp.ts';

export type Migrate = (item: Record<string, unknown>) => unknown;

/** A field for which `migrate` gives undefined stays as it is, so `{ title: item.name }` does not harm a new item. */
function run(migrate: Migrate, fields: Fields): Fields {
  const result = migrate(JSON.parse(JSON.stringify(fields)));
  if (!isRecord(result) || result instanceof Promise)
    throw new TypeError('migrate must return the item, not a promise');
  const members = Object.entries(result).map(([name, value]) => [
    name,
    value === undefined ? fieldOf(fields, name) : value,
  ]);
  return JSON.parse(JSON.stringify(Object.fromEntries(members)));
}

export class Upgrade {
  /** The item, without the records of format 1. */
  readonly item: Item;
  readonly stored: Fields;
  readonly fields: Fields;
  /** The stored fields that this version does not have. */
  readonly oldNames: readonly string[];
  /** The values that `migrate` gives to stored fields which have no write of their own. */
  readonly supplied = new Map<string, unknown>();
  readonly #migrate: Migrate;
  readonly #results = new Map<string, Fields>();

  /** Throws what `migrate` throws. `stamp`: for the entries that replace the records. */
  constructor(given: Item, migrate: Migrate, stamp: Stamp = { time: 1, editor: automaticName('') }) {
    const item = withRecordsApplied(given, (fields) => run(migrate, fields), stamp);
    const stored = fieldsOf(item);
    [this.item, this.stored, this.#migrate] = [item, stored, migrate];
    const names = Object.keys(stored);
    const unwritten = names.filter((name) => !this.#isWritten(name));
    for (const name of [...unwritten, ...names.filter((name) => this.#yieldsToOldField(name))]) {
      const value = fieldOf(this.#without(name), name) ?? fieldOf(this.#without(name, ...unwritten), name);
      if (value !== undefined) this.supplied.set(name, value);
    }
    const output = run(migrate, omitted(stored, [...this.supplied.keys()]));
    const changed = Array.from(this.supplied, ([name, value]) => {
      const field = fieldIn(item, name);
      return [name, withChanges(field, { ...writesOf(field)[0], value })];
    });
    const fields = { ...output, ...Object.fromEntries(changed) };
    this.oldNames = names.filter((name) => !Object.hasOwn(fields, name) || this.#hasReturned(name));
    this.fields = omitted(fields, this.oldNames);
  }

  /** The result for the stored fields without these; empty if `migrate` cannot do without them. */
  #without(...names: readonly string[]): Fields {
    const key = JSON.stringify(names);
    const result = this.#results.get(key) ?? this.#tried(omitted(this.stored, names));
    this.#results.set(key, result);
    return result;
  }

  #tried(fields: Fields): Fields {
    try {
      return run(this.#migrate, fields);
    } catch {
      return {};
    }
  }

  /** Also if a user has unset the field, and it has changes since. */
  #isWritten(name: string): boolean {
    const [write] = writesOf(fieldIn(this.item, name));
    if (write === undefined || write.kind === 'supplied') return false;
    return write.value !== undefined || (isUsers(write) && Object.hasOwn(this.stored, name));
  }

  #isUsers(name: string): boolean {
    return fieldIn(this.item, name).entries.some(isUsers);
  }

  /** Whether `migrate` makes other fields of this one. */
  #feedsOthers(name: string): boolean {
    return differingFields(this.#without(), this.#without(name)).some((other) => other !== name);
  }

  /** A default does not hide what a user has written under the field's old name. */
  #yieldsToOldField(name: string): boolean {
    const field = fieldIn(this.item, name);
    const [write] = writesOf(field);
    if (write?.kind !== 'default') return false;
    const yields = oldDefaultYields(write.stamp, field.counter !== undefined || field.entries.some(isChange));
    const old = Object.keys(omitted(this.stored, Object.keys(this.#without()))).filter(
      (each) => yields ?? this.#isUsers(each),
    );
    return this.#sourcesAmong(old, name).length > 0 && !this.#feedsOthers(name);
  }

  /** A `migrate` that tests for the new name leaves an old field alone that an older page has written beside its drop. */
  #hasReturned(name: string): boolean {
    if (!fieldIn(this.item, name).entries.some((entry) => isWrite(entry) && entry.value === undefined)) return false;
    const isRenamedTo = (other: string): boolean =>
      Object.hasOwn(this.#without(other), other) && !Object.hasOwn(this.#without(other), name);
    return Object.keys(this.stored).some(isRenamedTo);
  }

  #sourcesAmong(oldNames: readonly string[], name: string): string[] {
    return oldNames.filter(
      (old) => old !== name && !isSameJson(fieldOf(this.#without(name), name), fieldOf(this.#without(name, old), name)),
    );
  }

  /** The old fields from which `migrate` makes this one, unless it is stored. */
  sourcesOf(name: string): string[] {
    return this.#sourcesAmong(this.oldNames, name);
  }

  /** Whether `migrate` changes the field's written value. */
  converts(name: string): boolean {
    return (
      !this.supplied.has(name) &&
      this.#isWritten(name) &&
      !isSameJson(fieldOf(this.stored, name), fieldOf(this.fields, name))
    );
  }

  /** Under the names of this version. An old field that stands beside a write of its new name has lost against it. */
  losers(): Losers {
    const losers = new Map<string, Loser[]>();
    const add = (name: string, { origin }: Pick<Loser, 'origin'>, value: unknown): void => {
      const all = distinctLosers([...(losers.get(name) ?? []), { value, origin }], fieldOf(this.fields, name));
      if (all.length > 0) losers.set(name, all);
    };
    const writerOf = (name: string) =>
      fieldIn(this.item, name)
        .entries.filter((entry) => isUsers(entry) && entry.kind !== 'lost')
        .map(({ stamp }) => ({ origin: stamp }))
        .slice(-1);
    for (const name of new Set([...Object.keys(this.fields), ...this.item.fields.keys()])) {
      if (this.oldNames.includes(name)) continue;
      const converted = (value: unknown): unknown => fieldOf(this.#tried({ ...this.stored, [name]: value }), name);
      for (const loser of losersOf(fieldIn(this.item, name)))
        add(name, loser, this.converts(name) ? converted(loser.value) : loser.value);
      const sources = this.sourcesOf(name);
      const isHidden = sources.length > 0 && this.#isWritten(name) && !this.supplied.has(name);
      if (isHidden && !this.#feedsOthers(name))
        for (const own of writerOf(name)) add(name, own, fieldOf(this.stored, name));
      for (const old of sources) {
        if (isHidden) for (const writer of writerOf(old)) add(name, writer, fieldOf(this.#without(name), name));
        for (const loser of losersOf(fieldIn(this.item, old)))
          add(name, loser, fieldOf(this.#tried({ ...omitted(this.stored, [name]), [old]: loser.value }), name));
      }
    }
    return losers;
  }
}

/** Reads the siblings of a key as this version of the application has them. */
export class ItemReader {
  readonly migrate: Migrate | undefined;
  readonly #errors = new WeakMap<Fields, { readonly error: unknown }>();

  constructor(migrate?: Migrate) {
    this.migrate = migrate;
  }

  /** What `migrate` has thrown for these fields. They are then the stored ones, so that an edit can repair them. */
  failureOf(fields: Fields): { readonly error: unknown } | undefined {
    return this.#errors.get(fields);
  }

  /** For fields without metadata, such as those after an edit that has no put yet. */
  upgraded(fields: Fields, upgrade = (migrate: Migrate) => run(migrate, fields)): Fields {
    try {
      return this.migrate ? upgrade(this.migrate) : fields;
    } catch (error) {
      this.#errors.set(fields, { error });
      return fields;
    }
  }

  /** `fields` is undefined if there is no item. `isPlain`: whether `losersOf` would surely find none. */
  read(texts: readonly string[]): { fields: Fields | undefined; isPlain: boolean } {
    const stored = readFields(texts);
    const fields = stored && withoutRecords(stored);
    if (!fields || !this.migrate) return { fields, isPlain: !fields || !mayHaveConflicts(texts) };
    const output = fields === stored && hasOnlyWrites(texts) ? this.upgraded(fields) : undefined;
    if (output && this.#hidesNothing(fields, output)) return { fields: output, isPlain: true };
    const item = readItem(texts);
    let isPlain = !mayHaveConflicts(texts);
    const upgraded = (migrate: Migrate): Fields => {
      const upgrade = new Upgrade(item ?? emptyItem(), migrate);
      isPlain &&= upgrade.oldNames.length === 0 && fields === stored;
      return upgrade.fields;
    };
    return { fields: this.upgraded(fields, upgraded), isPlain };
  }

  /** Whether each stored field shows as it is, or counts for the output. The metadata then has nothing to decide. */
  #hidesNothing(stored: Fields, output: Fields): boolean {
    return Object.keys(stored).every((name) =>
      Object.hasOwn(output, name)
        ? isSameJson(stored[name], output[name])
        : !isSameJson(this.upgraded(omitted(stored, [name])), output),
    );
  }

  losersOf(texts: readonly string[]): Losers {
    const item = readItem(texts);
    if (item === undefined) return new Map();
    try {
      if (this.migrate) return new Upgrade(item, this.migrate).losers();
    } catch {
      // The list reports the item as invalid.
    }
    return losersIn(item);
  }
}
