/**
 * StoragePort over IndexedDB ([STO-1], [STO-2]), one database for each node. schema.ts draws its object stores.
 *
 * The invariant: at most one commit is under way, until the page ends. A batch's promise resolves only after
 * the `complete` event of its transaction, and after all batches before it have ended. Only the
 * last opening counts: if `open` or `close` is called during an opening, its database is closed.
 *
 *   write write write ─► one group commit ─(the turn and the last transaction have ended)─► one transaction ─► complete
 */
import { openDB, unwrap } from 'idb';
import { StorageError } from '../../api/errors.ts';
import { StorageFailure, type StoragePort, type Stored } from '../../api/ports.ts';
import { abortable } from '../../async/abortable.ts';
import { withTimeout } from '../../async/timeout.ts';
import type { Found, Read, StoredEntries, WriteBatch } from '../../core/storage.ts';
import { deleteMarked } from './blocked.ts';
import { changeOf, commit } from './commit.ts';
import { Compactor } from './compactor.ts';
import { Damage } from './damage.ts';
import { Entries, readKey } from './keys.ts';
import { commitDropped, forgetLastCommits, LastCommits } from './last-commits.ts';
import { Log } from './log.ts';
import { convert } from './migrations/conversion.ts';
import { isUpgraded } from './migrations/reader.ts';
import { refuseBeforeUpgrade, upgrade } from './migrations/upgrade.ts';
import { readAll } from './opening.ts';
import { withDatabase } from './peek.ts';
import { Reserve } from './reserve.ts';
import { deletes } from './rows.ts';
import { databaseVersion } from './version.ts';
import { isFull } from './writing.ts';

/** Milliseconds that a tab with an earlier version gets to close the database. */
const blockedMs = 5000;
/** Milliseconds that a transaction gets to end when the database is closed. */
const closingMs = 2000;
/** Milliseconds that deleting a database may take. */
const deletingMs = 10_000;

/** The batches that share one transaction. */
interface GroupCommit {
  readonly batches: WriteBatch[];
  /** The end of the transaction that holds them. */
  readonly done: Promise<void>;
  /** Begins that transaction, although an earlier one may be under way. */
  hurry(): void;
}

/** Called before each opening but the first. `wasAway`: the page was in the back/forward cache since the one before. */
type BeforeReopen = (name: string, wasAway: boolean) => Promise<void>;

export class IdbStorage implements StoragePort {
  /** Counts the transactions that change keys. Another tab's read waits for one that has begun. */
  keyCommits = 0;
  readonly damage = new Damage();
  readonly #name: string;
  readonly #heir: IdbStorage | undefined;
  readonly #beforeReopen: BeforeReopen;
  #log: Log | undefined;
  #entries: Entries | undefined;
  #compactor: Compactor | undefined;
  #reserve = new Reserve();
  #lastCommits: LastCommits | undefined;
  /** Set from `pagehide` on. The page may get no further event, so a commit cannot wait for the one before, and gets a copy. */
  #isEnding = false;
  #hasOpened = false;
  #wasAway = false;
  #onLost: () => void = () => undefined;
  /** Aborts the latest opening, at the next `open` or at `close`. */
  #opening = new AbortController();
  /** The last transaction that was begun. */
  #transaction: IDBTransaction | undefined;
  /** Batches for the next transaction. */
  #nextCommit: GroupCommit | undefined;
  /** Resolves, never rejects, when all batches so far have ended. */
  #settled: Promise<unknown> = Promise.resolve();

  /** `heir`: gets the bytes of damaged records before `destroy` deletes them. */
  constructor(name: string, beforeReopen: BeforeReopen = async () => undefined, heir?: IdbStorage) {
    this.#heir = heir;
    this.#name = name;
    this.#beforeReopen = beforeReopen;
  }

