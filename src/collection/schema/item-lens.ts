/**
 * Translates between the items of the model and those of the application.
 *
 *   read:  stored fields ─► migrate ─► schema ─► item
 *   plan:  edit ─► fitted to the schema ─► with the upgrade that it needs ─► edit for the model
 */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { type Edit, editedFields, writtenBy } from '../editing/edit.ts';
import { isWithinLimits } from '../editing/item-limits.ts';
import type { CollectionModel } from '../editing/model.ts';
import { InvalidItemError, MissingItemError } from '../errors.ts';
import { type Item, isSeeded, isSet, valuesOf } from '../item/item.ts';
import { mayHaveRivals, readFields, readItem, wasSeeded } from '../item/item-format.ts';
import { deviceOf } from '../item/stamp.ts';
import { differingFields, type Fields, fieldOf, frozen, isSameJson, picked } from '../json.ts';
import type { Losers } from '../list/conflict-list.ts';
import { fitEdit } from './fit-edit.ts';
import { fitCreation } from './initial-item.ts';
import { andThen, type Checked, type Checking, type Eventually, ItemSchema, validOutputOf } from './schema.ts';
import { type Migrate, Upgrade, withoutRecords } from './upgrade.ts';
import { setOnMerge, versionsIn } from './valid-version.ts';

export interface Plan<T> {
  readonly edit: Edit;
  /** The stored fields after the edit, and the item that they show as. */
  readonly valid?: { readonly fields: Fields; readonly item: T };
}

/** What the last check has found out about invalid stored fields. */
interface Invalid {
  readonly error: InvalidItemError;
  readonly siblings: readonly string[];
  /** The schema's input for the latest valid version. */
  version?: Fields;
}

type Model = Pick<
  CollectionModel<unknown>,
  'items' | 'unreadable' | 'preview' | 'siblingsOf' | 'conflicts' | 'rehearse'
>;

export class ItemLens<T> {
  readonly #model: Model;
  readonly #schema: ItemSchema<T>;
  readonly #migrate: Migrate | undefined;
  /** The result of the last check of stored fields whose upgrade depends on their metadata. */
  readonly #merged = new WeakMap<Fields, Fields>();
  readonly #invalid = new WeakMap<Fields, Invalid>();

  constructor(model: Model, schema: StandardSchemaV1<unknown, T> | undefined, migrate: Migrate | undefined) {
    this.#model = model;
    this.#schema = new ItemSchema(schema);
    this.#migrate = migrate;
  }

