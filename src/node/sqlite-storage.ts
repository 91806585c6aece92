/**
 * StoragePort over SQLite ([STO-1], [STO-2]), one file for each node. sqlite-tables.ts has its layout.
 *
 * The invariant: while the file is open,
 * no other process writes to it, and a batch's promise resolves only after the commit of its
 * transaction. SQLite works while Node.js waits, so all batches of a turn are one transaction.
 */

import { closeSync, mkdirSync, openSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { StorageFailure, type StoragePort, type Stored } from '../api/ports.ts';
import { isChunk } from '../core/file-keys.ts';
import { dotName } from '../core/ids.ts';
import type { Found, Read, ReapedShard, StoredEntries, Write, WriteBatch } from '../core/storage.ts';
import { lastShards } from '../runtime/last-shards.ts';
import { randomId } from '../runtime/random-id.ts';
import { isDamage, mayLackSpace, type OpenSqlite, type Sqlite, type Statement, withSqlite } from './sqlite.ts';
import { withArrivals } from './sqlite-arrivals.ts';
import { beginDay, type DayRules, dayBytesSql, hasDays, isChange, isDayDue, keepForDays } from './sqlite-days.ts';
import { sumsOf } from './sqlite-sums.ts';
import { prepareTables, rollBack, usedBytesSql } from './sqlite-tables.ts';

/** An opening waits for this many keys. The others are read while the node already works ([STO-7]). */
const keysAtOnce = 5000;

/** Milliseconds that another process gets to close the file, as when a service is started again. */
const busyMs = 1000;

/** This long after a commit, it is moved from SQLite's log into the file itself. The file alone is then a whole copy ([HOST-10]). */
const checkpointMs = 1000;

interface Group {
  readonly batches: WriteBatch[];
  readonly done: Promise<void>;
  settle(error?: StorageFailure): void;
}

interface Connection {
  readonly sqlite: Sqlite;
  readonly statements: Map<string, Statement>;
  /** Identifies the file, in case another one is put in its place. */
  readonly file: number | undefined;
  isStrict: boolean;
}

/** A host that keeps other writers from the file by a lock of its own. Other processes can then read the file, as a backup does. */
interface Guardian {
  /** A read or a write has met damage. */
  damaged(): void;
  /** Undefined unless the file is to get further earlier days. */
  dayRules?(): DayRules | undefined;
}

export class SqliteStorage implements StoragePort {
  readonly #path: string;
  readonly #openSqlite: OpenSqlite;
  #connection: Connection | undefined;
  #gathering: Group | undefined;
  #checkpoint: NodeJS.Timeout | undefined;
  #onLost: () => void = () => undefined;

  readonly #guardian: Guardian | undefined;
  readonly #maxBytes: number;
  /** Whether a write was refused because of `maxBytes`, and no space was freed since. */
  isAtLimit = false;
  /** How often that has happened. */
  overflows = 0;

  /** Values that would take the database above `maxBytes` are refused, as by a full disk. */
  constructor(path: string, openSqlite: OpenSqlite, maxBytes = Number.POSITIVE_INFINITY, guardian?: Guardian) {
    this.#guardian = guardian;
    this.#maxBytes = maxBytes;
    this.#path = path;
    this.#openSqlite = openSqlite;
  }

  async open(onLost: () => void): Promise<Stored> {
    this.#commit();
    this.#onLost = onLost;
    return this.#try((connection) => {
      const epoch = Number(this.note('epoch') ?? 0) + 1;
      try {
        this.#write(connection, [{ kind: 'epoch', epoch }], [], false);
      } catch (error) {
        // A full disk stops only writes ([KEEP-34]). An epoch may repeat, since the names of writers are random too.
        if (!mayLackSpace(error)) throw error;
      }
      const rest = this.#readPages(connection);
      const { value = [], done } = rest.next();
      const known = ['history', 'alive'].flatMap((name) => {
        const text = this.note(name);
        return text === undefined ? [] : [[name, JSON.parse(text)]];
      });
      return {
        storeId: this.#noteOnce('storeId', randomId),
        epoch,
        history: [],
        ...Object.fromEntries(known),
        ...readShards(connection),
        entries: value,
        ...(!done && value.length === keysAtOnce && { rest: later(rest) }),
      };
    });
  }

  /** Only this node and the signaling server know it ([SIG-4]). */
  get token(): string {
    return this.#noteOnce('token', () => randomId() + randomId());
  }

  /** The bytes that count for `maxBytes`; undefined unless the file is open and can be read. */
  get usedBytes(): number | undefined {
    try {
      return this.#connection && usedBytes(this.#connection);
    } catch {
      return undefined;
    }
  }

  get isOpen(): boolean {
    return this.#connection !== undefined;
  }

  /** A note of the host in this file. StorageFailure. */
  note(name: string): string | undefined {
    return this.#try((connection) => {
      const row = prepared(connection, 'select value from meta where name = ?').get(name);
      return row === undefined ? undefined : String(Reflect.get(Object(row), 'value'));
    });
  }

  /** For the host's own reads. StorageFailure. */
  query<T>(read: (sqlite: Sqlite) => T): T {
    return this.#try(({ sqlite }) => read(sqlite));
  }

  setNote(name: string, value: string): void {
    this.#try((connection) => {
      this.#transact(connection, true, () => put(connection, name, value));
    });
  }

  #noteOnce(name: string, make: () => string): string {
    const known = this.note(name);
    if (known !== undefined) return known;
    const made = make();
    this.setNote(name, made);
    return made;
  }

  async write(batch: WriteBatch): Promise<void> {
    if (this.#connection === undefined) throw notOpen();
    this.#gathering ??= this.#gather();
    this.#gathering.batches.push(batch);
    return this.#gathering.done;
  }

  async read({ key, dots, withEntry }: Read): Promise<Found> {
    // Waits for the writes of this turn.
    await this.#gathering?.done.catch(() => undefined);
    if (this.#connection === undefined) throw notOpen();
    return this.#try((connection) => {
      const name = Buffer.from(key);
      const value = prepared(connection, 'select bytes from bytes where key = ? and dot = ?');
      const row = withEntry ? prepared(connection, 'select entry from entries where key = ?').get(name) : undefined;
      return {
        entry: row === undefined ? undefined : JSON.parse(Reflect.get(Object(row), 'entry')),
        values: dots.map((dot) => Reflect.get(Object(value.get(name, dotName(dot))), 'bytes')),
      };
    });
  }

  async close(): Promise<void> {
    this.#commit();
    this.#forget();
  }

  async destroy(): Promise<void> {
    await this.close();
    // A node without keys erases its file if its opening fails, and knows nothing of earlier days.
    if (this.#guardian && fileAt(this.#path) !== undefined && withSqlite(this.#path, {}, hasDays)) return;
    for (const end of ['', '-wal', '-shm', '-journal']) rmSync(this.#path + end, { force: true });
  }

  #gather(): Group {
    let settle: Group['settle'] = () => undefined;
    const done = new Promise<void>((resolve, reject) => {
      settle = (error) => (error === undefined ? resolve() : reject(error));
    });
    setImmediate(() => this.#commit());
    return { batches: [], done, settle };
  }

  #commit(): void {
    const group = this.#gathering;
    this.#gathering = undefined;
    if (group === undefined) return;
    try {
      if (this.#connection === undefined) throw notOpen();
      const { batches } = group;
      const writes = batches.flatMap((batch) => batch.writes);
      this.#try((connection) =>
        this.#write(
          connection,
          writes,
          lastShards(batches),
          batches.some(({ strict }) => strict),
        ),
      );
      group.settle();
    } catch (error) {
      group.settle(StorageFailure.of(error));
    }
  }

  #write(connection: Connection, writes: readonly Write[], shards: readonly ReapedShard[], isStrict: boolean): void {
    const keepsDays = this.#guardian && writes.some(isChange) && this.#prepareDays(connection, writes);
    this.#transact(connection, isStrict, () => {
      if (keepsDays) keepForDays(connection.sqlite, writes);
      const before = this.#maxBytes === Number.POSITIVE_INFINITY ? undefined : usedBytes(connection);
      for (const write of writes) apply(connection, this.#guardian ? dated(connection, write) : write);
      for (const shard of shards) put(connection, `reaped ${shard.shard}`, JSON.stringify(shard));
      if (before !== undefined) this.#checkLimit(writes, before, usedBytes(connection));
    });
  }

  /** Returns whether the file keeps days. A new day has its own transaction, so a full room does not make it at each refused write. */
  #prepareDays(connection: Connection, writes: readonly Write[]): boolean {
    const [{ sqlite }, rules, now] = [connection, this.#guardian?.dayRules?.(), Date.now()];
    if (rules === undefined) return hasDays(sqlite);
    if (isDayDue(sqlite, rules, now, writes)) this.#transact(connection, false, () => beginDay(sqlite, rules, now));
    return true;
  }

  /**
   * Writes without values get twice the limit: a room that is full must still take deletions, and changes of its ring. Chunks get nine
   * tenths, so that a file which does not fit stops no edit.
   */
  #checkLimit(writes: readonly Write[], before: number, after: number): void {
    const keys = writes.flatMap((write) => (write.kind === 'key' && write.values.length > 0 ? [write.key] : []));
    const share = keys.length === 0 ? 2 : keys.some(isChunk) ? 0.9 : 1;
    const isRefused = after > before && after > this.#maxBytes * share;
    if (isRefused || after < before) this.isAtLimit = isRefused;
    if (!isRefused) return;
    this.overflows += 1;
    throw new StorageFailure('full', `${this.#path} is at its limit`);
  }

  /** A strict commit waits for the disk itself, and makes all commits before it durable. */
  #transact(connection: Connection, isStrict: boolean, write: () => void): void {
    const { sqlite } = connection;
    // If the file was deleted or replaced, SQLite would go on with data that no later opening finds.
    if (connection.file !== fileAt(this.#path)) throw new StorageFailure('lost', 'its file was moved or deleted');
    if (isStrict !== connection.isStrict) sqlite.exec(`pragma synchronous = ${isStrict ? 'full' : 'normal'}`);
    connection.isStrict = isStrict;
    sqlite.exec('begin immediate');
    try {
      write();
      sqlite.exec('commit');
      this.#checkpointLater(sqlite);
    } catch (error) {
      rollBack(sqlite);
      throw error;
    }
  }

  #checkpointLater(sqlite: Sqlite): void {
    this.#checkpoint ??= setTimeout(() => {
      this.#checkpoint = undefined;
      try {
        if (!checkpoint(sqlite)) this.#checkpointLater(sqlite);
      } catch {
        // The log keeps the commits. If the disk is at fault, the next write reports it.
      }
    }, checkpointMs).unref();
  }

  /** Throws a StorageFailure. A lost connection is reported once, and the next call makes another one. */
  #try<T>(use: (connection: Connection) => T): T {
    const connection = this.#connection;
    try {
      this.#connection ??= connect(this.#path, this.#openSqlite, this.#guardian !== undefined);
      return use(this.#connection);
    } catch (error) {
      if (isDamage(error) || error instanceof SyntaxError) this.#guardian?.damaged();
      const failure = failureOf(error, this.#path);
      if (failure.kind === 'lost' && this.#forget() && connection !== undefined) this.#onLost();
      throw failure;
    }
  }

  /** Each page is read when it is asked for. */
  *#readPages(connection: Connection): Generator<StoredEntries, undefined> {
    const page = prepared(connection, 'select key, entry from entries where key > ? order by key limit ?');
    for (let after: unknown = Buffer.of(); ; ) {
      if (this.#connection !== connection) throw notOpen();
      const rows = this.#try(() => page.all(after, keysAtOnce)).map((row) => Object(row));
      yield rows.map(({ key, entry }) => [Buffer.from(key).toString(), JSON.parse(entry)] as const);
      if (rows.length < keysAtOnce) return undefined;
      after = rows.at(-1).key;
    }
  }

  #forget(): boolean {
    const connection = this.#connection;
    this.#connection = undefined;
    clearTimeout(this.#checkpoint);
    this.#checkpoint = undefined;
    this.#gathering?.settle(notOpen());
    this.#gathering = undefined;
    try {
      connection?.sqlite.close();
    } catch {
      // It is closed already.
    }
    return connection !== undefined;
  }
}

async function* later(pages: Iterable<StoredEntries>): AsyncGenerator<StoredEntries, void> {
  yield* pages;
}

const fileAt = (path: string): number | undefined => statSync(path, { throwIfNoEntry: false })?.ino;

/** Returns false if a backup reads the file. To wait for it would stop the whole process. */
function checkpoint(sqlite: Sqlite): boolean {
  sqlite.exec('pragma busy_timeout = 0');
  try {
    return Object(sqlite.prepare('pragma wal_checkpoint(truncate)').get()).busy === 0;
  } finally {
    sqlite.exec(`pragma busy_timeout = ${busyMs}`);
  }
}

function connect(path: string, openSqlite: OpenSqlite, isShared: boolean): Connection {
  // The file has the secret of its room, and is not encrypted.
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  closeSync(openSync(path, 'a', 0o600));
  const sqlite = openSqlite(path);
  try {
    sqlite.exec(`pragma busy_timeout = ${busyMs}; pragma locking_mode = ${isShared ? 'normal' : 'exclusive'};`);
    // On macOS, fsync leaves data in the cache of the drive. Other systems ignore this setting.
    sqlite.exec('pragma fullfsync = on');
    prepareTables(sqlite, path);
    return { sqlite, statements: new Map(), file: fileAt(path), isStrict: true };
  } catch (error) {
    sqlite.close();
    // Sharing needs a further file.
    if (isShared && mayLackSpace(error)) return connect(path, openSqlite, false);
    throw error;
  }
}

function prepared({ sqlite, statements }: Connection, sql: string): Statement {
  const statement = statements.get(sql) ?? sqlite.prepare(sql);
  statements.set(sql, statement);
  return statement;
}

/** Earlier days do not count. */
function usedBytes(connection: Connection): number {
  const sql = `select max(0, (${usedBytesSql}) - ${dayBytesSql}) as bytes`;
  return Number(Object(prepared(connection, sql).get()).bytes);
}

const put = (connection: Connection, name: string, value: string): void =>
  void prepared(connection, 'insert or replace into meta values (?, ?)').run(name, value);

/** A damaged shard is left out: every member has a copy. */
function readShards(connection: Connection): Pick<Stored, 'reaped'> {
  const rows = prepared(connection, "select value from meta where name like 'reaped %' and json_valid(value)").all();
  return rows.length > 0 ? { reaped: rows.map((row) => JSON.parse(Object(row).value)) } : {};
}

/** Only the keeper needs the times ([SEC-26]) and the sums. */
function dated(connection: Connection, write: Write): Write {
  if (write.kind !== 'key' || write.entry === undefined) return write;
  const sql = "select entry, iif(json_valid(entry), entry -> 'sums', null) as sums from entries where key = ?";
  const row = prepared(connection, sql).get(Buffer.from(write.key));
  const entry = { ...withArrivals(write.entry, row), sums: sumsOf(write, Object(row).sums) };
  return { ...write, entry };
}

function apply(connection: Connection, write: Write): void {
  if (write.kind === 'epoch') put(connection, write.kind, String(write.epoch));
  else if (write.kind === 'history') put(connection, write.kind, JSON.stringify(write.history));
  else if (write.kind === 'alive') put(connection, write.kind, JSON.stringify(write.alive));
  else applyKey(connection, write);
}

function applyKey(connection: Connection, { key, entry, values, drop }: Extract<Write, { kind: 'key' }>): void {
  const name = Buffer.from(key);
  const run = (sql: string, ...parameters: unknown[]): unknown => prepared(connection, sql).run(name, ...parameters);
  if (entry === undefined) {
    run('delete from entries where key = ?');
    run('delete from bytes where key = ?');
    return;
  }
  run('insert or replace into entries values (?, ?)', JSON.stringify(entry));
  for (const dot of drop) run('delete from bytes where key = ? and dot = ?', dotName(dot));
  for (const [dot, value] of values) run('insert or replace into bytes values (?, ?, ?)', dotName(dot), value);
}

const notOpen = (): StorageFailure => new StorageFailure('lost', 'the database is not open');

/** By the codes of SQLite: the state of the file, and what to do. */
const causes: Readonly<Record<number, (path: string) => string>> = {
  5: (path) => `another process has ${path} open, most likely the same node: stop that one first`,
  8: (path) => `${path} may not be written: give the user of this process the right to`,
  11: damaged,
  13: (path) => `the disk of ${path} is full: free some space`,
  14: (path) => `${path} cannot be opened: see whether the user of this process may write in that folder`,
  26: damaged,
};

function damaged(path: string): string {
  return `${path} is damaged: move it away, and the node begins with what the other nodes of the room have`;
}

function failureOf(error: unknown, path: string): StorageFailure {
  if (error instanceof StorageFailure) return error;
  const { code, errcode, message }: { code?: unknown; errcode?: unknown; message?: unknown } = Object(error);
  if (code === 'ERR_INVALID_STATE') return notOpen();
  // The upper bits have more detail than is needed.
  const cause = typeof errcode === 'number' ? causes[errcode & 0xff]?.(path) : undefined;
  const isFull = typeof errcode === 'number' && (errcode & 0xff) === 13;
  const isOfFolder = typeof code === 'string' && /^E[A-Z]+$/.test(code);
  return new StorageFailure(
    isFull ? 'full' : 'failed',
    cause ?? (isOfFolder ? `${causes[14]?.(path)} (${code})` : message),
  );
}
