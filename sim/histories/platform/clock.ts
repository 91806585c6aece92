/** The virtual clock of a history. Invariant: a task runs only after all microtasks of the previous one, and after all real work. */
import { EventHeap } from '../../world/events.ts';

const realImmediate = setImmediate;

class Clock {
  /** In ms since the start of the run. */
  now = 0;
  tasks = 0;
  #heap = new EventHeap();
  readonly #realWork: Promise<unknown>[] = [];

  after(ms: number, task: () => void): void {
    this.#heap.at(this.now + ms, task);
  }

  /** Jumps ahead, as after a laptop's sleep: each overdue timer rings once. */
  skip(ms: number): void {
    this.now += ms;
  }

  /** The clock stands still until this work of the real machine has ended. */
  waitFor(work: Promise<unknown>): void {
    this.#realWork.push(work.catch(() => undefined));
  }

  /** Begins at 0, and runs tasks until `main` settles. A run with more than `tasksMax` counts as endless. */
  async run(main: () => Promise<void>, tasksMax = 20_000_000): Promise<void> {
    this.#heap = new EventHeap();
    this.now = 0;
    let hasEnded = false;
    const end = (): void => {
      hasEnded = true;
    };
    const result = main();
    result.then(end, end);
    for (this.tasks = 0; this.tasks < tasksMax; this.tasks++) {
      // A tick follows all microtasks. Node reports unhandled rejections only when its own loop gets a turn.
      await new Promise(this.tasks % 256 === 0 ? realImmediate : process.nextTick);
      if (this.#realWork.length > 0) await Promise.all(this.#realWork.splice(0));
      if (hasEnded) return new Promise(realImmediate).then(() => result);
      if (this.#heap.size === 0) throw new Error('the run waits, and no timer is left');
      this.now = Math.max(this.now, this.#heap.nextTime);
      this.#heap.runNext();
    }
    throw new Error(`the run has not ended after ${tasksMax} tasks`);
  }
}

export const clock = new Clock();

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => clock.after(ms, resolve));

/** Resolves with whether the condition has come true within so many ms. */
export async function until(isSo: () => boolean | Promise<boolean>, mostMs: number, everyMs = 250): Promise<boolean> {
  const deadline = clock.now + mostMs;
  for (; !(await isSo()); await sleep(everyMs)) if (clock.now >= deadline) return false;
  return true;
}

/** Resolves with undefined if the work takes longer. */
export const within = <T>(ms: number, work: Promise<T>): Promise<T | undefined> =>
  Promise.race([work, sleep(ms).then(() => undefined)]);
