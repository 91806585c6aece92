/**
 * The edits that wait for a shared store to open, of all components and in call order. The invariant: each is started or refused
 * exactly once. Until then it keeps the store from closing, and the page asks before it closes.
 */
import type { Store } from '../api/api.ts';
import { ClosedError } from '../api/errors.ts';
import { editGuardOf } from '../browser/edit-guard.ts';
import type { EarlyEdit } from './named-room.ts';
import type { Release } from './registry.ts';

interface Waiting {
  readonly edit: EarlyEdit;
  /** The store with the codec of the edit's component, once it is open. */
  readonly store: () => Store<unknown> | undefined;
  readonly release: Release;
}

const notOpened =
  'nothing was written: the store of this room could not be opened, or no component uses it any more; repeat the edit once its store is ready';

export class EarlyEdits {
  readonly #waiting = new Set<Waiting>();
  readonly #hold: () => Release;
  readonly #guardEdits = editGuardOf();

  constructor(hold: () => Release) {
    this.#hold = hold;
  }

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  add(edit: EarlyEdit, store: Waiting['store']): void {
    this.#waiting.add({ edit, store, release: this.#hold() });
    this.#guardEdits(true);
  }

  /** Call it when the store is open. */
  start(): void {
    for (const waiting of this.#waiting) {
      const store = waiting.store();
      if (store) this.#take(waiting).start(store);
    }
  }

  /** `cause`: why the opening has failed. */
  refuse(isChosen: (edit: EarlyEdit) => boolean, cause?: unknown): void {
    for (const waiting of this.#waiting)
      if (isChosen(waiting.edit)) this.#take(waiting).refuse(new ClosedError(notOpened, { cause }));
  }

  /** The store closes no earlier than the next task, and an edit that starts holds it by then. */
  #take(waiting: Waiting): EarlyEdit {
    this.#waiting.delete(waiting);
    this.#guardEdits(!this.isEmpty);
    waiting.release();
    return waiting.edit;
  }
}
