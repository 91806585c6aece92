/**
 * The public face of a collection: promises, snapshots and the schema around a driver.
 *
 *   edit ─► arguments ─► (read of a missing item) ─► lens ─► driver ─► receipt
 *
 * The invariant: the edits of one item reach the driver in the order of their calls, and in the same task if nothing must be awaited.
 */
import type { Receipt } from '../api/api.ts';
import { bindMethods } from '../api/bind-methods.ts';
import { ClosedError, KeyError } from '../api/errors.ts';
import { callListener } from '../async/call-listener.ts';
import { onAbort } from '../async/on-abort.ts';
import { Subscribers } from '../async/subscribers.ts';
import type { DeleteListener, OpenCollection } from '../store/extensions/open-collection.ts';
import { attachmentsOf } from '../store/internals.ts';
import type { PendingDeletes } from '../store/requests/pending-deletes.ts';
import { checkKey, describeValue } from '../store/validation.ts';
import type { Collection, CollectionOptions, CollectionSnapshot, EditOptions } from './api.ts';
import { type Edit, needsItem } from './editing/edit.ts';
import type { EditOrder, Turn } from './editing/edit-order.ts';
import {
  elementEditOf,
  incrementOf,
  inspectorPatchOf,
  patchOf,
  seedOf,
  setOf,
  unsetOf,
  withOptions,
} from './editing/given-edits.ts';
import { type Direction, History, type Step } from './editing/history.ts';
import { type Change, CollectionModel, checkPending } from './editing/model.ts';
import { laterId, newIdAfter } from './editing/new-id.ts';
import type { KeyVersions } from './editing/stored-item.ts';
import { inverseOf } from './editing/undo.ts';
import type { InvalidItemError } from './errors.ts';
import { minVersionId } from './item/markers.ts';
import { type Fields, frozen, isSameJson } from './json.ts';
import { collectionLimits as limits } from './limits.ts';
import { consoleReport } from './list/console-report.ts';
import { ItemList } from './list/item-list.ts';
import type { LazyMap } from './list/sorted-items.ts';
import { TypedField } from './list/typed-field.ts';
import { UnsyncedIds } from './list/unsynced-ids.ts';
import { CollectionDriver, type Ticket } from './requests/driver.ts';
import { MarkerWriter } from './requests/marker-writer.ts';
import { ItemLens } from './schema/item-lens.ts';
import { andThen, type Eventually } from './schema/schema.ts';
import {
  beforeUnload,
  type CollectionStore,
  editOrderOf,
  followSurroundings,
  maySkip,
  newEditorOf,
} from './surroundings.ts';

type Conflicts = Readonly<Record<string, readonly unknown[]>>;

/** Notes an edit that the model has taken. Returns what to do if its put fails. */
type Recorder = (change: Change) => () => void;

/** A call of the application that has not ended. */
interface Call<Result> extends Pick<Ticket, 'turn' | 'number'> {
  /** Tells the store that the call is a delete, which must leave later writes alone ([DEL-13]). */
  readonly deletes: () => void;
  readonly succeed: (result: Result) => void;
  readonly fail: (error: unknown) => void;
}

export class LiveCollection<T> implements Collection<T, Fields> {
  readonly #prefix: string;
  readonly #lens: ItemLens<T>;
  readonly #onError: CollectionOptions<T>['onError'];
  readonly #order: EditOrder;
  readonly #deletes: PendingDeletes;
  readonly #driver: CollectionDriver;
  readonly #list: ItemList<T>;
  readonly #markers: MarkerWriter;
  readonly #typed: TypedField<T>;
  readonly #unsynced: UnsyncedIds;
  readonly #deleteListeners: Iterable<DeleteListener>;
  readonly #history = new History();
  readonly #log: (error: unknown) => void;
  readonly #subscribers = new Subscribers(() => this.snapshot());
  readonly #ender = new AbortController();
  /** For each edit that has not ended, a promise that resolves when it has. */
  readonly #pending = new Set<Promise<void>>();
  /** By id, the last edit that waits for a read or for the schema. */
  readonly #waiting = new Map<string, Promise<void>>();
  /** The conflicts that the application has asked for. Only these are followed, since they cost a look at the metadata. */
  readonly #conflicts = new Map<string, Conflicts>();
  #status: CollectionSnapshot<T>['status'] = 'loading';
  readonly #nodeHasCopy: () => boolean;
  #hasCopy: boolean;
  /** The last of the ids that `newId` has made, in any tab. */
  #latestId = '';
  #snapshot: CollectionSnapshot<T> | undefined;
  /** The valid items, the invalid ones and the unsynced ids at the time of the snapshot. */
  #items: LazyMap<T> | undefined;
  #invalid: ReadonlyMap<string, InvalidItemError> | undefined;
  #unsyncedIds: (() => ReadonlySet<string>) | undefined;
  #stopUnloadListener: (() => void) | undefined;
  /** Why edits are refused. */
  #closedBy: unknown;
  #closing: Promise<void> | undefined;

