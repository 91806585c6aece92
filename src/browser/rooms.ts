/** Chooses between rooms with and without a secret. */
import { placeOf } from './identity/namespace.ts';
import type { RoomOptions, Rooms } from './room.ts';
import { SecretRooms } from './secret-rooms.ts';
import { WebRtcTransport } from './webrtc/transport.ts';

const openRooms: Rooms = {
  find: async (options) => ({
    place: placeOf(options),
    transport: (token) => openRooms.transportOf(options, token),
  }),
  transportOf: (options, token) => new WebRtcTransport({ ...options, ...placeOf(options), token }),
};

export const roomsOf = ({ secret }: Pick<RoomOptions, 'secret'>): Rooms =>
  secret === undefined ? openRooms : new SecretRooms();
