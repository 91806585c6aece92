/** Checks the arguments of a collection's edits, and copies them: the caller may go on changing its objects. */
import { checkedCopyOf, isPlain } from '../../api/codec.ts';
import { describeValue } from '../../api/options.ts';
import { type Fields, isRecord, patched } from '../json.ts';
import type { Edit } from './edit.ts';
import { checkGivenNames, givenBounds } from './item-limits.ts';

function givenFields(method: string, given: unknown): Fields {
  if (!isRecord(given))
    throw new TypeError(
      `${method}: the fields must be a plain object, not ${Array.isArray(given) ? 'an array' : describeValue(given)}`,
    );
  checkGivenNames(Object.keys(given));
  return checkedCopyOf(given, givenBounds);
}

function givenName(method: string, field: unknown): string {
  if (typeof field !== 'string')
    throw new TypeError(`${method}: the name of a field must be a string, not ${describeValue(field)}`);
  checkGivenNames([field]);
  return field;
}

/** Only a plain object counts as options: a bound method also gets the index of a `map`, or an event. */
function optionIn(method: string, options: unknown, name: string, meaning: string): unknown {
  if (!isRecord(options) || !isPlain(options)) return undefined;
  if (Object.keys(options).some((other) => other !== name))
    throw new TypeError(`${method}: the only option is ${meaning}: pass { ${name}: item }`);
  return options[name];
}

/** Adds the options of an edit of fields. */
export function withOptions(edit: Edit, options: unknown): Edit {
  const initial = optionIn(edit.kind, options, 'initial', 'the item to begin with');
  return initial === undefined ? edit : { ...edit, initial: givenFields(`${edit.kind}, option initial`, initial) };
}

export function setOf(item: unknown, options?: unknown): Edit & { kind: 'set' } {
  const edit = { kind: 'set', fields: givenFields('set', item) } as const;
  const base = optionIn('set', options, 'base', 'the item that this one was edited from');
  if (base === undefined) return edit;
  // The schema's output may have dates.
  return { ...edit, base: givenFields('set, option base', isRecord(base) ? JSON.parse(JSON.stringify(base)) : base) };
}

export const seedOf = (item: unknown): Edit => ({ kind: 'seed', fields: givenFields('seed', item) });

export function elementEditOf(kind: 'add' | 'remove', field: unknown, value: unknown): Edit {
  if (value === undefined) throw new TypeError(`${kind}: the element is missing: call ${kind}(id, field, element)`);
  return { kind, field: givenName(kind, field), value: givenFields(kind, { value }).value };
}

export const patchOf = (fields: unknown): Edit => ({ kind: 'patch', fields: givenFields('patch', fields) });

/** Unlike an application's patch, it removes the fields that are undefined. */
export const inspectorPatchOf = (changes: Fields): Edit => ({
  kind: 'patch',
  fields: { ...changes, ...givenFields('patch', patched({}, changes)) },
});

export const unsetOf = (field: unknown): Edit => ({ kind: 'unset', field: givenName('unset', field) });

export function incrementOf(field: unknown, by: unknown): Edit {
  if (typeof by !== 'number' || !(Math.abs(by) <= Number.MAX_SAFE_INTEGER))
    throw new TypeError(`increment: the amount must be a number within ±(2^53 − 1), not ${describeValue(by)}`);
  return { kind: 'increment', field: givenName('increment', field), by };
}
