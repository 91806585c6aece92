/**
 * How messages travel in the frames of one connection ([NET-1]). A frame is a row of records,
 * each a whole message or a chunk of one. Small messages share a frame, a long one takes several.
 *
 *   frame   = record record … record                       at most 16,384 bytes
 *   record  = flags:u8  part:u8  length:u16  payload       length ≥ 1, of the payload, big-endian
 *   flags   = 0000 LFkl      l  lane: 0 control, 1 bulk
 *                            k  kind: 0 a message of the core, 1 link-level (introductions, goodbye)
 *                            F  the first chunk of its message
 *                            L  the last chunk (a whole message is both)
 *   part    = number of the chunk within its message, modulo 256
 *
 * Each lane is one stream: if a message is split, the next record of its lane continues it. So the lane tells which message a
 * chunk belongs to, at most two messages are open at once, and control overtakes bulk at every frame. The invariant: the reader
 * holds only what has arrived of those two messages, at most the longest of its lane, and none that has got no further for a minute.
 */
import { limits } from '../core/limits.ts';
import type { Lane } from './lanes.ts';
import { type Rejected, rejected } from './rejected.ts';

/** 0: a message of the core, 1: link-level. */
export type FrameKind = 0 | 1;

export interface Received {
  readonly kind: FrameKind;
  /** May be a view of the frame. */
  readonly bytes: Uint8Array;
}

const headerBytes = 4;
const bulkFlag = 1;
const linkFlag = 2;
const firstFlag = 4;
const lastFlag = 8;
const knownFlags = 15;

/** Bytes that may wait in one lane: the longest message fits. */
const laneBytes = limits.messageBytes;

/** Bytes of the longest message of a lane. */
const longest = (flag: number): number => (flag === bulkFlag ? limits.messageBytes : limits.controlBytes);

/** Milliseconds without a chunk after which a message is given up, while others come on its link. */
const stalledMs = 60_000;

interface Outgoing {
  readonly bytes: Uint8Array;
  readonly kind: FrameKind;
  sent: number;
  parts: number;
}

interface Queue {
  readonly flag: 0 | 1;
  readonly waiting: Outgoing[];
  bytes: number;
}

/** One for all writers, since its last frame has been sent. */
const frame = new Uint8Array(limits.frameBytes);

export class FrameWriter {
  readonly #control: Queue = { flag: 0, waiting: [], bytes: 0 };
  readonly #bulk: Queue = { flag: bulkFlag, waiting: [], bytes: 0 };

  /** Bytes of messages that have not left yet. */
  get bytes(): number {
    return this.#control.bytes + this.#bulk.bytes;
  }

  /** Takes a message, which must not change until it has left. Returns false if the lane is full, or the message too long. */
  push(bytes: Uint8Array, lane: Lane, kind: FrameKind = 0): boolean {
    const queue = lane === 'control' ? this.#control : this.#bulk;
    if (bytes.length === 0 || bytes.length > longest(queue.flag)) return false;
    if (queue.bytes + bytes.length > laneBytes) return false;
    queue.waiting.push({ bytes, kind, sent: 0, parts: 0 });
    queue.bytes += bytes.length;
    return true;
  }

