/** The earlier days of one room, with `--keep-days`: the work on them beside the node's writes ([DAY-1] to [DAY-5]). */
import { type Sqlite, withSqlite } from '../../src/node/sqlite.ts';
import { damageOf, sizeOf } from '../../src/node/sqlite-check.ts';
import { answerOf } from '../../src/node/sqlite-day-answers.ts';
import { beginDay, type DayRules, expireDays, isDayDue } from '../../src/node/sqlite-days.ts';
import type { SqliteStorage } from '../../src/node/sqlite-storage.ts';
import { hasKnownTables } from '../../src/node/sqlite-tables.ts';
import { attachmentsOf } from '../../src/store/attachments.ts';
import { type DayAnswer, type DayQuestion, parseDayQuestion } from '../../src/wire/day-messages.ts';
import { messageOf } from '../output.ts';

/** In ms, between two looks for days that are too old. */
const sweepMs = 3_600_000;

export class RoomDays implements DayRules {
  readonly days: number;
  readonly roomBytes: number;
  loadedAt = Date.now();
  readonly #path: string;
  readonly #log: (line: string) => void;
  #sweptAt = Number.NEGATIVE_INFINITY;
  #problem: string | undefined;

  constructor(path: string, days: number, roomBytes: number, log: (line: string) => void) {
    this.#path = path;
    this.days = days;
    this.roomBytes = roomBytes;
    this.#log = log;
  }

  /** Only a peer that has proved the room's secret has a link to the store. `isRevoked`: whether that secret has ended. */
  serve(store: object, storage: SqliteStorage, isRevoked: () => boolean): void {
    const port = attachmentsOf(store)?.days();
    port?.listen((peer, text) => {
      const question = parseDayQuestion(text);
      if (question === undefined || isRevoked() || !storage.isOpen) return;
      port.send(peer, { type: 'days', id: question.id, ...this.#answer(storage, question) });
    });
  }

  #answer(storage: SqliteStorage, question: DayQuestion): DayAnswer {
    try {
      return storage.query((sqlite) => answerOf(sqlite, question));
    } catch (error) {
      this.#failed(`its earlier days cannot be read: ${messageOf(error)}`);
      return { refusal: 'failed' };
    }
  }

  /** A merge is a change too. The room must be closed. Throws SQLite's error. */
  beforeMerge(): void {
    if (this.days > 0) this.#write((sqlite, now) => isDayDue(sqlite, this, now) && beginDay(sqlite, this, now));
  }

  /** Deletes old days, also of a room that no tab changes. Returns false if that was not due. */
  sweep(isOpen: boolean): boolean {
    if (Math.abs(Date.now() - this.#sweptAt) < sweepMs) return false;
    this.#sweptAt = Date.now();
    try {
      // The log of a closed file may be that of another one.
      const isDamaged = !isOpen && sizeOf(`${this.#path}-wal`) > 0 && damageOf(this.#path) !== undefined;
      if (!isDamaged) this.#write((sqlite, now) => expireDays(sqlite, this.days, now));
    } catch (error) {
      this.#failed(`its old days cannot be deleted: ${messageOf(error)}`);
    }
    return true;
  }

  #write(work: (sqlite: Sqlite, now: number) => unknown): void {
    if (sizeOf(this.#path) === 0) return;
    withSqlite(this.#path, {}, (sqlite) => {
      sqlite.exec('pragma secure_delete = on; begin');
      if (hasKnownTables(sqlite)) work(sqlite, Date.now());
      sqlite.exec('commit');
    });
  }

  #failed(problem: string): void {
    if (problem !== this.#problem) this.#log(problem);
    this.#problem = problem;
  }
}
