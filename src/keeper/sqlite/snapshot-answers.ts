/** Reads a room's snapshots for a tab. The invariant: it writes nothing, and each answer fits into a payload. */

import { jsonBytes, utf8Of } from '../../core/basics/utf8.ts';
import { allChunks, isChunk } from '../../core/file-keys.ts';
import { hasSnapshots, isInSnapshotSql, ofRoomSql } from '../../sqlite/snapshots.ts';
import { keyIn, type Sqlite } from '../../sqlite/sqlite.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import {
  answerBytes,
  type SnapshotAnswer,
  type SnapshotPiece,
  type SnapshotQuestion,
} from '../../wire/snapshot-messages.ts';

const sizeSql = `ifnull(length(v.bytes), (select length(b.bytes) ${ofRoomSql()}))`;
const ofSnapshotSql = (number: number): string => `from day_values v where ${isInSnapshotSql(String(number))}`;

export function answerOf(sqlite: Sqlite, question: SnapshotQuestion): SnapshotAnswer {
  if (question.day === undefined) return hasSnapshots(sqlite) ? listOf(sqlite, question) : { days: [] };
  const snapshot =
    hasSnapshots(sqlite) &&
    sqlite.prepare('select number, count from days where id = ? and term > 0').get(question.day);
  if (!snapshot) return { refusal: 'gone' };
  const { number, count } = Object(snapshot);
  const page = pageOf(sqlite, number, question);
  if (question.key !== undefined || question.from !== undefined) return page;
  const sql = `select total(${sizeSql}) as bytes ${ofSnapshotSql(number)} and substr(key, 1, ?) != ?`;
  const chunks = utf8Of(allChunks);
  const { bytes } = Object(sqlite.prepare(sql).get(chunks.length, chunks));
  return { ...page, total: { values: count, bytes } };
}

const withinBounds = (bytes: number): number => Math.max(answerBytes.least, Math.min(bytes, answerBytes.most));

/** The most that one element of the list takes. */
const listedBytes = 80;

function listOf(sqlite: Sqlite, { from, bytes }: SnapshotQuestion): SnapshotAnswer {
  const [offset, snapshotsPerAnswer] = [from?.offset ?? 0, Math.floor(withinBounds(bytes) / listedBytes)];
  const sql =
    'select id, at, size as bytes from days where count > 0 and term > 0 order by at desc, number desc limit ? offset ?';
  const snapshots = sqlite.prepare(sql).all(snapshotsPerAnswer, offset).map(Object);
  return snapshots.length < snapshotsPerAnswer
    ? { days: snapshots }
    : { days: snapshots, next: { key: '', dot: '', offset: offset + snapshots.length } };
}

function pageOf(sqlite: Sqlite, number: number, { key: only, from, bytes }: SnapshotQuestion): SnapshotAnswer {
  const following = sqlite.prepare(`select rowid, key, dot, ${sizeSql} as size ${ofSnapshotSql(number)}
    and (key, dot) >= (cast(? as blob), ?) order by key, dot limit 1 offset ?`);
  const slice = sqlite.prepare(`select substr(ifnull(v.bytes, (select b.bytes ${ofRoomSql()})), ? + 1, ?) as data
    from day_values v where rowid = ?`);
  const pieces: SnapshotPiece[] = [];
  let { key, dot, offset } = from ?? { key: only ?? '', dot: '', offset: 0 };
  let left = withinBounds(bytes);
  for (; ; offset = 0) {
    const row = Object(following.get(key, dot, Math.min(pieces.length, 1)));
    if (row.key === undefined) return { pieces };
    [key, dot] = [keyIn(row), row.dot];
    if (only !== undefined && key !== only) return { pieces };
    if (left <= 0) return { pieces, next: { key, dot, offset } };
    const rest = only === undefined && isChunk(key) ? 0 : Math.max(0, row.size - offset);
    const length = Math.min(rest, Math.ceil((left * 3) / 4));
    const data = length > 0 ? toBase64Url(Object(slice.get(offset, length, row.rowid)).data) : '';
    const piece = { key, dot, ...(row.size !== null && { data }) };
    pieces.push(piece);
    if (length < rest) return { pieces, next: { key, dot, offset: offset + length } };
    left -= jsonBytes(piece).length + 1;
  }
}
