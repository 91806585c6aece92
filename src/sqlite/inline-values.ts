/**
 * Short values inside their entry's row, for a host that bills written rows ([EDGE-10]). A value in the table `bytes` costs three more
 * rows: its own, that of the index, and its deletion. While a user types, most values are replaced within seconds.
 *
 * The invariant: a live value is either inline or in `bytes`, and a row of `meta` names each key that has inline values.
 * Code that reads `bytes` calls `moveInlineValues` first, or adds `inlineValuesIn`. Callers make the transactions.
 */

import { utf8Of } from '../core/basics/utf8.ts';
import { sizeOf } from '../core/dynamo/version/state.ts';
import { dotName } from '../core/ids.ts';
import type { Write } from '../core/storage.ts';
import { fromBase64Url, toBase64Url } from '../wire/base64-url.ts';
import type { Sqlite } from './sqlite.ts';

type KeyWrite = Extract<Write, { kind: 'key' }>;

/** By the names of their dots, in base64url. */
type InlineValues = Record<string, string>;

/** In ms. A key gets inline values if it changes again within this time. For a single edit, they would cost more rows than they save. */
const burstMs = 2000;
/** Only a key with at most this many bytes gets further inline values, since each write repeats them. A slot of a document fits. */
const keyBytes = 16_384;

const mark = 'inline ';

/** Has a row for each key that may have inline values. */
const inlineMarksSql = `select name from meta where name > '${mark}' and name < '${mark}~'`;

function fieldsIn(row: unknown): { readonly inline?: InlineValues; readonly changed?: number } {
  try {
    return Object(JSON.parse(Object(row).entry ?? 'null'));
  } catch {
    return {};
  }
}

/** Of a row of `entries`. */
export const inlineValuesIn = (row: unknown): InlineValues => fieldsIn(row).inline ?? {};

function markedKeys(sqlite: Sqlite): string[] {
  const rows = sqlite.prepare(inlineMarksSql).all();
  return rows.map((row) => JSON.parse(Object(row).name.slice(mark.length)));
}

const inlineValuesOf = (sqlite: Sqlite, key: string): [dot: string, text: string][] =>
  Object.entries(inlineValuesIn(sqlite.prepare('select entry from entries where key = ?').get(utf8Of(key))));

export const hasInlineValues = (sqlite: Sqlite, counts: (key: string) => boolean = () => true): boolean =>
  markedKeys(sqlite).some((key) => counts(key) && inlineValuesOf(sqlite, key).length > 0);

/** The write as it replaces `row`, with the inline values that stay and those that it adds. Marks the key in `meta`. */
export function withInlineValues(sqlite: Sqlite, write: KeyWrite, row: unknown): KeyWrite {
  const { key, entry, values, drop } = write;
  if (entry === undefined) return write;
  const { inline: before, changed = 0 } = fieldsIn(row);
  const fits = sizeOf(entry.live) <= keyBytes;
  if (before === undefined) {
    if (!fits || values.length === 0 || Date.now() - changed >= burstMs) return write;
    sqlite.prepare("insert or ignore into meta values (?, '')").run(mark + JSON.stringify(key));
  }
  // A faulty node may use a dot twice ([VER-8]).
  const replaced = [...drop, ...values.map(([dot]) => dot)];
  const inline = { ...before };
  for (const dot of replaced) delete inline[dotName(dot)];
  if (fits) for (const [dot, value] of values) inline[dotName(dot)] = toBase64Url(value);
  const stored = { ...entry, inline };
  return { ...write, entry: stored, values: fits ? [] : values, drop: replaced };
}

/** Moves all inline values to the table `bytes`. */
export function moveInlineValues(sqlite: Sqlite): void {
  for (const key of markedKeys(sqlite)) {
    const name = utf8Of(key);
    for (const [dot, text] of inlineValuesOf(sqlite, key))
      sqlite.prepare('insert or replace into bytes values (?, ?, ?)').run(name, dot, fromBase64Url(text));
    sqlite
      .prepare("update entries set entry = json_remove(entry, '$.inline') where key = ? and json_valid(entry)")
      .run(name);
    sqlite.prepare('delete from meta where name = ?').run(mark + JSON.stringify(key));
  }
}
