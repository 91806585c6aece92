/**
 * Tells a changed link from the invitation of another room ([INV-1]). Any secret of the right length names some room, so a changed link
 * would open an empty one.
 *
 * The checksum stands before the secret: a link that is cut keeps it, and a link without it is still valid.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { listBytes } from '../secret/derive.ts';
import { decodeAll, withoutInvisible } from './room-names.ts';

const checksumLength = 8;

/** Names a room with its secret, and admits nobody. It begins with the checksum. */
export const fingerprintOf = (room: string, secret = ''): string =>
  bytesToHex(sha256(listBytes('invitation', room, secret)).subarray(0, 16));

export const checksumOf = (room: string, secret: string): string =>
  fingerprintOf(room, secret).slice(0, checksumLength);

/** Only the first parameter counts: trackers add theirs at the end. Mail, as it is sent, has `=3D` for `=`. */
const parameter = new RegExp(`^check=(?:3D)?([\\da-f]{${checksumLength}})(?![\\da-f])`, 'i');

/** Undefined if the query has no whole checksum. */
export const checksumIn = (query: string): string | undefined =>
  parameter.exec(withoutInvisible(decodeAll(query)).replace(/\s/g, ''))?.[1]?.toLowerCase();

export function isChanged(room: string, secret: string, query: string): boolean {
  const checksum = checksumIn(query);
  return checksum === undefined ? hasLostCase(secret) : checksum !== checksumOf(room, secret);
}

/** Fewer than one in a billion random secrets lack capitals. A program's own secret of hex digits lacks them too, and is valid. */
const hasLostCase = (secret: string): boolean => !/[A-Z]/.test(secret) && new Set(secret).size > 16;
