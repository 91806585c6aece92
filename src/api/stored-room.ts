/** A room of which this browser profile has data. */
export interface StoredRoom {
  /** Names the room on this device, for `eraseRoom`. It has no secret, and changes when the secret is replaced. */
  readonly id: string;
  /** The options `room` and `app` of `openStore`. They are missing if the room has a secret, and only version 1.0.0 or earlier has opened it. */
  readonly room?: string;
  readonly app?: string;
  readonly hasSecret: boolean;
}