  /** Never throws or rejects. */
  check(id: string, stored: Fields): Eventually<Checked<T>> {
    const { fields, upgrade, error } = this.#read(id, stored);
    if (upgrade?.isEditedByBoth) this.#merged.set(stored, fields);
    return andThen(error ? { error } : this.#schema.check(id, fields), (checked: Checked<T>) => {
      if (checked.error) return this.#schema.run(id, this.#withStandIn(id, stored, checked.error));
      this.#invalid.delete(stored);
      return checked;
    });
  }

  *#withStandIn(id: string, stored: Fields, error: InvalidItemError): Checking<Checked<T>> {
    const invalid: Invalid = { error, siblings: this.#model.siblingsOf(id) };
    this.#invalid.set(stored, invalid);
    const found = yield* this.#firstValid(id, versionsIn(this.#model.rehearse(id)), stored);
    if (found === undefined) return { error };
    invalid.version = found.input;
    return { error: new InvalidItemError(id, error.issues, error.fields, 'merge'), standIn: { item: found.item } };
  }

  /** `refused`: stored fields that need no check. */
  *#firstValid(id: string, versions: readonly Fields[], refused: Fields) {
    for (const stored of versions.filter((version) => !isSameJson(version, refused))) {
      const { fields: input, error } = this.#read(id, stored);
      const checked: Checked<unknown> = error ? { error } : yield input;
      if (!checked.error) return { stored, input, item: checked.item as T };
    }
    return undefined;
  }

  /** Whether the same fields may read differently since their check: they are invalid and have other versions, or one has begun or ceased to merge. */
  isStale(id: string, stored: Fields): boolean {
    const invalid = this.#invalid.get(stored);
    if (invalid && !isSameJson(invalid.siblings, this.#model.siblingsOf(id))) return true;
    const checked = this.#merged.get(stored);
    return checked !== undefined && !isSameJson(checked, this.#read(id, stored).fields);
  }

  /** Of the item that the model shows. */
  isInvalid(id: string): Eventually<boolean> {
    const stored = this.#model.items.get(id);
    return stored !== undefined && andThen(this.check(id, stored), ({ error }) => error !== undefined);
  }

  /** The schema's input for the item that the model shows. */
  input(id: string): Fields | undefined {
    const stored = this.#model.items.get(id);
    return stored && this.#read(id, stored).fields;
  }

  /** The conflicts, each with whether `device` has written it. */
  losers(id: string, device: string): Losers {
    const siblings = this.#model.siblingsOf(id);
    if (!this.#migrate && siblings.length < 2 && !siblings.some(mayHaveRivals)) return new Map();
    const conflicts = Object.entries(this.conflicts(id));
    const item = conflicts.length > 0 ? readItem(siblings) : undefined;
    const isOwn = (name: string, value: unknown): boolean =>
      item?.fields
        .get(name)
        ?.some(({ stamp }, at) => deviceOf(stamp.editor) === device && isSameJson(valuesOf(item, name)[at], value)) ??
      false;
    return new Map(conflicts.map(([name, all]) => [name, all.map((value) => ({ value, isOwn: isOwn(name, value) }))]));
  }

  /** The conflicts of the model under the names of this version, and those between versions. */
  conflicts(id: string): Record<string, unknown[]> {
    const stored = this.#model.items.get(id) ?? {};
    const ofModel = this.#model.conflicts(id);
    const { fields, upgrade } = this.#read(id, stored);
    const conflicts = new Map<string, unknown[]>();
    const add = (name: string, value: unknown): void => {
      const known = conflicts.get(name) ?? [];
      if (value !== undefined && !known.some((each) => isSameJson(each, value))) conflicts.set(name, [...known, value]);
    };
    for (const [name, value] of upgrade?.conflicts() ?? []) add(name, value);
    for (const [storedName, values] of ofModel) {
      if (upgrade?.hasSettled(storedName)) continue;
      for (const value of values) {
        const other = this.#read(id, { ...stored, [storedName]: value });
        if (!other.error)
          for (const name of differingFields(other.fields, fields)) add(name, fieldOf(other.fields, name));
      }
    }
    return Object.fromEntries(conflicts);
  }

  /** `shown`: the item as the application could see it. Throws or rejects if the edit is refused. */
  plan(id: string, edit: Edit, shown: T | undefined): Eventually<Plan<T>> {
    if (edit.kind === 'delete') return { edit };
    return this.#schema.run(id, this.#planOrRefuse(id, edit, shown));
  }

  *#planOrRefuse(id: string, given: Edit, shown: T | undefined): Checking<Plan<T>> {
    const stored = this.#model.items.get(id);
    const invalid = stored && this.#invalid.get(stored);
    try {
      if (given.isUndo) return yield* this.#planUndo(id, given);
      if (given.kind !== 'set' || !stored || !invalid?.version || shown === undefined)
        return yield* this.#plan(id, given, shown);
      const edit = yield* setOnMerge(given, invalid.version, this.#read(id, stored).fields, invalid.error);
      return yield* this.#plan(id, edit, shown);
    } catch (error) {
      if (!(error instanceof InvalidItemError)) throw error;
      throw new InvalidItemError(id, error.issues, error.fields, invalid && given.kind !== 'set' ? 'repair' : 'edit');
    }
  }

  #withChecked(edit: Edit, checked: Fields | undefined): Edit {
    return this.#schema.isGiven ? { ...edit, checked } : edit;
  }

  *#plan(id: string, given: Edit, shown: T | undefined): Checking<Plan<T>> {
    const stored = this.#model.items.get(id);
    const saw = this.#model.siblingsOf(id);
    const read = stored && this.#read(id, stored);
    const initial = stored ? undefined : given.initial;
    // The put would replace a value that may be intact.
    if (initial && this.#model.unreadable.has(id)) throw new MissingItemError(id);
    const fitted = yield* initial ? fitCreation(id, given, initial) : fitEdit(id, given, read?.fields, shown);
    let edit: Edit = { ...fitted.edit, saw };
    if (stored && read?.upgrade && this.#needsUpgrade(id, stored, edit, read.fields, fitted.fields))
      edit = { ...edit, implied: { ...read.upgrade.implied(shown), ...edit.implied } };
    // The fields that only older pages use must not take the room of the item itself ([COLL-13]).
    if (read?.upgrade && writtenBy(edit).length > 0 && !isWithinLimits(editedFields(id, stored, edit) ?? {}))
      edit = { ...edit, implied: { ...read.upgrade.impliedAlone(), ...fitted.edit.implied } };
    if (this.#migrate && 'fields' in edit) {
      const edited = editedFields(id, stored, edit) ?? {};
      checkKept(id, picked(fitted.fields, writtenBy(edit)), this.#inputOf(id, edited, edit));
    }
    if (stored && edit.isBlind) edit = this.#withUnseenElements(id, edit);
    const fields = editedFields(id, stored, edit) ?? {};
    const input = this.#inputOf(id, fields, edit);
    const item = isSameJson(input, fitted.fields) ? fitted.item : yield* validOutputOf(input);
    yield* this.#checkAgain(id, edit, stored);
    edit = this.#withChecked(edit, fields);
    return read?.upgrade?.isEditedByBoth ? { edit } : { edit, valid: { fields, item: item as T } };
  }

  /** A deleted item comes back as it was, also if this page cannot read it. */
  *#planUndo(id: string, edit: Edit): Checking<Plan<T>> {
    if (edit.kind === 'set') {
      const versions = this.#schema.isGiven ? versionsIn(edit.saw ?? []) : [];
      const found = versions.length > 1 ? yield* this.#firstValid(id, [edit.fields, ...versions], {}) : undefined;
      return { edit: this.#withChecked(edit, found?.stored) };
    }
    const stored = this.#model.items.get(id);
    const fields = this.#model.preview(id, edit) ?? {};
    yield* validOutputOf(this.#inputOf(id, fields, edit));
    yield* this.#checkAgain(id, edit, stored);
    return { edit: this.#withChecked(edit, fields) };
  }

  /** The item may have changed while an asynchronous schema was at work. `checked`: its fields before that. */
  *#checkAgain(id: string, edit: Edit, checked: Fields | undefined): Checking<void> {
    if (this.#model.items.get(id) === checked || edit.kind === 'seed') return;
    yield* validOutputOf(this.#inputOf(id, this.#model.preview(id, edit) ?? {}, edit));
  }

  /** The put of a blind edit keeps the elements that a set has already, so the schema and the list must get them too. */
  #withUnseenElements(id: string, edit: Edit): Edit {
    if (!('fields' in edit)) return edit;
    const arrays = Object.keys(edit.fields).filter((name) => Array.isArray(fieldOf(edit.fields, name)));
    if (arrays.length === 0) return edit;
    const merged = readFields(this.#model.rehearse(id, edit)) ?? {};
    return { ...edit, fields: { ...edit.fields, ...picked(merged, arrays) } };
  }

  /** An edit of fields that both versions share leaves the item in its old form. */
  #needsUpgrade(id: string, stored: Fields, edit: Edit, before: Fields, after: Fields): boolean {
    const upgraded = [...differingFields(stored, before), ...Object.keys(this.conflicts(id))];
    if (writtenBy(edit).some((name) => upgraded.includes(name) || !Object.hasOwn(stored, name))) return true;
    return !isSameJson(this.#read(id, editedFields(id, stored, edit) ?? {}, edit).fields, after);
  }

  #inputOf(id: string, stored: Fields, planned: Edit): Fields {
    const { fields, error } = this.#read(id, stored, planned);
    if (error) throw error;
    return fields;
  }

  /**
   * `planned`: edits that `stored` has, and the model has not taken. If `migrate` fails, the fields are the stored ones, so that an edit can
   * repair them.
   */
  #read(
    id: string,
    stored: Fields,
    ...planned: readonly Edit[]
  ): { fields: Fields; upgrade?: Upgrade; error?: InvalidItemError } {
    const fields = withoutRecords(stored);
    if (this.#migrate === undefined) return { fields };
    try {
      const itemOf = () => readItem(this.#model.rehearse(id, ...planned));
      const upgrade = new Upgrade(stored, this.#migrate, {
        merges: (name) => merges(itemOf(), name),
        seeded: () => (this.#model.siblingsOf(id).some(wasSeeded) ? seededFieldsOf(itemOf()) : []),
      });
      return { fields: upgrade.fields, upgrade };
    } catch (error) {
      return {
        fields,
        error: new InvalidItemError(id, [{ message: `migrate threw ${error}`, path: [] }], frozen(fields)),
      };
    }
  }
}

const merges = (item: Item | undefined, name: string): boolean =>
  item !== undefined && (item.counters.has(name) || isSet(item.fields.get(name) ?? []));

const seededFieldsOf = (item: Item | undefined): string[] =>
  [...(item?.fields ?? [])].flatMap(([name, writes]) => (writes.every(isSeeded) && !merges(item, name) ? name : []));

function checkKept(id: string, written: Fields, read: Fields): void {
  const message = 'migrate changes this value; it must leave an item of this version as it is';
  const changed = differingFields(written, picked(read, Object.keys(written)));
  if (changed.length > 0)
    throw new InvalidItemError(
      id,
      changed.map((name) => ({ message, path: [name] })),
      read,
    );
}
