/** Bytes as text that is safe in URLs and JSON: base64url (RFC 4648, §5), without padding. */
import { base64url } from '@scure/base';

export const toBase64Url = (bytes: Uint8Array): string =>
  base64url.encode(bytes).slice(0, Math.ceil((4 * bytes.length) / 3));

/** Undefined if the text is no such encoding. */
export function fromBase64Url(text: string): Uint8Array | undefined {
  if (!/^[\w-]*$/.test(text) || text.length % 4 === 1) return undefined;
  // An application may make its own secret, whose last letter has spare bits. The library refuses those, except in a whole group of four.
  const groups = text.padEnd(4 * Math.ceil(text.length / 4), 'A');
  return base64url.decode(groups).slice(0, Math.floor((3 * text.length) / 4));
}

/** Throws unless `toBase64Url` gives exactly this text for some bytes. */
export function fromExactBase64Url(text: string): Uint8Array {
  if (text.endsWith('=')) throw new Error('base64url has no padding here');
  return base64url.decode(text.padEnd(4 * Math.ceil(text.length / 4), '='));
}
