/** Type checks that work across JavaScript realms. `instanceof` fails for a value from another window, or from a test in Jest. */

/** The value as a Uint8Array of this realm, sharing its memory. Undefined if the value is not a Uint8Array of any realm. */
export function bytesOf(value: unknown): Uint8Array | undefined {
  if (value instanceof Uint8Array) return value;
  if (!ArrayBuffer.isView(value) || kindOf(value) !== 'Uint8Array') return undefined;
  return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
}

/** The name of the value's type, such as `Map` or `Promise`. It is the same in each realm. */
export const kindOf = (value: unknown): string => Object.prototype.toString.call(value).slice('[object '.length, -1);
