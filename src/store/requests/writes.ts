/**
 * The way of all write calls of one store: plain ones, those of texts and components, and the edits of collections. write-order.ts decides
 * when each leaves, and this file carries that out. The invariant: a call counts as unsaved and unsynced from `begin` to `end`.
 */
import type { Receipt } from '../../api/api.ts';
import type { Context } from '../../api/request-options.ts';
import { abortable } from '../../async/abortable.ts';
import { Pacer } from '../../async/pacing.ts';
import type { UnsyncedKeys } from '../sync/unsynced-keys.ts';
import type { PendingDeletes } from './pending-deletes.ts';
import { type Call, type CallKind, type DuePut, type Haste, WriteOrder, type Writer } from './write-order.ts';

/** A put or a delete of a held key, which an editor has made of its calls. */
export interface EditPut {
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: Uint8Array | undefined;
  readonly context: Context | undefined;
  /** The number of its last call. */
  readonly number: number;
  stored(receipt: Receipt): void;
  failed(error: unknown): void;
}

/** A collection, as the store's writes see it. */
export interface Editor extends Writer {
  /** Makes the puts of these calls, now that they leave. */
  putsOf(key: string, calls: readonly Call[], time: number): readonly EditPut[];
}

interface Parts {
  readonly unsynced: Pick<UnsyncedKeys, 'begin' | 'end'>;
  /** A plain write has its receipt. */
  advanced(): void;
  readonly deletes: PendingDeletes;
  /** Gives the puts to the node as one request, for one commit. */
  send(puts: readonly EditPut[], isBulk: boolean): void;
}

export class Writes {
  readonly #parts: Parts;
  readonly #order = new WriteOrder<Editor>();
  readonly #pacer = new Pacer(() => {
    this.#order.expire(Date.now());
    this.#send();
  });
  /** The number of flushes that have not ended. */
  #hurries = 0;
  /** While the page is being left, no edit waits that can leave. */
  isPageLeft = false;
  /** Set within `onBehalfOf`. */
  #number: number | undefined;
  #isScheduled = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  // Each call

  /** A call with an `editor` is an edit of an item. Each call needs its `end`. */
  begin(key: string, kind: CallKind, editor?: Editor): Call {
    const call = this.#order.begin(key, kind, editor, this.#number);
    this.#number = undefined;
    if (kind === 'delete') this.#parts.deletes.begin(call);
    if (editor) this.#sendSoon();
    this.#parts.unsynced.begin(call);
    return call;
  }

  end(call: Call): void {
    if (call.stage === 'ended') return;
    if (call.kind === 'delete') this.#parts.deletes.end(call);
    this.#order.end(call);
    if (call.line.writer) this.#sendSoon();
    this.#parts.unsynced.end(call);
  }

  /** A plain call, from its beginning to its end. */
  async during<T>(key: string, kind: CallKind, write: (call: Call) => Promise<T>): Promise<T> {
    const call = this.begin(key, kind);
    try {
      const result = await write(call);
      this.#parts.advanced();
      return result;
    } finally {
      this.end(call);
    }
  }

  /** For a call that is made now, and whose writes begin later. */
  nextNumber(): number {
    return this.#order.nextNumber();
  }

  /** The write that `write` begins at once belongs to an earlier call with this number, and gets none of its own. */
  onBehalfOf<T>(number: number | undefined, write: () => T): T {
    this.#number = number;
    try {
      return write();
    } finally {
      this.#number = undefined;
    }
  }

  /** As in write-order.ts. */
  inTurn(call: Call, start: () => void): void {
    this.#order.inTurn(call, start);
  }

  hasDelete(key: string): boolean {
    return this.#parts.deletes.has(key);
  }

  hasPlainCall(key: string): boolean {
    return this.#order.hasPlainCall(key);
  }

  // Plain calls

  /** Runs a delete once the earlier edits have left, and at once if none waits. After the call's `end`, it no longer does. */
  afterEdits<T>(call: Call, signal: AbortSignal | undefined, send: () => Promise<T>): Promise<T> {
    if (!this.#order.isEarly(call)) return send();
    this.#sendSoon();
    return abortable(new Promise((resolve) => this.#order.afterEdits(call, () => resolve(send()))), signal);
  }

  /** Resolves when the calls that a read of this key or prefix must see have left. Undefined if there are none. */
  beforeRead(key: string, isPrefix = false): Promise<void> | undefined {
    if (!this.#order.isWaiting) return undefined;
    let start = (): void => undefined;
    if (!this.#order.beforeRead(key, isPrefix, Date.now(), () => start())) return undefined;
    this.#sendSoon();
    return new Promise((resolve) => {
      start = resolve;
    });
  }

  // Edits. Those without a comment are as in write-order.ts.

  /** An undo has turned out to be a delete. */
  makeDelete(call: Call): void {
    call.kind = 'delete';
    this.#parts.deletes.begin(call);
  }

  ask(call: Call): boolean {
    this.#sendSoon();
    return this.#order.ask(call);
  }

  answered(call: Call): boolean {
    return this.#order.answered(call);
  }

  replace(value: Call): readonly Call[] {
    return this.#order.replace(value);
  }

  /** An edit in the task of a receipt has most likely awaited it. It is no keystroke, and waits for no pause. */
  show(call: Call): void {
    this.#sendSoon();
    this.#order.show(call, !this.#pacer.isAfterReceipt);
  }

  skip(call: Call): void {
    this.#sendSoon();
    this.#order.skip(call);
  }

  /** An editor has fewer unsaved puts, for which edits may have waited. */
  progressed(hasReceipt = false): void {
    if (hasReceipt) this.#pacer.noteReceipt();
    this.#sendSoon();
  }

  /** The editor is about to take in other versions of the key. */
  beforeNews(key: string, editor: Editor): void {
    const put = this.#order.takeFromBacklog(key, editor, Date.now());
    if (put) this.#request([put], true);
  }

  /** Sends puts again whose outcome is unknown ([COLL-7]). */
  repeat(puts: readonly EditPut[]): void {
    this.#parts.send(puts, false);
  }

  /** The page may end without a further event, so whatever can leave does so at once. */
  sendAll(): void {
    this.#send('last');
  }

  /** Edits wait neither for pauses nor for the backlog's pace until the promise has resolved. */
  hurryUntil(end: Promise<unknown>): void {
    this.#hurries += 1;
    void end.then(() => {
      this.#hurries -= 1;
    });
    this.#send();
  }

  #sendSoon(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    queueMicrotask(() => {
      this.#isScheduled = false;
      this.#send();
    });
  }

  #send(haste: Haste = this.isPageLeft ? 'last' : this.#hurries > 0 ? 'hurried' : 'calm'): void {
    const now = Date.now();
    const { requests, followers, wakeAt } = this.#order.take(now, haste);
    this.#pacer.wakeIn(wakeAt - now);
    for (const { puts, isBulk } of requests) this.#request(puts, isBulk);
    for (const follow of followers) follow();
    // A put that replaces nothing counts as saved at once, and the backlog has room again.
    if (requests.length > 0 && this.#order.isWaiting) this.#sendSoon();
  }

  #request(due: readonly DuePut<Editor>[], isBulk: boolean): void {
    const puts: EditPut[] = [];
    for (const { writer, key, calls, time } of due) puts.push(...writer.putsOf(key, calls, time));
    const now = Date.now();
    for (const { key, value } of puts) this.#order.sent(key, value?.length ?? 0, now);
    if (puts.length > 0) this.#parts.send(puts, isBulk);
  }
}
