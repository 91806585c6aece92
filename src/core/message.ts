/**
 * The protocol between nodes: every message, as one discriminated union. It covers a coordinator's requests to replicas (P§4.5), gossip and
 * failure detection (P§4.8), anti-entropy (P§4.7), and Tabring's additions, such as watches and relays. A message is plain data. src/wire
 * turns it into bytes and back, and rejects anything that does not have one of these shapes ([NET-3]).
 */

import type { RingEvent } from './dynamo/ring/history.ts';
import type { Seen } from './dynamo/version/seen.ts';
import type { KeyContext, KeyState, StatePart, Version, VersionMetadata } from './dynamo/version/state.ts';
import type { Actor, Dot, NodeId, Partition } from './ids.ts';
import type { GroupMessage, GroupStatus } from './messages/group-messages.ts';
import type { Period, PeriodSummary } from './messages/periods.ts';
import type { PrefixMessage } from './messages/prefix-messages.ts';
import type { RoundMessage } from './messages/round-message.ts';
import type { SyncedBy } from './notes/sync-note.ts';

/**
 * Why a state is sent. Only a put may be refused because of siblings ([VER-6]); otherwise the reason is for counters and traces.
 * Messages and counters say `sync` for anti-entropy.
 */
export type StoreReason = 'put' | 'repair' | 'hint' | 'sync';

/** How a put ended. After the errors `quorum`, `storage` and `unknown`, some or all replicas may have applied it. */
export type PutOutcome =
  | {
      readonly ok: true;
      /** The context for the writer's next put. */
      readonly context: KeyContext;
      /** Distinct nodes whose storage has committed the write ([PUT-3]). */
      readonly acks: readonly NodeId[];
      readonly hinted: readonly Hinted[];
      readonly quorum: 'met' | 'under';
      /** How many primaries have committed it strictly. */
      readonly durable: number;
      /** Set if a kept node is among `acks` ([KEEP-2]). */
      readonly kept?: true;
      /** How many acks meet the quorum. */
      readonly needed: number;
    }
  | { readonly ok: false; readonly error: PutError; readonly acks: readonly NodeId[]; readonly needed: number };

/** `unknown`: a node that was asked has not answered, and no node has said that the write is stored. */
export type PutError = 'quorum' | 'storage' | 'siblings' | 'closed' | 'unknown';

/** An absent owner, and the fallback node that keeps a copy for it. */
export interface Hinted {
  readonly for: NodeId;
  readonly by: NodeId;
}

/** A version in an answer to a reader. A long value is left out ([VER-14]). */
export type Told = VersionMetadata & Partial<Pick<Version, 'value'>>;

/** One key in a `listed` message. */
export interface Listed extends KeyState {
  readonly key: string;
  /** False if the state is on its way to the sender's disk, and may never arrive there. */
  readonly stored: boolean;
}

/** Keys that follow each other at a node, and the digest of their states ([KEY-9]). */
export type ListedRun = readonly [first: string, last: string, digest: string];

/** One key in a `page` message. */
export interface PagedState extends KeyState<Version> {
  readonly key: string;
}

/** A key that the sender asks for. `dots`: the versions whose values the answer can leave out. */
export type WantedKey = readonly [key: string, dots: readonly Dot[]];

/** Some writes of a key. */
export interface SeenKey {
  readonly key: string;
  readonly seen: Seen;
}

/** A member of a crowd, its links to visitors, and how many visitors have it as their home. */
export type GatewayLoad = readonly [member: NodeId, links: number, served: number];

/** The part of a `status` that a member of a crowd adds ([CROWD-1]). */
export interface GatewayStatus {
  /** The sender, and the members that it reaches. */
  readonly members: readonly GatewayLoad[];
  /** Those of them that it reaches through a relay. It cannot pass a visitor's messages on to them ([RELAY-5]). */
  readonly relayed?: readonly (readonly [member: NodeId, via: NodeId])[];
  /** For members: the sender's visitors that are out, and have reported that they have nothing ([CROWD-14]). */
  readonly empty?: readonly NodeId[];
  /** Asks a visitor for a `status` that confirms this number. */
  readonly confirm?: number;
  /** Asks a visitor to take this member as a gateway in place of the sender, or to become a member. */
  readonly moveTo?: NodeId;
  readonly join?: true;
}

