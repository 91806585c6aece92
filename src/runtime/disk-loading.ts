/**
 * Reads the entries that an opening has left on the disk ([STO-7]), in the order in which a user needs them:
 *
 *   1. a list's prefix, for its watcher     2. the same entries, checked, for the node     3. the rest
 *
 * The invariant: while a list is in one of these steps, all work of the later steps waits.
 */
import type { StoragePort } from '../api/ports.ts';
import { nextTask } from '../async/next-task.ts';
import type { StoredEntries } from '../core/storage.ts';
import type { Deadlines } from './deadlines.ts';
import { type Pages, type PrefixReader, readPrefix } from './prefix-reading.ts';

interface Database {
  readonly storage: Pick<StoragePort, 'read' | 'readPrefix'>;
  /** Leaves out the damaged entries. */
  sound(entries: StoredEntries): Promise<StoredEntries>;
  /** Passes entries to the node. `completes`: all keys of this prefix have come. Returns false if the database is lost or closed. */
  deliver(entries: StoredEntries, completes?: string): boolean;
}

/** In ms. Most applications have opened their first list by then. */
const firstListMs = 200;

export class DiskLoading {
  readonly #database: Database;
  readonly #prefixes: string[] = [];
  /** The keys that the node has got in step 2. Step 3 leaves them out. */
  readonly #delivered = new Set<string>();
  /** The lists in step 1, and those in step 1 or 2. */
  readonly #showing = new WorkUnderWay();
  readonly #loading = new WorkUnderWay();
  #listOpened = (): void => undefined;
  #isOver = false;

  constructor(database: Database) {
    this.#database = database;
  }

  /** Lets the rest wait a moment for the application to name a prefix. */
  expectList(deadlines: Deadlines): void {
    this.#loading.add(
      new Promise<void>((resolve) => {
        this.#listOpened = resolve;
        deadlines.set('first list', deadlines.now() + firstListMs, resolve);
      }),
    );
  }

  /** Lets steps 2 and 3 wait for a node that starts late. */
  expectNode(started: Promise<void>): void {
    this.#showing.add(started);
    this.#loading.add(started);
  }

  /** Rejects if the database cannot be read. */
  async readRest(rest: AsyncIterable<StoredEntries>): Promise<void> {
    await this.#loading.ended();
    for await (const entries of rest) {
      if (!this.#database.deliver(entries)) break;
      await this.#loading.ended();
    }
    // The rest may have left out a list that has opened since its last part.
    await this.#loading.ended();
    this.#isOver = true;
    this.#delivered.clear();
  }

  hasDelivered(key: string): boolean {
    return this.#delivered.has(key);
  }

  /** Returns step 1, unless only the node can show the list. If the prefix cannot be read, its entries come with the rest. */
  readFirst(prefix: string, reader: PrefixReader): Promise<unknown> | undefined {
    const { storage } = this.#database;
    if (this.#isOver || !storage.readPrefix || this.#prefixes.some((earlier) => prefix.startsWith(earlier)))
      return undefined;
    this.#prefixes.push(prefix);
    const pages = readPrefix(storage, () => storage.readPrefix?.(prefix) ?? [], reader);
    this.#showing.add(pages);
    this.#loading.add(pages.then((read) => this.#load(prefix, read)));
    this.#listOpened();
    return pages;
  }

  async #load(prefix: string, pages: Pages): Promise<void> {
    const { sound, deliver } = this.#database;
    await this.#showing.ended();
    for await (const page of pages) {
      // The application draws its list, and may open the next one.
      await nextTask();
      await this.#showing.ended();
      const entries = await sound(page);
      if (this.#isOver || !deliver(entries)) return;
      for (const [key] of entries) this.#delivered.add(key);
    }
    if (!this.#isOver) deliver([], prefix);
  }
}

class WorkUnderWay {
  readonly #all = new Set<Promise<void>>();

  add(work: Promise<unknown>): void {
    const end = (): void => void this.#all.delete(settled);
    const settled = work.then(end, end);
    this.#all.add(settled);
  }

  /** Also waits for work that is added meanwhile. */
  async ended(): Promise<void> {
    for (const work of this.#all) await work;
  }
}
