/**
 * The node's queue of deadlines. The core cannot call `setTimeout`, so timers are plain data: each step runs those that are due, and tells the
 * driver when the next one is. They are ordered by time, then by the order of setting.
 *
 * The timers of a request are cancelled when it ends, so that they do not wake the node. Other timers always fire, and the part that gets one
 * checks whether it still matters.
 */

import { placeIn } from '../basics/sorted.ts';
import type { NodeId } from '../ids.ts';

/** For a request under way, by its id. `check`: it has taken longer than usual. `hedge`: other nodes are asked as well. `end`: the request ends with what it has. */
export type CallTimer = {
  readonly id: number;
  /** When it first fired, if a slow connection has postponed it since ([NET-14]). */
  readonly dueAt?: number;
} & (
  | { readonly kind: 'check'; readonly of: 'put' | 'get' | 'round-put' | 'round-get' }
  | { readonly kind: 'hedge'; readonly of: 'put' | 'get' | 'round-put' | 'round-get' | 'load' }
  /** `event`: a client's change of the ring. */
  | {
      readonly kind: 'end';
      readonly of: 'put' | 'get' | 'round-put' | 'round-get' | 'inspect' | 'search' | 'list' | 'load' | 'event';
    }
);

/** The kinds of deadlines. */
export type Timer =
  | { readonly kind: 'ping' }
  | { readonly kind: 'gossip' }
  | { readonly kind: 'probe'; readonly peer: NodeId }
  | { readonly kind: 'silence' }
  | { readonly kind: 'join' }
  | CallTimer
  | { readonly kind: 'lease' }
  | { readonly kind: 'prefix' }
  | { readonly kind: 'round' }
  | { readonly kind: 'pull' }
  | { readonly kind: 'hints' }
  | { readonly kind: 'presence' }
  | { readonly kind: 'anti-entropy' }
  | { readonly kind: 'note' }
  | { readonly kind: 'unsynced' }
  | { readonly kind: 'scrub' }
  | { readonly kind: 'slice' };

const AWAIT_ANSWERS: ReadonlySet<Timer['kind']> = new Set(['check', 'hedge', 'end', 'probe', 'silence']);

interface Entry {
  time: number;
  readonly timer: Timer;
}

export class Timers {
  /** Sorted, latest first, so that the next one is popped from the end. */
  readonly #queue: Entry[] = [];
  /** The deadlines of each request, in the order of setting. */
  readonly #ofRequests = new Map<number, Entry[]>();
  #origin: number | undefined;

  at(time: number, timer: Timer): void {
    const entry = { time, timer };
    this.#queue.splice(this.#firstUpTo(time), 0, entry);
    if (!('id' in timer)) return;
    const entries = this.#ofRequests.get(timer.id);
    if (entries) entries.push(entry);
    else this.#ofRequests.set(timer.id, [entry]);
  }

  /**
   * Sets a timer that repeats with this period, in ms. All such timers count from one moment, however late each fires: so a page at rest
   * wakes once for all of them.
   */
  repeat(now: number, ms: number, timer: Timer): void {
    this.#origin ??= Math.floor(now);
    this.at(this.#origin + (Math.floor((now - this.#origin) / ms) + 1) * ms, timer);
  }

  /** Cancels the timers of a request that has ended, so that they neither fire nor lengthen the queue. */
  drop(id: number): void {
    for (const entry of this.#ofRequests.get(id) ?? [])
      this.#queue.splice(this.#queue.indexOf(entry, this.#firstUpTo(entry.time)), 1);
    this.#ofRequests.delete(id);
  }

  /** The node stood still for this many ms: peers that owe an answer get that much more time. */
  postponeAnswers(ms: number): void {
    // Repeating timers count from a new origin. A hidden page wakes once a second, and would otherwise be late by up to
    // a second each time.
    this.#origin = undefined;
    for (const entry of this.#queue) if (AWAIT_ANSWERS.has(entry.timer.kind)) entry.time += ms;
    this.#queue.sort((a, b) => b.time - a.time);
  }

  /** The next timer that is due, removed. */
  due(now: number): Timer | undefined {
    const last = this.#queue.at(-1);
    if (last === undefined || last.time > now) return undefined;
    this.#queue.pop();
    const { timer } = last;
    if ('id' in timer) this.#forget(timer.id, last);
    return timer;
  }

  get next(): number {
    return this.#queue.at(-1)?.time ?? Number.POSITIVE_INFINITY;
  }

  /** The index of the first entry that is due at that time. */
  #firstUpTo(time: number): number {
    return placeIn(this.#queue, (entry) => entry.time > time);
  }

  #forget(id: number, entry: Entry): void {
    const left = this.#ofRequests.get(id)?.filter((other) => other !== entry) ?? [];
    if (left.length > 0) this.#ofRequests.set(id, left);
    else this.#ofRequests.delete(id);
  }
}
