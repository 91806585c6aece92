/**
 * Drives the model of a collection with a store: it feeds in the watch, sends the puts, and keeps the timer and the copy.
 * The invariant: each ticket that the model has taken is settled exactly once.
 */
import type { ByteStore, Receipt } from '../api/api.ts';
import { nextTask } from '../async/next-task.ts';
import { Pacer } from '../async/pacing.ts';
import { randomId } from '../runtime/random-id.ts';
import type { CollectionSnapshot } from './api.ts';
import type { CollectionCopy } from './copy.ts';
import type { Edit } from './edit.ts';
import { collectionLimits as limits } from './limits.ts';
import { type Change, CollectionModel, type ItemPut } from './model.ts';

/** An edit, as its caller waits for it. */
export interface Ticket {
  succeed(receipt: Receipt): void;
  fail(error: unknown): void;
}

export interface DriverEvents {
  /** These items, or the status, may have changed. */
  changed(ids: ReadonlySet<string>): void;
  watchFailed(error: unknown): void;
}

export class CollectionDriver {
  readonly model: CollectionModel<Ticket>;
  readonly #bytes: ByteStore;
  readonly #prefix: string;
  readonly #copy: CollectionCopy | undefined;
  readonly #events: DriverEvents;
  readonly #stopper = new AbortController();
  /** Ends the present watch. */
  #watch = new AbortController();
  /** Runs while the model has a version that the watch does not know. */
  #unwatchedTimer: ReturnType<typeof setTimeout> | undefined;
  /** Called after the next news from the watch. */
  #waiters: (() => void)[] = [];
  #status: CollectionSnapshot<unknown>['status'] = 'loading';
  readonly #pacer = new Pacer(() => this.#send(this.isUrgent));
  #isScheduled = false;
  /** While it is set, edits are sent without delay, since the page or the collection is closing. */
  isUrgent = false;

  constructor(bytes: ByteStore, prefix: string, copy: CollectionCopy | undefined, events: DriverEvents) {
    this.model = new CollectionModel(prefix, randomId());
    this.#bytes = bytes;
    this.#prefix = prefix;
    this.#copy = copy;
    this.#events = events;
  }

  get status(): CollectionSnapshot<unknown>['status'] {
    return this.#status;
  }

  /** Loads the copy, and begins to watch. */
  async start(): Promise<void> {
    const copied = (await this.#copy?.load()) ?? [];
    const { signal } = this.#stopper;
    signal.throwIfAborted();
    for (const [id, stored] of copied) this.model.restore(id, stored);
    this.#events.changed(this.model.takeChanged());
    void this.#follow(this.#watch.signal);
  }

  /** Gives the edit to the model, and throws what the model throws. The caller then publishes. */
  edit(id: string, edit: Edit, ticket: Ticket): Change {
    this.#stopper.signal.throwIfAborted();
    const change = this.model.edit(id, edit, ticket, !this.#pacer.isAfterReceipt);
    this.#sendSoon();
    return change;
  }

  /** Looks for an item that the tab does not have. If its owners do not answer, it waits while the collection is loading. */
  async find(id: string): Promise<void> {
    const isSure = await this.#read(id);
    while (!isSure && this.#status === 'loading' && !this.model.items.has(id))
      await new Promise<void>((resolve) => this.#waiters.push(resolve));
  }

  /** Passes the model's changes on to the copy and the application. */
  publish(): void {
    const ids = this.model.takeChanged();
    for (const id of ids) this.#copy?.update(id, this.model.storedItems.get(id));
    this.#timeUnwatched();
    this.#events.changed(ids);
  }

  /** Sends all edits that can be sent, and saves the copy. */
  flush(): void {
    this.#send(true);
    this.#copy?.save();
  }

  /** Ends the watch, and fails the edits that were not sent. Resolves when the copy is saved. */
  async stop(reason: unknown): Promise<void> {
    this.#stopper.abort(reason);
    this.#watch.abort(reason);
    this.#pacer.cancel();
    const dropped = this.model.dropQueued();
    this.#setStatus('offline');
    for (const ticket of dropped) ticket.fail(reason);
    await this.#copy?.close();
  }

  async #follow(signal: AbortSignal): Promise<void> {
    try {
      // The application shows the copy before the watch takes time to read its contexts.
      if (this.model.storedItems.size > 0) await nextTask();
      signal.throwIfAborted();
      const known = this.model.beginWatch();
      for await (const { changes, status } of this.#bytes.watchPrefix(this.#prefix, { signal, known })) {
        if (signal.aborted) return;
        for (const [key, versions] of changes) this.model.watched(key, versions);
        this.#setStatus(status);
      }
    } catch (error) {
      if (signal.aborted) return;
      this.#watch.abort(error);
      this.#setStatus('offline');
      this.#events.watchFailed(error);
    }
  }

  /** A watch nearly always yields what a get or a receipt has brought. If it does not, the version may be deleted already. */
  #timeUnwatched(): void {
    if (this.model.hasUnwatched && this.#status !== 'loading' && !this.#watch.signal.aborted) {
      this.#unwatchedTimer ??= setTimeout(() => this.#watchAgain(), limits.unwatchedMs);
    } else {
      clearTimeout(this.#unwatchedTimer);
      this.#unwatchedTimer = undefined;
    }
  }

  /** The new watch is given all that the tab has, so it yields whatever has become of it ([PREFIX-5]). */
  #watchAgain(): void {
    this.#watch.abort();
    this.#watch = new AbortController();
    this.#setStatus('loading');
    void this.#follow(this.#watch.signal);
  }

  #setStatus(status: CollectionSnapshot<unknown>['status']): void {
    this.#status = status;
    for (const resolve of this.#waiters.splice(0)) resolve();
    this.publish();
  }

  /** Resolves with whether enough owners have answered. */
  async #read(id: string): Promise<boolean> {
    const versions = await this.#bytes.get(this.#prefix + id, { signal: this.#stopper.signal });
    this.model.read(id, versions);
    this.publish();
    return versions.quorum === 'met';
  }

  /** Edits that one piece of code makes in a row share their puts. */
  #sendSoon(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    queueMicrotask(() => {
      this.#isScheduled = false;
      this.#send(this.isUrgent);
    });
  }

  #send(isFlush: boolean): void {
    const now = Date.now();
    const { puts, refused, wakeAt } = this.model.ready(now, isFlush);
    this.#pacer.wakeIn(wakeAt - now);
    for (const put of puts) {
      this.#request(put).then(
        (receipt) => this.#stored(put, receipt),
        (error: unknown) => this.#failed(put, error),
      );
    }
    for (const { ticket, error } of refused) ticket.fail(error);
  }

  async #request({ key, value, context }: ItemPut): Promise<Receipt> {
    const options = context === undefined ? {} : { context };
    return value === undefined ? this.#bytes.delete(key, options) : this.#bytes.put(key, value, options);
  }

  #stored(put: ItemPut, receipt: Receipt): void {
    const tickets = this.model.stored(put, receipt.context);
    this.publish();
    this.#pacer.noteReceipt();
    for (const ticket of tickets) ticket.succeed(receipt);
    this.#sendSoon();
  }

  #failed(put: ItemPut, error: unknown): void {
    const tickets = this.model.failed(put, error);
    this.publish();
    for (const ticket of tickets) ticket.fail(error);
    this.#sendSoon();
  }
}
