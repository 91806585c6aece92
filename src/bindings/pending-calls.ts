/**
 * A shared store closes when its last component unmounts, which would abort the calls that are still running. So each call holds a reference to
 * the store (registry.ts) until the call ends.
 */
import type { Release } from './registry.ts';

export class PendingCalls {
  readonly hold: () => Release;

  constructor(hold: () => Release) {
    this.hold = hold;
  }

  /** Returns a derived promise, so a rejection that the caller does not handle is still reported as unhandled. */
  promise<R>(call: Promise<R>): Promise<R> {
    return call.finally(this.hold());
  }

  /** A loop is pending from its first step to its end, also while its body runs. */
  loop<R>(call: AsyncIterable<R>): AsyncIterableIterator<R> & AsyncDisposable {
    const steps = call[Symbol.asyncIterator]();
    let end: Release | undefined;
    const loop = {
      next: async (): Promise<IteratorResult<R>> => {
        end ??= this.hold();
        try {
          const step = await steps.next();
          if (step.done) end();
          return step;
        } catch (error) {
          end();
          throw error;
        }
      },
      return: async (): Promise<IteratorResult<R>> => {
        end?.();
        return (await steps.return?.()) ?? { done: true, value: undefined };
      },
      [Symbol.asyncIterator]: () => loop,
      [Symbol.asyncDispose]: async (): Promise<void> => {
        await loop.return();
      },
    };
    return loop;
  }
}
