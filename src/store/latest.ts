/**
 * An async iterator over the latest of something: a slow consumer skips to the newest item, or the newest few. The
 * invariant: an item and a waiting consumer never exist at once.
 */
import { bindMethods } from '../api/bind-methods.ts';
import { onAbort } from '../async/on-abort.ts';

/** The first that aborts counts. */
export type Signals = readonly (AbortSignal | undefined)[];

type Step<T> = {
  readonly resolve: (result: IteratorResult<T, undefined>) => void;
  readonly reject: (error: unknown) => void;
};

export class Latest<T> implements AsyncIterableIterator<T, undefined> {
  #items: { readonly value: T }[] = [];
  readonly #room: number;
  #takers: Step<T>[] = [];
  #end: { readonly error?: unknown } | undefined;
  readonly #onEnd: () => void;
  /** Stops listening to the signals. */
  #stop = (): void => undefined;

  /** `onEnd` is called once, however the iteration ends. `room`: how many items can wait. */
  constructor(onEnd: () => void, room = 1) {
    this.#onEnd = onEnd;
    this.#room = room;
    bindMethods(this);
  }

  /** Items that were not taken yet. */
  get waiting(): number {
    return this.#items.length;
  }

  /** The last of them. */
  get newest(): T | undefined {
    return this.#items.at(-1)?.value;
  }

  push(value: T): void {
    if (this.#end !== undefined) return;
    const taker = this.#takers.shift();
    if (taker !== undefined) return taker.resolve({ done: false, value });
    this.#items.push({ value });
    if (this.#items.length > this.#room) this.#items.shift();
  }

  /** Ends the iteration; with an error the next call rejects. Items not yet taken are still handed out. */
  end(end: { readonly error?: unknown } = {}): void {
    if (this.#end !== undefined) return;
    this.#end = end;
    for (const taker of this.#takers.splice(0)) this.#finish(taker);
    this.#stop();
    this.#onEnd();
  }

  /** Also ends the iteration when the first of the signals aborts. */
  endWith(signals: Signals): void {
    if (this.#end === undefined) this.#stop = onAbort(signals, () => this.end());
  }

  next(): Promise<IteratorResult<T, undefined>> {
    return new Promise((resolve, reject) => {
      const item = this.#items.shift();
      if (item !== undefined) resolve({ done: false, value: item.value });
      else if (this.#end !== undefined) this.#finish({ resolve, reject });
      else this.#takers.push({ resolve, reject });
    });
  }

  return(): Promise<IteratorResult<T, undefined>> {
    this.#items = [];
    this.end();
    return Promise.resolve({ done: true, value: undefined });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.return().then(() => undefined);
  }

  #finish(taker: Step<T>): void {
    if (this.#end !== undefined && 'error' in this.#end) {
      taker.reject(this.#end.error);
      this.#end = {};
    } else taker.resolve({ done: true, value: undefined });
  }
}
