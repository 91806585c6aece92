/**
 * The signaling server on any HTTP server of Node: admits WebSocket upgrades, and hands their messages to the
 * dispatcher ([SIG-1], [SIG-2]). It stores nothing.
 */
import { type IncomingMessage, STATUS_CODES } from 'node:http';
import { hostname } from 'node:os';
import { performance } from 'node:perf_hooks';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import type { ClientMessage } from '../wire/signaling/client-messages.ts';
import { closeCodes, joinAgain, serverStops } from '../wire/signaling/protocol.ts';
import type { Accounts, RefusalStatus } from './accounts.ts';
import { AddressLimiter } from './address-limiter.ts';
import { mayEnter, otherRoom, type SocketAccount } from './admit.ts';
import { Connection, type Refusal } from './connection.ts';
import { type ClientSocket, Dispatcher, type HostFields } from './dispatcher.ts';
import type { IceServer } from './ice-servers.ts';
import { KeeperLinks, type Occupant } from './keeper-links.ts';
import type { KeeperPort, KeeperServer } from './keeper-port.ts';
import type { Limits } from './limits.ts';
import { LocalConnection } from './local-connection.ts';
import { checkOrigin, type OriginRule } from './origins.ts';
import type { Proxies } from './proxies.ts';
import { Rooms } from './rooms.ts';

/** The ICE servers for a node that has reached this server by this `Host` header. */
type IceServersFor = (node: string, hostHeader: string | undefined) => readonly IceServer[];

/** Where a socket comes from. */
interface Upgrade {
  readonly hostHeader: string | undefined;
  readonly address: string;
  readonly account: SocketAccount | undefined;
  /** Of the client's secret, as its join has named it. */
  handle?: string | undefined;
}

export class Signaling {
  readonly #limits: Limits;
  readonly originRule: OriginRule;
  readonly #sockets: WebSocketServer;
  readonly #rooms: Rooms<ClientSocket>;
  readonly #dispatcher: Dispatcher<ClientSocket>;
  /** The sockets of clients. The nodes of a keeper have none. */
  readonly #connections = new Map<Connection, Upgrade>();
  readonly #iceServersFor: IceServersFor;
  readonly #keeper: KeeperPort | undefined;
  readonly #links: KeeperLinks | undefined;
  readonly #accounts: Accounts | undefined;
  readonly #proxies: Proxies;
  readonly #addresses: AddressLimiter;
  readonly #refused = new Map<Refusal, number>();
  #closing = false;

