/**
 * One WebRTC connection to one peer: simple-peer below, a FrameStream above ([NET-1]). A PeerLink makes one for each attempt.
 *
 *   connecting ──(channel open)──► proving ──(the peer's proof is right)──► open        any state ──► closed
 *
 * In a room with a secret, both ends first prove that they have it ([SEC-1]). Other rooms skip `proving`.
 * The initiator sends first: its hello, or a mark. The responder waits for that, since Chromium can lose what it sends as soon as the
 * channel appears, and since the initiator may have given up by then.
 * The invariant: `open` and `closed` are each reported at most once, `closed` last, and nothing after `close()` was called.
 */
import type { KnownLink, Lane } from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import type { LinkProof } from '../../room/secret/link-proof.ts';
import type { Gate } from '../../room/secret/open-gate.ts';
import type { CloseReason, Connection, ConnectionEvents, MakeConnection } from '../links/connection.ts';
import { FrameStream } from '../links/frame-stream.ts';
import type { SignalStep } from '../links/negotiation-steps.ts';
import { paceOfSctp } from '../links/send-window.ts';
import { DataPeer, type DataPeerOptions } from './data-peer.ts';

/** The most bytes in the channel's own buffer. */
const bufferBytes = 262_144;
/** In ms. How long the answer to a check may take beyond a round trip. A busy page answers late. */
const patienceMs = 1000;

/** Hears of each attempt whether the browser has created its connection. `refusal` has the browser's words if it has not. */
type Created = (refusal: string | undefined) => void;

/** `ice` is called for each attempt, since credentials expire. If it rejects, the attempt has failed. */
export function webRtcConnections(
  ice: () => Promise<RTCConfiguration>,
  gate: Gate,
  natives?: Natives,
  created: Created = () => undefined,
): MakeConnection {
  const wrtc = natives?.webRtc ?? globalThis;
  return (initiator, events, peer) =>
    new WebRtcConnection({ initiator, wrtc }, ice(), { ...events, created }, (own, peers) =>
      gate.proof(peer, initiator, own, peers),
    );
}

export type Connections = typeof webRtcConnections;

/** The globals of a browser that are used. Another host has to provide them, and may make its connections in its own way. */
export interface Natives {
  readonly WebSocket: typeof WebSocket;
  /** Undefined if the host has no WebRTC. Its `connections` then fail. */
  readonly webRtc?: WebRtc | undefined;
  readonly connections?: Connections;
  /** Of the keeper: leads the socket links of this room to the node. */
  readonly listen?: (room: string, node: Callee) => void;
}

export type WebRtc = Pick<typeof globalThis, 'RTCPeerConnection' | 'RTCSessionDescription' | 'RTCIceCandidate'>;

/** A node of the keeper, as the sockets that tabs open to it need it. */
export interface Callee {
  readonly gate: Gate;
  readonly stopped: AbortSignal;
  readonly greeting: Uint8Array | undefined;
  /** Whether the room has no other node at present. */
  isAlone(): boolean;
  /** Undefined once the node has left the room. */
  linkTo(peer: NodeId): CalledLink | undefined;
}

/** The methods of a PeerLink by which it takes a socket. */
interface CalledLink {
  admits(instance: string): boolean;
  adopt(instance: string, connect: (events: ConnectionEvents) => Connection, greeting?: Uint8Array): void;
}

export const connectionsOf = (natives: Natives | undefined): Connections => natives?.connections ?? webRtcConnections;

type Events = ConnectionEvents & { readonly created: Created };

type Side = Pick<DataPeerOptions, 'initiator' | 'wrtc'>;

/** Makes the proof for a connection with these session descriptions. Undefined in a room without a secret. */
type Prove = (own: string, peers: string) => LinkProof | undefined;

class WebRtcConnection implements Connection {
  /** Undefined until the configuration is known. */
  #peer: DataPeer | undefined;
  /** Resolves when `#peer` is set, or the attempt has failed. */
  readonly #begun: Promise<void>;
  readonly #side: Side;
  readonly #events: Events;
  /** Undefined until the connection is open. */
  #stream: FrameStream | undefined;
  readonly #prove: Prove;
  #proof: LinkProof | undefined;
  #state: 'connecting' | 'proving' | 'open' | 'closed' = 'connecting';
  /** Whether the peer's offer or answer has come. A second one is a repetition. */
  #hasDescription = false;

