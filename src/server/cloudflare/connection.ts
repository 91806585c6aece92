/**
 * One client's socket in a Durable Object. Invariants: the socket's attachment has all that the object needs after
 * hibernation ([EDGE-2]), and no timer runs for a client that rests in its room, since a timer prevents hibernation.
 */

import { type ClientMessage, parseClientMessage } from '../../wire/signaling/client-messages.ts';
import type { ServerMessage } from '../../wire/signaling/protocol.ts';
import { TokenBucket } from '../../wire/signaling/token-bucket.ts';
import type { SocketAccount } from '../admit.ts';
import type { ClientSocket, Join } from '../dispatcher.ts';
import type { Limits } from '../limits.ts';
import { refuseVersion, type VersionRefusal } from '../other-version.ts';
import type { SavedClient } from '../rooms.ts';
import type { Stamp } from './deployment.ts';
import type { HibernatingSocket } from './platform.ts';
import { endSocket } from './upgrade.ts';

/** Below 2 KiB. It outlasts a deployment, so other builds read it. A socket that has ended has none. */
export interface Attachment extends Stamp {
  /** As the limits count it. */
  readonly address: string;
  readonly account?: SocketAccount | undefined;
  /** Of the client's secret, as its join has named it. */
  handle?: string | undefined;
  /** When the object itself last got a message of the client, in ms since 1970. */
  heardAt: number;
  /** Undefined before the join. */
  client?: SavedClient;
}

export interface ConnectionHandlers {
  /** Returns why the message is not acceptable now; undefined if it is. */
  message(connection: Connection, message: ClientMessage): string | undefined;
  flooded(): void;
  ended(connection: Connection): void;
  /** When the runtime last answered a heartbeat of this socket, in ms since 1970; 0 if it never has. */
  heartbeatAt(): number;
}

export class Connection implements ClientSocket {
  readonly #socket: HibernatingSocket;
  readonly attachment: Attachment;
  readonly #limits: Limits;
  readonly #handlers: ConnectionHandlers;
  readonly #bucket: TokenBucket;
  #joinTimer: ReturnType<typeof setTimeout> | undefined;
  /** Set if the client has another protocol. The socket ends after a pause, or with its next frame. */
  #otherVersion: VersionRefusal | undefined;
  #isOpen = true;
  /** The probe that waits for an answer, and the function that ends it. */
  #probe: Promise<boolean> | undefined;
  #settleProbe: (isThere: boolean) => void = () => undefined;

  constructor(socket: HibernatingSocket, attachment: Attachment, limits: Limits, handlers: ConnectionHandlers) {
    this.#socket = socket;
    this.attachment = attachment;
    this.#limits = limits;
    this.#handlers = handlers;
    // A Worker cannot pause a socket. So it handles at once the messages that the Node server lets wait.
    this.#bucket = new TokenBucket(limits.messagesPerSecond, limits.messageBurst + limits.messagesWaiting, Date.now());
    if (attachment.client === undefined) {
      this.#joinTimer = setTimeout(() => this.close(1008, 'no join'), limits.joinTimeoutMs);
    }
  }

  get open(): boolean {
    return this.#isOpen;
  }

  /** For how many ms the client has sent nothing, not even a heartbeat. */
  get silentMs(): number {
    return Date.now() - Math.max(this.attachment.heardAt, this.#handlers.heartbeatAt());
  }

  save(client: SavedClient): void {
    this.attachment.client = client;
    this.#attach();
  }

  joined({ handle }: Join): void {
    this.attachment.handle = handle;
    clearTimeout(this.#joinTimer);
    this.#attach();
  }

  receive(data: string | ArrayBuffer): void {
    if (this.#otherVersion) return this.close(this.#otherVersion.code, this.#otherVersion.text);
    if (typeof data !== 'string') return this.close(1003, 'bad frame');
    if (isLonger(data, this.#limits.frameBytes)) return this.close(1009, 'frame too long');
    const message = parseClientMessage(data);
    if (message === undefined) return this.#refuse(data);
    if (!this.#bucket.take(Date.now())) {
      this.#handlers.flooded();
      return this.close(1008, 'too many messages');
    }
    this.attachment.heardAt = Date.now();
    this.#attach();
    this.#settleProbe(true);
    const violation = this.#handlers.message(this, message);
    if (violation !== undefined) this.close(1008, violation);
  }

  #refuse(frame: string): void {
    const refusal = refuseVersion(frame);
    if (refusal === undefined) return this.close(1008, 'bad frame');
    this.#otherVersion = refusal;
    clearTimeout(this.#joinTimer);
    this.#joinTimer = setTimeout(() => this.close(refusal.code, refusal.text), refusal.pauseMs);
  }

  /** A Worker cannot send the pings of the WebSocket protocol, so it asks by a message ([EDGE-4]). */
  probe(): Promise<boolean> {
    if (!this.#isOpen) return Promise.resolve(false);
    this.#probe ??= new Promise<boolean>((resolve) => {
      const timer = setTimeout(() => this.#settleProbe(false), this.#limits.answerTimeoutMs);
      this.#settleProbe = (isThere) => {
        clearTimeout(timer);
        this.#probe = undefined;
        resolve(isThere);
      };
      this.relay({ type: 'ping' });
    });
    return this.#probe;
  }

  /** A tab that was merely frozen takes 1001 for no refusal, and connects again. */
  cut(): void {
    this.close(1001, 'silent');
  }

  sendText(text: string): void {
    try {
      if (this.#isOpen) this.#socket.send(text);
    } catch {
      // The socket has broken, and the runtime is about to report that.
    }
  }

  relay(message: ServerMessage): void {
    this.sendText(JSON.stringify(message));
  }

  end(_reason: string, code: number, text: string): void {
    this.close(code, text);
  }

  close(code: number, text: string): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    clearTimeout(this.#joinTimer);
    this.#settleProbe(false);
    endSocket(this.#socket, code, text);
    this.#handlers.ended(this);
  }

  #attach(): void {
    if (this.#isOpen) this.#socket.serializeAttachment(this.attachment);
  }
}

/** UTF-8 needs one to three bytes for each code unit of a string, so few texts have to be encoded. */
const isLonger = (text: string, bytes: number): boolean =>
  text.length > bytes || (text.length * 3 > bytes && new TextEncoder().encode(text).length > bytes);
