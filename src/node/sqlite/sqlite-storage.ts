/** A node's storage in a SQLite file of its own. The invariant: while the file is open, no other process writes to it. */
import { closeSync, mkdirSync, openSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { StorageFailure } from '../../api/ports.ts';
import { hasSnapshots, type SnapshotRules } from '../../sqlite/snapshots.ts';
import { rollBack, type Sqlite, type Statement } from '../../sqlite/sqlite.ts';
import { type Connection, type Disk, notOpen, SqlStorage } from '../../sqlite/storage.ts';
import { isDamage, mayLackSpace, type OpenSqlite, withSqlite } from './sqlite.ts';
import { sumOf } from './sqlite-sums.ts';
import { prepareTables } from './sqlite-tables.ts';

/** Milliseconds that another process gets to close the file, as when a service is started again. */
const busyMs = 1000;

/** This long after a commit, it is moved from SQLite's log into the file itself. The file alone is then a whole copy. */
const checkpointMs = 1000;
/** The same for a keeper, whose file mostly closes sooner. That moves the commits too. */
const sharedCheckpointMs = 15_000;

/** A host that keeps other writers from the file by a lock of its own. Other processes can then read the file, as a backup does. */
interface Guardian {
  /** A read or a write has met damage. */
  damaged(): void;
  /** Undefined unless the file is to get further snapshots. */
  snapshotRules?(): SnapshotRules | undefined;
}

export class SqliteStorage extends SqlStorage {
  constructor(path: string, openSqlite: OpenSqlite, maxBytes = Number.POSITIVE_INFINITY, guardian?: Guardian) {
    super(diskAt(path, openSqlite, guardian), maxBytes);
  }
}

function diskAt(path: string, openSqlite: OpenSqlite, guardian: Guardian | undefined): Disk {
  return {
    name: path,
    keeper: guardian && { snapshotRules: () => guardian.snapshotRules?.(), sumOf },
    connect: () => connect(path, openSqlite, guardian !== undefined),
    afterTurn: (commit) => void setImmediate(commit),
    failureOf(error) {
      if (isDamage(error) || error instanceof SyntaxError) guardian?.damaged();
      return failureOf(error, path);
    },
    mayLackSpace,
    destroy() {
      // A node without keys erases its file if its opening fails, and knows nothing of snapshots.
      if (guardian && fileAt(path) !== undefined && withSqlite(path, {}, hasSnapshots)) return;
      for (const end of ['', '-wal', '-shm', '-journal']) rmSync(path + end, { force: true });
    },
  };
}

class OpenFile implements Connection {
  readonly sqlite: Sqlite;
  readonly statements = new Map<string, Statement>();
  readonly #path: string;
  /** Identifies the file, in case another one is put in its place. */
  readonly #file: number | undefined;
  readonly #checkpointMs: number;
  #isStrict = true;
  #checkpoint: NodeJS.Timeout | undefined;

  constructor(sqlite: Sqlite, path: string, isShared: boolean) {
    this.#checkpointMs = isShared ? sharedCheckpointMs : checkpointMs;
    this.sqlite = sqlite;
    this.#path = path;
    this.#file = fileAt(path);
  }

  transact(isStrict: boolean, write: () => void): void {
    const { sqlite } = this;
    // If the file was deleted or replaced, SQLite would go on with data that no later opening finds.
    if (this.#file !== fileAt(this.#path)) throw new StorageFailure('lost', 'its file was moved or deleted');
    if (isStrict !== this.#isStrict) sqlite.exec(`pragma synchronous = ${isStrict ? 'full' : 'normal'}`);
    this.#isStrict = isStrict;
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
    }, this.#checkpointMs).unref();
  }

  close(): void {
    clearTimeout(this.#checkpoint);
    this.sqlite.close();
  }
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
    return new OpenFile(sqlite, path, isShared);
  } catch (error) {
    sqlite.close();
    // Sharing needs a further file.
    if (isShared && mayLackSpace(error)) return connect(path, openSqlite, false);
    throw error;
  }
}

/** By the codes of SQLite: the state of the file, and what to do. */
const causes: Readonly<Record<number, (path: string) => string>> = {
  5: (path) => `another process has ${path} open, most likely the same node: stop that one first`,
  8: (path) => `${path} is not writable: give the user of this process write permission`,
  11: damaged,
  13: (path) => `the disk of ${path} is full: free some space`,
  14: (path) => `${path} cannot be opened: check that the user of this process can write to that folder`,
  26: damaged,
};

function damaged(path: string): string {
  return `${path} is damaged: move it away, and the node will get its data from the other nodes of the room`;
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
