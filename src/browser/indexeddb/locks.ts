/**
 * Locks for a page that has no Web Locks, since it came by plain http ([ID-1]). A lock is a database that is
 * held open. It is deleted only when no tab has it open, and the browser closes the databases of a tab when
 * that ends, however it ends. The invariant: a tab that has deleted the database, and has then made it, is
 * alone with it. This needs no clock and no heartbeat: a tab that was frozen for hours still has its locks.
 *
 *   delete ──no tab has it open──▶ make ──▶ held, until it is closed, or the tab ends
 *      └──blocked, or no word──▶ another tab holds it
 *
 * A blocked deletion cannot be cancelled, and a second deletion queues behind it without any event. So a tab also asks the
 * other tabs. An answer proves that the lock is held; silence proves nothing.
 */

import { deleteDB, type IDBPDatabase, openDB } from 'idb';
import { sleep } from '../../async/sleep.ts';

/** Milliseconds without an event after which a tab passes over a lock that it never had: a frozen tab is not told of a deletion. */
const silentMs = 2000;

/** Milliseconds that other tabs get to name their locks. A silent one may hold the lock all the same. */
const rollCallMs = 150;

/** Milliseconds before a lock that the browser has closed is asked for once more. */
const againMs = 100;

const channelName = 'tabring/locks';

/** A node's own database has the name of its lock. */
const databaseOf = (name: string): string => `lock of ${name}`;

interface Deletion {
  /** True if no tab has the database open. It waits for as long as one has. */
  readonly done: Promise<boolean>;
  /** False, as soon as a tab is known to have it open. */
  readonly blocked: Promise<boolean>;
}

/** The part of a LockManager that is used. */
export class DatabaseLocks {
  readonly #held = new Set<string>();
  /** Deletions under way: one for each name is enough, however many callers wait for it. */
  readonly #deletions = new Map<string, Deletion>();
  /** Locks that the browser has closed, while they are taken again: false if another tab has the lock. */
  readonly #retaken = new Map<string, Promise<boolean>>();
  #answering: BroadcastChannel | undefined;

  /**
   * As `navigator.locks.request`. Rejects with an AbortError if the lock is lost.
   * With both `ifAvailable` and `signal`, it waits for proof that the lock is free or held, until the signal aborts ([ID-4]).
   */
  async request<R>(name: string, options: LockOptions, granted: (lock: Lock | null) => R): Promise<Awaited<R>> {
    const database = await this.#take(name, options);
    if (database === undefined) return await granted(null);
    this.#retaken.delete(name);
    this.#setHeld(name, true);
    const released = new AbortController();
    try {
      const lost = this.#rejectWhenLost(name, database, released.signal);
      return await Promise.race([granted({ name, mode: 'exclusive' }), lost]);
    } finally {
      released.abort();
      this.#setHeld(name, false);
    }
  }

  /** The locks that the tabs of this profile say that they hold. */
  async query(): Promise<LockManagerSnapshot> {
    const names = new Set<string>();
    const asking = new BroadcastChannel(channelName);
    asking.addEventListener('message', ({ data }) => {
      if (Array.isArray(data)) for (const name of data) names.add(String(name));
    });
    asking.postMessage('who holds what?');
    await sleep(rollCallMs);
    asking.close();
    return { held: [...names].map((name) => ({ name })), pending: [] };
  }

  /** Whether the lock's database exists, so that a tab may hold the lock. Releasing a lock deletes its database. */
  async isKnown(name: string): Promise<boolean> {
    try {
      return (await indexedDB.databases()).some((database) => database.name === databaseOf(name));
    } catch {
      return false;
    }
  }

