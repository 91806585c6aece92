/**
 * Tells a line that a person has edited from one that a program has garbled ([FILE-4]). Windows PowerShell reads UTF-8 in an old code page,
 * so that "ö" becomes "Ã¶" or "?". The result is valid text, and would be imported as an edit. But the history of each line with such characters
 * ends in a check mark, which no code page has and no edit touches.
 */
import { mayBeGarbled } from './migrations/unmarked-lines.ts';
import { checkMark, historyIn } from './record.ts';

/** Throws a TypeError if a line that differs from its checksum may be garbled. */
export function checkCharacters(record: Readonly<Record<string, unknown>>): void {
  const { mark } = historyIn(record);
  if (mark === undefined || mark === checkMark) return;
  const hasCount = /^\d+$/.test(mark);
  if (hasCount && !mayBeGarbled(JSON.stringify({ ...record, room: undefined }), Number(mark))) return;
  const cause = `a program ${hasCount ? 'may have' : 'has'} garbled its characters by reading or saving it in another encoding than UTF-8`;
  throw new TypeError(
    `${cause}: import the original file, and name it instead of piping it. If the line is right, end its "history" with ".${checkMark}" in place of ".${mark.slice(0, 20)}"`,
  );
}
