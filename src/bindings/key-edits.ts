/**
 * A text field that is bound to a key must show each keystroke at once, without one put for each. So this file shows the components' edits of one
 * key optimistically, and combines those in quick succession into one put. It keeps an edit until a *reading*, which is a
 * result of the key's watcher, includes it.
 *
 *   waiting ──one write at a time──► being written ──receipt──► written ──a reading has seen it──► forgotten
 *
 * The invariant: `values` is the result of all these edits, in their order. While it is defined, components show it in place of the watcher's
 * values, which may be older than the last letter typed.
 */
import type { Context, Receipt, RequestOptions, Store } from '../api/api.ts';
import { ValueTooLargeError } from '../api/errors.ts';
import { Pacer, Pause } from '../async/pacing.ts';
import { attachmentsOf } from '../store/internals.ts';
import { hasSeen } from '../store/requests/answers.ts';
import { copyOf, isSame } from './same.ts';

/** After a write has ended, further edits wait this long, so that they share a put. */
const pauseMs = 250;
/** These end the pause: a page that is hidden may be closed next. */
const pageEvents = ['pagehide', 'visibilitychange'];

export type WriteOptions = RequestOptions & { r?: number; w?: number };

export interface Edit {
  /** Undefined for a delete. */
  readonly change: ((siblings: unknown[]) => unknown) | undefined;
  readonly options: WriteOptions | undefined;
}

interface PendingEdit extends Edit {
  /** Its place among the calls of the store. */
  readonly number: number;
  readonly resolve: (receipt: Receipt) => void;
  readonly reject: (error: unknown) => void;
  /** Whether the edit needs a write of its own. */
  isAlone: boolean;
  /** The last call of `change`. If the write reads the same versions as were shown, `change` is not called again. */
  last?: { readonly siblings: unknown[]; readonly result: unknown };
}

/** The watcher's last reading. Without a context, the key could not be read. */
interface Read {
  readonly values: unknown[];
  readonly context?: Context;
}

export class KeyEdits {
  values: unknown[] | undefined;
  /** Why the last edit was taken back, until the next edit. */
  error: unknown;
  readonly #store: Store<unknown>;
  readonly #key: string;
  readonly #changed: () => void;
  readonly #pause = new Pause(pauseMs);
  readonly #pacer = new Pacer(() => this.#endPause());
  #waiting: PendingEdit[] = [];
  #writing: PendingEdit[] = [];
  #read: Read | undefined;
  /** The result of the last write, until a reading has seen it. */
  #written: Required<Read> | undefined;

  constructor(store: Store<unknown>, key: string, changed: () => void) {
    this.#store = store;
    this.#key = key;
    this.#changed = changed;
  }

  /** Whether all edits are written, and only the watcher has yet to hear of them. */
  get awaitsReading(): boolean {
    return this.#written !== undefined && this.#isIdle;
  }

