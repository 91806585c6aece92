/**
 * Many requests of one kind, each with an outcome of its own ([API-5]). The invariant: an entry is taken from the source only
 * if there is room for its request, and for its outcome until the caller reads it. Each entry that was taken has one outcome.
 *
 *   source ─► room for one more ─► request ─► outcomes ─► caller
 */
import type { KeyOutcome, PutEntry } from '../api/request-options.ts';
import { abortable } from '../async/abortable.ts';
import { nextTask } from '../async/next-task.ts';
import { onAbort } from '../async/on-abort.ts';
import { NoRoomError } from '../runtime/admission.ts';
import { requestBytesMax } from '../runtime/pending-requests.ts';
import { Latest, type Signals } from './latest.ts';
import { told } from './validation.ts';

/** Requests under way and outcomes that were not read yet, together: room is left for other requests. */
const windowMax = 256;
/** Once it was full, the next entries are taken when a quarter of it is free: they share frames on the wire, and a commit. */
const refilledAt = 0.75;
/** In ms. After so long, the page gets its turn. */
const turnMs = 10;

export interface Many<E, R> {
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
  take(entry: E): Taken<R>;
}

export interface Taken<R> {
  readonly key: unknown;
  /** Calls `came` with the length of the answer. */
  request(signal: AbortSignal, came: (bytes: number) => void): Promise<R>;
}

export type Source<E> = Iterable<E> | AsyncIterable<E>;
type Steps<E> = Iterator<E> | AsyncIterator<E>;

/** Returns a function that begins the steps. TypeError if the source is not iterable, or is a text, which is no list of keys. */
function stepsOf<E>(source: Source<E>): () => Steps<E> {
  const names = Object(source) === source ? [Symbol.asyncIterator, Symbol.iterator] : [];
  const begin: unknown = names.map((name) => Reflect.get(source, name)).find((method) => typeof method === 'function');
  if (typeof begin === 'function') return () => begin.call(source);
  throw new TypeError('putMany and getMany take an iterable, such as an array, a Map or a generator');
}

/** TypeError for anything else. */
export function entryOf<T>(entry: PutEntry<T>): PutEntry<T> {
  if (Array.isArray(entry)) return entry;
  throw new TypeError(`an entry is [key, value] or [key, value, context], not ${told(entry)}`);
}

/** Takes nothing before the iteration begins. If that ends early, or the signal aborts, waiting requests are dropped. */
export const outcomesOf = <E, R>(
  source: Source<E>,
  many: Many<E, R>,
): AsyncIterableIterator<KeyOutcome<R>, undefined> => new Outcomes(stepsOf(source), many);

/** In the order in which they came. */
class Outcomes<E, R> extends Latest<KeyOutcome<R>> {
  readonly #source: () => Steps<E>;
  readonly #many: Many<E, R>;
  #underWay = 0;
  readonly #stop = new AbortController();
  /** Stops listening to the signals. */
  #unfollow = (): void => undefined;
  #hasBegun = false;
  #isFull = false;
  /** The length of the longest answer of late. A shorter one lowers it by half at most. */
  #answerBytes: number;
  /** Set when the source has ended. */
  #end: { readonly error?: unknown } | undefined;
  #hasRoom: () => void = () => undefined;

  constructor(source: () => Steps<E>, many: Many<E, R>) {
    super(() => this.#giveUp(undefined), Number.POSITIVE_INFINITY);
    this.#source = source;
    this.#many = many;
    this.#answerBytes = many.answerBytes;
  }

  override next(): Promise<IteratorResult<KeyOutcome<R>, undefined>> {
    if (!this.#hasBegun) this.#begin();
    const outcome = super.next();
    this.#hasRoom();
    return outcome;
  }

  override return(): Promise<IteratorResult<KeyOutcome<R>, undefined>> {
    this.#hasBegun = true;
    return super.return();
  }

  #begin(): void {
    this.#hasBegun = true;
    this.#unfollow = onAbort(this.#many.signals, (reason) => this.#giveUp(reason));
    this.#pull().then(
      () => this.#sourceEnded({}),
      (error: unknown) => this.#sourceEnded({ error }),
    );
  }

  async #pull(): Promise<void> {
    const { signal } = this.#stop;
    const steps = this.#source();
    let since = performance.now();
    try {
      for (let index = 0; ; index++) {
        // Answers from memory need no task, so the page must be given its turn.
        if (performance.now() - since > turnMs) {
          await abortable(nextTask(), signal);
          since = performance.now();
        }
        signal.throwIfAborted();
        if (!this.#isOpen()) await abortable(this.#room(), signal);
        if (this.#many.requests.isBusy) await this.#many.requests.room(signal);
        const next = steps.next();
        const step = isPromise(next) ? await abortable(next, signal) : next;
        if (Object(step) !== step) throw new TypeError('each step of the iterator must be an object');
        if (step.done) return;
        this.#request(index, taken(this.#many, step.value));
      }
    } catch (error) {
      // Does not wait for a source that hangs, or fails again.
      const ended = async () => steps.return?.();
      ended().catch(() => undefined);
      throw error;
    }
  }

  /** Resolves when one more may begin. */
  async #room(): Promise<void> {
    while (!this.#isOpen()) {
      await new Promise<void>((resolve) => {
        this.#hasRoom = resolve;
      });
    }
  }

  #isOpen(): boolean {
    const count = this.#underWay + this.waiting;
    // At least one is asked for, however long it may be.
    const most = Math.min(windowMax, requestBytesMax / this.#answerBytes);
    this.#isFull = count >= most || (this.#isFull && count > most * refilledAt);
    return !this.#isFull;
  }

  #request(index: number, { key, request }: Taken<R>): void {
    this.#underWay++;
    const settle = (how: PromiseSettledResult<R>): void => {
      this.#underWay--;
      this.push({ index, key, ...how });
      this.#hasRoom();
      this.#endIfOver();
    };
    this.#asked(request, this.#stop.signal).then(
      (value) => settle({ status: 'fulfilled', value }),
      (reason: unknown) => settle({ status: 'rejected', reason }),
    );
  }

  readonly #came = (bytes: number): void => {
    this.#answerBytes = Math.max(bytes, this.#answerBytes / 2);
  };

  /** Other requests may have taken the room. A request that was refused for lack of it has not begun, and waits for the next. */
  async #asked(request: Taken<R>['request'], signal: AbortSignal): Promise<R> {
    for (;;) {
      try {
        return await request(signal, this.#came);
      } catch (error) {
        if (!(error instanceof NoRoomError)) throw error;
        await this.#many.requests.room(signal);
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

  #giveUp(reason: unknown): void {
    this.#unfollow();
    this.#stop.abort(reason);
  }
}

const isPromise = <T>(value: T | Promise<T>): value is Promise<T> => 'then' in Object(value);

function taken<E, R>(many: Many<E, R>, entry: E): Taken<R> {
  try {
    return many.take(entry);
  } catch (error) {
    return { key: undefined, request: () => Promise.reject(error) };
  }
}