  /** The next frame, control first; undefined if nothing waits. The next call of any writer overwrites it. */
  next(withBulk = true): Uint8Array | undefined {
    const controlLength = fill(this.#control, 0);
    const length = withBulk ? fill(this.#bulk, controlLength) : controlLength;
    return length === 0 ? undefined : frame.subarray(0, length);
  }
}

/** Writes records of one lane into the frame, and releases the messages that they complete. Returns where the records end. */
function fill(queue: Queue, from: number): number {
  let at = from;
  let completed = 0;
  for (;;) {
    const message = queue.waiting[completed];
    if (message === undefined) break;
    const left = message.bytes.length - message.sent;
    const room = frame.length - at - headerBytes;
    // A message that fits into a frame of its own is not split: a chunk costs the other side a copy.
    if (room <= 0 || (left > room && at > 0 && left <= limits.frameBytes - headerBytes)) break;

    const length = Math.min(left, room);
    writeHeader(at, queue.flag, message, length);
    frame.set(message.bytes.subarray(message.sent, message.sent + length), at + headerBytes);
    at += headerBytes + length;
    message.sent += length;
    message.parts++;
    queue.bytes -= length;
    if (message.sent === message.bytes.length) completed++;
  }
  if (completed > 0) queue.waiting.splice(0, completed);
  return at;
}

function writeHeader(at: number, lane: 0 | 1, message: Outgoing, length: number): void {
  const first = message.sent === 0 ? firstFlag : 0;
  const last = message.sent + length === message.bytes.length ? lastFlag : 0;
  frame[at] = lane | (message.kind === 1 ? linkFlag : 0) | first | last;
  frame[at + 1] = message.parts & 0xff;
  frame[at + 2] = length >>> 8;
  frame[at + 3] = length & 0xff;
}

/** A message of which chunks have arrived. The buffer grows with them, by doubling. */
interface Incoming {
  readonly kind: FrameKind;
  buffer: Uint8Array;
  length: number;
  parts: number;
  /** When the last chunk came. */
  at: number;
}

export class FrameReader {
  readonly #open: [control: Incoming | undefined, bulk: Incoming | undefined] = [undefined, undefined];

  /** Whether a message has come only in part. */
  get isWithinMessage(): boolean {
    return this.#open.some((open) => open !== undefined);
  }

  /**
   * The messages that this frame completes, which came at `now` in ms. An invalid frame is
   * rejected as a whole, with the open messages: none is ever put together across a gap.
   */
  accept(frame: Uint8Array, now: number): Received[] | Rejected {
    const received = this.#read(frame, now);
    if (!Array.isArray(received)) this.#open.fill(undefined);
    return received;
  }

  #read(frame: Uint8Array, now: number): Received[] | Rejected {
    if (frame.length > limits.frameBytes) return rejected('oversized');
    if (frame.length === 0) return rejected('bad-frame');
    const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
    const received: Received[] = [];
    for (let at = 0; at < frame.length;) {
      if (frame.length - at < headerBytes) return rejected('bad-frame');
      const flags = view.getUint8(at);
      const part = view.getUint8(at + 1);
      const length = view.getUint16(at + 2);
      at += headerBytes;
      if (flags > knownFlags || length === 0 || length > frame.length - at) return rejected('bad-frame');
      const done = this.#record(flags, part, frame.subarray(at, at + length), now);
      if (done !== undefined && 'type' in done) return done;
      if (done !== undefined) received.push(done);
      at += length;
    }
    return this.#open.some((open) => open !== undefined && now - open.at > stalledMs) ? rejected('stalled') : received;
  }

  #record(flags: number, part: number, payload: Uint8Array, now: number): Received | Rejected | undefined {
    const lane = flags & bulkFlag ? 1 : 0;
    const kind = flags & linkFlag ? 1 : 0;
    const isFirst = (flags & firstFlag) !== 0;
    const isLast = (flags & lastFlag) !== 0;
    let open = this.#open[lane];
    if (isFirst !== (open === undefined)) return rejected('bad-chunk');
    if (part !== (open?.parts ?? 0) % 256 || (open ?? { kind }).kind !== kind) return rejected('bad-chunk');
    if (open === undefined && isLast) return { kind, bytes: payload };

    open ??= { kind, buffer: new Uint8Array(2 * limits.frameBytes), length: 0, parts: 0, at: now };
    if (open.length + payload.length > longest(lane)) return rejected('oversized');
    append(open, payload, longest(lane));
    open.at = now;
    this.#open[lane] = isLast ? undefined : open;
    return isLast ? { kind, bytes: open.buffer.subarray(0, open.length) } : undefined;
  }
}

function append(message: Incoming, payload: Uint8Array, most: number): void {
  const length = message.length + payload.length;
  if (length > message.buffer.length) {
    const buffer = new Uint8Array(Math.min(2 * message.buffer.length, most));
    buffer.set(message.buffer.subarray(0, message.length));
    message.buffer = buffer;
  }
  message.buffer.set(payload, message.length);
  message.length = length;
  message.parts++;
}
