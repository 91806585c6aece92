/**
 * StoragePort over SQLite, on any host ([STO-1], [STO-2]). sqlite.ts has its tables.
 *
 * The invariant: a batch's promise resolves only after the commit of its transaction. SQLite works while the host waits, so all
 * batches of a turn are one transaction.
 */
import { StorageFailure, type StoragePort, type Stored } from '../api/ports.ts';
import { keyRecords } from '../api/room-keys.ts';
import { utf8Of } from '../core/basics/utf8.ts';
import { isChunk } from '../core/file-keys.ts';
import { dotName } from '../core/ids.ts';
import { validSummary } from '../core/notes/keeper-note.ts';
import type { Found, Read, ReapedShard, StoredEntries, Write, WriteBatch } from '../core/storage.ts';
import { lastShards } from '../runtime/last-shards.ts';
import { randomId } from '../runtime/random-id.ts';
import { fromBase64Url } from '../wire/base64-url.ts';
import { withArrivals } from './arrivals.ts';
import { moveInlineValues, withInlineValues } from './inline-values.ts';
import { shardsIn, unparsedShardsIn } from './shards.ts';
import {
  hasSnapshots,
  isChange,
  isSnapshotDue,
  keepForSnapshots,
  type SnapshotRules,
  snapshotBytesSql,
  takeSnapshot,
} from './snapshots.ts';
import { keyIn, type Sqlite, type Statement, usedBytesSql } from './sqlite.ts';

/** An opening waits for this many keys. The others are read while the node already works ([STO-7]). */
const keysAtOnce = 5000;

/** Beside its own bytes, a new value may need a further page for its entry, and one for the index. */
const headroomBytes = 2 * 4096;

/** Above this share of its limit, a database may refuse even a short value. */
const nearlyFull = 0.8;

interface SharedCommit {
  readonly batches: WriteBatch[];
  readonly done: Promise<void>;
  settle(error?: StorageFailure): void;
}

export type KeyWrite = Extract<Write, { kind: 'key' }>;

/** An open database that has its tables. */
export interface Connection {
  readonly sqlite: Sqlite;
  readonly statements: Map<string, Statement>;
  /** Rolls back if `write` throws. A strict commit waits for the disk itself, and makes all commits before it durable. */
  transact(isStrict: boolean, write: () => void): void;
  close(): void;
}

type Statements = Pick<Connection, 'sqlite' | 'statements'>;

/** The host's part of a storage. */
export interface Disk {
  /** Names the database in errors. */
  readonly name: string;
  /** Only a keeper's database has the times of arrivals, and snapshots. */
  readonly keeper: KeeperDisk | undefined;
  connect(): Connection;
  /** Calls `commit` when the batches of the present turn have come. */
  afterTurn(commit: () => void): void;
  /** Gets each error of a read or a write. */
  failureOf(error: unknown): StorageFailure;
  mayLackSpace(error: unknown): boolean;
  /** Deletes the closed database. */
  destroy(): void;
}

interface KeeperDisk {
  /** Undefined unless the database is to get further snapshots. */
  snapshotRules(): SnapshotRules | undefined;
  /** The checksum of a value, on a host whose disk may alter it. */
  sumOf?(value: Uint8Array): number;
  /** Whether the host bills each written row. The database then has inline values (inline-values.ts). */
  readonly billsRows?: boolean;
}

export class SqlStorage implements StoragePort {
  readonly #disk: Disk;
  #connection: Connection | undefined;
  #gathering: SharedCommit | undefined;
  /** The opening's epoch, if the disk has refused it. No key may change without it ([WAKE-2]). */
  #unsavedEpoch: Write[] = [];
  #onLost: () => void = () => undefined;

  readonly #maxBytes: number;
  /** Whether a write was refused because of `maxBytes`, and no space was freed since. */
  isAtLimit = false;
  /** How often that has happened. */
  overflows = 0;
  /** How many entries were read in pages. */
  loadedKeys = 0;

  /** Only a keeper reads by prefix, and it needs the deleted keys too ([WAKE-1]). */
  readonly readPrefix?: (prefix: string) => AsyncIterable<StoredEntries>;

