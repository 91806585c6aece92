/**
 * The reads that the disk has not answered yet ([STO-2]). The invariants: a read is answered with the stored data, however long it
 * takes, or as lost if it cannot be read though the database can. Only failed reads are repeated, since a slow disk would get slower.
 */
import type { StoragePort } from '../api/ports.ts';
import type { Found, Read } from '../core/storage.ts';
import { readInPieces, soundFound } from './damaged-records.ts';
import type { Deadlines } from './deadlines.ts';

/** Milliseconds until failed reads are repeated. */
const readAgain = 1000;

/** After this many tries, the data is read piece by piece. */
const readTries = 5;

interface Asked {
  readonly read: Read;
  tries: number;
}

interface Handlers {
  read(id: number, found: Found): void;
  /** `isLasting`: reading piece by piece has failed as well. */
  failed(error: unknown, isLasting: boolean): void;
}

export class DiskReads {
  readonly #storage: StoragePort;
  readonly #deadlines: Deadlines;
  readonly #handlers: Handlers;
  readonly #asked = new Map<number, Asked>();
  /** Reads that wait to be repeated, together. */
  #failed: Asked[] = [];
  /** The opening of the database that is asked. Answers of earlier openings are ignored. Undefined: none is open. */
  #opening: symbol | undefined;

  constructor(storage: StoragePort, deadlines: Deadlines, handlers: Handlers) {
    this.#storage = storage;
    this.#deadlines = deadlines;
    this.#handlers = handlers;
  }

  /** This database answers the read, or the next one. */
  add(read: Read): void {
    const asked = { read, tries: 0 };
    this.#asked.set(read.id, asked);
    this.#ask(asked);
  }

  /** A database is open: it gets all reads that have no answer yet. */
  opened(): void {
    this.#opening = Symbol('opening');
    this.#failed = [];
    for (const asked of this.#asked.values()) this.#ask(asked);
  }

  lost(): void {
    this.#opening = undefined;
  }

  /** Drops all reads. */
  close(): void {
    this.lost();
    this.#asked.clear();
  }

  #ask(asked: Asked): void {
    const opening = this.#opening;
    if (opening === undefined) return;
    const { read } = asked;
    asked.tries += 1;
    this.#find(asked).then(
      (found) => {
        if (opening === this.#opening && this.#asked.delete(read.id)) this.#handlers.read(read.id, found);
      },
      (error: unknown) => {
        if (opening === this.#opening) this.#notRead(asked, error);
      },
    );
  }

  /** If a storage throws at once, or gives an invalid answer, the read has failed as well. */
  async #find({ read, tries }: Asked): Promise<Found> {
    return soundFound(await (tries > readTries ? readInPieces(this.#storage, read) : this.#storage.read(read)));
  }

  /** If the answer said that the value is missing, the node would drop it. So the read is repeated. */
  #notRead(asked: Asked, error: unknown): void {
    this.#failed.push(asked);
    // Later failures are repeated together with this one. Otherwise further failures would put off the repetition for ever.
    if (this.#failed.length === 1) {
      this.#deadlines.set('read again', this.#deadlines.now() + readAgain, () => {
        for (const each of this.#failed.splice(0)) this.#ask(each);
      });
    }
    this.#handlers.failed(error, asked.tries > readTries);
  }
}
