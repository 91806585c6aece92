/**
 * The ways by which a key's state can reach this node's replica, such as a put, a hint, anti-entropy or a watch. The replica needs the origin
 * to decide in which role it keeps the key, how it commits it, and which watchers it tells (replica/entrance.ts). The origin travels with its
 * state, also while the state waits for a value or for the disk.
 */
import type { NodeId } from '../../ids.ts';
import type { StoreReason } from '../../message.ts';
import type { SyncGrounds } from '../../notes/sync-note.ts';

/** A node asks this one to store the state, and waits for the ack. `hintFor`: the absent owners; empty for a plain copy. */
interface Sent {
  readonly way: StoreReason;
  readonly from: NodeId;
  readonly hintFor: readonly NodeId[];
  readonly strict: boolean;
}

/** This node copies a partition that it has come to own ([AE-7]). */
interface Pulled {
  readonly way: 'pull';
  readonly from: NodeId;
}

/**
 * The key is under a *held* prefix, all of whose keys this node stores. A peer that it watches has `pushed` a write, or this node has `fetched` the
 * state.
 */
export interface Watched {
  readonly way: 'pushed' | 'fetched';
  readonly from: NodeId;
  /**
   * Whether the peer's state had a version that this node removed, because its reaped set (the fingerprints of forgotten writes) shows it as obsolete
   * ([REAP-2]).
   */
  readonly isOutdated?: boolean;
}

/**
 * From the database of a closed tab ([ID-2]). `heldOnly`: that tab stored the key only because it held the prefix, and did not have to hand it to an
 * owner. `syncedBy`: set if that tab knew that another device or the server has the key.
 */
interface Inherited {
  readonly way: 'heir';
  readonly heldOnly: boolean;
  readonly syncedBy: SyncGrounds | undefined;
}

/**
 * - `receipt`: a put of this node's client, which other nodes have acknowledged.
 * - `client`: a state that the client brings along when it holds a prefix, or its put of a held key or a file ([PUT-18]).
 * - `view`: a state that a view has shown, and that the disk has refused or lost ([HOLD-6]).
 */
interface Local {
  readonly way: 'receipt' | 'client' | 'view';
}

export type Origin = Sent | Pulled | Watched | Inherited | Local;
