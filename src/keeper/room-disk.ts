/** The place where a host stores one kept room. Methods throw the host's errors. */
import type { SnapshotRules } from '../sqlite/snapshots.ts';
import type { Sqlite } from '../sqlite/sqlite.ts';
import type { SqlStorage } from '../sqlite/storage.ts';
import type { RoomRecord } from './record.ts';

export interface StoredRoom {
  readonly id: string;
  readonly record: RoomRecord;
}

export interface StorageEvents {
  /** A read or a write has met damage. */
  damaged(): void;
  snapshotRules(): SnapshotRules | undefined;
}

export interface RoomDisk {
  /** The size of the database. */
  bytes(): number;
  save(record: RoomRecord): void;
  /** For one opening of the node. */
  storage(maxBytes: number, events: StorageEvents): SqlStorage;
  /** One transaction beside the node, if the room has a database. `isChecked`: the database is known to be sound. */
  change<T>(isChecked: boolean, work: (sqlite: Sqlite) => T): T | undefined;
  /** Takes over the twins, and leaves out what came under a revoked secret ([SEC-26]). Resolves with a line for the log, if any. */
  merge(room: StoredRoom, twins: readonly StoredRoom[], roomBytes: number): Promise<string | undefined>;

  // Only a host with files has the following.

  /** Whether the closed database has never had a key. */
  isBlank?(): boolean;
  /** Looks for damage before the node opens, and prepares a replacement. */
  check?(record: RoomRecord): Promise<void>;
  /** Merges the backups that wait with the closed room, and prepares a replacement. */
  mergeBackups?(record: RoomRecord): Promise<void>;
  /** Installs the replacements that wait. `saved` gets each record that replaces this one. */
  install?(record: RoomRecord, saved: (record: RoomRecord) => void): void;
  closed?(isSound: boolean): void;
  /** The twin is merged. Keeps what it has set aside, and marks the rest for deletion. */
  inherit?(twin: StoredRoom): void;
}
