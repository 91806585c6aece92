/**
 * The kept rooms of one label: their records, and the calls that bring each room's object up to date ([EDGE-7]).
 * The invariant: a record is stored here first, and counts as unsent until the room's object has reported its version.
 */

import { joinLineages } from '../../room/revocation/lineage.ts';
import { labelOf } from '../../room/revocation/successor.ts';
import type { KeepAnswer, PeerName } from '../../wire/signaling/protocol.ts';
import type { StagedBackup } from '../operator-calls.ts';
import type { ListedRoom, RoomRecord } from '../record.ts';
import { RoomIndex } from '../room-index.ts';
import { doubtOf, isSameRoom, joinRecords, lacksSecretsOf, lineageIn, nameAtServer, withSecret } from '../same-room.ts';
import type { Listing } from './calls.ts';
import type { ObjectSqlite } from './object-sqlite.ts';
import { logFailure, type Objects } from './objects.ts';

/** As it is stored. `record.usedAt` stays the time at which the room was first kept. */
interface Row extends Listing {
  readonly isSent: boolean;
  readonly node?: string | undefined;
  readonly offersDays: boolean;
}

export interface LabelRoom extends Row, ListedRoom {}

interface Host {
  /** Whether a room of this name has the object's label. */
  isOwn(name: string): boolean;
  peersIn(name: string): PeerName[];
  /** The room has another row; undefined if it is gone. */
  changed(id: string, room: LabelRoom | undefined): void;
}

const listingOf = ({ id, record, version }: Listing): Listing => ({ id, record, version });

const textOf = (row: Row): string =>
  JSON.stringify({ ...listingOf(row), isSent: row.isSent, node: row.node, offersDays: row.offersDays });

export class LabelRooms {
  readonly index = new RoomIndex<LabelRoom>();
  readonly #sqlite: ObjectSqlite;
  readonly #objects: Objects;
  readonly #host: Host;
  /** A room that has moved to another label stays, since its old secrets still lead here. */
  readonly #rooms = new Map<string, LabelRoom>();
  /** By id, the last of the calls for a room, which run one after the other. */
  readonly #turns = new Map<string, Promise<unknown>>();

  constructor(sqlite: ObjectSqlite, objects: Objects, host: Host) {
    this.#sqlite = sqlite;
    this.#objects = objects;
    this.#host = host;
    if (!sqlite.hasTable('kept')) return;
    for (const { json } of sqlite.rows<{ json: string }>('select json from kept')) this.#list(JSON.parse(json));
  }

  get all(): LabelRoom[] {
    return [...this.#rooms.values()];
  }

  get(id: string): LabelRoom | undefined {
    return this.#rooms.get(id);
  }

  /** Ignores a listing that it has had. Throws SQLite's error. */
  add(listing: Listing): void {
    if (listing.version <= (this.get(listing.id)?.version ?? 0)) return;
    this.#sqlite.exec('create table if not exists kept (id text primary key, json text) without rowid');
    this.#store({ ...listing, isSent: false, offersDays: false });
  }

  /** Whether the room's object may get links. */
  isReady(room: LabelRoom): boolean {
    const isWhole = room.record.doubtedSince === undefined && this.index.twinsOf(room).length === 0;
    return room.isSent && room.node !== undefined && isWhole;
  }

  /** Brings the room's object up to date, opens its node, and merges its twins. Rejects if an object does not answer. */
  async open(id: string): Promise<KeepAnswer> {
    const answer = await this.#inTurn(id, () => this.#send(id));
    return this.#withTwins(id).length > 1 ? this.#inTurn('merge', () => this.#merge(id)) : answer;
  }

  /** The room's object has the backup's pages, and opens no node before it has merged them. */
  async restore(backup: StagedBackup): Promise<void> {
    const { id, record } = backup;
    await this.#inTurn(id, async () => {
      this.add({ id, version: 1, record: { ...record, doubtedSince: undefined, usedAt: Date.now(), keys: 0 } });
      // The node may have followed a rotation.
      await this.#send(id);
      const { name, record: kept } = this.get(id) ?? { name: '', record };
      if (!this.#host.isOwn(name)) return this.#objects.of('label', labelOf(name)).restore(backup);
      if (!isSameRoom(kept, record))
        throw new Error("the room's invitation has changed in the meantime: run the command again");
      if (lacksSecretsOf(kept, record)) {
        const newest = joinRecords(kept, record);
        const since = doubtOf(kept, newest);
        if (!this.#succeed(id, { ...newest, doubtedSince: since === Infinity ? undefined : since }))
          throw new Error("the room's record cannot be stored: see the Worker's log");
        await this.#send(id);
      }
      await this.#objects.of('room', id).restore(backup);
    });
    await this.open(id);
  }

  /** The row goes last: it must refuse earlier secrets for as long as there is data. */
  forget(id: string): Promise<void> {
    return this.#inTurn(id, async () => {
      const name = this.get(id)?.name;
      if (name === undefined || this.#host.isOwn(name)) await this.#objects.of('room', id).erase();
      else await this.#objects.of('label', labelOf(name)).forget(id);
      this.#remove(id);
    });
  }