/** The part of a `status` that a visitor adds. */
export interface VisitorStatus {
  /** Its usable gateways, the home first. */
  readonly gateways: readonly NodeId[];
  readonly confirms?: number;
  /** Whether it would join for good, or on probation. Left out if it would not join. */
  readonly joins?: 'stayed' | 'early';
}

/** The presence of one node. Its version grows with each state that the node sets. */
export type PresenceEntry = readonly [node: NodeId, version: number, state: Uint8Array];

/** The changes to the presence states that a node passes on, since its update number `after`. If `after` is 0, they replace all earlier ones. */
export interface PresenceUpdate {
  readonly seq: number;
  readonly after: number;
  readonly entries: readonly PresenceEntry[];
  readonly gone: readonly NodeId[];
}

/** The requests and answers that a visitor in a crowd exchanges with members through a gateway ([CROWD-3]). */
const visitorTypes = [
  'store',
  'offer',
  'lacking',
  'stored',
  'refused',
  'fetch',
  'fetched',
  'load',
  'loaded',
  'compare',
  'compared',
  'descend',
  'leaves',
  'list',
  'listed',
  'want',
  'synced',
  'unsynced',
  'confirmed',
] as const;
const ofVisitors: ReadonlySet<string> = new Set(visitorTypes);

export const isVisitorMessage = (message: Message): boolean => ofVisitors.has(message.type);

const directOnly: ReadonlySet<string> = new Set(['relay', 'relay-request', 'relay-offer', 'group', 'hub-lost']);

export const isRelayed = (message: Message): message is Relayed => !directOnly.has(message.type);

/** Whether the receiver owes an answer. */
export const asksInRound = ({ puts, gets }: RoundMessage): boolean => puts !== undefined || gets !== undefined;

export const answersInRound = ({ acks, answers }: RoundMessage): boolean => acks !== undefined || answers !== undefined;

/** The part of a `status` that a hub passes on. */
export type StatusReport = Omit<MessageOf<'status'>, 'type' | 'uptime'>;

/** All messages between nodes. */
export type Message = Relayed | AboutRelays | GroupMessage;

/** The messages between a relay and its peers. They go by direct links only ([RELAY-1]). */
type AboutRelays =
  /** It has `to` on its way to the relay, and `from` on its way from there. */
  | { readonly type: 'relay'; readonly to?: NodeId; readonly from?: NodeId; readonly message: Relayed }
  /** All nodes to which the sender lacks a link. */
  | { readonly type: 'relay-request'; readonly nodes: readonly NodeId[] }
  /** The sender's routes: all nodes to which it carries the receiver's messages. `closed`: a node that has just said goodbye. */
  | { readonly type: 'relay-offer'; readonly nodes: readonly NodeId[]; readonly closed?: NodeId };

