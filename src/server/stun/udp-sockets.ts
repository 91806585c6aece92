/**
 * A UDP port with a socket for each address of the machine ([SIG-14]). An answer must come from the address that was asked
 * (RFC 8489, section 6.3.1.2), or NATs drop it. A socket on 0.0.0.0 cannot do that in Node.js: the system chooses its source address.
 */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';

type Receive = (socket: Socket, datagram: Buffer, sender: RemoteInfo) => void;

/** In ms. A machine may get an address after the server has started. */
const scanMs = 2000;
/** A machine may accept a whole subnet. Further addresses get no socket. */
const socketsMax = 256;

const wildcardOf = (address: string): string => (isIPv6(address) ? '::' : '0.0.0.0');

export class UdpSockets {
  port = 0;
  readonly #receive: Receive;
  readonly #sockets = new Map<string, Socket>();
  /** `0.0.0.0` and `::`, as far as all their addresses are wanted. */
  #wildcards: readonly string[] = [];
  /** The addresses that the interfaces had at the last scan. */
  #listed: readonly string[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(receive: Receive) {
    this.#receive = receive;
  }

  /**
   * Listens on the same port of each address; port 0 takes a free one. Rejects with the system's error if the first
   * address fails. The others are optional, since many machines have no IPv6.
   */
  async open([first, ...others]: readonly [string, ...string[]], port: number): Promise<void> {
    this.port = port;
    this.port = (await this.#bind(first)).address().port;
    await Promise.allSettled(others.map((address) => this.#bind(address)));
    // Some sandboxes hide the interfaces. The wildcards then stay.
    if (ownAddresses() === undefined) return;
    // Their sockets have shown that the port is free on all addresses.
    const wildcards = [...this.#sockets.keys()].filter((address) => address === wildcardOf(address));
    await Promise.all(wildcards.map((address) => this.#unbind(address)));
    this.#wildcards = wildcards;
    await this.#scan();
    if (wildcards.length > 0) this.#timer = setInterval(() => void this.#scan(), scanMs).unref();
  }

  /** Listens also on this address of the machine, which no interface may list: a route can make an address local. */
  cover(address: string | undefined): void {
    if (address !== undefined) void this.#add(address.replace(/^::ffff:(?=\d+\.)/, ''));
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#wildcards = [];
    await Promise.all([...this.#sockets.keys()].map((address) => this.#unbind(address)));
  }

  async #scan(): Promise<void> {
    const before = this.#listed;
    this.#listed = ownAddresses() ?? before;
    const gone = before.filter((address) => !this.#listed.includes(address));
    await Promise.all([...gone.map((each) => this.#unbind(each)), ...this.#listed.map((each) => this.#add(each))]);
  }

  /** If the address cannot be used yet, the next scan tries again. */
  async #add(address: string): Promise<void> {
    const isWanted = this.#wildcards.includes(wildcardOf(address)) && this.#sockets.size < socketsMax;
    if (isWanted && !this.#sockets.has(address)) await this.#bind(address).catch(() => undefined);
  }

  async #bind(address: string): Promise<Socket> {
    const socket = createSocket(isIPv6(address) ? { type: 'udp6', ipv6Only: true } : { type: 'udp4' });
    this.#sockets.set(address, socket);
    // An answer that cannot be sent is like one that is lost: the client asks again.
    socket.on('error', () => undefined);
    socket.on('message', (datagram, sender) => this.#receive(socket, datagram, sender));
    try {
      await once(socket.bind(this.port, address), 'listening');
      return socket;
    } catch (error) {
      await this.#unbind(address);
      throw error;
    }
  }

  async #unbind(address: string): Promise<void> {
    const socket = this.#sockets.get(address);
    this.#sockets.delete(address);
    if (socket !== undefined) await new Promise<void>((resolve) => socket.close(resolve));
  }
}

/** Without link-local IPv6 addresses, which no tab asks. Undefined if the system does not tell. */
function ownAddresses(): string[] | undefined {
  try {
    return Object.values(networkInterfaces()).flatMap((all = []) =>
      all.flatMap(({ address, scopeid }) => (scopeid ? [] : address)),
    );
  } catch {
    return undefined;
  }
}
