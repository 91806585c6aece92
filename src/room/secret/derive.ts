/** Random bytes, and keys from other keys. */
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { jsonBytes, utf8Of } from '../../core/basics/utf8.ts';

export const randomBytes = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length));

/** Different lists give different bytes, wherever one text ends and the next begins. */
export const listBytes = (...list: readonly unknown[]): Uint8Array => jsonBytes(list);

/** HKDF-SHA-256 (RFC 5869) with the salt 'tabring/1'. The list `info` begins with the use of the key. */
export const deriveKey = (material: Uint8Array, length: number, ...info: readonly unknown[]): Uint8Array =>
  hkdf(sha256, material, utf8Of('tabring/1'), listBytes(...info), length);
