/** The connection of a kept node that runs in the server's own process. It has no socket, and so no heartbeat and no rate. */
import { type ClientMessage, parseClientMessage } from '../wire/signaling/client-messages.ts';
import type { ServerMessage } from '../wire/signaling/protocol.ts';
import type { ClientSocket } from './dispatcher.ts';
import type { IncomingLink, LocalEvents, LocalSocket } from './keeper-port.ts';

interface Handlers {
  message(from: LocalConnection, message: ClientMessage): void;
  ended(from: LocalConnection): void;
}

export class LocalConnection implements ClientSocket, LocalSocket {
  readonly takesSockets = true;
  /** Undefined after the end. The links of a sleeping room still refer to this connection, and must not keep its node in memory. */
  #client: LocalEvents | undefined;
  readonly #handlers: Handlers;

  constructor(client: LocalEvents, handlers: Handlers) {
    this.#client = client;
    this.#handlers = handlers;
  }

  get open(): boolean {
    return this.#client !== undefined;
  }

  // The client's end

  send(text: string): void {
    const message = parseClientMessage(text);
    if (this.open && message !== undefined) this.#handlers.message(this, message);
  }

  close(): void {
    this.#end(1000, '');
  }

  // The server's end

  sendText(text: string): void {
    this.#client?.message(text);
  }

  link(room: string, socket: IncomingLink): void {
    if (this.#client === undefined) socket.close();
    else this.#client.link(room, socket);
  }

  relay(message: ServerMessage): void {
    this.sendText(JSON.stringify(message));
  }

  joined(): void {
    // There is no deadline for the join.
  }

  async probe(): Promise<boolean> {
    return this.open;
  }

  cut(): void {
    this.#end(1006, '');
  }

  end(_reason: string, code: number, text: string): void {
    this.#end(code, text);
  }

  #end(code: number, text: string): void {
    const client = this.#client;
    if (client === undefined) return;
    this.#client = undefined;
    this.#handlers.ended(this);
    client.closed(code, text);
  }
}
