/**
 * Copies a room's database out of its object, or another replica into it, in pages.
 * The invariant: the room's node stays closed during a transfer, so all pages are of one state. A new transfer ends the previous one.
 */

import { fileVersion } from '../../sqlite/sqlite.ts';
import type { ReadPage, RoomOperatorCalls } from '../operator-calls.ts';
import { contentStamp, type Page, pagesOf } from '../sqlite/pages.ts';
import { dropStaged, stagePage } from './merging.ts';
import type { ObjectSqlite } from './object-sqlite.ts';
import { logFailure } from './objects.ts';

/** In ms. A transfer ends if its next page takes longer, as when the command was killed. */
const pageMs = 30_000;

interface Transfer {
  readonly id: string;
  readonly pages: Generator<Page, undefined>;
  timer?: ReturnType<typeof setTimeout>;
}

type Asked<Method extends keyof RoomOperatorCalls> = Parameters<RoomOperatorCalls[Method]>[0];

export class Transfers {
  readonly #sqlite: ObjectSqlite;
  readonly #closeRoom: () => Promise<void>;
  #running: Transfer | undefined;

  constructor(sqlite: ObjectSqlite, closeRoom: () => Promise<void>) {
    this.#sqlite = sqlite;
    this.#closeRoom = closeRoom;
    // An eviction may have left pages, which would count for the room's limit.
    this.end();
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  async read({ transfer, stamp: known }: Asked<'read'>): Promise<Omit<ReadPage, 'format' | 'record'>> {
    if (transfer !== undefined) return this.#nextPage(transfer);
    const stamp = contentStamp(this.#sqlite);
    if (stamp === known) return { stamp };
    // A room that fits into one page stays open.
    const { value: page } = pagesOf(this.#sqlite).next();
    return page?.isLast ? { stamp, page } : { stamp, ...this.#nextPage(await this.#begin()) };
  }

  #nextPage(transfer: string) {
    const { value: page } = this.resume(transfer).pages.next();
    if (page?.isLast) this.end();
    return { transfer, page };
  }

  async stage({ transfer, format, page }: Asked<'stage'>): Promise<string> {
    if (format > fileVersion) throw new Error('a newer version of Tabring has written this room: deploy that version');
    const { id } = this.resume(transfer ?? (await this.#begin()));
    try {
      if (transfer === undefined) dropStaged(this.#sqlite);
      stagePage(this.#sqlite, page);
    } catch (error) {
      this.end();
      throw error;
    }
    return id;
  }

  async #begin(): Promise<string> {
    this.end();
    const id = crypto.randomUUID();
    this.#running = { id, pages: pagesOf(this.#sqlite) };
    this.resume(id);
    await this.#closeRoom();
    return id;
  }

  /** Throws if the transfer has ended. */
  resume(id: string): Transfer {
    const running = this.#running;
    if (running?.id !== id)
      throw new Error(
        'the transfer was interrupted by another one, a restart or a slow connection: run the command again',
      );
    clearTimeout(running.timer);
    running.timer = setTimeout(() => this.end(), pageMs);
    return running;
  }

  end(): void {
    clearTimeout(this.#running?.timer);
    this.#running = undefined;
    try {
      dropStaged(this.#sqlite);
    } catch (error) {
      // The room can be read while the plan's writes are used up.
      logFailure(error);
    }
  }
}
