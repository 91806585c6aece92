/** The object of one account: it knows the objects in which the account has had sockets, so that they can be closed. */
import type { AccountCalls, Place } from './calls.ts';
import type { ObjectSqlite } from './object-sqlite.ts';
import type { Objects } from './objects.ts';

/** Cloudflare limits the requests that one call makes. */
const placesPerCall = 40;

export class AccountPlaces implements AccountCalls {
  readonly #sqlite: ObjectSqlite;
  readonly #objects: Objects;

  constructor(sqlite: ObjectSqlite, objects: Objects) {
    this.#sqlite = sqlite;
    this.#objects = objects;
    if (!sqlite.hasTable('ended'))
      sqlite.exec('create table if not exists places (place text unique); create table if not exists ended (at int)');
  }

  async connected({ place, askedAt }: { place: Place; askedAt: number }): Promise<boolean> {
    const text = JSON.stringify(place);
    // A known place needs no write, so the account's tabs still connect when the plan's writes are used up.
    if (this.#sqlite.rows('select 1 from places where place = ?', text).length === 0)
      this.#sqlite.exec('insert into places values (?)', text);
    return this.#sqlite.rows('select 1 from ended where at >= ?', askedAt).length === 0;
  }

  async disconnect({ owner, after }: { owner: string; after: number }): Promise<number | undefined> {
    if (after === 0) this.#sqlite.exec('insert or replace into ended (rowid, at) values (1, ?)', Date.now());
    const sql = `select rowid, place from places where rowid > ? order by rowid limit ${placesPerCall}`;
    const rows = this.#sqlite.rows<{ rowid: number; place: string }>(sql, after);
    const places = rows.map(({ place }): Place => JSON.parse(place));
    await Promise.all(places.map((place) => this.#objects.of(...place).disconnect(owner)));
    return rows[placesPerCall - 1]?.rowid;
  }
}
