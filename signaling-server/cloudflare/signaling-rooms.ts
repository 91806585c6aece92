/**
 * The Durable Object: the host of the room logic for all rooms with one label ([SIG-6]). The runtime removes an idle
 * object from memory and keeps its sockets open. Invariant: the constructor finds all rooms again ([EDGE-2]).
 */
import { heartbeat, signalingProtocol } from '../../src/signaling/protocol.ts';
import { AddressLimiter } from '../address-limiter.ts';
import { Dispatcher } from '../dispatcher.ts';
import { iceServersFor } from '../ice-servers.ts';
import type { Limits } from '../limits.ts';
import { blockOf } from '../proxies.ts';
import { Rooms } from '../rooms.ts';
import { type Attachment, Connection } from './connection.ts';
import { answer } from './page.ts';
import type { Environment, HibernatingSocket, ObjectState } from './platform.ts';
import { readSettings } from './settings.ts';
import { SqlReservations } from './sql-reservations.ts';

declare const WebSocketPair: new () => { readonly 0: object; readonly 1: HibernatingSocket };
declare const WebSocketRequestResponsePair: new (request: string, response: string) => object;

/**
 * A room never moves to another object, and each socket is a billed request. So tabs renew theirs only to get new
 * credentials for TURN ([EDGE-3]).
 */
const renewalMs = 3_600_000;

/** The least time between two searches for silent sockets. */
const searchPauseMs = 1000;

/** The Durable Object class to bind as `SIGNALING`, with SQLite storage. Only the runtime calls its methods. */
export class SignalingRooms {
  readonly #state: ObjectState;
  readonly #limits: Limits;
  readonly #rooms: Rooms<Connection>;
  readonly #dispatcher: Dispatcher<Connection>;
  readonly #addresses: AddressLimiter;
  readonly #connections = new Map<HibernatingSocket, Connection>();
  #searchedAt = 0;

  constructor(state: ObjectState, environment: Environment) {
    const { limits, ice } = readSettings(environment);
    this.#state = state;
    this.#limits = limits;
    this.#addresses = new AddressLimiter(limits);
    this.#rooms = new Rooms(limits, {
      reservations: new SqlReservations(state.storage.sql, limits),
      save: (connection, client) => connection.save(client),
    });
    this.#dispatcher = new Dispatcher(this.#rooms, {
      now: () => Date.now(),
      welcomeFields: (_, node) => {
        const iceServers = iceServersFor(ice, node, undefined);
        return iceServers.length === 0 ? { renewalMs } : { renewalMs, iceServers };
      },
    });
    state.setWebSocketAutoResponse(new WebSocketRequestResponsePair(heartbeat.ping, heartbeat.pong));
    for (const socket of state.getWebSockets()) this.#restore(socket);
  }

  /** Takes an upgrade whose origin the Worker has checked. */
  fetch(request: Request): Response {
    this.#cutSilent();
    if (this.#connections.size >= this.#limits.connections) return answer(request, 503, 'Too many tabs');
    // Cloudflare sets this header, whatever the client has sent.
    const address = blockOf(request.headers.get('CF-Connecting-IP') ?? '');
    const excess = this.#addresses.admit(address, Date.now());
    if (excess !== undefined) return answer(request, excess === 'rate' ? 429 : 503, 'Too many tabs from this address');

    const { 0: webSocket, 1: socket } = new WebSocketPair();
    const attachment = { address, heardAt: Date.now(), answersPings: false };
    this.#state.acceptWebSocket(socket);
    socket.serializeAttachment(attachment);
    this.#add(socket, attachment);
    // A browser that has offered subprotocols fails the socket unless one is chosen.
    const headers = request.headers.has('Sec-WebSocket-Protocol')
      ? { 'Sec-WebSocket-Protocol': signalingProtocol }
      : {};
    const upgrade = { status: 101, webSocket, headers };
    return new Response(null, upgrade);
  }

  webSocketMessage(socket: HibernatingSocket, data: string | ArrayBuffer): void {
    this.#connectionOf(socket)?.receive(data);
    this.#cutSilent();
  }

  webSocketClose(socket: HibernatingSocket): void {
    this.#connectionOf(socket)?.close(1000, '');
  }

  webSocketError(socket: HibernatingSocket): void {
    this.#connectionOf(socket)?.close(1002, 'bad frame');
  }

  /** If the end of a socket wakes the object, the runtime need not list that socket for the constructor. */
  #connectionOf(socket: HibernatingSocket): Connection | undefined {
    return this.#connections.get(socket) ?? this.#restore(socket);
  }

  /** Undefined if the socket has ended. */
  #restore(socket: HibernatingSocket): Connection | undefined {
    const attachment = socket.deserializeAttachment<Attachment>();
    if (attachment === null) return undefined;
    const connection = this.#add(socket, attachment);
    this.#addresses.restore(attachment.address, Date.now());
    if (attachment.client !== undefined) this.#rooms.restore(connection, attachment.client, Date.now());
    return connection;
  }

  #add(socket: HibernatingSocket, attachment: Attachment): Connection {
    const connection = new Connection(socket, attachment, this.#limits, {
      message: (from, message) => this.#dispatcher.message(from, message),
      flooded: () => this.#addresses.penalize(attachment.address, Date.now()),
      ended: (from) => {
        this.#connections.delete(socket);
        this.#addresses.release(attachment.address);
        this.#dispatcher.leave(from);
      },
      heartbeatAt: () => this.#state.getWebSocketAutoResponseTimestamp(socket)?.getTime() ?? 0,
    });
    this.#connections.set(socket, connection);
    return connection;
  }

  /**
   * A dead socket matters only when a client arrives or sends a signal, and both wake the object. So the object needs
   * no alarm to find it ([EDGE-4]).
   */
  #cutSilent(): void {
    if (Date.now() - this.#searchedAt < searchPauseMs) return;
    this.#searchedAt = Date.now();
    for (const connection of this.#connections.values()) {
      if (connection.silentMs > this.#limits.silenceMs) connection.cut();
    }
  }
}
