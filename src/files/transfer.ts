/** What uploads, downloads and deletions share: a signal, progress, and a bound on the chunks under way. */
import type { Store } from '../index.ts';
import type { TransferOptions } from './api.ts';
import { chunksAtOnce } from './limits.ts';

/** One call of a method. */
export interface Transfer {
  readonly store: Store<unknown>;
  /** Aborts with the caller's signal, with the store, and when the call has ended. */
  readonly signal: AbortSignal;
  progress(loaded: number, total: number): void;
  end(): void;
}

export function beginTransfer(store: Store<unknown>, { signal, onProgress }: TransferOptions = {}): Transfer {
  if (signal !== undefined && typeof signal?.throwIfAborted !== 'function')
    throw new TypeError('signal must be an AbortSignal, such as the `signal` of an AbortController');
  if (onProgress !== undefined && typeof onProgress !== 'function')
    throw new TypeError('onProgress must be a function');
  const own = new AbortController();
  if (signal) follow(signal, own);
  follow(store.closed, own);
  return {
    store,
    signal: own.signal,
    progress(loaded, total) {
      if (!own.signal.aborted) onProgress?.({ loaded, total });
    },
    end: () => own.abort(),
  };
}

/** A signal gets one listener for all its transfers, since Node warns of more than ten. */
const followers = new WeakMap<AbortSignal, Set<AbortController>>();

function follow(signal: AbortSignal, follower: AbortController): void {
  if (signal.aborted) follower.abort(signal.reason);
  if (follower.signal.aborted) return;
  const all = followers.get(signal) ?? new Set();
  if (!followers.has(signal))
    signal.addEventListener('abort', () => {
      for (const each of all) each.abort(signal.reason);
    });
  followers.set(signal, all.add(follower));
  follower.signal.addEventListener('abort', () => all.delete(follower));
}

export async function withTransfer<T>(
  store: Store<unknown>,
  options: TransferOptions | undefined,
  work: (transfer: Transfer) => Promise<T>,
): Promise<T> {
  const transfer = beginTransfer(store, options);
  try {
    transfer.signal.throwIfAborted();
    return await work(transfer);
  } finally {
    transfer.end();
  }
}

/** In ms. */
const quickMs = 1000;

/** Yields the results of `work` in the order of the items. It works on `least` of them at once, and on more as long as that is quick. */
export async function* inOrder<I, T>(
  items: readonly I[],
  work: (item: I, index: number) => Promise<T>,
  least = chunksAtOnce,
): AsyncGenerator<T, undefined> {
  const underWay: Promise<T>[] = [];
  let atOnce = least;
  for (const [index, item] of items.entries()) {
    const began = performance.now();
    const adapt = (): void => {
      atOnce = performance.now() - began < quickMs ? Math.min(chunksAtOnce, 2 * atOnce) : Math.max(least, atOnce / 2);
    };
    const result = work(item, index);
    // The reader may leave before it gets to this result.
    result.then(adapt, () => undefined);
    underWay.push(result);
    while (underWay.length >= atOnce) yield* underWay.splice(0, 1);
  }
  yield* underWay;
}

/** Rejects with the signal's reason. */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
      if (signal.aborted) reject(signal.reason);
      else resolve();
    };
    const timer = setTimeout(end, ms);
    signal.addEventListener('abort', end);
  });
}
