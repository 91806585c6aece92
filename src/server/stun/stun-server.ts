/**
 * The server's answers to STUN binding requests ([SIG-14]). A tab behind a NAT learns its public address
 * from them; no data of a room passes here. Invariant: answers to one address are limited in rate, and the table of
 * addresses in size, since the sender of a datagram can be forged.
 */
import type { RemoteInfo, Socket } from 'node:dgram';
import { performance } from 'node:perf_hooks';
import { TokenBucket } from '../../wire/signaling/token-bucket.ts';
import { blockOf } from '../proxies.ts';
import { answerBinding } from './binding.ts';
import { UdpSockets } from './udp-sockets.ts';

export interface StunLimits {
  readonly stunPerSecond: number;
  readonly stunBurst: number;
}

/** When the table has this many addresses, the server empties it. That gives each address one more burst. */
const addressesMax = 50_000;

export class StunServer {
  readonly sockets = new UdpSockets((socket, datagram, sender) => this.#receive(socket, datagram, sender));
  readonly #limits: StunLimits;
  readonly #buckets = new Map<string, TokenBucket>();
  #answered = 0;
  #limited = 0;

  private constructor(limits: StunLimits) {
    this.#limits = limits;
  }

  /** Listens as `UdpSockets.open` does. */
  static async start(addresses: readonly [string, ...string[]], port: number, limits: StunLimits): Promise<StunServer> {
    const server = new StunServer(limits);
    await server.sockets.open(addresses, port);
    return server;
  }

  get port(): number {
    return this.sockets.port;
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

  close(): Promise<void> {
    return this.sockets.close();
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
