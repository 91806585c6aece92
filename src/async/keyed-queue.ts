/**
 * Runs tasks of the same key one at a time, in order, and tasks of different keys at once.
 * The invariant: a task that is aborted while it waits never begins.
 */
import { abortable } from './abortable.ts';
import { throwIfAborted } from './on-abort.ts';

export class KeyedQueue {
  /** By key, a promise that resolves when all tasks of the key have ended. */
  readonly #ended = new Map<string, Promise<void>>();

  /** Rejects with the signal's reason if it aborts before the task has begun. After that, the task itself must watch the signal. */
  async run<R>(key: string, task: () => Promise<R>, { signal }: { signal?: AbortSignal | undefined } = {}): Promise<R> {
    throwIfAborted(signal);
    const before = this.#ended.get(key) ?? Promise.resolve();
    const run = abortable(before, signal).then(task);
    // An aborted task has ended earlier than those before it.
    const ended = Promise.allSettled([before, run]).then(() => {
      if (this.#ended.get(key) === ended) this.#ended.delete(key);
    });
    this.#ended.set(key, ended);
    return run;
  }
}
