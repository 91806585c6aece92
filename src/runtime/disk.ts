/**
 * The driver's side of StoragePort ([STO-2]): writes in flight, and opening again after a loss. The
 * invariants: each write ends exactly once, and as complete only if storage said so. Every write of a lost
 * database has ended before the next `opened`. Stored data that is not sound counts as lost ([STO-14]).
 */

import { StorageFailure, type StoragePort, type Stored } from '../api/ports.ts';
import { isSlowDisk, slowDiskMessage } from '../api/slow-disk.ts';
import { backoff } from '../core/basics/backoff.ts';
import { diskTimeoutMs, type Found, type Read, type StoredEntries, type WriteBatch } from '../core/storage.ts';
import type { DriverAlarms } from './alarms.ts';
import { type FoundDamage, soundEntries, soundStored } from './damaged-records.ts';
import type { Deadlines } from './deadlines.ts';
import { DiskLoading } from './disk-loading.ts';
import { DiskReads } from './disk-reads.ts';
import type { LateStart } from './late-start.ts';
import { type PrefixReader, readPrefix } from './prefix-reading.ts';

export interface DiskHandlers {
  opened(stored: Stored): void;
  /** Further stored entries. `more`: others follow. `completes`: all keys of this prefix have come. */
  entries(entries: StoredEntries, more: boolean, completes?: string): void;
  /** `isClosed`: the database that refused the write is closed, and is being opened again. */
  ended(write: number, complete: boolean, isClosed?: boolean): void;
  committed?(batch: WriteBatch): void;
  read(id: number, found: Found): void;
  /** The database that was opened again is a new one. The host's notes on the old one may be gone, too ([STO-6]). */
  cleared(): void;
  isKeeper?(): boolean;
  readonly damage?: FoundDamage | undefined;
}

/** The backoff between attempts to open again. The first attempt is made at once. */
const reopenMs = { least: 100, most: 10_000 };

/**
 * If a database refuses work, and does not say that space is missing, it is opened again after this long without a completed
 * write. The time doubles until a write is completed.
 */
const refusingMs = { least: 1000, most: 30_000 };

/** If no write under way ends within this many ms, the disk counts as slow. */
const stalledMs = 3000;

/** Turns an error that a storage throws at once into a rejection. */
function asPromise<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return Promise.resolve(ask());
  } catch (error) {
    return Promise.reject(error);
  }
}

export class DriverDisk {
  readonly #storage: StoragePort;
  readonly #deadlines: Deadlines;
  readonly #alarms: DriverAlarms;
  readonly #handlers: DiskHandlers;
  #state: 'new' | 'open' | 'lost' | 'closed' = 'new';
  /** Counts openings. Answers of earlier ones are ignored. */
  #generation = 0;
  /** The store id of the database that was opened last. */
  #storeId = '';
  /** Attempts to open again since a write was last completed. */
  #attempts = 0;
  /** How often the database was opened again because it refused work, since a write was last completed. */
  #forcedReopens = 0;
  /** Whether the timer for the next such opening runs. */
  #isReopenDue = false;
  /** How often in a row the entries could be read only in part. */
  #partialReads = 0;
  #loading: DiskLoading | undefined;
  /** The entries that stay on disk until the node asks for them ([WAKE-1]). */
  #deferred: Stored['rest'];
  /** Set while the node has yet to start. */
  #early: { readonly lateStart: LateStart; readonly stored: Stored } | undefined;
  /** How many records of this opening were damaged. */
  #damaged = 0;
  readonly #writes = new Set<number>();
  readonly #reads: DiskReads;

