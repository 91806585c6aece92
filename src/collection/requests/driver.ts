/**
 * Drives the model of a collection with a store: it feeds in the watch, and makes the puts when the store's writes ask for them.
 * The invariant: each call that the model has taken is settled exactly once.
 */
import type { ByteStore, Receipt } from '../../api/api.ts';
import { UnreachableError } from '../../api/errors.ts';
import type { Context } from '../../api/request-options.ts';
import { withTimeout } from '../../async/timeout.ts';
import { hasSeen } from '../../store/requests/answers.ts';
import type { Call } from '../../store/requests/call.ts';
import type { Editor, EditPut, Writes } from '../../store/requests/writes.ts';
import type { CollectionSnapshot } from '../api.ts';
import type { Edit } from '../editing/edit.ts';
import type { Change, CollectionModel, ItemPut } from '../editing/model.ts';
import { emptyContext, isForgotten, type KeyVersions, type StoredItem, storedItemOf } from '../editing/stored-item.ts';
import { collectionLimits as limits } from '../limits.ts';

export interface DriverEvents {
  /** These items, or the status, may have changed. */
  changed(ids: ReadonlySet<string>): void;
  succeeded(call: Call, receipt: Receipt): void;
  failed(call: Call, error: unknown): void;
  watchFailed(error: unknown): void;
  /** Whether the schema refuses the item that the model shows. Never throws or rejects. */
  isInvalid(id: string): boolean | Promise<boolean>;
  /** A sibling of this item does not decrypt, and the item shows without it. */
  siblingLeftOut(error: Error, id: string): void;
  /** A set has found its item stored already. Returns its receipt, or throws a QuorumError. */
  unchanged(key: string, context: Context): Receipt;
}

export class CollectionDriver implements Editor {
  readonly model: CollectionModel<Call>;
  readonly #bytes: ByteStore;
  readonly #prefix: string;
  readonly #writes: Writes;
  readonly #events: DriverEvents;
  readonly #stopper = new AbortController();
  /** Called after the next news from the watch. */
  readonly #waiters: (() => void)[] = [];
  #status: CollectionSnapshot<unknown>['status'] = 'loading';
  /** The items that an asynchronous schema checks after a failed put. */
  readonly #rechecked = new Set<string>();

  constructor(bytes: ByteStore, prefix: string, model: CollectionModel<Call>, writes: Writes, events: DriverEvents) {
    this.model = model;
    this.#bytes = bytes;
    this.#prefix = prefix;
    this.#writes = writes;
    this.#events = events;
  }

  get status(): CollectionSnapshot<unknown>['status'] {
    return this.#status;
  }

  /**
   * Holds and watches the prefix. Resolves when the model has the items that are on this node's disk, however slow that is.
   * It does not wait for a failing disk, since other nodes may still take edits.
   */
  async start(isDiskFailing: () => boolean): Promise<void> {
    const { signal } = this.#stopper;
    signal.throwIfAborted();
    const firstResult = this.#news().then(() => true);
    void this.#follow(signal);
    for (let isOver = false; !isOver;) isOver = await withTimeout(limits.diskMs, firstResult, isDiskFailing);
    signal.throwIfAborted();
  }

  /** Gives the edit to the model, and throws what the model throws. The caller then publishes, and calls `release`. */
  edit(id: string, edit: Edit, call: Call): { readonly change: Change; release(): void } {
    this.#stopper.signal.throwIfAborted();
    const { key } = call;
    const writes = this.#writes;
    const skipped = this.model.skip(id, edit, call, () => !writes.hasDelete(key) && !writes.hasPlainCall(key));
    if (skipped === undefined) return { change: this.model.edit(id, edit, call), release: () => writes.show(call) };
    const receipt = skipped.context === undefined ? undefined : this.#events.unchanged(key, skipped.context);
    return {
      change: skipped.change,
      release: () => (receipt ? this.#events.succeeded(call, receipt) : writes.skip(call)),
    };
  }

  /** Asks the owners of an item. */
  #read(id: string): Promise<KeyVersions & { readonly quorum: 'met' | 'under' }> {
    return this.#bytes.get(this.#prefix + id, { signal: this.#stopper.signal });
  }

  /** Waits for an item that the tab does not have, unless its owners lack it too. */
  async find(id: string): Promise<void> {
    let isOver = false;
    const isMissing = (): boolean => !isOver && this.model.lacks(id);
    const ask = async (): Promise<void> => {
      const { values, quorum } = await this.#read(id);
      if (values.length === 0 && quorum === 'met') return;
      await this.#whileLoading(isMissing);
      if (values.length > 0) await this.#whileOnItsWay(isMissing);
    };
    try {
      await Promise.race([ask(), this.#whileTrue(isMissing)]);
      this.#stopper.signal.throwIfAborted();
    } finally {
      isOver = true;
    }
  }

  #whileLoading(condition: () => boolean): Promise<void> {
    return this.#whileTrue(() => this.#status === 'loading' && condition());
  }

  /** The state of a key that the tab does not know, once the watch has brought its values. Undefined if it was never written, or cannot be read. */
  async lookUp(id: string): Promise<StoredItem | undefined> {
    const key = this.#prefix + id;
    const known = (): StoredItem | undefined => this.model.storedItems.get(id);
    const versions = await this.#read(id).catch(() => undefined);
    const found = versions && storedItemOf(key, versions);
    if (found === undefined || isForgotten(key, found)) {
      // The read has not waited for slow nodes, which may yet bring the item.
      if (versions?.quorum === 'under') await this.#whileLoading(() => known() === undefined);
      return undefined;
    }
    if (found.texts.length > 0)
      await this.#whileOnItsWay(() => !hasSeen(key, known()?.context ?? emptyContext(key), found.context));
    return found;
  }

  /** The item is on its way through the replica, or has just been deleted. While further items come, it may be among them. */
  async #whileOnItsWay(isLacking: () => boolean): Promise<void> {
    for (let size = -1; isLacking() && this.model.items.size > size;) {
      let isLate = false;
      size = this.model.items.size;
      await withTimeout(
        limits.diskMs,
        this.#whileTrue(() => !isLate && isLacking()),
        () => undefined,
      );
      isLate = true;
    }
  }

