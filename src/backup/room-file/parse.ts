/**
 * The records of a file that people may have edited or made by hand: one a line, as an array, or printed over several lines. The
 * invariant: a damaged record is reported with the number of its line, and stops nothing else.
 */
import { checkNotFlattened } from './flattened.ts';
import { checkCharacters } from './garbled.ts';
import { ignoredFieldsOf } from './ignored-fields.ts';
import { checkFileRecord } from './imported-files.ts';
import { checkNumbers, parseJson } from './json.ts';
import type { FileSource } from './lines.ts';
import { archiveProblem, otherFileError } from './other-file.ts';
import { excessOf } from './oversized.ts';
import { isRecord, type KeyLine, keyLineOf } from './record.ts';
import { type RecordText, recordTextsOf } from './record-texts.ts';

/** The content of a record, or the reason why it cannot be used. */
export type ParsedLine = {
  /** The line where the record begins, from 1. */
  readonly line: number;
  readonly key: string | undefined;
  /** The key with which a record begins that is no JSON. */
  readonly likelyKey?: string | undefined;
  /** Set on the first and on the last line of an export ([BACK-9]). */
  readonly room?: { readonly name?: unknown; readonly id?: unknown; readonly prefix?: unknown };
  readonly isLast?: true;
  /** Beside `isLast`: how many keys the export had, if it says so. */
  readonly keys?: number;
  /** Takes the place of `isLast` if the export lacks keys. */
  readonly isIncomplete?: true;
  /** How many keys with updates the line's document had, if the export says so. */
  readonly parts?: number;
  /** The fields of a record with content that are no part of it. */
  readonly ignored?: readonly string[];
} & ({ readonly content: KeyLine } | { readonly problem: unknown });

/** If this many records come before the first one with a key, the file is something else, and the rest is not read. */
const foreignMax = 1000;

/** Yields each record. A file that has records, and none with a key, yields a single OtherFileError. */
export async function* parseFile(source: FileSource): AsyncGenerator<ParsedLine> {
  /** The records before the first one with a key; undefined once that has come. */
  let heldBack: ParsedLine[] | undefined = [];
  let first: RecordText | undefined;
  for await (const record of recordTextsOf(source)) {
    first ??= record;
    const parsed = parseRecords(record);
    if (heldBack === undefined) {
      yield* parsed;
    } else if (
      parsed.some(({ key }) => key !== undefined) ||
      record.text === undefined ||
      beginsWithKey.test(record.text)
    ) {
      yield* heldBack;
      yield* parsed;
      heldBack = undefined;
    } else {
      heldBack = heldBack.concat(parsed);
      if (heldBack.length >= foreignMax) break;
    }
  }
  if (first === undefined || heldBack === undefined || heldBack.length === 0) return;
  yield { line: first.line, key: undefined, problem: otherFileError(first.text ?? '') };
}

/**
 * Like `parseFile`, with a further problem if the file is empty. At its end, it calls `onIncomplete` if the file is known to have only a part of
 * its room. That alone is no problem: a user may have picked the lines.
 */
export async function* parseBackup(source: FileSource, onIncomplete: () => void): AsyncGenerator<ParsedLine> {
  // A tool may have sorted the lines, or joined several exports.
  let unended = 0;
  let lacksKeys = false;
  let exportedKeys = 0;
  const found = new Set<string | number>();
  let last: ParsedLine | undefined;
  for await (last of parseFile(source)) {
    unended += Number(last.room !== undefined) - Number(last.isLast === true);
    lacksKeys ||= last.isIncomplete === true;
    exportedKeys = Math.max(exportedKeys, last.keys ?? 0);
    // A damaged line is reported by itself.
    found.add(last.key ?? last.line);
    yield last;
  }
  lacksKeys ||= found.size < exportedKeys;
  // A file without the members `room` and `last` shows a cut only by its broken last line.
  if (lacksKeys || unended > 0 || last === undefined || last.likelyKey !== undefined) onIncomplete();
  if (last !== undefined) return;
  const problem = new SyntaxError('the backup is empty: unless its room was empty, copy or save it again');
  yield { line: 1, key: undefined, problem };
}

/** A record of a room, though it may be damaged, or in the quotes of a shell. */
const beginsWithKey = /^[\s'"[]*\{\s*\\?["'“”„«»]?key\b/;

function parseRecords({ line, text }: RecordText): ParsedLine[] {
  if (text === undefined)
    return [{ line, key: undefined, problem: new SyntaxError('it is longer than any key can be') }];
  let data: unknown;
  let excess: unknown;
  try {
    data = parseJson(text);
    excess = excessOf(data, text.length);
    if (excess === undefined) checkNumbers(text);
  } catch (problem) {
    const likelyKey = /^\{\s*"key":\s*"([^"\\]*)"/.exec(text)?.[1];
    return [{ line, key: undefined, likelyKey, problem: archiveProblem(text) ?? problem }];
  }
  const hasLostCharacters = text.includes('\uFFFD');
  const records: unknown[] = Array.isArray(data) ? data : [data];
  return records.map((record) => {
    const key = isRecord(record) && typeof record.key === 'string' ? record.key : undefined;
    const { room, last, keys, incomplete, parts } = Object(record);
    const place = {
      line,
      key,
      ...(typeof room?.id === 'string' && { room }),
      ...(last === true && { isLast: last }),
      ...(last === true && keys > 0 && { keys: Number(keys) }),
      ...(incomplete === true && { isIncomplete: incomplete }),
      ...(parts > 0 && { parts: Number(parts) }),
    };
    if (excess !== undefined) return { ...place, problem: excess };
    try {
      const content = keyLineOf(record);
      const ignored = ignoredFieldsOf(Object(record));
      const whole = { ...place, content, ...(ignored.length > 0 && { ignored }) };
      if (content.isUntouched) return whole;
      if (hasLostCharacters)
        throw new TypeError('it has bytes that are not UTF-8, or has lost characters: save the original as UTF-8');
      checkCharacters(Object(record));
      checkNotFlattened(content);
      checkFileRecord(content);
      return whole;
    } catch (problem) {
      return { ...place, problem };
    }
  });
}
