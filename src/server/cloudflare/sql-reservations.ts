/**
 * The reserved ids of one Durable Object, in its SQLite database: an id that has left has no socket that could carry
 * its reservation through hibernation. Invariant: the database has only hashes and times ([EDGE-2]).
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ReservationBounds, Reservations } from '../reservations.ts';
import type { Sql } from './platform.ts';

const hashOf = (key: string): string => bytesToHex(sha256(utf8ToBytes(key)));

export class SqlReservations implements Reservations {
  readonly #sql: Sql;
  readonly #bounds: ReservationBounds;
  #hasFailed = false;

  constructor(sql: Sql, bounds: ReservationBounds) {
    this.#sql = sql;
    this.#bounds = bounds;
    this.#run(
      'CREATE TABLE IF NOT EXISTS reservations (key TEXT NOT NULL UNIQUE, proof TEXT NOT NULL, until INTEGER NOT NULL)',
    );
  }

  proofOf(key: string, now: number): string | undefined {
    const [row] = this.#run('SELECT proof FROM reservations WHERE key = ? AND until > ?', hashOf(key), now);
    return typeof row?.proof === 'string' ? row.proof : undefined;
  }

  add(key: string, proof: string, now: number): void {
    const { keptMs, keptIds } = this.#bounds;
    this.#run('INSERT OR REPLACE INTO reservations VALUES (?, ?, ?)', hashOf(key), proof, now + keptMs);
    // The order of rowids is that of age, so both statements read little more than they delete. Cloudflare bills each row.
    this.#run('DELETE FROM reservations WHERE rowid <= last_insert_rowid() - ?', keptIds);
    this.#run(
      'DELETE FROM reservations WHERE rowid < (SELECT rowid FROM reservations WHERE until > ? ORDER BY rowid LIMIT 1)',
      now,
    );
  }

  delete(key: string): void {
    this.#run('DELETE FROM reservations WHERE key = ?', hashOf(key));
  }

  /** Statements fail when the plan's rows of the day are used up. Tabs must still meet then, so no id is reserved. */
  #run(query: string, ...values: (string | number)[]): Record<string, unknown>[] {
    try {
      return this.#sql.exec(query, ...values).toArray();
    } catch (error) {
      if (!this.#hasFailed) console.error('The ids of departing tabs are not reserved, because SQLite failed:', error);
      this.#hasFailed = true;
      return [];
    }
  }
}