  constructor(storage: StoragePort, deadlines: Deadlines, alarms: DriverAlarms, handlers: DiskHandlers) {
    this.#storage = storage;
    this.#deadlines = deadlines;
    this.#alarms = alarms;
    this.#handlers = handlers;
    handlers.damage?.onFound(() => this.#leftOut(0));
    this.#reads = new DiskReads(storage, deadlines, {
      read: (id, found) => handlers.read(id, found),
      failed: (error, isLasting) => {
        const generation = this.#generation;
        this.#reportFailure(generation, error);
        if (isLasting) this.#reopenUnlessWritesResume(generation, error);
      },
    });
  }

  /** The first opening. Unlike later ones, it is not retried. */
  async open(): Promise<Stored> {
    const stored = await this.#openStorage()
      .then((opened) => this.#validate(opened))
      .catch((error: unknown) => Promise.reject(StorageFailure.of(error)));
    if (this.#isClosed()) {
      await this.#storage.close();
      throw new StorageFailure('lost', 'it was closed while it was opening');
    }
    this.#state = 'open';
    this.#reads.opened();
    this.#storeId = stored.storeId;
    return stored;
  }

  /** Rejects after `diskTimeoutMs` without progress. If the database opens later all the same, it is closed, unless another opening has begun. */
  #openStorage(): Promise<Stored> {
    const generation = ++this.#generation;
    return new Promise((resolve, reject) => {
      const tooLate = (): void => {
        reject(
          new StorageFailure(
            'failed',
            `the database did not open (no answer for ${diskTimeoutMs / 1000} s): ${restart}`,
          ),
        );
        opening.then(() => this.#closeLate(generation)).catch(() => undefined);
      };
      const restartWait = (): void => {
        if (generation === this.#generation)
          this.#deadlines.set('open', this.#deadlines.now() + diskTimeoutMs, tooLate);
      };
      restartWait();
      const onLost = (): void => this.#lose(generation, 'the database was closed');
      const opening = asPromise(() => this.#storage.open(onLost, restartWait));
      opening
        .then(resolve, (error: unknown) => reject(StorageFailure.of(error)))
        .finally(() => {
          if (generation === this.#generation) this.#deadlines.clear('open');
        });
    });
  }

  async #closeLate(generation: number): Promise<void> {
    if (generation === this.#generation) await this.#storage.close();
  }

  /** Passes the batch to the storage port. The handler `ended` reports the result. */
  write(batch: WriteBatch): void {
    if (this.#state !== 'open') {
      this.#handlers.ended(batch.id, false, true);
      return;
    }
    const generation = this.#generation;
    this.#writes.add(batch.id);
    if (this.#writes.size === 1) this.#watchWrites();
    asPromise(() => this.#storage.write(batch)).then(
      () => {
        if (!this.#endWrite(batch.id)) return;
        this.#attempts = 0;
        this.#forcedReopens = 0;
        this.#isReopenDue = false;
        this.#deadlines.clear('refusing');
        this.#alarms.clear('storage-full', 'storage-failed');
        this.#handlers.committed?.(batch);
        this.#handlers.ended(batch.id, true);
      },
      (error: unknown) => {
        if (!this.#endWrite(batch.id)) return;
        this.#handlers.ended(batch.id, false, StorageFailure.of(error).kind === 'lost');
        this.#reportFailure(generation, error);
        // Each opening of a keeper's disk makes its tabs retry, which would keep the room awake. The next wake opens it anyway ([RETRY-5]).
        if (!this.#handlers.isKeeper?.()) this.#reopenUnlessWritesResume(generation, error);
      },
    );
  }

  get isCommitting(): boolean {
    return this.#writes.size > 0;
  }

  /** Takes the write off the list. Returns false if it had ended before, because its database was lost. */
  #endWrite(write: number): boolean {
    if (!this.#writes.delete(write)) return false;
    this.#watchWrites();
    return true;
  }

  /** Restarts the wait for the next write to end. Silence only raises an alarm: the writes may yet complete. */
  #watchWrites(): void {
    if (this.#alarms.list().some(isSlowDisk)) this.#alarms.clear('slow');
    const slowAt = this.#writes.size > 0 ? this.#deadlines.now() + stalledMs : Number.POSITIVE_INFINITY;
    this.#deadlines.set('slow disk', slowAt, () => this.#alarms.raise('slow', slowDiskMessage));
  }

  read(read: Read): void {
    if (this.#state !== 'closed') this.#reads.add(read);
  }

  /** From here on, nothing is reported. */
  async close(): Promise<void> {
    const asked = this.#generation > 0;
    this.#state = 'closed';
    this.#writes.clear();
    this.#reads.close();
    if (asked) await this.#storage.close();
  }

  destroy(): Promise<void> {
    return this.#storage.destroy();
  }

  /**
   * A record that is left out stays on disk until its key is written again. A
   * mended history is written at once, since nothing else may write it for long.
   */
  async #validate(found: Stored): Promise<Stored> {
    this.#alarms.clear('records-lost', 'history-mended', 'storage-cleared');
    this.#damaged = 0;
    this.#loading = undefined;
    this.#deferred = undefined;
    const { stored, unsound } = await soundStored(
      found,
      this.#leftOut,
      (key) => this.#loading?.hasDelivered(key) === true,
    );
    this.#leftOut(0);
    if (unsound > 0) {
      this.#alarms.raise(
        'history-mended',
        `this tab's membership history had invalid events (${unsound} of them), which were skipped: ` +
          "check the ring's members and settings, and correct any that are wrong",
      );
      const generation = this.#generation;
      const write = { kind: 'history', history: stored.history } as const;
      this.#storage
        .write({ id: 0, writes: [write], strict: true })
        .catch((error) => this.#reportFailure(generation, error));
    }
    return stored;
  }

  readonly #leftOut = (records: number): void => {
    this.#damaged += records;
    const count = this.#damaged + (this.#handlers.damage?.count ?? 0);
    if (count > 0 && !this.#isClosed()) this.#alarms.raise('records-lost', `${count} ${damaged}`);
  };

  /** The user knows of all losses so far. */
  async dismissLoss(): Promise<void> {
    this.#damaged = 0;
    this.#alarms.clear('records-lost', 'storage-cleared');
    await this.#handlers.damage?.dismiss();
  }

  /** Until the node starts, only lists are read. */
  showBefore(lateStart: LateStart, stored: Stored): void {
    this.#early = { lateStart, stored };
    this.#loading?.expectNode(lateStart.ended);
    void lateStart.ended.then(() => {
      this.#early = undefined;
    });
  }

  /** A list waits for the keys of this prefix. */
  readFirst(prefix: string, reader: PrefixReader): void {
    if (this.#state !== 'open') return;
    const reading = this.#loading?.readFirst(prefix, reader);
    if (!this.#early?.lateStart.isPending) return;
    const { lateStart, stored } = this.#early;
    const ofList = stored.entries.filter(([key]) => key.startsWith(prefix));
    // A small database has come whole with the opening.
    const shown = stored.rest ? reading : readPrefix(this.#storage, () => [ofList], reader);
    if (shown) void lateStart.awaitList(shown);
    else lateStart.now();
  }

  defer(rest: AsyncIterable<StoredEntries>): void {
    this.#deferred = rest;
  }

  /** Reads the deferred entries of a prefix. If that is empty or cannot be read, all entries follow. */
  async readDeferred(prefix: string): Promise<void> {
    const rest = this.#deferred;
    if (rest === undefined) return;
    const entries = prefix === '' ? undefined : await this.#entriesOf(prefix).catch(() => undefined);
    if (this.#deferred !== rest || this.#state !== 'open') return;
    if (entries) return this.#handlers.entries(entries, true, prefix);
    this.#deferred = undefined;
    await this.readRest(rest);
  }

  async #entriesOf(prefix: string): Promise<StoredEntries | undefined> {
    if (this.#storage.readPrefix === undefined) return undefined;
    const pages: StoredEntries[] = [];
    for await (const page of this.#storage.readPrefix(prefix)) pages.push(await soundEntries(page, this.#leftOut));
    return pages.flat();
  }

  /** Reads the entries that follow an opening ([STO-7]), until this database is lost. Then the next one is read from its beginning. */
  async readRest(rest: AsyncIterable<StoredEntries>, hasHolds = false): Promise<void> {
    const generation = this.#generation;
    const storage = this.#storage;
    this.#loading = new DiskLoading({
      storage,
      sound: (entries) => soundEntries(entries, this.#leftOut),
      deliver: (entries, completes) => {
        if (this.#isCurrent(generation)) this.#handlers.entries(entries, true, completes);
        return this.#isCurrent(generation);
      },
    });
    if (hasHolds && storage.readPrefix && generation === 1) this.#loading.expectList(this.#deadlines);
    try {
      await this.#loading.readRest(rest);
      if (!this.#isCurrent(generation)) return;
      this.#partialReads = 0;
      this.#handlers.entries([], false);
    } catch (error) {
      const { kind, message } = StorageFailure.of(error);
      // Entries may stay unreadable while writes are completed all the same.
      const wait = kind === 'lost' ? 0 : backoff(refusingMs, this.#partialReads++);
      if (wait === 0) this.#lose(generation, message);
      else this.#deadlines.set('read rest', this.#deadlines.now() + wait, () => this.#lose(generation, message));
    }
  }

  /** `close` may be called while an answer is awaited. */
  #isClosed(): boolean {
    return this.#state === 'closed';
  }

  #isCurrent(generation: number): boolean {
    return generation === this.#generation && this.#state === 'open';
  }

  #reportFailure(generation: number, error: unknown): void {
    const { kind, message } = StorageFailure.of(error);
    if (kind === 'lost') {
      this.#lose(generation, message);
    } else if (kind === 'full') {
      this.#alarms.raise(
        'storage-full',
        'the disk or the quota is full: this tab stores nothing new until space is freed',
      );
    } else {
      this.#alarms.raise(
        'storage-failed',
        `a database operation failed (${message}): none of its writes were acknowledged`,
      );
    }
  }

  /** If a database refuses work though there is space, its connection may be broken, and no event says so. */
  #reopenUnlessWritesResume(generation: number, error: unknown): void {
    const { kind, message } = StorageFailure.of(error);
    if (kind === 'full' || this.#isReopenDue || !this.#isCurrent(generation)) return;
    this.#isReopenDue = true;
    const wait = backoff(refusingMs, this.#forcedReopens++);
    this.#deadlines.set('refusing', this.#deadlines.now() + wait, () => {
      // The wait is over already.
      this.#attempts = 0;
      this.#lose(generation, message);
    });
  }

  #lose(generation: number, reason: string): void {
    if (generation !== this.#generation || this.#state !== 'open') return;
    this.#state = 'lost';
    this.#reads.lost();
    this.#isReopenDue = false;
    this.#deadlines.clear('refusing');
    this.#alarms.raise(
      'storage-lost',
      `${reason}: this tab refuses writes and keeps trying to open its database again`,
    );
    const ended = [...this.#writes];
    this.#writes.clear();
    this.#watchWrites();
    for (const write of ended) this.#handlers.ended(write, false, true);
    this.#retry();
  }

  #retry(): void {
    const attempt = this.#attempts++;
    const wait = attempt === 0 ? 0 : backoff(reopenMs, attempt - 1);
    if (wait === 0) this.#reopen();
    else this.#deadlines.set('reopen', this.#deadlines.now() + wait, () => this.#reopen());
  }

  #reopen(): void {
    this.#openStorage()
      .then((opened) => this.#validate(opened))
      .then(
        (opened) => this.#reopened(opened),
        (error: unknown) => {
          if (this.#state !== 'lost') return;
          // After its network process has died, an older WebKit opens no database until the page is loaded again ([STO-6]).
          const { message } = StorageFailure.of(error);
          this.#alarms.raise(
            'storage-lost',
            `the database cannot be reopened (${message}), and this tab refuses writes: reload the page`,
          );
          this.#retry();
        },
      );
  }

  #reopened(opened: Stored): void {
    if (this.#state !== 'lost') {
      // The store was closed meanwhile, so the new database is closed, too. No caller is left to hear of a failure.
      this.#storage.close().catch(() => undefined);
      return;
    }
    this.#state = 'open';
    this.#alarms.clear('storage-lost', 'storage-full');
    // Only the next write shows whether the database takes work again.
    if (this.#forcedReopens === 0) this.#alarms.clear('storage-failed');
    if (opened.storeId !== this.#storeId) {
      this.#alarms.raise('storage-cleared', cleared);
      this.#handlers.cleared();
    }
    this.#storeId = opened.storeId;
    this.#handlers.opened(opened);
    this.#reads.opened();
  }
}

const cleared =
  'This tab’s stored data was deleted, by a user or by the browser. The tab continues with an empty database, and recovers the data that ' +
  'other tabs have. Check whether any data that was only in this browser is missing.';

const damaged =
  "of this tab's records are damaged and were skipped: they will be recovered from other tabs that have copies";

/** The advice for a database that does not answer. */
const restart = 'close other tabs of this page, or restart the browser, then open the page again';
