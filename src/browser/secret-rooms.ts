/** Rooms with a secret ([SEC-1]), which may be replaced while a room is open ([SEC-3]). */
import type { TransportPort } from '../api/ports.ts';
import { callListener } from '../async/call-listener.ts';
import { withTimeout } from '../async/timeout.ts';
import { SecretGate } from '../secret/gate.ts';
import { keysOf } from '../secret/keys.ts';
import { admissionOf } from '../secret/sealed-secret.ts';
import {
  announceNamespace,
  findNamespace,
  noteNamespace,
  serverlessPrefixes,
  withFormer,
} from './identity/former-namespaces.ts';
import { type Namespace, namespaceOf } from './identity/namespace.ts';
import type { Room, RoomOptions, Rooms, Token } from './room.ts';
import { type MakeSecretTransport, RotatingTransport, type RotationHooks } from './webrtc/rotating-transport.ts';
import { WebRtcTransport } from './webrtc/transport.ts';

/** In ms. If the disk has not noted a new secret by then, the application is told it all the same. */
const noteMs = 3000;

export class SecretRooms implements Rooms {
  async find(given: RoomOptions): Promise<Room> {
    let { namespace, options } = await findNamespace(given);
    namespace = withFormer(namespace, await serverlessPrefixes(options));
    let noted = Promise.resolve();
    const namespaceWith = (secret: string): Namespace =>
      withFormer(namespaceOf({ ...given, secret }), namespace.prefixes);
    const hooksOf = (moved: () => void): RotationHooks => ({
      announce: (secret) => announceNamespace(namespaceWith(secret)),
      moved: (secret) => {
        namespace = namespaceWith(secret);
        options = { ...given, secret };
        moved();
        noted = noted.then(() => noteMove(namespaceWith(secret), secret)).then(() => reportSecret(given, secret));
        return noted;
      },
    });
    return {
      get namespace() {
        return namespace;
      },
      transport: (token, moved) => this.transportOf(options, token, moved && hooksOf(moved)),
      entered() {
        // This device knew a newer secret.
        if (options.secret !== given.secret) reportSecret(given, secretOf(options));
      },
      note: () => void noteMove(namespace, secretOf(options)),
    };
  }

  transportOf(
    options: RoomOptions,
    token: Token,
    hooks: RotationHooks = { moved: async (secret) => reportSecret(options, secret) },
  ): TransportPort {
    const make: MakeSecretTransport = (secret, replaced) => {
      const keys = keysOf(secret, options.app ?? '', options.room);
      const gateOf = (self: string) => new SecretGate(self, keys);
      const named = { app: options.app ?? '', room: options.room, secret: admissionOf(secret) };
      return new WebRtcTransport({ ...options, room: keys.room, named, gateOf, token, replaced });
    };
    return new RotatingTransport(secretOf(options), make, hooks);
  }
}

function secretOf({ secret }: RoomOptions): string {
  if (secret === undefined) throw new Error('SecretRooms is used only with a secret');
  return secret;
}

/** If the disk refuses, an alarm says so. The room has moved all the same, and the application has to know. */
const noteMove = (namespace: Namespace, secret: string): Promise<void> =>
  withTimeout<void>(noteMs, noteNamespace(namespace, secret), () => undefined).catch(() => undefined);

/** The page's own handling of it may fail: the room has moved all the same ([SEC-3]). */
const reportSecret = ({ onSecret }: RoomOptions, secret: string): void => callListener(onSecret, secret);
