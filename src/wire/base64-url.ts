/** Bytes as text that is safe in addresses and JSON, without padding. */

interface Bytes extends Uint8Array {
  /** Several times as fast, but only newer engines have it. */
  toBase64?(options: { alphabet: 'base64url'; omitPadding: boolean }): string;
}

interface BytesClass extends Uint8ArrayConstructor {
  fromBase64?(text: string, options: { alphabet: 'base64url' }): Uint8Array;
}

export function toBase64Url(bytes: Bytes): string {
  if (bytes.toBase64) return bytes.toBase64({ alphabet: 'base64url', omitPadding: true });
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Undefined if the text is no such encoding. */
export function fromBase64Url(text: string): Uint8Array | undefined {
  if (!/^[\w-]*$/.test(text) || text.length % 4 === 1) return undefined;
  const { fromBase64 } = Uint8Array as BytesClass;
  if (fromBase64) return fromBase64(text, { alphabet: 'base64url' });
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
  return bytes;
}
