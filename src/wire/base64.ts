/** Bytes as base64 (RFC 4648, §4), with padding. */
import { base64 } from '@scure/base';

export const toBase64 = (bytes: Uint8Array): string => base64.encode(bytes);

/** Also takes what other programs write: several lines, and no padding. Throws if the text is no base64. */
export function fromBase64(text: string): Uint8Array {
  const digits = text.replace(/\s/g, '');
  return base64.decode(digits.padEnd(4 * Math.ceil(digits.length / 4), '='));
}