  async #whileTrue(condition: () => boolean): Promise<void> {
    while (!this.#stopper.signal.aborted && condition()) await this.#news();
  }

  #news(): Promise<void> {
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  /** Passes the model's changes on to the application. */
  publish(): void {
    this.#events.changed(this.model.takeChanged());
  }

  /** Ends the watch, and fails the edits that were not sent. */
  stop(reason: unknown): void {
    this.#stopper.abort(reason);
    const dropped = this.model.dropQueued();
    this.#setStatus('offline');
    for (const call of dropped) this.#events.failed(call, reason);
  }

  async #follow(signal: AbortSignal): Promise<void> {
    try {
      for await (const { changes, status } of this.#bytes.watchPrefix(this.#prefix, { signal, hold: true })) {
        if (signal.aborted) return;
        for (const [key, versions] of changes) {
          if (this.model.isNewsToQueue(key, versions)) this.#writes.beforeNews(key, this);
          this.model.watched(key, versions);
          if (this.model.pending > 0) this.#writes.progressed(key, this);
        }
        this.#setStatus(status);
        for (const [key, { error, values }] of changes)
          if (error && values.length > 0) this.#events.siblingLeftOut(error, this.#idOf(key));
        // The loop keeps its last result until the next one comes, and the first one has all values.
        changes.clear();
      }
    } catch (error) {
      if (signal.aborted) return;
      // A node in memory could not load the items, so `start` rejects.
      if (error instanceof UnreachableError) return this.stop(error);
      this.#setStatus('offline');
      this.#events.watchFailed(error);
    }
  }

  #setStatus(status: CollectionSnapshot<unknown>['status']): void {
    this.#status = status;
    for (const resolve of this.#waiters.splice(0)) resolve();
    this.publish();
  }

  #idOf(key: string): string {
    return key.slice(this.#prefix.length);
  }

  // For the store's writes

  isBusy(key: string, isPageEnding: boolean): boolean {
    const id = this.#idOf(key);
    return this.model.isBusy(id, isPageEnding) || (!isPageEnding && this.#rechecked.has(id));
  }

  putsOf(key: string, calls: readonly Call[], time: number): readonly EditPut[] {
    const { puts, refused } = this.model.putsOf(this.#idOf(key), calls, time);
    if (refused.length > 0) this.publish();
    for (const { ticket, error } of refused) this.#events.failed(ticket, error);
    return this.#requestsOf(puts);
  }

  #requestsOf(puts: readonly ItemPut[]): EditPut[] {
    return puts.map((put) => this.#requestOf(put)).filter((put) => put !== undefined);
  }

  /** Undefined for the delete of an item that the tab lacks, which begins with a read, like that of a plain key ([DEL-4]). */
  #requestOf(put: ItemPut): EditPut | undefined {
    const { key, value, context } = put;
    const number = this.model.ticketsOf(put).at(-1)?.number ?? 0;
    const stored = (receipt: Receipt): void => this.#stored(put, receipt);
    const failed = (error: unknown): void => void this.#failed(put, error);
    if (value !== undefined || context !== undefined) return { key, value, context, number, stored, failed };
    this.#deleteUnknown(put, number).then(stored, failed);
    return undefined;
  }

  async #deleteUnknown({ key, precedesWrite }: ItemPut, number: number): Promise<Receipt> {
    const remove = (options?: { context: Context }) =>
      this.#writes.onBehalfOf(number, () => this.#bytes.delete(key, options));
    try {
      return await remove();
    } catch (error) {
      if (!(precedesWrite && error instanceof UnreachableError)) throw error;
      // The absent nodes keep their versions, so the receipt says `under`.
      return { ...(await remove({ context: emptyContext(key) })), quorum: 'under' };
    }
  }

  #stored(put: ItemPut, receipt: Receipt): void {
    const calls = this.model.stored(put, receipt.context);
    if (this.model.hasChanged) this.publish();
    this.#writes.progressed(put.key, this, true);
    for (const call of calls) this.#events.succeeded(call, receipt);
  }

  /** The queued edits were checked on top of the failed ones. If the item is invalid without those, they fail too. */
  async #failed(put: ItemPut, error: unknown): Promise<void> {
    if (this.model.repeats(put, error)) return this.#writes.repeat(this.#requestsOf([put]));
    const { failed, queued } = this.model.failed(put);
    for (const call of queued) this.#writes.show(call);
    let isInvalid = this.#events.isInvalid(put.id);
    if (isInvalid instanceof Promise) {
      this.#rechecked.add(put.id);
      isInvalid = await isInvalid;
      this.#rechecked.delete(put.id);
    }
    if (isInvalid) failed.push(...this.model.dropQueued([put.id]));
    this.publish();
    this.#writes.progressed(put.key, this);
    for (const call of failed) this.#events.failed(call, error);
  }
}
