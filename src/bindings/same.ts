/** Decoding and rendering make new objects with the same contents. Comparing them by contents keeps components from rendering needlessly. */

/**
 * Whether two values are alike, so that replacing one by the other needs no render. Plain data and bytes are compared by their contents. An
 * instance of a class may hide its state, so two instances differ unless `areAlike` says otherwise.
 */
export function isSame(a: unknown, b: unknown, areAlike?: (a: object, b: object) => boolean): boolean {
  if (Object.is(a, b)) return true;
  if (a instanceof Uint8Array && b instanceof Uint8Array)
    return a.length === b.length && a.every((byte, at) => byte === b[at]);
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, at) => isSame(item, b[at], areAlike));
  if (isRecord(a) && isRecord(b)) {
    const names = Object.keys(a);
    if (names.length !== Object.keys(b).length) return false;
    return names.every((name) => Object.hasOwn(b, name) && isSame(a[name], b[name], areAlike));
  }
  return areAlike !== undefined && isObject(a) && isObject(b) && areAlike(a, b);
}

/** A copy of plain data and bytes. Objects of a class are not copied. */
export function copyOf(value: unknown): unknown {
  if (value instanceof Uint8Array) return Uint8Array.prototype.slice.call(value);
  if (Array.isArray(value)) return value.map(copyOf);
  if (!isRecord(value)) return value;
  const copy = Object.fromEntries(Object.entries(value).map(([name, field]) => [name, copyOf(field)]));
  return Object.setPrototypeOf(copy, Object.getPrototypeOf(value));
}

/** Functions are objects, too. */
const isObject = (value: unknown): value is object => Object(value) === value;

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));
}
