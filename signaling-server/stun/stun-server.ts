/**
 * The UDP sockets on which the server answers STUN binding requests ([SIG-14]). A tab behind a NAT learns its public address
 * from them; no data of a room passes here. Invariant: answers to one address are limited in rate, and the table of
 * addresses in size, since the sender of a datagram can be forged.
 */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { performance } from 'node:perf_hooks';
import { TokenBucket } from '../../src/signaling/token-bucket.ts';
import { blockOf } from '../proxies.ts';
import { answerBinding } from './binding.ts';

export interface StunLimits {
  readonly stunPerSecond: number;
  readonly stunBurst: number;
}

/** When the table has this many addresses, the server empties it. That gives each address one more burst. */
const addressesMax = 50_000;

export class StunServer {
  readonly #limits: StunLimits;
  readonly #sockets: Socket[] = [];
  readonly #buckets = new Map<string, TokenBucket>();
  #answered = 0;
  #limited = 0;

  private constructor(limits: StunLimits) {
    this.#limits = limits;
  }

  /**
   * Listens on the same port of each address; port 0 takes a free one. Rejects with the system's error if the first
   * address fails. The others are optional, since many machines have no IPv6.
   */
  static async start(addresses: readonly [string, ...string[]], port: number, limits: StunLimits): Promise<StunServer> {
    const server = new StunServer(limits);
    const [first, ...others] = addresses;
    await server.#listen(first, port);
    await Promise.allSettled(others.map((address) => server.#listen(address, server.port)));
    return server;
  }

  get port(): number {
    return this.#sockets[0]?.address().port ?? 0;
  }

  /** Lines of Prometheus text. */
  metrics(): string {
    return [
      '# TYPE tabring_stun_total counter',
      `tabring_stun_total{result="answered"} ${this.#answered}`,
      `tabring_stun_total{result="limited"} ${this.#limited}`,
      '',
    ].join('\n');
  }

  async close(): Promise<void> {
    await Promise.all(this.#sockets.splice(0).map((socket) => once(socket.close(), 'close')));
  }

  async #listen(address: string, port: number): Promise<void> {
    const socket = createSocket(isIPv6(address) ? { type: 'udp6', ipv6Only: true } : { type: 'udp4' });
    try {
      await once(socket.bind(port, address), 'listening');
    } catch (error) {
      socket.close();
      throw error;
    }
    // An answer that cannot be sent is like one that is lost: the client asks again.
    socket.on('error', () => undefined);
    socket.on('message', (datagram, sender) => this.#receive(socket, datagram, sender));
    this.#sockets.push(socket);
  }

  #receive(socket: Socket, datagram: Buffer, sender: RemoteInfo): void {
    // A datagram may name port 0 as its source, and `send` throws for that port.
    if (sender.port === 0) return;
    if (!this.#admits(sender.address)) {
      this.#limited += 1;
      return;
    }
    const response = answerBinding(datagram, sender);
    if (response === undefined) return;
    this.#answered += 1;
    socket.send(response, sender.port, sender.address);
  }

  #admits(address: string): boolean {
    const now = performance.now();
    const block = blockOf(address);
    if (this.#buckets.size >= addressesMax) this.#buckets.clear();
    const bucket = this.#buckets.get(block) ?? new TokenBucket(this.#limits.stunPerSecond, this.#limits.stunBurst, now);
    this.#buckets.set(block, bucket);
    return bucket.take(now);
  }
}
