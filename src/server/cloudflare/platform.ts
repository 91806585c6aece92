/**
 * The parts of Cloudflare's runtime that this Worker uses. Cloudflare's own types replace the globals of the DOM, so
 * they cannot be in one program with a page.
 */

/** The bindings and variables of the Worker. */
export interface Environment {
  /** The binding of the Durable Object class `SignalingRooms`. */
  readonly SIGNALING?: ObjectNamespace;
  /** The files of the page. Without them, the Worker only introduces tabs. */
  readonly ASSETS?: Fetcher;
}

export interface Fetcher {
  fetch(request: Request): Promise<Response>;
}

export interface ObjectNamespace {
  idFromName(name: string): object;
  get(id: object): Fetcher;
}

/** The server's end of a WebSocket. It stays open while its object is not in memory. */
export interface HibernatingSocket {
  /** Throws if the socket is closed. */
  send(text: string): void;
  close(code?: number, reason?: string): void;
  /** Keeps a copy of at most 16 KiB with the socket. */
  serializeAttachment(value: unknown): void;
  deserializeAttachment<Value>(): Value | null;
}

export interface Sql {
  exec(query: string, ...values: (string | number)[]): { toArray(): Record<string, unknown>[] };
}

export interface ObjectState {
  readonly storage: { readonly sql: Sql };
  acceptWebSocket(socket: HibernatingSocket): void;
  getWebSockets(): HibernatingSocket[];
  /** Lets the runtime answer one exact text by itself, without waking the object. */
  setWebSocketAutoResponse(pair: object): void;
  getWebSocketAutoResponseTimestamp(socket: HibernatingSocket): Date | null;
}