  /** Values that would take the database above `maxBytes` are refused, as by a full disk. */
  constructor(disk: Disk, maxBytes: number) {
    this.#disk = disk;
    this.#maxBytes = maxBytes;
    if (disk.keeper) this.readPrefix = (prefix) => later(this.#readPages(this.#connection, prefix));
  }

  async open(onLost: () => void): Promise<Stored> {
    this.#commit();
    this.#onLost = onLost;
    return this.#try((connection) => {
      const epoch = Number(this.note('epoch') ?? 0) + 1;
      this.#unsavedEpoch = [{ kind: 'epoch', epoch }];
      try {
        this.#write(connection, [], [], false);
      } catch (error) {
        // A full disk stops only writes. An epoch may repeat, since the names of writers are random too.
        if (!this.#disk.mayLackSpace(error)) throw error;
      }
      const known = ['history', 'alive'].flatMap((name) => {
        const text = this.note(name);
        return text === undefined ? [] : [[name, JSON.parse(text)]];
      });
      const notes = Object.fromEntries(known);
      const rest = this.#readPages(connection);
      const summary = validSummary({ epoch, alive: notes.alive });
      const first = summary ? undefined : rest.next().value;
      const digests = summary?.reaped?.digests;
      const reaped = Array.isArray(digests)
        ? unparsedShardsIn(connection.sqlite, digests)
        : shardsIn(connection.sqlite);
      return {
        storeId: this.#noteOnce('storeId', randomId),
        epoch,
        history: [],
        ...notes,
        ...(reaped.length > 0 && { reaped }),
        entries: first ?? [],
        ...((first === undefined || first.length === keysAtOnce) && { rest: later(rest) }),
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

  /** Whether a batch waits for its commit. */
  get isWriting(): boolean {
    return this.#gathering !== undefined;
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
      connection.transact(true, () => put(connection, name, value));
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
      const name = utf8Of(key);
      const value = prepared(connection, 'select bytes from bytes where key = ? and dot = ?');
      const sumOf = this.#disk.keeper?.sumOf;
      let stored: ReturnType<typeof readEntry>;
      const entry = () => (stored ??= readEntry(connection, name));
      const values = dots.map(dotName).map((dot) => {
        const [{ bytes }, sum] = [Object(value.get(name, dot)), sumOf && entry()?.sums?.[dot]];
        if (sumOf && bytes && sum !== undefined && sumOf(bytes) !== sum) throw alteredValue();
        const inline = bytes === undefined ? entry()?.inline?.[dot] : undefined;
        return inline === undefined ? bytes : fromBase64Url(inline);
      });
      return { entry: withEntry ? entry() : undefined, values };
    });
  }

  async close(): Promise<void> {
    this.#commit();
    this.#moveInlineValues();
    this.#forget();
  }

  /** Keeps the entries short that a wake reads, and drops the marks of deleted keys. A deployment ends a room without `close`. */
  #moveInlineValues(): void {
    const connection = this.#connection;
    try {
      if (this.#disk.keeper?.billsRows) connection?.transact(false, () => moveInlineValues(connection.sqlite));
    } catch {
      // The values stay inline until the database takes writes again.
    }
  }

  async destroy(): Promise<void> {
    await this.close();
    this.#disk.destroy();
  }

  #gather(): SharedCommit {
    let settle: SharedCommit['settle'] = () => undefined;
    const done = new Promise<void>((resolve, reject) => {
      settle = (error) => (error === undefined ? resolve() : reject(error));
    });
    this.#disk.afterTurn(() => this.#commit());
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
    const { keeper } = this.#disk;
    this.#refuseEarly(connection, writes);
    const keepsSnapshots = keeper && writes.some(isChange) && this.#prepareSnapshots(connection, writes);
    connection.transact(isStrict, () => {
      for (const write of this.#unsavedEpoch) apply(connection, write);
      if (keepsSnapshots) keepForSnapshots(connection.sqlite, writes);
      this.#applyWithinLimit(connection, writes, shards);
    });
    this.#unsavedEpoch = [];
  }

  #applyWithinLimit(connection: Connection, writes: readonly Write[], shards: readonly ReapedShard[]): void {
    const { keeper } = this.#disk;
    const isNote = shards.length === 0 && writes.every(({ kind }) => kind === 'alive' || kind === 'epoch');
    const before = isNote || this.#maxBytes === Number.POSITIVE_INFINITY ? undefined : usedBytes(connection);
    for (const write of writes) apply(connection, keeper ? dated(connection, write, keeper) : write);
    for (const shard of shards) put(connection, `reaped ${shard.shard}`, JSON.stringify(shard));
    if (before !== undefined) this.#checkLimit(writes, before, usedBytes(connection));
  }

  /** Returns whether the file keeps snapshots. A new snapshot has its own transaction, so a full room does not make it at each refused write. */
  #prepareSnapshots(connection: Connection, writes: readonly Write[]): boolean {
    const [{ sqlite }, rules, now] = [connection, this.#disk.keeper?.snapshotRules(), Date.now()];
    if (rules === undefined) return hasSnapshots(sqlite);
    if (!isSnapshotDue(sqlite, rules, now, writes)) return true;
    if (usedBytes(connection) > nearlyFull * this.#maxBytes) this.#dryRun(connection, writes);
    connection.transact(false, () => takeSnapshot(sqlite, rules, now));
    return true;
  }

  /** Throws if the writes would be refused. They then need no snapshot, which writes rows for each new value ([RETRY-7]). */
  #dryRun(connection: Connection, writes: readonly Write[]): void {
    const rollback = new Error('the writes fit');
    try {
      connection.transact(false, () => {
        this.#applyWithinLimit(connection, writes, []);
        throw rollback;
      });
    } catch (error) {
      if (error !== rollback) throw error;
    }
  }

  /**
   * Refuses a commit that only adds values before it writes a row, since Cloudflare also bills rolled-back rows ([RETRY-7]). Gaps in used
   * pages do not count as space: each late retry would find one, and cause a snapshot.
   */
  #refuseEarly(connection: Connection, writes: readonly Write[]): void {
    const ofKeys = writes.filter((write) => write.kind === 'key');
    if (this.#maxBytes === Number.POSITIVE_INFINITY || ofKeys.some(({ entry, drop }) => !entry || drop.length > 0))
      return;
    const growth = ofKeys.flatMap(({ values }) => values).reduce((sum, [, value]) => sum + value.length, 0);
    if (growth === 0) return;
    const before = usedBytes(connection);
    this.#checkLimit(writes, before, before + growth + headroomBytes);
  }

  /**
   * Writes without values, and records of data keys, get twice the limit: a room that is full must still take deletions, changes of its
   * ring, and revocations ([SEAL-8]). Chunks get nine tenths, so that a file which does not fit stops no edit.
   */
  #checkLimit(writes: readonly Write[], before: number, after: number): void {
    const keys = writes.flatMap((write) => (write.kind === 'key' && write.values.length > 0 ? [write.key] : []));
    const share = keys.every((key) => key.startsWith(keyRecords)) ? 2 : keys.some(isChunk) ? 0.9 : 1;
    const isRefused = after > before && after > this.#maxBytes * share;
    if (isRefused || after < before) this.isAtLimit = isRefused;
    if (!isRefused) return;
    this.overflows += 1;
    throw new StorageFailure('full', `${this.#disk.name} is at its limit`);
  }

