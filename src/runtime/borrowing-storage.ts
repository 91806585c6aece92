/**
 * A node's storage that leaves the chunks of files in the databases of other tabs, so that the device has them once ([ID-13]). The node
 * inherits a *borrowed* chunk with an empty value in place of its bytes. It then lists, reads and sends that chunk like any other.
 *
 * The invariant: the node's own database never names a value that it lacks. So a loan is only in memory, and the next opening makes it again.
 * The bytes move here when the node comes to owe the chunk to others, and before it deletes the lender's database.
 */
import type { StoragePort, Stored } from '../api/ports.ts';
import { withTimeout } from '../async/timeout.ts';
import { isChunk } from '../core/file-keys.ts';
import { type Dot, sameDot } from '../core/ids.ts';
import type { Entry, Found, Read, StoredEntries, Write, WriteBatch } from '../core/storage.ts';

type KeyWrite = Extract<Write, { kind: 'key' }>;
type Storage = Required<StoragePort>;

/** Reads a value from another database. Undefined if it is not there. */
export type FindValue = (key: string, dot: Dot) => Promise<Uint8Array | undefined>;

/** A borrowed chunk has one version. */
interface Loan {
  readonly entry: Entry;
  readonly dot: Dot;
}

/** In ms: how long the writes under way get when the storage closes. */
const closingMs = 2000;
/** In ms. If the other databases take longer to answer, a fetched chunk is stored. */
const checkMs = 500;

/** The node writes no other empty value. */
const lentIn = ({ values }: KeyWrite): Dot | undefined => values.find(([, { length }]) => length === 0)?.[0];

/** A chunk without a serial has come from another device. */
const fetchedIn = ({ key, entry, values }: KeyWrite): Dot | undefined =>
  isChunk(key) && entry?.heldOnly && !entry.serial && entry.live.length === 1 ? values[0]?.[0] : undefined;

export class BorrowingStorage implements Storage {
  readonly #own: Storage;
  readonly #find: FindValue;
  /** Has each key that was ever borrowed, from the call of its write on. */
  readonly #loans = new Map<string, Loan | undefined>();
  /** Resolves when the writes that concern loans have ended. Later work waits for that, and so keeps its order. */
  #turn: Promise<unknown> = Promise.resolve();
  #lapses = 0;
  /** Set while the node has yet to make its loans. It may then fetch a chunk that the device has, which becomes a loan as well. */
  checksFetched = false;

  /** `find` never rejects. */
  constructor(own: Storage, find: FindValue) {
    this.#own = own;
    this.#find = find;
  }

  /** How often the node has lost loans: a chunk was not found, or the database was opened again. */
  get lapses(): number {
    return this.#lapses;
  }

  async open(onLost: () => void, onProgress?: () => void): Promise<Stored> {
    if (this.#loans.size > 0) {
      this.#lapses += 1;
      // Writes that still wait fail, and must not reach the next database.
      await Promise.all([this.#own.close(), this.#turn]);
      this.#loans.clear();
    }
    return this.#own.open(onLost, onProgress);
  }

  write(batch: WriteBatch): Promise<void> {
    let concernsLoans = false;
    for (const write of batch.writes) {
      if (write.kind !== 'key') continue;
      if (lentIn(write) || (this.checksFetched && fetchedIn(write)))
        this.#loans.set(write.key, this.#loans.get(write.key));
      concernsLoans ||= this.#loans.has(write.key);
    }
    if (this.#loans.size === 0) return this.#own.write(batch);
    return concernsLoans
      ? this.#alone(() => this.#writeWithLoans(batch))
      : this.#turn.then(() => this.#own.write(batch));
  }

  async read(read: Read): Promise<Found> {
    if (this.#loans.size > 0) await this.#turn;
    const loan = this.#loans.get(read.key);
    if (loan === undefined) return this.#own.read(read);
    const value = await this.#find(read.key, loan.dot);
    // The bytes may have moved here meanwhile.
    if (this.#loans.get(read.key) === undefined) return this.read(read);
    if (value?.length !== loan.entry.live[0]?.size) this.#lapses += 1;
    const values = read.dots.map((dot) => (sameDot(dot, loan.dot) ? value : undefined));
    return { entry: read.withEntry ? loan.entry : undefined, values };
  }

  readPrefix(prefix: string): AsyncIterable<StoredEntries> {
    return this.#own.readPrefix(prefix);
  }

  async close(): Promise<void> {
    if (this.#loans.size > 0) await withTimeout<unknown>(closingMs, this.#turn, () => undefined);
    return this.#own.close();
  }

  destroy(): Promise<void> {
    return this.#own.destroy();
  }

  /** Stores the borrowed chunks that `find` has, durably. */
  async redeem(find: FindValue): Promise<void> {
    for (const key of [...this.#loans.keys()])
      await this.#alone(async () => {
        const loan = this.#loans.get(key);
        const value = loan && (await find(key, loan.dot));
        if (!loan || !value) return;
        const write: Write = { kind: 'key', key, entry: loan.entry, values: [[loan.dot, value]], drop: [] };
        await this.#own.write({ id: 0, writes: [write], strict: true });
        this.#loans.set(key, undefined);
      });
  }

  #alone(work: () => Promise<void>): Promise<void> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  async #writeWithLoans(batch: WriteBatch): Promise<void> {
    const changed = new Map<string, Loan | undefined>();
    const writes: Write[] = [];
    for (const write of batch.writes) {
      if (write.kind !== 'key' || !this.#loans.has(write.key)) {
        writes.push(write);
        continue;
      }
      const { loan, stored } = await this.#outcomeOf(
        write,
        (changed.has(write.key) ? changed : this.#loans).get(write.key),
      );
      changed.set(write.key, loan);
      if (stored) writes.push(stored);
    }
    await this.#own.write({ ...batch, writes });
    for (const [key, loan] of changed) this.#loans.set(key, loan);
  }

  async #foundElsewhere(write: KeyWrite): Promise<Dot | undefined> {
    const dot = fetchedIn(write);
    const value = dot && (await withTimeout(checkMs, this.#find(write.key, dot), () => undefined));
    return value?.length === write.entry?.live[0]?.size ? dot : undefined;
  }

  /** After the write, the chunk is either borrowed or stored. */
  async #outcomeOf(write: KeyWrite, before: Loan | undefined): Promise<{ loan?: Loan; stored?: KeyWrite }> {
    const { key, entry } = write;
    const dot = lentIn(write) ?? before?.dot ?? (await this.#foundElsewhere(write));
    if (!dot || !entry?.live.some((version) => sameDot(version.dot, dot))) return { stored: write };
    const isAlone = entry.live.length === 1;
    const value = isAlone && entry.heldOnly ? undefined : await this.#find(key, dot);
    if (isAlone && !value) return { loan: { entry, dot } };
    const others = write.values.filter(([, { length }]) => length > 0);
    return { stored: { ...write, values: value ? [...others, [dot, value]] : others } };
  }
}