  /** Resolves when the collection shows the items on its node's disk. `isExclusive`: whether no other prefix may overlap this one. */
  static async open<T>(
    store: CollectionStore,
    prefix: string,
    options: CollectionOptions<T>,
    isExclusive: () => boolean,
  ) {
    const collection = new LiveCollection(store, prefix, options);
    collection.#register(attachmentsOf(store).collections(), isExclusive);
    try {
      await collection.#driver.start(attachmentsOf(store).isDiskFailing);
      await Promise.all(collection.#list.checks);
      return collection;
    } catch (error) {
      collection.#stop(error);
      throw error;
    }
  }

  private constructor(store: CollectionStore, prefix: string, options: CollectionOptions<T>) {
    this.#prefix = prefix;
    this.#onError = options.onError;
    const attachments = attachmentsOf(store);
    this.#deleteListeners = attachments.deleteListeners();
    this.#nodeHasCopy = () => attachments.hasCopyOf(prefix);
    this.#hasCopy = this.#nodeHasCopy();
    this.#log = consoleReport(prefix);
    const bytes = attachments.borrowing(store.bytes);
    this.#order = editOrderOf(store);
    this.#deletes = attachments.pendingDeletes();
    const model = new CollectionModel<Ticket>(prefix, newEditorOf(store));
    this.#driver = new CollectionDriver(bytes, prefix, model, this.#order, {
      changed: (ids) => this.#changed(ids),
      watchFailed: (error) => this.#report(error, undefined),
      isInvalid: (id) => this.#lens.isInvalid(id),
      siblingLeftOut: (error, id) => this.#report(error, id),
      maySkip: (key) => maySkip(store, key),
      unchanged: (key, context) => ({ ...attachments.receiptOfStored(key), context }),
    });
    this.#lens = new ItemLens(model, options.schema, options.migrate);
    this.#list = new ItemList(this.#lens, {
      // The application hears of it once the whole change is in the list.
      invalid: (error) => queueMicrotask(() => this.#report(error, error.id)),
      checked: () => this.#changed([]),
    });
    this.#markers = new MarkerWriter(store.bytes, prefix, model.storedItems, options, (error, id) => {
      if (this.#closedBy === undefined) this.#report(error, id);
    });
    this.#typed = new TypedField(
      (id) => this.#list.get(id),
      this.#ender.signal,
      () => this.#subscribers.announceSoon(),
    );
    this.#unsynced = new UnsyncedIds(attachments.unsynced(), prefix, () => this.#subscribers.announceSoon());
    followSurroundings(store, this.#ender.signal, {
      storeClosing: () => this.#flushBeforeEnd(),
      pageMayEnd: () => void this.#flushBeforeEnd(),
      pageLeft: (isLeft) => {
        this.#driver.isUrgent = isLeft || this.#closing !== undefined;
      },
      storeClosed: (reason) => this.#stop(reason),
    });
    bindMethods(this);
  }

  #register(all: Set<OpenCollection>, isExclusive: () => boolean): void {
    const open: OpenCollection = {
      prefix: this.#prefix,
      refusesOverlaps: () => this.#closedBy === undefined && isExclusive(),
      snapshot: this.snapshot,
      invalid: this.invalid,
      conflicts: (id) => this.#lens.conflicts(id),
      input: (id) => this.#lens.input(id),
      siblings: (id) => this.#driver.model.siblingsOf(id),
      set: (id, item) => this.#edit(id, () => setOf(item)),
      patch: (id, fields) => this.#edit(id, () => inspectorPatchOf(fields)),
      delete: this.delete,
      beforeRead: (prefix) => this.#driver.beforeRead(prefix),
      beforeDelete: () => {
        this.#order.sendReady();
        return this.#pending.size > 0;
      },
    };
    all.add(open);
    onAbort([this.#ender.signal], () => all.delete(open));
  }

  snapshot(): CollectionSnapshot<T> {
    const invalid = this.#list.invalid();
    const items = this.#typed.over(this.#list.items());
    const unsynced = this.#unsynced.version();
    const counts = {
      status: this.#status,
      hasCopy: this.#hasCopy,
      pending: this.#pending.size,
      leftOut: this.#list.leftOut,
      outdated: this.#markers.outdated !== undefined,
      canUndo: this.#history.has('undo'),
      canRedo: this.#history.has('redo'),
    };
    const isSame = invalid === this.#invalid && items === this.#items && unsynced === this.#unsyncedIds;
    const last = isSame ? this.#snapshot : undefined;
    if (last && Object.entries(counts).every(([name, value]) => Reflect.get(last, name) === value)) return last;
    this.#invalid = invalid;
    this.#items = items;
    this.#unsyncedIds = unsynced;
    this.#snapshot = Object.freeze({
      get items() {
        return items();
      },
      get unsynced() {
        return unsynced();
      },
      ...counts,
    });
    return this.#snapshot;
  }

  subscribe(listener: (snapshot: CollectionSnapshot<T>) => void): () => void {
    if (typeof listener !== 'function')
      throw new TypeError(`subscribe: the listener must be a function, not ${describeValue(listener)}`);
    return this.#subscribers.add(listener);
  }

  get(id: string): T | undefined {
    return this.#typed.get(id);
  }

  newId(): string {
    this.#latestId = newIdAfter(this.#latestId);
    return this.#latestId;
  }

  set(id: string, item: Fields): Promise<Receipt> {
    return this.#edit(id, () => setOf(item));
  }

  /** For the bindings: a set that a component has called before it could see any item. */
  setUnseen(id: string, item: Fields): Promise<Receipt> {
    return this.#edit(id, () => ({ ...setOf(item), isBlind: true }));
  }

  seed(id: string, item: Fields): Promise<Receipt | undefined> {
    const { items, storedItems } = this.#driver.model;
    const isNeeded = (): boolean => !items.has(id) && !storedItems.has(id) && !this.#markers.outdated;
    return this.#call(id, (call) => {
      // A seed may wait for the network, and no delete depends on initial data.
      call.turn.end();
      const edit = seedOf(item);
      this.#markers.seeded(id);
      const write = () => (isNeeded() ? this.#write(id, edit, call) : call.succeed(undefined));
      const writeIfNew = (versions: KeyVersions | undefined) =>
        versions && this.#markers.read(id, versions) ? call.succeed(undefined) : write();
      // The read only saves a needless put, so it may fail.
      return () => (isNeeded() ? this.#driver.find(id).then(writeIfNew, write) : write());
    });
  }

  patch(id: string, fields: Partial<Fields>, options?: EditOptions<Fields>): Promise<Receipt> {
    return this.#edit(id, () => withOptions(patchOf(fields), options));
  }

  unset(id: string, field: string, options?: EditOptions<Fields>): Promise<Receipt> {
    return this.#edit(id, () => withOptions(unsetOf(field), options));
  }

  increment(id: string, field: string, by = 1, options?: EditOptions<Fields>): Promise<Receipt> {
    return this.#edit(id, () => withOptions(incrementOf(field, by), options));
  }

  add(id: string, field: string, value: unknown, options?: EditOptions<Fields>): Promise<Receipt> {
    return this.#edit(id, () => withOptions(elementEditOf('add', field, value), options));
  }

  remove(id: string, field: string, value: unknown, options?: EditOptions<Fields>): Promise<Receipt> {
    return this.#edit(id, () => withOptions(elementEditOf('remove', field, value), options));
  }

  undo(): Promise<boolean> {
    return this.#travel('undo', 'redo');
  }

  redo(): Promise<boolean> {
    return this.#travel('redo', 'undo');
  }

  delete(id: string): Promise<Receipt> {
    return this.#edit(id, () => ({ kind: 'delete' }));
  }

  conflicts(id: string): Conflicts {
    const conflicts = this.#conflicts.get(id) ?? frozen(this.#lens.conflicts(id));
    this.#conflicts.set(id, conflicts);
    return conflicts;
  }

  invalid(): ReadonlyMap<string, InvalidItemError> {
    return this.#list.invalid();
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    this.#closedBy ??= new ClosedError('the collection was closed: open it again');
    this.#driver.isUrgent = true;
    await this.#flush();
    this.#stop(this.#closedBy);
  }

  #stop(reason: unknown): void {
    this.#closedBy ??= reason;
    this.#ender.abort();
    this.#driver.stop(reason);
    this.#unsynced.stop();
  }

  /** Sends what waits. Resolves when the edits made so far have ended; undefined if there are none. */
  #flush(): Promise<unknown> | undefined {
    this.#driver.flush();
    return this.#pending.size > 0 ? Promise.all(this.#pending) : undefined;
  }

  /** The page or the store may not outlast a read. */
  #flushBeforeEnd(): Promise<unknown> | undefined {
    this.#driver.reads.endBeforeSets();
    return this.#flush();
  }

  #edit(id: string, given: () => Edit): Promise<Receipt> {
    return this.#call(id, (call) => {
      if (this.#markers.outdated) throw this.#markers.outdated;
      const edit = given();
      if (edit.kind === 'delete') call.deletes();
      const earlier = this.#waiting.get(id);
      if (edit.kind === 'set' && earlier) this.#driver.reads.noteSet(id, earlier);
      const typing = this.#typed.note(id, edit);
      const step = this.#history.stepFor(typing);
      const write = (isBlind = edit.isBlind ?? false) =>
        this.#write(id, { ...edit, isBlind }, call, (change) => {
          this.#typed.applied(typing);
          this.#history.edited(step, change);
          return () => this.#history.drop(step, change);
        });
      return () =>
        needsItem(edit) && !this.#driver.model.items.has(id) ? this.#driver.find(id).then(() => write(true)) : write();
    });
  }

  /** Takes a step from one stack of the history, and puts its inverse on the other. */
  #travel(from: Direction, to: Direction): Promise<boolean> {
    const travel = async (): Promise<boolean> => {
      // Edits that wait for a read or for the schema are not in the history yet.
      while (this.#waiting.size > 0) await Promise.all(this.#waiting.values());
      const refusal = this.#closedBy ?? this.#markers.outdated;
      if (refusal !== undefined) throw refusal;
      this.#typed.end();
      const [done, failed]: [Step, Step] = [[], []];
      const receipts = this.#history.take(from).map((change) =>
        this.#revert(change, (inverse) => {
          this.#history.add(to, done, inverse);
          return () => {
            this.#history.drop(done, inverse);
            this.#history.putBack(from, failed, change);
          };
        }),
      );
      return (await Promise.all(receipts)).some((receipt) => receipt !== undefined);
    };
    const result = travel();
    // `onError` hears of each edit that fails.
    if (this.#onError !== undefined) result.catch(() => undefined);
    return result;
  }

  #revert(change: Change, record: Recorder): Promise<Receipt | undefined> {
    return this.#call(change.id, (call) => () => {
      const edit = inverseOf(change, this.#driver.model);
      if (edit?.kind === 'delete') call.deletes();
      return edit ? this.#write(change.id, edit, call, record) : call.succeed(undefined);
    });
  }

  /** `prepare` runs at once. The function that it returns runs when the earlier edits of the item have reached the driver. */
  #call<Result>(id: string, prepare: (call: Call<Result>) => () => Eventually<void>): Promise<Result> {
    const { call, result } = this.#begin<Result>(id);
    try {
      if (this.#closedBy !== undefined) throw this.#closedBy;
      if (typeof id !== 'string') throw new KeyError(`an id is a string, not ${describeValue(id)}`);
      if (id === minVersionId) throw new KeyError(`the id ${minVersionId} is reserved: choose another`);
      checkKey(this.#prefix + id);
      checkPending(this.#pending.size - 1);
      const admitting = andThen(this.#waiting.get(id), prepare(call));
      if (admitting instanceof Promise) this.#wait(id, call.turn, admitting.catch(call.fail));
    } catch (error) {
      call.fail(error);
    }
    this.#subscribers.announceNow();
    return result;
  }

  #begin<Result>(id: string): { call: Call<Result>; result: Promise<Result> } {
    const outcome = withResolvers<Result>();
    const ended = withResolvers<void>();
    if (this.#pending.size === 0) this.#stopUnloadListener = beforeUnload(() => void this.#flushBeforeEnd());
    this.#pending.add(ended.promise);
    this.#unsynced.count(id, 1);
    const turn = this.#order.begin();
    const number = this.#deletes.nextCall();
    let endDelete: (() => void) | undefined;
    const end = (): void => {
      turn.end();
      endDelete?.();
      if (this.#pending.delete(ended.promise)) this.#unsynced.count(id, -1);
      if (this.#pending.size === 0) this.#stopUnloadListener?.();
      this.#subscribers.announceSoon();
      ended.resolve();
    };
    const call: Call<Result> = {
      turn,
      number,
      deletes: () => {
        endDelete = this.#deletes.begin(this.#prefix + id, number);
      },
      succeed: (result) => {
        end();
        outcome.resolve(result);
      },
      fail: (error) => {
        end();
        outcome.reject(error);
        if (this.#onError === undefined) return;
        outcome.promise.catch(() => this.#report(error, id));
      },
    };
    return { call, result: outcome.promise };
  }

  /** Makes later edits of the item wait for this one. Deletes of other items wait only for `checkMs` ([COLL-33]). */
  #wait(id: string, turn: Turn, admitting: Promise<void>): void {
    const timer = setTimeout(() => turn.giveWay(), limits.checkMs);
    const waiting = admitting.then(() => {
      clearTimeout(timer);
      if (this.#waiting.get(id) === waiting) this.#waiting.delete(id);
    });
    this.#waiting.set(id, waiting);
  }

  #write(id: string, given: Edit, ticket: Ticket, record?: Recorder): Eventually<void> {
    const item = given.kind === 'set' && given.isBlind ? undefined : this.#list.get(id);
    return andThen(this.#lens.plan(id, given, item), ({ edit, valid }) => {
      let endDelete: ((hasSucceeded: boolean) => void) | undefined;
      const fail = (error: unknown): void => {
        forget?.();
        endDelete?.(false);
        ticket.fail(error);
      };
      const succeed = (receipt: Receipt): void => {
        ticket.succeed(receipt);
        if (endDelete === undefined) return;
        endDelete(true);
        for (const listener of this.#deleteListeners)
          callListener(listener, { key: this.#prefix + id, siblings: change.saw });
      };
      const change = this.#driver.edit(id, edit, { turn: ticket.turn, number: ticket.number, succeed, fail });
      if (edit.kind === 'delete') endDelete = this.#driver.reads.noteDelete(id);
      // While an asynchronous schema was at work, another tab may have changed the item.
      const shown = this.#driver.model.items.get(id);
      if (valid && isSameJson(shown, valid.fields)) this.#list.update(id, shown, { item: valid.item });
      this.#driver.publish();
      const forget = record?.(change);
    });
  }

  #changed(ids: Iterable<string>): void {
    const { model, status } = this.#driver;
    const wasOutdated = this.#markers.outdated !== undefined;
    for (const id of ids) {
      this.#list.update(id, model.unreadable.has(id) ? 'unreadable' : model.items.get(id));
      this.#followConflicts(id);
      this.#markers.changed(id);
      this.#latestId = laterId(this.#latestId, id);
    }
    const { outdated } = this.#markers;
    if (outdated && !wasOutdated) queueMicrotask(() => this.#report(outdated, undefined));
    if (!this.#ender.signal.aborted) this.#markers.setStatus(status);
    // The list is complete only when the schema has checked all of it.
    if (status !== 'live' || this.#list.checks.size === 0) this.#status = status;
    this.#hasCopy ||= this.#status === 'live' || (this.#status === 'offline' && this.#nodeHasCopy());
    this.#subscribers.announceSoon();
  }

  #followConflicts(id: string): void {
    const known = this.#conflicts.get(id);
    if (known === undefined) return;
    this.#conflicts.delete(id);
    if (isSameJson(known, this.conflicts(id))) this.#conflicts.set(id, known);
    else this.#snapshot = undefined;
  }

  #report(error: unknown, id: string | undefined): void {
    const onError = this.#onError;
    if (onError === undefined) this.#log(error);
    else callListener(() => onError(error, id), undefined);
  }
}

/** `Promise.withResolvers` is missing in Node 20. */
function withResolvers<T>() {
  let resolve: (value: T) => void = () => undefined;
  let reject: (error: unknown) => void = () => undefined;
  const promise = new Promise<T>((...settlers) => {
    [resolve, reject] = settlers;
  });
  return { promise, resolve, reject };
}