  get #isIdle(): boolean {
    return this.#waiting.length + this.#writing.length === 0;
  }

  /** An edit may wait here. It has its place among the store's writes, and counts as unsaved, from its call on. */
  add(edit: Edit): Promise<Receipt> {
    const writes = attachmentsOf(this.#store).writes();
    const call = writes.begin(this.#key, edit.change === undefined ? 'delete' : 'change');
    const receipt = this.#add(edit, call.number);
    const end = (): void => writes.end(call);
    receipt.then(end, end);
    return receipt;
  }

  #add({ change, options }: Edit, number: number): Promise<Receipt> {
    return new Promise((resolve, reject) => {
      const isAlone = change === undefined || options !== undefined;
      const edit: PendingEdit = { change, options, number, resolve, reject, isAlone };
      if (this.#isIdle && this.#pacer.isAfterReceipt) this.#pause.skip();
      this.#waiting.push(edit);
      this.error = undefined;
      // Before the first reading, there are no values to apply the edit to, so nothing is shown.
      const shown = this.values ?? this.#read?.values;
      this.values = shown && preview([edit], shown);
      this.#writeNext();
      this.#changed();
    });
  }

  read(read: Read): void {
    const written = this.#written;
    this.#read = read;
    if (written && (read.context === undefined || hasSeen(this.#key, read.context, written.context)))
      this.#written = undefined;
    // The reading may or may not have the write that is under way, so edits cannot be applied to it.
    if (this.#writing.length === 0) this.#show();
  }

  forgetWritten(): void {
    this.#written = undefined;
    this.#show();
  }

  #show(): void {
    const base = this.#written ?? this.#read;
    const isOver = this.#isIdle && this.#written === undefined;
    this.values = isOver || base === undefined ? undefined : preview(this.#waiting, base.values);
  }

  #writeNext(): void {
    const [first] = this.#waiting;
    if (first === undefined || this.#writing.length > 0) return;
    const alone = this.#waiting.findIndex(({ isAlone }) => isAlone);
    if (alone === -1 && this.#pause.isOn(performance.now())) return this.#wait();
    this.#stopWaiting();
    this.#writing = this.#waiting.splice(0, alone === -1 ? this.#waiting.length : Math.max(1, alone));
    void this.#write(first);
  }

  #wait(): void {
    this.#pacer.wakeIn(this.#pause.endsAt - performance.now());
    for (const type of pageEvents) globalThis.addEventListener?.(type, this.#endPause);
  }

  #stopWaiting(): void {
    this.#pacer.cancel();
    for (const type of pageEvents) globalThis.removeEventListener?.(type, this.#endPause);
  }

  readonly #endPause = (): void => {
    this.#pause.skip();
    this.#writeNext();
  };

  async #write({ change, options }: Edit): Promise<void> {
    let values: unknown[] = [];
    const changeAll = (siblings: unknown[]): unknown => {
      values = this.#applyWriting(siblings);
      this.values = preview(this.#waiting, values);
      this.#changed();
      return values[0];
    };
    try {
      const [store, key] = [this.#store, this.#key];
      const write = () => (change ? store.update(key, changeAll, options) : store.delete(key, options));
      const receipt = await attachmentsOf(store).writes().onBehalfOf(this.#writing.at(-1)?.number, write);
      const { context } = this.#read ?? {};
      const isRead = context !== undefined && hasSeen(key, context, receipt.context);
      this.#written = isRead ? undefined : { values, context: receipt.context };
      for (const edit of this.#writing) edit.resolve(receipt);
    } catch (error) {
      this.#failed(error);
    }
    this.#writing = [];
    this.#show();
    this.#pause.begin(performance.now());
    this.#pacer.noteReceipt();
    this.#writeNext();
    this.#changed();
  }

  /** If an edit's `change` throws, only that edit fails. Throws if no edit is left, so that nothing is written. */
  #applyWriting(siblings: unknown[]): unknown[] {
    let values = siblings;
    for (const edit of this.#writing) {
      try {
        values = apply(edit, values);
      } catch (error) {
        if (this.#writing.length === 1) throw error;
        this.#writing = this.#writing.filter((other) => other !== edit);
        this.error = error;
        edit.reject(error);
      }
    }
    return values;
  }

  #failed(error: unknown): void {
    const isValueRefused = error instanceof ValueTooLargeError || error instanceof TypeError;
    if (isValueRefused && this.#writing.length > 1) {
      // Nothing was written, and perhaps only one of the edits is at fault. So each is retried in a write of its own.
      for (const edit of this.#writing) edit.isAlone = true;
      this.#waiting = [...this.#writing, ...this.#waiting];
      return;
    }
    this.error = error;
    for (const edit of this.#writing) edit.reject(error);
  }
}

/** `change` gets copies, since it may change its siblings in place. */
function apply(edit: PendingEdit, siblings: unknown[]): unknown[] {
  if (edit.change === undefined) return [];
  if (edit.last === undefined || !isSame(edit.last.siblings, siblings))
    edit.last = { siblings, result: edit.change(siblings.map(copyOf)) };
  return [edit.last.result];
}

function preview(edits: readonly PendingEdit[], siblings: unknown[]): unknown[] {
  let values = siblings;
  for (const edit of edits) {
    try {
      values = apply(edit, values);
    } catch {
      // The write calls `change` again, with the versions that it has read, and reports its error.
    }
  }
  return values;
}
