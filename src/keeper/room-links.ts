/**
 * The socket links of one kept room ([LINK-2], [SLEEP-1]). src/network/socket/hello.ts draws the handshake.
 *
 *   a tab calls ─► handshake ─► live ──the node sleeps──► parked ──the next node opens──► live
 *
 * The invariant: a node gets all parked links at once, before any message. So it knows who is in the room.
 */

import { sleep } from '../async/sleep.ts';
import type { ConnectionEvents } from '../network/links/connection.ts';
import { timings } from '../network/links/link-state.ts';
import { HelloExchange, type ProvenSocket } from '../network/socket/hello.ts';
import type { Callee } from '../network/webrtc/connection.ts';
import type { KeyPair } from '../room/secret/noise.ts';
import type { IncomingLink } from '../server/keeper-port.ts';
import { toBase64Url } from '../wire/base64-url.ts';
import { parseSession } from './link-session.ts';
import { LiveLink, type NewSession } from './live-link.ts';

const nameOf = (room: string, { gate }: Callee): string => `${gate.self.id} ${room}`;

export interface LinkEvents {
  /** A parked link needs the node. The host opens it unless it is opening, or calls `closeParked` if it cannot. */
  needed(): void;
}

export class RoomLinks {
  readonly #createKeyPair: () => KeyPair;
  readonly #events: LinkEvents | undefined;
  readonly #live = new Set<LiveLink>();
  /** With their sessions. */
  readonly #parked = new Map<IncomingLink, string>();
  #handshakes = 0;
  /** When a link has last become live, or has ended, by `performance.now()`. */
  changedAt = 0;

  constructor(createKeyPair: () => KeyPair, events?: LinkEvents) {
    this.#createKeyPair = createKeyPair;
    this.#events = events;
  }

  get live(): readonly LiveLink[] {
    return [...this.#live];
  }

  get hasParked(): boolean {
    return this.#parked.size > 0;
  }

  get isShakingHands(): boolean {
    return this.#handshakes > 0;
  }

  /** Makes the socket the node's link to the tab that has called, or closes it. */
  async answer(socket: IncomingLink, room: string, node: Callee): Promise<void> {
    this.#handshakes += 1;
    try {
      const proven = await this.#shakeHands(socket, node);
      if (proven === undefined) return;
      const { peer, ciphers } = proven;
      // Another page has a link as this node. It keeps it if it answers a ping ([SIG-4]).
      if (!node.linkTo(peer.id)?.admits(peer.instance)) await sleep(1.1 * timings.silent);
      this.#adopt(socket, { callee: nameOf(room, node), peer, ciphers }, node);
    } finally {
      this.#handshakes -= 1;
    }
  }

  /** Resolves with undefined if the socket has ended, or was closed because its client has no right to the link. */
  async #shakeHands(socket: IncomingLink, node: Callee): Promise<ProvenSocket | undefined> {
    const exchange = new HelloExchange('keeper', socket, node.gate, this.#createKeyPair());
    exchange.send({ greeting: node.greeting && toBase64Url(node.greeting), isAlone: node.isAlone() });
    const hello = await socket.first;
    if (hello === undefined) return undefined;
    const peer = exchange.read(hello);
    if (peer !== undefined && socket.claim(peer.id, peer.token)) return exchange.finish(peer);
    socket.refuse(peer === undefined ? 'proof' : 'taken');
    return undefined;
  }

  #adopt(socket: IncomingLink, session: NewSession, node: Callee): void {
    const { peer, greeting } = session;
    const link = node.linkTo(peer.id);
    if (!link?.admits(peer.instance)) return socket.close();
    const connect = (events: ConnectionEvents) => {
      const live: LiveLink = new LiveLink(socket, session, events, () => {
        if (this.#live.delete(live)) this.changedAt = performance.now();
      });
      this.#live.add(live);
      return live.connection;
    };
    this.changedAt = performance.now();
    link.adopt(peer.instance, connect, greeting);
  }

  /** Parks the links that can outlast the node. The caller MUST close the node next, which ends the others. */
  suspend(): void {
    for (const link of this.live) {
      const session = link.suspend();
      if (session !== undefined) this.park(link.socket, session);
    }
  }

  /** A host that has lost its memory calls this for each socket with a stored session. */
  park(socket: IncomingLink, session: string): void {
    this.#parked.set(socket, session);
    socket.park(session, {
      message: () => {
        if (this.#parked.has(socket)) this.#events?.needed();
      },
      closed: () => {
        // The other tabs must hear that this one has gone.
        if (this.#parked.delete(socket) && this.hasParked) this.#events?.needed();
      },
    });
  }

  resume(room: string, node: Callee): void {
    for (const [socket, text] of this.#takeParked()) {
      const session = parseSession(text);
      if (session?.callee !== nameOf(room, node)) socket.close();
      else this.#adopt(socket, session, node);
    }
  }

  /** Their tabs call again. */
  closeParked(): void {
    for (const [socket] of this.#takeParked()) socket.close();
  }

  #takeParked(): [IncomingLink, string][] {
    const parked = [...this.#parked];
    this.#parked.clear();
    return parked;
  }
}
