/**
 * A clock that runs with this thread's CPU time, and jumps to the next timer when there is nothing to do. The stores then behave as on an
 * idle machine, whatever else it runs, and a wait of a minute costs only the work that is done in it.
 */
import { setImmediate as realTask } from 'node:timers/promises';
import { placeIn } from '../../src/core/basics/sorted.ts';

export function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/** In ms of this clock. A workload that has not ended by then never will. */
const longestMs = 3_600_000;

/** Asking the system for the CPU time is slow, so within a task the clock moves only at every so many readings. */
const readingsPerMove = 50;

class Timer {
  readonly at: number;
  call: (() => void) | undefined;

  constructor(at: number, call: () => void) {
    this.at = at;
    this.call = call;
  }

  unref(): void {
    // No real timer keeps the process alive.
  }
}

class CpuClock {
  /** The latest first. */
  readonly #timers: Timer[] = [];
  /** The calls to other threads that are under way. The clock does not jump while it waits for one. */
  #calls = 0;
  #skipped = -cpuMs();
  #now = 0;
  #readings = 0;

  now(): number {
    if (++this.#readings % readingsPerMove === 0) this.#move();
    return this.#now;
  }

  #move(): void {
    this.#now = Math.max(this.#now, cpuMs() + this.#skipped);
  }

  after(ms: number, call: () => void): Timer {
    const timer = new Timer(this.#now + Math.max(0, ms), call);
    const place = placeIn(this.#timers, ({ at }) => at > timer.at);
    this.#timers.splice(place, 0, timer);
    return timer;
  }

  waitFor(call: Promise<unknown>): Promise<unknown> {
    this.#calls += 1;
    return call.finally(() => this.#calls--);
  }

  /** Runs the next timer, after the microtasks of the one before. */
  async step(): Promise<void> {
    await realTask();
    while (this.#timers.length > 0 && this.#timers.at(-1)?.call === undefined) this.#timers.pop();
    const timer = this.#calls === 0 ? this.#timers.pop() : undefined;
    if (timer === undefined) return;
    this.#move();
    this.#skipped += Math.max(0, timer.at - this.#now);
    this.#now = Math.max(timer.at, this.#now);
    timer.call?.();
  }
}

/** Replaces the platform's timers and clocks. Returns a function that puts them back. */
function install(clock: CpuClock): () => void {
  const undo: (() => unknown)[] = [];
  const replace = (owner: object, name: string, value: unknown): void => {
    const before = Reflect.get(owner, name);
    undo.push(() => Reflect.set(owner, name, before));
    Reflect.set(owner, name, value);
  };
  const [wallBefore, before] = [Date.now(), performance.now()];
  replace(Date, 'now', () => Math.floor(wallBefore + clock.now()));
  replace(performance, 'now', () => before + clock.now());
  replace(globalThis, 'setTimeout', (call: (...given: unknown[]) => void, ms = 0, ...given: unknown[]) =>
    clock.after(ms, () => call(...given)),
  );
  replace(globalThis, 'clearTimeout', (timer: Timer | undefined) => {
    if (timer) timer.call = undefined;
  });
  // The store yields to the page by a message.
  class Channel {
    readonly port1 = { onmessage: (): void => undefined, close: (): void => undefined };
    readonly port2 = { postMessage: () => clock.after(0, () => this.port1.onmessage()) };
  }
  replace(globalThis, 'MessageChannel', Channel);
  for (const [owner, name] of [
    [Blob.prototype, 'arrayBuffer'],
    [Blob.prototype, 'text'],
    [SubtleCrypto.prototype, 'digest'],
  ] as const) {
    const real = Reflect.get(owner, name);
    replace(owner, name, function (this: unknown, ...given: unknown[]) {
      return clock.waitFor(real.apply(this, given));
    });
  }
  return () => {
    for (const each of undo) each();
  };
}

export async function onCpuClock<T>(work: () => Promise<T>): Promise<T> {
  const clock = new CpuClock();
  const uninstall = install(clock);
  let hasEnded = false;
  const end = (): boolean => (hasEnded = true);
  try {
    const result = work();
    result.then(end, end);
    while (!hasEnded && clock.now() < longestMs) await clock.step();
    if (!hasEnded) throw new Error('the workload has not ended within an hour of its clock');
    return await result;
  } finally {
    uninstall();
  }
}
