/** The transport as a PeerLink sees it, and the states and timeouts of a link. */
import type { NodeId } from '../../core/ids.ts';
import type { PeerName, Signal } from '../../wire/signaling/protocol.ts';
import type { Connection, MakeConnection } from './connection.ts';

/** A path for signals that needs no link: the channel between this browser's tabs, or the room at the signaling server. */
export type DirectPath = 'browser' | 'room';

/** A direct path, or the id of a linked peer that relays the signals. */
export type Path = DirectPath | NodeId;

export const isDirect = (path: Path): path is DirectPath => path === 'browser' || path === 'room';

/** An open link, as SignalRouter sees it. */
export interface Neighbour {
  readonly peer: NodeId;
  readonly instance: string;
  sendPayload(payload: Uint8Array): void;
  end(): void;
  hangUp(): void;
  cut(direction: undefined): void;
}

/** The transport, as each of its links sees it. */
export interface LinkHost {
  readonly self: PeerName;
  readonly makeConnection: MakeConnection;
  /** The paths on which to try the peer next; empty if there is none. They change with the number of failures. */
  paths(peer: NodeId, failures: number): readonly Path[];
  /** Sends a signal on each of these paths. */
  post(to: NodeId, signal: Signal, paths: readonly Path[]): void;
  /** Opens a socket to a node of the keeper (keeper-dialer.ts). */
  call(peer: NodeId): void;
  /** Whether this link may set up a connection now. If not, the link is queued until its `resume` is called. */
  mayStart(link: { readonly isStranger: boolean; readonly failures: number }): boolean;
  /** Whether the peer is a member of the ring, as far as this node knows ([MEM-27]). */
  isMember(peer: NodeId): boolean;
  /** Whether the keeper, or another relay, carries the messages to the peer. */
  hasRelay(peer: NodeId): boolean;
  /** The link has opened. `afterFailures`: earlier attempts had failed. */
  up(peer: NodeId, afterFailures: boolean): void;
  down(peer: NodeId, saidGoodbye: boolean): void;
  /** The message with which this node begins a link. Undefined while its page is frozen. */
  greeting?(): Uint8Array | undefined;
  asleep?(peer: NodeId, isAsleep: boolean): void;
  /** No packets pass on an open link. */
  interrupted(): void;
  /** A message for the core. Returns false if it is malformed. */
  message(peer: NodeId, bytes: Uint8Array): boolean;
  /** A payload between the two ends of the link (link-payloads.ts). Returns false if it is malformed. */
  payload(from: Neighbour, bytes: Uint8Array): boolean;
  /** The peer has not answered an ask, or there was no path for one. */
  unanswered(peer: NodeId): void;
  /** Counts malformed input. */
  rejected(reason: string): void;
  /** The link has another state. */
  changed(): void;
}

export interface Connecting {
  readonly kind: 'connecting';
  readonly connection: Connection;
  /** All signals of this attempt so far, in case the peer has missed them. */
  readonly sent: Signal[];
}

/** The diagram in peer-link.ts shows the transitions. */
export type PeerLinkState =
  | { readonly kind: 'idle' }
  | { readonly kind: 'asking' }
  | { readonly kind: 'queued' }
  | { readonly kind: 'calling' }
  | Connecting
  | { readonly kind: 'open'; readonly connection: Connection; readonly isSocket: boolean };

/** All in milliseconds. */
export const timings = {
  /** The timeout of a first attempt. Waiting longer is no use: an attempt that began during a network partition stalls for 15 s. */
  attempt: 3500,
  /** The timeout of an ask. */
  ask: 1200,
  /** The head start of the end that is expected to send the first signal. */
  askDelay: 400,
  /**
   * If an ask arrives within this time after this node's offer, the two have crossed, and the ask is ignored. This is less than
   * `askDelay`: a peer that has really missed the offer, because it had changed its socket, asks after that time.
   */
  crossing: 300,
  /** The timeout of a ping on an open link. It is generous, because a busy page answers late. */
  silent: 1000,
  backoffMin: 500,
  backoffMax: 5000,
  /** The longest backoff for a stranger. */
  strangerMax: 30_000,
  /** A socket that ends after this long is made again without a backoff. */
  steady: 5000,
};
