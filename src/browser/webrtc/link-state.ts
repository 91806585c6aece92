/** The interface of a pair to the others, its states, and its times. */
import type { NodeId } from '../../core/ids.ts';
import type { PeerName, Signal } from '../../signaling/protocol.ts';
import type { MakeLink, PeerLink } from './connection.ts';

/** Straight to a peer that is there: by the channel of this browser's tabs, or by the introducer. */
export type DirectPath = 'browser' | 'room';

/** Or through a peer to which there is a link. */
export type Path = DirectPath | NodeId;

export const isDirect = (path: Path): path is DirectPath => path === 'browser' || path === 'room';

/** A pair, as the part sees it that hears what the peer says of links. */
export interface Neighbour {
  readonly peer: NodeId;
  readonly instance: string;
  sendPayload(payload: Uint8Array): void;
  end(): void;
  hangUp(): void;
  cut(direction: undefined): void;
}

export interface PairWorld {
  readonly self: PeerName;
  readonly makeLink: MakeLink;
  /** Ways on which to try to reach the peer, different ones after failures; empty if there is none. */
  paths(peer: NodeId, failures: number): readonly Path[];
  post(to: NodeId, signal: Signal, paths: readonly Path[]): void;
  /** Whether one more connection may be set up now, and with this peer. If not, the pair waits for its `resume`. */
  mayStart(pair: { readonly isStranger: boolean; readonly failures: number }): boolean;
  /** Whether the peer is a member of the ring, as far as this node knows ([MEM-8]). */
  isMember(peer: NodeId): boolean;
  /** `again`: after tries that failed. */
  up(peer: NodeId, again: boolean): void;
  down(peer: NodeId, saidGoodbye: boolean): void;
  message(peer: NodeId, bytes: Uint8Array): boolean;
  payload(pair: Neighbour, bytes: Uint8Array): boolean;
  /** The peer was asked whether it is there, and has not answered. */
  unanswered(peer: NodeId): void;
  rejected(reason: string): void;
  changed(): void;
}

/** The drawing in pair.ts shows how each becomes the next. */
export type PairState =
  | { readonly kind: 'idle' }
  | { readonly kind: 'asking' }
  | { readonly kind: 'waiting' }
  /** `sent`: all signals so far, for a peer that came too late to get them. */
  | { readonly kind: 'trying'; readonly link: PeerLink; readonly sent: Signal[] }
  | { readonly kind: 'open'; readonly link: PeerLink };

/** All in milliseconds. */
export const timings = {
  /** An attempt that takes longer is abandoned. One that began during a cut cannot succeed for 15 s. */
  attempt: 3500,
  /** An ask without an answer has failed after so long. */
  ask: 1200,
  /** The side whose turn it is gets so long for its offer, or its ask, before the other side asks. */
  askDelay: 400,
  /**
   * An ask that comes so soon after this node's offer has crossed it on its way. This is less than
   * `askDelay`: if an offer went to a socket that the peer had before, the peer asks for it after that time.
   */
  crossing: 300,
  /** If another page load claims to be the peer, an open link is given up after so long without a message. A busy page answers late. */
  silent: 1000,
  backoffMin: 500,
  backoffMax: 5000,
  /** The longest backoff to a peer that was never linked, and is no member. */
  strangerMax: 30_000,
};
