/**
 * The writes that restore a file ([BACK-3]). All devices that undo the same deletion give a chunk the same dot. So their writes are one
 * version, and the file takes its space once.
 */

import { utf8Of } from '../../core/basics/utf8.ts';
import { type Dot, dotName } from '../../core/ids.ts';
import { covers, joinSeen, seenOf } from '../../core/version/seen.ts';
import { type KeyContext, merge, nothing, versionAt } from '../../core/version/state.ts';
import { decodeToken } from '../../wire/token.ts';
import { isAmong, type Present } from '../room-file/changes.ts';
import { type FileRecord, standingRecord } from '../room-file/imported-files.ts';
import { nameOf } from '../room-file/record.ts';

export const chunksIn = ({ state, chunks }: FileRecord): { sha256: string; context: string }[] | undefined =>
  state === 'whole' && Array.isArray(chunks) ? chunks.map(Object) : undefined;

/** A restored manifest names its writer, for a device that joins or completes that restore. */
function writerFor({ values = [], context }: Present): string {
  const { restoredAs } = standingRecord(values);
  if (typeof restoredAs === 'string' && /^[a-z2-7]{10}$/.test(restoredAs)) return restoredAs;
  return nameOf(`restore ${context.live.map(({ dot }) => dotName(dot))}`);
}

/** `record`: the file's record in the room. */
export const restoredManifest = (saved: FileRecord, record: Present, node: string): Uint8Array =>
  utf8Of(JSON.stringify({ ...saved, restoredBy: node, restoredAs: writerFor(record) }));

/** The state of a chunk with these bytes. It also replaces the versions that the manifests name, which may be out of reach. */
export function restoredChunk(
  key: string,
  bytes: Uint8Array,
  chunk: Present,
  record: Present,
  saved: FileRecord = {},
): KeyContext {
  const index = Number(key.slice(key.lastIndexOf('/') + 1));
  const known = [saved, standingRecord(record.values ?? [])]
    .map((manifest) => decodeToken(`${chunksIn(manifest)?.[index]?.context}`, key) ?? nothing)
    .reduce<KeyContext>(merge, chunk.context);
  const isIntact = chunk.values !== undefined && (chunk.values.length === 0 || isAmong(chunk.values, [bytes]));
  let dot: Dot = [writerFor(record), 1];
  while (covers(known.seen, dot) && !(isIntact && versionAt(known.live, dot))) dot = [dot[0], dot[1] + 1];
  return { seen: joinSeen(known.seen, seenOf([dot], 0)), live: [{ dot }] };
}