  async open(onLost: () => void, onProgress?: () => void): Promise<Stored> {
    const closed = this.close();
    const controller = new AbortController();
    this.#opening = controller;
    let database: IDBDatabase | undefined;
    // Another tab may have had the database meanwhile: it is opened and read again.
    const comeBack = ({ persisted }: PageTransitionEvent): void => {
      this.#isEnding = false;
      this.#wasAway ||= persisted;
      if (persisted) this.#lose(database);
    };
    const end = (): void => {
      this.#isEnding = true;
      this.#lastCommits?.update();
      this.#nextCommit?.hurry();
    };
    globalThis.addEventListener?.('pageshow', comeBack, { signal: controller.signal });
    globalThis.addEventListener?.('pagehide', end, { signal: controller.signal });
    try {
      await closed;
      if (this.#hasOpened) await this.#beforeReopen(this.#name, this.#wasAway);
      this.#wasAway = false;
      database = await this.#connect(controller);
      controller.signal.throwIfAborted();
      const log = new Log(database, this.damage);
      log.onProgress = onProgress;
      this.#log = log;
      this.#reserve = new Reserve();
      this.#onLost = onLost;
      this.#entries = new Entries(log);
      const reading = readAsOwner(log, this.#entries);
      // `close` waits for it, as for a write.
      this.#settled = reading.catch(() => undefined);
      const opened = await reading;
      if (this.#log !== log) throw notOpen();
      this.#hasOpened = true;
      this.#lastCommits = new LastCommits(database, opened, () => this.#isEnding);
      // A database with an heir is about to be deleted.
      if (this.#heir === undefined && isUpgraded(database))
        this.#compactor = new Compactor(log, this.#reserve, () => {
          if (!log.isEmpty) this.#reserve.ensure();
          return convert(log);
        });
      return opened;
    } catch (error) {
      this.#forget(database);
      throw failure(error);
    }
  }

  /**
   * Rejects at once when the opening is aborted, and does not wait for an IndexedDB that may never answer.
   * If the disk refuses to upgrade the database, it opens as it is, and can be read ([STO-30]).
   */
  #connect(controller: AbortController, version = databaseVersion): Promise<IDBDatabase> {
    controller.signal.throwIfAborted();
    let database: IDBDatabase | undefined;
    let upgrading: { readonly from: number; readonly transaction: IDBTransaction } | undefined;
    let blocked: ReturnType<typeof setTimeout> | undefined;
    const opening = openDB(this.#name, version, {
      upgrade(old, from, _, transaction) {
        clearTimeout(blocked);
        transaction.done.catch(() => undefined);
        upgrading = { from, transaction: unwrap(transaction) };
        // The database was deleted after it had refused its upgrade.
        if (version < databaseVersion) transaction.abort();
        else upgrade(unwrap(old), upgrading.transaction, from);
      },
      blocked: () => {
        blocked = setTimeout(() => controller.abort(new StorageFailure('failed', heldOpen)), blockedMs);
      },
      // Another tab deletes the database, and must not have to wait for this one.
      blocking: () => this.#lose(database),
      terminated: () => this.#lose(database),
    });
    const opened = opening.then(
      (connected) => {
        database = unwrap(connected);
        if (controller.signal.aborted) database.close();
        return database;
      },
      (error: unknown) => {
        if (upgrading?.from) return this.#connect(controller, upgrading.from);
        throw upgrading?.transaction.error ?? error;
      },
    );
    return abortable(opened, controller.signal).finally(() => clearTimeout(blocked));
  }

