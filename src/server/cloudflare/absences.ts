/**
 * Waits for the tabs whose sockets a waking object has closed, so that the present Worker admits them again ([EDGE-23]).
 * The invariant: each wait ends, and the object then has no timer for it.
 */
import type { HibernatingSocket } from './platform.ts';

/** In ms. A hidden tab may begin to connect a second late, and a slow connection needs a few more. A frozen or refused tab stays away. */
export const returnMs = 5000;

export class Absences {
  /** The functions that give up, by the closed sockets. */
  readonly #waits = new Map<HibernatingSocket, () => void>();

  /**
   * Calls `giveUp` unless the returned function is called in time. Unless the tab `isAlive`, it does so as soon as the object has found
   * its other sockets, whose tabs must hear of that.
   */
  begin(socket: HibernatingSocket, isAlive: boolean, giveUp: () => void): () => void {
    const timer = setTimeout(() => this.giveUp(socket), returnMs);
    const end = (): void => {
      clearTimeout(timer);
      this.#waits.delete(socket);
    };
    this.#waits.set(socket, () => {
      end();
      giveUp();
    });
    if (!isAlive) queueMicrotask(() => this.giveUp(socket));
    return end;
  }

  /** The host calls this if the end of the socket has woken the object. Any later end is only the tab's answer to the close. */
  giveUp(socket: HibernatingSocket): void {
    this.#waits.get(socket)?.();
  }
}
