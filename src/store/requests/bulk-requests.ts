/**
 * Many requests of one kind, each with an outcome of its own. The invariant: an entry is taken from the source only
 * if there is room for its request, and for its outcome until the caller reads it. Each entry that was taken has one outcome.
 *
 *   source ─► room for one more ─► request ─► outcomes ─► caller
 */

import { describeValue } from '../../api/options.ts';
import type { KeyOutcome, PutEntry } from '../../api/request-options.ts';
import { abortable } from '../../async/abortable.ts';
import { nextTask } from '../../async/next-task.ts';
import { onAbort } from '../../async/on-abort.ts';
import { requestBytesMax } from '../../core/batching/request-bytes.ts';
import { isNoRoomError } from '../../runtime/pending-requests.ts';
import { Latest, type Signals } from '../latest.ts';

/** Requests under way and outcomes that were not read yet, together: room is left for other requests. */
const windowMax = 512;
/** A full window is refilled only when half of it is free. So hundreds of keys share a round ([ROUND-1]). */
const refilledAt = 0.5;
/** The longest time for which entries are taken without yielding to the page, in ms. */
const turnMs = 10;

/** What `putMany` or `getMany` does with each entry `E` of its source. `R` is the result of one request. */
export interface BulkOperation<E, R> {
  /** The first signal that aborts ends the iteration. */
  readonly signals: Signals;
  readonly requests: {
    /** Whether a new request would have to wait. */
    readonly isBusy: boolean;
    /** Resolves when a new request would begin at once. */
    room(signal: AbortSignal): Promise<void>;
  };
  /** The length of an answer, as assumed until one has come: only as many are asked for as fit in memory. */
  readonly answerBytes: number;
  /** Looks at an entry once. If it throws, that is the outcome of this entry alone. */
  take(entry: E): BulkRequest<R>;
}

export interface BulkRequest<R> {
  readonly key: unknown;
  /** Calls `came` with the length of the answer. */
  request(signal: AbortSignal, came: (bytes: number) => void): Promise<R>;
}

export type Source<E> = Iterable<E> | AsyncIterable<E>;
type SourceIterator<E> = Iterator<E> | AsyncIterator<E>;

/** Returns a function that makes the source's iterator. TypeError if the source is not iterable, or is a text, which is no list of keys. */
function iteratorOf<E>(source: Source<E>): () => SourceIterator<E> {
  const names = Object(source) === source ? [Symbol.asyncIterator, Symbol.iterator] : [];
  const begin: unknown = names.map((name) => Reflect.get(source, name)).find((method) => typeof method === 'function');
  if (typeof begin === 'function') return () => begin.call(source);
  throw new TypeError('putMany and getMany take an iterable, such as an array, a Map or a generator');
}

/** TypeError for anything else. */
export function entryOf<T>(entry: PutEntry<T>): PutEntry<T> {
  if (Array.isArray(entry)) return entry;
  throw new TypeError(`an entry must be [key, value] or [key, value, context], not ${describeValue(entry)}`);
}

/** Takes nothing before the iteration begins. If that ends early, or the signal aborts, waiting requests are dropped. */
export const outcomesOf = <E, R>(
  source: Source<E>,
  operation: BulkOperation<E, R>,
): AsyncIterableIterator<KeyOutcome<R>, undefined> => new Outcomes(iteratorOf(source), operation);

/** The outcomes, in the order in which their requests end. */
class Outcomes<E, R> extends Latest<KeyOutcome<R>> {
  readonly #source: () => SourceIterator<E>;
  readonly #operation: BulkOperation<E, R>;
  #underWay = 0;
  readonly #stop = new AbortController();
  /** Stops listening to the signals. */
  #unfollow = (): void => undefined;
  #hasBegun = false;
  #isFull = false;
  /** The length of the longest recent answer. A shorter one lowers it by half at most. */
  #answerBytes: number;
  /** Set when the source has ended. */
  #end: { readonly error?: unknown } | undefined;
  /** Resumes `#pull`, if it waits for room in the window. */
  #wakePull: () => void = () => undefined;

