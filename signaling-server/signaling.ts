/**
 * The signaling server on any HTTP server: takes WebSocket upgrades, and connects sockets to rooms ([SIG-1], [SIG-2]). It
 * stores nothing, and no log or metric has the clients' messages.
 */
import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { performance } from 'node:perf_hooks';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { type ClientMessage, closeCodes, type ServerMessage } from '../src/signaling/protocol.ts';
import { AddressLimiter } from './address-limiter.ts';
import { Connection, type Refusal } from './connection.ts';
import type { IceServer } from './ice-servers.ts';
import type { Limits } from './limits.ts';
import { checkOrigin, type OriginRule } from './origins.ts';
import type { Proxies } from './proxies.ts';
import { type Delivery, Rooms } from './rooms.ts';

type Join = Extract<ClientMessage, { type: 'join' }>;

/** The ICE servers for a node that has reached this server by this `Host` header. */
type IceServersFor = (node: string, hostHeader: string | undefined) => readonly IceServer[];

export class Signaling {
  readonly #limits: Limits;
  readonly #rule: OriginRule;
  readonly #sockets: WebSocketServer;
  readonly #rooms: Rooms<Connection>;
  /** Each connection with the `Host` header of its upgrade. */
  readonly #connections = new Map<Connection, string | undefined>();
  /** Connections whose join waits until the holder of their id has answered. */
  readonly #waiting = new Set<Connection>();
  readonly #proxies: Proxies;
  readonly #addresses: AddressLimiter;
  readonly #iceServersFor: IceServersFor;
  readonly #refused = new Map<Refusal, number>();
  #relayed = 0;
  #joins = 0;
  #closing = false;

