/** The rooms of this browser profile, by the names of their databases and the records of their namespaces. */
import type { StoreOptions } from '../../api/api.ts';
import type { StoredRoom } from '../../api/stored-room.ts';
import { isSameSecret, isServerless, namespaceOf } from '../../network/namespace.ts';
import { keysOf } from '../../room/secret/keys.ts';
import { allRecords, type NamespaceRecord } from '../indexeddb/namespaces.ts';
import { withHome } from './home.ts';
import { browserApis, nodeOf, nodePattern } from './identity.ts';
import { formerIn } from './migrations/secret-notes.ts';
import type { RoomHere } from './room-notes.ts';

type Records = ReadonlyMap<string, NamespaceRecord>;

export const isNodeDatabase = (name: string): boolean =>
  /^tabring(?::|\+secret:|\/.+\/)/.test(name) && nodePattern.test(nodeOf(name));

/** A room whose secret was replaced is one room, under the newest secret that this device knows. */
export async function storedRooms(): Promise<StoredRoom[]> {
  const [names, records] = await Promise.all([browserApis.databaseNames(), allRecords()]);
  const prefixes = names.filter(isNodeDatabase).map((name) => name.slice(0, -nodeOf(name).length));
  const ids = new Set(prefixes.map((prefix) => newestOf(prefix, records)));
  return [...ids].sort().map((id) => ({ id, hasSecret: id.startsWith('tabring+secret:'), ...namesOf(id, records) }));
}

/** Whether the stored room has this name, and this as its newest secret. */
export function isNamedBy(
  stored: StoredRoom,
  { room, secret }: Pick<StoreOptions<unknown>, 'room' | 'secret'>,
): boolean {
  if (secret === undefined) return !stored.hasSecret && stored.room === room;
  return stored.id.endsWith(`/${keysOf(secret, stored.app ?? '', room).room}/`);
}

/** A namespace has all earlier ones as former ones, so the newest has the most. */
function newestOf(prefix: string, records: Records): string {
  const later = [...records].filter(([, { former }]) => former.includes(prefix));
  const [[newest] = [prefix]] = later.sort(([, a], [, b]) => b.former.length - a.former.length);
  return newest;
}

function namesOf(prefix: string, records: Records): Pick<StoredRoom, 'app' | 'room'> {
  if (prefix.startsWith('tabring/')) return { app: '', room: prefix.slice('tabring/'.length, -1) };
  if (prefix.startsWith('tabring:')) {
    const [app = '', , room = ''] = prefix.slice('tabring:'.length).split('/').map(decodeURIComponent);
    return { app, room };
  }
  const all = [prefix, ...(records.get(prefix)?.former ?? [])];
  return all.map((each) => records.get(each)?.names).find((names) => names !== undefined) ?? {};
}

/** All prefixes under which this device may have something of a room: also under earlier and later secrets, at other servers, and without one. */
export async function findRoom(given: StoreOptions<unknown> | StoredRoom): Promise<RoomHere> {
  const records = await allRecords();
  const { prefix, prefixes } =
    'id' in given ? { prefix: given.id, prefixes: [given.id] } : namespaceOf(await withHome(given));
  const serverless = 'id' in given ? [] : [namespaceOf({ ...given, signaling: false }).prefix];
  const stored = (await browserApis.databaseNames()).map((name) => name.slice(0, -nodeOf(name).length));
  const same = [...records.keys(), ...stored].filter((each) => isSameSecret(each, prefix));
  const later = [...records].flatMap(([at, { former }]) =>
    isServerless(at) === isServerless(prefix) && former.some((each) => isSameSecret(each, prefix)) ? at : [],
  );
  const all = [...prefixes, ...serverless, ...same, ...later].flatMap((each) => [
    each,
    ...(records.get(each)?.former ?? []),
    ...formerIn(browserApis.local, each),
  ]);
  return { prefixes: [...new Set(all)], app: given.app, room: given.room };
}
