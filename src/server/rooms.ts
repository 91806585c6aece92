/**
 * The members of each room, and the messages for them ([SIG-1]). Pure: sockets are opaque handles, the caller gives the
 * time and sends the `deliveries`. Invariants: an id is in a room once, a socket is in at most one room, and no room is
 * empty.
 *
 * An id belongs to the client that showed its token first, while that client is present and for some time after it has
 * left ([SIG-4]). So no client can take the ids that it learns from `welcome`.
 *
 * In a small room, each client knows all others. In a crowd, members of the ring know each other, and the server names any
 * other client a few members, in turn ([SIG-13]). So a join costs no more messages the more clients are there.
 */

import type { PeerName, ServerMessage, Signal } from '../wire/signaling/protocol.ts';
import { TokenBucket } from '../wire/signaling/token-bucket.ts';
import { protocol } from '../wire/version.ts';
import { MemoryReservations, type ReservationBounds, type Reservations } from './reservations.ts';

export interface Delivery<Socket> {
  readonly to: Socket;
  readonly message: ServerMessage;
  /** Of a welcome: the id of its receiver. */
  readonly id?: string;
}

export interface Joining {
  readonly peer: PeerName;
  /** A hash of the token in the join; undefined for a client whose build has no tokens. */
  readonly proof: string | undefined;
  /** Whether the node is a member of its ring. A client whose build does not say so counts as one: it has to know the others. */
  readonly isMember: boolean;
  /** Whether it is a kept node. That may be the only member with which a tab can link ([RELAY-11]). */
  readonly isKept?: boolean;
}

/** All that the server knows about a client in a room. */
export interface SavedClient extends Joining {
  readonly room: string;
  isMember: boolean;
  /** When it was last named to a newcomer, or joined: the number of that turn. */
  turn: number;
}

/** For a host that loses its memory while its sockets stay open. */
export interface RoomsStorage<Socket> {
  readonly reservations: Reservations;
  /** Called when a client joins or changes. The host gives the last `client` of each open socket to `Rooms.restore`. */
  save(socket: Socket, client: SavedClient): void;
}

interface Client<Socket> extends SavedClient {
  readonly socket: Socket;
}

interface Room<Socket> {
  readonly clients: Map<string, Client<Socket>>;
  /** In a small room, the server reports each join to all clients. */
  readonly joins: TokenBucket;
}

interface Registration<Socket> {
  readonly room: Room<Socket>;
  readonly client: Client<Socket>;
}

export type Joined<Socket> =
  | { readonly ok: true; readonly replaced: Socket | undefined; readonly deliveries: Delivery<Socket>[] }
  /**
   * The room is full, too many clients join it, or there are too many rooms. One answer for all, which reveals nothing
   * about a room.
   */
  | { readonly ok: false; readonly why: 'full' }
  /** Another client has the id. `holder` is its socket, if the join could succeed once that has ended. */
  | { readonly ok: false; readonly why: 'taken'; readonly holder: Socket | undefined };

export interface RoomBounds extends ReservationBounds {
  readonly rooms: number;
  readonly peersPerRoom: number;
  readonly crowdedAbove: number;
  readonly roomJoinsPerSecond: number;
  readonly roomJoinBurst: number;
}

/** So many peers are named to a newcomer in a crowd: as many as it keeps, since each link is costly to make. */
const peersForNewcomer = 2;

/** Unambiguous, since all ids have the same length. */
const reservationKey = (room: string, id: string): string => id + room;

export class Rooms<Socket> {
  readonly #bounds: RoomBounds;
  readonly #rooms = new Map<string, Room<Socket>>();
  readonly #registrations = new Map<Socket, Registration<Socket>>();
  readonly #reservations: Reservations;
  readonly #storage: RoomsStorage<Socket> | undefined;
  #turns = 0;

  constructor(bounds: RoomBounds, storage?: RoomsStorage<Socket>) {
    this.#bounds = bounds;
    this.#storage = storage;
    this.#reservations = storage?.reservations ?? new MemoryReservations(bounds);
  }

  get rooms(): number {
    return this.#rooms.size;
  }

  get peers(): number {
    return this.#registrations.size;
  }

