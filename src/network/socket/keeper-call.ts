/** One attempt of a tab to open a socket link, from the request until the keeper's hello is there. From then on, it is that link's socket. */
import type { NodeId } from '../../core/ids.ts';
import { createSecret } from '../../room/secret/keys.ts';
import {
  type LinkRequest,
  type LinkSocket,
  protocolsOf,
  resumeProtocol,
  type SocketListener,
  withLinkRequest,
} from '../../wire/signaling/link-request.ts';
import { closeCodes, heartbeat } from '../../wire/signaling/protocol.ts';
import { openState } from '../signaling/client.ts';
import type { ServerAddress } from '../signaling/server-address.ts';

/** In ms. The keeper may have to open the room first. */
const callMs = 8000;

export interface Server {
  readonly address: ServerAddress;
  readonly natives: Pick<typeof globalThis, 'WebSocket'>;
}

interface CallEvents {
  /** The keeper's first message is there. Until the socket has another listener, its end is still reported as `failed`. */
  answered(socket: LinkSocket, hello: Uint8Array): void;
  failed(): void;
}

export class KeeperCall {
  readonly protocols: ReturnType<typeof protocolsOf>;
  readonly request: LinkRequest;
  #socket: WebSocket | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #events: CallEvents;
  readonly #cancelled = new AbortController();
  /** Undefined after `cancel`. */
  #listener: SocketListener | undefined;
  /** The frames that were sent since the keeper's last one. The send window bounds them. */
  #unanswered: Uint8Array[] = [];

  constructor(room: string, node: NodeId | undefined, events: CallEvents) {
    this.request = { room, nonce: createSecret(), node };
    this.protocols = protocolsOf(this.request);
    this.#events = events;
  }

  /** Whether the server has taken an open socket that has asked for `protocols` for the link, and not for signaling. */
  isAccepted(socket: WebSocket): boolean {
    return socket.protocol === this.protocols[1];
  }

  /** Calls on a socket of its own. */
  dial(server: Server): void {
    this.#connect(
      server,
      (url) => [withLinkRequest(url, { ...this.request, room: undefined })],
      (socket) => this.waitOnOwn(socket, server),
      () => this.#fail(),
    );
  }

  #connect(
    { address, natives }: Server,
    upgradeAt: (url: URL) => [url: URL, protocols?: string[]],
    use: (socket: WebSocket) => void,
    fail: () => void,
  ): void {
    address.next(this.#cancelled.signal, (url) => {
      if (url === undefined) return fail();
      try {
        use(new natives.WebSocket(...upgradeAt(url)));
      } catch {
        // The browser forbids this address. The signaling client says why.
        fail();
      }
    });
  }

  /** Waits on a socket whose URL has the request. The keeper's hello comes first, so an earlier pong is that of signaling ([LINK-3]). */
  waitOnOwn(socket: WebSocket, server?: Server): void {
    this.waitOn(socket, server);
    socket.addEventListener('open', () => this.#transmit(heartbeat.ping));
  }

  /** Waits for the keeper's hello. Without a `server`, the link ends with this socket. */
  waitOn(socket: WebSocket, server?: Server): void {
    const fail = (): void => this.#fail();
    this.#timer = setTimeout(fail, callMs);
    this.#listener = { message: (hello) => this.#answered(hello), pong: fail, closed: fail };
    this.#listenTo(socket, server);
  }

  #listenTo(socket: WebSocket, server: Server | undefined): void {
    this.#socket = socket;
    socket.binaryType = 'arraybuffer';
    socket.addEventListener('message', ({ data }) => {
      if (data === heartbeat.pong) return this.#listener?.pong?.();
      this.#unanswered = [];
      this.#listener?.message(typeof data === 'string' ? new Uint8Array() : new Uint8Array(data));
    });
    socket.addEventListener('close', ({ code }) => {
      if (code === closeCodes.resume && server && this.#listener) this.#resume(server);
      else this.#listener?.closed();
    });
  }

  /** The link goes on with a new socket, and its node notices only a delay ([EDGE-26]). */
  #resume(server: Server): void {
    const fail = (): void => this.#listener?.closed();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(fail, callMs);
    const use = (socket: WebSocket): void => {
      this.#listenTo(socket, server);
      socket.addEventListener('open', () => {
        if (!this.isAccepted(socket)) return fail();
        clearTimeout(this.#timer);
        for (const frame of this.#unanswered) this.#transmit(frame);
      });
    };
    this.#connect(server, (url) => [url, [...this.protocols, resumeProtocol]], use, fail);
  }

  #answered(hello: Uint8Array): void {
    clearTimeout(this.#timer);
    const linkSocket: LinkSocket = {
      protocol: this.protocols[1],
      listen: (listener) => {
        this.#listener = listener;
      },
      send: (bytes) => {
        this.#unanswered.push(bytes);
        this.#transmit(bytes);
      },
      ping: () => this.#transmit(heartbeat.ping),
      close: () => this.cancel(),
    };
    this.#events.answered(linkSocket, hello);
  }

  #transmit(data: Uint8Array | string): void {
    if (this.#socket?.readyState === openState) this.#socket.send(data as Uint8Array<ArrayBuffer> | string);
  }

  cancel(): void {
    this.#cancelled.abort();
    clearTimeout(this.#timer);
    this.#listener = undefined;
    this.#socket?.close();
  }

  #fail(): void {
    this.cancel();
    this.#events.failed();
  }
}
