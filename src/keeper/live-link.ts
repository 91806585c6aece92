/**
 * The keeper's end of one socket link while its node is open. It stands between the socket and the node's connection, so it sees the
 * traffic, and can end the connection without the socket. The invariant: after `suspend`, its ciphers encrypt nothing ([SLEEP-4]).
 */

import type { ConnectionEvents } from '../network/links/connection.ts';
import { sleeping } from '../network/links/link-payloads.ts';
import type { Hello } from '../network/socket/hello.ts';
import { SocketConnection } from '../network/socket/socket-connection.ts';
import type { IncomingLink } from '../server/keeper-port.ts';
import { decodeGreeting, encodeGreeting } from '../wire/greeting.ts';
import type { LinkSocket, SocketListener } from '../wire/signaling/link-request.ts';
import { type LinkSession, textOfSession } from './link-session.ts';

/** A tab is frozen if it has answered none of so many frames within so many ms. A single frame may be an answer, which gets none. */
const frozenAfter = { frames: 5, ms: 60_000 };

/** A new link has no greeting yet. */
export type NewSession = Omit<LinkSession, 'greeting'> & { readonly peer: Hello; readonly greeting?: Uint8Array };

export class LiveLink implements LinkSocket {
  readonly protocol: string;
  readonly socket: IncomingLink;
  readonly connection: SocketConnection;
  /** When a frame has last passed in either direction, by `performance.now()`. */
  usedAt = performance.now();
  readonly #session: NewSession;
  readonly #ended: () => void;
  #greeting: Uint8Array | undefined;
  #unanswered = 0;
  /** When the last of `frozenAfter.frames` has left. */
  #doubtedAt = 0;
  #isSuspended = false;

  constructor(socket: IncomingLink, session: NewSession, events: ConnectionEvents, ended: () => void) {
    this.protocol = socket.protocol;
    this.socket = socket;
    this.#session = session;
    this.#greeting = session.greeting;
    this.#ended = ended;
    const message = (bytes: Uint8Array): boolean => {
      // Encoded anew, since a session must be short whatever a tab sends.
      const greeting = this.#greeting === undefined && decodeGreeting(bytes);
      if (greeting) this.#greeting = encodeGreeting(greeting);
      return events.message(bytes);
    };
    this.connection = new SocketConnection('keeper', { ...session, socket: this }, { ...events, message });
  }

  /** Whether the link would outlast a sleep that began now. */
  get maySleep(): boolean {
    return this.#greeting !== undefined && this.connection.isEmpty;
  }

  get isFrozen(): boolean {
    return this.#unanswered >= frozenAfter.frames && performance.now() - this.#doubtedAt >= frozenAfter.ms;
  }

  /** Tells the tab that the node sleeps, and returns the session. Undefined, with nothing changed, unless `maySleep`. */
  suspend(): string | undefined {
    const greeting = this.#greeting;
    if (greeting === undefined || !this.maySleep) return undefined;
    this.#isSuspended = true;
    this.connection.sendPayload(sleeping);
    this.connection.close();
    return textOfSession({ ...this.#session, greeting });
  }

  // The socket, as the connection sees it.

  listen({ message, closed }: SocketListener): void {
    const heard = (bytes: Uint8Array): void => {
      this.usedAt = performance.now();
      this.#unanswered = 0;
      message(bytes);
    };
    this.socket.listen({ message: heard, closed });
  }

  send(bytes: Uint8Array): void {
    this.usedAt = performance.now();
    if (++this.#unanswered === frozenAfter.frames) this.#doubtedAt = this.usedAt;
    this.socket.send(bytes);
  }

  close(): void {
    this.#ended();
    if (!this.#isSuspended) this.socket.close();
  }
}
