/** Fits an edit to the schema. The invariant: the edited item is valid, and each tab with this schema reads it alike. */

import { type Edit, editedFields, writtenBy } from '../editing/edit.ts';
import { InvalidItemError } from '../errors.ts';
import { isAppend } from '../item/arrays.ts';
import { differingFields, type Fields, fieldOf, isRecord, isSameJson, omitted, patched, picked } from '../json.ts';
import { withDefaults } from './defaults.ts';
import { withHidden, withUnseen } from './hidden-fields.ts';
import { isSameOutput } from './same-output.ts';
import { type Checking, readsAs } from './schema.ts';

export interface Fitted {
  readonly edit: Edit;
  /** The edited fields, and the schema's output for them. */
  readonly fields: Fields;
  readonly item: unknown;
}

/** `current`: the schema's input for the item, if there is one. `output`: what the application sees of it, if anything. */
export function* fitEdit(id: string, given: Edit, current: Fields | undefined, output: unknown): Checking<Fitted> {
  const shown = isRecord(output) ? output : {};
  const edit = yield* aimed(given, current, output);
  const edited = editedFields(id, current, edit) ?? {};
  const filled = yield* withDefaults(id, edited, isRecord(output) ? omitted(shown, writtenBy(edit)) : shown);
  const { item } = filled;
  let { fields } = filled;
  if (current && isRecord(output)) {
    if ('fields' in edit) fields = yield* withHidden(fields, item, current, shown);
    if (edit.kind !== 'set' && isSameOutput(item, shown)) yield* checkEffect(id, edit, fields, current, shown);
  }
  const fitted = { edit: giving(edit, edited, fields, current ?? {}), fields, item };
  return current && isRecord(output) ? withImpliedDefaults(fitted, edited, current, shown) : fitted;
}

/**
 * Tells what the user has changed by a set or a patch from what the schema has filled in. A default is stored as such, and
 * alone it makes no put. `given`: the edited fields without defaults.
 */
function withImpliedDefaults(fitted: Fitted, given: Fields, current: Fields, shown: Fields): Fitted {
  const { edit, fields, item } = fitted;
  if (edit.kind !== 'set' && edit.kind !== 'patch') return fitted;
  const isDefault = (name: string): boolean =>
    isSameJson(fieldOf(given, name), fieldOf(current, name)) ||
    [given, Object(item)].every((each) => isSameOutput(fieldOf(each, name), fieldOf(shown, name)));
  const changed = differingFields(fields, current);
  const defaults =
    edit.kind === 'set'
      ? picked(
          fields,
          changed.filter((name) => Object.hasOwn(shown, name) && isDefault(name)),
        )
      : {};
  if (edit.kind === 'set' && changed.every((name) => Object.hasOwn(defaults, name)))
    return { edit: { ...edit, fields: current }, fields: current, item: shown };
  // An append to an array that only a default gives begins with that default.
  const arrays = changed.filter((name) => !Object.hasOwn(current, name) && Array.isArray(fieldOf(shown, name)));
  const starts = picked(
    shown,
    arrays.filter((name) => isAppend(fieldOf(shown, name), fieldOf(fields, name))),
  );
  const filled: Fields = { ...JSON.parse(JSON.stringify(starts)), ...defaults };
  if (Object.keys(filled).length === 0) return fitted;
  return { ...fitted, edit: { ...edit, before: { ...current, ...filled }, implied: { ...filled, ...edit.implied } } };
}

/** The application has made the edit for the schema's output. Returns the edit for its input. */
function* aimed(edit: Edit, current: Fields | undefined, output: unknown): Checking<Edit> {
  if (current === undefined) return edit;
  if (edit.kind === 'set' && output === undefined)
    return { ...edit, fields: yield* withUnseen(edit.fields, current), overtakes: Object.keys(edit.fields) };
  if (!('field' in edit) || edit.kind === 'unset' || !isRecord(output)) return edit;
  const [stored, shown] = [fieldOf(current, edit.field), fieldOf(output, edit.field)];
  // A field that only a default gives is edited from that default.
  if (stored === undefined && (Number.isFinite(shown) || Array.isArray(shown)))
    return { ...edit, implied: { [edit.field]: JSON.parse(JSON.stringify(shown)) } };
  if (
    edit.kind === 'increment' ||
    !Array.isArray(stored) ||
    !Array.isArray(shown) ||
    stored === shown ||
    (isSameOutput(stored, shown) && !isRecord(edit.value))
  )
    return edit;
  if (stored.some((element) => isSameJson(element, edit.value))) return edit;
  // An element may be stored in another form: with defaults, with hidden fields, or before a transform.
  const wanted = yield* outputOfElement(current, edit.field, edit.value);
  const value = stored[shown.findIndex((element) => isSameOutput(element, wanted))];
  return value !== undefined && isSameOutput(yield* outputOfElement(current, edit.field, value), wanted)
    ? { ...edit, value }
    : edit;
}

function* outputOfElement(current: Fields, field: string, element: unknown): Checking<unknown> {
  const checked = yield { ...current, [field]: [element] };
  const array = !checked.error && isRecord(checked.item) ? fieldOf(checked.item, field) : undefined;
  return Array.isArray(array) ? array[0] : element;
}

/** For an edit that leaves the output as it is. Throws unless it only repeats a value, as a patch that ends a conflict does. */
function* checkEffect(id: string, edit: Edit, fields: Fields, current: Fields, shown: Fields): Checking<void> {
  const refusal = (names: string[], message: string) =>
    new InvalidItemError(
      id,
      names.map((name) => ({ message, path: [name] })),
      fields,
    );
  const changed = differingFields(fields, current).filter(
    (name) => !isSameOutput(fieldOf(fields, name), fieldOf(shown, name)),
  );
  if (edit.kind === 'increment' && edit.by !== 0 && isSameJson(fields, current))
    throw refusal([edit.field], 'the amount is too small to change this number');
  if (edit.kind !== 'unset' && changed.length > 0 && (yield* readsAs(omitted(fields, changed), shown)))
    throw refusal(changed, 'the schema ignores this value, so the edit would have no effect');
}

const writing = (edit: Edit, fields: Fields): Fields =>
  Object.fromEntries(writtenBy(edit).map((name) => [name, fieldOf(fields, name)]));

/** The edit, changed so that it gives `fields` in place of `edited`. */
function giving(edit: Edit, edited: Fields, fields: Fields, current: Fields): Edit {
  if (edit.kind === 'set') return { ...edit, fields, before: current };
  if (edit.kind === 'seed') return { ...edit, fields };
  const changed = differingFields(edited, fields);
  if (changed.length === 0)
    return edit.kind === 'patch' ? { ...edit, fields: writing(edit, fields), before: current } : edit;
  const implied = { ...edit.implied, ...omitted(picked(fields, changed), writtenBy(edit)) };
  if (edit.kind === 'patch' || edit.kind === 'unset')
    return { ...edit, kind: 'patch', fields: writing(edit, fields), before: current, implied };
  if (edit.kind !== 'add') return { ...edit, implied };
  const [plain, filled] = [fieldOf(edited, edit.field), fieldOf(fields, edit.field)];
  if (!Array.isArray(plain) || !Array.isArray(filled)) return { ...edit, implied };
  const at = plain.findIndex((element) => isSameJson(element, edit.value));
  const others = filled.toSpliced(at, 1);
  const ofOthers = isSameJson(others, plain.toSpliced(at, 1)) ? {} : { [edit.field]: others };
  return { ...edit, value: filled[at], at, implied: patched(implied, ofOthers) };
}
