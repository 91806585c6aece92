/** Brings the changes of the log into the document, and stores updates again that the log has lost ([YJS-6]). */
import { type Doc, transact } from 'yjs';
import type { Batches } from './batches.ts';
import { limits } from './limits.ts';
import { applyAll } from './merge.ts';
import type { News } from './update-log.ts';

export class Incoming {
  readonly #doc: Doc;
  readonly #batches: Batches;
  readonly #origin: unknown;
  readonly #report: (error: unknown) => void;
  /** Updates that have left the store, until the tab has looked for their replacements. */
  readonly #removed: Uint8Array[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(doc: Doc, batches: Batches, origin: unknown, report: (error: unknown) => void) {
    this.#doc = doc;
    this.#batches = batches;
    this.#origin = origin;
    this.#report = report;
  }

  take({ added, removed, hasParts }: News): void {
    // These updates may complete changes of another provider, which then look like changes from the store.
    this.#batches.offerPending();
    try {
      if (added.length > 0) transact(this.#doc, () => this.#apply(added), this.#origin, false);
    } catch (error) {
      // An observer of the application has thrown. The document has the updates.
      this.#report(error);
    }
    this.#removed.push(...removed);
    // While parts arrive, a replacement may be on its way.
    if (hasParts) this.#stopTimer();
    if (this.#removed.length > 0) this.#timer ??= setTimeout(() => this.offerRemoved(), limits.replacementMs);
  }

  /** The deletion of parts, or one by a tab of protocol 9, can arrive without the update that replaces them. */
  offerRemoved(): void {
    this.#stopTimer();
    for (const update of this.#removed.splice(0)) this.#batches.offer(update);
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

  #stopTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