  /**
   * The page is back from the back/forward cache. Resolves once the lock is known to be still held, and rejects if
   * another tab has it. If the browser has closed the lock's database, it says so before the page's first timer.
   */
  async renew(name: string): Promise<void> {
    await sleep(0);
    if ((await this.#retaken.get(name)) === false) throw taken(name);
  }

  async #take(name: string, { ifAvailable = false, signal }: LockOptions): Promise<IDBPDatabase | undefined> {
    // Without either option, the caller waits for as long as it takes.
    const patience = signal ?? (ifAvailable ? AbortSignal.timeout(silentMs) : new AbortController().signal);
    const impatient = new Promise<boolean>((resolve) => {
      patience.addEventListener('abort', () => resolve(false), { once: true });
    });
    while (!patience.aborted) {
      const { done, blocked } = this.#delete(name);
      const isFree = await Promise.race(
        ifAvailable ? [done, blocked, this.#falseIfAnnounced(name), impatient] : [done, impatient],
      );
      if (!isFree) return undefined;
      const database = await createLockDatabase(name);
      if (database !== undefined) return database;
    }
    return undefined;
  }

  /** False if a tab says that it holds the lock. Otherwise it never resolves. */
  async #falseIfAnnounced(name: string): Promise<boolean> {
    const { held = [] } = await this.query();
    return held.some((lock) => lock.name === name) ? false : new Promise(() => undefined);
  }

  #delete(name: string): Deletion {
    const underWay = this.#deletions.get(name);
    if (underWay !== undefined) return underWay;
    let block = (): void => undefined;
    const blocked = new Promise<boolean>((resolve) => {
      block = () => resolve(false);
    });
    const done = deleteDB(databaseOf(name), { blocked: () => block() })
      .then(() => true)
      .finally(() => this.#deletions.delete(name));
    done.catch(() => undefined);
    this.#deletions.set(name, { done, blocked });
    return { done, blocked };
  }

  /**
   * Rejects when another tab has the lock. The browser closes a database under a tab when the site's
   * data are cleared. Then the lock is taken again at once, if possible. A released lock leaves nothing.
   */
  async #rejectWhenLost(name: string, first: IDBPDatabase, released: AbortSignal): Promise<never> {
    for (let database: IDBPDatabase | undefined = first; database;) {
      if (!(await isClosed(database, released))) {
        database.close();
        this.#delete(name);
        return new Promise(() => undefined);
      }
      // This tab must not answer its own question.
      this.#setHeld(name, false);
      const taking = this.#takeAgain(name, released);
      this.#retaken.set(
        name,
        taking.then((other) => other !== undefined),
      );
      database = await taking;
      if (database && !released.aborted) this.#setHeld(name, true);
    }
    throw taken(name);
  }

  /** While the browser clears the site's data, it makes no database for any tab: that does not say which tab has the lock. */
  async #takeAgain(name: string, released: AbortSignal): Promise<IDBPDatabase | undefined> {
    while (!released.aborted) {
      try {
        return await this.#take(name, { ifAvailable: true, signal: released });
      } catch {
        await sleep(againMs);
      }
    }
    return undefined;
  }

  #setHeld(name: string, isHeld: boolean): void {
    if (isHeld) this.#held.add(name);
    else this.#held.delete(name);
    if (this.#held.size === 0) {
      this.#answering?.close();
      this.#answering = undefined;
    } else this.#answering ??= this.#answerQueries();
  }

  #answerQueries(): BroadcastChannel {
    const answering = new BroadcastChannel(channelName);
    answering.addEventListener('message', ({ data }) => {
      if (!Array.isArray(data)) answering.postMessage([...this.#held]);
    });
    return answering;
  }
}

const taken = (name: string): DOMException => new DOMException(`another tab has ${name}`, 'AbortError');

/** Undefined if another tab was faster. */
async function createLockDatabase(name: string): Promise<IDBPDatabase | undefined> {
  let isNew = false;
  const database = await openDB(databaseOf(name), 1, {
    upgrade() {
      isNew = true;
    },
  });
  if (isNew) return database;
  database.close();
  return undefined;
}

/** True when the browser has closed the database; false at the signal. */
function isClosed(database: IDBPDatabase, released: AbortSignal): Promise<boolean> {
  if (released.aborted) return Promise.resolve(false);
  return new Promise((resolve) => {
    database.addEventListener('close', () => resolve(true), { once: true });
    released.addEventListener('abort', () => resolve(false), { once: true });
  });
}
