/**
 * The one count of this tab's writes that may be on no disk yet. The sync state, the page's question before it closes
 * and `close()` all follow it.
 */

interface Import {
  /** A new one each time that the import waits for its caller's loop. */
  pause: symbol | undefined;
}

interface Waiter {
  readonly calls: Set<object>;
  readonly resolve: () => void;
}

export class Saving {
  readonly #calls = new Set<object>();
  /** Those of the calls that Tabring has made of its own accord. */
  readonly #upkeep = new Set<object>();
  #isUpkeep = false;
  readonly #waiters = new Set<Waiter>();
  /** Imports, and documents with edits. The application can prolong them for ever, so nothing waits for their end. */
  #series = 0;
  readonly #imports = new Set<Import>();
  readonly #refused = new Set<object>();
  readonly #listeners = new Set<() => void>();

  get hasWrites(): boolean {
    return this.#calls.size + this.#series > 0;
  }

  /** Whether closing the page could lose something. The next visit repeats Tabring's own writes. */
  get hasWritesOfApplication(): boolean {
    return this.#calls.size - this.#upkeep.size + this.#series > 0;
  }

  /** Whether a document has edits that are too large to store ([YJS-4]). */
  get isRefusing(): boolean {
    return this.#refused.size > 0;
  }

  setRefused(document: object, isRefused: boolean): void {
    if (isRefused === this.#refused.has(document)) return;
    if (isRefused) this.#refused.add(document);
    else this.#refused.delete(document);
    this.#changed();
  }

  /** The call that `write` begins at once is Tabring's own, such as a compaction. */
  asUpkeep<T>(write: () => T): T {
    this.#isUpkeep = true;
    try {
      return write();
    } finally {
      this.#isUpkeep = false;
    }
  }

  /** Any object may stand for the call. */
  begin(call: object): void {
    const hadWrites = this.hasWritesOfApplication;
    this.#calls.add(call);
    if (this.#isUpkeep) this.#upkeep.add(call);
    this.#isUpkeep = false;
    if (!hadWrites) this.#changed();
  }

  end(call: object): void {
    this.#calls.delete(call);
    this.#upkeep.delete(call);
    for (const waiter of this.#waiters)
      if (waiter.calls.delete(call) && waiter.calls.size === 0 && this.#waiters.delete(waiter)) waiter.resolve();
    if (!this.hasWritesOfApplication) this.#changed();
  }

  async during<T>(write: () => Promise<T>): Promise<T> {
    const call = {};
    this.begin(call);
    try {
      return await write();
    } finally {
      this.end(call);
    }
  }

  /** Resolves when the calls that were made so far have ended. Undefined if there are none. */
  whenEnded(): Promise<void> | undefined {
    if (this.#calls.size === 0) return undefined;
    return new Promise((resolve) => this.#waiters.add({ calls: new Set(this.#calls), resolve }));
  }

  /** A series of writes begins or ends. */
  countSeries(change: 1 | -1): void {
    const hadWrites = this.hasWritesOfApplication;
    this.#series += change;
    if (hadWrites !== this.hasWritesOfApplication) this.#changed();
  }

  /** Counts an import, also while it reads its file. */
  async *importing<T>(outcomes: AsyncIterable<T>): AsyncGenerator<T, undefined> {
    const running: Import = { pause: undefined };
    this.#imports.add(running);
    this.countSeries(1);
    try {
      for await (const outcome of outcomes) {
        running.pause = Symbol();
        yield outcome;
        running.pause = undefined;
      }
    } finally {
      this.#imports.delete(running);
      this.countSeries(-1);
    }
  }

  /** Returns a test of whether each import has ended, or has paused ever since this call: the caller may be that import's loop. */
  importsAtRest(): () => boolean {
    const pauses = Array.from(this.#imports, ({ pause }) => pause);
    return () => [...this.#imports].every(({ pause }) => pause !== undefined && pauses.includes(pause));
  }

  /** Calls the listener when `hasWrites`, `hasWritesOfApplication` or `isRefusing` may have changed. */
  listen(listener: () => void): void {
    this.#listeners.add(listener);
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}
