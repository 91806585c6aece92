/**
 * How much the browser lets this page store, and whether it may delete the data. The invariant: one estimate is under
 * way at a time, and none begins while the page is hidden, or within 10 s of an answer. So a slow browser is asked less often.
 *
 *   resting ──a minute since the last answer, a write refused for want of space, the page is shown──► estimating ──► resting
 */
import { abortable } from '../async/abortable.ts';
import type { DriverAlarms } from './alarms.ts';
import type { Deadlines } from './deadlines.ts';

/** The browser's access to the storage of the page's origin. All databases there are kept, or deleted, at once. */
export type Bucket = Pick<StorageManager, 'estimate' | 'persisted' | 'persist'>;

export interface Space {
  /** Bytes, of all that this origin stores. */
  readonly usage: number;
  readonly quota: number;
  /** Whether the browser deletes the data only if a user asks for that. */
  readonly persisted: boolean;
  /** When the browser said so, in ms of the node's time. */
  readonly at: number;
}

/** Milliseconds from an answer to the next estimate: as a rule, and at least. */
const refreshEvery = 60_000;
const leastGap = 10_000;

/** With less than a tenth left, and less than twice the hints that one tab takes for others ([HINT-3]), it is nearly full. */
const nearlyFullBytes = 128 * 1_048_576;

export class Quota {
  readonly #bucket: Bucket | undefined;
  readonly #deadlines: Deadlines;
  readonly #alarms: DriverAlarms;
  readonly #closed: AbortSignal;
  #space: Space | undefined;
  #isRefreshing = false;
  #answeredAt = Number.NEGATIVE_INFINITY;
  #isHidden = false;
  /** Whether the browser was asked to keep the data, and has not agreed. */
  #isRefused = false;

  /** Without a bucket, as in a page that is not served securely, nothing is known. */
  constructor(bucket: Bucket | undefined, deadlines: Deadlines, alarms: DriverAlarms, closed: AbortSignal) {
    this.#bucket = bucket;
    this.#deadlines = deadlines;
    this.#alarms = alarms;
    this.#closed = closed;
  }

  /** The browser's last answer. */
  get space(): Space | undefined {
    return this.#space;
  }

  /** Asks the browser again, as soon as the last answer is old enough. */
  refresh(): void {
    if (!this.#isRefreshing) this.#refreshAt(Math.max(this.#deadlines.now(), this.#answeredAt + leastGap));
  }

  hidden(hidden: boolean): void {
    this.#isHidden = hidden;
    if (hidden) this.#deadlines.clear('quota');
    else this.refresh();
  }

  /** Whether the browser agrees to keep the data; this may wait for its user. Rejects with the reason of the end. */
  async persist(): Promise<boolean> {
    this.#closed.throwIfAborted();
    const persisted = await abortable(this.#askToPersist(), this.#closed);
    if (this.#bucket === undefined) return false;
    this.#isRefused = !persisted;
    if (this.#space !== undefined) this.#space = { ...this.#space, persisted };
    this.#updateAlarms();
    return persisted;
  }

  /** Asks on the store's own behalf. A no is the usual answer, and raises no alarm. */
  async persistUnasked(): Promise<void> {
    if (this.#closed.aborted || this.#space?.persisted || !(await this.#askToPersist())) return;
    if (this.#space !== undefined) this.#space = { ...this.#space, persisted: true };
    this.#updateAlarms();
  }

  /** If a user has switched storage off, browsers reject: that is a no. */
  async #askToPersist(): Promise<boolean> {
    try {
      return (await this.#bucket?.persist()) ?? false;
    } catch {
      return false;
    }
  }

  #refreshAt(time: number): void {
    const bucket = this.#bucket;
    if (bucket !== undefined && !this.#isHidden) this.#deadlines.set('quota', time, () => void this.#estimate(bucket));
  }

  async #estimate(bucket: Bucket): Promise<void> {
    this.#isRefreshing = true;
    try {
      const [{ usage = 0, quota = 0 }, persisted] = await Promise.all([bucket.estimate(), bucket.persisted()]);
      this.#space = { usage, quota, persisted, at: this.#deadlines.now() };
      this.#updateAlarms();
    } catch {
      // The last answer stays, with its age.
    }
    this.#isRefreshing = false;
    this.#answeredAt = this.#deadlines.now();
    this.#refreshAt(this.#answeredAt + refreshEvery);
  }

  #updateAlarms(): void {
    if (this.#closed.aborted) return;
    const { usage = 0, quota = 0, persisted = false } = this.#space ?? {};
    const left = Math.max(0, quota - usage);
    const isNearlyFull = quota > 0 && left < Math.min(quota / 10, nearlyFullBytes);
    const room = `${megabytes(left)} of the ${megabytes(quota)} that this page may store are left`;
    const nearlyFull = `${room}: free space on this device, or leave rooms that you no longer need.`;
    this.#alarms.update({
      'storage-nearfull': isNearlyFull ? nearlyFull : undefined,
      'storage-evictable': !persisted && (isNearlyFull || this.#isRefused) ? evictable : undefined,
    });
  }
}

const evictable =
  'The browser has not agreed to keep this page’s data, and may delete all of it when space runs low: ' +
  'install the page and ask again, and keep the room open in another browser, too.';

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`;
