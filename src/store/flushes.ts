/** The wait of a store that closes or leaves. The invariant: it does not end while the disk is saving the writes that were called before. */
import { abortable } from '../async/abortable.ts';

/** Sends what waits. Resolves when that has ended; undefined if there is nothing to wait for. */
export type Flush = () => Promise<unknown> | undefined;

/** In ms. If no write advances for this long, the writes without a receipt are left to the nodes that have got them. */
export const flushMs = 3000;
/** A single commit may take this many times as long. */
const periodsOfCommit = 4;

interface Disk {
  readonly closed: AbortSignal;
  readonly isCommitting: boolean;
}

export class Flushes {
  readonly #disk: Disk;
  readonly #flushes = new Set<Flush>();
  /** Aborts at the next progress. Set once the store waits. */
  #progress: AbortController | undefined;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  get isWaiting(): boolean {
    return this.#progress !== undefined;
  }

  /** Returns a function that removes the flush. */
  add(flush: Flush): () => void {
    this.#flushes.add(flush);
    return () => void this.#flushes.delete(flush);
  }

  /** A write of this store has reached a disk. */
  advanced(): void {
    this.#progress?.abort();
    this.#progress = undefined;
  }

  /** Calls `end` after the flushes: at once if none has anything to wait for. `signal` ends the wait early. */
  run(end: () => Promise<void>, signal?: AbortSignal): Promise<void> {
    const waits = [...this.#flushes].flatMap((flush) => flush() ?? []);
    if (waits.length === 0) return end();
    const flushed = abortable(Promise.all(waits), this.#disk.closed, signal).then(
      () => true,
      () => true,
    );
    return this.#whileAdvancing(flushed).then(end);
  }

  async #whileAdvancing(flushed: Promise<boolean>): Promise<void> {
    for (let periods = 0; periods < (this.#disk.isCommitting ? periodsOfCommit : 1);) {
      this.#progress ??= new AbortController();
      const progress = this.#progress.signal;
      // Unlike a timer, this signal also aborts while a test's fake clock stands still.
      if (await abortable(flushed, progress, AbortSignal.timeout(flushMs)).catch(() => false)) return;
      periods = progress.aborted ? 0 : periods + 1;
    }
  }
}
