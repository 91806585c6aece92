/** The limits of one item. The invariant: an edit that makes an item no larger is taken, however large the item is. */
import type { JsonBounds } from '../../api/codec.ts';
import { ValueTooLargeError } from '../../api/errors.ts';
import { borrowedUtf8Of } from '../../core/basics/utf8.ts';
import { limits as storeLimits } from '../../core/limits.ts';
import { type Fields, fieldOf, isDeeperThan, patched } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import type { Edit } from './edit.ts';

/** The sizes of long items. A short one is measured faster than the garbage collector handles its entry. */
const measured = new WeakMap<Fields, number>();
const shortBytes = 1000;

const bytesOfJson = (value: unknown): number => borrowedUtf8Of(JSON.stringify(value)).length;

export const bytesOf = (fields: Fields | undefined): number =>
  fields ? (measured.get(fields) ?? bytesOfJson(fields)) : 0;

const countOf = (fields: Fields | undefined): number => Object.keys(fields ?? {}).length;

const tooDeep = (): ValueTooLargeError =>
  new ValueTooLargeError(`an item can have at most ${limits.depth} levels of objects and arrays: flatten it`);

const tooLarge = (bytes: number | string): ValueTooLargeError =>
  new ValueTooLargeError(`an item can have at most ${limits.itemBytes} bytes of JSON, not ${bytes}: split it`);

const tooManyFields = (count: number): ValueTooLargeError =>
  new ValueTooLargeError(`an item can have at most ${limits.fields} fields, not ${count}: split it into several items`);

/** For the arguments of an edit. Up to the size of a value, they may be those of an item that is above the limits already. */
export const givenBounds: JsonBounds = {
  bytes: storeLimits.valueBytes,
  tooLarge: () => tooLarge(`over ${storeLimits.valueBytes}`),
  omitsUndefined: true,
  depth: { levels: limits.depth, tooDeep },
};

/** The least metadata of a field. */
const bytesOfField = 20;

/** Throws if no value has room for these fields, before anything reads their values. */
export function checkGivenNames(names: readonly string[]): void {
  if (names.length * bytesOfField > givenBounds.bytes) throw tooManyFields(names.length);
  if (names.some(({ length }) => length > givenBounds.bytes)) throw givenBounds.tooLarge();
}

/** Returns the bytes of the item after the edit. Throws a ValueTooLargeError if the edit makes it grow above a limit. */
export function checkedSizeOf(before: Fields | undefined, edit: Edit, after: Fields): number {
  // Values that the item showed already are no growth.
  const grows = (sizeOf: (fields: Fields | undefined) => number): boolean =>
    sizeOf(after) > Math.max(sizeOf(before), sizeOf(before && patched(before, edit.implied ?? {})));
  const count = countOf(after);
  if (count > limits.fields && grows(countOf)) throw tooManyFields(count);
  if (isDeeperThan(writtenValuesOf(edit), limits.depth) && grows((fields) => +isDeeperThan(fields, limits.depth)))
    throw tooDeep();
  const bytes = bytesAfterElement(before, edit, after) ?? bytesOfJson(after);
  if (bytes > shortBytes) measured.set(after, bytes);
  if (bytes > limits.itemBytes && grows(bytesOf)) throw tooLarge(bytes);
  return bytes;
}

/** At the depth that they have in the item. */
const writtenValuesOf = (edit: Edit): unknown =>
  edit.kind === 'add' ? [[edit.value]] : 'fields' in edit && edit.fields;

/** Spares a loop of `add` or `remove` the measuring of all other elements. Undefined for other edits. */
function bytesAfterElement(before: Fields | undefined, edit: Edit, after: Fields): number | undefined {
  if ((edit.kind !== 'add' && edit.kind !== 'remove') || edit.implied || before === undefined) return undefined;
  const [had, has] = [fieldOf(before, edit.field), fieldOf(after, edit.field)];
  if (!Array.isArray(had) || !Array.isArray(has) || had.length === 0 || has.length === 0) return undefined;
  return bytesOf(before) + (has.length - had.length) * (bytesOfJson(edit.value) + ','.length);
}
