/**
 * The public face of a collection: promises, snapshots and the schema around a driver.
 *
 *   edit ─► arguments ─► its turn ─► (read of a missing item) ─► lens ─► driver ─► receipt
 *
 * The invariant: an edit shows in the task of its call, unless it must wait for an asynchronous schema or for its item.
 */
import type { Receipt } from '../api/api.ts';
import { bindMethods } from '../api/bind-methods.ts';
import { ClosedError, KeyError } from '../api/errors.ts';
import { describeValue } from '../api/options.ts';
import { callListener } from '../async/call-listener.ts';
import { onAbort } from '../async/on-abort.ts';
import { Subscribers } from '../async/subscribers.ts';
import type { ItemConflicts } from '../store/extensions/item-conflicts.ts';
import type { DeleteListener, OpenCollection } from '../store/extensions/open-collection.ts';
import { upkeepOf } from '../store/extensions/upkeep.ts';
import { attachmentsOf, itemConflictsOf } from '../store/internals.ts';
import type { Call, CallKind } from '../store/requests/call.ts';
import type { Writes } from '../store/requests/writes.ts';
import { checkKey } from '../store/validation.ts';
import type { Collection, CollectionOptions, CollectionSnapshot, EditOptions, SetOptions } from './api.ts';
import { EarlierValues } from './editing/earlier-values.ts';
import { type Edit, kindOf, needsItem, writtenBy } from './editing/edit.ts';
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
import { inverseOf } from './editing/undo.ts';
import type { InvalidItemError } from './errors.ts';
import { isLossOf } from './item/field.ts';
import { minVersionId } from './item/markers.ts';
import { type Fields, fieldOf, isSameJson } from './json.ts';
import { ConflictList, type Conflicts } from './list/conflict-list.ts';
import { consoleReport } from './list/console-report.ts';
import { ItemList } from './list/item-list.ts';
import type { LazyMap } from './list/sorted-items.ts';
import { TypedField } from './list/typed-field.ts';
import { UnsyncedIds } from './list/unsynced-ids.ts';
import { CollectionDriver } from './requests/driver.ts';
import { MarkerWriter } from './requests/marker-writer.ts';
import { type Outcome, type PendingEdit, PendingEdits } from './requests/pending-edits.ts';
import { Seeds } from './requests/seeds.ts';
import { ItemLens, type Plan } from './schema/item-lens.ts';
import { andThen, type Eventually } from './schema/schema.ts';
import { beforeUnload, type CollectionStore, deviceNameOf, followSurroundings, newEditorOf } from './surroundings.ts';

/** Notes an edit that the model has taken. Returns what to do if its put fails. */
type Recorder = (change: Change) => () => void;

/** When an edit has its turn, the collection calls this. If a later value passes the edit, it calls this again. */
type Turn = (pending: PendingEdit) => Eventually<void>;

