/** Puts together the transport of a room with a secret ([SEC-1]). */

import type { StoreOptions } from '../api/api.ts';
import type { TransportPort } from '../api/ports.ts';
import { handleOf } from '../room/revocation/lineage.ts';
import { RevokingTransport } from '../room/revocation/revoking-transport.ts';
import type { RoomSecrets } from '../room/revocation/room-secrets.ts';
import { type MakeSecretTransport, RotatingTransport } from '../room/revocation/rotating-transport.ts';
import { serverClock } from '../room/revocation/server-clock.ts';
import { keepWishOf } from '../room/sealed/keep-wish.ts';
import { SecretGate } from '../room/secret/gate.ts';
import { keysOf } from '../room/secret/keys.ts';
import { admissionOf } from '../room/secret/sealed-secret.ts';
import { LinkTransport, type TransportOptions } from './transport.ts';

export function secretTransportOf(
  options: TransportOptions & Pick<StoreOptions<unknown>, 'keep' | 'readOnly'>,
  secrets: RoomSecrets,
): TransportPort {
  const { app, room } = secrets.named;
  const keep = options.keep ?? keepWishOf({ readOnly: options.readOnly, secret: secrets.named.secret });
  // The keeper and the tabs of this browser can link before the welcome. Their lineage is also in that welcome, or on this device's disk.
  const knowsTime = (): boolean => serverClock.isSet || options.signaling === false;
  const make: MakeSecretTransport<LinkTransport> = (secret, replaced) => {
    const keys = keysOf(secret, app, room);
    // Peers that have only an old secret neither hear the lineage nor add to it.
    const isPresent = (): boolean => secret === secrets.named.secret;
    let named: { app: string; room: string; secret: string } | undefined;
    // The getters let the socket open before these keys are derived.
    return new LinkTransport({
      ...options,
      keep,
      room: keys.room,
      get named() {
        named ??= { app, room, secret: admissionOf(secret) };
        return named;
      },
      get handle() {
        return handleOf(keys.lineage);
      },
      gateOf: (self) => new SecretGate(self, keys),
      replaced,
      isRevoking: () => secrets.record.intendedAt !== undefined,
      contactNotes: secrets.disk.contactNotes?.(secret),
      lineage: {
        known: () => (isPresent() && knowsTime() ? secrets.record : {}),
        heard: (lineage) => {
          if (isPresent()) secrets.hear(knowsTime() ? lineage : {});
        },
      },
    });
  };
  // A node of the keeper only follows.
  if (options.natives?.listen)
    return new RotatingTransport(secrets.named.secret, make, { moved: (secret) => secrets.move(secret) });
  return new RevokingTransport(secrets, make, keep !== undefined && keep !== false);
}
