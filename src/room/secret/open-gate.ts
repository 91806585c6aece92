/** Decides which tabs this one listens to in its room ([SEC-1]). Without a secret: all that the signaling server, or a peer, names. */
import type { NodeId } from '../../core/ids.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import type { PeerName, Signal } from '../../wire/signaling/protocol.ts';
import { randomBytes } from './derive.ts';
import type { LinkProof } from './link-proof.ts';

export interface Gate {
  /** This node, and this page load. */
  readonly self: PeerName;
  /** The pre-shared key of socket links. Without a secret, everybody knows it. */
  readonly socketKey: Uint8Array;
  /** Whether a peer that is listed in the room may be there. */
  mayBeIn(peer: PeerName): boolean;
  seal(to: NodeId, signal: Signal): Signal;
  /** The contents of a signal; nothing if it was opened before; undefined if it is not of this room. */
  open(from: PeerName, signal: Signal): readonly Signal[] | undefined;
  /** The proof that the two ends of a connection owe each other, by their descriptions (SDP); undefined if none. */
  proof(peer: PeerName, isInitiator: boolean, own: string, peers: string): LinkProof | undefined;
}

export const openGate = (id: NodeId): Gate => ({
  self: { id, instance: newName() },
  socketKey: new Uint8Array(32),
  mayBeIn: () => true,
  seal: (_, signal) => signal,
  open: (_, signal) => [signal],
  proof: () => undefined,
});

export const nameLength = 10;
export const newName = (): string => toBase64Url(randomBytes(8)).slice(0, nameLength);
