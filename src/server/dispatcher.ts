/**
 * The signaling server handles each message of a client here, on any host ([SIG-1], [SIG-4]). The host owns the
 * sockets and the clock, admits clients, and finds dead sockets. No log or metric has the clients' messages.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ClientMessage } from '../wire/signaling/client-messages.ts';
import { closeCodes, type KeepAnswer, type ServerMessage } from '../wire/signaling/protocol.ts';
import type { Delivery, Rooms } from './rooms.ts';

export type Join = Extract<ClientMessage, { type: 'join' }>;

export type KeeperMessage = Extract<ClientMessage, { type: 'keep' | 'ask-keeper' }>;

/** The fields of a welcome that depend on the host and its settings. */
export type HostFields = Omit<Extract<ServerMessage, { type: 'welcome' }>, 'type' | 'protocol' | 'peers' | 'isPart'>;

/**
 * One client's socket. When it ends, for whatever reason, the host MUST call `Dispatcher.leave`. No method throws if the
 * socket has closed.
 */
export interface ClientSocket {
  readonly open: boolean;
  /** Whether the client is a node of the server's own keeper. */
  readonly takesSockets?: boolean;
  /** Sends a message of the server, as JSON. */
  sendText(text: string): void;
  /** Passes on another client's message. A receiver that is behind may miss it. */
  relay(message: ServerMessage): void;
  /** The client is in a room, so its deadline for the join is over. */
  joined(join: Join): void;
  /** Finds out whether the client is still there. */
  probe(): Promise<boolean>;
  /** Ends a client that does not answer. */
  cut(): void;
  /** Closes the socket, and ignores its further messages. */
  end(reason: 'busy' | 'replaced' | 'taken', code: number, text: string): void;
}

const ignore = (): void => undefined;

/** The base of a stand-in for a client that has no socket here. It drops all messages. */
export const deaf: ClientSocket = {
  open: true,
  sendText: ignore,
  relay: ignore,
  joined: ignore,
  cut: ignore,
  end: ignore,
  probe: async () => true,
};

export interface DispatcherHost<Socket> {
  /** In ms. */
  now(): number;
  /** `node`: the id of the welcome's receiver. */
  welcomeFields(to: Socket, node: string): HostFields;
  /** Lets a join wait, for example for the room's kept node. The promise MUST resolve; with false, the join is refused. */
  prepare?(from: Socket, room: string, join: Join): Promise<boolean> | undefined;
  /** Undefined, or missing, on a host without a keeper. A promise MUST resolve. */
  keep?(from: Socket, room: string, message: KeeperMessage): KeepAnswer | Promise<KeepAnswer> | undefined;
}

/** The server keeps only this hash of a client's token. */
export const proofOf = (token: string | undefined): string | undefined =>
  token === undefined ? undefined : bytesToHex(sha256(utf8ToBytes(token)));

export class Dispatcher<Socket extends ClientSocket> {
  readonly #rooms: Rooms<Socket>;
  readonly #host: DispatcherHost<Socket>;
  /** Sockets whose join waits for the host, or until the holder of their id has answered. */
  readonly #waiting = new Set<Socket>();
  #joins = 0;
  #relayed = 0;

  constructor(rooms: Rooms<Socket>, host: DispatcherHost<Socket>) {
    this.#rooms = rooms;
    this.#host = host;
  }

  /** Joins that have succeeded. */
  get joins(): number {
    return this.#joins;
  }

  /** Signals that were passed on. */
  get relayed(): number {
    return this.#relayed;
  }

