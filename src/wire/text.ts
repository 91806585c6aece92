/** Whether a text survives encoding and decoding. Otherwise sender and receiver would see different keys or histories ([KEY-1]). */
import { utf8Of } from '../core/basics/utf8.ts';

/** If a text has more bytes, the codec's reader drops a byte order mark in front. */
const markedBytes = 200;

export const isWellFormed = (text: string): boolean =>
  !/\p{Surrogate}/u.test(text) && !(text.startsWith('\uFEFF') && utf8Of(text).length > markedBytes);
