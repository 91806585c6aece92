/**
 * Drives the model of a collection with a store: it feeds in the watch, sends the puts, and keeps the timer.
 * The invariant: each ticket that the model has taken is settled exactly once.
 */
import type { ByteStore, Receipt } from '../../api/api.ts';
import { UnreachableError } from '../../api/errors.ts';
import type { Context } from '../../api/request-options.ts';
import { Pacer } from '../../async/pacing.ts';
import { withTimeout } from '../../async/timeout.ts';
import { inBulk } from '../../store/requests/in-bulk.ts';
import { callNumber } from '../../store/requests/pending-deletes.ts';
import type { CollectionSnapshot } from '../api.ts';
import type { Edit } from '../editing/edit.ts';
import type { EditOrder, Member, Turn } from '../editing/edit-order.ts';
import type { Change, CollectionModel, ItemPut } from '../editing/model.ts';
import { emptyContext, type KeyVersions } from '../editing/stored-item.ts';
import { collectionLimits as limits } from '../limits.ts';
import { ItemReads } from './item-reads.ts';

/** An edit, as its caller waits for it. */
export interface Ticket {
  readonly turn: Turn;
  /** Its place among the calls of the store. */
  readonly number: number;
  succeed(receipt: Receipt): void;
  fail(error: unknown): void;
}

export interface DriverEvents {
  /** These items, or the status, may have changed. */
  changed(ids: ReadonlySet<string>): void;
  watchFailed(error: unknown): void;
  /** Whether the schema refuses the item that the model shows. Never throws or rejects. */
  isInvalid(id: string): boolean | Promise<boolean>;
  /** A sibling of this item does not decrypt, and the item shows without it ([SEAL-5]). */
  siblingLeftOut(error: Error, id: string): void;
  /** Whether the store allows that a set of this key makes no put ([COLL-32]). */
  maySkip(key: string): boolean;
  /** A set has found its item stored already. Returns its receipt, or throws a QuorumError ([COLL-32]). */
  unchanged(key: string, context: Context): Receipt;
}