  /** Throws a StorageFailure. A lost connection is reported once, and the next call makes another one. */
  #try<T>(use: (connection: Connection) => T): T {
    const connection = this.#connection;
    try {
      this.#connection ??= this.#disk.connect();
      return use(this.#connection);
    } catch (error) {
      const failure = this.#disk.failureOf(error);
      if (failure.kind === 'lost' && this.#forget() && connection !== undefined) this.#onLost();
      throw failure;
    }
  }

  /** Each page is read when it is asked for. */
  *#readPages(connection: Connection | undefined, prefix = ''): Generator<StoredEntries, undefined> {
    if (connection === undefined) throw notOpen();
    const page = prepared(connection, 'select key, entry from entries where key >= ? and key < ? order by key limit ?');
    // No UTF-8 has this byte.
    const end = Uint8Array.of(...utf8Of(prefix), 0xff);
    // SQLite sorts any text before all bytes.
    for (let from = prefix && utf8Of(prefix); ;) {
      if (this.#connection !== connection) throw notOpen();
      const rows = this.#try(() => page.all(from, end, keysAtOnce)).map((row) => Object(row));
      this.loadedKeys += rows.length;
      yield rows.map((row) => [keyIn(row), JSON.parse(row.entry)] as const);
      if (rows.length < keysAtOnce) return undefined;
      from = Uint8Array.of(...rows.at(-1).key, 0);
    }
  }

  #forget(): boolean {
    const connection = this.#connection;
    this.#connection = undefined;
    this.#gathering?.settle(notOpen());
    this.#gathering = undefined;
    try {
      connection?.close();
    } catch {
      // It is closed already.
    }
    return connection !== undefined;
  }
}

