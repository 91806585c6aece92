/**
 * Translates between the items of the model and those of the application.
 *
 *   read:  upgraded fields ─► schema ─► item
 *   plan:  edit ─► fitted to the schema ─► edit for the model
 */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { type Edit, editedFields, writtenBy } from '../editing/edit.ts';
import type { CollectionModel } from '../editing/model.ts';
import { InvalidItemError, MissingItemError } from '../errors.ts';
import { differingFields, type Fields, fieldOf, frozen, isRecord, isSameJson, patched, picked } from '../json.ts';
import { rebased } from './base.ts';
import { fitEdit } from './fit-edit.ts';
import { fitCreation } from './initial-item.ts';
import { andThen, type Checked, type Checking, type Eventually, ItemSchema, validOutputOf } from './schema.ts';
import { setOnMerge, versionsIn } from './valid-version.ts';

export interface Plan<T> {
  readonly edit: Edit;
  /** The fields after the edit, and the item that they show as. */
  readonly valid?: { readonly fields: Fields; readonly item: T };
}

/** The last check's findings about invalid fields. */
interface Invalid {
  readonly error: InvalidItemError;
  readonly siblings: readonly string[];
  /** The fields of the latest valid version. */
  version?: Fields;
}

type Model = Pick<CollectionModel<unknown>, 'items' | 'unreadable' | 'reader' | 'preview' | 'siblingsOf' | 'rehearse'>;

export class ItemLens<T> {
  readonly #model: Model;
  readonly #schema: ItemSchema<T>;
  readonly #invalid = new WeakMap<Fields, Invalid>();

  constructor(model: Model, schema: StandardSchemaV1<unknown, T> | undefined) {
    this.#model = model;
    this.#schema = new ItemSchema(schema);
  }

