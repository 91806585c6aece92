/**
 * The way of all write calls of one store: plain ones, those of texts and components, and the edits of collections. turns.ts decides when
 * each begins, write-order.ts when it leaves, and this file carries that out. The invariant: a call counts as unsaved and unsynced from `begin` to `end`.
 */
import type { Receipt } from '../../api/api.ts';
import type { Context } from '../../api/request-options.ts';
import { abortable } from '../../async/abortable.ts';
import { Pacer } from '../../async/pacing.ts';
import { withTimeout } from '../../async/timeout.ts';
import type { UnsyncedKeys } from '../sync/unsynced-keys.ts';
import { type Call, type CallKind, valuesIn, type Writer } from './call.ts';
import type { PendingDeletes } from './pending-deletes.ts';
import { Turns } from './turns.ts';
import { type DuePut, type Haste, orderLimits, WriteOrder } from './write-order.ts';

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
  /** Gives the puts to the node as one request, for one commit. `isBulk`: they are part of an import, which single edits pass. */
  send(puts: readonly EditPut[], isBulk: boolean): void;
}

const never = Number.POSITIVE_INFINITY;

export class Writes {
  readonly #parts: Parts;
  readonly #turns = new Turns();
  readonly #order = new WriteOrder<Editor>((puts, isBulk) => this.#request(puts, isBulk));
  readonly #pacer = new Pacer(() => {
    this.#wakeAt = never;
    this.#order.expire(Date.now());
    this.#send();
  });
  /** When the pacer's timer fires. */
  #wakeAt = never;
  /** By key, the number of plain calls that have not ended. */
  readonly #plainCalls = new Map<string, number>();
  /** By key, the last plain delete that waits for earlier edits. */
  readonly #waitingDeletes = new Map<string, Call>();
  /** The reads that wait for a call to leave. */
  readonly #reads = new Map<Call, (() => void)[]>();
  /** The number of flushes and reads that edits hurry for. */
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
    else this.#countPlainCalls(key, 1);
    this.#parts.unsynced.begin(call);
    return call;
  }

  end(call: Call): void {
    if (call.stage === 'ended') return;
    if (call.kind === 'delete') this.#parts.deletes.end(call);
    if (call.writer) this.#withdraw(call);
    else this.#countPlainCalls(call.key, -1);
    this.#left(call);
    call.stage = 'ended';
    this.#turns.end(call);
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

  /** Calls `start` when the earlier calls of the key have had their turns. */
  inTurn(call: Call, start: () => void): void {
    this.#turns.add(call, start);
    if (call.stage === 'called' && this.#turns.isAsking(call)) this.#withdraw(call);
  }

  hasDelete(key: string): boolean {
    return this.#parts.deletes.has(key);
  }

  hasPlainCall(key: string): boolean {
    return this.#plainCalls.has(key);
  }

  // Plain calls

  /** Runs a delete once the earlier edits have left, and at once if none waits. After the call's `end`, it no longer does. */
  afterEdits<T>(call: Call, signal: AbortSignal | undefined, send: () => Promise<T>): Promise<T> {
    if (!this.#order.hasWriteBefore(call.number)) return send();
    call.stage = 'waiting';
    this.#waitingDeletes.set(call.key, call);
    this.#sendSoon();
    const sent = new Promise<T>((resolve) =>
      this.#order.afterWrites(call.number, () => {
        if (call.stage === 'ended') return;
        this.#left(call);
        resolve(send());
      }),
    );
    return abortable(sent, signal);
  }

  /**
   * A read of a key, or of all keys with a prefix, follows their calls that wait for other keys. Resolves when those have left, or after
   * `checkMs`. Undefined if there are none.
   */
  beforeRead(key: string, isPrefix = false): Promise<unknown> | undefined {
    if (!this.#order.isWaiting) return undefined;
    const edits = this.#order.editsBeforeRead(key, isPrefix, Date.now());
    const calls = [...edits, ...valuesIn(this.#waitingDeletes, key, isPrefix)];
    if (calls.length === 0) return undefined;
    const left = withTimeout(orderLimits.checkMs, Promise.all(calls.map((call) => this.#whenLeft(call))), () => []);
    // Most calls leave with their burst, and need no hurry.
    this.#sendSoon();
    queueMicrotask(() => calls.some(({ stage }) => stage === 'waiting') && this.hurryUntil(left));
    return left;
  }

  // Edits

  /** An undo has turned out to be a delete. */
  makeDelete(call: Call): void {
    call.kind = 'delete';
    this.#parts.deletes.begin(call);
  }

  /** A change lacks its item. Returns whether it may ask other nodes. No call of another item waits for their answer. */
  ask(call: Call): boolean {
    const waiting = this.#turns.ask(call);
    for (const each of waiting) this.#withdraw(each);
    return waiting.length > 0;
  }

  /** The other nodes have answered. Returns false if the change no longer waits for that. */
  answered(call: Call): boolean {
    return this.#turns.answered(call);
  }

  /** The value takes the place of the changes that it has passed. Returns them: they get no put. */
  replace(value: Call): readonly Call[] {
    const replaced = this.#turns.replace(value);
    for (const call of replaced) this.skip(call);
    return replaced;
  }

  /** An edit shows, and needs a put. In the task of a receipt, it has most likely awaited that. It is no keystroke, and waits for no pause. */
  show(call: Call): void {
    this.#sendSoon();
    this.#order.show(call, !this.#pacer.isAfterReceipt);
    this.#turns.end(call);
  }

  /** An edit needs no put of its own. */
  skip(call: Call): void {
    this.#withdraw(call);
    this.#left(call);
    this.#turns.end(call);
  }

  /** The editor's put of this key may be saved, or has ended. */
  progressed(key: string, editor: Editor, hasReceipt = false): void {
    if (hasReceipt) this.#pacer.noteReceipt();
    this.#order.progressed(key, editor);
    this.#sendSoon();
  }

  /** The editor is about to take in other versions of the key. */
  beforeNews(key: string, editor: Editor): void {
    this.#order.sendBeforeNews(key, editor, Date.now());
    this.#sendSoon();
  }

  /** Sends puts again whose outcome is unknown ([COLL-7]). */
  repeat(puts: readonly EditPut[]): void {
    this.#parts.send(puts, false);
  }

  /** The page may end without a further event, so every edit that can leave does so at once. */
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

  #countPlainCalls(key: string, change: number): void {
    const count = (this.#plainCalls.get(key) ?? 0) + change;
    if (count > 0) this.#plainCalls.set(key, count);
    else this.#plainCalls.delete(key);
  }

  #withdraw(call: Call): void {
    this.#order.withdraw(call);
    this.#sendSoon();
  }

  #whenLeft(call: Call): Promise<void> {
    const reads = this.#reads.get(call) ?? [];
    this.#reads.set(call, reads);
    return new Promise((resolve) => reads.push(resolve));
  }

  #left(call: Call): void {
    if (call.stage !== 'ended') call.stage = 'left';
    if (this.#waitingDeletes.get(call.key) === call) this.#waitingDeletes.delete(call.key);
    for (const resolve of this.#reads.get(call) ?? []) resolve();
    this.#reads.delete(call);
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
    const wakeAt = this.#order.take(now, haste);
    // A timer that is due must get its chance to fire, however often this runs.
    if (wakeAt >= this.#wakeAt && wakeAt !== never) return;
    this.#wakeAt = wakeAt;
    this.#pacer.wakeIn(wakeAt - now);
  }

  #request(due: readonly DuePut<Editor>[], isBulk: boolean): void {
    const puts: EditPut[] = [];
    for (const { writer, key, calls, time } of due) {
      for (const call of calls) this.#left(call);
      puts.push(...writer.putsOf(key, calls, time));
    }
    const now = Date.now();
    for (const { key, value } of puts) this.#order.sent(key, value?.length ?? 0, now);
    if (puts.length > 0) this.#parts.send(puts, isBulk);
  }
}
