/**
 * Tabs of several browsers with their signaling server, in a network that a test cuts. Only the connections are made up. Each
 * needs an offer, an answer and a moment more. As in browsers, a connection fails if the network is cut while it is
 * being made.
 */

import type { NodeId } from '../core/ids.ts';
import type { PeerName } from '../wire/signaling/protocol.ts';
import { protocol } from '../wire/version.ts';
import type { Connection, ConnectionEvents, MakeConnection } from './links/connection.ts';

/** Milliseconds of each step: to the signaling server, from it, or over a link. */
const stepMs = 10;

/** `refused`: each socket ends at once. `silent`: no message passes, and neither end is told. */
export type ServerState = 'there' | 'refused' | 'silent';

export const network = {
  signalingServer: 'there' as ServerState,
  /** Whether these two can reach each other. */
  reaches: (_a: NodeId, _b: NodeId): boolean => true,
  sockets: new Set<RoomSocket>(),
  /** Sockets that were tried, since the test began. */
  tried: 0,
  links: new Map<string, RoomLink>(),
};

/** Cuts the links. A message that is on its way is lost. */
export function cut(reaches: typeof network.reaches, signalingServer: ServerState): void {
  Object.assign(network, { reaches, signalingServer });
  for (const link of network.links.values()) link.cut();
  if (signalingServer === 'refused') for (const socket of [...network.sockets]) socket.ends();
}

export const heal = (): void => cut(() => true, 'there');

export class RoomSocket extends EventTarget {
  readyState = 0;
  name: PeerName | undefined;

  constructor() {
    super();
    network.tried++;
    network.sockets.add(this);
    setTimeout(() => {
      if (network.signalingServer === 'silent') return;
      if (network.signalingServer === 'refused') return this.ends();
      this.readyState = 1;
      this.dispatchEvent(new Event('open'));
    }, stepMs);
  }

  send(text: string): void {
    setTimeout(() => this.#hear(JSON.parse(text)), stepMs);
  }

  #hear(message: { type: string; to: NodeId; payload: unknown } & PeerName): void {
    if (!network.sockets.has(this) || network.signalingServer === 'silent') return;
    const others = [...network.sockets].filter((other) => other !== this && other.name !== undefined);
    if (message.type === 'join') {
      this.name = { id: message.id, instance: message.instance };
      this.tell({ type: 'welcome', protocol, peers: others.map(({ name }) => name) });
      for (const other of others) other.tell({ type: 'joined', peer: this.name });
    } else if (message.type === 'ping') this.tell({ type: 'pong' });
    else {
      const { payload } = message;
      others.find(({ name }) => name?.id === message.to)?.tell({ type: 'signal', from: this.name, payload });
    }
  }

  tell(message: unknown): void {
    setTimeout(() => {
      if (this.readyState === 1) this.dispatchEvent(new MessageEvent('message', { data: JSON.stringify(message) }));
    }, stepMs);
  }

  /** Ends the socket, although neither end has closed it. */
  ends(): void {
    if (this.readyState === 3) return;
    this.close();
    this.dispatchEvent(Object.assign(new Event('close'), { code: 1006, reason: '' }));
  }

  close(): void {
    this.readyState = 3;
    if (!network.sockets.delete(this)) return;
    for (const other of network.sockets) if (other.name && this.name) other.tell({ type: 'left', peer: this.name });
  }
}

let made = 0;

class RoomLink implements Connection {
  readonly #own: NodeId;
  readonly #peer: NodeId;
  readonly #events: ConnectionEvents;
  #other: RoomLink | undefined;
  #isDoomed = false;
  #isOpen = false;
  readonly #name = `${made++}`;

  constructor(own: NodeId, peer: NodeId, initiator: boolean, events: ConnectionEvents) {
    this.#own = own;
    this.#peer = peer;
    this.#events = events;
    network.links.set(this.#name, this);
    this.cut();
    if (initiator) setTimeout(() => events.signal({ type: 'offer', sdp: this.#name }), stepMs);
  }

  signal(steps: readonly { type: string; sdp?: string }[]): void {
    for (const { type, sdp = '' } of steps) {
      this.#other = network.links.get(sdp);
      if (type === 'offer') setTimeout(() => this.#events.signal({ type: 'answer', sdp: this.#name }), stepMs);
      if (type === 'answer') setTimeout(() => this.#open(), 2 * stepMs);
    }
  }

  #open(): void {
    const ends = [this, this.#other];
    if (ends.some((end) => !end || end.#isDoomed || !network.links.has(end.#name))) return;
    for (const end of ends) {
      if (end === undefined) continue;
      end.#isOpen = true;
      end.#events.open();
    }
  }

  /** Ends the connection if the network no longer lets it through. */
  cut(): void {
    if (network.reaches(this.#own, this.#peer)) return;
    this.#isDoomed = true;
    if (!this.#isOpen) return;
    network.links.delete(this.#name);
    this.#events.closed('ended');
  }

  send(): void {}

  sendPayload(payload: Uint8Array): void {
    const other = this.#other;
    setTimeout(() => other && network.links.has(other.#name) && other.#events.payload(payload), stepMs);
  }

  close(): void {
    const other = this.#other;
    if (!network.links.delete(this.#name) || !this.#isOpen) return;
    setTimeout(() => {
      if (other && network.links.delete(other.#name)) other.#events.closed('ended');
    }, stepMs);
  }
}

/** Replaces `webRtcConnections`. */
export const roomConnections =
  (_: unknown, gate: { readonly self: PeerName }): MakeConnection =>
  (initiator, events, peer) =>
    new RoomLink(gate.self.id, peer.id, initiator, events);