  async #send(id: string): Promise<KeepAnswer> {
    const before = this.get(id);
    if (before === undefined) return { refusal: 'unkept' };
    const answer = this.#host.isOwn(before.name) ? await this.#exchange(before) : {};
    const room = this.get(id);
    if (room === undefined || room.isSent || this.#host.isOwn(room.name)) return answer;
    // The new secret has another label.
    await this.#objects.of('label', labelOf(room.name)).take({ ...listingOf(room), version: room.version + 1 });
    if (this.get(id) === room) this.#store({ ...room, isSent: true });
    return answer;
  }

  /** The node may have followed a rotation. That holds only if no revocation has come meanwhile. */
  async #exchange(room: LabelRoom): Promise<KeepAnswer> {
    const asked = { listing: listingOf(room), peers: this.#host.peersIn(room.name) };
    const { answer, ...report } = await this.#objects.of('room', room.id).open(asked);
    if (this.get(room.id) !== room) return answer;
    const record = { ...report.record, usedAt: room.record.usedAt, keys: 0 };
    if (record.secret !== room.record.secret && this.index.intrudes(record)) {
      // The newer listing takes the node back to its own secret.
      return this.#succeed(room.id, room.record) ? this.#send(room.id) : { refusal: 'failed' };
    }
    // During a transfer, the JSON of a report may lack `node`. The known one then stays, so tabs keep trying to link.
    const row = { ...room, ...report, record, isSent: this.#host.isOwn(nameAtServer(record)) };
    if (textOf(row) !== textOf(room)) this.#store(row);
    return answer;
  }

  /** The oldest first. */
  #withTwins(id: string): LabelRoom[] {
    const room = this.get(id);
    const rooms = room && this.#host.isOwn(room.name) ? [room, ...this.index.twinsOf(room)] : [];
    return rooms.sort((a, b) => a.record.usedAt - b.record.usedAt || a.id.localeCompare(b.id));
  }

  /** Each room first leaves out what it has got under a revoked secret. A twin goes last, so a merge that was cut short is repeated. */
  async #merge(id: string): Promise<KeepAnswer> {
    for (const room of this.#withTwins(id)) await this.#inTurn(room.id, () => this.#send(room.id));
    const rooms = this.#withTwins(id);
    const [heir, ...twins] = rooms;
    if (heir === undefined) return {};
    if (rooms.some(({ record, isSent }) => !isSent || record.doubtedSince !== undefined)) return { refusal: 'failed' };
    const { secret } = heir.record;
    const lineage = joinLineages(...rooms.map(({ record }) => lineageIn(record)));
    if (secret && !heir.succeed(withSecret(heir.record, secret, lineage))) return { refusal: 'failed' };
    for (const twin of twins) {
      await this.#inTurn(heir.id, () => this.#objects.of('room', heir.id).absorb(twin.id));
      await this.#retire(twin.id, heir.id);
    }
    return this.#inTurn(heir.id, () => this.#send(heir.id));
  }

  async #retire(twin: string, heir: string): Promise<void> {
    await this.#objects.of('ledger').retire(twin);
    if (await this.#objects.of('room', twin).hasPast()) {
      console.log(
        `room ${twin}: is merged into room ${heir}. Its object has values that were set aside, and stays until you forget it`,
      );
      return this.#remove(twin);
    }
    await this.forget(twin);
    await this.#objects.of('ledger').remove(twin);
  }

  #succeed(id: string, record: RoomRecord): boolean {
    const room = this.get(id);
    if (room === undefined || !this.#host.isOwn(room.name)) return false;
    try {
      this.#store({ ...room, record, version: room.version + 1, isSent: false });
      return true;
    } catch (error) {
      logFailure(error);
      return false;
    }
  }

  #rewrite(id: string): boolean {
    try {
      this.#sqlite.exec('update kept set json = json where id = ?', id);
      return true;
    } catch (error) {
      logFailure(error);
      return false;
    }
  }

  #store(row: Row): void {
    this.#sqlite.exec('insert or replace into kept values (?, ?)', row.id, textOf(row));
    this.#host.changed(row.id, this.#list(row));
  }

  #list(row: Row): LabelRoom {
    const room: LabelRoom = {
      ...row,
      name: nameAtServer(row.record),
      succeed: (record) => this.#succeed(row.id, record),
      rewrite: () => this.#rewrite(row.id),
    };
    const before = this.get(row.id);
    if (before !== undefined) this.index.remove(before);
    this.#rooms.set(row.id, room);
    this.index.add(room);
    return room;
  }

  #remove(id: string): void {
    const room = this.get(id);
    if (room === undefined) return;
    this.#sqlite.exec('delete from kept where id = ?', id);
    this.#rooms.delete(id);
    this.index.remove(room);
    this.#host.changed(id, undefined);
  }

  #inTurn<T>(key: string, work: () => Promise<T>): Promise<T> {
    const result = Promise.resolve(this.#turns.get(key)).then(work, work);
    this.#turns.set(key, result);
    return result;
  }
}
