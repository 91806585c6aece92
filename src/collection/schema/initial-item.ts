/** Fits an edit of fields that creates its item to the schema ([COLL-40]). Only the edited item must be valid: a quantity may begin at 0. */
import type { Edit } from '../editing/edit.ts';
import { type Fields, patched } from '../json.ts';
import { withDefaults } from './defaults.ts';
import { type Fitted, fitEdit } from './fit-edit.ts';
import type { Checking } from './schema.ts';

/** The defaults become part of the initial item, so they too give way to an item that exists elsewhere. */
export function* fitCreation(id: string, given: Edit, initial: Fields): Checking<Fitted> {
  const isValid = !(yield initial).error;
  const start = isValid ? yield* withDefaults(id, initial, {}) : { fields: initial, item: undefined };
  const fitted = yield* fitEdit(id, given, start.fields, start.item);
  const { implied = {}, ...edit } = fitted.edit;
  return { ...fitted, edit: { ...edit, initial: patched(start.fields, implied) } };
}
