/**
 * If several devices restored the same file with ordinary puts, each chunk would get siblings, and the file would take its space several times.
 * This file builds the writes of a restored file so that this does not happen ([BACK-3]).
 *
 * The dot of a chunk (the name of its write) is derived from the deletion that the restore undoes. So all devices that undo the same deletion
 * write the same version. The *manifest* is the record of a whole file, with the hashes of its chunks.
 */

import { utf8Of } from '../../core/basics/utf8.ts';
import { covers, joinSeen, seenOf } from '../../core/dynamo/version/seen.ts';
import { type KeyContext, merge, nothing, versionAt } from '../../core/dynamo/version/state.ts';
import { type Dot, dotName } from '../../core/ids.ts';
import { decodeToken } from '../../wire/token.ts';
import { isAmong, type Present } from '../room-file/changes.ts';
import { type FileRecord, standingRecord } from '../room-file/imported-files.ts';
import { nameOf } from '../room-file/record.ts';

export const chunksIn = ({ state, chunks }: FileRecord): { sha256: string; context: string }[] | undefined =>
  state === 'whole' && Array.isArray(chunks) ? chunks.map(Object) : undefined;

/**
 * The writer in the dots of the restored chunks. A restored manifest stores it as `restoredAs`, so that a device which joins or completes that
 * restore uses the same writer.
 */
function writerFor({ values = [], context }: Present): string {
  const { restoredAs } = standingRecord(values);
  if (typeof restoredAs === 'string' && /^[a-z2-7]{10}$/.test(restoredAs)) return restoredAs;
  return nameOf(`restore ${context.live.map(({ dot }) => dotName(dot))}`);
}

/** `record`: the file's record in the room. */
export const restoredManifest = (saved: FileRecord, record: Present, node: string): Uint8Array =>
  utf8Of(JSON.stringify({ ...saved, restoredBy: node, restoredAs: writerFor(record) }));

/**
 * The context with which to write these bytes as the chunk's only version. It also replaces the versions that the manifests name, which may be
 * stored only on nodes that are out of reach.
 */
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