  constructor(limits: Limits, rule: OriginRule, proxies: Proxies, iceServersFor: IceServersFor = () => []) {
    this.#limits = limits;
    this.#rule = rule;
    this.#proxies = proxies;
    this.#addresses = new AddressLimiter(limits);
    this.#iceServersFor = iceServersFor;
    this.#rooms = new Rooms(limits);
    this.#sockets = new WebSocketServer({
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: limits.frameBytes,
      maxFragments: limits.fragments,
    });
    this.#sockets.on('wsClientError', (_, socket) => socket.destroy());
  }

  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => socket.destroy());
    const refusal = checkOrigin(request, this.#rule);
    if (refusal !== undefined) return this.#refuse(socket, refusal, '403 Forbidden');
    const isFull = this.#connections.size >= this.#limits.connections;
    if (isFull || this.#closing) return this.#refuse(socket, 'busy', '503 Service Unavailable');
    const address = this.#proxies.clientOf(request);
    const excess = this.#addresses.admit(address, performance.now());
    if (excess === 'rate') return this.#refuse(socket, excess, '429 Too Many Requests');
    if (excess === 'busy') return this.#refuse(socket, excess, '503 Service Unavailable');
    let isSocket = false;
    socket.once('close', () => {
      // The handshake has failed. A Connection releases its address itself.
      if (!isSocket) this.#addresses.release(address);
    });
    this.#sockets.handleUpgrade(request, socket, head, (webSocket) => {
      isSocket = true;
      const connection = new Connection(webSocket, this.#limits, {
        message: (from, message) => this.#message(from, message),
        refused: (reason) => {
          if (reason === 'flood') this.#addresses.penalize(address, performance.now());
          this.refused(reason);
        },
        ended: (from) => this.#leave(from),
        closed: (from) => this.#closed(from, address),
      });
      this.#connections.set(connection, request.headers.host);
    });
  }

  /** Prometheus text: counts only, no names. `waiting`: connections that are no sockets of tabs. */
  metrics(waiting: number): string {
    const refusals = [...this.#refused].map(([reason, count]) => `tabring_refused_total{reason="${reason}"} ${count}`);
    return [
      '# TYPE tabring_connections gauge',
      `tabring_connections ${this.#connections.size}`,
      '# TYPE tabring_waiting gauge',
      `tabring_waiting ${waiting}`,
      '# TYPE tabring_rooms gauge',
      `tabring_rooms ${this.#rooms.rooms}`,
      '# TYPE tabring_peers gauge',
      `tabring_peers ${this.#rooms.peers}`,
      '# TYPE tabring_joins_total counter',
      `tabring_joins_total ${this.#joins}`,
      '# TYPE tabring_relayed_total counter',
      `tabring_relayed_total ${this.#relayed}`,
      '# TYPE tabring_refused_total counter',
      ...refusals,
      '',
    ].join('\n');
  }

  /** Admits no further client and ends all connections, each within the close timeout. */
  close(): void {
    this.#closing = true;
    for (const connection of this.#connections.keys()) connection.close(1001, 'the server stops');
  }

  #message(from: Connection, message: ClientMessage): string | undefined {
    if (message.type === 'ping') {
      from.send({ type: 'pong' });
      if (message.isMember !== undefined) this.#deliver(this.#rooms.setMembership(from, message.isMember));
      return undefined;
    }
    if (message.type === 'signal') {
      if (!this.#rooms.has(from)) return 'join first';
      const delivery = this.#rooms.relay(from, message.to, message.payload);
      if (delivery?.message.type === 'signal') this.#relayed += 1;
      void delivery?.to.relay(delivery.message);
      return undefined;
    }
    if (this.#rooms.has(from) || this.#waiting.has(from)) return 'joined already';
    this.#join(from, message);
    return undefined;
  }

  #join(from: Connection, message: Join): void {
    const { room, id, instance, token, isMember = true, isKept = false } = message;
    const proof = token === undefined ? undefined : createHash('sha256').update(token).digest('base64');
    const joining = { peer: { id, instance }, proof, isMember, isKept };
    const joined = this.#rooms.join(from, room, joining, performance.now());
    if (joined.ok) {
      this.#joins += 1;
      from.joined();
      joined.replaced?.end('replaced', closeCodes.replaced, 'replaced');
      this.#deliver(joined.deliveries.map((delivery) => this.#withIceServers(delivery)));
    } else if (joined.why === 'full') {
      from.end('busy', closeCodes.busy, 'try again later');
    } else if (joined.holder === undefined) {
      from.end('taken', closeCodes.taken, 'taken');
    } else {
      void this.#resolveIdConflict(joined.holder, from, message);
    }
  }

  /** A welcome names the STUN and TURN servers for its receiver, if there are any. */
  #withIceServers(delivery: Delivery<Connection>): Delivery<Connection> {
    const { to, message, id } = delivery;
    if (id === undefined || message.type !== 'welcome') return delivery;
    const iceServers = this.#iceServersFor(id, this.#connections.get(to));
    return iceServers.length === 0 ? delivery : { to, message: { ...message, iceServers } };
  }

  /**
   * A socket may be dead and still open. So the server asks the holder of an id before it refuses another client for
   * it.
   */
  async #resolveIdConflict(holder: Connection, from: Connection, message: Join): Promise<void> {
    this.#waiting.add(from);
    const isThere = await holder.probe();
    this.#waiting.delete(from);
    if (!from.open) return;
    if (isThere) return from.end('taken', closeCodes.taken, 'taken');
    holder.cut();
    this.#leave(holder);
    this.#join(from, message);
  }

  #leave(connection: Connection): void {
    this.#deliver(this.#rooms.leave(connection, performance.now()));
  }

  #closed(connection: Connection, address: string): void {
    this.#connections.delete(connection);
    this.#addresses.release(address);
    this.#leave(connection);
  }

  #deliver(deliveries: readonly Delivery<Connection>[]): void {
    const texts = new Map<ServerMessage, string>();
    for (const { to, message } of deliveries) {
      const text = texts.get(message) ?? JSON.stringify(message);
      texts.set(message, text);
      to.sendText(text);
    }
  }

  #refuse(socket: Duplex, reason: Refusal, status: string): void {
    this.refused(reason);
    socket.once('finish', () => socket.destroy());
    socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
  }

  /** Counts a refusal, by this class or by the HttpLimiter. */
  refused(reason: Refusal): void {
    this.#refused.set(reason, (this.#refused.get(reason) ?? 0) + 1);
  }
}
