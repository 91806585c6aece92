/**
 * Translates between the items of the model and those of the application.
 *
 *   read:  stored fields ─► migrate ─► schema ─► item
 *   plan:  edit ─► fitted to the schema ─► with the upgrade that it needs ─► edit for the model
 */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { type Edit, editedFields, writtenBy } from './edit.ts';
import { InvalidItemError } from './errors.ts';
import { fitEdit } from './fit-edit.ts';
import { isSet } from './item.ts';
import { readItem } from './item-format.ts';
import { differingFields, type Fields, fieldOf, frozen, isSameJson, picked } from './json.ts';
import type { CollectionModel } from './model.ts';
import { type Checked, type Checking, type Eventually, ItemSchema, validOutputOf } from './schema.ts';
import { type Migrate, Upgrade, withoutRecords } from './upgrade.ts';

export interface Plan<T> {
  readonly edit: Edit;
  /** The stored fields after the edit, and the item that they show as. */
  readonly valid?: { readonly fields: Fields; readonly item: T };
}

type Model = Pick<CollectionModel<unknown>, 'items' | 'preview' | 'siblingsOf' | 'conflicts' | 'rehearse'>;

export class ItemLens<T> {
  readonly #model: Model;
  readonly #schema: ItemSchema<T>;
  readonly #migrate: Migrate | undefined;

  constructor(model: Model, schema: StandardSchemaV1<unknown, T> | undefined, migrate: Migrate | undefined) {
    this.#model = model;
    this.#schema = new ItemSchema(schema);
    this.#migrate = migrate;
  }

  /** Never throws or rejects. */
  check(id: string, stored: Fields): Eventually<Checked<T>> {
    const { fields, error } = this.#read(id, stored);
    return error ? { error } : this.#schema.check(id, fields);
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
    return this.#schema.run(id, edit.isUndo ? this.#planUndo(id, edit) : this.#plan(id, edit, shown));
  }

  *#plan(id: string, given: Edit, shown: T | undefined): Checking<Plan<T>> {
    const stored = this.#model.items.get(id);
    const saw = this.#model.siblingsOf(id);
    const read = stored && this.#read(id, stored);
    const fitted = yield* fitEdit(id, given, read?.fields, shown);
    let edit: Edit = { ...fitted.edit, saw };
    if (stored && read?.upgrade && this.#needsUpgrade(id, stored, edit, read.fields, fitted.fields))
      edit = { ...edit, implied: { ...read.upgrade.implied(shown), ...edit.implied } };
    const fields = editedFields(id, stored, edit) ?? {};
    const input = this.#inputOf(id, fields);
    if (this.#migrate && 'fields' in edit) checkKept(id, picked(fitted.fields, writtenBy(edit)), input);
    const item = isSameJson(input, fitted.fields) ? fitted.item : yield* validOutputOf(input);
    // A counter adds fractions in another order, and the rounding may cross a bound of the schema.
    if (edit.kind === 'increment' && !Number.isInteger(edit.by))
      yield* validOutputOf(this.#inputOf(id, this.#model.rehearse(id, edit, Date.now()) ?? fields));
    return { edit, valid: { fields, item: item as T } };
  }

  /** A deleted item comes back as it was, also if this page cannot read it. */
  *#planUndo(id: string, edit: Edit): Checking<Plan<T>> {
    if (edit.kind !== 'set') yield* validOutputOf(this.#inputOf(id, this.#model.preview(id, edit) ?? {}));
    return { edit };
  }

  /** An edit of fields that both versions share leaves the item in its old form. */
  #needsUpgrade(id: string, stored: Fields, edit: Edit, before: Fields, after: Fields): boolean {
    const upgraded = [...differingFields(stored, before), ...Object.keys(this.conflicts(id))];
    if (writtenBy(edit).some((name) => upgraded.includes(name) || !Object.hasOwn(stored, name))) return true;
    return !isSameJson(this.#read(id, editedFields(id, stored, edit) ?? {}).fields, after);
  }

  #inputOf(id: string, stored: Fields): Fields {
    const { fields, error } = this.#read(id, stored);
    if (error) throw error;
    return fields;
  }

  /** If `migrate` fails, the fields are the stored ones, so that an edit can repair them. */
  #read(id: string, stored: Fields): { fields: Fields; upgrade?: Upgrade; error?: InvalidItemError } {
    const fields = withoutRecords(stored);
    if (this.#migrate === undefined) return { fields };
    try {
      const upgrade = new Upgrade(stored, this.#migrate, (name) => this.#merges(id, name));
      return { fields: upgrade.fields, upgrade };
    } catch (error) {
      return {
        fields,
        error: new InvalidItemError(id, [{ message: `migrate threw ${error}`, path: [] }], frozen(fields)),
      };
    }
  }

  #merges(id: string, name: string): boolean {
    const item = readItem(this.#model.siblingsOf(id));
    return item !== undefined && (item.counters.has(name) || isSet(item.fields.get(name) ?? []));
  }
}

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
