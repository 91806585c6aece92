/** A document's part in the sync state of its store. */
import type { Store } from '../index.ts';
import { attachmentsOf } from '../store/internals.ts';

export class UnsyncedEdits {
  readonly #store: Pick<Store<unknown>, 'view'>;
  readonly #prefix: string;
  #stopFlushing: (() => void) | undefined;

  constructor(store: Pick<Store<unknown>, 'view'>, prefix: string) {
    this.#store = store;
    this.#prefix = prefix;
  }

  /** The tab has edits without a receipt. They count as one unsynced key, the prefix, and the store calls `flush` before it closes. */
  begin(flush: () => Promise<void>): void {
    if (this.#stopFlushing) return;
    this.#stopFlushing = attachmentsOf(this.#store).beforeClose(flush);
    this.#count(1);
  }

  /** Whether the edits are too large for the document. The sync state then says that saving has stopped. */
  setRefused(isRefused: boolean): void {
    attachmentsOf(this.#store)
      .unsynced()
      .saving.setRefused(this, isRefused && this.#stopFlushing !== undefined);
  }

  end(): void {
    if (!this.#stopFlushing) return;
    this.#stopFlushing();
    this.#stopFlushing = undefined;
    this.setRefused(false);
    this.#count(-1);
  }

  #count(change: 1 | -1): void {
    const unsynced = attachmentsOf(this.#store).unsynced();
    unsynced.saving.countSeries(change);
    unsynced.count(this.#prefix, change);
  }

  /** Whether no write of this device to the document waits for another device or the keeper. */
  readonly areNone = (): boolean => {
    const { self, members } = this.#store.view();
    if (!members.some(({ id, zone, status }) => id !== self.id && zone !== self.zone && status !== 'left')) return true;
    const keys = attachmentsOf(this.#store).unsynced().keys();
    return ![...keys].some((key) => key.startsWith(this.#prefix));
  };
}
