/**
 * One WebRTC connection to one peer: simple-peer below, frames above ([NET-1]). A PeerLink makes one for each attempt.
 *
 *   connecting ──(channel open)──► proving ──(the peer's proof is right)──► open        any state ──► closed
 *
 * In a room with a secret, both ends first prove that they have it ([SEC-1]). Other rooms skip `proving`.
 * The invariant: `open` and `closed` are each reported at most once, `closed` last, and nothing after `close()` was called.
 *
 *   send ─► FrameWriter ─(end of turn, while the channel's buffer is low)─► channel
 *   channel ─► FrameReader ─► message (core) | payload (other links' introductions, goodbye)
 */
import type { KnownLink, Lane } from '../../api/ports.ts';
import type { LinkProof } from '../../secret/link-proof.ts';
import type { Gate } from '../../secret/open-gate.ts';
import type { PeerName } from '../../signaling/protocol.ts';
import { FrameReader, FrameWriter } from '../../wire/frames.ts';
import type { SignalStep } from '../signaling/negotiation-steps.ts';
import { DataPeer, type DataPeerOptions } from './data-peer.ts';
import { isHealing } from './link-payloads.ts';
import { SendBuffer } from './send-buffer.ts';

/** `overflow`: the peer reads so little that the send queue is full. */
export type CloseReason = 'failed' | 'ended' | 'malformed' | 'overflow';

export interface ConnectionEvents {
  /** An offer, an answer or a candidate, for `signal` at the other end. */
  signal(step: unknown): void;
  open(): void;
  /** Packets have stopped passing for some seconds, or pass again. The browser gives the connection up only much later. */
  interrupted(isInterrupted: boolean): void;
  /** Returns false if the bytes are no message. */
  message(bytes: Uint8Array): boolean;
  /** A link-level payload; returns false if it is not valid. */
  payload(bytes: Uint8Array): boolean;
  rejected(reason: string): void;
  closed(why: CloseReason): void;
}

export interface Connection {
  /** Takes the steps of the other side's `signal` event. The same ones may come twice. */
  signal(steps: readonly SignalStep[]): void;
  send(message: Uint8Array, lane: Lane): void;
  /** Queues a link-level payload. */
  sendPayload(payload: Uint8Array): void;
  /** Drops frames in this direction, or both, from now on. Undefined ends that. */
  cut(direction: KnownLink['cut']): void;
  close(): void;
}

export type MakeConnection = (initiator: boolean, events: ConnectionEvents, peer: PeerName) => Connection;

/** A connection is closed after this many malformed frames or messages. */
const malformedMax = 20;
/** The kinds of records in a frame. */
const messageKind = 0;
const payloadKind = 1;

/** `ice` is called for each attempt, since credentials expire. If it rejects, the attempt has failed. */
export function webRtcConnections(
  ice: () => Promise<RTCConfiguration>,
  gate: Gate,
  wrtc: Natives = globalThis,
): MakeConnection {
  return (initiator, events, peer) =>
    new WebRtcConnection({ initiator, wrtc }, ice(), events, (own, peers) => gate.proof(peer, initiator, own, peers));
}

export type Connections = typeof webRtcConnections;

/** The globals of a browser that are used. Another host has to provide them, and may make its connections in its own way. */
export type Natives = Pick<
  typeof globalThis,
  'WebSocket' | 'RTCPeerConnection' | 'RTCSessionDescription' | 'RTCIceCandidate'
> & { readonly connections?: Connections };

export const connectionsOf = (natives: Natives | undefined): Connections => natives?.connections ?? webRtcConnections;

type Side = Pick<DataPeerOptions, 'initiator' | 'wrtc'>;

/** Makes the proof for a connection with these session descriptions. Undefined in a room without a secret. */
type Prove = (own: string, peers: string) => LinkProof | undefined;