  constructor(source: () => SourceIterator<E>, operation: BulkOperation<E, R>) {
    super(() => this.#abort(undefined), Number.POSITIVE_INFINITY);
    this.#source = source;
    this.#operation = operation;
    this.#answerBytes = operation.answerBytes;
  }

  override next(): Promise<IteratorResult<KeyOutcome<R>, undefined>> {
    if (!this.#hasBegun) this.#begin();
    const outcome = super.next();
    this.#wakePull();
    return outcome;
  }

  override return(): Promise<IteratorResult<KeyOutcome<R>, undefined>> {
    this.#hasBegun = true;
    return super.return();
  }

  #begin(): void {
    this.#hasBegun = true;
    this.#unfollow = onAbort(this.#operation.signals, (reason) => this.#abort(reason));
    this.#pull().then(
      () => this.#sourceEnded({}),
      (error: unknown) => this.#sourceEnded({ error }),
    );
  }

  async #pull(): Promise<void> {
    const { signal } = this.#stop;
    const iterator = this.#source();
    let since = performance.now();
    try {
      for (let index = 0; ; index++) {
        if (!this.#hasWindowRoom()) await abortable(this.#waitForWindow(), signal);
        // Answers from memory need no task, so the page must be given its turn.
        if (performance.now() - since > turnMs) {
          await abortable(nextTask(), signal);
          since = performance.now();
        }
        signal.throwIfAborted();
        if (this.#operation.requests.isBusy) await this.#operation.requests.room(signal);
        const next = iterator.next();
        const step = isPromise(next) ? await abortable(next, signal) : next;
        if (Object(step) !== step) throw new TypeError('each step of the iterator must be an object');
        if (step.done) return;
        this.#request(index, requestFor(this.#operation, step.value));
      }
    } catch (error) {
      // Does not wait for a source that hangs, or fails again.
      const ended = async () => iterator.return?.();
      ended().catch(() => undefined);
      throw error;
    }
  }

  /** Resolves when one more may begin. */
  async #waitForWindow(): Promise<void> {
    while (!this.#hasWindowRoom()) {
      await new Promise<void>((resolve) => {
        this.#wakePull = resolve;
      });
    }
  }

  #hasWindowRoom(): boolean {
    const count = this.#underWay + this.waiting;
    // At least one is asked for, however long it may be.
    const most = Math.min(windowMax, requestBytesMax / this.#answerBytes);
    this.#isFull = count >= most || (this.#isFull && count > most * refilledAt);
    return !this.#isFull;
  }

  #request(index: number, { key, request }: BulkRequest<R>): void {
    this.#underWay++;
    const settle = (how: PromiseSettledResult<R>): void => {
      this.#underWay--;
      this.push({ index, key, ...how });
      this.#wakePull();
      this.#endIfOver();
    };
    this.#requestWhenAdmitted(request, this.#stop.signal).then(
      (value) => settle({ status: 'fulfilled', value }),
      (reason: unknown) => settle({ status: 'rejected', reason }),
    );
  }

  readonly #noteAnswerBytes = (bytes: number): void => {
    this.#answerBytes = Math.max(bytes, this.#answerBytes / 2);
  };

  /** Other requests may have taken the room. A request that was refused for lack of it has not begun, and waits for the next. */
  async #requestWhenAdmitted(request: BulkRequest<R>['request'], signal: AbortSignal): Promise<R> {
    for (;;) {
      try {
        return await request(signal, this.#noteAnswerBytes);
      } catch (error) {
        if (!isNoRoomError(error)) throw error;
        await this.#operation.requests.room(signal);
      }
    }
  }

  #sourceEnded(end: { readonly error?: unknown }): void {
    this.#end = end;
    this.#endIfOver();
  }

  #endIfOver(): void {
    if (this.#end !== undefined && this.#underWay === 0) this.end(this.#end);
  }

  #abort(reason: unknown): void {
    this.#unfollow();
    this.#stop.abort(reason);
  }
}

const isPromise = <T>(value: T | Promise<T>): value is Promise<T> => 'then' in Object(value);

function requestFor<E, R>(operation: BulkOperation<E, R>, entry: E): BulkRequest<R> {
  try {
    return operation.take(entry);
  } catch (error) {
    return { key: undefined, request: () => Promise.reject(error) };
  }
}
