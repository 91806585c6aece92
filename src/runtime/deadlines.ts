/**
 * Several named deadlines over the one alarm of a ClockPort. The invariant: the alarm goes off
 * no later than the earliest of them, or has just gone off. Once stopped, it is never set again.
 */
import type { ClockPort } from '../api/ports.ts';

/** In ms. A page that runs reads its clock more often, however busy or idle it is. */
const stallMs = 5000;

export class Deadlines {
  /** How often the page has stood still, as a frozen tab does. `now` notices that. */
  stalls = 0;
  readonly #clock: ClockPort;
  readonly #set = new Map<string, { time: number; call: () => void }>();
  #alarm = Number.POSITIVE_INFINITY;
  #last = Number.NEGATIVE_INFINITY;
  #stopped = false;

  constructor(clock: ClockPort) {
    this.#clock = clock;
  }

  /** Milliseconds; never goes back, whatever the clock does. */
  now(): number {
    const now = this.#clock.now();
    if (now - this.#last > stallMs && Number.isFinite(this.#last)) this.stalls += 1;
    this.#last = Math.max(this.#last, now);
    return this.#last;
  }

  /** Calls once at or after `time`, in place of the last deadline of this name. Infinity: not at all. */
  set(name: string, time: number, call: () => void): void {
    if (this.#stopped) return;
    if (Number.isFinite(time)) this.#set.set(name, { time, call });
    else this.#set.delete(name);
    if (time < this.#alarm) this.#arm();
  }

  clear(name: string): void {
    this.#set.delete(name);
  }

  stop(): void {
    this.#stopped = true;
    this.#set.clear();
    this.#clock.stop();
  }

  #arm(): void {
    let next = Number.POSITIVE_INFINITY;
    for (const { time } of this.#set.values()) next = Math.min(next, time);
    if (next === this.#alarm || next === Number.POSITIVE_INFINITY) return;
    this.#alarm = next;
    this.#clock.wakeAt(next, () => this.#fire());
  }

  #fire(): void {
    this.#alarm = Number.POSITIVE_INFINITY;
    const now = this.now();
    const due = [...this.#set].filter(([, { time }]) => time <= now);
    for (const [name] of due) this.#set.delete(name);
    this.#arm();
    for (const [, { call }] of due) call();
  }
}