async function* later(pages: Iterable<StoredEntries>): AsyncGenerator<StoredEntries, void> {
  yield* pages;
}

function prepared({ sqlite, statements }: Statements, sql: string): Statement {
  const statement = statements.get(sql) ?? sqlite.prepare(sql);
  statements.set(sql, statement);
  return statement;
}

function readEntry(connection: Connection, name: Uint8Array) {
  const row = prepared(connection, 'select entry from entries where key = ?').get(name);
  return row === undefined ? undefined : JSON.parse(Object(row).entry);
}

/** Snapshots do not count. */
function usedBytes(connection: Connection): number {
  const bytesOf = (sql: string): number => Number(Object(prepared(connection, `select (${sql}) as bytes`).get()).bytes);
  return Math.max(0, (connection.sqlite.databaseSize ?? bytesOf(usedBytesSql)) - bytesOf(snapshotBytesSql));
}

const put = (connection: Connection, name: string, value: string): void =>
  void prepared(connection, 'insert or replace into meta values (?, ?)').run(name, value);

/** Only the keeper needs the times ([SEC-26]) and the checksums ([KEEP-33]). */
function dated(connection: Connection, write: Write, { sumOf, billsRows }: KeeperDisk): Write {
  if (write.kind !== 'key' || write.entry === undefined) return write;
  const sql = "select entry, iif(json_valid(entry), entry -> 'sums', null) as sums from entries where key = ?";
  const row = prepared(connection, sql).get(utf8Of(write.key));
  const known = Object(JSON.parse(Object(row).sums ?? '{}'));
  for (const [dot, value] of write.values) known[dotName(dot)] = sumOf?.(value);
  const sums = sumOf && Object.fromEntries(write.entry.live.map(({ dot }) => [dotName(dot), known[dotName(dot)]]));
  const entry = { ...withArrivals(write.entry, row), sums };
  return billsRows ? withInlineValues(connection.sqlite, { ...write, entry }, row) : { ...write, entry };
}

/** With the code of SQLITE_CORRUPT. */
const alteredValue = (): Error => Object.assign(new Error('a value differs from its checksum'), { errcode: 11 });

function apply(connection: Connection, write: Write): void {
  if (write.kind === 'epoch') put(connection, write.kind, String(write.epoch));
  else if (write.kind === 'history') put(connection, write.kind, JSON.stringify(write.history));
  else if (write.kind === 'alive') put(connection, write.kind, JSON.stringify(write.alive));
  else applyKey(connection, write);
}

export function applyKey(connection: Statements, { key, entry, values, drop }: KeyWrite): void {
  const name = utf8Of(key);
  const run = (sql: string, ...parameters: unknown[]): unknown => prepared(connection, sql).run(name, ...parameters);
  if (entry === undefined) {
    run('delete from entries where key = ?');
    run('delete from bytes where key = ?');
    return;
  }
  run('insert or replace into entries values (?, ?)', JSON.stringify(entry));
  for (const dot of drop) run('delete from bytes where key = ? and dot = ?', dotName(dot));
  for (const [dot, value] of values) run('insert or replace into bytes values (?, ?, ?)', dotName(dot), value);
  // The core passes no empty value, but snapshots are made of these rows.
  for (const { dot, size } of entry.live)
    if (size === 0) run("insert or ignore into bytes values (?, ?, x'')", dotName(dot));
}

export const notOpen = (): StorageFailure => new StorageFailure('lost', 'the database is not open');
