/**
 * Makes one file of a room and its twins, without what came under a revoked secret ([SEC-26]).
 * The invariant: it only reads their files, and submits a replacement. The room's own file is set aside when that is installed.
 */
import { lastUseOf, mergeFiles, type Source } from '../../src/node/sqlite-arrivals.ts';
import { sizeOf } from '../../src/node/sqlite-check.ts';
import type { KeeperFolder, RoomRecord } from './folder.ts';
import { discard, newReplacement, pathAt, renew, replacementsIn, submit } from './replacements.ts';

interface Room {
  readonly id: string;
  readonly record: RoomRecord;
}

/** Any member can cause a merge, so only this many of a room's earlier files stay. */
const asideMax = 3;

/** Resolves with a line for the log; with undefined if the room's file can stay. Rejects with the system's error. */
export async function mergeRooms(
  folder: KeeperFolder,
  room: Room,
  twins: readonly Room[],
): Promise<string | undefined> {
  const sources = [room, ...twins].flatMap(({ id, record: { doubtedSince } }): Source[] => {
    const path = folder.databasePath(id);
    if (sizeOf(path) === 0) return [];
    return [{ path, until: doubtedSince !== undefined && lastUseOf(path) >= doubtedSince ? doubtedSince : undefined }];
  });
  const isDoubted = sources.some(({ until }) => until !== undefined);
  if (!isDoubted && twins.length === 0) return undefined;

  const earlier = (stage: 'drafts' | 'aside') =>
    replacementsIn(folder, stage).filter(({ id, cause }) => id === room.id && cause === 'merged');
  for (const old of earlier('drafts')) discard(old);
  const draft = newReplacement(folder, 'drafts', room.id, 'merged');
  await mergeFiles(sources, draft.files.databasePath(room.id));
  renew(draft);
  submit(folder, draft);
  for (const old of earlier('aside').slice(0, 1 - asideMax)) discard(old);
  const what = isDoubted
    ? 'was open to an invitation that is revoked, and leaves out the changes of that time. If data is missing that only the keeper had, run "tabring restore" again'
    : 'was kept twice, and is one room again';
  return `${what}. Its earlier file goes to ${pathAt(folder, 'aside', draft)}`;
}