  /** Undefined if the socket is in no room. */
  roomOf(socket: Socket): string | undefined {
    return this.#registrations.get(socket)?.client.room;
  }

  /** With an `id`, only the socket of that node. */
  socketsIn(name: string, id?: string): Socket[] {
    const clients = [...(this.#rooms.get(name)?.clients.values() ?? [])];
    return clients.filter(({ peer }) => id === undefined || peer.id === id).map(({ socket }) => socket);
  }

  /** Whether the id is free, or belongs to the token with this hash. */
  mayUseId(name: string, id: string, proof: string | undefined, now: number): boolean {
    const owner =
      this.#rooms.get(name)?.clients.get(id)?.proof ?? this.#reservations.proofOf(reservationKey(name, id), now);
    return owner === undefined || owner === proof;
  }

  has(socket: Socket): boolean {
    return this.#registrations.has(socket);
  }

  /**
   * Adds a socket that is in no room. If the node is present already, only the same page load can replace its socket,
   * and the other clients hear nothing.
   */
  join(socket: Socket, name: string, joining: Joining, now: number): Joined<Socket> {
    const { peer, proof } = joining;
    const { rooms, peersPerRoom } = this.#bounds;
    const room = this.#roomNamed(name, now);
    const before = room.clients.get(peer.id);
    const isReconnect = before?.peer.instance === peer.instance && proof !== undefined && before.proof === proof;
    if (before !== undefined && !isReconnect) {
      // Even a dead holder's id would stay reserved for its token. So a stranger cannot make the server test the holder.
      const mayTakeOver = before.proof === undefined || before.proof === proof;
      return { ok: false, why: 'taken', holder: mayTakeOver ? before.socket : undefined };
    }
    const reservedFor = this.#reservations.proofOf(reservationKey(name, peer.id), now);
    if (reservedFor !== undefined && reservedFor !== proof) return { ok: false, why: 'taken', holder: undefined };
    // A node of the keeper joins before the tabs of its room, and the keeper has a limit of its own ([KEEP-21]).
    if (room.clients.size === 0 && this.#rooms.size >= rooms && !peer.takesSockets) return { ok: false, why: 'full' };
    if (before === undefined && room.clients.size >= peersPerRoom) return { ok: false, why: 'full' };
    if (!room.joins.take(now)) return { ok: false, why: 'full' };
    const client = {
      socket,
      room: name,
      ...joining,
      isMember: before?.isMember ?? joining.isMember,
      turn: before?.turn ?? ++this.#turns,
    };
    this.#reservations.delete(reservationKey(name, peer.id));
    if (before !== undefined) this.#registrations.delete(before.socket);
    this.#register(room, client);
    this.#save(client);

    // If this join makes the room a crowd, all hear of it, so that they stop linking to each other.
    const isFirst = before === undefined && room.clients.size === this.#bounds.crowdedAbove + 1;
    const welcomes = (isFirst ? [...room.clients.values()] : [client]).map((to) => this.#welcome(room, to));
    const joined: ServerMessage = { type: 'joined', peer };
    const told =
      before === undefined ? this.#notify(room, client, joined) : this.setMembership(socket, joining.isMember);
    return { ok: true, replaced: before?.socket, deliveries: [...welcomes, ...told] };
  }

  /** Puts a client back into its room, as it was saved, unless another socket has its id by now. No client hears of that. */
  restore(socket: Socket, saved: SavedClient, now: number): void {
    const room = this.#roomNamed(saved.room, now);
    if (room.clients.has(saved.peer.id)) return;
    this.#register(room, { ...saved, socket });
    this.#turns = Math.max(this.#turns, saved.turn);
  }

  /** The node has become a member of its ring, or is one no longer. In a crowd, it and the other members hear of each other. */
  setMembership(socket: Socket, isMember: boolean): Delivery<Socket>[] {
    const registration = this.#registrations.get(socket);
    if (registration === undefined || registration.client.isMember === isMember) return [];
    const { room, client } = registration;
    client.isMember = isMember;
    this.#save(client);
    if (!isMember || !this.#isCrowd(room)) return [];
    const members = this.#subscribersOf(room, client);
    return [
      ...members.map(({ peer }): Delivery<Socket> => ({ to: socket, message: { type: 'joined', peer } })),
      ...this.#notify(room, client, { type: 'joined', peer: client.peer }),
    ];
  }

  /** Removes a socket from its room, if it has one. */
  leave(socket: Socket, now: number): Delivery<Socket>[] {
    const registration = this.#registrations.get(socket);
    if (registration === undefined) return [];
    const { room, client } = registration;
    const { room: name, peer, proof } = client;
    const told = this.#notify(room, client, { type: 'left', peer });
    this.#registrations.delete(socket);
    room.clients.delete(peer.id);
    if (room.clients.size === 0) this.#rooms.delete(name);
    if (proof !== undefined) this.#reservations.add(reservationKey(name, peer.id), proof, now);
    return told;
  }

  /** A new room counts only when it has a client. */
  #roomNamed(name: string, now: number): Room<Socket> {
    const room = this.#rooms.get(name);
    if (room !== undefined) return room;
    const { roomJoinsPerSecond, roomJoinBurst } = this.#bounds;
    return { clients: new Map(), joins: new TokenBucket(roomJoinsPerSecond, roomJoinBurst, now) };
  }

  #register(room: Room<Socket>, client: Client<Socket>): void {
    room.clients.set(client.peer.id, client);
    this.#rooms.set(client.room, room);
    this.#registrations.set(client.socket, { room, client });
  }

  #save({ socket, ...saved }: Client<Socket>): void {
    this.#storage?.save(socket, saved);
  }

  #welcome(room: Room<Socket>, client: Client<Socket>): Delivery<Socket> {
    const peers = this.#peersFor(room, client);
    // `isPart` tells the client that the room has more peers than these.
    const message: ServerMessage = this.#isCrowd(room)
      ? { type: 'welcome', protocol, peers, isPart: true }
      : { type: 'welcome', protocol, peers };
    return { to: client.socket, id: client.peer.id, message };
  }

  #isCrowd(room: Room<Socket>): boolean {
    return room.clients.size > this.#bounds.crowdedAbove;
  }