  constructor(
    limits: Limits,
    rule: OriginRule,
    proxies: Proxies,
    iceServersFor: IceServersFor = () => [],
    keeper?: KeeperPort,
    accounts?: Accounts,
  ) {
    this.#accounts = accounts;
    this.#iceServersFor = iceServersFor;
    this.#keeper = keeper;
    this.#limits = limits;
    const machine = hostname().toLowerCase();
    this.originRule = { ...rule, hosts: [...rule.hosts, machine, `${machine}.local`] };
    this.#proxies = proxies;
    this.#addresses = new AddressLimiter(limits);
    this.#rooms = new Rooms(limits);
    this.#dispatcher = new Dispatcher(this.#rooms, {
      now: () => performance.now(),
      welcomeFields: (to, node) => this.#welcomeFields(to, node),
      prepare: (from, room, { isLinked }) =>
        from instanceof Connection && !(isLinked && keeper?.welcome(room).isKept)
          ? keeper?.wake(room, this.#addressOf(from))
          : undefined,
      keep: (from, room, message) =>
        message.type === 'keep'
          ? keeper?.keep(room, message, this.#addressOf(from), this.#upgradeOf(from)?.account)
          : keeper?.ask(room, message, this.#addressOf(from), from, this.#upgradeOf(from)?.account),
    });
    this.#links =
      keeper &&
      new KeeperLinks(keeper, this.#rooms, limits, {
        refused: (reason) => this.refused(reason),
        isFull: () => this.#isFull,
        occupants: () => this.#occupants(),
      });
    keeper?.attach(this.#forKeeper());
    this.#sockets = new WebSocketServer({
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: limits.frameBytes,
      maxFragments: limits.fragments,
    });
    this.#sockets.on('wsClientError', (_, socket) => socket.destroy());
  }

  #upgradeOf(socket: ClientSocket): Upgrade | undefined {
    return socket instanceof Connection ? this.#connections.get(socket) : undefined;
  }

  #addressOf(socket: ClientSocket): string {
    return this.#upgradeOf(socket)?.address ?? '';
  }

  #welcomeFields(to: ClientSocket, node: string): HostFields {
    const iceServers = to instanceof Connection ? this.#iceServersFor(node, this.#upgradeOf(to)?.hostHeader) : [];
    const room = this.#rooms.roomOf(to) ?? '';
    return {
      ...(iceServers.length > 0 && { iceServers }),
      ...(this.#keeper && {
        keeper: this.#keeper.welcome(room, this.#upgradeOf(to)?.handle, this.#upgradeOf(to)?.account),
      }),
    };
  }

  #forKeeper(): KeeperServer {
    return {
      connect: (events) =>
        new LocalConnection(events, {
          message: (from, message) => this.#dispatcher.message(from, message),
          ended: (from) => this.#dispatcher.leave(from),
        }),
      hasClients: (room) => this.#rooms.socketsIn(room).some((socket) => socket instanceof Connection),
      disconnect: (room) => {
        for (const socket of this.#rooms.socketsIn(room))
          if (socket instanceof Connection) socket.close(1001, joinAgain);
      },
    };
  }

  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => socket.destroy());
    const refusal = checkOrigin(request, this.originRule);
    if (refusal !== undefined) return this.#refuse(socket, refusal, 403);
    if (this.#accounts === undefined) return this.#take(request, socket, head);
    void this.#accounts.refusalOf(request, socket).then((status) => {
      if (status !== undefined) this.#refuse(socket, status === 429 ? 'rate' : 'hook', status);
      else if (!socket.destroyed) this.#take(request, socket, head);
    });
  }

  #take(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const address = this.#proxies.clientOf(request);
    if (this.#links === undefined || this.#closing) return this.#admit(request, socket, head, address);
    void this.#links.upgrade(request, socket, head, address, this.#accounts?.of(socket)).then((isLink) => {
      if (!isLink && !socket.destroyed) this.#admit(request, socket, head, address);
    });
  }

  #occupants(): Occupant[] {
    const open = [...this.#connections].filter(([connection]) => connection.open);
    return open.map(([connection, { address }]) => ({
      address,
      room: this.#rooms.roomOf(connection),
      end: () => connection.close(closeCodes.busy, 'try again later'),
    }));
  }

  get isClosed(): boolean {
    return this.#closing;
  }

  get #isFull(): boolean {
    return this.#closing || this.#connections.size + (this.#links?.size ?? 0) >= this.#limits.connections;
  }

  #admit(request: IncomingMessage, socket: Duplex, head: Buffer, address: string): void {
    if (this.#isFull) return this.#refuse(socket, 'busy', 503);
    const excess = this.#addresses.admit(address, performance.now());
    if (excess === 'rate') return this.#refuse(socket, excess, 429);
    if (excess === 'busy') return this.#refuse(socket, excess, 503);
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
        ended: (from) => this.#dispatcher.leave(from),
        closed: (from) => this.#closed(from, address),
      });
      this.#connections.set(connection, {
        hostHeader: request.headers.host,
        address,
        account: this.#accounts?.of(socket),
      });
    });
  }

  #message(from: Connection, message: ClientMessage): string | undefined {
    const upgrade = this.#connections.get(from);
    if (upgrade && message.type === 'join') {
      if (!mayEnter(upgrade.account, message.room)) return otherRoom;
      upgrade.handle = message.handle;
      if (this.#keeper?.visit?.(message.room, upgrade.account) === false) {
        from.end('label', closeCodes.busy, 'the room is at another keeper');
        return undefined;
      }
    }
    // No tab links under a replaced secret, even if it has not heard of the replacement yet ([KEEP-20]).
    const isDropped = message.type === 'signal' && this.#keeper?.isReplaced(this.#rooms.roomOf(from) ?? '');
    return isDropped ? undefined : this.#dispatcher.message(from, message);
  }

  /** Prometheus text: counts only, no names. `waiting`: connections that are no sockets of tabs. */
  metrics(waiting: number): string {
    const refusals = [...this.#refused].map(([reason, count]) => `tabring_refused_total{reason="${reason}"} ${count}`);
    return [
      '# TYPE tabring_connections gauge',
      `tabring_connections ${this.#connections.size}`,
      ...(this.#links ? ['# TYPE tabring_socket_links gauge', `tabring_socket_links ${this.#links.size}`] : []),
      '# TYPE tabring_waiting gauge',
      `tabring_waiting ${waiting}`,
      '# TYPE tabring_rooms gauge',
      `tabring_rooms ${this.#rooms.rooms}`,
      '# TYPE tabring_peers gauge',
      `tabring_peers ${this.#rooms.peers}`,
      '# TYPE tabring_joins_total counter',
      `tabring_joins_total ${this.#dispatcher.joins}`,
      '# TYPE tabring_relayed_total counter',
      `tabring_relayed_total ${this.#dispatcher.relayed}`,
      '# TYPE tabring_refused_total counter',
      ...refusals,
      '',
    ].join('\n');
  }

  /** Admits no further client and ends all connections, each within the close timeout. */
  close(): void {
    this.#closing = true;
    this.#links?.close();
    for (const connection of this.#connections.keys()) connection.close(1001, serverStops);
  }

  #closed(connection: Connection, address: string): void {
    this.#connections.delete(connection);
    this.#addresses.release(address);
    this.#dispatcher.leave(connection);
  }

  #refuse(socket: Duplex, reason: Refusal, status: RefusalStatus): void {
    this.refused(reason);
    socket.once('finish', () => socket.destroy());
    socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
  }

  /** Counts a refusal, by this class or by the HttpLimiter. */
  refused(reason: Refusal): void {
    this.#refused.set(reason, (this.#refused.get(reason) ?? 0) + 1);
  }
}
