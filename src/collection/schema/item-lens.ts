/**
 * Translates between the items of the model and those of the application.
 *
 *   read:  stored fields ─► migrate ─► schema ─► item
 *   plan:  edit ─► fitted to the schema ─► with the upgrade that it needs ─► edit for the model
 */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { type Edit, editedFields, writtenBy } from '../editing/edit.ts';
import type { CollectionModel } from '../editing/model.ts';
import { InvalidItemError } from '../errors.ts';
import { type Item, isSet } from '../item/item.ts';
import { readFields, readItem } from '../item/item-format.ts';
import { differingFields, type Fields, fieldOf, frozen, isSameJson, picked } from '../json.ts';
import { fitEdit } from './fit-edit.ts';
import { andThen, type Checked, type Checking, type Eventually, ItemSchema, validOutputOf } from './schema.ts';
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
  /** The result of the last check of stored fields whose upgrade depends on their metadata. */
  readonly #merged = new WeakMap<Fields, Fields>();

  constructor(model: Model, schema: StandardSchemaV1<unknown, T> | undefined, migrate: Migrate | undefined) {
    this.#model = model;
    this.#schema = new ItemSchema(schema);
    this.#migrate = migrate;
  }

  /** Never throws or rejects. */
  check(id: string, stored: Fields): Eventually<Checked<T>> {
    const { fields, upgrade, error } = this.#read(id, stored);
    if (upgrade?.isEditedByBoth) this.#merged.set(stored, fields);
    return error ? { error } : this.#schema.check(id, fields);
  }

  /** Whether the same fields read differently since their check, because one has become a counter or a set, or no longer is one. */
  isStale(id: string, stored: Fields): boolean {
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
    if (this.#migrate && 'fields' in edit) {
      const edited = editedFields(id, stored, edit) ?? {};
      checkKept(id, picked(fitted.fields, writtenBy(edit)), this.#inputOf(id, edited, edit));
    }
    if (stored && edit.isBlind) edit = this.#withUnseenElements(id, edit);
    const fields = editedFields(id, stored, edit) ?? {};
    const input = this.#inputOf(id, fields, edit);
    const item = isSameJson(input, fitted.fields) ? fitted.item : yield* validOutputOf(input);
    yield* this.#checkAgain(id, edit, stored);
    return read?.upgrade?.isEditedByBoth ? { edit } : { edit, valid: { fields, item: item as T } };
  }

  /** A deleted item comes back as it was, also if this page cannot read it. */
  *#planUndo(id: string, edit: Edit): Checking<Plan<T>> {
    if (edit.kind === 'set') return { edit };
    const stored = this.#model.items.get(id);
    yield* validOutputOf(this.#inputOf(id, this.#model.preview(id, edit) ?? {}, edit));
    yield* this.#checkAgain(id, edit, stored);
    return { edit };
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
      const upgrade = new Upgrade(stored, this.#migrate, (name) => merges(itemOf(), name));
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
