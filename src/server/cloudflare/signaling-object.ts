/**
 * The Durable Object: the host of the room logic for all rooms with one label ([SIG-6]). The runtime removes an idle
 * object from memory and keeps its sockets open. Invariant: the constructor finds all rooms again ([EDGE-2]).
 */

import { joinAgain, signalingProtocol } from '../../wire/signaling/protocol.ts';
import { AddressLimiter } from '../address-limiter.ts';
import { mayEnter, otherRoom } from '../admit.ts';
import { type ClientSocket, Dispatcher, type Join } from '../dispatcher.ts';
import { iceServersFor } from '../ice-servers.ts';
import type { Limits } from '../limits.ts';
import { Rooms, type SavedClient } from '../rooms.ts';
import { Absences, returnMs } from './absences.ts';
import { type Attachment, Connection } from './connection.ts';
import { type Deployment, isReadable } from './deployment.ts';
import type { LabelKeeperPort, LabelSignaling } from './keeper-port.ts';
import { answer } from './page.ts';
import type { HibernatingSocket, ObjectState } from './platform.ts';
import type { Settings } from './settings.ts';
import { SqlReservations } from './sql-reservations.ts';
import { createStandIn } from './stand-in.ts';
import { accept, callerOf, endSocket } from './upgrade.ts';

/**
 * A room never moves to another object, and each socket is a billed request. So tabs renew theirs only to get new
 * credentials for TURN ([EDGE-3]).
 */
const renewalMs = 3_600_000;

/** The least time between two searches for silent sockets. */
const searchPauseMs = 1000;

export class SignalingObject<Keeper extends LabelKeeperPort | undefined> {
  readonly #keeper: Keeper;
  readonly #state: ObjectState;
  readonly #limits: Limits;
  readonly #deployment: Deployment;
  readonly #rooms: Rooms<ClientSocket>;
  readonly #dispatcher: Dispatcher<ClientSocket>;
  readonly #addresses: AddressLimiter;
  readonly #connections = new Map<HibernatingSocket, Connection>();
  readonly #absences = new Absences();
  /** Set while tabs whose attachments had an unknown format may be on their way back. They may belong to any room. */
  #unknownTabs: Promise<void> | undefined;
  /** True until the first event, which is the one that has woken the object. */
  #isWaking = true;
  #searchedAt = 0;

