/**
 * Decides when a tab compacts and sweeps its database ([STO-41], [STO-46]). The invariant: one job runs at a time, and none begins after `stop`.
 *
 * A compaction is due when the log is a fixed share of what the compaction would rewrite. So compaction costs a fixed multiple of what
 * was committed, however large the database is, and however busy the tab.
 */
import { backoff } from '../../core/basics/backoff.ts';
import { compact, mend, purge } from './compaction.ts';
import type { Log } from './log.ts';
import { recordBytes, weightOf } from './records.ts';
import type { Reserve } from './reserve.ts';
import { nameOf } from './schema.ts';
import { type Span, spanFor } from './segments.ts';
import { Sidecars } from './sidecars.ts';
import { isFull } from './writing.ts';

const share = 1 / 3;

/** The cost in bytes of a compaction beyond its segments. */
const overhead = 384 * 1024;

/** In ms: from a commit to the job that it calls for. Further commits do not put a job off, and share it. */
const delayMs = { compaction: 1000, sweep: 5000 };

/** In ms. The first list of a page has shown by then. */
const openingMs = 1000;

/** The ms until a job that has failed is tried again. A disk may stay full for days, and each try encodes the whole log. */
const againMs = { least: 1000, most: 600_000 };

interface Job {
  readonly work: () => Promise<void>;
  /** Set from the planning of a run until it begins. */
  timer?: ReturnType<typeof setTimeout> | undefined;
  failures: number;
}

export class Compactor {
  readonly #log: Log;
  readonly #reserve: Reserve;
  readonly #sidecars: Sidecars;
  readonly #compaction: Job = { work: () => this.#compact(), failures: 0 };
  readonly #sweep: Job = { work: () => this.#sweepOut(), failures: 0 };
  readonly #jobs = [this.#compaction, this.#sweep];
  /** Resolves, never rejects, when the jobs that have begun have ended. */
  #queue: Promise<void> = Promise.resolve();
  #isStopped = false;
  /** Whether the disk has refused a write for want of space since the last compaction. */
  #isTight = false;
  /** The sums over the first `counted` of these records, so that a check takes only the new ones. */
  #sums = { records: [] as Log['records'], counted: 0, bytes: 0, spans: new Set<Span | undefined>() };

  /** `once`: further work for this opening, which must not run beside a compaction. */
  constructor(log: Log, reserve: Reserve, once: () => Promise<void>) {
    this.#log = log;
    this.#reserve = reserve;
    this.#sidecars = new Sidecars(log);
    log.onDamaged = () => this.#plan(this.#compaction, delayMs.compaction);
    this.#jobs.push({ work: once, failures: 0 });
    // Short visits must not let the log grow.
    if (this.#isDue()) this.#plan(this.#compaction, 0);
    for (const job of this.#jobs) this.#plan(job, openingMs);
  }

  /** `hasDeletes`: the commit may free space, so it ends the wait after a failure. */
  committed(hasDeletes: boolean): void {
    for (const job of [this.#compaction, this.#sweep]) if (hasDeletes && job.failures > 0) cancel(job);
    this.#plan(this.#compaction, delayMs.compaction);
    this.#plan(this.#sweep, delayMs.sweep);
  }

  /** The disk has refused a commit. The log may have replaced values, whose space only compaction frees. */
  refused(error: unknown): void {
    this.#isTight ||= isFull(error);
    this.#plan(this.#compaction, delayMs.compaction);
  }

  /** Resolves when the jobs that have begun have ended. */
  ended(): Promise<void> {
    return this.#queue;
  }

  /** A step that is under way ends with the connection. */
  stop(): void {
    this.#isStopped = true;
    this.#jobs.forEach(cancel);
  }

  #isDue(): boolean {
    const { records, spans, damaged } = this.#log;
    if (this.#sums.records !== records) this.#sums = { records, counted: 0, bytes: 0, spans: new Set() };
    const sums = this.#sums;
    for (const { rows } of records.slice(sums.counted)) {
      sums.bytes += weightOf(rows);
      for (const { key } of rows) sums.spans.add(spanFor(spans, key));
    }
    sums.counted = records.length;
    if (sums.bytes >= share * (sums.spans.size * recordBytes + overhead)) return true;
    return records.some(({ key }) => this.#isTight || (damaged.size > 0 && damaged.has(nameOf(key))));
  }

  async #compact(): Promise<void> {
    if (this.#isDue()) {
      // Until it deletes the log, a compaction takes space, and that of the reserve is for deletes.
      if (this.#reserve.isMissing) await this.#reserve.restore();
      await compact(this.#log, this.#isTight);
      this.#isTight = false;
    }
    await mend(this.#log);
  }

  async #sweepOut(): Promise<void> {
    await purge(this.#log, this.#isTight).catch((error: unknown) =>
      this.#reserve.spend(error, () => purge(this.#log, true)),
    );
    await this.#sidecars.trim();
  }

  #plan(job: Job, ms: number): void {
    if (this.#isStopped) return;
    job.timer ??= setTimeout(() => {
      this.#queue = this.#queue.then(() => this.#run(job));
    }, ms);
  }

  /** A failure loses nothing, and the next commit tells the user if the disk is full or broken. */
  async #run(job: Job): Promise<void> {
    if (this.#isStopped) return;
    cancel(job);
    try {
      await job.work();
      job.failures = 0;
    } catch (error) {
      this.#isTight ||= isFull(error);
      cancel(job);
      this.#plan(job, backoff(againMs, job.failures++));
    }
  }
}

function cancel(job: Job): void {
  clearTimeout(job.timer);
  job.timer = undefined;
}
