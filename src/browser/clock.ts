/**
 * The clock of a page. While the page is visible, its own timers ring. While it is hidden, they are slow, and a
 * worker rings. There may be no worker: a bundler may not have copied it, or Trusted Types may have a default policy that
 * refuses its address. So until a worker has rung once, the page's own timers ring as well, and
 * after that they ring when it is late. The invariant: the timer that runs is due no later than the alarm.
 */
import type { ClockPort } from '../api/ports.ts';
import { nextTask } from '../async/next-task.ts';
import { timerClock } from '../runtime/timer-clock.ts';
import { startClockWorker } from './find-worker.ts';

/** Starts a timer that replaces any other, and calls `ring` when it is due. */
interface Timer {
  start(delayMs: number): void;
  stop(): void;
}

type WorkerLike = Pick<Worker, 'postMessage' | 'terminate' | 'addEventListener'>;
type PageLike = Pick<Document, 'hidden' | 'addEventListener' | 'removeEventListener'>;

/** In ms. A worker that has rung before, and is later than this, may have ended. */
const lateMs = 2000;

/** Browsers clamp nested timers to this delay, unless a task of another kind comes between. */
const nestedMs = 4;

/** Timers take no delay of 2^31 ms or more. Waking up in vain once an hour costs nothing. */
const longestMs = 3_600_000;

/** Without a page, as in a worker, timers are never slow. */
export const clockOfHost = (): ClockPort & { addWorker?(): void } =>
  typeof document === 'undefined' ? timerClock() : new WorkerClock();

export class WorkerClock implements ClockPort {
  readonly #page: PageLike;
  #timer = pageTimer(() => this.#ring());
  #alarm: { readonly time: number; readonly call: () => void } | undefined;
  /** When the running timer is due; Infinity if none runs. */
  #dueAt = Number.POSITIVE_INFINITY;

  constructor(page: PageLike = document) {
    this.#page = page;
    page.addEventListener('visibilitychange', this.#startAgain);
  }

  /** A worker is costly to start, so it comes with the node, after the page's first paint. */
  addWorker(start: () => WorkerLike = startClockWorker): void {
    this.#timer.stop();
    try {
      this.#timer = workerTimer(
        start(),
        () => !this.#page.hidden,
        () => this.#ring(),
      );
    } catch {
      // The page's own timers go on.
    }
    this.#startAgain();
  }

  now(): number {
    return performance.now();
  }

  wakeAt(time: number, call: () => void): void {
    this.#alarm = { time, call };
    // A timer that is due earlier stays: it costs less to wake once too often than to tell the worker each time.
    if (time < this.#dueAt) this.#start(time);
  }

  stop(): void {
    this.#page.removeEventListener('visibilitychange', this.#startAgain);
    this.#alarm = undefined;
    this.#dueAt = Number.POSITIVE_INFINITY;
    this.#timer.stop();
  }

  #start(time: number): void {
    const delayMs = Math.min(Math.max(0, Math.ceil(time - this.now())), longestMs);
    this.#dueAt = this.now() + delayMs;
    this.#timer.start(delayMs);
  }

  #ring(): void {
    this.#dueAt = Number.POSITIVE_INFINITY;
    const alarm = this.#alarm;
    if (alarm === undefined) return;
    if (this.now() < alarm.time) {
      this.#start(alarm.time);
      return;
    }
    this.#alarm = undefined;
    alarm.call();
  }

  readonly #startAgain = (): void => {
    if (this.#alarm !== undefined) this.#start(this.#alarm.time);
  };
}

function workerTimer(worker: WorkerLike, isSeen: () => boolean, ring: () => void): Timer {
  let latest = 0;
  let hasRung = false;
  const own = pageTimer(ring);
  worker.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    hasRung = true;
    if (data !== latest) return;
    own.stop();
    ring();
  });
  return {
    start(delayMs) {
      latest += 1;
      if (isSeen()) return own.start(delayMs);
      worker.postMessage([latest, delayMs]);
      own.start(delayMs + (hasRung ? lateMs : 0));
    },
    stop() {
      own.stop();
      worker.terminate();
    },
  };
}

function pageTimer(ring: () => void): Timer {
  const clock = timerClock();
  let started = 0;
  return {
    start(delayMs) {
      const time = clock.now() + delayMs;
      const own = ++started;
      clock.stop();
      if (delayMs >= nestedMs) clock.wakeAt(time, ring);
      else void nextTask().then(() => own === started && clock.wakeAt(time, ring));
    },
    stop() {
      started += 1;
      clock.stop();
    },
  };
}
