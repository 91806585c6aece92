/** Looks into the databases of a room without opening a store. The invariant: a room that cannot be read counts as used. */
import type { StoredRoom } from '../api/stored-room.ts';
import { withTimeout } from '../async/timeout.ts';
import { browserApis, nodesAmong } from './identity/identity.ts';
import { findRoom } from './identity/stored-rooms.ts';
import { recordOf } from './indexeddb/namespaces.ts';
import { type Summary, summaryOf } from './indexeddb/summary.ts';

/** In ms. A frozen tab may block its database. */
const answerMs = 2000;

const unreadable = (): Summary => ({ isUnused: false, values: [] });

/** The data keys that this device has had for the room. */
export const dataKeysOf = async ({ id }: StoredRoom): Promise<readonly string[]> =>
  (await recordOf(id).catch(() => undefined))?.dataKeys ?? [];

/** The summary of all nodes that this device has in the room, also under earlier secrets. */
export async function roomSummary(room: StoredRoom, key: string): Promise<Summary> {
  const [names, { prefixes }] = await Promise.all([browserApis.databaseNames(), findRoom(room)]);
  const read = (name: string) => withTimeout(answerMs, summaryOf(name, key).catch(unreadable), unreadable);
  const all = await Promise.all(nodesAmong(names, prefixes).map(read));
  return { isUnused: all.every(({ isUnused }) => isUnused), values: all.flatMap(({ values }) => values) };
}
