/** The fields of a line that an import leaves out. In the files of other databases, they may have the data itself. */
import { isRecord, textOf } from './record.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The fields beside a value, each with its type. */
const ownFields = new Map([
  ['key', 'string'],
  ['history', 'string'],
  ['deleted', 'boolean'],
  ['last', 'boolean'],
  ['incomplete', 'boolean'],
  ['keys', 'number'],
  ['parts', 'number'],
]);

const namesIn = (fields: Fields): string[] => Object.keys(fields).filter((name) => fields[name] !== null);

/** The first of these fields has the value. */
function besideValue(entry: Fields): string[] {
  const used = entry.value !== undefined ? 'value' : typeof entry.text === 'string' ? 'text' : 'base64';
  return namesIn(entry).filter((name) => name !== used);
}

export function ignoredFieldsOf(record: Fields): string[] {
  const { siblings, room } = record;
  const isOwn = (name: string): boolean =>
    ownFields.get(name) === typeof record[name] ||
    (name === 'siblings' && Array.isArray(siblings)) ||
    (name === 'room' && isRecord(room) && typeof room.id === 'string');
  const ofSiblings = Array.isArray(siblings) ? siblings.filter(isRecord).flatMap(besideValue) : [];
  return [...besideValue(record).filter((name) => !isOwn(name)), ...ofSiblings];
}

/** A file with other fields in each line would fill the console. */
const namedMax = 20;

/** Returns a function that warns of each field of a file once. */
export function warningOfIgnored(): (parsed: { readonly line: number; readonly ignored?: readonly string[] }) => void {
  const named = new Set<string>();
  return ({ line, ignored = [] }) => {
    const fresh = [...new Set(ignored)].filter((name) => !named.has(name)).slice(0, namedMax - named.size);
    if (fresh.length === 0) return;
    for (const name of fresh) named.add(name);
    const names = textOf(fresh.map((name) => name.slice(0, 60))).slice(1, -2);
    console.warn(
      `Warning: the import ignores ${names} in line ${line} and in any later line. It takes a line's data only from "value" (JSON), "text", or "base64" (a string).`,
    );
  };
}
