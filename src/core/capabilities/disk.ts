/** Reads from the node's storage, and the state of that storage. Writes go through the outbox. */
import type { Calls } from '../step/calls.ts';
import type { Outbox } from '../step/outbox.ts';
import type { Found, Read } from '../storage.ts';

export class Disk {
  /** Whether the disk has refused a write since it was closed, and is not open again yet ([STO-2]). */
  isClosed = false;
  /** By the id of a read, the callback that waits for storage to answer. */
  readonly #reads = new Map<number, (found: Found) => void>();
  readonly #out: Pick<Outbox, 'read'>;
  readonly #calls: Pick<Calls, 'nextId'>;

  constructor(out: Pick<Outbox, 'read'>, calls: Pick<Calls, 'nextId'>) {
    this.#out = out;
    this.#calls = calls;
  }

  /** Asks storage for a part of a key. If another storage is opened meanwhile, that one answers. */
  read(asked: Omit<Read, 'id'>, then: (found: Found) => void): void {
    const id = this.#calls.nextId();
    this.#reads.set(id, then);
    this.#out.read({ id, ...asked });
  }

  /** Storage has answered. */
  found(id: number, found: Found): void {
    const then = this.#reads.get(id);
    this.#reads.delete(id);
    then?.(found);
  }
}
