/** Rooms with a secret ([SEC-1]), which may be replaced while a room is open ([SEC-3]). */
import type { TransportPort } from '../api/ports.ts';
import { tell } from '../async/call-listener.ts';
import { within } from '../async/timeout.ts';
import { ClosedGate } from '../secret/gate.ts';
import { keysOf } from '../secret/keys.ts';
import { announcePlace, findPlace, notePlace, withFormer } from './identity/former-namespaces.ts';
import { type Place, placeOf } from './identity/namespace.ts';
import type { Room, RoomOptions, Rooms, Token } from './room.ts';
import { type MakeSecretTransport, type SecretMoves, SuccessiveTransport } from './webrtc/rotating-transport.ts';
import { WebRtcTransport } from './webrtc/transport.ts';

/** In ms. If the disk has not noted a new secret by then, the application is told it all the same. */
const noteMs = 3000;

export class SecretRooms implements Rooms {
  async find(given: RoomOptions): Promise<Room> {
    let { place, options } = await findPlace(given);
    let noted = Promise.resolve();
    const placeWith = (secret: string): Place => withFormer(placeOf({ ...given, secret }), place.prefixes);
    const movesOf = (moved: () => void): SecretMoves => ({
      announce: (secret) => announcePlace(placeWith(secret)),
      moved: (secret) => {
        place = placeWith(secret);
        options = { ...given, secret };
        moved();
        noted = noted.then(() => noteMove(placeWith(secret), secret)).then(() => tellSecret(given, secret));
        return noted;
      },
    });
    return {
      get place() {
        return place;
      },
      transport: (token, moved) => this.transportOf(options, token, moved && movesOf(moved)),
      entered() {
        // This device knew a newer secret.
        if (options.secret !== given.secret) tellSecret(given, secretOf(options));
      },
      note: () => void noteMove(place, secretOf(options)),
    };
  }

  transportOf(
    options: RoomOptions,
    token: Token,
    moves: SecretMoves = { moved: async (secret) => tellSecret(options, secret) },
  ): TransportPort {
    const make: MakeSecretTransport = (secret, replaced) => {
      const keys = keysOf(secret, options.app ?? '', options.room);
      const gateOf = (self: string) => new ClosedGate(self, keys);
      return new WebRtcTransport({ ...options, room: keys.room, gateOf, token, replaced });
    };
    return new SuccessiveTransport(secretOf(options), make, moves);
  }
}

function secretOf({ secret }: RoomOptions): string {
  if (secret === undefined) throw new Error('a closed room has a secret');
  return secret;
}

/** If the disk refuses, an alarm says so. The room has moved all the same, and the application has to know. */
const noteMove = (place: Place, secret: string): Promise<void> =>
  within<void>(noteMs, notePlace(place, secret), () => undefined).catch(() => undefined);

/** The page's own handling of it may fail: the room has moved all the same ([SEC-3]). */
const tellSecret = ({ onSecret }: RoomOptions, secret: string): void => tell(onSecret, secret);
