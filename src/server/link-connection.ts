/**
 * The socket of one link between a tab and a node of the keeper: its deadline, its rate and its heartbeat ([LINK-4]). The server does not
 * understand its messages. Invariant: a client above the rate is read more slowly, and loses nothing.
 */
import { performance } from 'node:perf_hooks';
import { WebSocket } from 'ws';
import type { SocketListener } from '../wire/signaling/link-request.ts';
import { heartbeat } from '../wire/signaling/protocol.ts';
import { TokenBucket } from '../wire/signaling/token-bucket.ts';
import type { Refusal } from './connection.ts';
import type { IncomingLink, LinkBell } from './keeper-port.ts';
import type { Limits } from './limits.ts';
import { LinkInbox } from './link-inbox.ts';

/** For the rate, each message and each ping counts as this many bytes at least. */
const leastCost = 2048;
/** A node has less than this under way, unless its client claims to have read what it has not. */
const unsentBytesMax = 4_194_304;

interface Handlers extends Pick<IncomingLink, 'claim'> {
  refused(reason: Refusal): void;
}

export class LinkConnection implements IncomingLink {
  readonly protocol: string;
  readonly first: Promise<Uint8Array | undefined>;
  readonly claim: IncomingLink['claim'];
  readonly #socket: WebSocket;
  readonly #limits: Limits;
  readonly #handlers: Handlers;
  readonly #bucket: TokenBucket;
  readonly #pingTimer: NodeJS.Timeout;
  #rateTimer: NodeJS.Timeout | undefined;
  #closeTimer: NodeJS.Timeout | undefined;
  /** The socket is paused while messages wait there. */
  readonly #inbox = new LinkInbox();
  #missed = 0;

  constructor(socket: WebSocket, protocol: string, limits: Limits, handlers: Handlers) {
    this.protocol = protocol;
    this.claim = handlers.claim;
    this.#socket = socket;
    this.#limits = limits;
    this.#handlers = handlers;
    this.#bucket = new TokenBucket(limits.linkBytesPerSecond, limits.linkBytesPerSecond, performance.now());
    // Later than the tab's own heartbeat, so only a frozen tab gets pings.
    this.#pingTimer = setInterval(() => this.#ping(), 1.5 * limits.pingIntervalMs);
    this.first = this.#inbox.first(limits.joinTimeoutMs, () => this.refuse('join'));
    socket.on('message', (data, isBinary) =>
      isBinary && Buffer.isBuffer(data) ? this.#receive(data) : this.#receiveText(String(data)),
    );
    socket.on('ping', () => this.#heard(0));
    // A browser also answers for a frozen page, which no sleeping node would notice.
    socket.on('pong', () => (this.#inbox.isParked ? this.#spend(0) : this.#heard(0)));
    socket.on('error', () => this.refuse('frame'));
    socket.on('close', () => {
      for (const timer of [this.#pingTimer, this.#rateTimer, this.#closeTimer]) clearTimeout(timer);
      this.#inbox.end();
    });
  }

  listen(listener: SocketListener): void {
    this.#inbox.listen(listener, () => this.#throttle());
  }

  park(_session: string, bell: LinkBell): void {
    this.#inbox.park(bell);
  }

  send(bytes: Uint8Array | string): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(bytes);
  }

  refuse(reason: Refusal): void {
    if (this.#closeTimer === undefined) this.#handlers.refused(reason);
    this.close();
  }

  close(): void {
    this.#socket.resume();
    this.#socket.close();
    this.closeSoon();
  }

  /** Ignores the client from now on, and cuts it unless the socket is closed within the close timeout. */
  closeSoon(): void {
    this.#closeTimer ??= setTimeout(() => this.#socket.terminate(), this.#limits.closeTimeoutMs).unref();
  }

  #receive(bytes: Uint8Array): void {
    if (this.#closeTimer !== undefined) return;
    this.#inbox.receive(bytes);
    this.#heard(bytes.length);
  }

  #receiveText(text: string): void {
    if (text !== heartbeat.ping) return this.refuse('frame');
    this.send(heartbeat.pong);
    this.#heard(0);
  }

  #heard(bytes: number): void {
    if (this.#socket.bufferedAmount > unsentBytesMax) return this.refuse('slow');
    this.#missed = 0;
    this.#pingTimer.refresh();
    this.#spend(bytes);
  }

  #spend(bytes: number): void {
    this.#bucket.spend(Math.max(leastCost, bytes), performance.now());
    this.#throttle();
  }

  /** The server stops reading until the rate allows more, so TCP slows the client down. */
  #throttle(): void {
    if (this.#closeTimer !== undefined) return;
    const waitMs = this.#bucket.wait(performance.now());
    clearTimeout(this.#rateTimer);
    if (waitMs > 0) this.#rateTimer = setTimeout(() => this.#throttle(), waitMs);
    if (waitMs > 0 || this.#inbox.size > 0) this.#socket.pause();
    else if (this.#socket.isPaused) this.#socket.resume();
  }

  #ping(): void {
    // A paused socket reads no pongs.
    if (this.#socket.isPaused) return;
    if (this.#missed++ >= this.#limits.pingMisses) this.refuse('silent');
    else this.#socket.ping();
  }
}
