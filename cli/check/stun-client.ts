/** Requests to a STUN or TURN server, by UDP, TCP or TLS. */
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { EventEmitter, on, once } from 'node:events';
import { connect, isIP } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import { headerBytes, parse, type StunMessage } from '../../src/server/stun/message.ts';
import type { IceUrl } from '../../src/wire/signaling/ice-url.ts';
import { answerTimeoutMs } from './finding.ts';

/** A datagram may be lost, so the client repeats its request. */
const repeatMs = 500;

interface Channel {
  send(bytes: Buffer): void;
  close(): void;
}

export class StunClient {
  /** The IP address of the server. */
  readonly address: string;
  readonly #repeats: boolean;
  /** Emits `message` with the bytes of each message, and `error`. */
  readonly #events = new EventEmitter().on('error', () => undefined);
  readonly #channel: Channel;

  private constructor(url: IceUrl, address: string) {
    this.address = address;
    this.#repeats = url.transport === 'udp';
    this.#channel = url.transport === 'udp' ? this.#openUdp(url) : this.#openStream(url);
  }

  /** Rejects with the system's error if the server's name is not known. */
  static async open(url: IceUrl): Promise<StunClient> {
    const { address } = await lookup(url.host);
    return new StunClient(url, address);
  }

  /** Resolves with the response. Rejects with the socket's error, or with a TimeoutError. */
  async ask(request: Buffer): Promise<StunMessage> {
    const signal = AbortSignal.timeout(answerTimeoutMs);
    const messages = on(this.#events, 'message', { signal });
    const send = () => this.#channel.send(request);
    const timer = this.#repeats ? setInterval(send, repeatMs) : undefined;
    send();
    try {
      for await (const [bytes] of messages) {
        const response = parse(bytes);
        if (response?.transactionId.equals(request.subarray(8, headerBytes))) return response;
      }
      throw signal.reason;
    } catch (error) {
      throw signal.aborted ? signal.reason : error;
    } finally {
      clearInterval(timer);
    }
  }

  close(): void {
    this.#channel.close();
  }

  #openUdp({ port }: IceUrl): Channel {
    const socket = createSocket(isIP(this.address) === 6 ? 'udp6' : 'udp4');
    socket.on('message', (bytes) => this.#events.emit('message', bytes));
    socket.on('error', (error) => this.#events.emit('error', error));
    // A connected socket hears at once if the port is closed. Like a NAT, it takes answers only from the address that it asked.
    const connected = once(socket, 'connect').then(
      () => true,
      () => false,
    );
    socket.connect(port, this.address);
    return {
      send: (bytes) => void connected.then((isConnected) => isConnected && socket.send(bytes)),
      close: () => socket.close(),
    };
  }

  #openStream({ host, port, transport }: IceUrl): Channel {
    const socket =
      transport === 'tls'
        ? connectSecurely({ host: this.address, port, ...(isIP(host) === 0 && { servername: host }) })
        : connect({ host: this.address, port });
    let unread = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      unread = Buffer.concat([unread, chunk]);
      // On a stream, only the length in its header says where a message ends.
      while (unread.length >= headerBytes && unread.length >= headerBytes + unread.readUInt16BE(2)) {
        const end = headerBytes + unread.readUInt16BE(2);
        this.#events.emit('message', unread.subarray(0, end));
        unread = unread.subarray(end);
      }
    });
    socket.on('error', (error) => this.#events.emit('error', error));
    socket.on('end', () => this.#events.emit('error', new Error('it closed the connection')));
    return {
      send: (bytes) => socket.write(bytes),
      close: () => socket.destroy(),
    };
  }
}
