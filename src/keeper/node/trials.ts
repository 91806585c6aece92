/** The keeper's ends of the trials of `tabring check`. Any client can begin one, so they are few and short. */

import type { KeeperServer } from '../../server/keeper-port.ts';
import type { ClientMessage } from '../../wire/signaling/client-messages.ts';
import { protocol } from '../../wire/version.ts';
import { RoomLinks } from '../room-links.ts';
import { echoFor, trialMs, trialsMax } from '../trial.ts';
import { createKeyPair } from './key-pair.ts';

export class Trials {
  /** By room. */
  readonly #running = new Map<string, AbortController>();

  /** Resolves with true when the server has answered the join of the keeper's end, and with false if no further trial may begin. */
  begin(room: string, server: KeeperServer): Promise<boolean> {
    if (this.#running.has(room) || this.#running.size >= trialsMax) return Promise.resolve(false);
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), trialMs);
    const echo = echoFor(room, stop);
    this.#running.set(room, stop);
    return new Promise((resolve) => {
      const connection = server.connect({
        message: () => resolve(true),
        closed: () => resolve(true),
        link: (_, socket) => void new RoomLinks(createKeyPair).answer(socket, room, echo),
      });
      stop.signal.addEventListener('abort', () => {
        clearTimeout(timer);
        connection.close();
        this.#running.delete(room);
      });
      const join: ClientMessage = { type: 'join', protocol, room, ...echo.gate.self, isMember: true };
      queueMicrotask(() => connection.send(JSON.stringify(join)));
    });
  }

  close(): void {
    for (const stop of this.#running.values()) stop.abort();
  }
}
