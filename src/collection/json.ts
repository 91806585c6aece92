/** JSON values as a collection keeps them. A field may have any name, so objects are read by `Object.entries` and built by `fromEntries`. */
import { checksumOf } from '../core/basics/utf8.ts';

/** The fields of an item, without metadata. */
export type Fields = Readonly<Record<string, unknown>>;

export const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Undefined if there is no such field, also for `constructor`. */
export const fieldOf = (fields: Fields, name: string): unknown =>
  Object.hasOwn(fields, name) ? fields[name] : undefined;

/** Freezes arrays and plain objects at every depth. Instances of classes, which a schema may make, stay as they are. */
export function frozen<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return value;
  Object.freeze(value);
  for (const member of Object.values(value)) frozen(member);
  return value;
}

export function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((member) => isDeeperThan(member, levels - 1));
}

export const compareTexts = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

/** The same text in whatever order objects have their members. */
export const canonicalOf = (value: unknown): string =>
  JSON.stringify(value, (_, member: unknown) =>
    isRecord(member) ? Object.fromEntries(Object.entries(member).sort(([a], [b]) => compareTexts(a, b))) : member,
  );

export function isSameJson(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object') return false;
  // Sorting the members is slow, and rarely needed.
  const [text, otherText] = [JSON.stringify(one), JSON.stringify(other)];
  return text === otherText || (text.length === otherText.length && canonicalOf(one) === canonicalOf(other));
}

/** The names of the fields that only one of both has, or that have different values. */
export const differingFields = (one: Fields, other: Fields): string[] =>
  [...new Set([...Object.keys(one), ...Object.keys(other)])].filter(
    (name) => !isSameJson(fieldOf(one, name), fieldOf(other, name)),
  );

export const checksumText = (value: unknown): string => checksumOf(canonicalOf(value)).toString(36);

/** An undefined value among the changes removes the field. */
export const patched = (fields: Fields, changes: Fields): Fields =>
  Object.fromEntries(Object.entries({ ...fields, ...changes }).filter(([, value]) => value !== undefined));

export const picked = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => names.includes(name)));

export const omitted = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