export class LiveCollection<T> implements Collection<T, Fields> {
  readonly #prefix: string;
  readonly #lens: ItemLens<T>;
  readonly #onError: CollectionOptions<T>['onError'];
  readonly #writes: Writes;
  readonly #driver: CollectionDriver;
  readonly #list: ItemList<T>;
  readonly #markers: MarkerWriter;
  readonly #typed: TypedField<T>;
  readonly #unsynced: UnsyncedIds;
  readonly #deleteListeners: Iterable<DeleteListener>;
  readonly #history = new History();
  readonly #earlier = new EarlierValues();
  readonly #log: (error: unknown) => void;
  readonly #subscribers = new Subscribers(() => this.snapshot());
  readonly #ender = new AbortController();
  readonly #pending: PendingEdits;
  readonly #conflicts = new ConflictList((id) => this.#driver.model.losersOf(id));
  readonly #forElements: ItemConflicts;
  readonly #device: string;
  readonly #seeds: Seeds;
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
    this.#forElements = itemConflictsOf(store);
    this.#device = deviceNameOf(store);
    this.#deleteListeners = attachments.deleteListeners();
    this.#nodeHasCopy = () => attachments.hasCopyOf(prefix);
    this.#hasCopy = this.#nodeHasCopy();
    this.#log = consoleReport(prefix);
    const bytes = attachments.borrowing(store.bytes);
    this.#writes = attachments.writes();
    this.#pending = new PendingEdits(this.#writes, {
      busy: () => {
        const stops = [attachments.keepOpen(), beforeUnload(() => this.#writes.sendAll())];
        return () => {
          for (const stop of stops) stop?.();
        };
      },
      ended: () => this.#subscribers.announceSoon(),
      failed: ({ id, promise, isInner }, error) => isInner || this.#reportFailure(promise, error, id),
    });
    const model = new CollectionModel<Call>(prefix, newEditorOf(store), options.migrate);
    this.#driver = new CollectionDriver(bytes, prefix, model, this.#writes, {
      succeeded: (call, receipt) => this.#pending.succeed(call, receipt),
      failed: (call, error) => this.#pending.fail(call, error),
      changed: (ids) => this.#changed(ids),
      watchFailed: (error) => this.#report(error, undefined),
      isInvalid: (id) => this.#lens.isInvalid(id),
      siblingLeftOut: (error, id) => this.#report(error, id),
      unchanged: (key, context) => ({ ...attachments.receiptOfStored(key), context }),
    });
    this.#lens = new ItemLens(model, options.schema);
    this.#list = new ItemList(this.#lens, {
      // The application hears of it once the whole change is in the list.
      invalid: (error) => queueMicrotask(() => this.#report(error, error.id)),
      checked: () => this.#changed([]),
    });
    this.#markers = new MarkerWriter(upkeepOf(store), prefix, model.storedItems, options, (error, id) => {
      if (this.#closedBy === undefined) this.#report(error, id);
    });
    this.#seeds = new Seeds(this.#driver, this.#markers);
    this.#typed = new TypedField(
      (id) => this.#list.get(id),
      model.items,
      this.#ender.signal,
      () => this.#subscribers.announceSoon(),
    );
    this.#unsynced = new UnsyncedIds(attachments.unsynced(), prefix, () => this.#subscribers.announceSoon());
    followSurroundings(store, this.#ender.signal, {
      storeClosing: () => this.#flush(),
      pageMayEnd: () => this.#writes.sendAll(),
      pageLeft: (isLeft) => {
        this.#writes.isPageLeft = isLeft;
      },
      storeClosed: (reason) => this.#stop(reason),
    });
    bindMethods(this);
  }

  #register(all: Set<OpenCollection>, isExclusive: () => boolean): void {
    const open: OpenCollection = {
      prefix: this.#prefix,
      ended: this.#ender.signal,
      refusesOverlaps: () => this.#closedBy === undefined && isExclusive(),
      snapshot: this.snapshot,
      invalid: this.invalid,
      conflicts: this.peekConflicts,
      conflictsOf: (id) =>
        Array.from(this.#conflicts.losersOf(id), ([field, losers]) => ({
          collection: open,
          id,
          field,
          winner: fieldOf(this.#driver.model.items.get(id) ?? {}, field),
          losers: losers.map((loser) => ({ value: loser.value, isOwn: isLossOf(this.#device, loser) })),
        })),
      keep: (id, choices) => {
        const fields = Object.fromEntries(choices.map(({ field, value }) => [field, value]));
        const read = Object.fromEntries(choices.map(({ field, drops }) => [field, drops]));
        return this.#edit(id, () => ({ ...inspectorPatchOf(fields), read, isChoice: true }), false);
      },
      input: (id) => this.#driver.model.items.get(id),
      siblings: (id) => this.#driver.model.rehearse(id),
      // The person who edits sees the conflicts.
      set: (id, item) => this.#edit(id, () => ({ ...setOf(item), read: this.#conflicts.valuesOf(id) })),
      patch: (id, fields) =>
        this.#edit(id, () => ({ ...inspectorPatchOf(fields), read: this.#conflicts.valuesOf(id) })),
      delete: this.delete,
    };
    all.add(open);
    this.#tellElements();
    onAbort([this.#ender.signal], () => {
      all.delete(open);
      this.#tellElements();
    });
  }

  /** They hear of it once the whole change is in the list. */
  #tellElements(): void {
    queueMicrotask(() => this.#forElements.changed());
  }

  snapshot(): CollectionSnapshot<T> {
    const invalid = this.#list.invalid();
    const items = this.#typed.over(this.#list.items());
    const unsynced = this.#unsynced.version();
    const counts = {
      status: this.#status,
      hasCopy: this.#hasCopy,
      pending: this.#pending.size,
      conflicted: this.#conflicts.ids(),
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

  set(id: string, item: Fields, options?: SetOptions<unknown>): Promise<Receipt> {
    return this.#edit(id, () => setOf(item, options));
  }

  /** For the bindings: a set that a component has called before it could see any item. It loses no stored value ([COLL-20]). */
  setUnseen(id: string, item: Fields, options?: SetOptions<unknown>): Promise<Receipt> {
    return this.#edit(id, () => {
      const edit = setOf(item, options);
      return edit.base ? edit : { ...edit, isBlind: true };
    });
  }

  seed(id: string, item: Fields): Promise<Receipt | undefined> {
    return this.#call(id, () => {
      const edit = seedOf(item);
      // After a delete, a seed writes nothing, so it has no reason to pass other edits.
      const kind = this.#writes.hasDelete(this.#prefix + id) ? 'change' : 'value';
      return { kind, turn: (pending) => this.#showSeed(pending, edit) };
    });
  }

  /** The seed's call leaves its line as soon as the seed shows. If the seed needs a put, that is a call of its own. */
  #showSeed(pending: PendingEdit, given: Edit): Eventually<void> {
    const { id, call } = pending;
    const { model } = this.#driver;
    const isNeedless = (): boolean =>
      model.items.has(id) || !model.isUnknown(id) || this.#markers.outdated !== undefined;
    const endWith = (outcome: Promise<Outcome> | undefined): void => {
      if (outcome === undefined) return this.#pending.succeed(call, undefined);
      outcome.then(
        (receipt) => this.#pending.succeed(call, receipt),
        (error: unknown) => this.#pending.fail(call, error),
      );
      this.#pending.shown(call);
      this.#writes.skip(call);
    };
    if (isNeedless()) {
      model.markSeeded(id);
      if (!model.hasEdits(id)) void this.#markers.markIfDeleted(id);
      return endWith(this.#seeds.follow(id));
    }
    return andThen(this.#lens.plan(id, given, undefined), ({ edit, valid }) => {
      if (edit.kind !== 'seed' || isNeedless()) return endWith(this.#seeds.follow(id));
      const put = (seed: Edit): Promise<Outcome> => {
        const inner = this.#pending.add(id, this.#writes.begin(call.key, 'change', this.#driver));
        inner.isInner = true;
        this.#writes.inTurn(inner.call, () =>
          this.#run(inner, () => this.#driver.edit(id, seed, inner.call).release()),
        );
        return inner.promise;
      };
      const outcome = this.#seeds.show(id, edit, put);
      this.#publish(id, valid);
      endWith(outcome);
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

  beginStep(): () => void {
    return this.#history.begin();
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
    return this.#conflicts.read(id);
  }

  /** For the bindings: `conflicts` without the application's reading ([COLL-6]). */
  peekConflicts(id: string): Conflicts {
    return this.#conflicts.valuesOf(id);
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
    await this.#flush();
    this.#stop(this.#closedBy);
  }

  #stop(reason: unknown): void {
    this.#closedBy ??= reason;
    this.#ender.abort();
    this.#driver.stop(reason);
    this.#unsynced.stop();
  }

  /** Sends the edits made so far without pauses. Resolves when they have ended; undefined if there are none. */
  #flush(): Promise<unknown> | undefined {
    this.#seeds.hurry();
    const ended = this.#pending.whenEnded();
    if (ended) this.#writes.hurryUntil(ended);
    return ended;
  }

  #edit(id: string, given: () => Edit, isUndoable = true): Promise<Receipt> {
    const { model } = this.#driver;
    const edited = this.#call(id, () => {
      if (this.#markers.outdated) throw this.#markers.outdated;
      let edit = given();
      const read = this.#conflicts.readOf(id);
      if (read) edit = { read, ...edit };
      let hasAsked = false;
      const typing = this.#typed.note(id, edit);
      const step = this.#history.stepFor(typing);
      const source = edit.base ?? this.#history.gesture;
      const record: Recorder = (change) => {
        this.#typed.applied(typing);
        this.#earlier.note(id, source, edit);
        if (isUndoable) this.#history.edited(step, change);
        return () => {
          this.#history.drop(step, change);
          this.#earlier.forget(id);
        };
      };
      const turn: Turn = (pending) => {
        const { initial } = pending.call;
        if (initial) edit = { ...edit, initial: initial as Fields };
        if (source !== undefined) edit = { ...edit, earlier: this.#earlier.of(id, source) };
        // If this tab's own edits have removed the item, other nodes cannot know better.
        // A removal takes only what it has seen, so a seed that passes it is no answer.
        const isAtHand =
          hasAsked && (edit.kind === 'remove' || edit.kind === 'unset')
            ? !model.isUnknown(id)
            : model.items.has(id) || model.hasEdits(id);
        if (!needsItem(edit) || isAtHand) return this.#write(pending, edit, record);
        hasAsked = true;
        if (edit.kind === 'patch') edit = { ...edit, overtakes: writtenBy(edit) };
        this.#afterFinding(pending, () => this.#write(pending, edit, record));
      };
      return { kind: kindOf(edit), turn, initial: edit.initial };
    });
    return edited as Promise<Receipt>;
  }

  /** Asks the other nodes for an item that the tab lacks. If a later value passes the edit meanwhile, their answer no longer counts. */
  #afterFinding(pending: PendingEdit, write: Turn): void {
    const { id, call } = pending;
    if (!this.#writes.ask(call)) return;
    this.#driver.find(id).then(
      () => this.#writes.answered(call) && this.#run(pending, write),
      (error: unknown) => {
        if (!this.#writes.answered(call)) return;
        if (this.#closedBy === undefined && this.#driver.model.items.has(id)) this.#run(pending, write);
        else this.#pending.fail(call, error);
      },
    );
  }

  /** Takes a step from one stack of the history, and puts its inverse on the other. */
  #travel(from: Direction, to: Direction): Promise<boolean> {
    const travel = async (): Promise<boolean> => {
      // Edits that wait for a read or for the schema are not in the history yet.
      for (let shown = this.#pending.whenShown(); shown; shown = this.#pending.whenShown()) await shown;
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

  #revert(change: Change, record: Recorder): Promise<Outcome> {
    const turn: Turn = (pending) => {
      this.#earlier.forget(change.id);
      const edit = inverseOf(change, this.#driver.model);
      if (edit?.kind === 'delete') this.#writes.makeDelete(pending.call);
      return edit ? this.#write(pending, edit, record) : this.#pending.succeed(pending.call, undefined);
    };
    return this.#call(change.id, () => ({ kind: 'change', turn }));
  }

  /** `prepare` runs at once. The `turn` that it returns runs when the earlier edits of the item show. */
  #call(id: string, prepare: () => { kind: CallKind; turn: Turn; initial?: Fields | undefined }): Promise<Outcome> {
    let prepared: ReturnType<typeof prepare>;
    try {
      if (this.#closedBy !== undefined) throw this.#closedBy;
      if (typeof id !== 'string') throw new KeyError(`an id must be a string, not ${describeValue(id)}`);
      if (id === minVersionId) throw new KeyError(`the id ${minVersionId} is reserved: choose another`);
      checkKey(this.#prefix + id);
      checkPending(this.#pending.size);
      prepared = prepare();
    } catch (error) {
      const refused = Promise.reject(error);
      this.#reportFailure(refused, error, id);
      return refused;
    }
    const pending = this.#pending.add(id, this.#writes.begin(this.#prefix + id, prepared.kind, this.#driver));
    pending.call.initial = prepared.initial;
    this.#writes.inTurn(pending.call, () => this.#run(pending, prepared.turn));
    this.#subscribers.announceNow();
    return pending.promise;
  }

  #run(pending: PendingEdit, turn: Turn): void {
    try {
      const showing = turn(pending);
      if (showing instanceof Promise) showing.catch((error: unknown) => this.#pending.fail(pending.call, error));
    } catch (error) {
      this.#pending.fail(pending.call, error);
    }
  }

  #write(pending: PendingEdit, given: Edit, record?: Recorder): Eventually<void> {
    const { id, call } = pending;
    return andThen(this.#lens.plan(id, given, this.#list.get(id)), ({ edit, valid }) => {
      const { change, release } = this.#driver.edit(id, edit, call);
      // An edit with `initial` passes only changes that a delete has followed.
      if (given.kind === 'set' || given.initial) pending.replaced = this.#writes.replace(call);
      if (edit.kind === 'delete') pending.finish = (receipt) => this.#deleted(call.key, change, receipt);
      const hasChanged = change.before !== change.after;
      if (hasChanged) this.#seeds.edited(id, pending.promise);
      this.#publish(id, valid);
      pending.forget = record?.(change);
      for (const each of [call, ...(pending.replaced ?? [])]) this.#pending.shown(each);
      // The next edit of the item has its turn within this call.
      release();
      if (hasChanged) this.#markers.declareMinVersion();
    });
  }

  /** `valid`: the result of the edit's check. While an asynchronous schema was at work, another tab may have changed the item. */
  #publish(id: string, valid: Plan<T>['valid']): void {
    const shown = this.#driver.model.items.get(id);
    if (valid && isSameJson(shown, valid.fields)) this.#list.update(id, shown, { item: valid.item });
    this.#driver.publish();
  }

  #deleted(key: string, { saw }: Change, receipt: Receipt): Receipt {
    for (const listener of this.#deleteListeners) callListener(listener, { key, siblings: saw });
    return receipt;
  }

  /** With `onError`, the application need not handle the promise. */
  #reportFailure(promise: Promise<unknown>, error: unknown, id: string): void {
    if (this.#onError !== undefined) promise.catch(() => this.#report(error, id));
  }

  #changed(ids: Iterable<string>): void {
    const { model, status } = this.#driver;
    const wasOutdated = this.#markers.outdated !== undefined;
    let hasConflicts = false;
    for (const id of ids) {
      this.#list.update(id, model.unreadable.has(id) ? 'unreadable' : model.items.get(id));
      if (this.#conflicts.changed(id, model.isContested(id))) hasConflicts = true;
      this.#markers.changed(id);
      this.#latestId = laterId(this.#latestId, id);
    }
    if (hasConflicts) this.#tellElements();
    const { outdated } = this.#markers;
    if (outdated && !wasOutdated) queueMicrotask(() => this.#report(outdated, undefined));
    if (!this.#ender.signal.aborted) this.#markers.setStatus(status);
    // The list is complete only when the schema has checked all of it.
    if (status !== 'live' || this.#list.checks.size === 0) this.#status = status;
    this.#hasCopy ||= this.#status === 'live' || (this.#status === 'offline' && this.#nodeHasCopy());
    this.#subscribers.announceSoon();
  }

  #report(error: unknown, id: string | undefined): void {
    const onError = this.#onError;
    if (onError === undefined) this.#log(error);
    else callListener(() => onError(error, id), undefined);
  }
}
