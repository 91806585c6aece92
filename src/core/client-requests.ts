/**
 * The interface between a node and its clients (P§4.1): get and put, and the requests that Tabring adds, such as watching keys, listing them,
 * and joining or leaving the ring. A client is the code that runs the node, such as the store of a tab. Requests are inputs of a step, and
 * replies come in a Ready (ready.ts). All are plain data.
 */

import type { RingSettings } from './config.ts';
import type { MembershipHistory } from './dynamo/ring/history.ts';
import type { Seen } from './dynamo/version/seen.ts';
import type { KeyContext, KeyState, Version, VersionMetadata } from './dynamo/version/state.ts';
import type { Actor, Dot, NodeId } from './ids.ts';
import type { MessageOf, PagedState, PutOutcome, SeenKey } from './message.ts';
import type { PrefixStatus } from './messages/prefix-messages.ts';
import type { SyncGrounds } from './notes/sync-note.ts';

/** A key that the client already has, with the writes of it that the client has seen. */
export type KnownKey = readonly [key: string, context: KeyContext];

/** The limit at which a prefix watch has ended: the number of this node's watches, their size, or a limit of a source. */
export type PrefixRefusal = 'watches' | 'inner' | 'size' | 'peer';

/** A get without regard to owners ([GET-17]). It asks only this node, all nodes within reach until one has a value, or waits for all. */
export type Search = 'here' | 'nearest' | 'everywhere';

export type CopiedVersion = Pick<Version, 'dot' | 'value'>;

export interface PutRequest {
  readonly kind: 'put';
  readonly key: string;
  /** Empty for a delete. */
  readonly value: Uint8Array;
  readonly deleted: boolean;
  readonly context: KeyContext;
  /** 0 for the ring's W. */
  readonly w: number;
  readonly time: number;
  /** The name of the write, if it has one already. Otherwise it gets a new name. */
  readonly dot?: Dot;
  /** The further versions of a copy, sorted by dot, and all before `dot` ([COPY-1]). */
  readonly siblings?: readonly CopiedVersion[];
  /** Set if a restore repeats an earlier write, which counts even if the owners have reaped it ([REAP-5]). */
  readonly isRestore?: true;
  /** Set if the receipt waits only for this node's disk ([PUT-17]). */
  readonly isLocal?: true;
  /** Set for the put of a batch job, which waits for silent nodes ([REQ-6]). */
  readonly isPatient?: true;
}

/** A request of a client to its own node. */
export type ClientRequest =
  | {
      readonly kind: 'get';
      readonly key: string;
      readonly r: number;
      readonly session: KeyContext;
      readonly search?: Search;
      /** The result's context also covers the obsolete writes of these writers that only reaped sets know ([REAP-14]). */
      readonly writers?: readonly Actor[];
      /** Set if the get waits for silent nodes: in a batch job ([REQ-6]), and as the read of a write with its own W ([REQ-4]). */
      readonly isPatient?: true;
    }
  | PutRequest
  | {
      readonly kind: 'inspect';
      readonly key: string;
      /** Whether the replicas also read the values. */
      readonly values: boolean;
    }
  /** Lists the next keys with `prefix` that follow `after`, by asking all reachable nodes ([KEY-3]). */
  | { readonly kind: 'keys'; readonly prefix: string; readonly after: string }
  /** Replies come until `unwatch` with the same id. */
  | { readonly kind: 'watch'; readonly key: string }
  /** With `hold`, the node holds the prefix, and the watcher reads the node's replica ([HOLD-2]). */
  | {
      readonly kind: 'watch-prefix';
      readonly prefix: string;
      readonly known: readonly KnownKey[];
      readonly hold?: boolean;
      /** A shorter prefix that the node holds in its place ([HOLD-11]). */
      readonly within?: string | undefined;
    }
  /** Holds a prefix ([HOLD-1]). `states`: keys of it from another storage of this device. `was`: the reason of the hold there. */
  | {
      readonly kind: 'hold';
      readonly prefix: string;
      readonly was?: 'asked' | 'watched';
      /** Whether that storage had loaded all keys of the prefix ([HOLD-21]). */
      readonly hasCopy?: boolean;
      readonly states?: readonly PagedState[];
    }
  | { readonly kind: 'release'; readonly prefix: string }
  | { readonly kind: 'unwatch'; readonly watch: number }
  /** Enters the ring: founds it if no history is known, else joins or resumes. */
  | {
      readonly kind: 'join';
      /** Wall time in ms. The stamps of a new ring begin with it; otherwise it is for an alarm. */
      readonly time: number;
    }
  | { readonly kind: 'leave' }
  | { readonly kind: 'remove'; readonly node: NodeId }
  /** A part of the database of a closed tab. This node is its heir: it takes over the data ([ID-2]). */
  | { readonly kind: 'inherit'; readonly states: readonly InheritedState[]; readonly reaped: Seen }
  /**
   * Follows the last `inherit`: this node merges the other node's history, and takes `node` out of the ring. If this node is a copy of the
   * other one, `node` is '', and no node is taken out.
   */
  | { readonly kind: 'inherited'; readonly node: NodeId; readonly history: MembershipHistory }
  /** The unsynced keys in the database of another tab, which is closed or frozen ([SYNC-5]). */
  | { readonly kind: 'unsynced'; readonly states: readonly SeenKey[] }
  /** The signaling server says that its keeper does not have the room ([SYNC-6]). `isWanted`: the client asks it to. */
  | { readonly kind: 'keeper-lost'; readonly isWanted: boolean }
  /** The room's secret was revoked, so any device that has confirmed this one's keys may have lost access ([SEC-29]). */
  | { readonly kind: 'witnesses-lost' }
  /** The browser profile was copied, and this copy uses `zone` from now on. In the ring, the original keeps the old zone ([ID-21]). */
  | { readonly kind: 'copied'; readonly zone: string }
  | { readonly kind: 'configure'; readonly config: RingSettings };

