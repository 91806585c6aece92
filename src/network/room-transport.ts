/** Makes the transport of a room, with or without a secret, on any host. */
import type { StoreOptions } from '../api/api.ts';
import type { TransportPort } from '../api/ports.ts';
import { callListener } from '../async/call-listener.ts';
import { RoomSecrets, type SecretDisk, type SecretRecord } from '../room/revocation/room-secrets.ts';
import { type Housed, namespaceOf } from './namespace.ts';
import { secretTransportOf } from './secret-transport.ts';
import { LinkTransport, type TransportOptions } from './transport.ts';

export interface RoomOptions extends StoreOptions<unknown>, Pick<TransportOptions, 'natives' | 'onTaken'>, Housed {
  /** Of a node whose storage is not this device's. Without it, the node knows the room's lineage only while it runs. */
  readonly secrets?: { readonly record: SecretRecord; readonly disk: SecretDisk } | undefined;
}

export type Token = TransportOptions['token'];

export function transportOf(options: RoomOptions, token: Token): TransportPort {
  const { app, room, secret, onSecret } = options;
  if (secret === undefined)
    return new LinkTransport({ ...options, ...namespaceOf(options), named: { app: app ?? '', room }, token });
  const { record = {}, disk = { moved: async (next: string) => callListener(onSecret, next) } } = options.secrets ?? {};
  return secretTransportOf({ ...options, token }, new RoomSecrets({ app, room, secret }, record, disk));
}
