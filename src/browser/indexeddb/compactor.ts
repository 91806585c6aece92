/** Decides when a tab compacts its log ([STO-41]). The invariant: one compaction runs at a time, and none after `stop`. */
import { backoff } from '../../core/basics/backoff.ts';
import { compact } from './compaction.ts';
import type { Log } from './log.ts';
import { recordBytes } from './records.ts';
import { isFull } from './writing.ts';

/** In ms: the pause in its commits after which a tab compacts. The first list of a page has shown by `opening`. */
const pauseMs = { commit: 250, opening: 1000 };

/** The ms until a compaction that has failed is tried again. */
const againMs = { least: 1000, most: 10_000 };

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

  constructor(log: Log) {
    this.#log = log;
    log.onDamaged = () => this.#wait(pauseMs.opening);
    if (this.#isDue()) this.#wait(pauseMs.opening);
  }

  committed(): void {
    if (this.#state !== 'idle' || !this.#isDue()) return;
    const pages = this.#log.spans.length;
    const isOverdue = this.#exceeds({
      records: Math.max(overdue.records, 4 * pages),
      bytes: Math.max(overdue.bytes, pages * recordBytes),
    });
    if (isOverdue) this.#wait(0);
    else this.#runIn(pauseMs.commit);
  }

  /** The disk has refused a commit. The log may have deletes, whose space only compaction frees. */
  refused(error: unknown): void {
    this.#isTight ||= isFull(error);
    if (this.#isDue()) this.#wait(0);
  }

  /** A step that is under way ends with the connection. */
  stop(): void {
    this.#state = 'stopped';
    clearTimeout(this.#timer);
  }

  #isDue(): boolean {
    const { earlier, damaged, records } = this.#log;
    return earlier !== undefined || damaged.size > 0 || (this.#isTight && records.length > 0) || this.#exceeds(due);
  }

  #exceeds(most: typeof due): boolean {
    const { records } = this.#log;
    return records.length >= most.records || records.reduce((sum, { bytes }) => sum + bytes, 0) >= most.bytes;
  }

  #wait(ms: number): void {
    if (this.#state !== 'idle') return;
    this.#state = 'waiting';
    this.#runIn(ms);
  }

  #runIn(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#run(), ms);
  }

  async #run(): Promise<void> {
    this.#state = 'running';
    try {
      await compact(this.#log, this.#isTight);
      this.#isTight = false;
      this.#failures = 0;
    } catch (error) {
      // Nothing is lost, and the next commit tells the user if the disk is full or broken.
      this.#isTight ||= isFull(error);
      this.#failures += 1;
    }
    if (this.#state !== 'running') return;
    this.#state = 'idle';
    if (this.#failures > 0) this.#wait(backoff(againMs, this.#failures - 1));
    else this.committed();
  }
}