  constructor(
    state: ObjectState,
    { limits, ice, deployment }: Settings,
    keeperOf: (signaling: LabelSignaling) => Keeper,
  ) {
    this.#state = state;
    this.#limits = limits;
    this.#deployment = deployment;
    this.#addresses = new AddressLimiter(limits);
    this.#rooms = new Rooms(limits, {
      reservations: new SqlReservations(state.storage.sql, limits),
      save: (socket, client) => socket instanceof Connection && socket.save(client),
    });
    this.#dispatcher = new Dispatcher(this.#rooms, {
      now: () => Date.now(),
      welcomeFields: (to, node) => {
        const iceServers = iceServersFor(ice, node, undefined);
        const keeper =
          to instanceof Connection &&
          this.#keeper?.welcome(this.#rooms.roomOf(to) ?? '', to.attachment.handle, to.attachment.account);
        return { renewalMs, ...(iceServers.length > 0 && { iceServers }), ...(keeper && { keeper }) };
      },
      prepare: (from, room, join) => this.#prepare(from, room, join),
      keep: (from, room, message) =>
        from instanceof Connection ? this.#keeper?.answer(from, room, message) : undefined,
    });
    // The keeper's nodes come before the clients, which know of them already.
    this.#keeper = keeperOf({
      clients: () => [...this.#connections.values()],
      clientsIn: (room) => this.#rooms.socketsIn(room).filter((socket) => socket instanceof Connection),
      seat: (socket, client) => this.#rooms.restore(socket, client, Date.now()),
      leave: (socket) => this.#dispatcher.leave(socket),
    });
    for (const socket of state.getWebSockets()) this.#restore(socket);
  }

  /** Takes an upgrade whose origin the Worker has checked. */
  fetch(request: Request): Response {
    this.#isWaking = false;
    this.#cutSilent();
    if (this.#connections.size >= this.#limits.connections) return answer(request, 503, 'Too many tabs');
    const { address, account, worker } = callerOf(request);
    const excess = this.#addresses.admit(address, Date.now());
    if (excess !== undefined) return answer(request, excess === 'rate' ? 429 : 503, 'Too many tabs from this address');

    // A browser that has asked for subprotocols fails the socket unless one is chosen.
    const protocol = request.headers.has('Sec-WebSocket-Protocol') ? signalingProtocol : undefined;
    const [socket, response] = accept(this.#state, protocol);
    const attachment = { ...this.#deployment.stamp(worker), address, account, heardAt: Date.now() };
    socket.serializeAttachment(attachment);
    this.#add(socket, attachment);
    return response;
  }

  /** The host calls this as soon as another object's call arrives. */
  keeperForCall(): Keeper {
    this.#isWaking = false;
    return this.#keeper;
  }

  webSocketMessage(socket: HibernatingSocket, data: string | ArrayBuffer): void {
    this.#isWaking = false;
    this.#connectionOf(socket)?.receive(data);
    this.#cutSilent();
  }

  webSocketClose(socket: HibernatingSocket): void {
    this.#ended(socket, 1000, '');
  }

  webSocketError(socket: HibernatingSocket): void {
    this.#ended(socket, 1002, 'bad frame');
  }

  #ended(socket: HibernatingSocket, code: number, text: string): void {
    this.#connectionOf(socket)?.close(code, text);
    if (this.#isWaking) this.#absences.giveUp(socket);
    this.#isWaking = false;
  }

  /** If the end of a socket wakes the object, the runtime need not list that socket for the constructor. */
  #connectionOf(socket: HibernatingSocket): Connection | undefined {
    if (!this.#connections.has(socket)) this.#restore(socket);
    return this.#connections.get(socket);
  }

  #restore(socket: HibernatingSocket): void {
    const attachment = socket.deserializeAttachment<Attachment>();
    if (attachment === null) return;
    if (!this.#deployment.hasAdmitted(attachment)) return this.#dismiss(socket, attachment);
    const connection = this.#add(socket, attachment);
    this.#addresses.restore(attachment.address, Date.now());
    if (attachment.client !== undefined) this.#rooms.restore(connection, attachment.client, Date.now());
  }

  /** Its tab connects again, and the present Worker decides ([EDGE-23]). */
  #dismiss(socket: HibernatingSocket, attachment: Attachment): void {
    if (!isReadable(attachment)) {
      this.#unknownTabs ??= new Promise((resolve) => setTimeout(resolve, returnMs)).then(() => {
        this.#unknownTabs = undefined;
      });
    } else if (attachment.client !== undefined) this.#keepPlace(socket, attachment.client, attachment.heardAt);
    endSocket(socket, 1001, joinAgain);
  }

  #keepPlace(socket: HibernatingSocket, client: SavedClient, heardAt: number): void {
    const isAlive = Date.now() - Math.max(heardAt, this.#heartbeatAt(socket)) <= this.#limits.silenceMs;
    const endWait = this.#absences.begin(socket, isAlive, () => this.#dispatcher.leave(standIn));
    const standIn = createStandIn((signals) => {
      endWait();
      const [successor] = this.#rooms.socketsIn(client.room, client.peer.id);
      // The welcome leaves first.
      queueMicrotask(() => {
        for (const signal of signals) successor?.relay(signal);
      });
    });
    this.#rooms.restore(standIn, client, Date.now());
  }

  /** A member has its ring, so it need not wait for tabs of unknown rooms. */
  #prepare(from: ClientSocket, room: string, { isMember }: Join): Promise<boolean> | undefined {
    const prepared = from instanceof Connection ? this.#keeper?.prepare(from, room) : undefined;
    return this.#unknownTabs && isMember === false ? this.#unknownTabs.then(() => prepared ?? true) : prepared;
  }

  #heartbeatAt(socket: HibernatingSocket): number {
    return this.#state.getWebSocketAutoResponseTimestamp(socket)?.getTime() ?? 0;
  }

  #add(socket: HibernatingSocket, attachment: Attachment): Connection {
    const connection = new Connection(socket, attachment, this.#limits, {
      message: (from, message) => {
        if (message.type === 'join' && !mayEnter(attachment.account, message.room)) return otherRoom;
        // No tab links under a replaced secret, even if it has not heard of the replacement yet ([KEEP-20]).
        const isDropped = message.type === 'signal' && this.#keeper?.isReplaced(this.#rooms.roomOf(from) ?? '');
        return isDropped ? undefined : this.#dispatcher.message(from, message);
      },
      flooded: () => this.#addresses.penalize(attachment.address, Date.now()),
      ended: (from) => {
        this.#connections.delete(socket);
        this.#addresses.release(attachment.address);
        this.#dispatcher.leave(from);
      },
      heartbeatAt: () => this.#heartbeatAt(socket),
    });
    this.#connections.set(socket, connection);
    return connection;
  }

  /**
   * A dead socket matters only when a client arrives or sends a signal, and both wake the object. So the object needs
   * no alarm to find it ([EDGE-4]).
   */
  #cutSilent(): void {
    if (Date.now() - this.#searchedAt < searchPauseMs) return;
    this.#searchedAt = Date.now();
    for (const connection of this.#connections.values()) {
      if (connection.silentMs > this.#limits.silenceMs) connection.cut();
    }
  }
}
