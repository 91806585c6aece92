/**
 * The one object that counts all kept rooms, for the limits on new ones ([KEEP-4], [KEEP-6]). It has no secret of a room.
 * The invariant: no visit of a room that keeps its owner, or without a hook, needs it. So it does not limit the keeper's traffic.
 */

import type { Account, KeptRoom } from '../../server/admit.ts';
import { Admission, type KeptRooms } from '../admission.ts';
import { hasPlace, roomOwnerOf } from '../ownership.ts';
import { newRoomId } from '../record.ts';
import type { LedgerCalls, LedgerRow, NewRoom } from './calls.ts';
import type { ObjectSqlite } from './object-sqlite.ts';
import type { Objects } from './objects.ts';

const hourMs = 3_600_000;
const roomsPerPage = 1000;

/** Cloudflare bills each row that a count reads, so `total` has the number of rooms. */
const tablesSql = `
  create table rooms (id text primary key, fingerprint text unique, label text, app text, room text, owner text, token text) without rowid;
  create index by_owner on rooms (owner) where owner is not null;
  create index by_token on rooms (token) where token is not null;
  create table total as select 0 as rooms;
  create table recent (address text, at int);
  create index by_address on recent (address);
  create index by_time on recent (at)`;

export class Ledger implements LedgerCalls {
  readonly #sqlite: ObjectSqlite;
  readonly #objects: Objects;

  constructor(sqlite: ObjectSqlite, objects: Objects) {
    this.#sqlite = sqlite;
    this.#objects = objects;
    if (!sqlite.hasTable('rooms')) sqlite.transact(() => sqlite.exec(tablesSql));
  }

  async admit({ request, fingerprint, tombstone, label, address, account }: NewRoom): ReturnType<LedgerCalls['admit']> {
    const [sqlite, { settings }] = [this.#sqlite, this.#objects];
    const [known] = sqlite.rows<{ id: string }>('select id from rooms where fingerprint = ?', fingerprint);
    if (known !== undefined) return known;
    if (sqlite.hasTable('tombstones') && this.#count('tombstones where hash = ?', tombstone) > 0)
      return { refusal: 'deleted' };
    const refusal = new Admission(settings).refusalOf(request, address, this.#kept(), account);
    if (refusal !== undefined) return { refusal };
    // Admission counts in memory, which lasts only for seconds here.
    sqlite.exec('delete from recent where at < ?', Date.now() - hourMs);
    if (this.#count('recent where address = ?', address) >= settings.roomsPerHour) return { refusal: 'rate' };
    const [id, token] = [newRoomId(), settings.secret === undefined ? undefined : request.token];
    sqlite.transact(() => {
      this.#insert({ ...request, id, fingerprint, label, owner: account && roomOwnerOf(account), token });
      sqlite.exec('insert into recent values (?, ?)', address, Date.now());
    });
    return { id };
  }

  async enter(room: LedgerRow): Promise<string> {
    const label = this.#labelOf(room.id);
    if (label === undefined) this.#sqlite.transact(() => this.#insert(room));
    return label ?? room.label;
  }

  #insert({ id, fingerprint, label, app, room, owner, token }: LedgerRow): void {
    // A device may have brought the room back during its restore. The two are then twins.
    const isTaken = this.#count('rooms where fingerprint = ?', fingerprint) > 0;
    const row = [id, isTaken ? null : fingerprint, label, app, room, owner ?? null, token ?? null];
    this.#sqlite.exec('insert into rooms values (?, ?, ?, ?, ?, ?, ?)', ...row);
    this.#sqlite.exec('update total set rooms = rooms + 1');
  }

  #labelOf(id: string): string | undefined {
    return this.#sqlite.rows<{ label: string }>('select label from rooms where id = ?', id)[0]?.label;
  }

  async tombstones(after: string): Promise<string[]> {
    if (!this.#sqlite.hasTable('tombstones')) return [];
    const sql = `select hash from tombstones where hash > ? order by hash limit ${roomsPerPage}`;
    return this.#sqlite.rows<{ hash: string }>(sql, after).map(({ hash }) => hash);
  }

  async addTombstones(tombstones: readonly string[]): Promise<void> {
    this.#sqlite.exec('create table if not exists tombstones (hash text primary key) without rowid');
    for (const hash of tombstones) this.#sqlite.exec('insert or ignore into tombstones values (?)', hash);
  }

  async removeTombstones(tombstones: readonly string[]): Promise<void> {
    if (!this.#sqlite.hasTable('tombstones')) return;
    for (const hash of tombstones) this.#sqlite.exec('delete from tombstones where hash = ?', hash);
  }

  async adopt({ id, account }: { id: string; account: Account }): Promise<boolean> {
    if (account.roomOwner !== undefined)
      this.#sqlite.exec('update rooms set owner = ? where id = ?', account.roomOwner, id);
    else if (hasPlace(account, this.#kept()))
      this.#sqlite.exec('update rooms set owner = ? where id = ? and owner is null', account.owner, id);
    return this.#count('rooms where id = ? and owner = ?', id, roomOwnerOf(account)) > 0;
  }

  async list({ owner, after }: { owner?: string | undefined; after: string }): Promise<KeptRoom[]> {
    const [filter, ...values] = owner === undefined ? [''] : ['and owner = ?', owner];
    const sql = `select id, app, room, owner from rooms where id > ? ${filter} order by id limit ${roomsPerPage}`;
    return this.#sqlite.rows<KeptRoom>(sql, after, ...values).map((row) => ({ ...row, owner: row.owner ?? undefined }));
  }

  async forget(id: string): Promise<boolean> {
    const label = this.#labelOf(id);
    if (label === undefined) return false;
    await this.retire(id);
    await this.#objects.of('label', label).forget(id);
    await this.remove(id);
    return true;
  }

  async retire(id: string): Promise<void> {
    this.#sqlite.exec('update rooms set fingerprint = null where id = ?', id);
  }

  async remove(id: string): Promise<void> {
    this.#sqlite.transact(() => {
      const { length } = this.#sqlite.rows('delete from rooms where id = ? returning id', id);
      this.#sqlite.exec('update total set rooms = rooms - ?', length);
    });
  }

  #kept(): KeptRooms {
    return {
      rooms: Number(this.#sqlite.rows('select rooms from total')[0]?.rooms),
      roomsOf: (owner) => this.#count('rooms where owner = ?', owner),
      hasToken: (token) => this.#count('rooms where token = ?', token) > 0,
    };
  }

  #count(from: string, ...values: string[]): number {
    return Number(this.#sqlite.rows(`select count(*) as count from ${from}`, ...values)[0]?.count);
  }
}
