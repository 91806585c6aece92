/** Rooms with a secret ([SEC-1]), which may be replaced while a room is open ([SEC-3]). */
import type { TransportPort } from '../api/ports.ts';
import { callListener } from '../async/call-listener.ts';
import { withTimeout } from '../async/timeout.ts';
import { SecretGate } from '../secret/gate.ts';
import { keysOf } from '../secret/keys.ts';
import { admissionOf } from '../secret/sealed-secret.ts';
import { evict } from './evictions.ts';
import {
  announceNamespace,
  findNamespace,
  noteNamespace,
  serverlessPrefixes,
  withFormer,
} from './identity/former-namespaces.ts';
import { describeNamespace, descriptionOf, joined, leftBehind, lineageOf } from './identity/lineage.ts';
import { type Namespace, namespaceOf } from './identity/namespace.ts';
import type { Room, RoomOptions, Rooms, Token } from './room.ts';
import type { Lineage } from './webrtc/rendezvous.ts';
import { type MakeSecretTransport, RotatingTransport, type RotationHooks } from './webrtc/rotating-transport.ts';
import { WebRtcTransport } from './webrtc/transport.ts';

/** In ms. If the disk has not noted a new secret by then, the application is told it all the same. */
const noteMs = 3000;

interface SecretHooks extends RotationHooks {
  /** For the transport of this secret. Missing if the node's storage is not this device's. */
  lineageFor?(secret: string): Lineage;
}

export class SecretRooms implements Rooms {
  async find(given: RoomOptions): Promise<Room> {
    let [{ namespace, options, earlier = [] }, serverless] = await Promise.all([
      findNamespace(given),
      serverlessPrefixes(given),
    ]);
    namespace = withFormer(namespace, options === given ? serverless : await serverlessPrefixes(options));
    let noted = Promise.resolve();
    const replaced = new Set<string>();
    const named = (secret = secretOf(options)) => ({ ...given, secret });
    const namespaceWith = (secret: string): Namespace => withFormer(namespaceOf(named(secret)), namespace.prefixes);
    const describe = (secret: string) => tryToWrite(describeNamespace(namespaceWith(secret), named(secret), earlier));
    const note = (secret: string) =>
      tryToWrite(noteNamespace(namespaceWith(secret), secret, descriptionOf(named(secret), earlier)));
    /** Whether a `takeAlong` has yet to begin. It covers all that is heard until then. */
    let isDue = false;
    /** Adds the databases of earlier secrets to the namespace. The store's heir then takes them over. */
    const takeAlong = async (): Promise<void> => {
      isDue = false;
      const prefixes = await leftBehind(namespace, named(), earlier);
      if (prefixes.length === 0) return describe(secretOf(options));
      for (const prefix of prefixes) replaced.add(prefix);
      namespace = withFormer(namespace, prefixes);
      await note(secretOf(options));
      evict({ kind: 'replaced', prefixes });
    };
    const hooksOf = (moved: () => void): SecretHooks => ({
      announce: (secret) => announceNamespace(namespaceWith(secret)),
      moved: (secret) => {
        earlier = joined(earlier, [lineageOf(named())]);
        namespace = namespaceWith(secret);
        options = named(secret);
        moved();
        noted = noted.then(() => note(secret)).then(() => reportSecret(given, secret));
        return noted;
      },
      // Those who have only an old secret neither hear the lineage nor add to it.
      lineageFor: (secret) => ({
        known: () => (secret === options.secret ? earlier : []),
        heard: (heard) => {
          if (secret !== options.secret) return;
          earlier = joined(heard, earlier);
          if (!isDue) noted = noted.then(() => tryToWrite(takeAlong()));
          isDue = true;
        },
      }),
    });
    return {
      get namespace() {
        return namespace;
      },
      replaced,
      transport: (token, moved) => this.transportOf(options, token, moved && hooksOf(moved)),
      entered() {
        noted = noted.then(() => describe(secretOf(options)));
        // This device knew a newer secret.
        if (options.secret !== given.secret) reportSecret(given, secretOf(options));
      },
      note: () => void note(secretOf(options)),
    };
  }

  transportOf(
    options: RoomOptions,
    token: Token,
    hooks: SecretHooks = { moved: async (secret) => reportSecret(options, secret) },
  ): TransportPort {
    const make: MakeSecretTransport = (secret, replaced) => {
      const keys = keysOf(secret, options.app ?? '', options.room);
      const gateOf = (self: string) => new SecretGate(self, keys);
      const named = { app: options.app ?? '', room: options.room, secret: admissionOf(secret) };
      const lineage = hooks.lineageFor?.(secret);
      return new WebRtcTransport({ ...options, room: keys.room, named, gateOf, token, replaced, lineage });
    };
    return new RotatingTransport(secretOf(options), make, hooks);
  }
}

function secretOf({ secret }: RoomOptions): string {
  if (secret === undefined) throw new Error('SecretRooms is used only with a secret');
  return secret;
}

/** If the disk refuses, an alarm says so. The room has moved all the same, and the application has to know. */
const tryToWrite = (writing: Promise<void>): Promise<void> =>
  withTimeout<void>(noteMs, writing, () => undefined).catch(() => undefined);

/** The page's own handling of it may fail: the room has moved all the same ([SEC-3]). */
const reportSecret = ({ onSecret }: RoomOptions, secret: string): void => callListener(onSecret, secret);