  /** Returns why the message is not acceptable now; undefined if it is. */
  message(from: Socket, message: ClientMessage): string | undefined {
    // The host has noted that the client is there.
    if (message.type === 'pong') return undefined;
    if (message.type === 'ping') {
      this.#deliver([{ to: from, message: { type: 'pong' } }]);
      if (message.isMember !== undefined) this.#deliver(this.#rooms.setMembership(from, message.isMember));
      return undefined;
    }
    if (message.type === 'signal') {
      if (!this.#rooms.has(from)) return 'join first';
      const delivery = this.#rooms.relay(from, message.to, message.payload);
      if (delivery?.message.type === 'signal') this.#relayed += 1;
      delivery?.to.relay(delivery.message);
      return undefined;
    }
    if (message.type === 'keep' || message.type === 'ask-keeper') return this.#keep(from, message);
    if (this.#rooms.has(from) || this.#waiting.has(from)) return 'joined already';
    const prepared = this.#host.prepare?.(from, message.room, message);
    if (prepared === undefined) this.#join(from, message);
    else void this.#joinAfter(prepared, from, message);
    return undefined;
  }

  #keep(from: Socket, message: KeeperMessage): string | undefined {
    const room = this.#rooms.roomOf(from);
    if (room === undefined) return 'join first';
    const answer = this.#host.keep?.(from, room, message);
    if (answer === undefined) return 'no keeper';
    const send = (fields: KeepAnswer): void =>
      this.#deliver([{ to: from, message: { type: 'keep-answer', id: message.id, ...fields } }]);
    if (answer instanceof Promise) void answer.then(send);
    else send(answer);
    return undefined;
  }

  async #joinAfter(prepared: Promise<boolean>, from: Socket, message: Join): Promise<void> {
    // The client has done its part, so its deadline is over.
    from.joined(message);
    this.#waiting.add(from);
    const isAdmitted = await prepared;
    this.#waiting.delete(from);
    if (!from.open) return;
    if (isAdmitted) this.#join(from, message);
    else from.end('busy', closeCodes.busy, 'try again later');
  }

  /** Removes a socket from its room, if it has one. */
  leave(socket: Socket): void {
    this.#deliver(this.#rooms.leave(socket, this.#host.now()));
  }

  #join(from: Socket, message: Join): void {
    const { room, id, instance, token, isMember, isKept = false } = message;
    const peer = { id, instance, ...(from.takesSockets && { takesSockets: true }) };
    const joining = { peer, proof: proofOf(token), isMember, isKept };
    const joined = this.#rooms.join(from, room, joining, this.#host.now());
    if (joined.ok) {
      this.#joins += 1;
      from.joined(message);
      joined.replaced?.end('replaced', closeCodes.replaced, 'replaced');
      const time = message.handle === undefined ? {} : { now: Date.now() };
      this.#deliver(joined.deliveries.map((delivery) => this.#withHostFields(delivery, time)));
    } else if (joined.why === 'full') {
      from.end('busy', closeCodes.busy, 'try again later');
    } else if (joined.holder === undefined) {
      from.end('taken', closeCodes.taken, 'taken');
    } else {
      void this.#resolveIdConflict(joined.holder, from, message);
    }
  }

  #withHostFields(delivery: Delivery<Socket>, time: Pick<HostFields, 'now'>): Delivery<Socket> {
    const { to, message, id } = delivery;
    if (id === undefined || message.type !== 'welcome') return delivery;
    return { to, message: { ...message, ...time, ...this.#host.welcomeFields(to, id) } };
  }

  /**
   * A socket may be dead and still open. So the server asks the holder of an id before it refuses another client for
   * it.
   */
  async #resolveIdConflict(holder: Socket, from: Socket, message: Join): Promise<void> {
    this.#waiting.add(from);
    const isThere = await holder.probe();
    this.#waiting.delete(from);
    if (!from.open) return;
    if (isThere) return from.end('taken', closeCodes.taken, 'taken');
    holder.cut();
    this.leave(holder);
    this.#join(from, message);
  }

  /** A message to many clients is serialized once. */
  #deliver(deliveries: readonly Delivery<Socket>[]): void {
    const texts = new Map<ServerMessage, string>();
    for (const { to, message } of deliveries) {
      const text = texts.get(message) ?? JSON.stringify(message);
      texts.set(message, text);
      to.sendText(text);
    }
  }
}
