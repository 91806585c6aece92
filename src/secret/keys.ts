/**
 * The keys that a tab derives from the secret of its room ([SEC-1]). The invariant: each key is for one secret, application,
 * room and use, and tells nothing of another. So the introducer, which sees `room`, learns neither the secret nor the room's name.
 *
 *   HKDF-SHA-256 (RFC 5869): salt 'tabring/1', info: the list [use, app, room]
 */
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8Of } from '../core/utf8.ts';
import { fromBase64Url, toBase64Url } from '../wire/base64-url.ts';

export interface RoomKeys {
  /** The room's name at the introducer, 22 characters. */
  readonly room: string;
  /** Proves that a page load may be in the room. */
  readonly presence: Uint8Array;
  /** Seals what the two ends of a connection tell each other of themselves. */
  readonly signal: Uint8Array;
  /** Proves the two ends of a connection to each other. */
  readonly link: Uint8Array;
}

const secretBytes = 32;

export const randomBytes = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length));

/**
 * Makes a secret for a room: 256 random bits, as 43 characters that are safe in an address. Everybody who has it can join the room, so do not
 * send it through a server that should not read the data.
 */
export const createSecret = (): string => toBase64Url(randomBytes(secretBytes));

export const isSecret = (text: unknown): text is string =>
  typeof text === 'string' && /^[\w-]{43}$/.test(text) && fromBase64Url(text)?.length === secretBytes;

/** `secret` must pass `isSecret`. */
export function keysOf(secret: string, app: string, room: string): RoomKeys {
  const material = fromBase64Url(secret) ?? new Uint8Array();
  const derive = (use: string, length: number): Uint8Array =>
    hkdf(sha256, material, utf8Of('tabring/1'), listBytes(use, app, room), length);
  return {
    room: toBase64Url(derive('room', 16)),
    presence: derive('presence', 32),
    signal: derive('signal', 32),
    link: derive('link', 32),
  };
}

/** Different lists give different bytes, wherever one text ends and the next begins. */
export const listBytes = (...list: readonly unknown[]): Uint8Array => utf8Of(JSON.stringify(list));
