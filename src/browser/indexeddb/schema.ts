/** The types of the records in a node's database. storage.ts draws them. */
import type { DBSchema, IDBPDatabase } from 'idb';
import type { MembershipHistory } from '../../core/ring/history.ts';
import type { Alive, Entry, ReapedShard } from '../../core/storage.ts';
import type { Checked } from './checksums.ts';
import type { Pack, PackKey } from './packs.ts';
import type { RecordKey } from './record-keys.ts';

export interface Schema extends DBSchema {
  meta: {
    key: 'storeId' | 'epoch' | 'history' | 'alive' | `reaped ${string}` | 'packed' | PackKey | DamagedKey;
    value: string | number | MembershipHistory | Alive | ReapedShard | Pack | DamagedRecords;
  };
  entries: { key: RecordKey; value: KeyRecord };
  values: { key: [key: string, dot: string]; value: Uint8Array };
}

/** The entry of a key, and its small values by the names of their dots. They share a record, since two take twice as long to commit. */
export interface KeyRecord extends Entry, Checked {
  readonly values?: ReadonlyMap<string, Uint8Array>;
  /** The checksums of the large values, by the names of their dots. Earlier builds read those records as plain bytes. */
  readonly large?: Readonly<Record<string, number>>;
}

export type Database = IDBPDatabase<Schema>;

/** The checksum keeps two damages of one key apart, and gives the same damage the same place. */
export type DamagedKey = [kind: 'damaged', key: string, checksum: number];

/** The key's records, and its large values. */
export type DamagedRecords = readonly unknown[];
