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

/** The value with the members of all its objects in order. */
function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  const members = Object.entries(value);
  const isReady = members.every(
    ([name, member], at) => typeof member !== 'object' && (at === 0 || (members[at - 1]?.[0] ?? '') < name),
  );
  if (isReady) return value;
  return Object.fromEntries(members.sort(([a], [b]) => compareTexts(a, b)).map(([name, each]) => [name, sorted(each)]));
}

/** The same text in whatever order objects have their members. */
export const canonicalOf = (value: unknown): string => JSON.stringify(sorted(value));

const namesIn = (fields: Fields): string[] => Object.keys(fields).filter((name) => fields[name] !== undefined);

/** Parts that both values share cost no time. */
function isEqual(one: unknown, other: unknown, isOrdered: boolean): boolean {
  if (one === other) return true;
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((element, at) => isEqual(element, other[at], isOrdered));
  if (!isRecord(one) || !isRecord(other)) return false;
  const [names, otherNames] = [namesIn(one), namesIn(other)];
  return (
    names.length === otherNames.length &&
    names.every(
      (name, at) => (!isOrdered || name === otherNames[at]) && isEqual(one[name], fieldOf(other, name), isOrdered),
    )
  );
}

export const isSameJson = (one: unknown, other: unknown): boolean => isEqual(one, other, false);

/** Like `isSameJson`, but objects must also have their members in the same order. */
export const isIdenticalJson = (one: unknown, other: unknown): boolean => isEqual(one, other, true);

/** The names of the fields that only one of both has, or that have different values. */
export const differingFields = (one: Fields, other: Fields, isSame = isSameJson): string[] =>
  Object.keys(one)
    .concat(Object.keys(other).filter((name) => !Object.hasOwn(one, name)))
    .filter((name) => !isSame(fieldOf(one, name), fieldOf(other, name)));

/** The fields that an edit has changed. A new order of a nested object's members is a change. */
export const changedFields = (one: Fields, other: Fields): string[] => differingFields(one, other, isIdenticalJson);

export const checksumText = (value: unknown): string => checksumOf(canonicalOf(value)).toString(36);

/** An undefined value among the changes removes the field. */
export const patched = (fields: Fields, changes: Fields): Fields =>
  Object.fromEntries(Object.entries({ ...fields, ...changes }).filter(([, value]) => value !== undefined));

export const picked = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => names.includes(name)));

export const omitted = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
