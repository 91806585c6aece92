/**
 * Lets the reads of one turn share a transaction ([STO-19]), which costs a browser several times as much as a read.
 * The invariant: a read fails only if it fails in a transaction of its own. One damaged record aborts all reads of a shared one.
 */
import type { Found, Read } from '../../core/storage.ts';
import type { Damage } from './damage.ts';
import { beginReading, type Reading, readKey } from './records.ts';
import type { Database } from './schema.ts';

interface Shared {
  readonly database: Database;
  readonly transaction: Reading;
  reads: number;
}

export class SharedReads {
  #shared: Shared | undefined;

  async read(database: Database, read: Read, damage: Damage): Promise<Found> {
    const shared = this.#shared?.database === database ? this.#shared : this.#begin(database);
    shared.reads += 1;
    try {
      return await readKey(shared.transaction, read, damage);
    } catch (error) {
      if (shared.reads === 1) throw error;
      return readKey(beginReading(database), read, damage);
    }
  }

  #begin(database: Database): Shared {
    this.#shared = { database, transaction: beginReading(database), reads: 0 };
    // Only reads that were asked for before this moment take part. A later one must see later writes.
    queueMicrotask(() => {
      this.#shared = undefined;
    });
    return this.#shared;
  }
}
