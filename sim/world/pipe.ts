/**
 * One direction of a link with a limited rate. It sends as src/network feeds a channel: frame by frame, control before
 * bulk, with a limit for each lane. Invariant: the messages of a lane leave in the order in which they came.
 */
import { limits } from '../../src/core/limits.ts';
import type { Message } from '../../src/core/message.ts';
import { lengthOf } from '../../src/core/message-contents.ts';
import type { Lane } from '../../src/wire/lanes.ts';

/** The most bytes that a lane of a real link holds, see wire/frames.ts. */
export const laneBytesMax = 33_554_432;

interface Waiting {
  readonly message: Message;
  left: number;
}

interface PipeEvents {
  after(delay: number, run: () => void): void;
  out(message: Message, lane: Lane): void;
}

export class Pipe {
  readonly #msFor: (frameBytes: number) => number;
  readonly #laneBytes: number;
  readonly #events: PipeEvents;
  readonly #lanes = {
    control: { waiting: [] as Waiting[], bytes: 0 },
    bulk: { waiting: [] as Waiting[], bytes: 0 },
  };
  #sending = false;
  #open = true;

  constructor(msFor: (frameBytes: number) => number, laneBytes: number, events: PipeEvents) {
    this.#msFor = msFor;
    this.#laneBytes = laneBytes;
    this.#events = events;
  }

  /** Bytes that wait, in both lanes. */
  get bytes(): number {
    return this.#lanes.control.bytes + this.#lanes.bulk.bytes;
  }

  /** False if the lane is full. An empty lane takes a message of any size. */
  push(message: Message, lane: Lane): boolean {
    const queue = this.#lanes[lane];
    const length = sizeOf(message);
    if (queue.bytes > 0 && queue.bytes + length > this.#laneBytes) return false;
    queue.waiting.push({ message, left: length });
    queue.bytes += length;
    if (!this.#sending) this.#next();
    return true;
  }

  /** The limit is lifted: all waiting messages leave at once. */
  flush(): void {
    this.#open = false;
    for (const lane of ['control', 'bulk'] as const) {
      for (const { message } of this.#lanes[lane].waiting.splice(0)) this.#events.out(message, lane);
    }
  }

  /** The link is gone, and all waiting messages with it. */
  clear(): void {
    for (const lane of ['control', 'bulk'] as const) {
      this.#lanes[lane].waiting = [];
      this.#lanes[lane].bytes = 0;
    }
  }

  #next(): void {
    const lane = this.#lanes.control.waiting.length > 0 ? 'control' : 'bulk';
    const queue = this.#lanes[lane];
    const [first] = queue.waiting;
    this.#sending = first !== undefined;
    if (first === undefined) return;
    const frame = Math.min(first.left, limits.frameBytes);
    this.#events.after(this.#msFor(frame), () => {
      if (!this.#open) return;
      if (queue.waiting[0] === first) {
        first.left -= frame;
        queue.bytes -= frame;
        if (first.left <= 0) {
          queue.waiting.shift();
          this.#events.out(first.message, lane);
        }
      }
      this.#next();
    });
  }
}

/** About how many bytes a message takes on the wire. Encoding each message would cost too much. */
export function sizeOf(message: Message): number {
  switch (message.type) {
    case 'history':
      return 40 + 80 * message.events.length;
    case 'compare':
      return 40 + 20 * message.roots.length + 2 * (message.brief?.partitions.length ?? 0);
    default:
      return lengthOf(message);
  }
}
