/**
 * A value of a document may end with a *trailer*, which says where it comes from ([YJS-3]). A restore reads trailers without Yjs. The bytes:
 *
 *   8   `replaced`, or zeros
 *   4   `generation`, big-endian
 *   6   the signature. No Yjs update ends with it, since a number's last byte is below 128.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';

export interface Trailer {
  /** Set if the value is a *rewrite*: the origin of the versions whose changes it has. */
  readonly replaced?: string | undefined;
  /** How many deletions of the document the value follows. */
  readonly generation: number;
}

const signature = Uint8Array.of(0, ...utf8ToBytes('tail'), 255);
const trailerBytes = 12 + signature.length;
const noOrigin = '0'.repeat(16);

export function trailerOf(value: Uint8Array): Trailer | undefined {
  if (value.length < trailerBytes || signature.some((byte, at) => value.at(at - signature.length) !== byte)) return;
  const bytes = value.subarray(-trailerBytes);
  const replaced = bytesToHex(bytes.subarray(0, 8));
  const generation = new DataView(bytes.buffer, bytes.byteOffset).getUint32(8);
  return replaced === noOrigin ? { generation } : { replaced, generation };
}

export const withoutTrailer = (value: Uint8Array): Uint8Array =>
  trailerOf(value) ? value.subarray(0, -trailerBytes) : value;

export const withTrailer = (value: Uint8Array, { replaced = noOrigin, generation }: Trailer): Uint8Array =>
  concatBytes(value, hexToBytes(replaced + generation.toString(16).padStart(8, '0')), signature);

/**
 * Names the versions of a key, and stays the same through their rewrites. It hashes no value, since that would let a reader guess deleted
 * text.
 */
export function originOf(dots: readonly string[], trailers: readonly (Trailer | undefined)[]): string {
  const [first, ...others] = new Set(trailers.map((trailer) => trailer?.replaced));
  if (first !== undefined && others.length === 0) return first;
  return bytesToHex(sha256(utf8ToBytes(dots.toSorted().join())).subarray(0, 8));
}

/** The generation that the key begins, if it is the note of a deletion. Otherwise 0. */
export const generationBegunBy = (key: string): number => Number(/\/deleted-(\d{1,6})$/.exec(key)?.[1] ?? 0);
