import type { Actor, Dot } from '../ids.ts';
import { md5Of } from '../utf8.ts';

const letters = 'abcdefghijklmnopqrstuvwxyz234567';
const nameLength = 10;

/** The name of a writer, derived from a text. */
export const actorOf = (text: string): Actor =>
  Array.from(md5Of(text).subarray(0, nameLength), (byte) => letters.charAt(byte & 31)).join('');

/** The dot under which the copy of a reaped write is stored ([REAP-5]). */
export const renamedDot = ([writer, seq]: Dot): Dot => [actorOf(`copy of ${writer}`), seq];
