/**
 * Hands the sockets that ask for a link to the nodes of the keeper ([LINK-1]). Only a server with a keeper has this part. If there can be
 * no link, the socket is one of signaling, so no limit here keeps a tab out of its room.
 */

import type { IncomingMessage } from 'node:http';
import { performance } from 'node:perf_hooks';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocketServer } from 'ws';
import { largestGroup } from '../wire/signaling/largest-group.ts';
import { type LinkRequest, linkProtocolOf, linkRequestIn } from '../wire/signaling/link-request.ts';
import { AddressLimiter } from './address-limiter.ts';
import { mayEnter, type SocketAccount } from './admit.ts';
import type { Refusal } from './connection.ts';
import { type ClientSocket, proofOf } from './dispatcher.ts';
import type { KeeperPort } from './keeper-port.ts';
import type { Limits } from './limits.ts';
import { LinkConnection } from './link-connection.ts';
import { linkMessageBytes } from './link-inbox.ts';
import { LocalConnection } from './local-connection.ts';
import type { Rooms } from './rooms.ts';

/** In ms. An upgrade waits no longer for a room that wakes: the tab would take the server to be away. */
const wakeMs = 2000;

/** In ms. A link that has taken the place of another socket keeps it for this long. Displaced tabs call again at once. */
const turnMs = 10_000;

const requestOf = ({ url = '', headers }: IncomingMessage) => linkRequestIn(url, headers['sec-websocket-protocol']);

/** A socket that has one of the server's places. */
export interface Occupant {
  readonly address: string;
  /** Undefined until its client has joined, or has proved the secret. */
  room: string | undefined;
  /** By `performance.now()`. Missing if the socket has found a free place. */
  readonly turnEndsAt?: number;
  end(): void;
}

interface Server {
  refused(reason: Refusal): void;
  /** Whether links and sockets of signaling have all places. */
  isFull(): boolean;
  /** The sockets of signaling. */
  occupants(): Occupant[];
}

export class KeeperLinks {
  readonly #keeper: KeeperPort;
  readonly #rooms: Rooms<ClientSocket>;
  readonly #limits: Limits;
  readonly #server: Server;
  readonly #addresses: AddressLimiter;
  readonly #sockets: WebSocketServer;
  readonly #connections = new Map<LinkConnection, Occupant>();
  #isClosed = false;

  constructor(keeper: KeeperPort, rooms: Rooms<ClientSocket>, limits: Limits, server: Server) {
    this.#keeper = keeper;
    this.#rooms = rooms;
    this.#limits = limits;
    this.#server = server;
    this.#addresses = new AddressLimiter(limits);
    this.#sockets = new WebSocketServer({
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: linkMessageBytes,
      maxFragments: limits.fragments,
      handleProtocols: (_, request) => requestOf(request)?.subprotocol ?? false,
    });
    this.#sockets.on('wsClientError', (_, socket) => socket.destroy());
  }

  get size(): number {
    return this.#connections.size;
  }

  /** Resolves with whether the socket is a link. If not, it is untouched. */
  async upgrade(
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    address: string,
    account?: SocketAccount,
  ): Promise<boolean> {
    const asked = this.#askedBy(request);
    if (asked === undefined || !mayEnter(account, asked.room)) return false;
    if (this.#addresses.admit(address, performance.now()) !== undefined) return false;
    const node = await this.#nodeFor(asked, address);
    const isFree = !this.#hasHalf && !this.#server.isFull();
    if (node === undefined || socket.destroyed || this.#isClosed || !(isFree || this.#makePlace(asked.room, address))) {
      this.#addresses.release(address);
      return false;
    }
    socket.once('close', () => this.#addresses.release(address));
    this.#sockets.handleUpgrade(request, socket, head, (webSocket) => {
      const connection: LinkConnection = new LinkConnection(webSocket, linkProtocolOf(asked), this.#limits, {
        claim: (id, token) => this.#claim(connection, asked.room, id, token),
        refused: this.#server.refused,
      });
      const end = (): void => {
        this.#connections.delete(connection);
        webSocket.terminate();
      };
      this.#connections.set(connection, {
        address,
        room: undefined,
        end,
        ...(!isFree && { turnEndsAt: performance.now() + turnMs }),
      });
      webSocket.once('close', () => this.#connections.delete(connection));
      node.link(asked.room, connection);
    });
    return true;
  }

  #askedBy(request: IncomingMessage): LinkRequest | undefined {
    const asked = requestOf(request);
    const room = asked && (asked.room ?? this.#keeper.nameWith(asked.invitationId));
    return asked && room !== undefined ? { ...asked, room } : undefined;
  }

  /** Links get no more than half of the places, since each tab needs a socket for signaling as well. */
  get #hasHalf(): boolean {
    return this.size >= this.#limits.connections / 2;
  }

  /** A kept room gets a place from the address that has the most, and there from the largest room ([KEEP-21]). */
  #makePlace(kept: string, caller: string): boolean {
    if (!this.#keeper.has(kept)) return false;
    const occupants = this.#hasHalf ? [...this.#connections.values()] : this.#server.occupants();
    const ofAddress = largestGroup(occupants, ({ address }) => address);
    // Turns do not protect an address that has more than its share: it could renew them without end.
    const hasMore = ofAddress.length > occupants.filter(({ address }) => address === caller).length + 1;
    const due = ofAddress.filter(({ turnEndsAt = 0 }) => hasMore || turnEndsAt <= performance.now());
    const [yielding] = largestGroup(due, ({ room }) => room);
    if (yielding === undefined || yielding.room === kept) return false;
    yielding.end();
    this.#server.refused('busy');
    return true;
  }

  async #nodeFor({ room, node }: LinkRequest, address: string): Promise<LocalConnection | undefined> {
    const waking = this.#keeper.wake(room, address);
    if (waking !== undefined) await Promise.race([waking, sleep(wakeMs, undefined, { ref: false })]);
    return this.#rooms.socketsIn(room, node).find((socket) => socket instanceof LocalConnection);
  }

  #claim(connection: LinkConnection, room: string, id: string, token: string | undefined): boolean {
    const inRoom = [...this.#connections.values()].filter((other) => other.room === room).length;
    const occupant = this.#connections.get(connection);
    if (occupant === undefined || inRoom >= this.#limits.peersPerRoom) return false;
    if (!this.#rooms.mayUseId(room, id, proofOf(token), performance.now())) return false;
    occupant.room = room;
    return true;
  }

  /** The keeper's nodes get a moment to say goodbye. */
  close(): void {
    this.#isClosed = true;
    for (const connection of this.#connections.keys()) connection.closeSoon();
  }
}