  /** Never throws or rejects. */
  check(id: string, fields: Fields): Eventually<Checked<T>> {
    const error = this.#failureOf(id, fields);
    return andThen(error ? { error } : this.#schema.check(id, fields), (checked: Checked<T>) => {
      if (checked.error) return this.#schema.run(id, this.#withStandIn(id, fields, checked.error));
      this.#invalid.delete(fields);
      return checked;
    });
  }

  #failureOf(id: string, fields: Fields): InvalidItemError | undefined {
    const failure = this.#model.reader.failureOf(fields);
    return (
      failure && new InvalidItemError(id, [{ message: `migrate threw ${failure.error}`, path: [] }], frozen(fields))
    );
  }

  *#withStandIn(id: string, fields: Fields, error: InvalidItemError): Checking<Checked<T>> {
    const invalid: Invalid = { error, siblings: this.#model.siblingsOf(id) };
    this.#invalid.set(fields, invalid);
    const versions = versionsIn(this.#model.rehearse(id), this.#model.reader);
    const found = yield* this.#firstValid(
      id,
      versions.filter((version) => !isSameJson(version, fields)),
    );
    if (found === undefined) return { error };
    invalid.version = found.fields;
    return { error: new InvalidItemError(id, error.issues, error.fields, 'merge'), standIn: { item: found.item } };
  }

  *#firstValid(id: string, versions: readonly Fields[]) {
    for (const fields of versions) {
      const error = this.#failureOf(id, fields);
      const checked: Checked<unknown> = error ? { error } : yield fields;
      if (!checked.error) return { fields, item: checked.item as T };
    }
    return undefined;
  }

  /** Whether the same fields may read differently since their check: they are invalid, and have other versions. */
  isStale(id: string, fields: Fields): boolean {
    const invalid = this.#invalid.get(fields);
    return invalid !== undefined && !isSameJson(invalid.siblings, this.#model.siblingsOf(id));
  }

  /** Of the item that the model shows. */
  isInvalid(id: string): Eventually<boolean> {
    const fields = this.#model.items.get(id);
    return fields !== undefined && andThen(this.check(id, fields), ({ error }) => error !== undefined);
  }

  /** `shown`: the item as the application could see it. Throws or rejects if the edit is refused. */
  plan(id: string, edit: Edit, shown: T | undefined): Eventually<Plan<T>> {
    if (edit.kind === 'delete') return { edit };
    return this.#schema.run(id, this.#planOrRefuse(id, edit, shown));
  }

  *#planOrRefuse(id: string, given: Edit, listed: T | undefined): Checking<Plan<T>> {
    const present = this.#model.items.get(id);
    const invalid = present && this.#invalid.get(present);
    // The application does not see an item whose check is under way.
    const creates = given.kind === 'set' && !given.undoes && !given.base && listed === undefined && !invalid;
    const shown = given.isBlind ? undefined : listed;
    const current = creates ? undefined : present;
    const version = shown === undefined ? undefined : invalid?.version;
    const edit =
      given.kind === 'set' && given.base && current
        ? rebased(given, given.base, version ?? current, shown)
        : creates
          ? { ...given, creates }
          : given;
    try {
      if (current && invalid && version)
        return yield* this.#planOnMerge(id, edit, current, version, invalid.error, shown);
      return yield* edit.undoes ? this.#planUndo(id, edit) : this.#plan(id, edit, current, current && shown);
    } catch (error) {
      if (!(error instanceof InvalidItemError)) throw error;
      throw new InvalidItemError(id, error.issues, error.fields, invalid && given.kind !== 'set' ? 'repair' : 'edit');
    }
  }

  /** An edit of an invalid merge is taken if it repairs the merge, or if the version that shows stays valid with it ([COLL-41]). */
  *#planOnMerge(
    id: string,
    edit: Edit,
    merged: Fields,
    version: Fields,
    error: InvalidItemError,
    shown: unknown,
  ): Checking<Plan<T>> {
    const unshown = differingFields(merged, version).map((name) => [name, fieldOf(merged, name)]);
    const output = isRecord(shown) ? patched(shown, Object.fromEntries(unshown)) : shown;
    if (edit.kind === 'set')
      return yield* this.#plan(id, yield* setOnMerge(edit, version, merged, error), merged, output);
    try {
      return yield* edit.undoes ? this.#planUndo(id, edit) : this.#plan(id, edit, merged, output);
    } catch (refusal) {
      if (!(refusal instanceof InvalidItemError)) throw refusal;
      const fitted = yield* fitEdit(id, edit, version, shown);
      return { edit: { ...fitted.edit, saw: this.#model.siblingsOf(id), checked: fitted.fields } };
    }
  }

  #withChecked(edit: Edit, checked: Fields | undefined): Edit {
    return this.#schema.isGiven ? { ...edit, checked } : edit;
  }

  *#plan(id: string, given: Edit, current: Fields | undefined, shown: unknown): Checking<Plan<T>> {
    const [present, saw] = [this.#model.items.get(id), this.#model.siblingsOf(id)];
    const initial = current ? undefined : given.initial;
    // The put would replace a value that may be intact.
    if (initial && this.#model.unreadable.has(id)) throw new MissingItemError(id);
    const fitted = yield* initial ? fitCreation(id, given, initial) : fitEdit(id, given, current, shown);
    const edit: Edit = { ...fitted.edit, saw };
    const fields = this.#checkedUpgrade(id, this.#model.reader.upgraded(editedFields(id, current, edit) ?? {}));
    if (this.#model.reader.migrate && 'fields' in edit) checkKept(id, picked(fitted.fields, writtenBy(edit)), fields);
    const item = isSameJson(fields, fitted.fields) ? fitted.item : yield* validOutputOf(fields);
    yield* this.#checkAgain(id, edit, present);
    return { edit: this.#withChecked(edit, fields), valid: { fields, item: item as T } };
  }

  /** A deleted item comes back as it was, also if this page cannot read it. */
  *#planUndo(id: string, edit: Edit): Checking<Plan<T>> {
    if (edit.kind === 'set') {
      const versions = this.#schema.isGiven ? versionsIn(edit.undoes ?? [], this.#model.reader) : [];
      const found = versions.length > 1 ? yield* this.#firstValid(id, [edit.fields, ...versions]) : undefined;
      return { edit: this.#withChecked(edit, found?.fields) };
    }
    const [present, saw] = [this.#model.items.get(id), this.#model.siblingsOf(id)];
    const fields = this.#checkedUpgrade(id, this.#model.preview(id, edit) ?? {});
    yield* validOutputOf(fields);
    yield* this.#checkAgain(id, edit, present);
    return { edit: this.#withChecked({ ...edit, saw }, fields) };
  }

  /** The item may have changed while an asynchronous schema was at work. `checked`: its fields before that. */
  *#checkAgain(id: string, edit: Edit, checked: Fields | undefined): Checking<void> {
    if (this.#model.items.get(id) === checked || edit.kind === 'seed') return;
    yield* validOutputOf(this.#checkedUpgrade(id, this.#model.preview(id, edit) ?? {}));
  }

  #checkedUpgrade(id: string, fields: Fields): Fields {
    const error = this.#failureOf(id, fields);
    if (error) throw error;
    return fields;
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
