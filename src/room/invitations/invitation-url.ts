/**
 * The room of a link. A link ends with `#/r/ROOM`, perhaps with a page of that room, and with `?check=CHECKSUM&s=SECRET` if the room has
 * a secret. The checksum may be missing.
 */

import { isChanged } from './checksum.ts';
import { secretIn } from './pasted-invitation.ts';
import { decodeAll, nameIn, tidied, withoutInvisible } from './room-names.ts';

export const longestRoom = 128;
/** The name of a closed room begins with this: so an address that lacks its secret is no address of an open one. */
const closed = '~';
const madeByPage = /^~[a-z]+-[a-z]+-[a-z2-9]{4}$/;

export interface RoomOfLink {
  readonly room: string;
  /** Missing in an open room, and in an address without the secret. */
  readonly secret?: string;
}

/** `cut`: the secret is not whole. `changed`: name or secret do not fit the checksum. `open`: there is a secret, and the name is of a room without one. */
export type WrongRoom = 'nameless' | 'long' | 'cut' | 'changed' | 'open';

/** Reads the part of the path that names the room, and the query. */
export function roomIn(segment: string, query: string): RoomOfLink & { readonly wrong?: WrongRoom } {
  const room = nameIn(segment, readRoom);
  if (!nameOfRoom(room)) return { room, wrong: 'nameless' };
  if (room.length > longestRoom) return { room, wrong: 'long' };
  const secret = secretIn(query);
  if (typeof secret === 'number') return isClosed(room) ? { room, wrong: 'cut' } : { room };
  if (secret === undefined) return { room };
  if (!isClosed(room)) return { room, wrong: 'open' };
  if (!isChanged(room, secret, query)) return { room, secret };
  // A line break in the name may have become a space.
  const joined = room.replace(/[\s>]/g, '');
  return isChanged(joined, secret, query) ? { room, wrong: 'changed' } : { room: joined, secret };
}

export function readRoom(segment: string): string {
  const name = decodeAll(segment);
  const tidy = tidied(name);
  if (!isClosed(tidy)) return tidy;
  // Users do not type the name of such a room, and its secret holds for this
  // very spelling. A name that the page made may be broken by a line end.
  const whole = tidy.replace(/[^\w~-]/g, '');
  return madeByPage.test(whole) ? whole : withoutInvisible(name);
}

/** Whether the room has a secret. */
export const isClosed = (room: string): boolean => room.startsWith(closed);

/** As people read it. */
export const nameOfRoom = (room: string): string => (isClosed(room) ? room.slice(closed.length) : room);
