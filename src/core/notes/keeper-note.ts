/**
 * The format of the state that the keeper saves before it sleeps. Its main part is a *summary* of the room's hashes, so that the keeper can
 * wake and compare with its peers without loading every key (kept/waking.ts). These are extra fields of the node's *note*, its one record
 * of metadata.
 */
import type { NodeId } from '../ids.ts';
import type { Alive, Opened } from '../storage.ts';

export interface KeeperNote extends Alive {
  /** The last runs in which each peer was linked, the latest first. Valid only beside `runs` ([SYNC-12]). */
  readonly peerRuns?: readonly (readonly [peer: NodeId, runs: readonly string[]])[];
  /** Only the last note of a run has it. */
  readonly summary?: RoomSummary;
}

/** All that the next node needs to compare with its peers before it has read any entry ([WAKE-1]). */
export interface RoomSummary {
  /** The epoch (the count of the database's openings) in which the summary was written, as the last write. */
  readonly epoch: number;
  /** The number of keys with a value. */
  readonly size: number;
  /** The Merkle root of each partition. */
  readonly roots: readonly string[];
  /** In seconds of the room's time. The entries of all keys that were deleted before this time have been removed ([DEL-2]). */
  readonly oldest: number;
  /**
   * The earliest date of a write that an entry will have to forget, in seconds of the room's time. Until `oldest` passes it, the node need not
   * load its entries to expire any. Left out if no entry has a write that expires ([WAKE-2]).
   */
  readonly nextToExpire?: number;
  /** The keys that have changed last, the oldest first. A stored summary may lack it, and `nextToExpire` and `ranges` too. */
  readonly log?: readonly string[];
  /** The digests of the reaped set's shards, and the linked peers that lack only its old records. A stored summary may lack it. */
  readonly reaped?: { readonly digests: readonly string[]; readonly spared: readonly NodeId[] };
  readonly prefixes: readonly PrefixSums[];
  readonly subscriptions: readonly SavedSubscription[];
}

/** The two checksums of all keys of a watched prefix. */
export interface PrefixSums {
  readonly prefix: string;
  readonly plain: number;
  readonly exact: number;
  /** The exact checksums of the prefix's narrow ranges of buckets. Those that are 0 are left out. */
  readonly ranges?: readonly (readonly [range: number, exact: number])[];
}

/** A subscriber that has confirmed every change. `seq`: its last page. */
export interface SavedSubscription {
  readonly node: NodeId;
  readonly id: number;
  readonly prefix: string;
  readonly holds: boolean;
  readonly since: number;
  readonly seq: number;
}

/**
 * The summary, if no entry can have changed since it was written ([WAKE-2]). A node that has opened the disk since then has raised the
 * epoch. A restore, a merge and the repair of a damaged file remove `runs`.
 */
export function validSummary({ epoch, alive }: Pick<Opened, 'epoch' | 'alive'>): RoomSummary | undefined {
  const note: KeeperNote | undefined = alive;
  return note?.runs !== undefined && note.summary?.epoch === epoch - 1 ? note.summary : undefined;
}
