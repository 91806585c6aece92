import { md5Of } from '../basics/utf8.ts';
import type { Actor, Dot } from '../ids.ts';

const letters = 'abcdefghijklmnopqrstuvwxyz234567';
const nameLength = 10;

/** One letter of a name for each byte. */
export const lettersOf = (bytes: Uint8Array): string =>
  bytes.reduce((name, byte) => name + letters.charAt(byte & 31), '');

/** The name of a writer, derived from a text. */
export const actorOf = (text: string): Actor => lettersOf(md5Of(text).subarray(0, nameLength));

/** The dot under which the copy of a reaped write is stored ([REAP-5]). */
export const renamedDot = ([writer, seq]: Dot): Dot => [actorOf(`copy of ${writer}`), seq];
