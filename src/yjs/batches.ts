/** The updates of this tab on their way into the store. The invariant: an update waits here until it has a receipt. */
import type { Doc } from 'yjs';
import { retryDelay } from '../core/basics/retry-policy.ts';
import { ValueTooLargeError } from '../index.ts';
import type { AppVersion } from './app-version.ts';
import { allChangesOf } from './doc-changes.ts';
import { excerptOf } from './excerpt.ts';
import { type Extent, extentOf, isEmpty, unionOf, without } from './extent.ts';
import { limits } from './limits.ts';
import { merged } from './merge.ts';
import { impliedDeletions } from './restores/deletions.ts';
import { groupedByStamps, hasStamps, restoresOf, stamped, stampedBy, withoutStamps } from './restores/stamps.ts';
import type { Entry, UpdateLog } from './update-log.ts';

interface Listener {
  /** An update has begun to wait. */
  busy(): void;
  /** All updates have receipts. */
  idle(): void;
  wrote(batch: Uint8Array, slot: Entry | undefined): void;
  /** Whether the document has room for the latest batch. */
  fits(isSo: boolean): void;
  failed(error: unknown): void;
}

export class Batches {
  readonly #log: UpdateLog;
  readonly #doc: Doc;
  readonly #version: AppVersion;
  readonly #listener: Listener;
  #edits: Uint8Array[] = [];
  /** Updates that the log may have already. */
  #unchecked: Uint8Array[] = [];
  /** Changes that the document has, and that the log may lack: a seed, or deleted updates. */
  #unkept: Extent[] = [];
  readonly #underWay = new Map<Promise<void>, Uint8Array>();
  /** Unchecked updates wait until the log has what is on disk. */
  #isLoaded = false;
  #endLoading = (): void => undefined;
  readonly #loading = new Promise<void>((resolve) => {
    this.#endLoading = resolve;
  });
  #isEnded = false;
  #retry: ReturnType<typeof setTimeout> | undefined;
  /** Set during the pause that follows a batch, if many are under way. */
  #pause: ReturnType<typeof setTimeout> | undefined;
  #retries = 0;

  constructor(log: UpdateLog, doc: Doc, version: AppVersion, listener: Listener) {
    this.#version = version;
    this.#doc = doc;
    this.#log = log;
    this.#listener = listener;
  }

  /** Stores an edit of this tab. The edits of one task share a batch. A change that no user has made outdates no page. */
  add(update: Uint8Array, isUsers: boolean): void {
    const withStamps = isUsers ? stampedBy(this.#doc, update) : stamped(update, restoresOf(this.#doc));
    if (this.#edits.push(withStamps) === 1) queueMicrotask(() => this.#sendIfFree());
    this.#listener.busy();
  }

  /** Stores those changes of an update that the log lacks. It may have them if the update comes from another provider. */
  addIfLacking(update: Uint8Array): void {
    if (isEmpty(withoutStamps(extentOf(update), this.#doc))) return;
    if (this.#unchecked.push(stampedBy(this.#doc, update)) === 1) queueMicrotask(() => this.#sendIfFree());
    this.#listener.busy();
  }

  unkept(extents: readonly Extent[]): void {
    this.#unkept = this.#unkept.concat(extents);
  }

  /** The changes that the document has, and that are neither in the log nor on their way. */
  lost(): Extent {
    return without(unionOf(this.#unkept), unionOf(this.#log.entries().map((entry) => entry.extent() ?? {})));
  }

  /** An edit cannot be read without the changes on which it builds. So it shares its batch with those that the log lacks ([YJS-6]). */
  addUnkept(): void {
    const excerpts = this.#unkept.map((extent) => excerptOf(this.#doc, extent));
    this.#unkept = this.#unkept.filter((_, at) => excerpts[at] === undefined);
    for (const excerpt of excerpts) if (excerpt) this.addIfLacking(excerpt);
  }

  /** Stores the changes that the document keeps until earlier ones come. Yjs has no event for them. */
  addPending(): void {
    if (this.#version.isOutdated()) return;
    const { pendingStructs, pendingDs } = this.#doc.store;
    // Most of them have come from the log, and must not count as unsynced even for a moment.
    for (const rest of this.#lacking([pendingStructs?.update ?? [], pendingDs ?? []].flat(), this.#unkept))
      this.addIfLacking(rest);
  }

  /** Whether unchecked updates wait for the log. */
  get needsLog(): boolean {
    return !this.#isLoaded && this.#unchecked.length > 0;
  }

  /** The log has what is on disk, or will get no more. */
  loaded(): void {
    if (this.#isLoaded) return;
    this.#isLoaded = true;
    this.#endLoading();
    this.#sendIfFree();
  }

  /** Sends all that waits, and resolves when it and all earlier batches have receipts. */
  async flush(): Promise<void> {
    this.#send();
    if (this.needsLog) await this.#loading.then(() => this.#send());
    await Promise.all(this.#underWay.keys());
  }

  /** A batch that fails from now on is not sent again. */
  end(): void {
    this.#isEnded = true;
    clearTimeout(this.#retry);
    clearTimeout(this.#pause);
  }

  #sendIfFree(): void {
    const isPaused = this.#pause !== undefined && this.#underWay.size >= limits.batchesAtOnce;
    const isFree = this.#retry === undefined && !isPaused;
    if (isFree && this.#isLoaded && !this.#isEnded) this.#send();
    if (this.#edits.length + this.#unchecked.length + this.#underWay.size === 0) this.#listener.idle();
  }

  #send(): void {
    const updates = [...this.#lacking(this.#isLoaded ? this.#unchecked.splice(0) : []), ...this.#edits.splice(0)];
    for (const group of groupedByStamps(updates)) this.#sendBatch(merged(group));
  }

  #sendBatch(batch: Uint8Array): void {
    const sending = this.#write(batch)
      .catch((error) => {
        this.#failed(batch, error);
        throw error;
      })
      .finally(() => {
        this.#underWay.delete(sending);
        this.#sendIfFree();
      });
    this.#underWay.set(sending, batch);
    // The listener has the error, also if no flush waits.
    sending.catch(() => undefined);
    if (this.#underWay.size >= limits.batchesAtOnce && !this.#isEnded) this.#beginPause();
  }

  /** The next edits must not wait for a receipt: on a silent connection, they would be on no disk for seconds. */
  #beginPause(): void {
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => {
      this.#pause = undefined;
      this.#sendIfFree();
    }, limits.paceMs);
  }

  /** Leaves out the changes that are stored or on their way, since no compaction removes a second copy from another slot. */
  #lacking(updates: readonly Uint8Array[], unwanted: readonly Extent[] = []): Uint8Array[] {
    if (updates.length === 0) return [];
    const restores = restoresOf(this.#doc);
    const stored = unionOf([
      this.#log.extent(),
      restores.length > 0 ? impliedDeletions(this.#doc) : {},
      ...unwanted,
      ...[...this.#edits, ...this.#underWay.values()].map(extentOf),
    ]);
    return updates.flatMap((update) => {
      const rest = withoutStamps(without(extentOf(update), stored), this.#doc);
      if (isEmpty(rest)) return [];
      // If a restore or a newer version has arrived since the update was queued, the document may have freed its content.
      const isIntact = hasStamps(update, restores) && !this.#version.isOutdated();
      const excerpt = isIntact ? excerptOf(this.#doc, rest) : undefined;
      return [excerpt ? stampedBy(this.#doc, excerpt, restores) : update];
    });
  }

  /** Whether the document stays within its limit. Deleted content does not count, if the log has room for it until a sweep ([YJS-4]). */
  #fits({ length }: Uint8Array): boolean {
    const bytes = length + this.#log.bytes();
    if (length <= limits.partBytes || bytes <= limits.documentBytes) return true;
    if (bytes > 2 * limits.documentBytes) return false;
    const whole = excerptOf(this.#doc, allChangesOf(this.#doc), { freesDeleted: true });
    return whole !== undefined && whole.length <= limits.documentBytes;
  }

  /** The batch without the content that the user has deleted since. See `#lacking` for the condition. */
  #withoutDeleted(batch: Uint8Array): Uint8Array {
    const restores = restoresOf(this.#doc);
    if (!hasStamps(batch, restores) || this.#version.isOutdated()) return batch;
    const excerpt = excerptOf(this.#doc, withoutStamps(extentOf(batch), this.#doc), { freesDeleted: true });
    return excerpt ? stampedBy(this.#doc, excerpt, restores) : batch;
  }

  async #write(whole: Uint8Array): Promise<void> {
    const batch = whole.length + this.#log.bytes() > limits.documentBytes ? this.#withoutDeleted(whole) : whole;
    const fits = this.#fits(batch);
    this.#listener.fits(fits);
    if (!fits)
      throw new ValueTooLargeError(
        `the document would have ${batch.length + this.#log.bytes()} bytes, and the limit is ${limits.documentBytes}: ` +
          'its edits are not stored until it fits. Undo the last edit or delete content, and keep large data in files or in several documents',
      );
    const slot = await this.#log.append(batch);
    this.#retries = 0;
    if (!this.#isEnded) this.#listener.wrote(batch, slot);
  }

  #failed(batch: Uint8Array, error: unknown): void {
    if (!this.#isEnded && this.#retry === undefined) {
      this.#retry = setTimeout(
        () => {
          this.#retry = undefined;
          this.#sendIfFree();
        },
        retryDelay(this.#retries++),
      );
    }
    this.#edits.unshift(batch);
    if (!this.#isEnded) this.#listener.busy();
    this.#listener.failed(error);
  }
}
