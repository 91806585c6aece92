/**
 * The data that the core exchanges with a pluggable storage engine (P§5): the records on a node's disk, and the requests to write and read
 * them. A disk has an entry and the values of each key, the membership history, the reaped set (fingerprints of forgotten writes), and the
 * node's *note*, one record for all its other state. All are plain data. A change of these shapes needs a new version of the database,
 * unless it only adds an optional field or record that a node can do without (docs/design/code.md).
 */

import type { MembershipHistory } from './dynamo/ring/history.ts';
import type { Seen } from './dynamo/version/seen.ts';
import type { KeyState } from './dynamo/version/state.ts';
import type { Dot, NodeId, Partition } from './ids.ts';
import type { SyncNote } from './notes/sync-note.ts';

/**
 * The state of a key at a node, without the values. If the node keeps the key
 * only for absent owners, the entry is a hint, and names them ([HINT-1]).
 */
export interface Entry extends KeyState {
  /** The absent owners; empty for a plain copy. */
  readonly hintFor: readonly NodeId[];
  /** Set if the node keeps the key only because it holds its prefix ([HOLD-4]). Without it, the node hands the key over first. */
  readonly heldOnly?: true;
  /** Set once a write of this device has changed the entry. The node's note says whether that write is synced ([SYNC-2]). */
  readonly serial?: number;
}

/** One change of the database. */
export type Write =
  | {
      readonly kind: 'key';
      readonly key: string;
      /** The new entry; undefined removes the key and all its values. */
      readonly entry: Entry | undefined;
      /** Values that are new. */
      readonly values: readonly (readonly [Dot, Uint8Array])[];
      /** Dots whose values are removed. */
      readonly drop: readonly Dot[];
    }
  /** The unchanged epoch. Written strictly, it makes all earlier writes durable. */
  | { readonly kind: 'epoch'; readonly epoch: number }
  /** The node's note. It is written every few seconds at first, and later every minute. */
  | { readonly kind: 'alive'; readonly alive: Alive }
  | { readonly kind: 'history'; readonly history: MembershipHistory };

/** The reaped set is stored and sent in this many shards. The first hex digit of a fingerprint names its shard. */
export const REAPED_SHARDS = 16;

/** A part of the reaped set: fingerprints of writes that were replaced or deleted long ago ([REAP-1]). */
export interface ReapedShard {
  /** From 0 to 15. */
  readonly shard: number;
  readonly records: Seen;
}

/** Changes that are one transaction. */
export interface WriteBatch {
  readonly id: number;
  readonly writes: readonly Write[];
  /** Each replaces the stored shard of its number. A storage may ignore them: its node then gets them from peers at each start. */
  readonly reaped?: readonly ReapedShard[];
  /** Whether the commit must reach the disk itself, or may rest in the system's buffers. */
  readonly strict: boolean;
}

/** A request to the database for data of one key. */
export interface Read {
  readonly id: number;
  readonly key: string;
  readonly dots: readonly Dot[];
  /** Whether the key's entry is wanted as well. */
  readonly withEntry: boolean;
}

/** The answer of the storage; undefined for data that it does not have. */
export interface Found {
  /** Also undefined if it was not asked for. */
  readonly entry: Entry | undefined;
  readonly values: readonly (Uint8Array | undefined)[];
}

/** The node's note: how long the room has run, and all else that the node keeps beside its keys and its history. */
export interface Alive {
  /** Milliseconds that the room has run, as far as the node knew. */
  readonly uptime: number;
  /** Wall time in ms at which the room was last seen to run. It tells how long the node was away, and orders nothing. */
  readonly at: number;
  /** The most ms that the room may have run beyond `uptime`, while this node was away; left out if 0. */
  readonly missed?: number;
  /** Wall time in ms at which the room's time was 0, once another device has confirmed this one's clock ([DEL-12]). */
  readonly born?: number;
  /** Partitions of which this node may lack data that former owners have, which were away ([GET-13]); left out if there are none. */
  readonly partial?: readonly Partition[];
  /** The hash of the ring for which `partial` holds. */
  readonly ring?: string;
  /** The prefixes that the node holds, in the order of their last use ([HOLD-1]); left out if there are none. */
  readonly holds?: readonly string[];
  /** Those of `holds` that only a watch has begun ([HOLD-7]). */
  readonly watched?: readonly string[];
  /** Those of `holds` whose keys the node has yet to load for the first time ([HOLD-21]). */
  readonly unloaded?: readonly string[];
  /** The last roll call, with its wall time in ms ([MEM-34]). */
  readonly roll?: { readonly at: number; readonly nodes: readonly Absence[] };
  /** Which entries are synced ([SYNC-2]). */
  readonly synced?: SyncNote;
  /** Wall time in ms at which the node last had all writes of the other devices ([SYNC-14]); left out if it never had. */
  readonly heardAt?: number;
  /** The prefixes with keys from other devices that the keeper may lack ([SYNC-17]). */
  readonly secondHand?: readonly string[];
  /** At a keeper: the runs of which this disk has all writes, the latest first ([SYNC-12]). */
  readonly runs?: readonly string[];
}

/** How long another node of the ring has stayed away. */
export interface Absence {
  readonly node: NodeId;
  /** Wall time in ms at which this node last met it; left out if it never has. */
  readonly metAt?: number;
  /** How many roll calls in a row it has missed. */
  readonly missed: number;
  /** The ms that these roll calls span, without the days on which there was none. */
  readonly ms: number;
}

/** An entry as an opening reads it. */
export interface OpenedEntry extends Entry {
  /** Values that the storage has read along with the entry, by the names of their dots. The node then need not ask for them. */
  readonly preloaded?: ReadonlyMap<string, Uint8Array>;
}

/** The stored entries of some keys. */
export type StoredEntries = readonly (readonly [key: string, entry: OpenedEntry])[];

/** The contents of the storage when it was opened. `epoch` counts the openings, including this one. */
export interface Opened {
  readonly storeId: string;
  readonly epoch: number;
  readonly history: MembershipHistory;
  /** Undefined if the node has written no such note. */
  readonly alive?: Alive;
  /** Left out if no shard was written. */
  readonly reaped?: readonly ReapedShard[];
  readonly entries: StoredEntries;
}

/** In ms: how long each step of an opening waits for a disk that does not respond. */
export const diskTimeoutMs = 60_000;
