/** A room as a store's host sees it: its namespace on this device, and its transports. */
import type { StoreOptions } from '../api/api.ts';
import type { TransportPort } from '../api/ports.ts';
import type { SecretDisk, SecretRecord } from '../secret/room-secrets.ts';
import type { Housed, Namespace } from './identity/namespace.ts';
import type { WebRtcOptions } from './webrtc/transport.ts';

export interface RoomOptions extends StoreOptions<unknown>, Pick<WebRtcOptions, 'natives'>, Housed {
  /** Of a node whose storage is not this device's. Without it, the node knows the room's lineage only while it runs. */
  readonly secrets?: { readonly record: SecretRecord; readonly disk: SecretDisk } | undefined;
}

export type Token = WebRtcOptions['token'];

export interface Room {
  /** Changes when the room's secret is replaced ([SEC-3]). */
  readonly namespace: Namespace;
  /** The prefixes of earlier secrets that this store has found on the device. No tab opens their nodes again ([SEC-20]). */
  readonly replaced?: ReadonlySet<string>;
  /** The prefixes whose databases are set aside ([SEC-22]). The namespace lacks them. */
  readonly revoked?: readonly string[];
  afterLostWitnesses?(doubt: () => Promise<void>): Promise<void>;
  /** Whether this device also has another branch of the room ([SEC-27]). */
  readonly hasBranch?: boolean;
  joinBranches?(): Promise<void>;
  /** `moved` is called when the room has another namespace. */
  transport(token: Token, moved: () => void): TransportPort;
  /** This tab has a node of the room. */
  entered?(): void;
  /** Notes the namespace again, after the site's data were deleted ([STO-6]). */
  note?(): void;
}

/** Rooms with a secret, or without. */
export interface Rooms {
  /** The room, where this device has stored its nodes. `databases`: the names of all that it has. */
  find(options: RoomOptions, databases?: Promise<readonly string[]>): Promise<Room>;
  /** For a node whose storage is not this device's. */
  transportOf(options: RoomOptions, token: Token): TransportPort;
}
