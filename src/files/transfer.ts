/** What uploads, downloads and deletions share: a signal, progress, and a bound on the chunks under way. */

import type { Search } from '../core/client-requests.ts';
import type { DecodeError, Store, Versions } from '../index.ts';
import type { Attachments } from '../store/extensions/attachments.ts';
import type { FilePort } from '../store/extensions/file-port.ts';
import { attachmentsOf } from '../store/internals.ts';
import type { TransferOptions } from './api.ts';
import { isError } from './errors.ts';
import { chunksAtOnce } from './limits.ts';

/** One call of a method. */
export interface Transfer {
  readonly store: Store<unknown>;
  readonly port: FilePort;
  /** Aborts with the caller's signal, with the store, and when the call has ended. */
  readonly signal: AbortSignal;
  progress(loaded: number, total: number): void;
  end(): void;
}

export function attached(store: Store<unknown>): Attachments {
  return attachmentsOf(store, 'tabring/files');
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
    port: attached(store).files(),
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

/** `values` lacks those that do not decrypt. */
export type Copy = Pick<Versions<Uint8Array>, 'values' | 'context' | 'found'>;

export async function read({ port, signal }: Transfer, key: string, search: Search): Promise<Copy> {
  try {
    return await port.search(key, search, signal);
  } catch (error) {
    if (!isError(error, 'DecodeError')) throw error;
    const { values, context } = error as DecodeError;
    return { values: values as Uint8Array[], context, found: 'value' };
  }
}

/** Yields the results of `work` in the order of the items. It works on `chunksAtOnce` of them at once. */
export async function* inOrder<I, T>(
  items: readonly I[],
  work: (item: I, index: number) => Promise<T>,
): AsyncGenerator<T, undefined> {
  const underWay: Promise<T>[] = [];
  for (const [index, item] of items.entries()) {
    const result = work(item, index);
    // The reader may leave before it gets to this result.
    result.catch(() => undefined);
    if (underWay.push(result) === chunksAtOnce) yield* underWay.splice(0, 1);
  }
  yield* underWay;
}

/** In ms. */
const lookEveryMs = 50;

/** Resolves when the condition holds, or after `ms`, with whether it holds. */
export async function until(isSo: () => boolean, ms: number, signal: AbortSignal): Promise<boolean> {
  for (let waited = 0; waited < ms && !isSo(); waited += lookEveryMs) await pause(lookEveryMs, signal);
  return isSo();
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
