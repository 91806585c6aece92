/**
 * One client's socket: its join deadline, its rate and its heartbeat. Invariant: a client's messages cost that client
 * at most its own connection, and the server neither keeps nor logs them.
 */
import { performance } from 'node:perf_hooks';
import { type RawData, WebSocket } from 'ws';
import { type ClientMessage, parseClientMessage } from '../wire/signaling/client-messages.ts';
import type { ServerMessage } from '../wire/signaling/protocol.ts';
import { TokenBucket } from '../wire/signaling/token-bucket.ts';
import type { ClientSocket } from './dispatcher.ts';
import type { Limits } from './limits.ts';
import { refuseVersion, type VersionRefusal } from './other-version.ts';

/** Why the server refused or ended a connection: the label `reason` of the metrics. */
export type Refusal =
  /** Before the upgrade to a WebSocket. */
  | 'late'
  | 'crowded'
  | 'host'
  | 'origin'
  | 'hook'
  | 'busy'
  | 'rate'
  /** After the upgrade. */
  | 'frame'
  | 'join'
  | VersionRefusal['reason']
  | 'label'
  | 'proof'
  | 'flood'
  | 'slow'
  | 'silent'
  | 'replaced'
  | 'taken';

export interface ConnectionHandlers {
  /** Returns why the message is not acceptable now; undefined if it is. */
  message(connection: Connection, message: ClientMessage): string | undefined;
  refused(reason: Refusal): void;
  /** The server ignores the client from now on. Its socket may take a moment more to close. */
  ended(connection: Connection): void;
  closed(connection: Connection): void;
}

export class Connection implements ClientSocket {
  readonly #socket: WebSocket;
  readonly #limits: Limits;
  readonly #handlers: ConnectionHandlers;
  readonly #bucket: TokenBucket;
  /** Limits pings, and pongs without a ping: a page sends neither. */
  readonly #unsolicited: TokenBucket;
  readonly #waiting: ClientMessage[] = [];
  #joinTimer: NodeJS.Timeout;
  /** Set if the client has another protocol. The socket ends after a pause, or with its next frame. */
  #otherVersion: VersionRefusal | undefined;
  readonly #pingTimer: NodeJS.Timeout;
  #drainTimer: NodeJS.Timeout | undefined;
  #closeTimer: NodeJS.Timeout | undefined;
  #missed = 0;
  /** Pings that the client has not answered. Other clients can cause many, by claiming its id ([SIG-4]). */
  #pings = 0;
  /** The probe that waits for an answer, and the function that ends it. */
  #probe: Promise<boolean> | undefined;
  #settleProbe: (answers: boolean) => void = () => undefined;

