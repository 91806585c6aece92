/**
 * The token by which an application's backend allows a room to be kept ([KEEP-6]):
 *
 *   EXPIRES.SIGNATURE    EXPIRES     Unix time in seconds
 *                        SIGNATURE   HMAC-SHA-256 of EXPIRES, app and room, joined by line feeds; in hex
 */
import { equalBytes } from '@noble/ciphers/utils.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { hexToBytes } from '@noble/hashes/utils.js';
import { utf8Of } from '../core/basics/utf8.ts';
import type { KeepRequest } from '../wire/signaling/client-messages.ts';

/** Undefined if the token is good. `now`: wall time in ms. */
export function tokenRefusal(
  { app, room, token }: KeepRequest,
  secret: string,
  now: number,
): 'token' | 'token-wrong' | 'token-expired' | undefined {
  if (!token) return 'token';
  const [, expires, signature] = /^(\d{1,15})\.([\da-f]{64})$/.exec(token) ?? [];
  // With a line feed in `app`, a signed text could be read as that of another room.
  if (expires === undefined || signature === undefined || app.includes('\n')) return 'token-wrong';
  const expected = hmac(sha256, utf8Of(secret), utf8Of(`${expires}\n${app}\n${room}`));
  if (!equalBytes(expected, hexToBytes(signature))) return 'token-wrong';
  return Number(expires) * 1000 > now ? undefined : 'token-expired';
}
