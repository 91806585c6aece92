/** One attempt of a tab to open a socket link, from the request until the keeper's hello is there. From then on, it is that link's socket. */
import type { NodeId } from '../../core/ids.ts';
import { createSecret } from '../../room/secret/keys.ts';
import {
  type LinkSocket,
  protocolsOf,
  resumeProtocol,
  type SocketListener,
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
  #socket: WebSocket | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #events: CallEvents;
  readonly #cancelled = new AbortController();
  /** Undefined after `cancel`. */
  #listener: SocketListener | undefined;
  /** The frames that were sent since the keeper's last one. The send window bounds them. */
  #unanswered: Uint8Array[] = [];

  constructor(room: string, node: NodeId | undefined, events: CallEvents) {
    this.protocols = protocolsOf({ room, nonce: createSecret(), node });
    this.#events = events;
  }

  /** Whether the server has taken this open socket for the link, and not for signaling. */
  isAccepted(socket: WebSocket): boolean {
    return socket.protocol === this.protocols[1];
  }

  /** Calls on a socket of its own. */
  dial(server: Server): void {
    this.#connect(
      server,
      this.protocols,
      (socket) => this.waitOn(socket, server),
      () => this.#fail(),
    );
  }

  #connect(
    { address, natives }: Server,
    protocols: string[],
    use: (socket: WebSocket) => void,
    fail: () => void,
  ): void {
    address.next(this.#cancelled.signal, (url) => {
      if (url === undefined) return fail();
      try {
        use(new natives.WebSocket(url, protocols));
      } catch {
        // The browser forbids this address. The signaling client says why.
        fail();
      }
    });
  }

  /** Waits for the keeper on a socket that has asked for `protocols`. Without a `server`, the link ends with that socket. */
  waitOn(socket: WebSocket, server?: Server): void {
    this.#timer = setTimeout(() => this.#fail(), callMs);
    this.#listener = { message: (hello) => this.#answered(socket.protocol, hello), closed: () => this.#fail() };
    this.#listenTo(socket, server);
  }

  #listenTo(socket: WebSocket, server: Server | undefined): void {
    this.#socket = socket;
    socket.binaryType = 'arraybuffer';
    socket.addEventListener('open', () => {
      if (!this.isAccepted(socket)) this.#listener?.closed();
    });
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
        clearTimeout(this.#timer);
        for (const frame of this.#unanswered) this.#transmit(frame);
      });
    };
    this.#connect(server, [...this.protocols, resumeProtocol], use, fail);
  }

  #answered(protocol: string, hello: Uint8Array): void {
    clearTimeout(this.#timer);
    const linkSocket: LinkSocket = {
      protocol,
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
