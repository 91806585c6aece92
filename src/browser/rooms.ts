/** Chooses between rooms with and without a secret. */
import { serverlessPrefixes, withFormer } from './identity/former-namespaces.ts';
import { namespaceOf } from './identity/namespace.ts';
import type { RoomOptions, Rooms } from './room.ts';
import { secretRooms } from './secret-rooms.ts';
import { WebRtcTransport } from './webrtc/transport.ts';

const openRooms: Rooms = {
  find: async (options) => ({
    namespace: withFormer(namespaceOf(options), serverlessPrefixes(options)),
    transport: (token) => openRooms.transportOf(options, token),
  }),
  transportOf: (options, token) => {
    const named = { app: options.app ?? '', room: options.room };
    return new WebRtcTransport({ ...options, ...namespaceOf(options), named, token });
  },
};

export const roomsOf = ({ secret }: Pick<RoomOptions, 'secret'>): Rooms =>
  secret === undefined ? openRooms : secretRooms;
