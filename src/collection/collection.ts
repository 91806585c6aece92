/**
 * The public face of a collection: promises, snapshots and the schema around a driver.
 *
 *   edit ─► arguments ─► (read of a missing item) ─► schema ─► driver ─► receipt
 *
 * The invariant: the edits of one item reach the driver in the order of their calls, and in the same task if nothing must be awaited.
 */
import type { Receipt } from '../api/api.ts';
import { bindMethods } from '../api/bind-methods.ts';
import { ClosedError, KeyError } from '../api/errors.ts';
import { callListener } from '../async/call-listener.ts';
import { checkKey, describeValue } from '../store/validation.ts';
import type { Collection, CollectionOptions, CollectionSnapshot } from './api.ts';
import { CollectionDriver, type Ticket } from './driver.ts';
import { type Edit, needsItem } from './edit.ts';
import type { InvalidItemError } from './errors.ts';
import { incrementOf, patchOf, setOf, unsetOf } from './given-edits.ts';
import { ItemList } from './item-list.ts';
import { type Fields, fieldOf, frozen, isRecord, isSameJson } from './json.ts';
import { checkPending } from './model.ts';
import { newId } from './new-id.ts';
import { andThen, type Eventually, ItemSchema } from './schema.ts';
import { Subscribers } from './subscribers.ts';
import { beforeUnload, type CollectionStore, copyOf, followSurroundings } from './surroundings.ts';

type Conflicts = Readonly<Record<string, readonly unknown[]>>;

export class LiveCollection<T> implements Collection<T, Fields> {
  readonly #prefix: string;
  readonly #schema: ItemSchema<T>;
  readonly #onError: CollectionOptions<T>['onError'];
  readonly #driver: CollectionDriver;
  readonly #list: ItemList<T>;
  readonly #subscribers = new Subscribers(() => this.snapshot());
  readonly #ender = new AbortController();
  /** For each edit that has not ended, a promise that resolves when it has. */
  readonly #pending = new Set<Promise<void>>();
  /** By id, the last edit that waits for a read or for the schema. */
  readonly #waiting = new Map<string, Promise<void>>();
  /** The conflicts that the application has asked for. Only these are followed, since they cost a look at the metadata. */
  readonly #conflicts = new Map<string, Conflicts>();
  #status: CollectionSnapshot<T>['status'] = 'loading';
  #snapshot: CollectionSnapshot<T> | undefined;
  /** The invalid items at the time of the snapshot. */
  #invalid: ReadonlyMap<string, InvalidItemError> | undefined;
  #stopUnloadListener: (() => void) | undefined;
  /** Why edits are refused. */
  #closedBy: unknown;
  #closing: Promise<void> | undefined;

