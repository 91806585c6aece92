/** Sifts and merges a closed room within its own database ([SEC-26]). The invariant: each step is one transaction, and can be repeated. */
import { dotName } from '../../../src/core/ids.ts';
import { utf8Of } from '../../../src/core/utf8.ts';
import { versionAt } from '../../../src/core/version/state.ts';
import { type DatedEntry, entryIn, mergedEntry } from '../../../src/sqlite/arrivals.ts';
import { hasDays, keepForDays } from '../../../src/sqlite/days.ts';
import { inlineValuesIn, moveInlineValues } from '../../../src/sqlite/inline-values.ts';
import { keyIn } from '../../../src/sqlite/sqlite.ts';
import { applyKey, type KeyWrite } from '../../../src/sqlite/storage.ts';
import { fromBase64Url, toBase64Url } from '../../../src/wire/base64-url.ts';
import type { CopiedKey } from './calls.ts';
import type { ObjectSqlite } from './object-sqlite.ts';

/** A page of copied keys is full with this many, or with this many characters. */
const page = { keys: 1000, length: 4_000_000 };

/** Keeps only the versions that the room had before this wall time. The room gets a new node, without a ring. */
export function sift(sqlite: ObjectSqlite, until: number): void {
  const writes = sqlite.rows("select key, entry from entries where entry ->> 'changed' >= ?", until).map((row) => {
    const own = entryIn(row);
    return writeOf(keyIn(row), own, mergedEntry(undefined, own, until));
  });
  const setAside = sqlite.prepare('insert into aside select ?, key, dot, bytes from bytes where key = ? and dot = ?');
  sqlite.transact(() => {
    moveInlineValues(sqlite);
    for (const { key, drop } of writes) for (const dot of drop) setAside.run(Date.now(), utf8Of(key), dotName(dot));
    apply(sqlite, writes);
    sqlite.exec("delete from meta where name != 'dayBytes'");
  });
}

export function copyKeys(sqlite: ObjectSqlite, after: string): CopiedKey[] {
  const copies: CopiedKey[] = [];
  let length = 0;
  for (const row of sqlite.rows(
    `select key, entry from entries where key > ? order by key limit ${page.keys}`,
    after && utf8Of(after),
  )) {
    const stored = sqlite.rows<{ dot: string; bytes: Uint8Array }>(
      'select dot, bytes from bytes where key = ?',
      row.key,
    );
    const values = inlineValuesIn(row);
    for (const { dot, bytes } of stored) values[dot] = toBase64Url(bytes);
    copies.push({ key: keyIn(row), entry: String(row.entry), values });
    for (const text of [String(row.entry), ...Object.values(values)]) length += text.length;
    if (length >= page.length) break;
  }
  return copies;
}

/** Without the keeper's runs, each device asks about all its keys ([SYNC-12]). */
export function mergeKeys(sqlite: ObjectSqlite, copies: readonly CopiedKey[]): void {
  const writes = copies.map((copy) => {
    const own = entryIn(sqlite.prepare('select entry from entries where key = ?').get(utf8Of(copy.key)));
    return writeOf(copy.key, own, mergedEntry(own, entryIn(copy), Number.POSITIVE_INFINITY), copy.values);
  });
  sqlite.transact(() => {
    moveInlineValues(sqlite);
    apply(sqlite, writes);
    sqlite.exec("update meta set value = json_remove(value, '$.runs') where name = 'alive'");
  });
}

function writeOf(
  key: string,
  own: DatedEntry | undefined,
  entry: DatedEntry | undefined,
  texts: CopiedKey['values'] = {},
): KeyWrite {
  const [before, after] = [own?.live ?? [], entry?.live ?? []];
  const values = after.flatMap(({ dot }) => {
    const text = versionAt(before, dot) ? undefined : texts[dotName(dot)];
    const bytes = text === undefined ? undefined : fromBase64Url(text);
    return bytes ? [[dot, bytes] as const] : [];
  });
  return {
    kind: 'key',
    key,
    entry,
    values,
    drop: before.map(({ dot }) => dot).filter((dot) => !versionAt(after, dot)),
  };
}

function apply(sqlite: ObjectSqlite, writes: readonly KeyWrite[]): void {
  if (hasDays(sqlite)) keepForDays(sqlite, writes);
  for (const write of writes) applyKey({ sqlite, statements: new Map() }, write);
}
