/** Counts the calls of a store that have not ended, so that it closes only after them ([BIND-1]). */

export class PendingCalls {
  readonly #onIdle: () => void;
  #count = 0;

  /** `onIdle` is called whenever the last pending call has ended. */
  constructor(onIdle: () => void) {
    this.#onIdle = onIdle;
  }

  get isIdle(): boolean {
    return this.#count === 0;
  }

  /** The caller gets another promise, so a rejection that it does not handle is still reported. */
  promise<R>(call: Promise<R>): Promise<R> {
    return call.finally(this.#begin());
  }

  /** A loop is pending from its first step to its end, also while its body runs. */
  loop<R>(call: AsyncIterable<R>): AsyncIterableIterator<R> & AsyncDisposable {
    const steps = call[Symbol.asyncIterator]();
    let end: (() => void) | undefined;
    const loop = {
      next: async (): Promise<IteratorResult<R>> => {
        end ??= this.#begin();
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

  /** Returns a function that ends the call. Only its first use counts. */
  #begin(): () => void {
    this.#count += 1;
    let hasEnded = false;
    return () => {
      if (hasEnded) return;
      hasEnded = true;
      this.#count -= 1;
      if (this.#count === 0) this.#onIdle();
    };
  }
}