  /** Resolves when the collection shows its copy. */
  static async open<T>(store: CollectionStore, prefix: string, options: CollectionOptions<T>) {
    const collection = new LiveCollection(store, prefix, options);
    try {
      await collection.#driver.start();
      await Promise.all(collection.#list.checks);
      return collection;
    } catch (error) {
      await collection.#stop(error);
      throw error;
    }
  }

  private constructor(store: CollectionStore, prefix: string, options: CollectionOptions<T>) {
    this.#prefix = prefix;
    this.#schema = new ItemSchema(options.schema);
    this.#onError = options.onError;
    this.#list = new ItemList(this.#schema, {
      // The application hears of it once the whole change is in the list.
      invalid: (error) => queueMicrotask(() => this.#report(error, error.id)),
      checked: () => this.#changed([]),
    });
    this.#driver = new CollectionDriver(store.bytes, prefix, copyOf(store, prefix), {
      changed: (ids) => this.#changed(ids),
      watchFailed: (error) => this.#report(error, undefined),
    });
    followSurroundings(store, this.#ender.signal, {
      storeClosing: () => this.#flush(),
      pageMayEnd: () => this.#driver.flush(),
      pageLeft: (isLeft) => {
        this.#driver.isUrgent = isLeft || this.#closing !== undefined;
      },
      storeClosed: (reason) => void this.#stop(reason),
    });
    bindMethods(this);
  }

  snapshot(): CollectionSnapshot<T> {
    const now = { items: this.#list.items(), status: this.#status, pending: this.#pending.size };
    const invalid = this.#list.invalid();
    const last = invalid === this.#invalid ? this.#snapshot : undefined;
    if (last?.items === now.items && last.status === now.status && last.pending === now.pending) return last;
    this.#invalid = invalid;
    this.#snapshot = Object.freeze(now);
    return now;
  }

  subscribe(listener: (snapshot: CollectionSnapshot<T>) => void): () => void {
    if (typeof listener !== 'function')
      throw new TypeError(`subscribe: the listener must be a function, not ${describeValue(listener)}`);
    return this.#subscribers.add(listener);
  }

  get(id: string): T | undefined {
    return this.#list.get(id);
  }

  newId(): string {
    return newId();
  }

  set(id: string, item: Fields): Promise<Receipt> {
    return this.#edit(id, () => setOf(item));
  }

  patch(id: string, fields: Partial<Fields>): Promise<Receipt> {
    return this.#edit(id, () => patchOf(fields));
  }

  unset(id: string, field: string): Promise<Receipt> {
    return this.#edit(id, () => unsetOf(field));
  }

  increment(id: string, field: string, by = 1): Promise<Receipt> {
    return this.#edit(id, () => incrementOf(field, by));
  }

  delete(id: string): Promise<Receipt> {
    return this.#edit(id, () => ({ kind: 'delete' }));
  }

  conflicts(id: string): Conflicts {
    const conflicts = this.#conflicts.get(id) ?? frozen(Object.fromEntries(this.#driver.model.conflicts(id)));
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
    await this.#stop(this.#closedBy);
  }

  #stop(reason: unknown): Promise<void> {
    this.#closedBy ??= reason;
    this.#ender.abort();
    return this.#driver.stop(reason);
  }

  /** Sends what waits. Resolves when the edits made so far have ended; undefined if there are none. */
  #flush(): Promise<unknown> | undefined {
    this.#driver.flush();
    return this.#pending.size > 0 ? Promise.all(this.#pending) : undefined;
  }

  #edit(id: string, given: () => Edit): Promise<Receipt> {
    const { ticket, receipt } = this.#begin(id);
    try {
      if (this.#closedBy !== undefined) throw this.#closedBy;
      if (typeof id !== 'string') throw new KeyError(`an id is a string, not ${describeValue(id)}`);
      checkKey(this.#prefix + id);
      checkPending(this.#pending.size - 1);
      const edit = given();
      const admitting = andThen(this.#waiting.get(id), () => this.#admit(id, edit, ticket));
      if (admitting instanceof Promise) this.#wait(id, admitting.catch(ticket.fail));
    } catch (error) {
      ticket.fail(error);
    }
    this.#subscribers.announceNow();
    return receipt;
  }

  #begin(id: string): { ticket: Ticket; receipt: Promise<Receipt> } {
    const outcome = withResolvers<Receipt>();
    const ended = withResolvers<void>();
    if (this.#pending.size === 0) this.#stopUnloadListener = beforeUnload(() => this.#driver.flush());
    this.#pending.add(ended.promise);
    const end = (): void => {
      this.#pending.delete(ended.promise);
      if (this.#pending.size === 0) this.#stopUnloadListener?.();
      this.#subscribers.announceSoon();
      ended.resolve();
    };
    const ticket: Ticket = {
      succeed: (receipt) => {
        end();
        outcome.resolve(receipt);
      },
      fail: (error) => {
        end();
        outcome.reject(error);
        if (this.#onError === undefined) return;
        outcome.promise.catch(() => this.#report(error, id));
      },
    };
    return { ticket, receipt: outcome.promise };
  }

  /** Makes later edits of the item wait for this one. */
  #wait(id: string, admitting: Promise<void>): void {
    const waiting = admitting.then(() => {
      if (this.#waiting.get(id) === waiting) this.#waiting.delete(id);
    });
    this.#waiting.set(id, waiting);
  }

  #admit(id: string, edit: Edit, ticket: Ticket): Eventually<void> {
    const isMissing = needsItem(edit) && !this.#driver.model.items.has(id);
    const found = isMissing ? this.#driver.find(id) : undefined;
    return andThen(found, () => this.#check(id, this.#withInitial(id, edit), ticket));
  }

  /** A field that only the schema's default gives is incremented from that default. */
  #withInitial(id: string, edit: Edit): Edit {
    const item = this.#list.get(id);
    if (edit.kind !== 'increment' || !isRecord(item)) return edit;
    const isStored = Object.hasOwn(this.#driver.model.items.get(id) ?? {}, edit.field);
    const shown = fieldOf(item, edit.field);
    return !isStored && typeof shown === 'number' && Number.isFinite(shown) ? { ...edit, initial: shown } : edit;
  }

  #check(id: string, edit: Edit, ticket: Ticket): Eventually<void> {
    const fields = frozen(this.#driver.model.preview(id, edit));
    if (fields === undefined) return this.#apply(id, edit, ticket);
    return andThen(this.#schema.check(id, fields), (checked) => {
      if (checked.error) throw checked.error;
      const { item } = checked;
      if (edit.kind !== 'set') return this.#apply(id, edit, ticket, { fields, item });
      return andThen(this.#schema.withDefaults(id, edit.fields, item), (filled) =>
        this.#apply(id, { kind: 'set', fields: filled }, ticket, { fields: filled, item }),
      );
    });
  }

  /** `valid`: fields that the schema has accepted, and its output for them. */
  #apply(id: string, edit: Edit, ticket: Ticket, valid?: { fields: Fields; item: T }): void {
    this.#driver.edit(id, edit, ticket);
    // While an asynchronous schema was at work, another tab may have changed the item.
    const shown = this.#driver.model.items.get(id);
    if (valid && isSameJson(shown, valid.fields)) this.#list.update(id, shown, { item: valid.item });
    this.#driver.publish();
  }

  #changed(ids: Iterable<string>): void {
    const { model, status } = this.#driver;
    for (const id of ids) {
      this.#list.update(id, model.unreadable.has(id) ? 'unreadable' : model.items.get(id));
      this.#followConflicts(id);
    }
    // The list is complete only when the schema has checked all of it.
    if (status !== 'live' || this.#list.checks.size === 0) this.#status = status;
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
    if (onError === undefined) console.warn(`Tabring, collection ${JSON.stringify(this.#prefix)}:`, error);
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
