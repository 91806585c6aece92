/** One attempt of a link, by WebRTC, a socket or a channel between tabs. */
import type { KnownLink, Lane } from '../../api/ports.ts';
import type { PeerName } from '../../wire/signaling/protocol.ts';
import type { StreamEvents, StreamFailure } from './frame-stream.ts';
import type { SignalStep } from './negotiation-steps.ts';

/** `refused`: the other end has closed a socket link before its first frame. */
export type CloseReason = StreamFailure | 'ended' | 'refused';

export interface ConnectionEvents extends StreamEvents {
  /** An offer, an answer or a candidate, for `signal` at the other end. */
  signal(step: unknown): void;
  open(): void;
  /** As in `TransportHandlers`. */
  asleep?(isAsleep: boolean): void;
  closed(why: CloseReason): void;
}

export interface Connection {
  /** Takes the steps of the other side's `signal` event. The same ones may come twice. */
  signal(steps: readonly SignalStep[]): void;
  send(message: Uint8Array, lane: Lane): void;
  /** Queues a link-level payload. */
  sendPayload(payload: Uint8Array): void;
  /** Finds out now whether the connection still works. If not, it reports `interrupted`. */
  check?(): void;
  /** Drops frames in this direction, or both, from now on. Undefined ends that. */
  cut(direction: KnownLink['cut']): void;
  close(): void;
}

export type MakeConnection = (initiator: boolean, events: ConnectionEvents, peer: PeerName) => Connection;
