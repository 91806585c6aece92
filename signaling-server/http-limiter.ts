/**
 * Limits HTTP connections, before they are sockets of tabs ([SIG-2]). Clients that send nothing, or send it slowly, must not use up the
 * files that the process may open. Invariant: there are never more such connections than the bounds allow. If a newcomer finds
 * no room, the server cuts a silent connection of the address that has the most.
 *
 *     connection ──► waiting ──(request)──► served ──(answered)──► waiting
 *                       │ upgrade              crowded: the longest waiting is cut; silent for too long: cut by the server
 *                       └──► a tab's socket, which counts elsewhere
 */
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Refusal } from '../src/server/connection.ts';
import { closingSocketsMax } from '../src/server/descriptors.ts';
import { blockOf, type Proxies } from '../src/server/proxies.ts';

export interface HttpBounds {
  readonly requests: number;
  readonly requestsPerAddress: number;
}

interface HttpConnection {
  readonly socket: Duplex;
  readonly address: string;
  isServed: boolean;
}

const timeoutCodes: ReadonlySet<string> = new Set(['ERR_HTTP_REQUEST_TIMEOUT', 'ERR_TLS_HANDSHAKE_TIMEOUT']);

/** By https, a request and its connection have different sockets, but the same remote end. */
const endpointOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

export class HttpLimiter {
  readonly #bounds: HttpBounds;
  readonly #proxies: Proxies;
  readonly #refused: (reason: Refusal) => void;
  /** The connection that has waited longest comes first. */
  readonly #connections = new Map<string, HttpConnection>();
  readonly #perAddress = new Map<string, number>();

  constructor(bounds: HttpBounds, proxies: Proxies, refused: (reason: Refusal) => void) {
    this.#bounds = bounds;
    this.#proxies = proxies;
    this.#refused = refused;
  }

  /** `connections`: the most sockets of tabs that the server takes. */
  attach(server: Server, connections: number): void {
    server.maxConnections = connections + this.#bounds.requests + closingSocketsMax;
    server.on('drop', () => this.#refused('crowded'));
    server.on('connection', (socket) => this.#accept(socket));
    server.on('request', ({ socket }, response) => {
      const endpoint = endpointOf(socket);
      this.#setServed(endpoint, true);
      response.once('close', () => this.#setServed(endpoint, false));
    });
    server.on('timeout', (socket) => {
      if (this.#connections.get(endpointOf(socket))?.isServed) this.#refused('late');
      socket.destroy();
    });
    server.on('clientError', (error, socket) => {
      const isLate = 'code' in error && timeoutCodes.has(String(error.code));
      if (isLate) this.#refused('late');
      const status = isLate ? '408 Request Timeout' : '400 Bad Request';
      if (socket.writable) socket.write(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`);
      socket.destroy();
    });
  }

  /** The connection is a tab's socket from now on, which counts elsewhere. */
  release(socket: Socket): void {
    this.#forget(endpointOf(socket));
  }

  get waiting(): number {
    return this.#connections.size;
  }

  #accept(socket: Socket): void {
    // The client has gone already.
    if (socket.remotePort === undefined) {
      socket.destroy();
      return;
    }
    const endpoint = endpointOf(socket);
    // The client has used its port again, before the end of the previous connection was reported.
    this.#forget(endpoint);
    const remote = socket.remoteAddress ?? '';
    const address = blockOf(remote);
    // A trusted proxy may hold any number of connections, up to the bound for all.
    const fitsAddress = this.#proxies.includes(remote) || this.#makeRoom(this.#bounds.requestsPerAddress, address);
    const fits = fitsAddress && this.#makeRoom(this.#bounds.requests);
    if (!fits) return this.#cut(endpoint, socket);
    this.#connections.set(endpoint, { socket, address, isServed: false });
    this.#perAddress.set(address, this.#countOf(address) + 1);
    socket.once('close', () => {
      if (this.#connections.get(endpoint)?.socket === socket) this.#forget(endpoint);
    });
  }

  #countOf(address: string): number {
    return this.#perAddress.get(address) ?? 0;
  }

  #forget(endpoint: string): void {
    const connection = this.#connections.get(endpoint);
    if (connection === undefined) return;
    this.#connections.delete(endpoint);
    const rest = this.#countOf(connection.address) - 1;
    if (rest > 0) this.#perAddress.set(connection.address, rest);
    else this.#perAddress.delete(connection.address);
  }

  /** Whether there is room for one more connection, of this address or in all. If need be, it cuts a waiting one. */
  #makeRoom(most: number, address?: string): boolean {
    const count = address === undefined ? this.#connections.size : this.#countOf(address);
    if (count < most) return true;
    const victim = this.#victim(address);
    if (victim === undefined) return false;
    this.#cut(victim.endpoint, victim.socket);
    return true;
  }

  /**
   * The connection that has waited longest: of this address, or else of the address with the most connections. So an
   * address that fills the server loses its own connections, and other addresses keep theirs.
   */
  #victim(onlyOf: string | undefined): { endpoint: string; socket: Duplex } | undefined {
    let victim: { endpoint: string; socket: Duplex } | undefined;
    let mostOfOneAddress = 0;
    for (const [endpoint, { socket, address, isServed }] of this.#connections) {
      if (isServed) continue;
      if (address === onlyOf) return { endpoint, socket };
      if (onlyOf === undefined && this.#countOf(address) > mostOfOneAddress) {
        mostOfOneAddress = this.#countOf(address);
        victim = { endpoint, socket };
      }
    }
    return victim;
  }

  #cut(endpoint: string, socket: Duplex): void {
    this.#forget(endpoint);
    this.#refused('crowded');
    socket.destroy();
  }

  #setServed(endpoint: string, isServed: boolean): void {
    const connection = this.#connections.get(endpoint);
    if (connection === undefined) return;
    // A Map keeps the order of insertion, so this moves the connection to the end.
    this.#connections.delete(endpoint);
    this.#connections.set(endpoint, { ...connection, isServed });
  }
}
