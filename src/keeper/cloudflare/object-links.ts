/** All sockets of a room's object, and their limits ([LINK-4]). The invariant: after an eviction, a socket is either parked or closed. */
import { AddressLimiter } from '../../server/address-limiter.ts';
import { Absences } from '../../server/cloudflare/absences.ts';
import { type Deployment, isReadable } from '../../server/cloudflare/deployment.ts';
import type { Settings } from '../../server/cloudflare/settings.ts';
import { accept, type Caller, endSocket } from '../../server/cloudflare/upgrade.ts';
import { proofOf } from '../../server/dispatcher.ts';
import type { Limits } from '../../server/limits.ts';
import { type AskedLink, linkProtocolOf } from '../../wire/signaling/link-request.ts';
import { closeCodes } from '../../wire/signaling/protocol.ts';
import { type LinkAttachment, ObjectLink } from './object-link.ts';
import type { BinarySocket, KeeperState } from './platform.ts';

interface Events {
  /** A link has outlasted the object's memory. */
  parked(link: ObjectLink, session: string): void;
  /** A socket of an earlier deployment was closed, with its link. Its tab is about to call again. */
  dismissed(): void;
  claimed(): void;
  ended(link: ObjectLink): void;
}

/** A request for a link, with the room that the Worker has found for it. */
export type RoomRequest = AskedLink & { readonly room: string };

export class ObjectLinks {
  readonly #state: KeeperState;
  readonly #limits: Limits;
  readonly #deployment: Deployment;
  readonly #events: Events;
  readonly #addresses: AddressLimiter;
  readonly #links = new Map<BinarySocket, ObjectLink>();
  /** The links that wait for a new socket, each with the function that ends its wait. */
  readonly #waiting = new Map<ObjectLink, () => void>();
  readonly #absences = new Absences();

  constructor(state: KeeperState, { limits, deployment }: Pick<Settings, 'limits' | 'deployment'>, events: Events) {
    this.#state = state;
    this.#limits = limits;
    this.#deployment = deployment;
    this.#events = events;
    this.#addresses = new AddressLimiter(limits);
  }

  get all(): ObjectLink[] {
    return [...this.#links.values(), ...this.#waiting.keys()];
  }

  /** Of the tabs that have proved the secret. */
  get claims(): NonNullable<LinkAttachment['claim']>[] {
    return this.all.flatMap(({ attachment }) => attachment.claim ?? []);
  }

  /** Undefined above a limit. */
  accept(caller: Caller, asked: RoomRequest): [ObjectLink, Response] | undefined {
    const admitted = this.#admit(caller, asked);
    return admitted && [this.#add(admitted.socket, admitted.attachment), admitted.response];
  }

  /** Gives a waiting link its new socket. Undefined if no link waits for it, and above a limit. */
  resume(caller: Caller, asked: RoomRequest): Response | undefined {
    const waiting = [...this.#waiting].find(([link]) => link.protocol === linkProtocolOf(asked));
    const admitted = waiting && this.#admit(caller, asked);
    if (waiting === undefined || admitted === undefined) return undefined;
    const [link, endWait] = waiting;
    endWait();
    this.#waiting.delete(link);
    this.#links.set(admitted.socket, link);
    link.resume(admitted.socket, admitted.attachment);
    return admitted.response;
  }

  #admit({ address, account, worker }: Caller, asked: RoomRequest) {
    if (this.#links.size >= this.#limits.connections || this.#addresses.admit(address, Date.now())) return undefined;
    const [socket, response] = accept<BinarySocket>(this.#state, asked.subprotocol);
    const stamp = this.#deployment.stamp(worker);
    const attachment = {
      ...stamp,
      protocol: linkProtocolOf(asked),
      address,
      owner: account?.owner,
      heardAt: Date.now(),
    };
    return { socket, response, attachment };
  }

  /** Undefined if the socket has ended, has lost its ciphers, or is of an earlier deployment ([EDGE-23]). Its tab then calls again. */
  linkOf(socket: BinarySocket): ObjectLink | undefined {
    const known = this.#links.get(socket);
    if (known !== undefined) return known;
    const attachment = socket.deserializeAttachment<LinkAttachment>();
    if (attachment && !this.#deployment.hasAdmitted(attachment)) return void this.#dismiss(socket, attachment);
    if (attachment?.session === undefined) return void endSocket(socket);
    const link = this.#add(socket, attachment);
    this.#addresses.restore(attachment.address, Date.now());
    this.#events.parked(link, attachment.session);
    return link;
  }

  /** `isWaking`: this event has woken the object. */
  socketEnded(socket: BinarySocket, isWaking: boolean): void {
    this.linkOf(socket)?.close();
    if (isWaking) this.#absences.giveUp(socket);
  }

  /** A parked link outlasts its socket, so that neither node notices the new admission ([EDGE-26]). */
  #dismiss(socket: BinarySocket, attachment: LinkAttachment): void {
    if (!isReadable(attachment) || attachment.session === undefined) {
      endSocket(socket);
      return this.#events.dismissed();
    }
    const link = this.#newLink(undefined, attachment);
    this.#waiting.set(
      link,
      this.#absences.begin(socket, !this.#isSilent(socket, attachment), () => link.close()),
    );
    endSocket(socket, closeCodes.resume, 'resume the link');
    this.#events.parked(link, attachment.session);
  }

  /** A dead socket matters only to an open node, so the object needs no alarm to find it ([EDGE-4]). */
  cutSilent(): void {
    for (const [socket, link] of this.#links) if (this.#isSilent(socket, link.attachment)) link.close();
  }

  #isSilent(socket: BinarySocket, { heardAt }: LinkAttachment): boolean {
    const heartbeatAt = this.#state.getWebSocketAutoResponseTimestamp(socket)?.getTime() ?? 0;
    return Date.now() - Math.max(heartbeatAt, heardAt) > this.#limits.silenceMs;
  }

  #add(socket: BinarySocket, attachment: LinkAttachment): ObjectLink {
    const link = this.#newLink(socket, attachment);
    this.#links.set(socket, link);
    return link;
  }

  #newLink(socket: BinarySocket | undefined, attachment: LinkAttachment): ObjectLink {
    const link: ObjectLink = new ObjectLink(socket, attachment, this.#limits.joinTimeoutMs, {
      claim: (id, token) => this.#claim(link.attachment, id, proofOf(token)),
      ended: (last) => {
        this.#waiting.get(link)?.();
        this.#waiting.delete(link);
        if (last && this.#links.delete(last)) this.#addresses.release(link.attachment.address);
        this.#events.ended(link);
      },
    });
    return link;
  }

  #claim(attachment: LinkAttachment, id: string, proof: string | undefined): boolean {
    const { claims } = this;
    if (claims.length >= this.#limits.peersPerRoom) return false;
    if (claims.some((other) => other.id === id && other.proof !== proof)) return false;
    attachment.claim = { id, proof };
    this.#events.claimed();
    return true;
  }
}
