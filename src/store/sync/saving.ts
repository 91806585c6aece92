/**
 * The writes of this tab that may be on no disk yet ([SYNC-15]). An *edit* is the user's work: a change of an item or a text, a file, or an
 * import. A *put* may also be housekeeping, such as a compaction, and is no reason to ask the user.
 */

export type WriteKind = 'edit' | 'put';

interface Import {
  /** A new one each time that the import waits for its caller's loop. */
  pause: symbol | undefined;
}

export class Saving {
  readonly #counts = { edit: 0, put: 0 };
  readonly #imports = new Set<Import>();
  readonly #listeners = new Set<() => void>();

  get hasEdits(): boolean {
    return this.#counts.edit > 0;
  }

  get hasWrites(): boolean {
    return this.hasEdits || this.#counts.put > 0;
  }

  /** A write begins or ends. */
  count(kind: WriteKind, change: 1 | -1): void {
    const before = this.#counts[kind];
    this.#counts[kind] += change;
    if (before === 0 || this.#counts[kind] === 0) for (const listener of this.#listeners) listener();
  }

  /** Counts an import as one edit, also while it reads its file. */
  async *importing<T>(outcomes: AsyncIterable<T>): AsyncGenerator<T, undefined> {
    const running: Import = { pause: undefined };
    this.#imports.add(running);
    this.count('edit', 1);
    try {
      for await (const outcome of outcomes) {
        running.pause = Symbol();
        yield outcome;
        running.pause = undefined;
      }
    } finally {
      this.#imports.delete(running);
      this.count('edit', -1);
    }
  }

  /** Returns a test of whether each import has ended, or has paused ever since this call: the caller may be that import's loop. */
  importsAtRest(): () => boolean {
    const pauses = Array.from(this.#imports, ({ pause }) => pause);
    return () => [...this.#imports].every(({ pause }) => pause !== undefined && pauses.includes(pause));
  }

  listen(listener: () => void): void {
    this.#listeners.add(listener);
  }
}