export type GetRequest = Extract<ClientRequest, { kind: 'get' }>;
export type WatchPrefixRequest = Extract<ClientRequest, { kind: 'watch-prefix' }>;
/**
 * `heldOnly`: the closed node stored the key only for a hold, and did not have to hand it to an owner. `syncedBy`: set if the key was synced
 * there.
 */
export type InheritedState = PagedState & {
  readonly heldOnly: boolean;
  readonly syncedBy?: SyncGrounds | undefined;
};

export type HoldRequest = Extract<ClientRequest, { kind: 'hold' }>;

/** The result of a get. */
export interface GetOutcome {
  readonly siblings: readonly Version[];
  /** The context that the reader gets with them. */
  readonly context: KeyContext;
  /** The nodes that answered, fastest first. */
  readonly replicas: readonly NodeId[];
  readonly quorum: 'met' | 'under';
  /** Set if the get is `under` because it has stopped waiting for silent nodes, which may have newer versions ([REQ-5]). */
  readonly hasGivenUp?: true;
  /** Set if only some siblings are here: all are too long together, or some did not come in time ([VER-18]). The context covers all. */
  readonly lacksSiblings?: true;
  /**
   * Set if the answers have named versions, but no value has arrived. It is the context that covers these versions, which is enough for a
   * delete.
   */
  readonly unread?: KeyContext;
}

/** One page of keys. */
export interface KeysOutcome {
  /** The lists of the nodes that answered. */
  readonly listed: ReadonlyMap<NodeId, MessageOf<'listed'>>;
  /** The nodes that may have further keys ([KEY-6]). */
  readonly unreached: readonly NodeId[];
  /** The share of the partitions for which an owner has answered, from 0 to 1 ([KEY-7]). */
  readonly coverage: number;
}

/** The answer to a client, one kind for each kind of request. */
export type ClientReply =
  | { readonly kind: 'get'; readonly outcome: GetOutcome }
  | { readonly kind: 'put'; readonly outcome: PutOutcome }
  | { readonly kind: 'inspect'; readonly replicas: readonly ReplicaVersions[] }
  | ({ readonly kind: 'keys' } & KeysOutcome)
  /** `isSettled`: all nodes that have the key agree on this. A version that was told earlier and is not here is gone. */
  | { readonly kind: 'watch'; readonly outcome: GetOutcome; readonly isSettled: boolean }
  /** The keys of a watched prefix that have changed since the last reply. */
  | {
      readonly kind: 'prefix';
      readonly changes: readonly (readonly [key: string, state: KeyState<Version>])[];
      readonly status: PrefixStatus;
      /** Set while further keys of a held prefix are being read from the node's disk. */
      readonly isReading?: true;
    }
  /** The last reply of a prefix watch ([PREFIX-9]). */
  | { readonly kind: 'prefix-refused'; readonly why: PrefixRefusal }
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly error: 'storage' | 'closed' | 'history' | 'holds' };

/** The state of an inspected key at one replica. */
export interface ReplicaVersions {
  readonly node: NodeId;
  readonly role: 'primary' | 'fallback';
  readonly reachable: boolean;
  /** All dots that the replica has seen of the key. */
  readonly seen: Seen;
  /** With values if they were asked for. */
  readonly versions: readonly (VersionMetadata | Version)[];
  /** The absent owners for which it keeps the key. */
  readonly hintFor: readonly NodeId[];
}