  /** The others that have to know whether this client is there. */
  #subscribersOf(room: Room<Socket>, client: Client<Socket>): Client<Socket>[] {
    const isForAll = !this.#isCrowd(room);
    return [...room.clients.values()].filter(
      (other) => other !== client && (isForAll || (client.isMember && other.isMember)),
    );
  }

  #notify(room: Room<Socket>, client: Client<Socket>, message: ServerMessage): Delivery<Socket>[] {
    return this.#subscribersOf(room, client).map(({ socket: to }) => ({ to, message }));
  }

  /** The peers whose names a client gets when it joins. */
  #peersFor(room: Room<Socket>, client: Client<Socket>): PeerName[] {
    const known = this.#subscribersOf(room, client);
    const missing = this.#isCrowd(room) ? peersForNewcomer - known.length : 0;
    const others = [...room.clients.values()].filter((other) => other !== client && !known.includes(other));
    // Other clients are named only if there is no member. It is the turn of those whose last turn is longest ago.
    const hasMember = [...known, ...others].some(({ isMember }) => isMember);
    const fit = others.filter(({ isMember }) => isMember || !hasMember);
    fit.sort((a, b) => a.turn - b.turn);
    const kept = fit.filter(({ isKept }) => isKept).slice(0, 1);
    const inTurn = [...new Set([...kept, ...fit])].slice(0, Math.max(0, missing));
    for (const other of inTurn) {
      other.turn = ++this.#turns;
      this.#save(other);
    }
    return [...known, ...inTurn].map(({ peer }) => peer);
  }

  /**
   * Passes a signal on within the sender's room. If its receiver is not there, the sender hears so: in a crowd, nobody has told
   * it. Undefined if there is nothing to tell.
   */
  relay(socket: Socket, id: string, payload: Signal): Delivery<Socket> | undefined {
    const registration = this.#registrations.get(socket);
    const target = registration?.room.clients.get(id);
    if (registration === undefined || target?.socket === socket) return undefined;
    if (target !== undefined) {
      return { to: target.socket, message: { type: 'signal', from: registration.client.peer, payload } };
    }
    const { toInstance: instance } = payload;
    return instance === '' ? undefined : { to: socket, message: { type: 'left', peer: { id, instance } } };
  }
}
