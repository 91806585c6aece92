/**
 * Fast UTF-8 encoding and hashing of strings. MD5 places keys on the ring (P§4.1), and makes the digests that nodes compare ([KEY-2], [AE-1]).
 * No secret depends on these hashes.
 */
import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** Every JavaScript engine has this class, but the language's own type library does not declare it. */
declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}

/** Shared by all calls: a new encoder for each text would take a tenth of the time that a node needs to open. */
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

/** To avoid allocations here too, all calls share `hash`, and reset it by copying `unused` into it. */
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
