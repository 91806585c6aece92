/**
 * Keeps background work over many keys from blocking the page and its requests ([OVR-5]; compare P§6.5). The work is cut into slices, with a
 * bounded number of keys in each step. A job is a generator that yields once for each key. It begins at once, so that a short job ends in the
 * step that asks for it. A longer job continues after a short timer, and jobs take turns.
 *
 * The invariant: within a step, all jobs together look at no more than `sliceKeys` keys. Keys may change while a job is paused, so a job sees
 * each key as it is when its turn comes. Changes to keys that a job has passed are left to the next job.
 * Scenarios: sim/scenarios/slices.test.ts.
 */
import type { Limits } from '../limits.ts';
import type { Timers } from './timers.ts';

/** Work that yields once for each key, so that it can pause. */
export type SlicedWork = Generator<void, void>;

interface Clock {
  readonly now: number;
  readonly times: { readonly slice: number };
  readonly limits: Limits;
  readonly timers: Timers;
}

export class Slices {
  readonly #clock: Clock;
  /** In the order of their turns. */
  readonly #jobs = new Map<string, SlicedWork>();
  /** How many keys may still be looked at in this step. */
  #left = 0;
  #isRunning = false;
  #isTimed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resets the budget of keys at the start of a step. */
  refill(): void {
    this.#left = this.#clock.limits.sliceKeys;
  }

  /** Begins a job, and drops an unfinished one of the same name. */
  begin(name: string, work: SlicedWork): void {
    this.#jobs.delete(name);
    this.#jobs.set(name, work);
    this.run();
  }

  isUnderWay(name: string): boolean {
    return this.#jobs.has(name);
  }

  clear(): void {
    this.#jobs.clear();
  }

  /** Continues the jobs, as far as this step may. */
  run(): void {
    // A job may begin another one, which has its turn after it.
    if (this.#isRunning) return;
    this.#isRunning = true;
    for (const [name, work] of this.#jobs) this.#goOn(name, work);
    this.#isRunning = false;
    if (this.#jobs.size === 0 || this.#isTimed) return;
    const { now, times, timers } = this.#clock;
    this.#isTimed = true;
    timers.at(now + times.slice, { kind: 'slice' });
  }

  /** Called when the `slice` timer fires. */
  due(): void {
    this.#isTimed = false;
    this.run();
  }

  #goOn(name: string, work: SlicedWork): void {
    if (this.#left === 0) return;
    let done = false;
    for (; this.#left > 0 && !done; this.#left -= 1) done = work.next().done === true;
    if (this.#jobs.get(name) !== work) return;
    this.#jobs.delete(name);
    // The other jobs come first: this one gets another turn.
    if (!done) this.#jobs.set(name, work);
  }
}
