/** Brings the changes of the log into the document. */
import { type Doc, type Transaction, transact } from 'yjs';
import type { Batches } from './batches.ts';
import { keepRemoved, settleRestores } from './concurrent-restores.ts';
import { extentOf } from './extent.ts';
import { applyAll } from './merge.ts';
import { seedUpdate } from './seed.ts';
import type { News, UpdateLog } from './update-log.ts';

export class Incoming {
  readonly #doc: Doc;
  readonly #log: UpdateLog;
  readonly #batches: Batches;
  readonly #origin: unknown;
  readonly #report: (error: unknown) => void;

  constructor(doc: Doc, log: UpdateLog, batches: Batches, origin: unknown, report: (error: unknown) => void) {
    this.#doc = doc;
    this.#log = log;
    this.#batches = batches;
    this.#origin = origin;
    this.#report = report;
  }

  take(added: News['added']): void {
    // These updates may complete changes of another provider, which then look like changes from the store.
    this.#batches.offerPending();
    const apply = (transaction: Transaction): void => {
      this.#apply(added);
      // Each reader makes these changes by itself. Like a seed, they are stored with the next edit.
      const settled = settleRestores(transaction, [this.#log]);
      if (settled) this.#batches.unkept([settled]);
    };
    try {
      if (added.length > 0) transact(this.#doc, apply, this.#origin, false);
    } catch (error) {
      // An observer of the application has thrown. The document has the updates.
      this.#report(error);
    }
  }

  /** Another provider, such as y-indexeddb, may bring a restore before the log does. */
  readonly afterTransaction = (transaction: Transaction): void => {
    if (!transaction.local && transaction.origin !== this.#origin) keepRemoved(transaction);
  };

  /** Shows the initial content. It is stored with the first edit ([YJS-13]). */
  seed(fill: (doc: Doc) => void): void {
    const update = seedUpdate(fill);
    this.#batches.unkept([extentOf(update)]);
    this.take([{ key: 'seed', update }]);
  }

  #apply(added: News['added']): void {
    const updates = added.map(({ update }) => update);
    try {
      applyAll(this.#doc, updates);
    } catch (cause) {
      if (added.length > 1) for (const one of added) this.#apply([one]);
      else {
        const key = JSON.stringify(added[0]?.key);
        this.#report(new Error(`the document leaves out ${key}, which is no Yjs update: delete it`, { cause }));
      }
    }
  }
}
