/**
 * How many bytes of a connection may be under way ([NET-15]). Browsers, kernels and proxies buffer megabytes, and nothing overtakes
 * those. So the sender keeps bulk in its own queue, and has only as much under way as the peer has read in the last moments:
 * the *horizon*. That is longer than a round trip, so the window grows until the connection is full. The difference is the wait of a small message.
 */
import type { Lane } from '../../api/ports.ts';
import { limits, SLOWEST } from '../../core/limits.ts';

export interface Pace {
  /** The window of a connection that has been idle. */
  readonly leastBytes: number;
  /** So many bytes of a new connection wait for no echo. */
  readonly firstBytes?: number;
  horizonMs(roundTripMs: number): number;
}

/** TCP takes a round trip to repair a loss, and the window must stay open meanwhile. */
export const paceOfTcp: Pace = { leastBytes: 2 * limits.frameBytes, horizonMs: (roundTripMs) => 2 * roundTripMs + 100 };

/** A tab that has just opened is too busy to echo at once, and its user waits for the list. TCP's slow start paces these bytes. */
export const paceOfKeeper: Pace = { ...paceOfTcp, firstBytes: 6 * limits.frameBytes };

/**
 * If the queue of a connection overflows, Chromium's SCTP sends much again that has arrived, and stalls for seconds. So this window
 * keeps the queue short. The least horizon is for a near peer that is busy.
 */
export const paceOfSctp: Pace = {
  leastBytes: limits.frameBytes,
  horizonMs: (roundTripMs) => Math.max(120, roundTripMs + 50),
};

const mostBytes = 2_097_152;
/** The control lane may exceed the window by this much. */
const controlBytes = 65_536;
/** The round trip that is assumed until one is measured, and the longest that counts, in ms. */
const roundTripMaxMs = 1000;
const marksPerWindow = 8;

/** At the time `at`, so many bytes had been sent. */
interface Position {
  readonly at: number;
  readonly sent: number;
}

export class SendWindow {
  /** The shortest one so far, in ms. */
  roundTripMs = roundTripMaxMs;
  readonly #pace: Pace;
  #sent = 0;
  /** Unlike `#sent`, this also counts a trickle. */
  #total = 0;
  #sentAt = 0;
  #marked = 0;
  #read = 0;
  #marks = 0;
  /** The marks without an echo, by number. */
  readonly #unanswered = new Map<number, Position>();
  /** The recent echoes, oldest first, each with the bytes that the peer had read before it. */
  readonly #echoes: { readonly at: number; readonly readBefore: number }[] = [];

  constructor(pace: Pace) {
    this.#pace = pace;
  }

  /** Whether another frame with this lane may leave. If not, a mark is under way, whose echo makes room. */
  hasRoom(lane: Lane, now: number): boolean {
    if (this.#total < (this.#pace.firstBytes ?? 0)) return true;
    return this.#sent - this.#read < this.#size(now) + (lane === 'control' ? controlBytes : 0);
  }

  /** A frame has left. Returns whether a mark is to follow it. `isLast`: no other frame follows at once. */
  sent(bytes: number, now: number, isLast: boolean): boolean {
    this.#discountTrickle(now - this.#sentAt);
    this.#sentAt = now;
    this.#sent += bytes;
    this.#total += bytes;
    const unmarked = this.#sent - this.#marked;
    return (
      unmarked >= limits.frameBytes / 2 &&
      (isLast || unmarked >= this.#size(now) / marksPerWindow || !this.hasRoom('bulk', now))
    );
  }

  /** Unmarked bytes stop counting once the slowest connection would have carried them. So a trickle costs no marks and echoes. */
  #discountTrickle(elapsedMs: number): void {
    if (this.#unanswered.size === 0) this.#sent = Math.max(this.#marked, this.#sent - elapsedMs * SLOWEST);
  }

  /** Returns the number of a new mark. */
  mark(now: number): number {
    this.#marked = this.#sent;
    this.#unanswered.set(++this.#marks, { at: now, sent: this.#sent });
    return this.#marks;
  }

  echoed(number: number, now: number): void {
    const mark = this.#unanswered.get(number);
    if (mark === undefined) return;
    for (const earlier of this.#unanswered.keys()) if (earlier <= number) this.#unanswered.delete(earlier);
    this.roundTripMs = Math.min(this.roundTripMs, now - mark.at);
    if (mark.sent > this.#read) this.#echoes.push({ at: now, readBefore: this.#read });
    this.#read = mark.sent;
  }

  #size(now: number): number {
    const since = now - this.#pace.horizonMs(this.roundTripMs);
    while ((this.#echoes[0]?.at ?? since) < since) this.#echoes.shift();
    const recentBytes = this.#read - (this.#echoes[0]?.readBefore ?? this.#read);
    return Math.min(mostBytes, this.#pace.leastBytes + recentBytes);
  }
}
