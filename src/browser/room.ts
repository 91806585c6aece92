/** A room as a store's host sees it: its namespace on this device, and its transports. */
import type { StoreOptions } from '../api/api.ts';
import type { TransportPort } from '../api/ports.ts';
import type { Namespace } from './identity/namespace.ts';
import type { WebRtcOptions } from './webrtc/transport.ts';

export type RoomOptions = StoreOptions<unknown> & Pick<WebRtcOptions, 'natives'>;
export type Token = WebRtcOptions['token'];

export interface Room {
  /** Changes when the room's secret is replaced ([SEC-3]). */
  readonly namespace: Namespace;
  /** The prefixes of earlier secrets that this store has found on the device. No tab opens their nodes again ([SEC-20]). */
  readonly replaced?: ReadonlySet<string>;
  /** The prefixes from which only this device's own writes come along ([SEC-22]). */
  readonly revoked?: readonly string[];
  /** `moved` is given for the node of this tab, and is called when the room has another namespace. */
  transport(token: Token, moved?: () => void): TransportPort;
  /** This tab has a node of the room. */
  entered?(): void;
  /** Notes the namespace again, after the site's data were deleted ([STO-6]). */
  note?(): void;
}

/** Rooms with a secret, or without. */
export interface Rooms {
  /** The room, where this device has stored its nodes. */
  find(options: RoomOptions): Promise<Room>;
  /** For a node whose storage is not this device's. */
  transportOf(options: RoomOptions, token: Token): TransportPort;
}
