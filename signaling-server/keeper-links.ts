/**
 * Hands the sockets that ask for a link to the nodes of the keeper ([LINK-1]). Only a server with a keeper has this part. If there can be
 * no link, the socket is one of signaling, so no limit here keeps a tab out of its room.
 */
import type { IncomingMessage } from 'node:http';
import { performance } from 'node:perf_hooks';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocketServer } from 'ws';
import { type LinkRequest, linkRequestIn } from '../src/signaling/link-request.ts';
import { AddressLimiter } from './address-limiter.ts';
import type { Refusal } from './connection.ts';
import { type ClientSocket, proofOf } from './dispatcher.ts';
import type { KeeperPort } from './keeper-port.ts';
import type { Limits } from './limits.ts';
import { LinkConnection, linkMessageBytes } from './link-connection.ts';
import { LocalConnection } from './local-connection.ts';
import type { Rooms } from './rooms.ts';

/** In ms. An upgrade waits no longer for a room that wakes: the tab would take the server to be away. */
const wakeMs = 2000;

const requestOf = ({ headers }: IncomingMessage) => linkRequestIn(headers['sec-websocket-protocol']);

export class KeeperLinks {
  readonly #keeper: KeeperPort;
  readonly #rooms: Rooms<ClientSocket>;
  readonly #limits: Limits;
  readonly #refused: (reason: Refusal) => void;
  readonly #addresses: AddressLimiter;
  readonly #sockets: WebSocketServer;
  /** With the room of each connection whose tab has proved the secret. */
  readonly #connections = new Map<LinkConnection, string | undefined>();
  #isClosed = false;

  constructor(keeper: KeeperPort, rooms: Rooms<ClientSocket>, limits: Limits, refused: (reason: Refusal) => void) {
    this.#keeper = keeper;
    this.#rooms = rooms;
    this.#limits = limits;
    this.#refused = refused;
    this.#addresses = new AddressLimiter(limits);
    this.#sockets = new WebSocketServer({
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: linkMessageBytes,
      maxFragments: limits.fragments,
      handleProtocols: (_, request) => requestOf(request)?.protocol ?? false,
    });
    this.#sockets.on('wsClientError', (_, socket) => socket.destroy());
  }

  get size(): number {
    return this.#connections.size;
  }

  /** Resolves with whether the socket is a link. If not, it is untouched. */
  async upgrade(request: IncomingMessage, socket: Duplex, head: Buffer, address: string): Promise<boolean> {
    const asked = requestOf(request);
    // Each tab needs a socket for signaling as well.
    if (asked === undefined || this.size >= this.#limits.connections / 2) return false;
    if (this.#addresses.admit(address, performance.now()) !== undefined) return false;
    const node = await this.#nodeFor(asked);
    if (node === undefined || socket.destroyed || this.#isClosed) {
      this.#addresses.release(address);
      return false;
    }
    socket.once('close', () => this.#addresses.release(address));
    this.#sockets.handleUpgrade(request, socket, head, (webSocket) => {
      const connection: LinkConnection = new LinkConnection(webSocket, this.#limits, {
        claim: (id, token) => this.#claim(connection, asked.room, id, token),
        refused: this.#refused,
      });
      this.#connections.set(connection, undefined);
      webSocket.once('close', () => this.#connections.delete(connection));
      node.link(asked.room, connection);
    });
    return true;
  }

  async #nodeFor({ room, node }: LinkRequest): Promise<LocalConnection | undefined> {
    const waking = this.#keeper.wake(room);
    if (waking !== undefined) await Promise.race([waking, sleep(wakeMs, undefined, { ref: false })]);
    return this.#rooms.socketsIn(room, node).find((socket) => socket instanceof LocalConnection);
  }

  #claim(connection: LinkConnection, room: string, id: string, token: string | undefined): boolean {
    const inRoom = [...this.#connections.values()].filter((name) => name === room).length;
    if (!this.#connections.has(connection) || inRoom >= this.#limits.peersPerRoom) return false;
    if (!this.#rooms.mayUseId(room, id, proofOf(token), performance.now())) return false;
    this.#connections.set(connection, room);
    return true;
  }

  /** The keeper's nodes get a moment to say goodbye. */
  close(): void {
    this.#isClosed = true;
    for (const connection of this.#connections.keys()) connection.closeSoon();
  }
}
