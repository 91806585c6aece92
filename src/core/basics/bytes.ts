/**
 * The value as bytes of this window, which share its memory; undefined if it is none. Bytes of another
 * window, or of a test in Jest, are bytes as well, though no instances of this window's class.
 */
export function bytesOf(value: unknown): Uint8Array | undefined {
  if (value instanceof Uint8Array) return value;
  if (!ArrayBuffer.isView(value) || kindOf(value) !== 'Uint8Array') return undefined;
  return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
}

/** The name of its type, such as `Map` or `Promise`: the same in each window. */
export const kindOf = (value: unknown): string => Object.prototype.toString.call(value).slice('[object '.length, -1);
