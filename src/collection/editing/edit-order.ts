/**
 * The order of the edits of all collections of one store. An edit may wait for a schema, for its item's pause or last put, or in a backlog.
 * A store commits its requests in order. The invariant: a delete becomes a request only after all earlier writes have ([COLL-33]).
 */

/** The place of one edit in that order. */
export class Turn {
  readonly #order: EditOrder;
  readonly number: number;
  /** The number of a later delete of the item. This write then gets no put, and stands for the writes before that delete. */
  replacedAt: number | undefined;

  constructor(order: EditOrder, number: number) {
    this.#order = order;
    this.number = number;
  }

  /** Whether an earlier write has yet to leave. */
  get isEarly(): boolean {
    return this.#order.firstUnsent() < this.number;
  }

  /** No delete needs to wait for the edit any more. */
  end(): void {
    this.#order.remove(this);
  }

  /** The edit is a delete, which takes the place of these edits of its item. */
  replaces(earlier: readonly (Turn | undefined)[]): void {
    for (const turn of earlier) if (turn) turn.replacedAt = this.number;
    this.end();
  }
}

export class EditOrder {
  /** For each open collection, a function that sends all edits which can be sent. */
  readonly flushes = new Set<() => void>();
  /** The edits that have yet to leave, oldest first. */
  readonly #unsent = new Set<Turn>();
  readonly #waiters = new Set<() => void>();
  #count = 0;

  begin(): Turn {
    const turn = new Turn(this, ++this.#count);
    this.#unsent.add(turn);
    return turn;
  }

  remove(turn: Turn): void {
    if (!this.#unsent.delete(turn) || this.#waiters.size === 0) return;
    const waiters = [...this.#waiters];
    this.#waiters.clear();
    for (const wake of waiters) wake();
  }

  /** Calls `wake` once, when an edit leaves. Its put is not yet a request then, so `wake` must send nothing before the next microtask. */
  onProgress(wake: () => void): void {
    this.#waiters.add(wake);
  }

  /** Resolves when the edits made so far have left. Undefined if they have. */
  whenSent(): Promise<void> | undefined {
    const last = this.#count;
    const wait = async (): Promise<void> => {
      while (this.firstUnsent() <= last) await new Promise<void>((resolve) => this.onProgress(resolve));
    };
    return this.firstUnsent() <= last ? wait() : undefined;
  }

  /**
   * The number of the oldest write that a delete must wait for, or infinity. If an item moves from A to B and on to C, the write of B is
   * replaced by its delete. The delete of A then waits for the write of C.
   */
  firstUnsent(): number {
    const replaced: Turn[] = [];
    let reach = 0;
    for (const turn of this.#unsent) {
      if (turn.number > reach) this.#forget(replaced);
      if (turn.replacedAt === undefined) return (replaced[0] ?? turn).number;
      replaced.push(turn);
      reach = Math.max(reach, turn.replacedAt);
    }
    this.#forget(replaced);
    return Number.POSITIVE_INFINITY;
  }

  #forget(turns: Turn[]): void {
    for (const turn of turns.splice(0)) this.#unsent.delete(turn);
  }
}