/** A message that may go through a relay. */
export type Relayed =
  // A coordinator and its replicas
  /** A state, which its receiver merges. */
  | {
      readonly type: 'store';
      readonly id: number;
      readonly key: string;
      readonly seen: Seen;
      /** Digest of all that the writer has seen, if `seen` is only the news of it ([VER-9]). */
      readonly all?: string;
      readonly live: readonly Version[];
      /** Further live versions, which the receiver is taken to have. If it lacks one, it refuses the state ([VER-26]). */
      readonly omitted?: Seen;
      /** The absent owners this copy is for; empty for a plain copy. */
      readonly hintFor: readonly NodeId[];
      readonly reason: StoreReason;
      /** Set if a restore repeats an earlier write ([REAP-5]). */
      readonly restores?: true;
      /** For a hub: the tabs to which it passes this message on ([GROUP-4]). */
      readonly also?: readonly NodeId[];
      /** The fallback nodes among them. */
      readonly standIns?: readonly Hinted[];
      /** Whether the commit must be strict. */
      readonly strict: boolean;
    }
  /** As a `store` of a copy, but it has only some of the values, or none. A receiver that still lacks one answers `lacking` ([NET-18], [VER-4]). */
  | {
      readonly type: 'offer';
      readonly id: number;
      readonly key: string;
      readonly seen: Seen;
      readonly live: readonly Told[];
      readonly omitted?: Seen;
      readonly hintFor?: readonly NodeId[];
      readonly reason: Exclude<StoreReason, 'put'>;
      readonly strict: boolean;
    }
  | { readonly type: 'lacking'; readonly id: number; readonly dots: readonly Dot[] }
  /** Sent only when the write is complete. */
  | { readonly type: 'stored'; readonly id: number; readonly strict: boolean }
  /**
   * `siblings`: the key has too many for a put that replaces none of them
   * ([VER-6]). `seen`: the receiver is to send the whole state, with all writers and versions.
   */
  | { readonly type: 'refused'; readonly id: number; readonly why?: 'siblings' | 'seen' }
  /** `brief`: without any values. `knows`: digest of the dots that the asker has seen, which the answer need not repeat ([VER-9]). */
  | {
      readonly type: 'fetch';
      readonly id: number;
      readonly key: string;
      readonly brief?: true;
      readonly knows?: string;
      /** The answer's `seen` also has the reaped writes of these writers ([REAP-14]). */
      readonly writers?: readonly Actor[];
    }
  | {
      readonly type: 'fetched';
      readonly id: number;
      readonly seen: Seen;
      /** As in `store`. */
      readonly all?: string;
      readonly live: readonly Told[];
      /** False while this node may lack what other nodes have ([GET-6]). */
      readonly settled: boolean;
      /** Set if the answer does not count towards R: the sender has lost some of the key, or only holds it ([HOLD-4]). */
      readonly lost?: true;
      readonly hintFor?: readonly NodeId[];
      /** In a crowd, if not `settled`: the old owners, of which a visitor knows nothing ([GET-9]). */
      readonly holders?: readonly NodeId[];
    }
  /**
   * Asks for the values of these versions. If some were replaced since, the
   * answer has all current versions instead, as far as one message takes them.
   * `stores`: the sender stores the key, so the answer may leave out values that another message has just brought ([NET-18]).
   */
  | {
      readonly type: 'load';
      readonly id: number;
      readonly key: string;
      readonly dots: readonly Dot[];
      readonly stores?: true;
    }
  /** `key`: set if the receiver stores it. */
  | ({ readonly type: 'loaded'; readonly id: number; readonly key?: string } & StatePart)
  // Many gets and puts at once. A round begins only on direct links, whose progress the sender sees ([NET-14]).
  | RoundMessage
  // Watchers [WATCH-1]
  | {
      readonly type: 'watch';
      readonly key: string;
      /** The state that the receiver told last. If it has another one, or is settled since, it answers with `changed`. */
      readonly told?: { readonly of: string; readonly settled: boolean };
      /** How long the lease lasts, in ms; 0 ends it. */
      readonly lease: number;
      /** Asks a gateway to watch for the sender, and confirms the state of this number; 0: none ([CROWD-4]). */
      readonly shared?: number;
    }
  | {
      readonly type: 'changed';
      readonly key: string;
      readonly seen: Seen;
      /** As in `store`. */
      readonly all?: string;
      readonly live: readonly Told[];
      /** As in `fetched`. */
      readonly settled: boolean;
      readonly lost?: true;
      /** From a gateway: the number of this state. */
      readonly shared?: number;
    }
  // Presence [PRES-1]
  /** `has`: the sender subscribes to the receiver's states, and has taken the update of this number; 0: none. `lease`: extra ms of the lease. */
  | { readonly type: 'presence'; readonly has?: number; readonly lease?: number; readonly update?: PresenceUpdate }
  | PrefixMessage
  // Membership and failure detection
  | {
      readonly type: 'status';
      /** Digest of the sender's history. */
      readonly digest: string;
      /** Whether that history is on the sender's disk. */
      readonly stored: boolean;
      /** Partitions of which the sender has data without being a primary. */
      readonly extras: readonly Partition[];
      /** Partitions of others of which the sender has hints, or writes that are not on its disk yet. */
      readonly hints: readonly Partition[];
      readonly hidden: boolean;
      /** Whether the sender is leaving the ring, and so takes nothing over ([XFER-3]). */
      readonly leaves: boolean;
      /** How many ms the room has run, as far as the sender knows ([DEL-3]). */
      readonly uptime: number;
      /** The sender's wall time in minutes since 1970. It confirms the receiver's clock ([DEL-12]). */
      readonly minute?: number;
      /** Set if `uptime` lacks a time in which the sender was away. */
      readonly mayLag?: true;
      /** Set if the sender has more keys than one page takes. A new owner then pulls without a comparison first ([AE-7]). */
      readonly hasManyKeys?: true;
      /** The sender's zone, which the ring does not know of a visitor. Only a node that names it gets `unsynced`. */
      readonly zone?: string;
      /** From a keeper: its present run, and then those that it has ended ([SYNC-12]). */
      readonly runs?: readonly string[];
      readonly census?: GatewayStatus;
      readonly visit?: VisitorStatus;
      readonly group?: GroupStatus;
    }
  | { readonly type: 'history'; readonly events: readonly RingEvent[] }
  /**
   * The events that the sender has added to the history with the digest `after`, which it assumes the receiver has. Without events, the
   * message asks for the receiver's events. `digest`: of the sender's whole history.
   */
  | { readonly type: 'news'; readonly events: readonly RingEvent[]; readonly after: string; readonly digest: string }
  | {
      readonly type: 'ping';
      readonly seq: number;
      /** How long the answer to the sender's previous ping took; left out if there was none. */
      readonly rttMs?: number;
      /** Set if the ping ends a convoy in the bulk lane ([NET-14]). */
      readonly isMarker?: true;
      /** The `seq` of such a marker, which is on its way. */
      readonly announces?: number;
    }
  | { readonly type: 'pong'; readonly seq: number }
  /** Asks a third node whether it has a working link to `target` ([MEM-3]). */
  | { readonly type: 'probe'; readonly target: NodeId }
  | { readonly type: 'probed'; readonly target: NodeId; readonly alive: boolean }
  /** Asks a member whether `node` has been silent towards it, too, for the last `ms` ([MEM-19]). */
  | { readonly type: 'absence'; readonly node: NodeId; readonly ms: number }
  | { readonly type: 'absence-vote'; readonly node: NodeId; readonly agrees: boolean }
  // Anti-entropy [AE-1]: the initiator asks, the responder keeps no state
  | {
      readonly type: 'compare';
      readonly id: number;
      /** As in `status`. Two nodes compare only if both have forgotten the same ([DEL-2]). */
      readonly uptime: number;
      readonly roots: readonly (readonly [Partition, string])[];
      /** In place of the roots, which are mostly equal: their partitions, and one digest of them all ([AE-15]). */
      readonly brief?: { readonly partitions: readonly Partition[]; readonly digest: string };
      /** Whether the sender may drop its copies. If so, the receiver answers only when the data that compares as equal is durable. */
      readonly strict: boolean;
      /** The partitions of which the sender may lack something. */
      readonly partial?: readonly Partition[];
    }
  | {
      readonly type: 'compared';
      readonly id: number;
      /** Sent if the two nodes cannot compare yet: the receiver tries again. */
      readonly uptime?: number;
      /** Set if the digest of a `brief` differs. The other fields then say nothing. */
      readonly needsRoots?: true;
      /** As `partial` of `compare`, for the responder. */
      readonly partial?: readonly Partition[];
      /** The 16 branch hashes of each partition that differs. Partitions left out are equal. */
      readonly differ: readonly { readonly partition: Partition; readonly branches: readonly string[] }[];
      /** Partitions of which the responder is not a primary, or which it is pulling: it wants nothing of them now. */
      readonly foreign: readonly Partition[];
    }
  | {
      readonly type: 'descend';
      readonly id: number;
      readonly partition: Partition;
      readonly branches: readonly number[];
    }
  | {
      readonly type: 'leaves';
      readonly id: number;
      readonly partition: Partition;
      readonly leaves: readonly (readonly [leaf: number, hash: string])[];
    }
  | {
      readonly type: 'list';
      readonly id: number;
      readonly partition: Partition;
      readonly leaves: readonly number[];
      /** Asks for the keys that come after this one; '' for all. */
      readonly after: string;
      /** Whether the sender may drop its copies. Then `stored` means durable. */
      readonly strict: boolean;
      /** Asks for keys that begin with this, in all partitions and roles. `partition` and `leaves` do not count then. */
      readonly prefix?: string;
      /** With a `prefix`: the ranges of these keys that the sender already has, so that the answer can omit them. */
      readonly runs?: readonly ListedRun[];
    }
  | {
      readonly type: 'listed';
      readonly id: number;
      readonly partition: Partition;
      /** In the order of their keys. */
      readonly entries: readonly Listed[];
      /** Whether there are further keys to ask for. */
      readonly more: boolean;
      /** If a `prefix` was asked for: the number of further keys, and the partitions whose data the sender does not have. */
      readonly left?: number;
      readonly partial?: readonly Partition[];
      /** For each of the asker's `runs`, how many of its first keys are left out of `entries`, since they are the same here. */
      readonly omitted?: readonly number[];
    }
  /** Asks for these keys; each comes as a `store`. Without keys, it says that the sender's disk may have space again ([RETRY-2]). */
  | {
      readonly type: 'want';
      readonly id: number;
      readonly keys: readonly WantedKey[];
    }
  /** The sender has found that the receiver lacks nothing of these partitions. `equal`: further ones, which needed no exchange. */
  | { readonly type: 'synced'; readonly partitions: readonly Partition[]; readonly equal?: readonly Partition[] }
  // A new owner copies partitions [AE-7]. Both messages go by direct links only, whose progress the sender sees ([NET-14]).
  /** Asks for the next keys of these partitions. Of the first partition, the keys up to `after` have come; '' if none has. */
  | {
      readonly type: 'pull';
      readonly id: number;
      readonly partitions: readonly Partition[];
      readonly after: string;
      /** The prefixes whose keys the sender gets as a holder ([AE-7]). */
      readonly except?: readonly string[];
    }
  | {
      readonly type: 'page';
      readonly id: number;
      readonly states: readonly PagedState[];
      /** How many of the partitions that were asked for are complete with this page. */
      readonly done: number;
      /** The last key that the sender has looked at in the partition after those; '' if none. */
      readonly after: string;
    }
  // The sync state [SYNC-4]
  /** The sender does not know these writes to be synced. It has the `copies` from the receiver, a tab of its own device. */
  | { readonly type: 'unsynced'; readonly states: readonly SeenKey[]; readonly copies: readonly SeenKey[] }
  /** From another device: these writes are on its disk. From a tab of the same device: they are synced, by the rule `by`. `at`: as in the note. */
  | {
      readonly type: 'confirmed';
      readonly states: readonly SeenKey[];
      readonly by: SyncedBy;
      readonly at?: number;
      /** For a tab of the same device: as in the note. */
      readonly runs?: readonly string[];
      /** The keys of the question that the sender owns and lacks, as in `want`. */
      readonly wants?: readonly WantedKey[];
    }
  // The reaped set [REAP-3]
  /** The digest of each of the sender's shards, some records, and the periods that the receiver is to sum up. */
  | {
      readonly type: 'reaped';
      readonly id: number;
      readonly digests: readonly string[];
      readonly records: Seen;
      readonly periods: readonly Period[];
    }
  /** Sent when the records are on disk. `differ`: the shards that have another digest here. */
  | {
      readonly type: 'reaped-ack';
      readonly id: number;
      readonly differ: readonly number[];
      /** One for each period. */
      readonly summaries: readonly PeriodSummary[];
      /** The date of the oldest record here, if there is one and shards differ. */
      readonly since?: number;
    };

/** The names of the messages. */
export type MessageType = Message['type'];
/** The messages with these names. */
export type MessageOf<T extends MessageType> = Extract<Message, { type: T }>;
