/** Text as bytes, and its MD5, for places and comparisons ([KEY-2], [AE-1]). No secret depends on it. */
import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** Every engine has it, though the language does not. */
declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}

/** One for all texts: making one for each would take a tenth of an opening. */
const encoder = new TextEncoder();

export const utf8Of = (text: string): Uint8Array<ArrayBuffer> => encoder.encode(text);

/** Short texts are encoded into this buffer: a browser takes longer to allocate their bytes than to hash them. */
const scratch = new Uint8Array(4096);

/** The bytes are valid only until the next call of this function or of `md5Of`. */
export function borrowedUtf8Of(text: string): Uint8Array {
  // Most texts are ASCII, for which a call of the encoder would take longer than the hash.
  const end = Math.min(text.length, scratch.length);
  let ascii = 0;
  for (; ascii < end && text.charCodeAt(ascii) < 0x80; ascii++) scratch[ascii] = text.charCodeAt(ascii);
  if (ascii === text.length) return scratch.subarray(0, ascii);
  const { read, written } = encoder.encodeInto(text, scratch);
  return read === text.length ? scratch.subarray(0, written) : utf8Of(text);
}

/** For the same reason, all texts share one hash, which is reset to an unused one. */
const unused = md5.create();
const hash = md5.create();

export const md5Of = (text: string): Uint8Array => unused._cloneInto(hash).update(borrowedUtf8Of(text)).digest();

/** 16 hex digits. */
export const digest = (text: string): string => bytesToHex(md5Of(text).subarray(0, 8));

/** FNV-1a over UTF-16 code units, 32 bits. It notices changes, and is no protection against forgery. */
export function checksumOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

/** The value as JSON in UTF-8. */
export const jsonBytes = (value: unknown): Uint8Array => utf8Of(JSON.stringify(value));
