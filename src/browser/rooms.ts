/**
 * Chooses between rooms with and without a secret. The cipher of the former is a part of its own, for which other rooms
 * do not wait. It is asked for as soon as the store is loaded, since the page's server may be away later ([HOST-1]).
 */

import { placeOf } from './identity/namespace.ts';
import type { RoomOptions, Rooms } from './room.ts';
import { ClosedRooms } from './secret-rooms.ts';
import { WebRtcTransport } from './webrtc/transport.ts';

const openRooms: Rooms = {
  find: async (options) => ({ place: placeOf(options), transport: (token) => openRooms.transportOf(options, token) }),
  transportOf: (options, token) => new WebRtcTransport({ ...options, ...placeOf(options), token }),
};

const closedRooms = import('../secret/cipher.ts').then(
  ({ cipher }) => new ClosedRooms(cipher),
  (cause: unknown) => {
    const why = 'openStore: the cipher for rooms with a secret has not come from the server of this page';
    throw new TypeError(`${why}: reload this page when its server is back`, { cause });
  },
);
// Only a room with a secret misses it.
closedRooms.catch(() => undefined);

export const roomsOf = async ({ secret }: Pick<RoomOptions, 'secret'>): Promise<Rooms> =>
  secret === undefined ? openRooms : closedRooms;
