/** A device's connection to the internet. Invariant: all links of the device share its two rates, frame by frame. */

export interface ConnectionSpeed {
  /** In Mbit/s. */
  readonly up: number;
  readonly down: number;
  /** The connection's share of a round trip. */
  readonly roundTripMs: number;
  /** For how long frames may wait in buffers, where nothing overtakes them. */
  readonly bufferMs: number;
}

export const dataCenter: ConnectionSpeed = { up: 1000, down: 1000, roundTripMs: 0, bufferMs: 200 };

/** Bytes per ms at 1 Mbit/s. */
const MBIT = 125;

export class InternetConnection {
  readonly #speed: ConnectionSpeed;
  /** When each direction has carried all frames so far. */
  #upFreeAt = 0;
  #downFreeAt = 0;

  constructor(speed: ConnectionSpeed) {
    this.#speed = speed;
  }

  /** A frame goes to a device on the other connection. Returns the ms until the buffers have taken it, and from then until it arrives. */
  carry(to: InternetConnection, bytes: number, now: number): { readonly takenMs: number; readonly travelMs: number } {
    this.#upFreeAt = Math.max(this.#upFreeAt, now) + bytes / (MBIT * this.#speed.up);
    to.#downFreeAt = Math.max(to.#downFreeAt, now) + bytes / (MBIT * to.#speed.down);
    const carriedMs = Math.max(this.#upFreeAt, to.#downFreeAt) - now;
    const takenMs = Math.max(0, Math.round(carriedMs - this.#speed.bufferMs));
    const delayMs = (this.#speed.roundTripMs + to.#speed.roundTripMs) / 2;
    return { takenMs, travelMs: Math.round(carriedMs - takenMs + delayMs) };
  }
}