class WebRtcConnection implements Connection {
  /** Undefined until the configuration is known. */
  #peer: DataPeer | undefined;
  /** Resolves when `#peer` is set, or the attempt has failed. */
  readonly #begun: Promise<void>;
  readonly #side: Side;
  readonly #events: ConnectionEvents;
  readonly #reader = new FrameReader();
  readonly #writer = new FrameWriter();
  /** Undefined until the connection is open. */
  #buffer: SendBuffer | undefined;
  readonly #prove: Prove;
  #proof: LinkProof | undefined;
  #state: 'connecting' | 'proving' | 'open' | 'closed' = 'connecting';
  /** Whether the peer's offer or answer has come. A second one is a repetition. */
  #hasDescription = false;
  #flushing = false;
  #malformed = 0;
  #cut: KnownLink['cut'];

  constructor(side: Side, ice: Promise<RTCConfiguration>, events: ConnectionEvents, prove: Prove) {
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
    const peer = new DataPeer({ ...this.#side, config });
    this.#peer = peer;
    peer.on('signal', (step) => {
      if (this.#state !== 'closed') this.#events.signal(step);
    });
    peer.on('connect', () => this.#connected());
    peer.on('iceStateChange', (state) => {
      if (this.#state === 'open') this.#events.interrupted(state === 'disconnected');
    });
    peer.on('data', (data) => this.#receive(data));
    // An error is always followed by a close, but a destroyed peer must never lack a listener.
    peer.on('error', () => this.#fail('failed'));
    peer.on('close', () => this.#fail('ended'));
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
    this.#push(message, lane, messageKind);
  }

  sendPayload(payload: Uint8Array): void {
    this.#push(payload, 'control', payloadKind);
  }

  #push(bytes: Uint8Array, lane: Lane, kind: 0 | 1): void {
    if (this.#state !== 'open' || this.#isCut('send')) return;
    if (!this.#writer.push(bytes, lane, kind)) return this.#fail('overflow');
    if (this.#flushing) return;
    this.#flushing = true;
    queueMicrotask(() => this.#flush());
  }

  #flush(): void {
    this.#flushing = false;
    const peer = this.#peer;
    if (this.#state !== 'open' || this.#isCut('send') || !peer?.channel) return;
    const now = performance.now();
    try {
      while (this.#buffer?.hasRoom(now)) {
        const frame = this.#writer.next();
        if (frame === undefined) return;
        peer.send(frame);
      }
    } catch {
      this.#fail('failed');
    }
  }

  #receive(data: Uint8Array | string): void {
    // The other side may be ready first: its data proves that the channel is open.
    this.#connected();
    if (this.#state === 'proving' && this.#proof) return this.#receiveProof(this.#proof, data);
    if (this.#state !== 'open') return;
    if (typeof data === 'string') return this.#reject('bad-frame');
    const accepted = this.#reader.accept(data, performance.now());
    if (!Array.isArray(accepted)) return this.#reject(accepted.reason);
    for (const { kind, bytes } of accepted) {
      if (this.#isClosed()) return;
      if (this.#isCut('receive') && !(kind === payloadKind && isHealing(bytes))) continue;
      if (kind === messageKind) {
        if (!this.#events.message(bytes)) this.#reject('message');
      } else if (!this.#events.payload(bytes)) this.#reject('payload');
    }
  }

  #isClosed(): boolean {
    return this.#state === 'closed';
  }

  #reject(reason: string): void {
    this.#events.rejected(reason);
    this.#malformed++;
    if (this.#malformed >= malformedMax) this.#fail('malformed');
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
    // The responder sends its hello second, since Chromium can lose one that leaves as soon as the channel appears.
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
    this.#state = 'open';
    const channel = this.#peer?.channel;
    this.#buffer = channel && new SendBuffer(channel);
    channel?.addEventListener('bufferedamountlow', () => {
      this.#buffer?.drained(performance.now());
      this.#flush();
    });
    this.#events.open();
  }

  cut(direction: KnownLink['cut']): void {
    // Messages sent before the cut may have left in part. The rest waits, as it would in a cut wire.
    this.#flush();
    this.#cut = direction;
    this.#flush();
  }

  #isCut(way: 'send' | 'receive'): boolean {
    return this.#cut === 'both' || this.#cut === way;
  }

  close(): void {
    if (this.#state === 'closed') return;
    this.#flush();
    this.#state = 'closed';
    this.#peer?.destroy();
  }

  #fail(why: CloseReason): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#peer?.destroy();
    this.#events.closed(why);
  }
}
