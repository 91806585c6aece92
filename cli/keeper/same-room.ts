/** All that a restore knows about the secrets in a room's record ([KEEP-32]). */
import { namespaceOf } from '../../src/browser/identity/namespace.ts';
import type { RoomRecord } from './folder.ts';

const presentName = ({ app, room, secret }: RoomRecord): string =>
  namespaceOf({ app, room, signaling: 'ws://keeper.invalid/', ...(secret !== undefined && { secret }) }).room;

const formerNames = ({ former = [] }: RoomRecord): string[] => former.map(({ name }) => name);

/** Two records that share one of these are of one room, whatever their ids. */
export const namesOf = (record: RoomRecord): string[] => [presentName(record), ...formerNames(record)];

/** The keeper's record stays, unless that of the backup has replaced its secret, or has the same secret with more of its past. */
export function newerRecord(kept: RoomRecord, restored: RoomRecord): RoomRecord {
  if (formerNames(kept).includes(presentName(restored))) return kept;
  const knowsMore = kept.secret === restored.secret && formerNames(restored).length > formerNames(kept).length;
  return knowsMore || formerNames(restored).includes(presentName(kept)) ? restored : kept;
}