export class CollectionDriver {
  readonly model: CollectionModel<Ticket>;
  readonly reads = new ItemReads((id) => this.model.items.has(id));
  readonly #bytes: ByteStore;
  readonly #prefix: string;
  readonly #order: EditOrder;
  readonly #events: DriverEvents;
  readonly #stopper = new AbortController();
  /** Called after the next news from the watch. */
  #waiters: (() => void)[] = [];
  #status: CollectionSnapshot<unknown>['status'] = 'loading';
  readonly #pacer = new Pacer(() => this.#send(this.isUrgent));
  readonly #member: Member = {
    flush: (unsavedMax) => this.#sendOwn(true, unsavedMax),
    putsOf: (key) => (key.startsWith(this.#prefix) ? this.model.putsOf(key.slice(this.#prefix.length)) : 0),
  };
  #isScheduled = false;
  /** The items that an asynchronous schema checks after a failed put. Meanwhile only a flush sends edits. */
  #rechecks = 0;
  /** While it is set, edits are sent without delay, since the page or the collection is closing. */
  isUrgent = false;

  constructor(
    bytes: ByteStore,
    prefix: string,
    model: CollectionModel<Ticket>,
    order: EditOrder,
    events: DriverEvents,
  ) {
    this.model = model;
    this.#bytes = bytes;
    this.#prefix = prefix;
    this.#order = order;
    this.#events = events;
    order.members.add(this.#member);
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
    for (let isOver = false; !isOver; ) isOver = await withTimeout(limits.diskMs, firstResult, isDiskFailing);
    signal.throwIfAborted();
  }

  /** Gives the edit to the model, and throws what the model throws. The caller then publishes. */
  edit(id: string, edit: Edit, ticket: Ticket): Change {
    this.#stopper.signal.throwIfAborted();
    const skipped = this.model.skip(id, edit, ticket, () => this.#events.maySkip(this.#prefix + id));
    if (skipped?.context !== undefined) ticket.succeed(this.#events.unchanged(this.#prefix + id, skipped.context));
    if (skipped) {
      ticket.turn.end();
      return skipped.change;
    }
    ticket.turn.ready();
    const change = this.model.edit(id, edit, ticket, !this.#pacer.isAfterReceipt, ticket.turn);
    // A page that ends may have time for only one commit, so the edit shares its put with the sets behind it ([COLL-12]).
    const turnOfSet = this.reads.turnOfOverdueSet(id);
    if (turnOfSet) void turnOfSet.then(this.#sendSoon);
    else this.#sendSoon();
    return change;
  }

  /** Waits for an item that the tab does not have, unless its owners lack it too. Resolves with what they have, or undefined if no read is needed. */
  find(id: string): Promise<KeyVersions | undefined> {
    return this.reads.run(id, () => this.#find(id));
  }

  async #find(id: string): Promise<KeyVersions> {
    const { signal } = this.#stopper;
    const versions = await this.#bytes.get(this.#prefix + id, { signal });
    const { values, quorum } = versions;
    if (values.length === 0 && quorum === 'met') return versions;
    const isMissing = (): boolean =>
      !this.model.items.has(id) && this.model.siblingsOf(id).length === 0 && !signal.aborted;
    while (isMissing() && this.#status === 'loading') await this.#news();
    // The item is on its way through the replica, or has just been deleted. While further items come, it may be among them.
    for (let size = -1; values.length > 0 && isMissing() && this.model.items.size > size; ) {
      size = this.model.items.size;
      await this.#whileTrue(isMissing, limits.diskMs);
    }
    return versions;
  }

  async #whileTrue(condition: () => boolean, ms: number): Promise<void> {
    let isLate = false;
    const wait = async (): Promise<void> => {
      while (!isLate && condition()) await this.#news();
    };
    await withTimeout(ms, wait(), () => undefined);
    isLate = true;
  }

  #news(): Promise<void> {
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  /** Passes the model's changes on to the application. */
  publish(): void {
    this.#events.changed(this.model.takeChanged());
  }

  /** Sends all edits that can be sent. */
  flush(): void {
    this.#send(true);
  }

  /** Flushes if the backlog has a key with this prefix. A read waits for no schema, so the deletes before it wait for none either. */
  beforeRead(prefix: string): void {
    const overlaps = this.#prefix.startsWith(prefix) || prefix.startsWith(this.#prefix);
    const isWaiting = (): boolean => overlaps && this.model.hasBacklog(prefix.slice(this.#prefix.length));
    if (!isWaiting()) return;
    this.flush();
    if (!isWaiting()) return;
    this.#order.giveWay();
    this.flush();
  }

  /** Ends the watch, and fails the edits that were not sent. */
  stop(reason: unknown): void {
    this.#stopper.abort(reason);
    this.#pacer.cancel();
    this.#order.members.delete(this.#member);
    const dropped = this.model.dropQueued();
    this.#setStatus('offline');
    for (const ticket of dropped) ticket.fail(reason);
  }

  async #follow(signal: AbortSignal): Promise<void> {
    try {
      for await (const { changes, status } of this.#bytes.watchPrefix(this.#prefix, { signal, hold: true })) {
        if (signal.aborted) return;
        for (const [key, versions] of changes) this.model.watched(key, versions);
        this.#setStatus(status);
        // Edits may have waited for the commit of the put before them.
        if (this.model.pending > 0) this.#sendSoon();
        for (const [key, { error, values }] of changes)
          if (error && values.length > 0) this.#events.siblingLeftOut(error, key.slice(this.#prefix.length));
        // The loop keeps its last result until the next one comes, and the first one has all values.
        changes.clear();
      }
    } catch (error) {
      if (signal.aborted) return;
      // A node in memory could not load the items, so `start` rejects ([HOST-34]).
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

  /** Edits that one piece of code makes in a row share their puts. */
  readonly #sendSoon = (): void => {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    queueMicrotask(() => {
      this.#isScheduled = false;
      this.#send(this.isUrgent);
    });
  };

  /** A flush of deletes first flushes the other collections, whose earlier writes they follow ([COLL-33]). */
  #send(isFlush: boolean): void {
    this.#sendOwn(isFlush);
    if (!isFlush || !this.model.hasWaitingDeletes) return;
    for (const member of this.#order.members) member.flush();
    this.#sendOwn(true);
  }

  #sendOwn(isFlush: boolean, unsavedMax?: number): void {
    if (this.#rechecks > 0 && !isFlush) return;
    const now = Date.now();
    const { puts, refused, wakeAt } = this.model.ready(now, isFlush, unsavedMax);
    this.#pacer.wakeIn(wakeAt - now);
    if (this.model.hasWaitingDeletes) this.#order.onProgress(this.#sendSoon);
    for (const put of puts) {
      // The last page of a bulk leaves in a later task, which a closing page may not have. Deletes stay in it, or they would pass their copies.
      const isBulk = put.isBulk && (!isFlush || put.value === undefined);
      this.#request(put, isBulk).then(
        (receipt) => this.#stored(put, receipt),
        (error: unknown) => this.#failed(put, error),
      );
    }
    for (const { ticket, error } of refused) ticket.fail(error);
  }

  async #request(put: ItemPut, isBulk: boolean): Promise<Receipt> {
    const { key, value, context } = put;
    const number = this.model.ticketsOf(put).at(-1)?.number;
    const options = {
      ...(context !== undefined && { context }),
      ...(isBulk && { [inBulk]: true }),
      ...(number !== undefined && { [callNumber]: number }),
    };
    if (value !== undefined) return this.#bytes.put(key, value, options);
    try {
      return await this.#bytes.delete(key, options);
    } catch (error) {
      if (!(put.precedesWrite && error instanceof UnreachableError)) throw error;
      // The absent nodes keep their versions, so the receipt says `under`.
      return { ...(await this.#bytes.delete(key, { ...options, context: emptyContext(key) })), quorum: 'under' };
    }
  }

  #stored(put: ItemPut, receipt: Receipt): void {
    const tickets = this.model.stored(put, receipt.context);
    this.publish();
    this.#pacer.noteReceipt();
    for (const ticket of tickets) ticket.succeed(receipt);
    this.#sendSoon();
  }

  /** The queued edits were checked on top of the failed ones. If the item is invalid without those, they fail too ([COLL-4]). */
  async #failed(put: ItemPut, error: unknown): Promise<void> {
    const tickets = [...this.model.failed(put, error)];
    let isInvalid = tickets.length > 0 && this.#events.isInvalid(put.id);
    if (isInvalid instanceof Promise) {
      this.#rechecks += 1;
      isInvalid = await isInvalid;
      this.#rechecks -= 1;
    }
    if (isInvalid) tickets.push(...this.model.dropQueued([put.id]));
    this.publish();
    for (const ticket of tickets) ticket.fail(error);
    this.#sendSoon();
  }
}
