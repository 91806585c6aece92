/**
 * Delivers the messages of one link's socket, on any host: to the handshake, then to the room's node, or to the bell of a parked link.
 * The invariant: a message that finds no listener waits for the next one, and the order stays.
 */
import type { SocketListener } from '../wire/signaling/link-request.ts';
import type { LinkBell } from './keeper-port.ts';

/** A frame of a link, with the tag of its cipher. */
export const linkMessageBytes = 16_400;

export class LinkInbox {
  readonly #held: Uint8Array[] = [];
  #listener: SocketListener | undefined;
  #bell: LinkBell | undefined;
  #hasEnded = false;

  /** The number of messages that wait. */
  get size(): number {
    return this.#held.length;
  }

  get isParked(): boolean {
    return this.#bell !== undefined;
  }

  /** The first message; undefined if the socket ends without one. `late` is called after `ms` without either. */
  first(ms: number, late: () => void): Promise<Uint8Array | undefined> {
    const timer = setTimeout(late, ms);
    return new Promise((resolve) => {
      const settle = (bytes?: Uint8Array): void => {
        clearTimeout(timer);
        this.#listener = undefined;
        resolve(bytes);
      };
      this.#listener = { message: settle, closed: settle };
    });
  }

  /** `drained`: the listener has got the waiting messages, and the socket is still open. */
  listen(listener: SocketListener, drained?: () => void): void {
    this.#bell = undefined;
    // Later, since the caller is not ready for messages yet.
    queueMicrotask(() => {
      this.#listener = listener;
      for (const bytes of this.#held.splice(0)) listener.message(bytes);
      if (this.#hasEnded) listener.closed();
      else drained?.();
    });
  }

  park(bell: LinkBell): void {
    this.#listener = undefined;
    this.#bell = bell;
  }

  receive(bytes: Uint8Array): void {
    if (this.#listener === undefined) this.#held.push(bytes);
    else this.#listener.message(bytes);
    this.#bell?.message();
  }

  end(): void {
    this.#hasEnded = true;
    (this.#listener ?? this.#bell)?.closed();
  }
}