  async write(batch: WriteBatch): Promise<void> {
    this.#nextCommit ??= this.#startCommit(this.#openLog());
    this.#nextCommit.batches.push(batch);
    if (this.#isEnding) this.#nextCommit.hurry();
    return this.#nextCommit.done;
  }

  async read(read: Read): Promise<Found> {
    // A read must find all earlier writes.
    await this.#settled;
    const log = this.#openLog();
    try {
      return await readKey(log, read, true);
    } catch (error) {
      throw this.#failureOf(log.database, error);
    }
  }

  readPrefix(prefix: string): AsyncIterable<StoredEntries> {
    if (this.#entries === undefined) throw failure(notOpen());
    return this.#entries.ofPrefix(prefix);
  }

  async close(): Promise<void> {
    this.#opening.abort(notOpen());
    this.#compactor?.stop();
    const database = this.#log?.database;
    await withTimeout<unknown>(closingMs, this.#settled, () => abort(this.#transaction));
    this.#forget(database);
  }

  /** Stores the bytes of the damaged records of another database, which is about to be deleted. */
  async takeOverDamage(name: string, damage: Damage): Promise<void> {
    const { database } = this.#openLog();
    await withDatabase(name, (other) => damage.handOver(other, database, this.damage));
  }

  async destroy(): Promise<void> {
    await this.close();
    await this.#heir?.takeOverDamage(this.#name, this.damage);
    const late = (): never => {
      throw new StorageFailure('failed', heldOpen);
    };
    await withTimeout(deletingMs, deleteMarked(this.#name), late).catch((error: unknown) => {
      throw failure(error);
    });
  }

  #openLog(): Log {
    if (this.#log === undefined) throw failure(notOpen());
    return this.#log;
  }

  /** Makes an empty group commit. It collects batches until all earlier transactions have ended, and is then committed. */
  #startCommit(log: Log): GroupCommit {
    const batches: WriteBatch[] = [];
    const before = this.#settled;
    let hurry = (): void => undefined;
    const mayBegin = new Promise<unknown>((resolve) => {
      hurry = () => resolve(undefined);
      void before.then(resolve);
    });
    const done = mayBegin.then(() => this.#commit(log, batches)).finally(() => before);
    this.#settled = done.catch(() => undefined);
    return { batches, done, hurry };
  }

  async #commit(log: Log, batches: readonly WriteBatch[]): Promise<void> {
    if (this.#log !== log) throw failure(notOpen());
    this.#nextCommit = undefined;
    try {
      if (!isUpgraded(log.database)) await refuseBeforeUpgrade(log.database);
      const change = changeOf(log, batches);
      const hasDeletes = change.rows.some(deletes);
      const hasKeys = change.rows.length > 0;
      if (hasKeys && !hasDeletes && this.#reserve.isMissing && !this.#isEnding) await this.#restoreReserve();
      const append = (): Promise<void> =>
        commit(log, change, (transaction) => {
          this.#transaction = transaction;
          if (hasKeys) this.keyCommits += 1;
        });
      const done = append().catch(async (error: unknown) => {
        if (!hasDeletes) throw error;
        // At the end of the page, a later commit may be in the log already.
        await this.#reserve.spend(error, () => (this.#isEnding ? Promise.reject(error) : append()));
      });
      this.#lastCommits?.add({ batches, number: log.lastNumber }, done);
      await done;
      if (hasKeys && this.#compactor) this.#reserve.ensure();
      this.#compactor?.committed(hasDeletes);
    } catch (error) {
      this.#compactor?.refused(error);
      throw this.#failureOf(log.database, error);
    }
  }

  async #restoreReserve(): Promise<void> {
    await this.#reserve.restore();
    // A later commit may have passed this one meanwhile.
    if (this.#isEnding) throw new StorageFailure('full', freeSpace);
  }

  /** Turns the error into a StorageFailure. If the connection takes no more transactions, it is lost, as after its `close` event. */
  #failureOf(database: IDBDatabase, error: unknown): StorageFailure {
    const failed = failure(error);
    if (failed.kind === 'lost') this.#lose(database);
    return this.#log?.database === database ? failed : new StorageFailure('lost', error);
  }

  #lose(database: IDBDatabase | undefined): void {
    if (this.#forget(database)) this.#onLost();
  }

  /** Closes the database, so that the requests that wait for it are refused. Returns whether it was the current one. */
  #forget(database: IDBDatabase | undefined): boolean {
    database?.close();
    if (database === undefined || this.#log?.database !== database) return false;
    this.#log = undefined;
    this.#entries = undefined;
    this.#lastCommits = undefined;
    this.#compactor?.stop();
    this.#nextCommit = undefined;
    this.#settled = Promise.resolve();
    return true;
  }
}

async function readAsOwner(log: Log, entries: Entries): Promise<Stored> {
  // Nobody was told that these commits are complete, so a disk that refuses them must still open.
  await commitDropped(log.database).catch(() => undefined);
  const opened = await readAll(log, entries, true);
  forgetLastCommits(log.database.name);
  return opened;
}

/** A transaction that does not end holds up all later ones, even those of the next connection. */
function abort(transaction: IDBTransaction | undefined): void {
  try {
    transaction?.abort();
  } catch {
    // It has ended.
  }
}

const heldOpen = 'another tab has this database open, and does not close it: close the other tabs of this page';

const freeSpace = 'free space on this device, then reload this page';

const newer = 'the database was written by a newer version of this page: reload this page to get that version';

const forbidden =
  'this browser does not let the page store data: allow cookies and site data, or leave the private window';

const notOpen = (): DOMException => new DOMException('the database is not open', 'InvalidStateError');

function failure(error: unknown): StorageFailure {
  if (error instanceof StorageFailure) return error;
  const { name, message }: { name?: unknown; message?: unknown } = Object(error);
  // Browsers leave the message of some errors empty.
  const cause = message === '' ? name : error;
  if (isFull(error)) return new StorageFailure('full', freeSpace);
  if (name === 'VersionError') return new StorageFailure('failed', new StorageError(newer, { reason: 'newer' }));
  // Chromium reports blocked site data as an UnknownError.
  if (name === 'SecurityError' || /denied permission/.test(String(message)))
    return new StorageFailure('failed', new StorageError(forbidden, { reason: 'forbidden' }));
  if (name === 'InvalidStateError' || name === 'NotFoundError') return new StorageFailure('lost', cause);
  return new StorageFailure('failed', cause);
}
