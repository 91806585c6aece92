/** Reads the entries that an opening has left on the disk ([STO-7]). The invariant: while a list's prefix is read, the rest waits. */
import { nextTask } from '../async/next-task.ts';
import type { StoredEntries } from '../core/storage.ts';
import type { Deadlines } from './deadlines.ts';

interface Database {
  /** Undefined if the storage cannot read by prefix. */
  readPrefix(prefix: string): AsyncIterable<StoredEntries> | undefined;
  /** Passes entries to the node. `completes`: all keys of this prefix have come. Returns false if the database is lost or closed. */
  deliver(entries: StoredEntries, completes?: string): boolean;
}

/** In ms. Most applications have opened their first list by then. */
const firstListMs = 200;

export class DiskLoading {
  readonly #database: Database;
  readonly #prefixes: string[] = [];
  /** The work that the rest waits for. */
  readonly #ahead = new Set<Promise<void>>();
  #listOpened = (): void => undefined;
  #isOver = false;

  constructor(database: Database) {
    this.#database = database;
  }

  /** Lets the rest wait a moment for the application to name a prefix. */
  expectList(deadlines: Deadlines): void {
    this.#putAhead(
      new Promise((resolve) => {
        this.#listOpened = resolve;
        deadlines.set('first list', deadlines.now() + firstListMs, resolve);
      }),
    );
  }

  /** Rejects if the database cannot be read. */
  async readRest(rest: AsyncIterable<StoredEntries>): Promise<void> {
    for (const work of this.#ahead) await work;
    for await (const entries of rest) {
      if (!this.#database.deliver(entries)) break;
      for (const work of this.#ahead) await work;
    }
    this.#isOver = true;
  }

  /** If the prefix cannot be read, its entries come with the rest. */
  readFirst(prefix: string): void {
    if (this.#isOver || this.#prefixes.some((earlier) => prefix.startsWith(earlier))) return;
    this.#prefixes.push(prefix);
    this.#putAhead(this.#readPrefix(prefix));
    this.#listOpened();
  }

  async #readPrefix(prefix: string): Promise<void> {
    const { readPrefix, deliver } = this.#database;
    const pages = readPrefix(prefix);
    if (pages === undefined) return;
    for await (const entries of pages) if (this.#isOver || !deliver(entries)) return;
    if (!this.#isOver) deliver([], prefix);
    // The list shows before the rest goes on.
    await nextTask();
  }

  #putAhead(work: Promise<void>): void {
    const end = (): void => void this.#ahead.delete(settled);
    const settled = work.then(end, end);
    this.#ahead.add(settled);
  }
}
