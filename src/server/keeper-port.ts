/** The interface between the signaling server and the keeper of `tabring serve --keep`. `room` is a room's name at the server. */
import type { KeeperQuestion, KeepRequest } from '../wire/signaling/client-messages.ts';
import type { LinkSocket } from '../wire/signaling/link-request.ts';
import type { KeepAnswer, KeeperWelcome } from '../wire/signaling/protocol.ts';
import type { Account } from './admit.ts';

export interface KeeperPort {
  /** Called before any other method, and again if the server is started on another port. */
  attach(server: KeeperServer): void;
  /**
   * A client joins the room, or asks for a link. Undefined if it need not wait. Otherwise the promise MUST resolve: with true once the room's
   * node has joined or has failed, with false only to refuse a trial of `tabring check`.
   */
  wake(room: string, address: string): Promise<boolean> | undefined;
  /** A client asks to join, before `wake`. False if the room is another keeper's ([KEEP-54]). */
  visit?(room: string, account: Account | undefined): boolean;
  /** Whether the room is kept, open or not. */
  has(room: string): boolean;
  /** The present or earlier name of a kept room that has this invitation id. */
  nameWith(invitationId: string): string | undefined;
  /** Whether the room has another secret by now ([KEEP-20]). */
  isReplaced(room: string): boolean;
  /** The keeper's news for each client of the room. `handle`: as in its join. */
  welcome(room: string, handle?: string, account?: Account): KeeperWelcome;
  /** A client of the room asks for a kept node. */
  keep(room: string, request: KeepRequest, address: string, account?: Account): KeepAnswer;
  /** `client` is the same object for all questions of one socket. */
  ask(room: string, question: KeeperQuestion, address: string, client: object, account?: Account): KeepAnswer;
  /** For the public health report: what keeps the keeper from storing, a line each. */
  problems?(): readonly string[];
  /** Prometheus text: counts only, no names. */
  metrics(): string;
}

export interface KeeperServer {
  /** A connection within the process. No limit for addresses, sockets or messages counts it. */
  connect(events: LocalEvents): LocalSocket;
  /** Whether any client is in the room, apart from those within the process. */
  hasClients(room: string): boolean;
  /** Closes the sockets of those clients, which then join again, and get a new welcome. */
  disconnect(room: string): void;
}

/** The server calls these in the middle of its own work: they MUST NOT send at once. */
export interface LocalEvents {
  message(text: string): void;
  closed(code: number, reason: string): void;
  /** A client has opened a socket link to this node. */
  link(room: string, socket: IncomingLink): void;
}

/** The server's end of a socket link. Messages after the first wait for `listen`. */
export interface IncomingLink extends LinkSocket {
  /** The client's first message; undefined if the socket has ended without one. */
  readonly first: Promise<Uint8Array | undefined>;
  /** Takes a place in the room for this node. Returns false if the room is full, or the id belongs to another token ([SIG-4]). */
  claim(id: string, token: string | undefined): boolean;
  /**
   * The node sleeps, so messages wait for `listen` again. A host that loses its memory stores `session` with the socket, for
   * `RoomLinks.park`. `listen` MUST erase it before it returns: a session that is used twice repeats nonces ([SLEEP-4]).
   */
  park(session: string, bell: LinkBell): void;
  /** Counts the reason, and closes the socket. */
  refuse(reason: 'proof' | 'taken'): void;
}

/** The events of a parked link. */
export interface LinkBell {
  /** A message waits. */
  message(): void;
  closed(): void;
}

export interface LocalSocket {
  send(text: string): void;
  close(): void;
}
