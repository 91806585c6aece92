/**
 * The messages of an open connection, as frames on a data channel or a WebSocket ([NET-1]).
 *
 *   send ─► FrameWriter ─(end of turn, while the SendWindow has room)─► pipe
 *   pipe ─► FrameReader ─► message (core) | payload (other links' introductions, goodbye)
 *
 * The invariant: the stream reports nothing after `close()` or `failed`.
 */
import type { KnownLink, Lane } from '../../api/ports.ts';
import { type FrameKind, FrameReader, FrameWriter, type Received } from '../../wire/frames.ts';
import { decodeMark, encodeMark, type Mark } from '../../wire/marks.ts';
import { healing, isPayload } from './link-payloads.ts';
import { type Pace, SendWindow } from './send-window.ts';

/** `overflow`: the peer reads so little that the send queue is full. */
export type StreamFailure = 'failed' | 'malformed' | 'overflow';

export interface StreamEvents {
  /** Packets have stopped passing, or pass again. The browser gives a connection up only much later. */
  interrupted(isInterrupted: boolean): void;
  /** Returns false if the bytes are no message. */
  message(bytes: Uint8Array): boolean;
  /** A link-level payload; returns false if it is not valid. */
  payload(bytes: Uint8Array): boolean;
  rejected(reason: string): void;
}

/** Carries frames whole and in order. */
export interface Pipe {
  readonly pace: Pace;
  /** The frame is valid only during the call. Throws if the pipe is broken. */
  send(frame: Uint8Array): void;
  /** A pipe that says no MUST call `flush` when it has room again. */
  hasRoom?(): boolean;
  failed(why: StreamFailure): void;
}

/** A connection is closed after this many malformed frames or messages. */
const malformedMax = 20;
/** The kinds of records in a frame. */
const messageKind = 0;
const payloadKind = 1;

export class FrameStream {
  readonly #pipe: Pipe;
  readonly #events: StreamEvents;
  readonly #reader = new FrameReader();
  readonly #writer = new FrameWriter();
  readonly #window: SendWindow;
  /** Set from a `check` until the next frame of the peer. */
  #checkTimer: ReturnType<typeof setTimeout> | undefined;
  #isFlushDue = false;
  #isClosed = false;
  #malformed = 0;
  #cut: KnownLink['cut'];

  constructor(pipe: Pipe, events: StreamEvents) {
    this.#pipe = pipe;
    this.#events = events;
    this.#window = new SendWindow(pipe.pace);
  }

  /** Whether a new stream could take the place of this one, since it has no part of a message. */
  get isEmpty(): boolean {
    return this.#writer.bytes === 0 && !this.#reader.isWithinMessage;
  }

  /** The pipe is open. The first mark measures the round trip of the idle connection. */
  start(): void {
    this.#sendMark();
  }

  send(message: Uint8Array, lane: Lane): void {
    this.#push(message, lane, messageKind);
  }

  sendPayload(payload: Uint8Array): void {
    this.#push(payload, 'control', payloadKind);
  }

  #push(bytes: Uint8Array, lane: Lane, kind: FrameKind): void {
    if (this.#isClosed || this.#isCut('send')) return;
    if (!this.#writer.push(bytes, lane, kind)) return this.#fail('overflow');
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    queueMicrotask(() => this.flush());
  }

  flush(): void {
    this.#isFlushDue = false;
    const now = performance.now();
    const hasRoom = (lane: Lane): boolean => this.#window.hasRoom(lane, now);
    while (!this.#isClosed && !this.#isCut('send') && hasRoom('control') && this.#pipe.hasRoom?.() !== false) {
      const frame = this.#writer.next(hasRoom('bulk'));
      if (frame === undefined) return;
      this.#transmit(frame);
      if (this.#window.sent(frame.length, now, this.#writer.bytes === 0)) this.#sendMark();
    }
  }

  #sendMark(): void {
    this.#transmit(encodeMark({ type: 'mark', number: this.#window.mark(performance.now()) }));
  }

  #transmit(frame: Uint8Array): void {
    try {
      this.#pipe.send(frame);
    } catch {
      this.#fail('failed');
    }
  }

  receive(frame: Uint8Array | string): void {
    if (this.#isClosed) return;
    if (typeof frame === 'string') return this.#reject('bad-frame');
    this.endCheck();
    const mark = decodeMark(frame);
    if (mark !== undefined) return this.#receiveMark(mark);
    const accepted = this.#reader.accept(frame, performance.now());
    if (!Array.isArray(accepted)) return this.#reject(accepted.reason);
    for (const received of accepted) this.#deliver(received);
  }

  #receiveMark({ type, number }: Mark): void {
    if (type === 'mark') return this.#transmit(encodeMark({ type: 'echo', number }));
    this.#window.echoed(number, performance.now());
    this.flush();
  }

  #deliver({ kind, bytes }: Received): void {
    if (this.#isClosed) return;
    if (this.#isCut('receive') && !(kind === payloadKind && isPayload(healing, bytes))) return;
    if (kind === messageKind) {
      if (!this.#events.message(bytes)) this.#reject('message');
    } else if (!this.#events.payload(bytes)) this.#reject('payload');
  }

  #reject(reason: string): void {
    this.#events.rejected(reason);
    this.#malformed++;
    if (this.#malformed >= malformedMax) this.#fail('malformed');
  }

  /** Asks for an echo. If no frame at all comes within a round trip and `patienceMs`, the connection is interrupted until one does. */
  check(patienceMs: number, ask = (): void => this.#sendMark()): void {
    if (this.#isClosed) return;
    clearTimeout(this.#checkTimer);
    this.#checkTimer = setTimeout(() => this.#events.interrupted(true), this.#window.roundTripMs + patienceMs);
    ask();
  }

  /** The other end has answered. */
  endCheck(): void {
    if (this.#checkTimer === undefined) return;
    clearTimeout(this.#checkTimer);
    this.#checkTimer = undefined;
    this.#events.interrupted(false);
  }

  cut(direction: KnownLink['cut']): void {
    // Messages sent before the cut may have left in part. The rest waits, as it would in a cut wire.
    this.flush();
    this.#cut = direction;
    this.flush();
  }

  #isCut(way: 'send' | 'receive'): boolean {
    return this.#cut === 'both' || this.#cut === way;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#checkTimer);
  }

  #fail(why: StreamFailure): void {
    if (this.#isClosed) return;
    this.close();
    this.#pipe.failed(why);
  }
}
