/** The rooms of this browser profile, whether or not a store has them open. */
import type { StoreOptions } from '../../api/api.ts';
import { UnsupportedError } from '../../api/errors.ts';
import { checkFlag, checkNames, isObject, optionOf } from '../../api/options.ts';
import type { StoredRoom } from '../../api/stored-room.ts';
import { erase } from '../../browser/erase-room.ts';
import { isNamedBy, storedRooms } from '../../browser/identity/stored-rooms.ts';
import { dataKeysOf, roomSummary } from '../../browser/room-summary.ts';
import { formatInvitation } from '../../room/invitations/invitation.ts';
import { Keyring, type KnownRoom } from '../../room/invitations/keyring.ts';
import { latestName, nameKey } from '../../room/names/stored-name.ts';
import { sealingOf } from '../../room/sealed/sealing.ts';
import { asGiven } from '../settings.ts';

/** Lists the rooms of which this browser profile has data. Rejects with an UnsupportedError where there is no IndexedDB. */
export async function listRooms(): Promise<StoredRoom[]> {
  checkIndexedDb('listRooms');
  return storedRooms();
}

/** A room that a page has opened by `pageInvitation`. */
export interface PageRoom extends StoredRoom {
  /** The room's invitation at this page, with its secret. */
  readonly link: string;
  /** Wall time in ms at which the page last opened the room; 0 if that is unknown. */
  readonly openedAt: number;
  /** The name of `openRoomName`, as this device last got it. */
  readonly name?: string;
  /** Set if the room was empty and had only one member when this device last saw it. Others may have used its invitation since. */
  readonly isUnused?: true;
}

/**
 * Lists the rooms that `pageInvitation(name)` has opened, and of which this browser profile has data. The one that was opened last comes
 * first. To return to a room, load its `link`. Rejects as `listRooms` does.
 */
export async function pageRooms(name: string): Promise<PageRoom[]> {
  checkIndexedDb('pageRooms');
  const stored = await storedRooms();
  const rooms = new Keyring(name).all().flatMap((known) => {
    const found = stored.find((room) => isNamedBy(room, known));
    return found ? pageRoomOf(found, known) : [];
  });
  return Promise.all(rooms);
}

async function pageRoomOf(stored: StoredRoom, known: KnownRoom): Promise<PageRoom> {
  const dataKeys = await dataKeysOf(stored);
  const { names, values: cipher } = sealingOf({ ...stored, ...known }, { dataKeys: () => dataKeys });
  const { isUnused, values } = await roomSummary(stored, names.stored(nameKey));
  const opened = (value: Uint8Array): Uint8Array[] => {
    try {
      return [cipher.open(nameKey, value)];
    } catch {
      return [];
    }
  };
  const [name] = latestName(values.flatMap(opened));
  const { room, openedAt } = known;
  const link = formatInvitation(known, location.href);
  return { ...stored, room, link, openedAt, ...(name && { name }), ...(isUnused && { isUnused }) };
}

/**
 * Removes all that this browser profile has of a room, also offline: the data of all its tabs, and its links and secrets, in web storage and in
 * the address. Stores of the room close in all tabs, with the alarm `erased`. Other devices and the keeper keep the room.
 *
 * `room`: the options of `openStore`, or a result of `listRooms`. If only this device has some writes, the call rejects with an UnsyncedError,
 * unless one of the arguments has `force: true`. It also rejects with a StorageError, an UnsupportedError, and a TypeError for wrong options.
 */
export async function eraseRoom<T>(
  room: (StoreOptions<T> | StoredRoom) & { force?: boolean },
  options: { force?: boolean } = {},
): Promise<void> {
  checkIndexedDb('eraseRoom');
  checkNames('eraseRoom: options', options, ['force']);
  if (!isObject(room)) throw new TypeError('eraseRoom: pass the options of openStore, or a result of listRooms');
  if ('id' in room && !/^tabring.+\/$/s.test(room.id)) throw new TypeError('eraseRoom: the id is not from listRooms');
  const { force: isForced, ...rest } = room;
  const force = optionOf(options, 'force') ?? isForced;
  checkFlag('eraseRoom', 'force', force);
  return erase('id' in rest ? rest : asGiven(rest), force === true);
}

function checkIndexedDb(caller: string): void {
  if (typeof globalThis.indexedDB?.databases === 'function') return;
  const why = 'needs the IndexedDB of a browser. In Node.js, the rooms are the files in the folder of the store';
  throw new UnsupportedError('indexedDB.databases', `${caller} ${why}`);
}