  constructor(side: Side, ice: Promise<RTCConfiguration>, events: Events, prove: Prove) {
    this.#side = side;
    this.#events = events;
    this.#prove = prove;
    this.#begun = ice.then(
      (config) => this.#begin(config),
      () => this.#fail('failed'),
    );
  }

  #begin(config: RTCConfiguration): void {
    if (this.#state === 'closed') return;
    let peer: DataPeer;
    try {
      peer = new DataPeer({ ...this.#side, config });
    } catch (error) {
      return this.#refused(error);
    }
    const { isCreated } = peer;
    if (isCreated) this.#events.created(undefined);
    this.#peer = peer;
    peer.on('signal', (step) => {
      if (this.#state !== 'closed') this.#events.signal(step);
    });
    if (this.#side.initiator) peer.on('connect', () => this.#connected());
    peer.on('iceStateChange', (state) => {
      if (this.#state === 'open') this.#events.interrupted(state === 'disconnected');
    });
    peer.on('data', (data) => this.#receive(data));
    // An error is always followed by a close, but a destroyed peer must never lack a listener.
    peer.on('error', (error) => (isCreated ? this.#fail('failed') : this.#refused(error)));
    peer.on('close', () => this.#fail('ended'));
  }

  #refused(error: unknown): void {
    this.#events.created(error instanceof Error ? error.message : String(error));
    this.#fail('failed');
  }

  signal(steps: readonly SignalStep[]): void {
    if (this.#state === 'closed') return;
    for (const step of steps) {
      if (step.type === 'candidate') void this.#applyStep(step);
      else if (step.type === (this.#side.initiator ? 'answer' : 'offer')) {
        if (!this.#hasDescription) void this.#applyStep(step);
        this.#hasDescription = true;
      } else this.#events.rejected('signal');
    }
  }

  async #applyStep(step: SignalStep): Promise<void> {
    await this.#begun;
    if (this.#isClosed()) return;
    try {
      this.#peer?.signal(step);
    } catch {
      this.#events.rejected('signal');
    }
  }

  send(message: Uint8Array, lane: Lane): void {
    this.#stream?.send(message, lane);
  }

  sendPayload(payload: Uint8Array): void {
    this.#stream?.sendPayload(payload);
  }

  #receive(data: Uint8Array | string): void {
    // Data proves that the channel is open.
    this.#connected();
    if (this.#state === 'proving' && this.#proof) return this.#receiveProof(this.#proof, data);
    this.#stream?.receive(data);
  }

  #isClosed(): boolean {
    return this.#state === 'closed';
  }

  #connected(): void {
    const peer = this.#peer;
    if (this.#state !== 'connecting' || !peer?.channel) return;
    const { local, remote } = peer.descriptions;
    this.#proof = this.#prove(local, remote);
    if (this.#proof === undefined) return this.#opened();
    // A busy Chromium can open the channel before it shows the answer. The peer reports `connect` again once it does.
    if (remote === '') return;
    this.#state = 'proving';
    if (this.#side.initiator) this.#sendUnframed(this.#proof.hello);
  }

  #receiveProof(proof: LinkProof, data: Uint8Array | string): void {
    const answer = typeof data === 'string' ? 'refused' : proof.hear(data);
    if (answer === 'in') return this.#opened();
    if (answer === 'refused') {
      this.#events.rejected('proof');
      return this.#fail('malformed');
    }
    if (!this.#side.initiator) this.#sendUnframed(proof.hello);
    this.#sendUnframed(answer);
  }

  /** Sends a part of the proof. */
  #sendUnframed(bytes: Uint8Array): void {
    try {
      this.#peer?.send(bytes);
    } catch {
      this.#fail('failed');
    }
  }

  #opened(): void {
    const peer = this.#peer;
    const channel = peer?.channel;
    if (!peer || !channel) return;
    this.#state = 'open';
    channel.bufferedAmountLowThreshold = bufferBytes / 2;
    const hasRoom = (): boolean => channel.bufferedAmount < bufferBytes;
    const stream = new FrameStream(
      { pace: paceOfSctp, send: (frame) => peer.send(frame), hasRoom, failed: (why) => this.#fail(why) },
      this.#events,
    );
    this.#stream = stream;
    channel.addEventListener('bufferedamountlow', () => stream.flush());
    stream.start();
    this.#events.open();
  }

  check(): void {
    this.#stream?.check(patienceMs);
  }

  cut(direction: KnownLink['cut']): void {
    this.#stream?.cut(direction);
  }

  close(): void {
    this.#stream?.flush();
    this.#destroy();
  }

  #fail(why: CloseReason): void {
    if (this.#state === 'closed') return;
    this.#destroy();
    this.#events.closed(why);
  }

  #destroy(): void {
    this.#state = 'closed';
    this.#stream?.close();
    this.#peer?.destroy();
  }
}
