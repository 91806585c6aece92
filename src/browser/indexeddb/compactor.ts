/** Decides when a tab compacts its log ([STO-41]). The invariant: one compaction runs at a time, and none after `stop`. */
import { backoff } from '../../core/basics/backoff.ts';
import type { Change } from './commit.ts';
import { compact, mend, type Turn } from './compaction.ts';
import type { Log } from './log.ts';
import { recordBytes } from './records.ts';
import { deletes } from './rows.ts';
import { isFull } from './writing.ts';

/**
 * In ms: the pause in its commits after which a tab compacts. The first list of a page has shown by `opening`.
 * `delete` is for a short log, so that deletes in a row do not each write a page and flush the disk.
 */
const pauseMs = { commit: 250, opening: 1000, delete: 5000 };

/** The ms until a compaction that has failed is tried again. A disk may stay full for days, and each try encodes the whole log. */
const againMs = { least: 1000, most: 600_000 };

/** A log of this size is compacted at the next pause. */
const due = { records: 128, bytes: 32 * 1024 };

/** A log of this size waits for no pause, unless the pages are larger: a compaction may write all of them again. */
const overdue = { records: 1000, bytes: 1024 * 1024 };

export class Compactor {
  readonly #log: Log;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** `waiting`: for a time that further commits do not put off. */
  #state: 'idle' | 'waiting' | 'running' | 'stopped' = 'idle';
  /** Whether the disk has refused a write for want of space since the last compaction. */
  #isTight = false;
  #failures = 0;
  /** Never rejects. */
  #lastRun: Promise<unknown> = Promise.resolve();
  /** Runs from a commit until the commits have paused. */
  #busyTimer: ReturnType<typeof setTimeout> | undefined;
  /** Lets the step begin that waits for its turn. */
  #wake = (): void => undefined;

  constructor(log: Log) {
    this.#log = log;
    log.onDamaged = () => this.#wait(pauseMs.opening);
    if (this.#isDue()) this.#wait(this.#isOverdue() ? 0 : pauseMs.opening);
  }

  /** `hasDeletes`: the commit may free space, so it ends the wait after a failure. */
  committed(hasDeletes: boolean): void {
    this.#setBusy(this.#state !== 'stopped');
    if (hasDeletes && this.#failures > 0 && this.#state === 'waiting') this.#state = 'idle';
    this.#plan();
  }

  #plan(): void {
    if (this.#state !== 'idle' || !this.#isDue()) return;
    if (this.#isOverdue()) this.#wait(0, this.#afterCommit);
    else this.#runIn(this.#needsWork() ? pauseMs.commit : pauseMs.delete);
  }

  /** The disk has refused a commit. The log may have deletes, whose space only compaction frees. */
  refused(error: unknown): void {
    this.#isTight ||= isFull(error);
    if (this.#isDue()) this.#wait(0);
  }

  /** Resolves when no compaction runs. */
  ended(): Promise<unknown> {
    return this.#lastRun;
  }

  /**
   * Commits deletes that a full disk has refused, straight to their pages. A log only grows, whereas this transaction frees more than it takes.
   * No compaction may be running.
   */
  commit(change: Change): Promise<void> {
    this.#isTight = true;
    return this.#run(() => compact(this.#log, this.#atOnce, change));
  }

  /** A step that is under way ends with the connection. */
  stop(): void {
    this.#state = 'stopped';
    clearTimeout(this.#timer);
    this.#setBusy(false);
  }

  #setBusy(isBusy: boolean): void {
    clearTimeout(this.#busyTimer);
    this.#busyTimer = isBusy ? setTimeout(() => this.#setBusy(false), pauseMs.commit) : undefined;
    this.#wake();
  }

  /** Steps in a row, so that even a short visit ends the compaction. */
  readonly #atOnce: Turn = async () => (this.#isTight ? 'tight' : 'usual');

  /** For a tab that never pauses. Steps in a row would make its requests late. */
  readonly #afterCommit: Turn = async () => {
    if (this.#busyTimer !== undefined) await new Promise<void>((resolve) => (this.#wake = resolve));
    return this.#busyTimer === undefined || this.#isTight ? this.#atOnce() : 'busy';
  };

  #isDue(): boolean {
    // A deleted value would stay readable for as long as the log stays short.
    return this.#needsWork() || [...this.#log.tail.values()].some(deletes);
  }

  /** Whether a compaction is due even without a delete. */
  #needsWork(): boolean {
    const { earlier, damaged, records } = this.#log;
    return earlier !== undefined || damaged.size > 0 || (this.#isTight && records.length > 0) || this.#exceeds(due);
  }

  #isOverdue(): boolean {
    const pages = this.#log.spans.length;
    return this.#exceeds({
      records: Math.max(overdue.records, 4 * pages),
      bytes: Math.max(overdue.bytes, pages * recordBytes),
    });
  }

  #exceeds(most: typeof due): boolean {
    const { records } = this.#log;
    return records.length >= most.records || records.reduce((sum, { bytes }) => sum + bytes, 0) >= most.bytes;
  }

  #wait(ms: number, turn?: Turn): void {
    if (this.#state !== 'idle') return;
    this.#state = 'waiting';
    this.#runIn(ms, turn);
  }

  #runIn(ms: number, turn = this.#atOnce): void {
    clearTimeout(this.#timer);
    const work = async (): Promise<void> => {
      await compact(this.#log, turn);
      await mend(this.#log);
    };
    // A failure loses nothing, and the next commit tells the user if the disk is full or broken.
    this.#timer = setTimeout(() => void this.#run(work), ms);
  }

  #run(work: () => Promise<void>): Promise<void> {
    clearTimeout(this.#timer);
    if (this.#state !== 'stopped') this.#state = 'running';
    const done = work();
    this.#lastRun = done.then(
      () => this.#ran(0, false),
      (error: unknown) => this.#ran(this.#failures + 1, this.#isTight || isFull(error)),
    );
    return done;
  }

  #ran(failures: number, isTight: boolean): void {
    this.#failures = failures;
    this.#isTight = isTight;
    if (this.#state === 'stopped') return;
    this.#state = 'idle';
    if (failures > 0 && this.#isDue()) this.#wait(backoff(againMs, failures - 1));
    else this.#plan();
  }
}
