/** The snapshots of one room: the work on them beside the node's writes ([DAY-1] to [DAY-5]). */

import { hasSnapshots, isSnapshotDue, type SnapshotRules, takeSnapshot } from '../sqlite/snapshots.ts';
import type { SqlStorage } from '../sqlite/storage.ts';
import { attachmentsOf } from '../store/internals.ts';
import { parseSnapshotQuestion, type SnapshotAnswer, type SnapshotQuestion } from '../wire/snapshot-messages.ts';
import { messageOf } from './message-of.ts';
import type { RoomDisk } from './room-disk.ts';
import { answerOf } from './sqlite/snapshot-answers.ts';
import { expireSnapshots, freeSnapshotValues } from './sqlite/snapshot-expiry.ts';

/** In ms, between two looks for snapshots that are too old. */
const sweepMs = 3_600_000;
/** The most values that one transaction of a sweep deletes. */
const valuesAtOnce = 4096;

export interface SnapshotHost {
  /** The value of `--keep-days`. Without it, the keeper takes no snapshots, and the existing ones expire. */
  readonly days?: number | undefined;
  readonly clock: { jumpedAt(): number | undefined };
}

export class RoomSnapshots {
  readonly #disk: RoomDisk;
  readonly #host: SnapshotHost;
  readonly #roomBytes: () => number;
  readonly #log: (line: string) => void;
  #restoredAt = 0;
  #sweptAt = Number.NEGATIVE_INFINITY;
  /** Whether the last sweep has found snapshots in the file, or one may have been taken since; undefined before the first. */
  #hasSnapshots: boolean | undefined;
  #problem: string | undefined;

  constructor(disk: RoomDisk, host: SnapshotHost, roomBytes: () => number, log: (line: string) => void) {
    this.#disk = disk;
    this.#host = host;
    this.#roomBytes = roomBytes;
    this.#log = log;
  }

  /** Whether tabs should ask for snapshots. */
  get areAvailable(): boolean {
    return Boolean(this.#host.days ?? this.#hasSnapshots);
  }

  /** For a change of the room, as of now; undefined if no snapshot is to be taken. */
  rules(): SnapshotRules | undefined {
    const { days } = this.#host;
    if (days) this.#hasSnapshots = true;
    return days ? { days, roomBytes: this.#roomBytes(), restoredAt: this.#restoredAt } : undefined;
  }

  /** The room has got another file. */
  replaced(): void {
    this.#restoredAt = Date.now();
    this.#sweptAt = Number.NEGATIVE_INFINITY;
    this.#hasSnapshots = undefined;
  }

  /** Only a peer that has proved the room's secret has a link to the store. `isRevoked`: whether that secret has ended. */
  serve(store: object, storage: SqlStorage, isRevoked: () => boolean): void {
    const port = attachmentsOf(store).snapshots();
    port.listen((peer, text) => {
      const question = parseSnapshotQuestion(text);
      if (question === undefined || isRevoked() || !storage.isOpen) return;
      if (question.restores) this.#restoredAt = Date.now();
      port.send(peer, { type: 'days', id: question.id, ...this.#answer(storage, question) });
    });
  }

  #answer(storage: SqlStorage, question: SnapshotQuestion): SnapshotAnswer {
    try {
      return storage.query((sqlite) => answerOf(sqlite, question));
    } catch (error) {
      this.#failed(`its snapshots cannot be read: ${messageOf(error)}`);
      return { refusal: 'failed' };
    }
  }

  /** A merge is a change too. The room must be closed. Throws SQLite's error. */
  beforeMerge(): void {
    this.#restoredAt = Date.now();
    const [rules, now] = [this.rules(), Date.now()];
    if (rules)
      this.#disk.change(true, (sqlite) => isSnapshotDue(sqlite, rules, now) && takeSnapshot(sqlite, rules, now));
  }

  get isSweepDue(): boolean {
    return this.#hasSnapshots !== false && Math.abs(Date.now() - this.#sweptAt) >= sweepMs;
  }

  /** The room's file is checked, and its node is about to open. The first tab's welcome must say whether there are snapshots. */
  beforeOpening(): void {
    if (!this.#host.days && this.#hasSnapshots === undefined) this.sweep(true);
  }

  /** Deletes old snapshots, also of a room that no tab changes. */
  sweep(isChecked: boolean): void {
    const { days, clock } = this.#host;
    this.#sweptAt = Date.now();
    try {
      this.#disk.change(isChecked, (sqlite) => {
        this.#hasSnapshots = hasSnapshots(sqlite);
        expireSnapshots(sqlite, days, Date.now(), clock.jumpedAt());
      });
      if (this.#hasSnapshots) this.#freeValues(isChecked);
    } catch (error) {
      if (days !== undefined || this.#hasSnapshots)
        this.#failed(`its old snapshots cannot be deleted: ${messageOf(error)}`);
    }
  }

  /** SQLite's log needs more space than a transaction frees. So on a nearly full disk, the steps begin small. */
  #freeValues(isChecked: boolean): void {
    for (let most = valuesAtOnce, hasMore = true; hasMore;) {
      try {
        hasMore = this.#disk.change(isChecked, (sqlite) => freeSnapshotValues(sqlite, this.#host.days, most)) === true;
        most = Math.min(2 * most, valuesAtOnce);
      } catch (error) {
        if (most === 1) throw error;
        most = 1;
      }
    }
  }

  #failed(problem: string): void {
    if (problem !== this.#problem) this.#log(problem);
    this.#problem = problem;
  }
}
