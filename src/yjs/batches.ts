/** The updates of this tab on their way into the store. The invariant: an update waits here until it has a receipt ([YJS-7]). */
import type { Doc } from 'yjs';
import { ValueTooLargeError } from '../index.ts';
import { excerptOf } from './excerpt.ts';
import { extentOf, isEmpty, without } from './extent.ts';
import { limits } from './limits.ts';
import { merged } from './merge.ts';
import type { Entry, UpdateLog } from './update-log.ts';

interface Listener {
  wrote(batch: Uint8Array, slot: Entry | undefined): void;
  failed(error: unknown): void;
}

export class Batches {
  readonly #log: UpdateLog;
  readonly #doc: Doc;
  readonly #listener: Listener;
  #edits: Uint8Array[] = [];
  #offers: Uint8Array[] = [];
  readonly #underWay = new Set<Promise<void>>();
  /** Offers wait until the log has what is on disk. */
  #isLoaded = false;
  #isEnded = false;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #retryMs: number = limits.retryMs;

  constructor(log: UpdateLog, doc: Doc, listener: Listener) {
    this.#doc = doc;
    this.#log = log;
    this.#listener = listener;
  }

  /** Stores an edit of this tab. The edits of one task share a batch. */
  add(update: Uint8Array): void {
    if (this.#edits.push(update) === 1) queueMicrotask(() => this.#sendIfFree());
  }

  /** Stores an update unless the log contains it, as it may if the update comes from another provider. */
  offer(update: Uint8Array): void {
    if (this.#offers.push(update) === 1) queueMicrotask(() => this.#sendIfFree());
  }

  loaded(): void {
    this.#isLoaded = true;
    this.#sendIfFree();
  }

  /** Sends all that waits, and resolves when it and all earlier batches have receipts. */
  async flush(): Promise<void> {
    this.#send();
    await Promise.all(this.#underWay);
  }

  /** A batch that fails from now on is not sent again. */
  end(): void {
    this.#isEnded = true;
    clearTimeout(this.#retry);
  }

  #sendIfFree(): void {
    const isFree = this.#retry === undefined && this.#underWay.size < limits.batchesAtOnce;
    if (isFree && this.#isLoaded && !this.#isEnded) this.#send();
  }

  #send(): void {
    const updates = [...this.#lacking(this.#offers), ...this.#edits];
    this.#offers = [];
    this.#edits = [];
    if (updates.length === 0) return;
    const batch = merged(updates);
    const sending = this.#write(batch)
      .catch((error) => {
        this.#failed(batch, error);
        throw error;
      })
      .finally(() => {
        this.#underWay.delete(sending);
        this.#sendIfFree();
      });
    this.#underWay.add(sending);
    // The listener has the error, also if no flush waits.
    sending.catch(() => undefined);
  }

  /** Leaves out the changes that are stored, since no compaction removes a second copy from another slot. */
  #lacking(offers: readonly Uint8Array[]): Uint8Array[] {
    const stored = offers.length > 0 ? this.#log.extent() : {};
    return offers.flatMap((update) => {
      const rest = without(extentOf(update), stored);
      return isEmpty(rest) ? [] : [excerptOf(this.#doc, rest) ?? update];
    });
  }

  async #write(batch: Uint8Array): Promise<void> {
    const bytes = batch.length + this.#log.bytes();
    if (batch.length > limits.partBytes && bytes > limits.documentBytes)
      throw new ValueTooLargeError(
        `the document would have ${bytes} bytes, and the limit is ${limits.documentBytes}: this edit and later ones are not stored. ` +
          'Reload the page, and keep large data in files or in several documents',
      );
    const slot = await this.#log.append(batch);
    this.#retryMs = limits.retryMs;
    if (!this.#isEnded) this.#listener.wrote(batch, slot);
  }

  #failed(batch: Uint8Array, error: unknown): void {
    if (!this.#isEnded && this.#retry === undefined) {
      this.#retry = setTimeout(() => {
        this.#retry = undefined;
        this.#sendIfFree();
      }, this.#retryMs);
      this.#retryMs = Math.min(2 * this.#retryMs, limits.longestRetryMs);
    }
    this.#edits.unshift(batch);
    this.#listener.failed(error);
  }
}
