/**
 * All components that use the same key of a store share one watcher, so that the key is read once and all of them show the same values.
 * Listeners get each *reading* (the watcher's latest result), with the pending edits of all components applied (key-edits.ts).
 *
 * The invariant: the watcher runs while it has a listener or a pending edit. It restarts after an error that another tab can fix, such as a value
 * that does not decode.
 */
import type { Context, Receipt, Store, Versions } from '../api/api.ts';
import { ClosedError, DecodeError, KeyError, SiblingsTooLargeError } from '../api/errors.ts';
import { ReadRetries } from '../store/extensions/read-retries.ts';
import { type Edit, KeyEdits } from './key-edits.ts';
import { Registry } from './registry.ts';

/** If the watcher has not reported a written edit after this time, a get reads the key. */
const editCheckMs = 3000;

/** The watcher's latest result. */
export type Reading =
  | { readonly state: 'ready'; readonly values: unknown[]; readonly context: Context; readonly quorum: 'met' | 'under' }
  /** `values`: those that could be read, or else the last known ones. */
  | { readonly state: 'failed'; readonly values: unknown[]; readonly error: unknown };

/** `editError`: why the last edit was taken back. */
type Listener = (reading: Reading, editError: unknown) => void;

const shared = new Registry<SharedWatch>({ lingers: false });

/** Calls the listener with each reading, and at once if there is one already. Returns a function that ends this. */
export function listenToKey(store: Store<unknown>, key: string, listener: Listener): () => void {
  const watch = SharedWatch.of(store, key);
  const release = shared.hold(watch);
  watch.listeners.add(listener);
  if (watch.reading !== undefined) listener(watch.withEdits(watch.reading), watch.edits.error);
  return () => {
    watch.listeners.delete(listener);
    release();
  };
}

/** Shows the edit to all listeners of the key at once, and writes it. */
export function editKey(store: Store<unknown>, key: string, edit: Edit): Promise<Receipt> {
  const watch = SharedWatch.of(store, key);
  // The watcher stays until the edit is written, even if its component unmounts, so that the next component shows the edit.
  const release = shared.hold(watch);
  return watch.edits.add(edit).finally(release);
}

class SharedWatch {
  readonly listeners = new Set<Listener>();
  reading: Reading | undefined;
  readonly edits: KeyEdits;
  readonly #store: Store<unknown>;
  readonly #key: string;
  readonly #end = new AbortController();
  /** Set while the key cannot be read, or is out of reach. */
  #retries: ReadRetries | undefined;
  #editCheck: ReturnType<typeof setTimeout> | undefined;

  static of(store: Store<unknown>, key: string): SharedWatch {
    return shared.find((watch) => watch.#store === store && watch.#key === key) ?? new SharedWatch(store, key);
  }

  private constructor(store: Store<unknown>, key: string) {
    this.#store = store;
    this.#key = key;
    this.edits = new KeyEdits(store, key, () => this.#tell());
    shared.add(this);
    void this.#watch();
  }

  close(): void {
    this.#end.abort();
    this.#retries?.stop();
    clearTimeout(this.#editCheck);
  }

  withEdits(reading: Reading): Reading {
    const { values } = this.edits;
    return values === undefined ? reading : { ...reading, values };
  }

  async #watch(): Promise<void> {
    try {
      for await (const versions of this.#store.watch(this.#key, { signal: this.#end.signal })) this.#read(versions);
      throw new ClosedError('the store was closed');
    } catch (error) {
      const isHalfRead = error instanceof DecodeError || error instanceof SiblingsTooLargeError;
      const values = isHalfRead ? [...error.values] : (this.reading?.values ?? []);
      const isFinal = error instanceof ClosedError || error instanceof KeyError;
      this.#publish({ state: 'failed', values, error }, isFinal ? undefined : () => this.#watch());
    }
  }

  #read({ values, context, quorum }: Versions<unknown>): void {
    const isOutOfReach = values.length === 0 && quorum === 'under';
    this.#publish({ state: 'ready', values, context, quorum }, isOutOfReach ? () => this.#confirmEmpty() : undefined);
  }

  /** A watcher reports only new versions. So only a get can tell that the owners are reachable again and have no value. */
  async #confirmEmpty(): Promise<void> {
    const before = this.reading;
    const versions = await this.#store.get(this.#key, { signal: this.#end.signal }).catch(() => undefined);
    if (this.reading !== before || before === undefined) return;
    // If there are values, the watcher will bring them.
    if (versions?.values.length === 0) this.#read(versions);
    else this.#publish(before, () => this.#confirmEmpty());
  }

  /** Passes the reading to the listeners. `retry` runs later, unless another reading arrives first. */
  #publish(reading: Reading, retry: (() => Promise<void>) | undefined): void {
    if (this.#end.signal.aborted) return;
    if (retry === undefined) {
      this.#retries?.stop();
      this.#retries = undefined;
    } else {
      this.#retries ??= new ReadRetries(this.#store);
      this.#retries.schedule([this.#key], () => void retry());
    }
    this.reading = reading;
    this.edits.read(reading);
    this.#tell();
  }

  #tell(): void {
    const { reading, edits } = this;
    if (this.#end.signal.aborted) return;
    clearTimeout(this.#editCheck);
    if (edits.awaitsReading) this.#editCheck = setTimeout(() => this.#readEdits(), editCheckMs);
    if (reading === undefined) return;
    // A listener may make an edit, so the edits are applied anew for each listener.
    for (const listener of this.listeners) listener(this.withEdits(reading), edits.error);
  }

  /** The watcher may never report a write, as when another tab has deleted the value at once. A get then reads the key's present state. */
  async #readEdits(): Promise<void> {
    const check = this.#editCheck;
    const versions = await this.#store.get(this.#key, { signal: this.#end.signal }).catch(() => undefined);
    if (check !== this.#editCheck || !this.edits.awaitsReading) return;
    this.edits.forgetWritten();
    if (versions === undefined) this.#tell();
    else this.#read(versions);
  }
}