  constructor(socket: WebSocket, limits: Limits, handlers: ConnectionHandlers) {
    this.#socket = socket;
    this.#limits = limits;
    this.#handlers = handlers;
    const rate = () => new TokenBucket(limits.messagesPerSecond, limits.messageBurst, performance.now());
    this.#bucket = rate();
    this.#unsolicited = rate();
    this.#joinTimer = setTimeout(() => this.end('join', 1008, 'no join'), limits.joinTimeoutMs);
    this.#pingTimer = setInterval(() => this.#ping(), limits.pingIntervalMs);
    socket.on('message', (data, isBinary) => this.#receive(data, isBinary));
    socket.on('ping', () => this.#countUnsolicited());
    socket.on('pong', () => {
      this.#heard();
      if (this.#pings > 0) this.#pings -= 1;
      else this.#countUnsolicited();
    });
    // After a protocol error, ws itself closes the socket, with 1002, 1007 or 1009.
    socket.on('error', () => {
      handlers.refused('frame');
      this.#retire();
    });
    socket.on('close', () => {
      clearTimeout(this.#joinTimer);
      clearInterval(this.#pingTimer);
      clearTimeout(this.#drainTimer);
      clearTimeout(this.#closeTimer);
      this.#settleProbe(false);
      handlers.closed(this);
    });
  }

  get open(): boolean {
    return this.#socket.readyState === WebSocket.OPEN;
  }

  joined(): void {
    clearTimeout(this.#joinTimer);
  }

  /** Asks the client whether it is there. Callers that ask at the same time share one ping. */
  probe(): Promise<boolean> {
    if (!this.open) return Promise.resolve(false);
    // A paused socket reads no pongs. The server heard from the client just before the pause.
    if (this.#socket.isPaused) return Promise.resolve(true);
    this.#probe ??= new Promise<boolean>((resolve) => {
      const timer = setTimeout(() => this.#settleProbe(false), this.#limits.answerTimeoutMs);
      this.#settleProbe = (answers) => {
        clearTimeout(timer);
        this.#probe = undefined;
        resolve(answers);
      };
      this.#sendPing();
    });
    return this.#probe;
  }

  /** Ends a client that does not answer. */
  cut(): void {
    if (!this.open) return;
    this.#handlers.refused('silent');
    this.#socket.terminate();
    this.#retire();
  }

  sendText(text: string): void {
    if (!this.open) return;
    if (this.#socket.bufferedAmount > this.#limits.sendBufferBytes) this.#dropSlow();
    else this.#socket.send(text);
  }

  /**
   * Passes on another client's message. A receiver that is behind misses it. If it does not answer either, it is
   * dropped.
   */
  async relay(message: ServerMessage): Promise<void> {
    if (this.#socket.bufferedAmount <= this.#limits.sendBufferBytes / 2) this.sendText(JSON.stringify(message));
    else if (!(await this.probe())) this.#dropSlow();
  }

  #dropSlow(): void {
    if (!this.open) return;
    this.#handlers.refused('slow');
    this.#socket.terminate();
  }

  /** Counts the reason, then closes the connection. */
  end(reason: Refusal, code: number, text: string): void {
    if (!this.open) return;
    this.#handlers.refused(reason);
    this.close(code, text);
  }

  /** Closes the socket and ignores further messages. If the client does not answer the close, the server cuts it. */
  close(code: number, text: string): void {
    this.#socket.resume();
    this.#socket.close(code, text);
    this.#retire();
  }

  #retire(): void {
    this.#waiting.length = 0;
    this.#settleProbe(false);
    this.#closeTimer ??= setTimeout(() => this.#socket.terminate(), this.#limits.closeTimeoutMs);
    this.#handlers.ended(this);
  }

  #heard(): void {
    this.#missed = 0;
    this.#settleProbe(true);
  }

  #countUnsolicited(): void {
    if (!this.#unsolicited.take(performance.now())) this.end('flood', 1008, 'too many pings');
  }

  #receive(data: RawData, isBinary: boolean): void {
    if (!this.open) return;
    if (this.#otherVersion) return this.#refuseAs(this.#otherVersion);
    this.#heard();
    // A client with a heartbeat of its own gets no pings: each packet wakes a phone's radio.
    this.#pingTimer.refresh();
    if (isBinary) return this.end('frame', 1003, 'bad frame');
    const text = data.toString();
    const message = parseClientMessage(text);
    if (message === undefined) return this.#refuse(text);
    if (this.#waiting.length === 0 && this.#bucket.take(performance.now())) return this.#handle(message);
    if (this.#waiting.length >= this.#limits.messagesWaiting) return this.end('flood', 1008, 'too many messages');
    this.#waiting.push(message);
    // The server stops reading until the rate allows more, so TCP slows the client down.
    this.#socket.pause();
    this.#drainTimer ??= setTimeout(() => this.#drain(), this.#bucket.wait(performance.now()));
  }

  #refuse(frame: string): void {
    const refusal = refuseVersion(frame);
    if (refusal === undefined) return this.end('frame', 1008, 'bad frame');
    this.#otherVersion = refusal;
    clearTimeout(this.#joinTimer);
    this.#joinTimer = setTimeout(() => this.#refuseAs(refusal), refusal.pauseMs);
  }

  #refuseAs({ reason, code, text }: VersionRefusal): void {
    this.end(reason, code, text);
  }

  #drain(): void {
    this.#drainTimer = undefined;
    while (this.#waiting.length > 0 && this.#bucket.take(performance.now())) {
      const message = this.#waiting.shift();
      if (message !== undefined) this.#handle(message);
    }
    if (this.#waiting.length === 0) this.#socket.resume();
    else this.#drainTimer = setTimeout(() => this.#drain(), this.#bucket.wait(performance.now()));
  }

  #handle(message: ClientMessage): void {
    const violation = this.#handlers.message(this, message);
    if (violation !== undefined) this.end('frame', 1008, violation);
  }

  #ping(): void {
    // As in `probe`: a paused socket reads no pongs.
    if (this.#socket.isPaused) return;
    if (this.#missed >= this.#limits.pingMisses) return this.cut();
    this.#missed += 1;
    this.#sendPing();
  }

  #sendPing(): void {
    this.#pings += 1;
    this.#socket.ping();
  }
}
