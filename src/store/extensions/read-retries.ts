/**
 * The waits between the attempts to read something that no node within reach has, or that cannot be decoded.
 * The invariant: an event during an attempt ends the next wait, so none is missed.
 */
import type { NodeId, Store } from '../../api/api.ts';
import { onAbort } from '../../async/on-abort.ts';
import { retryDelay, wakingRetryDelay } from '../../core/basics/retry-policy.ts';
import { attachmentsOf } from '../internals.ts';
import type { FilePort } from './file-port.ts';

/** In ms. Events within this time cause one attempt. */
const gatherMs = 250;

export class ReadRetries {
  readonly #port: FilePort;
  readonly #stopped = new AbortController();
  /** By key, the function that ends its watch. */
  readonly #watches = new Map<string, () => void>();
  #reached: readonly NodeId[];
  #retries = 0;
  #hasNews = false;
  #attempt: (() => void) | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(store: Pick<Store<unknown>, 'addEventListener' | 'closed'>) {
    this.#port = attachmentsOf(store).files();
    this.#reached = this.#port.reached();
    const { signal } = this.#stopped;
    store.addEventListener('membership', () => this.#peersChanged(), { signal });
    // The next attempt then fails for good, and no timer keeps a process alive.
    signal.addEventListener(
      'abort',
      onAbort([store.closed], () => this.#news()),
    );
  }

  /** Calls `attempt` when one of the keys changes at any owner, when a node arrives, or after the policy's delay. */
  schedule(keys: readonly string[], attempt: () => void): void {
    this.#attempt = attempt;
    const delay = this.#port.reachesKeeper() ? wakingRetryDelay : retryDelay;
    this.#attemptIn(this.#hasNews ? gatherMs : delay(this.#retries));
    this.#retries += 1;
    this.#watch(keys);
  }

  stop(): void {
    this.#attempt = undefined;
    this.#stopped.abort();
    clearTimeout(this.#timer);
    this.#watch([]);
  }

  #watch(keys: readonly string[]): void {
    for (const [key, unwatch] of this.#watches) if (!keys.includes(key) && this.#watches.delete(key)) unwatch();
    for (const key of keys)
      if (!this.#watches.has(key))
        this.#watches.set(
          key,
          this.#port.onChange(key, () => this.#news()),
        );
  }

  /** A node that has just arrived may still be reading its disk, so the quick retries begin anew. */
  #peersChanged(): void {
    const before = this.#reached;
    this.#reached = this.#port.reached();
    if (this.#reached.every((node) => before.includes(node))) return;
    this.#retries = 0;
    this.#news();
  }

  #news(): void {
    if (this.#attempt && !this.#hasNews) this.#attemptIn(gatherMs);
    this.#hasNews = true;
  }

  #attemptIn(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const attempt = this.#attempt;
      this.#attempt = undefined;
      this.#hasNews = false;
      attempt?.();
    }, ms);
  }
}
