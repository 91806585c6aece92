/**
 * Tells a line that a person has edited from one that a program has garbled. Windows PowerShell reads UTF-8 in an old code page,
 * so that "ö" becomes "Ã¶" or "?". The result is valid text, and would be imported as an edit. But the history of each line with such characters
 * ends in a check mark, which no code page has and no edit touches.
 */
import { checkMark, historyIn, isAscii } from './record.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Throws a TypeError if a line that differs from its checksum may be garbled. */
export function checkCharacters(record: Fields): void {
  const { mark } = historyIn(record);
  if (mark === undefined || mark === checkMark) return;
  const hasCount = /^\d+$/.test(mark);
  if (hasCount && !mayBeGarbled(record, Number(mark))) return;
  const cause = `a program ${hasCount ? 'may have' : 'has'} garbled its characters by reading or saving it in an encoding other than UTF-8`;
  throw new TypeError(
    `${cause}: import the original file, and pass its name instead of piping it. If the line is right, end its "history" with ".${checkMark}" in place of ".${mark.slice(0, 20)}"`,
  );
}

/**
 * A code page turns each character into several, or into East Asian ones, which begin at U+2E80. So a character below those that stands
 * alone has not passed through one. Nor has an emoji from U+1F000 on, which no code page has.
 */
const ungarbled = /(?<!\P{ASCII})[\u00a1-\u2e7f](?!\P{ASCII})|[\u{1f000}-\u{1faff}]/u;

/** Exports up to 1.8.0 have the number of the line's question marks in place of the check mark. */
function mayBeGarbled(record: Fields, questionMarks: number): boolean {
  const text = JSON.stringify({ ...record, room: undefined });
  return isAscii(text) ? text.split('?').length - 1 > questionMarks : !ungarbled.test(text);
}
