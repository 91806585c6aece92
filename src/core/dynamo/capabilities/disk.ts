/**
 * Lets the parts of a node read from storage, though the core does no I/O. A read leaves as an effect of the step, and its callback runs in
 * the later step that brings the result. Writes go through the outbox (step/outbox.ts).
 */
import type { Calls } from '../../step/calls.ts';
import type { Outbox } from '../../step/outbox.ts';
import type { Found, Read } from '../../storage.ts';

export class Disk {
  /** Whether a write has failed because the database was closed, and it has not been reopened yet ([STO-2]). */
  isClosed = false;
  /** By the id of a read, the callback that waits for storage to answer. */
  readonly #reads = new Map<number, (found: Found) => void>();
  readonly #out: Pick<Outbox, 'read'>;
  readonly #calls: Pick<Calls, 'nextId'>;

  constructor(out: Pick<Outbox, 'read'>, calls: Pick<Calls, 'nextId'>) {
    this.#out = out;
    this.#calls = calls;
  }

  /** Asks storage for a key's entry or some of its values. If a lost database is replaced meanwhile, the new one answers. */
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
